/** ZooKeeper beside its neighbours, for those who learn: four protocols on three machines, and three kinds of lock. */

import * as v from 'valibot';
import { command } from '../../app/contract/define.ts';
import { Count } from '../../app/contract/shapes.ts';

export const PROTOCOL_NAMES = ['twoPhase', 'threePhase', 'paxos', 'zab'] as const;
export type ProtocolName = (typeof PROTOCOL_NAMES)[number];

/** What befalls the machine that leads. Later it comes back. */
export const ProtocolFault = v.picklist(['killed', 'cut', 'none']);
export type ProtocolFault = v.InferOutput<typeof ProtocolFault>;

/** Of the one write: whether it counts. */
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

/** Machines are 1 to 3. */
export const ProtocolStep = v.variant('kind', [
  v.object({ kind: v.literal('message'), from: Count, to: Count, label: v.string(), lost: v.boolean() }),
  v.object({ kind: v.literal('happening'), machine: Count, what: Happening }),
]);
export type ProtocolStep = v.InferOutput<typeof ProtocolStep>;

export const ProtocolRun = v.object({
  /** The fault came after so many acts of the leader, out of `moments`. */
  moment: Count,
  moments: Count,
  worstMoment: Count,
  steps: v.array(ProtocolStep),
  /** Of each machine while the leader is away, and at the end; null: undecided. */
  meanwhile: v.array(v.nullable(Decision)),
  finally: v.array(v.nullable(Decision)),
  /** Those of the others that can do nothing until the leader is back. */
  blocked: v.array(Count),
  verdict: v.picklist(['disagrees', 'blocks', 'dropped', 'kept']),
});
export type ProtocolRun = v.InferOutput<typeof ProtocolRun>;

export const LockKind = v.picklist(['table', 'redis', 'zookeeper']);
export type LockKind = v.InferOutput<typeof LockKind>;

/** What befalls the holder: it dies, it works longer than the lease, or it stands still that long. */
export const HolderFate = v.picklist(['dies', 'slow', 'paused']);
export type HolderFate = v.InferOutput<typeof HolderFate>;

/** Times are ms since the holder got the lock; null: it has not happened. */
export const LockTrial = v.object({
  kind: LockKind,
  /** Name and version of what ran; null for a model. */
  program: v.nullable(v.string()),
  /** Requests of the one who waits. */
  requests: Count,
  enteredMs: v.nullable(v.number()),
  /** The holder went on with its work, believing to hold the lock, while the other one had it. */
  twoHolders: v.boolean(),
  /** The holder was told that it has lost the lock. */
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
  /** `moment` null: the worst one, found by trying all. */
  'comparisons.protocol': command(
    'read',
    v.object({ protocol: v.picklist(PROTOCOL_NAMES), fault: ProtocolFault, moment: v.nullable(Count) }),
    ProtocolRun,
  ),
  /** Takes some seconds, on a local ensemble; told by `comparisons.race` meanwhile. Cancellable. */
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
