/**
 * Queries the servers of one ensemble about their clients, in the app and on the command line. A refused command is not
 * sent again until the refusal expires or the user reloads. No AdminServer is assumed on this machine, where any program
 * may use its default port.
 */

import type { Clock } from '../../../core/base/clock.ts';
import type { CancelSignal } from '../../../core/base/signal.ts';
import { formatServer } from '../../../core/client/connect-string.ts';
import type { ServerAddress } from '../../../core/client/transport.ts';
import { CancelledError, ConnectionLostError, ZooError } from '../../../core/model/errors.ts';
import { isLoopback } from '../../../core/model/server-names.ts';
import { noted } from '../cluster/cluster-round.ts';
import { isRefused } from '../cluster/parse-srvr.ts';
import { SERVER_TIMEOUT_MS } from '../cluster/server-round.ts';
import type { OpenConnection } from '../connections/open-connection.ts';
import type { AskServer } from '../ports.ts';
import { parseAdmin } from './parse-admin.ts';

/** Of Apache's AdminServer, unless its zoo.cfg says otherwise. */
const ADMIN_PORT = 8080;
/** A server may have been restarted with another whitelist, so refusals are forgotten at this interval. */
const REFUSAL_TTL_MS = 30_000;
/** A missing AdminServer is remembered for longer, because a filtered port delays the round until it times out. */
const NO_ADMIN_SERVER_TTL_MS = 600_000;

export interface Asking {
  readonly clock: Clock;
  readonly servers: readonly ServerAddress[];
  /** Four-letter words, by the way of the connection. */
  readonly ask: AskServer;
  /** Commands of an AdminServer, whose address it gets. */
  readonly askAdmin: AskServer;
  /** The ensemble's configuration; empty where there is none, or it cannot be read. */
  readonly config: () => Promise<string>;
  /** What each server refused, by server; an AdminServer that is not there is the word `admin`. */
  readonly refused: Map<string, Set<string>>;
}

interface RefusalCache {
  readonly refused: Asking['refused'];
  commandsExpireAtMs: number;
  adminExpiresAtMs: number;
}

const refusals = new WeakMap<OpenConnection, RefusalCache>();

/** Returns a connection's refusals, after removing those that have expired. */
function getRefusals(connection: OpenConnection, nowMs: number): Asking['refused'] {
  const cache: RefusalCache = refusals.get(connection) ?? {
    refused: new Map(),
    commandsExpireAtMs: nowMs,
    adminExpiresAtMs: nowMs,
  };
  refusals.set(connection, cache);
  if (nowMs >= cache.adminExpiresAtMs) {
    for (const commands of cache.refused.values()) commands.delete('admin');
    cache.adminExpiresAtMs = nowMs + NO_ADMIN_SERVER_TTL_MS;
  }
  if (nowMs >= cache.commandsExpireAtMs) {
    for (const commands of cache.refused.values())
      for (const command of commands) if (command !== 'admin') commands.delete(command);
    cache.commandsExpireAtMs = nowMs + REFUSAL_TTL_MS;
  }
  return cache.refused;
}

const nobody: AskServer = ({ host }) =>
  Promise.reject(new ConnectionLostError(`${host}: its AdminServer is not asked`, false));

/**
 * Of an open connection; each question stands in its command log.
 *
 * @param askAdmin left out: AdminServers are not asked
 */
export function askingOf(connection: OpenConnection, askServer: AskServer, clock: Clock, askAdmin = nobody): Asking {
  return {
    clock,
    refused: getRefusals(connection, clock.monotonicMs()),
    servers: connection.servers,
    ask: noted(askServer, connection, clock),
    askAdmin: askAdmin === nobody ? nobody : noted(askAdmin, connection, clock),
    config: () => connection.config(),
  };
}

export function refusedBy({ refused }: Asking, server: ServerAddress): Set<string> {
  const name = formatServer(server);
  const words = refused.get(name) ?? new Set<string>();
  refused.set(name, words);
  return words;
}

/** @returns null when the server refuses the word, cannot be reached, or serves nobody @throws CancelledError */
export async function askWord(
  asking: Asking,
  server: ServerAddress,
  word: string,
  signal: CancelSignal | undefined,
): Promise<string | null> {
  const refused = refusedBy(asking, server);
  if (refused.has(word)) return null;
  const text = await answerTo(() => asking.ask(server, word, { timeoutMs: SERVER_TIMEOUT_MS, signal }));
  if (text !== null && isRefused(text)) refused.add(word);
  return text === null || isRefused(text) || /not currently serving requests/.test(text) ? null : text;
}

/** The fields of an AdminServer's answer. @returns null where there is none @throws CancelledError */
export async function askAdmin(
  asking: Asking,
  server: ServerAddress,
  command: string,
  signal: CancelSignal | undefined,
): Promise<ReturnType<typeof parseAdmin>> {
  const refused = refusedBy(asking, server);
  const alone = asking.servers.filter(({ host }) => host === server.host).length === 1;
  if (asking.askAdmin === nobody || refused.has('admin') || isLoopback(server.host) || !alone) return null;
  const text = await answerTo(() =>
    asking.askAdmin({ host: server.host, port: ADMIN_PORT }, command, { timeoutMs: SERVER_TIMEOUT_MS, signal }),
  );
  const fields = text === null ? null : parseAdmin(text);
  if (fields === null) refused.add('admin');
  return fields;
}

async function answerTo(ask: () => Promise<string>): Promise<string | null> {
  try {
    return await ask();
  } catch (error) {
    if (error instanceof CancelledError || !(error instanceof ZooError)) throw error;
    return null;
  }
}
