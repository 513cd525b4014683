/**
 * Queries the servers for their watches. Apache's documentation warns that this slows down a server with many watches,
 * so it is done only at the user's request, and on one server at a time.
 */

import type { CancelSignal } from '#core/base/signal.ts';
import { formatServer } from '#core/client/connect-string.ts';
import { prefixMessage } from '#core/base/keyed-message.ts';
import { toIncompleteReason, type IncompleteReason, type IncompleteReasons } from '#core/model/completeness.ts';
import {
  queryAdminServer,
  withLocatedServers,
  queryFourLetterCommand,
  type ServerQueryDeps,
} from '#app/ensemble/service/queries/server-queries.ts';
import { getRefusedCommands } from '#app/ensemble/service/refused-commands.ts';
import { parseAdminWatchesByPath, parseAdminWatchesBySession } from '#app/ensemble/service/queries/parse-admin.ts';
import { isWatchListReply, parseWatchesByPath, parseWatchesBySession } from './parse-watches.ts';

const MAX_QUOTED_LENGTH = 80;

export interface WatchQueryResult<T> {
  readonly found: T;
  /** The servers that reported their watches. The watches of clients on any other server are unknown. */
  readonly servers: ReadonlySet<string>;
  /** Why the other servers did not report them. */
  readonly incomplete: IncompleteReasons;
}

/**
 * Returns the paths that each session watches.
 *
 * @throws CancelledError if `signal` aborts.
 */
export async function queryWatchesBySession(
  context: ServerQueryDeps,
  signal?: CancelSignal,
): Promise<WatchQueryResult<ReadonlyMap<bigint, readonly string[]>>> {
  const lists = await queryEachServer(
    context,
    ['wchc', parseWatchesBySession],
    ['watches', parseAdminWatchesBySession],
    signal,
  );
  return { ...lists, found: new Map(lists.found.flatMap((list) => [...list])) };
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
  const lists = await queryEachServer(
    context,
    ['wchp', parseWatchesByPath],
    ['watches_by_path', parseAdminWatchesByPath],
    signal,
  );
  return { ...lists, found: [...new Set(lists.found.flatMap((list) => list.get(path) ?? []))] };
}

type Fields = Parameters<typeof parseAdminWatchesByPath>[0];

async function queryEachServer<T>(
  listed: ServerQueryDeps,
  [fourLetterCommand, parse]: readonly [string, (text: string) => T],
  [command, read]: readonly [string, (fields: Fields) => T],
  signal: CancelSignal | undefined,
): Promise<WatchQueryResult<T[]>> {
  const context = withLocatedServers(listed);
  const lists = new Map<string, T>();
  const refusing: string[] = [];
  const failures: IncompleteReason[] = [];
  for (const server of context.servers) {
    const name = formatServer(server);
    // `queryFourLetterCommand` turns every failure into null, so the cause is recorded here.
    let failure: IncompleteReason = { kind: 'unreachable', servers: [name] };
    const ask: ServerQueryDeps['ask'] = async (...args) => {
      const reply = await context.ask(...args).catch((error: unknown) => {
        failure = toIncompleteReason(error);
        throw error;
      });
      failure = { kind: 'failed', cause: prefixMessage(name, reply.slice(0, MAX_QUOTED_LENGTH).trim()) };
      return reply;
    };
    const text = await queryFourLetterCommand({ ...context, ask }, server, fourLetterCommand, signal);
    const fields = text === null ? await queryAdminServer(context, server, command, signal) : null;
    if (text !== null && isWatchListReply(text)) lists.set(name, parse(text));
    else if (fields !== null) lists.set(name, read(fields));
    else if (getRefusedCommands(context, server).has(fourLetterCommand)) refusing.push(name);
    else failures.push(failure);
  }
  if (refusing.length > 0) failures.push({ kind: 'refused', command: fourLetterCommand, servers: refusing });
  return { found: [...lists.values()], servers: new Set(lists.keys()), incomplete: failures };
}
