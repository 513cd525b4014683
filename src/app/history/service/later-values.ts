/**
 * An import or a copy that finds equal data writes only the ACL. Its undo must not take that ACL from a value that
 * another client has stored under it since. The undo of a deliberate ACL change has no such rule.
 */

import type { CancelSignal } from '#core/base/signal.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { ZooError } from '#core/model/errors.ts';
import type { ZnodeBeforeImage } from '#core/transfer/api.ts';
import { isSameNodeData } from '#core/transfer/record.ts';
import type { HistoryOperation } from '../contract/history.ts';
import type { JournalEntry } from './journal-entry.ts';
import type { UndoJournal } from './journal.ts';
import { isPlaceholderBeforeImage, readBeforeImageInBulk } from './read-before-image.ts';
import type { UndoPlan } from './undo-plan.ts';

/** Returns a test for the paths whose ACL the undo of an operation keeps if it protects a later value. */
export async function findGuardedAcls(
  journal: UndoJournal,
  operation: HistoryOperation,
  { dataAndAclPaths, summary }: UndoPlan,
): Promise<(path: string) => boolean> {
  // A transfer without `job` is the console's `cp` or `setAcl -R`. Only a copy reads the values.
  const isUnnamedAclJob = operation.kind === 'transfer' && operation.job === undefined && summary.hasUnreadValues;
  if (isUnnamedAclJob) return () => false;

  const { kind, job } = await findOriginalOperation(journal, operation);
  // An undo whose original has left the history may have copied values too.
  const copiesValues = kind === 'undo' || (kind === 'transfer' && job !== 'setAcl');
  return (path) => copiesValues && !dataAndAclPaths.has(path);
}

/** Returns the operation that began a chain of undos, or the oldest one that the journal still has. */
export async function findOriginalOperation(journal: UndoJournal, last: HistoryOperation): Promise<HistoryOperation> {
  if (last.undoes === undefined) return last;
  try {
    return await findOriginalOperation(journal, (await journal.get(last.undoes)).operation);
  } catch (error) {
    if (error instanceof ZooError) return last;
    throw error;
  }
}

/**
 * Whether a znode has another value than when the entry set its ACL. An unreadable value counts as another one.
 *
 * @param head The znode's current stat and ACL.
 */
export async function holdsLaterValue(
  client: ZooKeeper,
  entry: JournalEntry,
  head: ZnodeBeforeImage,
  signal: CancelSignal,
): Promise<boolean> {
  if (head.stat.mzxid === entry.stat.mzxid || head.stat.dataLength === 0) return false;

  const current = await readBeforeImageInBulk(client, entry.path, 'setData', signal);
  return current !== null && (isPlaceholderBeforeImage(current) || !isSameNodeData(current.data, entry.data));
}
