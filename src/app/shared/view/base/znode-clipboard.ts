/** The znodes that the user has copied or cut. It holds only their paths, so a paste reads their current state. */

import { shallowRef } from 'vue';

export interface PasteSource {
  readonly kind: 'copy' | 'move';
  readonly connectionId: string;
  /** The roots of the subtrees, as `findSubtreeRoots` returns them. */
  readonly paths: ReadonlySet<string>;
}

export const znodeClipboard = shallowRef<PasteSource | null>(null);

/** Cancels a cut. Returns false if nothing was cut. */
export function cancelCut(): boolean {
  if (znodeClipboard.value?.kind !== 'move') return false;
  znodeClipboard.value = null;
  return true;
}
