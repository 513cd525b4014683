/** Predicts the result of an undo with the rules that the undo itself uses. Nothing is written. */

import type { CancelSignal } from '#core/base/signal.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { getParentPath } from '#core/model/znode-path.ts';
import type { UndoPreview, UndoRequest } from '../contract/history.ts';
import type { JournalEntry } from './journal-entry.ts';
import type { UndoJournal } from './journal.ts';
import { readBeforeImageInBulk } from './read-before-image.ts';
import {
  createRestoredByUndoPredicate,
  identifyCurrentZnode,
  type RestoredByUndoPredicate,
} from './restored-znodes.ts';
import { findCommonRootOfOperation } from './undo-job.ts';
import { loadBeforeImagesForUndo, planUndo } from './undo-plan.ts';
import { decideUndo, INVERSE_UNDO_ACTIONS, type CurrentZnodeAtUndoPath, type UndoDecisionInput } from './undo-rules.ts';
import { estimateUndoBytes } from '#core/model/undo-size.ts';

const MAX_PREVIEW_ENTRIES = 100;

export interface UndoPreviewDeps extends Pick<UndoDecisionInput, 'tools' | 'identities'> {
  readonly journal: UndoJournal;
  readonly client: ZooKeeper;
}

/**
 * Checks the first entries of an undo against the current znodes. The undo repeats these checks when it runs.
 *
 * @throws UsageError UnknownOperation or FileFailed, a transient error, or CancelledError.
 */
export async function previewUndo(
  { journal, client, tools, identities }: UndoPreviewDeps,
  { operationId, indexes, conflicts }: UndoRequest,
  signal: CancelSignal,
): Promise<UndoPreview> {
  const { operation, undone } = await journal.get(operationId);
  const plan = await planUndo(journal, operationId, indexes === null ? null : new Set(indexes));
  const pending = plan.entries.filter(({ index }) => !undone.has(index));
  const wasRestored = createRestoredByUndoPredicate(journal, operationId, findCommonRootOfOperation(operation));
  const rules = { tools, identities, conflicts, contentPending: false };
  const items: UndoPreview['items'] = [];
  const deletedPaths = new Set<string>();
  let replacedBytes = 0;
  const checked = pending.slice(0, MAX_PREVIEW_ENTRIES);
  for await (const loaded of loadBeforeImagesForUndo(journal, operationId, checked)) {
    const entries = loaded.flatMap(({ index, image }) => (image === null ? [] : [{ index, image }]));
    const current = await client.scheduler.map(entries, signal, ({ image }) =>
      readCurrent(client.bulk, image, wasRestored, signal),
    );
    for (const [at, { index, image }] of entries.entries()) {
      const decision = decideUndo(rules, image, applyDeletions(current[at] ?? null, deletedPaths));
      const action = decision === 'replace' ? 'change' : INVERSE_UNDO_ACTIONS[image.action];
      const outcome = typeof decision === 'string' ? { action, reason: null } : decision;
      if (outcome.action === 'remove') deletedPaths.add(image.path);
      if (typeof decision === 'string' && image.action !== 'setAcl')
        replacedBytes += current[at]?.image.stat.dataLength ?? 0;
      items.push({ index, path: image.path, action: outcome.action, reason: outcome.reason });
    }
  }
  const undoBytes = estimateUndoBytes(pending.length, (replacedBytes * pending.length) / Math.max(1, items.length));
  return { items, total: pending.length, undoBytes };
}

async function readCurrent(
  client: ZooKeeper,
  { path, action, stat }: JournalEntry,
  wasRestored: RestoredByUndoPredicate,
  signal: CancelSignal,
): Promise<CurrentZnodeAtUndoPath | null> {
  const image = await readBeforeImageInBulk(client, path, action === 'create' ? 'delete' : action, signal);
  return image === null ? null : identifyCurrentZnode(image, stat.czxid, wasRestored);
}

/** Returns a znode as it will be after the earlier steps of the undo have deleted `deletedPaths`. */
function applyDeletions(
  current: CurrentZnodeAtUndoPath | null,
  deletedPaths: ReadonlySet<string>,
): CurrentZnodeAtUndoPath | null {
  if (current === null || deletedPaths.has(current.image.path)) return null;
  const { path, stat } = current.image;
  const numChildren = stat.numChildren - [...deletedPaths].filter((each) => getParentPath(each) === path).length;
  return { ...current, image: { ...current.image, stat: { ...stat, numChildren } } };
}
