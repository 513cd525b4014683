/** Runs the mixed history of one seed. */

import { runInAnyOrder } from './any-order.ts';
import { EarlyEnd, MixedHistory } from './history.ts';
import { runInReverseOrder } from './reverse-order.ts';
import type { Site } from './site.ts';
import { runTwice } from './two-runs.ts';

/** Two of seven seeds run one job twice. Of the others, every third undoes in reverse order. */
function chooseKind(seed: number): (history: MixedHistory) => Promise<void> {
  if ([0, 2].includes(seed % 7)) return runTwice;
  return seed % 3 === 0 ? runInReverseOrder : runInAnyOrder;
}

/**
 * @param seen Receives the kinds of steps and outcomes that the history has covered.
 * @returns The violated rule with all steps, or null.
 */
export async function runMixedHistory(site: Site, seed: number, seen = new Set<string>()): Promise<string | null> {
  const history = new MixedHistory(site, seed, seen);
  try {
    await site.start();
    await history.populate();
    await chooseKind(seed)(history);
    return null;
  } catch (error) {
    if (error instanceof EarlyEnd) return null;
    return [`seed ${seed}: ${String(error)}`, ...history.trace].join('\n');
  } finally {
    await site.close();
  }
}
