/** The extension points through which History scans a live subtree. */

import { defineExtensionPoint } from '#app/shared/view/base/extension-point.ts';
import { defineSlot } from '#app/shared/view/base/slot.ts';

/** Holds the scan that answers from the live stats, if there is no earlier state to compare. */
export const liveChangesSlot = defineSlot<{ connectionId: string; path: string; sinceMs: number }>();

/** Each adds up the sizes of a subtree's values from their stats, or returns null if it has not seen them all. */
export const subtreeMeasurers =
  defineExtensionPoint<(connectionId: string, path: string, signal: AbortSignal) => Promise<number | null>>();
