/** Builds the preview of an undo. */

import type { CancelSignal } from '#core/base/signal.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { completeIdentities } from '#core/client/explain-denial.ts';
import { isAtomicOperation, type UndoPreview, type UndoRequest } from '../contract/history.ts';
import type { UndoJournal } from './journal.ts';
import { listGuardedAcls } from './later-values.ts';
import { MissingParentFinder } from './missing-parents.ts';
import { MoveCopies, type MoveLookup } from './move-route.ts';
import { findOnlyCopy } from './only-copies.ts';
import { isUndoWrite, predictUndo } from './predict-undo.ts';
import { createRestoredByUndoPredicate } from './restored-znodes.ts';
import { TemporaryUndoAcls } from './undo-acls.ts';
import { predictDenials } from './undo-denials.ts';
import { findCommonRootOfOperation } from './undo-job.ts';
import { loadBeforeImagesForUndo, planUndo, type PlannedUndoEntry } from './undo-plan.ts';
import type { UndoDecisionInput } from './undo-rules.ts';
import { toMultiOps } from './undo-transaction.ts';
import { formatAcl } from '#core/model/acl.ts';
import { estimateUndoBytes } from '#core/model/undo-size.ts';

const MAX_PREVIEW_ENTRIES = 100;

export interface UndoPreviewDeps extends Pick<UndoDecisionInput, 'tools' | 'identities'> {
  readonly journal: UndoJournal;
  readonly client: ZooKeeper;
  readonly juteMaxBuffer: number;
  readonly moves?: MoveLookup | undefined;
  /** See `OnlyCopyCheck.pendingSourceId`. */
  readonly pendingSourceId?: string | undefined;
}

/**
 * Checks the first entries of an undo against the current znodes. The undo repeats these checks when it runs.
 *
 * @throws UsageError UnknownOperation or FileFailed, a transient error, or CancelledError.
 */
export async function previewUndo(
  { journal, client, tools, identities, juteMaxBuffer, moves, pendingSourceId }: UndoPreviewDeps,
  { operationId, indexes, conflicts, acceptsAcl }: Omit<UndoRequest, 'connectionId'>,
  signal: CancelSignal,
): Promise<UndoPreview> {
  const { operation, undone } = await journal.get(operationId);
  const copies = await MoveCopies.find(journal, operation, moves);
  const plan = await planUndo(journal, operationId, indexes === null ? null : new Set(indexes), { copies });
  const pending = plan.entries.filter(({ index }) => !undone.has(index));
  const checked = isAtomicOperation(operation) ? pending : pending.slice(0, MAX_PREVIEW_ENTRIES);

  const check = copies && {
    journal,
    copies,
    lookup: moves,
    tools,
    conflicts,
    pending,
    pendingSourceId,
    checked,
    signal,
  };
  const onlyCopy = check && (await findOnlyCopy(check, client.bulk));
  const wasRestored = createRestoredByUndoPredicate(journal, operationId, findCommonRootOfOperation(operation));
  const readIdentities = () => completeIdentities({ client, identities: { own: identities, reported: null }, signal });
  const temporaryAcls = await TemporaryUndoAcls.prepare(plan, readIdentities);
  const input = {
    tools,
    identities,
    conflicts,
    acceptsAcl,
    contentPending: false,
    wasRestored,
    temporaryAcls,
    parents: new MissingParentFinder(journal, operationId, identities),
    hasOnlyCopies: onlyCopy !== null,
    guardedAcls: await listGuardedAcls(journal, operation, plan),
  };

  const loaded: PlannedUndoEntry[] = [];
  for await (const batch of loadBeforeImagesForUndo(journal, operationId, checked)) loaded.push(...batch);
  const { steps, parents } = await predictUndo(input, client.bulk, loaded, signal);
  const denials = await predictDenials({ bulk: client.bulk, plan, temporaryAcls, readIdentities, signal }, steps);

  const replacedBytes = steps
    .filter((step) => isUndoWrite(step) && step.entry.action !== 'setAcl')
    .reduce((sum, { current }) => sum + (current?.stat.dataLength ?? 0), 0);
  const isStepwise = indexes === null && isAtomicOperation(operation) && toMultiOps(steps, juteMaxBuffer) === null;
  const counterSteps = client.capabilities.cversionCountsChildren ? plan.counterSteps.excess : null;
  return {
    items: steps.map(({ planned: { index }, entry: { path }, outcome: { action, reason } }) => ({
      index,
      path,
      action,
      reason,
    })),
    total: pending.length,
    ...(parents.length > 0 && {
      parents: parents.map(({ path, acl }) => ({ path, acl: acl.map(formatAcl).join(',') })),
    }),
    ...(isStepwise && { isStepwise }),
    ...(denials.length > 0 && { denials }),
    ...(onlyCopy !== null && { onlyCopy }),
    ...(counterSteps !== null && { counterSteps }),
    undoBytes: estimateUndoBytes(pending.length, (replacedBytes * pending.length) / Math.max(1, steps.length)),
  };
}
