/** The options of a connection's tree, and the state that the tree saves. */

import type { NameSortOrder } from '../../base/tree/name-order.ts';

/** The tree state that is restored the next time the user opens the connection. */
interface SavedTreeState {
  readonly expanded: readonly string[];
  /** The paths that the tree shows as top-level rows, in addition to `/`. */
  readonly roots: readonly string[];
  readonly order: NameSortOrder;
}

export interface ConnectionTreeOptions {
  readonly connectionId: string;
  /**
   * Returns the maximum number of children that the tree lists automatically. For a znode with more children, the user
   * must confirm first.
   */
  readonly getMaxAutoListChildren: () => number;
  /** Returns whether the tree refreshes automatically. If so, each request for a znode's children also sets a watch. */
  readonly isLiveRefreshOn: () => boolean;
  readonly isConnected: () => boolean;
  readonly order?: NameSortOrder;
  /** Saves the fields that have changed. Each field holds its complete new value. */
  readonly saveState: (state: Partial<SavedTreeState>) => void;
}
