/** Asks a server for its myid and its own member list, and whether it has the same data as another server. */

import type { Clock } from '#core/base/clock.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { decodeUtf8 } from '#core/base/utf8.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { contradictsFingerprint, haveCommonZnode, readEnsembleFingerprint } from '#core/client/ensemble-fingerprint.ts';
import type { ServerAddress } from '#core/client/transport.ts';
import { ignoreZooErrorUnlessCancelled, withTimeout } from '#core/tasks/cancel.ts';
import { getServerIdFromSession } from '../core/match-members.ts';
import { parseMemberList } from '../core/parse-config.ts';
import { parseSrvr } from './parse-srvr.ts';
import {
  getRefusedCommands,
  sendUnlessRefused,
  SERVER_QUERY_TIMEOUT_MS,
  type FourLetterDeps,
} from './refused-commands.ts';

const CLOSE_TIMEOUT_MS = 1_000;
/** A comparison of two servers takes up to 15 round trips, and both servers have just replied to `srvr`. */
const COMPARISON_TIMEOUT_MS = 10_000;

export interface ServerIdentity {
  /** The myid that the server reported, or null if it reported none. */
  readonly id: bigint | null;
  /** The server's own member list in the format of /zookeeper/config, or null if it reported none. */
  readonly config: string | null;
}

export interface IdentifyServerDeps extends FourLetterDeps {
  readonly clock: Clock;
  /** Starts a session without credentials that connects only to this server. The caller must close it. */
  readonly openAnonymousSession?: ((server: ServerAddress) => Promise<ZooKeeper> | ZooKeeper) | undefined;
}

/** Parses a reply to `conf`. ClickHouse Keeper spells the key `server_id`. */
export function parseConfIdentity(conf: string): ServerIdentity {
  const id = /^server(?:Id|_id)=(\d{1,19})$/m.exec(conf)?.[1];
  return {
    id: id === undefined ? null : BigInt(id),
    config: toMemberConfig(conf.split(/^membership: *\r?\n/m)[1] ?? ''),
  };
}

export const toMemberConfig = (text: string): string | null => (parseMemberList(text).length > 0 ? text : null);

/**
 * Identifies the server with `conf`. Apache refuses that command by default, and the ID of a new session is then used.
 *
 * @throws CancelledError if the signal is aborted.
 */
export async function identifyServer(
  deps: IdentifyServerDeps,
  address: ServerAddress,
  ensembleConfig: string,
  signal: CancelSignal | undefined,
): Promise<ServerIdentity> {
  const { clock, openAnonymousSession } = deps;
  const identifyBySession = async (): Promise<ServerIdentity> => {
    if (openAnonymousSession === undefined) return parseConfIdentity('');
    const client = await openAnonymousSession(address);
    const config = await readConfigZnode(clock, client, signal);
    // A server that requires a login rejects the read, but has already granted the session.
    return { id: client.sessionId === 0n ? null : getServerIdFromSession(client.sessionId, ensembleConfig), config };
  };
  const [conf, bySession] = await Promise.all([
    sendUnlessRefused(deps, address, 'conf', signal).catch(
      (error: unknown) => ignoreZooErrorUnlessCancelled(error) ?? '',
    ),
    // A server that refuses `mntr` rarely allows `conf`, so the session does not wait for that reply.
    getRefusedCommands(deps, address).has('mntr') ? identifyBySession() : null,
  ]);
  return conf === null ? (bySession ?? identifyBySession()) : parseConfIdentity(conf);
}

/**
 * Reads the member list with a new session, and closes that session. Returns null if there is no list or the read fails.
 *
 * @throws CancelledError if the signal is aborted.
 */
export async function readConfigZnode(
  clock: Clock,
  client: ZooKeeper,
  signal: CancelSignal | undefined,
): Promise<string | null> {
  const readConfig = async (timeoutSignal: CancelSignal): Promise<string> => {
    await client.ready({ signal: timeoutSignal });
    const { data } = await client.getConfig({ signal: timeoutSignal });
    return data === null ? '' : decodeUtf8(data);
  };
  try {
    const config = await withTimeout(clock, SERVER_QUERY_TIMEOUT_MS, signal, readConfig, '').catch(
      ignoreZooErrorUnlessCancelled,
    );
    return toMemberConfig(config ?? '');
  } finally {
    await closeProbeSession(clock, client);
  }
}

/**
 * Whether the znodes of two servers prove that they belong to different ensembles. Their member lists cannot show that,
 * because ensembles that were set up from one template have the same list.
 *
 * @throws CancelledError if the signal is aborted.
 */
export async function haveDifferentData(
  { clock, openAnonymousSession }: IdentifyServerDeps,
  addresses: readonly [ServerAddress, ServerAddress],
  signal: CancelSignal | undefined,
): Promise<boolean> {
  if (openAnonymousSession === undefined) return false;
  const clients: ZooKeeper[] = [];
  const compare = async (timeoutSignal: CancelSignal): Promise<boolean> => {
    const options = { signal: timeoutSignal };
    const read = async (client: ZooKeeper) => {
      await client.ready(options);
      return { client, fingerprint: await readEnsembleFingerprint(client) };
    };
    const [first, second] = await Promise.all([read(clients[0] as ZooKeeper), read(clients[1] as ZooKeeper)]);
    if (haveCommonZnode(first.fingerprint, second.fingerprint)) return false;
    const contradictions = await Promise.all([
      contradictsFingerprint(second.client, first.fingerprint, options),
      contradictsFingerprint(first.client, second.fingerprint, options),
    ]);
    return contradictions.includes(true);
  };
  try {
    for (const address of addresses) clients.push(await openAnonymousSession(address));
    const comparison = withTimeout(clock, COMPARISON_TIMEOUT_MS, signal, compare, false);
    return (await comparison.catch(ignoreZooErrorUnlessCancelled)) === true;
  } finally {
    // The requests to close are sent now, and the caller's next round trip covers their replies.
    for (const client of clients) void closeProbeSession(clock, client);
  }
}

/**
 * Whether a session that is created on the second server is a transaction on the first one too, which shows that they
 * belong to one ensemble. Local sessions are no transactions, so they confirm nothing.
 *
 * @throws CancelledError if the signal is aborted.
 */
export async function shareTransactions(
  { clock, ask, openAnonymousSession }: IdentifyServerDeps,
  [first, second]: readonly [ServerAddress, ServerAddress],
  signal: CancelSignal | undefined,
): Promise<boolean> {
  if (openAnonymousSession === undefined) return false;
  const clients: ZooKeeper[] = [];
  const compare = async (timeoutSignal: CancelSignal): Promise<boolean> => {
    const options = { signal: timeoutSignal };
    const readZxid = async (address: ServerAddress, client: ZooKeeper): Promise<bigint> => {
      await client.ready(options);
      await client.sync('/', options);
      return parseSrvr(await ask(address, 'srvr', { ...options, timeoutMs: SERVER_QUERY_TIMEOUT_MS }))?.zxid ?? -1n;
    };
    const open = async (address: ServerAddress): Promise<ZooKeeper> => {
      const client = await openAnonymousSession(address);
      if (timeoutSignal.aborted) client.abandon();
      else clients.push(client);
      return client;
    };
    const witness = await open(first);
    const before = await readZxid(first, witness);
    const created = await readZxid(second, await open(second));
    return before >= 0n && before < created && created <= (await readZxid(first, witness));
  };
  try {
    const comparison = withTimeout(clock, COMPARISON_TIMEOUT_MS, signal, compare, false);
    return (await comparison.catch(ignoreZooErrorUnlessCancelled)) === true;
  } finally {
    await Promise.all(clients.map((client) => closeProbeSession(clock, client)));
  }
}

/** Closes a short-lived session, without waiting long for a server that hangs. */
export async function closeProbeSession(clock: Clock, client: ZooKeeper): Promise<void> {
  if (client.state === 'connected')
    await withTimeout(clock, CLOSE_TIMEOUT_MS, undefined, () => client.close(), undefined);
  client.abandon();
}
