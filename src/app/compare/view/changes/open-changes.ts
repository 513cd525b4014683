/** Opens the changes of a subtree as a tab of the Compare view. */

import { defineSlot } from '#app/shared/view/base/slot.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';

const SUBJECT_PREFIX = 'changes-';

/** Holds the scan that answers from the live stats, if there is no earlier state to compare. */
export const liveChangesSlot = defineSlot<{ connectionId: string; path: string; sinceMs: number }>();

/** Returns null if the subject is that of another kind of tab. */
export const getChangesPath = (subject: string): string | null =>
  subject.startsWith(SUBJECT_PREFIX) ? subject.slice(SUBJECT_PREFIX.length) : null;

export function openChanges(connectionId: string, path: string): void {
  useWorkbenchStore().openView(connectionId, `compare:${SUBJECT_PREFIX}${path}`, true);
}
