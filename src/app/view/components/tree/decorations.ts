/** Marks that features add to the rows of the tree. */

import type { ConnectionState } from '../../../contract/connections.ts';
import { defineExtensionPoint } from '../../base/extension-point.ts';

export interface TreeBadge {
  readonly text: string;
  readonly tooltip: string;
  readonly isAlert: boolean;
}

/** The tree calls these for each visible row whenever it renders, so they must be fast. They may read reactive state. */
export interface TreeDecorations {
  /** The text of the row's problem icon. */
  readonly problemOf?: (path: string) => string | undefined;
  readonly badgeOf?: (path: string) => TreeBadge | undefined;
}

/** Composables that each tree calls in its setup. */
export const treeDecorators = defineExtensionPoint<(connection: ConnectionState) => TreeDecorations>();

/** Combines all decorators. If several mark the same row, the first one wins. */
export function useTreeDecorations(connection: ConnectionState): Required<TreeDecorations> {
  const all = treeDecorators.items.map((useDecorations) => useDecorations(connection));
  return {
    problemOf: (path) => all.map(({ problemOf }) => problemOf?.(path)).find((problem) => problem !== undefined),
    badgeOf: (path) => all.map(({ badgeOf }) => badgeOf?.(path)).find((badge) => badge !== undefined),
  };
}
