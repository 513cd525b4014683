/** Lists all walkthroughs in teaching order: each builds on the earlier ones. */

import { barrierWalkthrough } from './barrier.ts';
import { configPushWalkthrough } from './configuration.ts';
import { leaderElectionWalkthrough } from './election.ts';
import { ephemeralNodeWalkthrough } from './ephemeral.ts';
import { fairLockWalkthrough } from './fair-lock.ts';
import { introductionWalkthrough } from './introduction.ts';
import { lostWriteWalkthrough } from './lost-write.ts';
import { observersWalkthrough } from './observers.ts';
import { queueWalkthrough } from './queue.ts';
import { serversDownWalkthrough } from './servers-down.ts';
import { staleReadWalkthrough } from './stale-read.ts';
import { partitionWalkthrough } from './partition.ts';
import { watchesWalkthrough } from './watches.ts';
import type { Walkthrough } from './walkthrough.ts';

export const WALKTHROUGHS: readonly Walkthrough[] = [
  introductionWalkthrough,
  leaderElectionWalkthrough,
  serversDownWalkthrough,
  partitionWalkthrough,
  lostWriteWalkthrough,
  staleReadWalkthrough,
  watchesWalkthrough,
  ephemeralNodeWalkthrough,
  fairLockWalkthrough,
  queueWalkthrough,
  barrierWalkthrough,
  configPushWalkthrough,
  observersWalkthrough,
];
