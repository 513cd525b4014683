/** Lets features add badges and problem icons to the rows of the znode tree, and controls to its filter. */

import type { ConnectionState } from '../../connections/contract/connections.ts';
import { defineExtensionPoint } from '../../shared/view/base/extension-point.ts';
import { defineSlot } from '../../shared/view/base/slot.ts';
import type { EditStatus } from '../../znodes/core/save-state.ts';

export interface TreeBadge {
  readonly text: string;
  readonly tooltip: string;
  readonly isAlert: boolean;
}

/**
 * Provides the badges and problem icons for tree rows. These functions run for each visible row on every render, so
 * they must be fast. They may read reactive state.
 */
export interface TreeDecorations {
  /** Returns the tooltip of a znode's problem icon, or undefined to show no icon. */
  readonly problemOf?: (path: string) => string | undefined;
  readonly badgeOf?: (path: string) => TreeBadge | undefined;
  readonly editStatusOf?: (path: string) => EditStatus | undefined;
}

/**
 * Features register Vue composables here to add badges and problem icons to the rows of a connection's tree. Each tree
 * component calls all of them during its setup.
 */
export const treeDecorators = defineExtensionPoint<(connection: ConnectionState) => TreeDecorations>();

/** Holds the controls below the filter field. `isRequested` means that the user has asked for a search by keyboard. */
export const treeFilterSlot = defineSlot<{ connectionId: string; query: string; isRequested: boolean }>();

/** Combines the decorations of all features. If several features decorate the same row, the first one wins. */
export function useTreeDecorations(connection: ConnectionState, own: TreeDecorations): Required<TreeDecorations> {
  const all = [own, ...treeDecorators.items.map((useDecorations) => useDecorations(connection))];
  return {
    problemOf: (path) => all.map(({ problemOf }) => problemOf?.(path)).find((problem) => problem !== undefined),
    editStatusOf: (path) => all.map(({ editStatusOf }) => editStatusOf?.(path)).find((status) => status !== undefined),
    badgeOf: (path) => all.map(({ badgeOf }) => badgeOf?.(path)).find((badge) => badge !== undefined),
  };
}
