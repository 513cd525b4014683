/**
 * Defines the calls of the playground, in which two clients try out locks, elections, queues, counters and service
 * discovery on a local ensemble.
 */

import * as v from 'valibot';
import { command } from '../../app/contract/define.ts';
import type { FailureTable } from '../../app/contract/failures.ts';
import { ConnectionRef, Count, FailureShape, Id64, ZPath } from '../../app/contract/shapes.ts';

export const PRACTICE_RECIPES = ['lock', 'election', 'queue', 'counter', 'service'] as const;
export type PracticeRecipe = (typeof PRACTICE_RECIPES)[number];

export const PRACTICE_CLIENTS = ['you', 'second'] as const;
export type PracticeWho = (typeof PRACTICE_CLIENTS)[number];

/**
 * The states of a playground client.
 * - `idle`: it is not taking part.
 * - `waits`: other clients are ahead of it, or the queue is empty.
 * - `has`: it holds the lock, the leadership, a queue entry or a service registration.
 * - `unsure`: it lost its connection while in state `has`.
 * - `crashed`: its socket was dropped without closing the session, so its session and znodes still exist.
 * - `over`: its session has ended, and its znodes were deleted.
 * - `deleted`: another client deleted its znode.
 */
export const PRACTICE_STATES = ['idle', 'connecting', 'waits', 'has', 'unsure', 'crashed', 'over', 'deleted'] as const;

export const PracticeClient = v.object({
  recipe: v.picklist(PRACTICE_RECIPES),
  who: v.picklist(PRACTICE_CLIENTS),
  state: v.picklist(PRACTICE_STATES),
  /** The time at which the client began to wait, acquired the resource or crashed, in Unix ms. */
  sinceMs: v.number(),
  path: ZPath,
  session: v.nullable(Id64),
  sessionTimeoutMs: Count,
  /** The znode that the client created, or the queue entry that it is processing. */
  node: v.nullable(ZPath),
  /** The number of clients ahead of this one. Null if the recipe has no wait queue. */
  ahead: v.nullable(Count),
  /** The fencing token of the last lock that the client held. Each later holder gets a larger token. */
  fence: v.nullable(Id64),
  /** The content of the queue entry that the client is processing. */
  entry: v.nullable(v.string()),
  /** The counter's value after this client's last increment. */
  number: v.nullable(Id64),
  failure: v.nullable(FailureShape),
});
export type PracticeClient = v.InferOutput<typeof PracticeClient>;

/** The maximum number of playground sessions across all connections. */
export const PRACTICE_SESSIONS_MAX = 16;

const One = v.object({ ...ConnectionRef.entries, who: v.picklist(PRACTICE_CLIENTS) });
/** The recipes in which a client holds something for a period of time. Only the counter is excluded. */
export const LASTING_RECIPES = ['lock', 'election', 'queue', 'service'] as const;
const Taker = v.object({ ...One.entries, recipe: v.picklist(LASTING_RECIPES) });

/**
 * These commands are rejected unless the connection's environment is `local`. Results and failures are emitted as
 * `practice.changed`.
 */
export const practiceCommands = {
  'playground.list': command('read', ConnectionRef, v.array(PracticeClient)),
  /**
   * Requests the lock, joins the election, takes a queue entry or registers the service. `name` is stored in the
   * client's znode to identify it.
   */
  'playground.begin': command(
    'write',
    v.object({ ...Taker.entries, path: ZPath, name: v.pipe(v.string(), v.maxLength(100)) }),
    v.null(),
  ),
  /** Releases what the client holds, or stops waiting, and then closes its session. */
  'playground.end': command('write', Taker, v.null()),
  /** Drops the client's connection without closing its session. */
  'playground.crash': command('write', Taker, v.null()),
  /** Adds an entry to a queue. */
  'playground.put': command(
    'write',
    v.object({ ...One.entries, path: ZPath, text: v.pipe(v.string(), v.maxLength(1_000)) }),
    v.null(),
  ),
  /** Adds 1 to a counter. */
  'playground.count': command('write', v.object({ ...One.entries, path: ZPath }), v.null()),
};

export const practiceEvents = {
  'playground.changed': v.object({ connectionId: v.string(), clients: v.array(PracticeClient) }),
};

declare module '../../app/contract/contract.ts' {
  interface Commands extends Readonly<typeof practiceCommands> {}
  interface Events extends Readonly<typeof practiceEvents> {}
}

export const playgroundFailures = {
  TooManyParticipants: { layer: 'app', hint: null },
} as const satisfies FailureTable;

declare module '../../core/model/failure-codes.ts' {
  interface FeatureFailures {
    playground: typeof playgroundFailures;
  }
}
