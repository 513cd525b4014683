/** Plans the faults of a run in advance from the seed, so that individual faults can be omitted. */

import { below, type Random } from '../../../../src/core/base/random.ts';

/** A fault that affects one server process, or all of them. */
export type ProcessFault =
  | 'kill'
  | 'powerCut'
  | 'silentPowerCut'
  | 'restart'
  | 'blackout'
  | 'stall'
  | 'leaderPowerCut'
  | 'leaderKill'
  | 'leaderStall';

export type FaultKind =
  | ProcessFault
  | 'diskFull'
  | 'clockJump'
  | 'part'
  | 'alone'
  | 'cut'
  | 'heal'
  | 'slowDisk'
  | 'badSync'
  | 'clientsAway'
  | 'leaderAlone';

export interface Fault {
  readonly atMs: number;
  readonly kind: FaultKind;
  /** `a` and `b` are the indexes of the affected servers. */
  readonly a: number;
  readonly b: number;
  readonly forMs: number;
}

const KINDS: readonly FaultKind[] = [
  'kill',
  'powerCut',
  'powerCut',
  'silentPowerCut',
  'part',
  'part',
  'alone',
  'alone',
  'cut',
  'heal',
  'heal',
  'stall',
  'slowDisk',
  'badSync',
  'blackout',
  'diskFull',
  'clockJump',
  'clientsAway',
  'restart',
  'leaderPowerCut',
  'leaderKill',
  'leaderAlone',
  'leaderAlone',
  'leaderStall',
];

export function planFaults(random: Random, members: number, untilMs: number): Fault[] {
  const count = 3 + below(random, 14);
  return Array.from({ length: count }, () => ({
    atMs: below(random, untilMs),
    kind: KINDS[below(random, KINDS.length)] as FaultKind,
    a: below(random, members),
    b: below(random, members),
    forMs: 50 + below(random, below(random, 3) === 0 ? 6_000 : 1_500),
  }));
}
