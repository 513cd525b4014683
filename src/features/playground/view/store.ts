/** Holds the playground state of each connection: the selected recipe, its path, and the states of the two clients. */

import { defineStore } from 'pinia';
import { PRACTICE_RECIPES, type PracticeClient, type PracticeRecipe, type PracticeWho } from '../contract.ts';
import { backend } from '../../../app/view/stores/backend.ts';
import { useConnectionState } from '../../../app/view/stores/connection-state.ts';

export { PRACTICE_CLIENTS as CLIENTS, PRACTICE_RECIPES as RECIPES } from '../contract.ts';
export type { PracticeClient, PracticeRecipe, PracticeWho } from '../contract.ts';

/**
 * A recipe that a client joins and later leaves. The counter is excluded because an increment is a single operation.
 */
export type LastingRecipe = Exclude<PracticeRecipe, 'counter'>;

/** These paths are below the well-known paths that the Locks and Services views scan by default. */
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

  /**
   * Loads the clients that are already running, which another window may have started.
   *
   * @throws ApiError
   */
  const load = async (connectionId: string): Promise<void> =>
    put(connectionId, { clients: await backend().call('playground.list', { connectionId }) });

  const choose = (connectionId: string, recipe: PracticeRecipe): void => put(connectionId, { recipe });
  function setPath(connectionId: string, path: string): void {
    const { recipe, paths } = of(connectionId);
    put(connectionId, { paths: { ...paths, [recipe]: path } });
  }

  let entries = 0;
  /** Returns a new number, so that the queue entries have distinct texts. */
  const nextEntry = (): number => ++entries;

  /** Returns the actions of one client. Each action can throw ApiError. */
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
