/** Lists all walkthroughs in teaching order: each builds on the earlier ones. */

import { barrier } from './barrier.ts';
import { configuration } from './configuration.ts';
import { election } from './election.ts';
import { ephemeral } from './ephemeral.ts';
import { fairLock } from './fair-lock.ts';
import { firstNode } from './first-node.ts';
import { lostWrite } from './lost-write.ts';
import { observers } from './observers.ts';
import { queue } from './queue.ts';
import { serversDown } from './servers-down.ts';
import { staleRead } from './stale-read.ts';
import { twoParts } from './two-parts.ts';
import { watches } from './watches.ts';
import type { Walkthrough } from './walkthrough.ts';

export const WALKTHROUGHS: readonly Walkthrough[] = [
  firstNode,
  election,
  serversDown,
  twoParts,
  lostWrite,
  staleRead,
  watches,
  ephemeral,
  fairLock,
  queue,
  barrier,
  configuration,
  observers,
];
