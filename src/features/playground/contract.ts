/** Locks, elections, queues, counters and services to be tried out on a local ensemble, by two clients beside each other. */

import * as v from 'valibot';
import { command } from '../../app/contract/define.ts';
import type { FailureTable } from '../../app/contract/failures.ts';
import { ConnectionRef, Count, FailureShape, Id64, ZPath } from '../../app/contract/shapes.ts';

export const PRACTICE_RECIPES = ['lock', 'election', 'queue', 'counter', 'service'] as const;
export type PracticeRecipe = (typeof PRACTICE_RECIPES)[number];

export const PRACTICE_CLIENTS = ['you', 'second'] as const;
export type PracticeWho = (typeof PRACTICE_CLIENTS)[number];

/**
 * - idle: it takes no part
 * - waits: others come first, or a queue has nothing for it
 * - has: the lock, the lead, an entry of the queue, a place among the instances
 * - unsure: it had it when its connection was lost
 * - crashed: its connection was dropped without a goodbye; the servers keep its session and its nodes
 * - over: its session has ended, and its nodes with it
 * - deleted: somebody deleted its node
 */
export const PRACTICE_STATES = ['idle', 'connecting', 'waits', 'has', 'unsure', 'crashed', 'over', 'deleted'] as const;

export const PracticeClient = v.object({
  recipe: v.picklist(PRACTICE_RECIPES),
  who: v.picklist(PRACTICE_CLIENTS),
  state: v.picklist(PRACTICE_STATES),
  /** Since when it waits or has it, or when it crashed; wall clock, ms. */
  sinceMs: v.number(),
  path: ZPath,
  session: v.nullable(Id64),
  sessionTimeoutMs: Count,
  /** What it has made, or the entry that it works on. */
  node: v.nullable(ZPath),
  /** How many come first; null where there is no line. */
  ahead: v.nullable(Count),
  /** Of the last lock that it had: larger for each later holder. */
  fence: v.nullable(Id64),
  /** What stands in the entry that it works on. */
  entry: v.nullable(v.string()),
  /** What a counter was after its last addition. */
  number: v.nullable(Id64),
  failure: v.nullable(FailureShape),
});
export type PracticeClient = v.InferOutput<typeof PracticeClient>;

/** Sessions of all who take part, over all connections. */
export const PRACTICE_SESSIONS_MAX = 16;

const One = v.object({ ...ConnectionRef.entries, who: v.picklist(PRACTICE_CLIENTS) });
/** What one has for a time: all but a counter. */
export const LASTING_RECIPES = ['lock', 'election', 'queue', 'service'] as const;
const Taker = v.object({ ...One.entries, recipe: v.picklist(LASTING_RECIPES) });

/** Each is refused unless the connection is marked as local. What follows, failures too, is told by `playground.changed`. */
export const practiceCommands = {
  'playground.list': command('read', ConnectionRef, v.array(PracticeClient)),
  /** Asks for the lock, stands for election, takes an entry, registers. `name` stands in its node, for people who look. */
  'playground.begin': command(
    'write',
    v.object({ ...Taker.entries, path: ZPath, name: v.pipe(v.string(), v.maxLength(100)) }),
    v.null(),
  ),
  /** Gives it back, withdraws, is done with the entry; one that waits waits no more. Its session ends. */
  'playground.end': command('write', Taker, v.null()),
  /** Drops its connection without a goodbye. */
  'playground.crash': command('write', Taker, v.null()),
  /** Puts an entry into a queue. */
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
