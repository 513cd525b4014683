/**
 * Queries the servers for their watches. Apache's documentation warns that this slows down a server with many watches,
 * so it is done only at the user's request, and on one server at a time.
 */

import type { CancelSignal } from '#core/base/signal.ts';
import { formatServer } from '#core/client/connect-string.ts';
import type { ServerAddress } from '#core/client/transport.ts';
import { prefixMessage } from '#core/base/keyed-message.ts';
import { toIncompleteReason, type IncompleteReason, type IncompleteReasons } from '#core/model/completeness.ts';
import {
  queryAdminServer,
  withLocatedServers,
  queryFourLetterCommand,
  type ServerQueryDeps,
} from '#app/ensemble/service/queries/server-queries.ts';
import { getRefusedCommands } from '#app/ensemble/service/refused-commands.ts';
import { createAdminWatchListParser } from '#app/ensemble/service/queries/parse-admin.ts';
import { createWatchListParser } from './parse-watches.ts';
import { WatchTally, type SessionWatches } from './watch-tally.ts';

const MAX_QUOTED_LENGTH = 80;
/**
 * A server holds the lock on its watches while it sends them (WatchManager.dumpWatches), and applies no write
 * meanwhile. A longer reply is cut off, before the server's clients lose their sessions.
 */
const WATCH_LIST_TIMEOUT_MS = 10_000;

export interface WatchQueryResult<T> {
  readonly found: T;
  /** The servers that reported their watches. The watches of clients on any other server are unknown. */
  readonly servers: ReadonlySet<string>;
  /** Why the other servers did not report them. */
  readonly incomplete: IncompleteReasons;
}

/**
 * Returns the watches of each session, with paths that are relative to `chroot`.
 *
 * @throws CancelledError if `signal` aborts.
 */
export async function queryWatchesBySession(
  context: ServerQueryDeps,
  chroot: string,
  signal?: CancelSignal,
): Promise<WatchQueryResult<ReadonlyMap<bigint, SessionWatches>>> {
  const tally = new WatchTally(chroot);
  return { ...(await queryEachServer(context, ['wchc', 'watches'], tally, signal)), found: tally.sessions };
}

/**
 * Returns the sessions that watch a path.
 *
 * @param path The full server-side path, including any chroot.
 * @throws CancelledError if `signal` aborts.
 */
export async function queryWatchersOfPath(
  context: ServerQueryDeps,
  path: string,
  signal?: CancelSignal,
): Promise<WatchQueryResult<readonly bigint[]>> {
  const sessions = new Set<bigint>();
  const add = (session: bigint, watched: string): void => void (watched === path && sessions.add(session));
  const coverage = await queryEachServer(context, ['wchp', 'watches_by_path'], { add }, signal);
  return { ...coverage, found: [...sessions] };
}

type WatchReceiver = Pick<WatchTally, 'add'> & Partial<Pick<WatchTally, 'end'>>;

async function queryEachServer(
  listed: ServerQueryDeps,
  [fourLetterCommand, command]: readonly [string, string],
  receiver: WatchReceiver,
  signal: CancelSignal | undefined,
): Promise<Omit<WatchQueryResult<never>, 'found'>> {
  const context = withLocatedServers(listed);
  const servers = new Set<string>();
  const refusing: string[] = [];
  const failures: IncompleteReason[] = [];
  for (const server of context.servers) {
    const name = formatServer(server);
    // `queryFourLetterCommand` turns every failure into null, so the cause is recorded here.
    let failure: IncompleteReason = { kind: 'unreachable', servers: [name] };
    const parse = createWatchListParser((session, path) => receiver.add(session, path));
    const streaming = { onPart: parse, responseTimeoutMs: WATCH_LIST_TIMEOUT_MS };
    const ask: ServerQueryDeps['ask'] = async (address, word, options) => {
      const reply = await context.ask(address, word, { ...options, ...streaming }).catch((error: unknown) => {
        failure = toIncompleteReason(error);
        throw error;
      });
      failure = { kind: 'failed', cause: prefixMessage(name, reply.slice(0, MAX_QUOTED_LENGTH).trim()) };
      return reply;
    };
    const text = await queryFourLetterCommand({ ...context, ask }, server, fourLetterCommand, signal);
    const isRefused = getRefusedCommands(context, server).has(fourLetterCommand);
    // After a failure, the server is not made to produce the same list again.
    const admin = isRefused ? await streamAdminList(context, server, command, receiver, signal) : null;
    const isComplete = text === null ? admin === 'complete' : parse(text);
    receiver.end?.(isComplete);
    if (isComplete) servers.add(name);
    else if (admin !== null && admin !== 'complete') failures.push(admin);
    else if (isRefused) refusing.push(name);
    else failures.push(failure);
  }
  if (refusing.length > 0) failures.push({ kind: 'refused', command: fourLetterCommand, servers: refusing });
  return { servers, incomplete: failures };
}

/** Returns why the AdminServer's list has ended early, or null if it has sent none. */
async function streamAdminList(
  context: ServerQueryDeps,
  server: ServerAddress,
  command: string,
  receiver: WatchReceiver,
  signal: CancelSignal | undefined,
): Promise<'complete' | IncompleteReason | null> {
  const progress: { hasStarted: boolean; failure?: IncompleteReason } = { hasStarted: false };
  const parse = createAdminWatchListParser((session, path) => {
    progress.hasStarted = true;
    receiver.add(session, path);
  });
  const send: ServerQueryDeps['askAdmin'] = (address, name, options) =>
    context.askAdmin(address, name, { ...options, onPart: parse }).then(parse, (error: unknown) => {
      progress.failure = toIncompleteReason(error);
      throw error;
    });
  if ((await queryAdminServer(context, server, command, signal, send)) !== null) return 'complete';
  if (!progress.hasStarted) return null;
  // This AdminServer works, and must remain available for the metrics.
  getRefusedCommands(context, server).delete('admin');
  return progress.failure ?? { kind: 'unreachable', servers: [formatServer(server)] };
}
