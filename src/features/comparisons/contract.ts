/**
 * Defines the teaching comparisons of ZooKeeper with alternatives: four commit protocols on three machines, and three
 * lock implementations.
 */

import * as v from 'valibot';
import { command } from '../../app/contract/define.ts';
import { Count } from '../../app/contract/shapes.ts';

export const PROTOCOL_NAMES = ['twoPhase', 'threePhase', 'paxos', 'zab'] as const;
export type ProtocolName = (typeof PROTOCOL_NAMES)[number];

/** The fault that is injected into the leader. The leader recovers later in the run. */
export const ProtocolFault = v.picklist(['killed', 'cut', 'none']);
export type ProtocolFault = v.InferOutput<typeof ProtocolFault>;

/** The outcome of the single write that a run simulates. */
const Decision = v.picklist(['commit', 'abort']);
export type ProtocolDecision = v.InferOutput<typeof Decision>;

const Happening = v.picklist([
  ...Decision.options,
  'logged',
  'precommitted',
  'accepted',
  'timeout',
  'leads',
  'truncated',
  'killed',
  'cut',
  'back',
]);
export type ProtocolHappening = v.InferOutput<typeof Happening>;

/** A message or a local event in a simulated run. Machines are numbered 1 to 3. */
export const ProtocolStep = v.variant('kind', [
  v.object({ kind: v.literal('message'), from: Count, to: Count, label: v.string(), lost: v.boolean() }),
  v.object({ kind: v.literal('happening'), machine: Count, what: Happening }),
]);
export type ProtocolStep = v.InferOutput<typeof ProtocolStep>;

export const ProtocolRun = v.object({
  /** The number of actions that the leader performed before the fault. `moments` is the total number of its actions. */
  moment: Count,
  moments: Count,
  worstMoment: Count,
  steps: v.array(ProtocolStep),
  /**
   * Each machine's decision while the leader is unavailable. `finally` holds the decisions at the end. Null means
   * undecided.
   */
  meanwhile: v.array(v.nullable(Decision)),
  finally: v.array(v.nullable(Decision)),
  /** The machines that cannot make progress until the leader recovers. */
  blocked: v.array(Count),
  verdict: v.picklist(['disagrees', 'blocks', 'dropped', 'kept']),
});
export type ProtocolRun = v.InferOutput<typeof ProtocolRun>;

export const LockKind = v.picklist(['table', 'redis', 'zookeeper']);
export type LockKind = v.InferOutput<typeof LockKind>;

/**
 * The fault that is injected into the lock holder: it crashes, works for longer than its lease, or pauses for that
 * long.
 */
export const HolderFate = v.picklist(['dies', 'slow', 'paused']);
export type HolderFate = v.InferOutput<typeof HolderFate>;

/**
 * The result for one lock implementation. Times are in ms since the holder acquired the lock, and are null until the
 * event occurs.
 */
export const LockTrial = v.object({
  kind: LockKind,
  /** The name and version of the program that ran, or null if it was simulated. */
  program: v.nullable(v.string()),
  /** The number of requests that the waiting client sent. */
  requests: Count,
  enteredMs: v.nullable(v.number()),
  /** Whether the first holder kept working as if it held the lock after the second client had acquired it. */
  twoHolders: v.boolean(),
  /** Whether the first holder was notified that it had lost the lock. */
  holderTold: v.boolean(),
});
export type LockTrial = v.InferOutput<typeof LockTrial>;

export const LockRace = v.object({
  leaseMs: Count,
  holderUntilMs: Count,
  totalMs: Count,
  elapsedMs: v.number(),
  trials: v.array(LockTrial),
});
export type LockRace = v.InferOutput<typeof LockRace>;

export const comparisonCommands = {
  /**
   * Simulates a protocol with a fault at `moment`. If `moment` is null, tries every moment and returns the worst
   * outcome.
   */
  'comparisons.protocol': command(
    'read',
    v.object({ protocol: v.picklist(PROTOCOL_NAMES), fault: ProtocolFault, moment: v.nullable(Count) }),
    ProtocolRun,
  ),
  /**
   * Runs the lock comparison on a local ensemble, which takes several seconds. Emits `comparisons.race` and can be
   * cancelled.
   */
  'comparisons.locks': command(
    'write',
    v.object({ connectionId: v.string(), raceId: v.string(), fate: HolderFate }),
    LockRace,
  ),
};

export const comparisonEvents = { 'comparisons.race': v.object({ raceId: v.string(), race: LockRace }) };

declare module '../../app/contract/contract.ts' {
  interface Commands extends Readonly<typeof comparisonCommands> {}
  interface Events extends Readonly<typeof comparisonEvents> {}
}
