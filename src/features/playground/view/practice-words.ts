/**
 * Selects the message that explains the current playground situation, based on the recipe and the states of the two
 * clients.
 */

import type { MessageKey } from '../../../app/view/i18n/i18n.ts';
import type { PracticeClient, PracticeRecipe } from './store.ts';

/** @param states The states of both clients, in any order. A client that has not started may be omitted. */
export function explanation(recipe: PracticeRecipe, states: readonly PracticeClient['state'][]): MessageKey {
  if (recipe === 'counter') return 'playground.explain.counter';
  const some = (...wanted: PracticeClient['state'][]): boolean => states.some((state) => wanted.includes(state));
  if (some('crashed')) return `playground.explain.${recipe}.crashed`;
  if (recipe !== 'service') {
    if (some('over') && some('has')) return `playground.explain.${recipe}.tookOver`;
    if (some('waits')) return `playground.explain.${recipe}.waits`;
  }
  return some('has', 'unsure') ? `playground.explain.${recipe}.alone` : `playground.explain.${recipe}.idle`;
}

/** Whether a client is taking part in a recipe. The path cannot be changed while any client is active. */
export const isAtIt = ({ state }: PracticeClient): boolean =>
  state !== 'idle' && state !== 'over' && state !== 'deleted';
