/**
 * One round: every server asked who is connected to it, and the one that leads when sessions end and what is theirs. Must
 * hold: each question is put once; a long answer is asked for only when that was said; what nobody tells is null.
 */

import type { CancelSignal } from '../../base/signal.ts';
import { formatServer } from '../../client/connect-string.ts';
import type { ServerAddress } from '../../client/transport.ts';
import type { SessionsServer } from '../../contract/sessions.ts';
import { mapPooled } from '../../tasks/pool.ts';
import { parseConfig } from '../cluster/parse-config.ts';
import { numberOf, parseMntr, parseSrvr, type SrvrReport } from '../cluster/parse-srvr.ts';
import { SERVER_TIMEOUT_MS } from '../cluster/server-round.ts';
import { askAdmin, askWord, refusedBy, type Asking } from './asking.ts';
import { connectionsOf, ephemeralsOf } from './parse-admin.ts';
import { parseCons, type ClientConnection } from './parse-cons.ts';
import { parseDump, type SessionDump } from './parse-dump.ts';
import { parseWatchSummary } from './parse-watches.ts';

export const SERVERS_AT_ONCE_MAX = 16;
/** More ephemeral nodes, or sessions, make `dump` a question that a busy leader feels. */
const DUMP_LINES_MAX = 20_000;

export interface ServerClients extends SessionsServer {
  readonly clients: readonly ClientConnection[];
}

export interface ClientsRound {
  readonly atMs: number;
  readonly servers: readonly ServerClients[];
  readonly dump: SessionDump | null;
  /** It would be long, and was not asked for. */
  readonly dumpLeft: boolean;
  /** Whether a session that no server names has no connection. */
  readonly whole: boolean;
  /** The server of each member's id. */
  readonly members: ReadonlyMap<number, string>;
}

/**
 * Asks them all.
 *
 * @param everything asks for a long `dump`, too
 * @throws CancelledError
 */
export async function askClients(asking: Asking, everything: boolean, signal?: CancelSignal): Promise<ClientsRound> {
  const { servers, clock } = asking;
  const told = await mapPooled(servers, SERVERS_AT_ONCE_MAX, signal, (server) =>
    askServerClients(asking, server, signal),
  );
  const decider = told.findIndex(({ report }) => report?.role === 'leader' || report?.role === 'standalone');
  const { dump, dumpLeft } = await askDump(asking, servers[decider], told[decider]?.report ?? null, everything, signal);
  // One that is not in the connect string may have clients, too.
  const members = parseConfig(await asking.config(), servers) ?? [];
  const whole = told.every(({ toldBy }) => toldBy !== null) && members.every(({ server }) => server !== null);
  const byId = new Map(members.flatMap(({ id, server }) => (server === null ? [] : [[Number(id), server] as const])));
  // A server alone gives its sessions the first byte 1 (ZooKeeperServer.createSessionTracker).
  if (told[decider]?.report?.role === 'standalone' && servers.length === 1) byId.set(1, told[decider].server);
  return { atMs: clock.wallMs(), servers: told, dump, dumpLeft, whole, members: byId };
}

async function askServerClients(
  asking: Asking,
  server: ServerAddress,
  signal: CancelSignal | undefined,
): Promise<ServerClients & { readonly report: SrvrReport | null }> {
  const beganMs = asking.clock.monotonicMs();
  const srvr = await askWord(asking, server, 'srvr', signal);
  // A frozen server would let each further word wait as long, while a lock shows its old holder.
  if (srvr === null && asking.clock.monotonicMs() - beganMs > SERVER_TIMEOUT_MS / 2) {
    return {
      server: formatServer(server),
      connections: null,
      watches: null,
      toldBy: null,
      refused: [],
      clients: [],
      report: null,
    };
  }
  const report = srvr === null ? null : parseSrvr(srvr);
  const cons = await askWord(asking, server, 'cons', signal);
  const fields = cons === null ? await askAdmin(asking, server, 'connections', signal) : null;
  const clients = cons !== null ? parseCons(cons) : fields !== null ? connectionsOf(fields) : [];
  const wchs = await askWord(asking, server, 'wchs', signal);
  return {
    server: formatServer(server),
    connections: report?.connections ?? null,
    watches: wchs === null ? null : (parseWatchSummary(wchs)?.watches ?? null),
    toldBy: cons !== null ? 'cons' : fields !== null ? 'adminServer' : null,
    refused: [...refusedBy(asking, server)].filter((word) => word !== 'admin'),
    clients,
    report,
  };
}

async function askDump(
  asking: Asking,
  server: ServerAddress | undefined,
  report: SrvrReport | null,
  everything: boolean,
  signal: CancelSignal | undefined,
): Promise<Pick<ClientsRound, 'dump' | 'dumpLeft'>> {
  if (server === undefined || report === null) return { dump: null, dumpLeft: false };
  if (!everything && (await isLong(asking, server, report, signal))) return { dump: null, dumpLeft: true };
  const text = await askWord(asking, server, 'dump', signal);
  if (text !== null) return { dump: parseDump(text, asking.clock.wallMs()), dumpLeft: false };
  const fields = await askAdmin(asking, server, 'dump', signal);
  return {
    dump: fields === null ? null : { expiresAtMs: new Map(), timeoutMs: new Map(), ephemerals: ephemeralsOf(fields) },
    dumpLeft: false,
  };
}

/** No more ephemeral nodes than nodes; only where those are many it takes another question. */
async function isLong(
  asking: Asking,
  server: ServerAddress,
  { nodeCount }: SrvrReport,
  signal: CancelSignal | undefined,
): Promise<boolean> {
  if (nodeCount !== null && nodeCount <= DUMP_LINES_MAX) return false;
  const mntr = parseMntr((await askWord(asking, server, 'mntr', signal)) ?? '');
  const [ephemerals, sessions] = ['ephemerals_count', 'global_sessions'].map((key) => numberOf(mntr.get(key)));
  return ephemerals == null || ephemerals + (sessions ?? 0) > DUMP_LINES_MAX;
}
