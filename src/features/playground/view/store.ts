/** Locks and their like, tried out by two clients on a local ensemble: what is tried where, and how each stands. */

import { defineStore } from 'pinia';
import { PRACTICE_RECIPES, type PracticeClient, type PracticeRecipe, type PracticeWho } from '../contract.ts';
import { backend } from '../../../app/view/stores/backend.ts';
import { useConnectionState } from '../../../app/view/stores/connection-state.ts';

export { PRACTICE_CLIENTS as CLIENTS, PRACTICE_RECIPES as RECIPES } from '../contract.ts';
export type { PracticeClient, PracticeRecipe, PracticeWho } from '../contract.ts';

/** What is had for a time. */
export type LastingRecipe = Exclude<PracticeRecipe, 'counter'>;

/** Where the views of locks and services look by themselves. */
const PATHS: Readonly<Record<PracticeRecipe, string>> = {
  lock: '/locks/try',
  election: '/election/try',
  queue: '/queue/try',
  counter: '/counters/try',
  service: '/services/try',
};

export interface Practice {
  readonly recipe: PracticeRecipe;
  readonly paths: Readonly<Record<PracticeRecipe, string>>;
  readonly clients: readonly PracticeClient[];
}

const BEGINNING: Practice = { recipe: PRACTICE_RECIPES[0], paths: PATHS, clients: [] };

export const usePracticeStore = defineStore('practice', () => {
  const { of, put } = useConnectionState(BEGINNING);

  backend().on('playground.changed', ({ connectionId, clients }) => put(connectionId, { clients }));

  /** What runs already, in another window perhaps. @throws ApiError */
  const load = async (connectionId: string): Promise<void> =>
    put(connectionId, { clients: await backend().call('playground.list', { connectionId }) });

  const choose = (connectionId: string, recipe: PracticeRecipe): void => put(connectionId, { recipe });
  function setPath(connectionId: string, path: string): void {
    const { recipe, paths } = of(connectionId);
    put(connectionId, { paths: { ...paths, [recipe]: path } });
  }

  let entries = 0;
  /** Tells one entry of a queue from the next. */
  const nextEntry = (): number => ++entries;

  /** What one of the two does; each throws ApiError. */
  const actions = (connectionId: string, who: PracticeWho) => ({
    begin: (recipe: LastingRecipe, path: string, name: string) =>
      backend().call('playground.begin', { connectionId, who, recipe, path, name }),
    end: (recipe: LastingRecipe) => backend().call('playground.end', { connectionId, who, recipe }),
    crash: (recipe: LastingRecipe) => backend().call('playground.crash', { connectionId, who, recipe }),
    put: (path: string, text: string) => backend().call('playground.put', { connectionId, who, path, text }),
    count: (path: string) => backend().call('playground.count', { connectionId, who, path }),
  });

  return { of, load, choose, setPath, nextEntry, actions };
});
