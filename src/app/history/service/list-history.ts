/** Reads the whole history of a data directory: the journal's operations, and the archives of the commands' jobs. */

import type { ArchivedChanges } from '../../shared/service/ports.ts';
import type { HistoryOperation } from '../contract/history.ts';
import { mergeByTime } from '../core/changes.ts';
import type { UndoJournal } from './journal.ts';

/** Returns the current operations of all processes, newest first. */
export async function listHistory(
  journal: UndoJournal,
  archives: ArchivedChanges | undefined,
): Promise<readonly HistoryOperation[]> {
  await journal.refresh();
  return mergeByTime(await journal.operations(), (await archives?.list()) ?? []);
}
