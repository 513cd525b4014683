/** What is seen at this moment, as a message: from what is tried, and how the two clients stand. */

import type { MessageKey } from '../../../app/view/i18n/i18n.ts';
import type { PracticeClient, PracticeRecipe } from './store.ts';

/** @param states of both, in any order; who has not begun may be left out */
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

/** While one is so, the path is settled. */
export const isAtIt = ({ state }: PracticeClient): boolean =>
  state !== 'idle' && state !== 'over' && state !== 'deleted';
