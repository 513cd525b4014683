/** The options of a connection's tree, and the state that the tree saves. */

import type { NameOrder } from '../../base/tree/name-order.ts';

/** The tree state that is restored the next time the user opens the connection. */
interface SavedTreeState {
  readonly expanded: readonly string[];
  /** The extra roots, in addition to `/`. */
  readonly roots: readonly string[];
  readonly order: NameOrder;
}

export interface TreeSessionOptions {
  readonly connectionId: string;
  /** Returns the child count above which the user must confirm before a znode is listed. */
  readonly getMaxAutoListChildren: () => number;
  /** Returns whether live refresh is on, in which case listings set a watch. */
  readonly isLiveRefreshOn: () => boolean;
  readonly isConnected: () => boolean;
  readonly order?: NameOrder;
  /** Saves the fields that have changed. Each field holds its complete new value. */
  readonly saveState: (state: Partial<SavedTreeState>) => void;
}
