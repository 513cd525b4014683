/** The options of a connection's tree, and the state that the tree saves. */

import type { NameSortOrder } from '#app/shared/view/names/name-order.ts';

/** The tree state that is restored the next time the user opens the connection. */
interface SavedTreeState {
  readonly expanded: readonly string[];
  /** The paths that the tree shows as top-level rows, in addition to `/`. */
  readonly roots: readonly string[];
  readonly order: NameSortOrder;
}

export interface ConnectionTreeOptions {
  readonly connectionId: string;
  readonly order?: NameSortOrder;
  /** Saves the fields that have changed. Each field holds its complete new value. */
  readonly saveState: (state: Partial<SavedTreeState>) => void;
}
