/** Builds the preview of an undo. */

import type { CancelSignal } from '#core/base/signal.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { completeIdentities } from '#core/client/explain-denial.ts';
import { isAtomicOperation, type UndoPreview, type UndoRequest } from '../contract/history.ts';
import { findOnlyCopy } from './only-copies.ts';
import { isUndoWrite, UndoPredictor } from './predict-undo.ts';
import { measureRequiredSteps } from './required-steps.ts';
import { needsSubstituteAcl } from './substitute-acls.ts';
import { predictDenials } from './undo-denials.ts';
import { isUncounted, type UndoDecisionInput } from './undo-rules.ts';
import { createPredictionInput, loadUndo, type UndoOptions } from './undo-setup.ts';
import { findUnequalTables, formatTablePaths } from './undo-table-versions.ts';
import { toMultiOps } from './undo-transaction.ts';
import { formatAcl } from '#core/model/acl.ts';
import { estimateUndoBytes } from '#core/model/undo-size.ts';

const MAX_PREVIEW_ENTRIES = 100;

export interface UndoPreviewDeps
  extends Pick<UndoDecisionInput, 'tools' | 'identities'>, Pick<UndoOptions, 'journal' | 'moves' | 'earlierSide'> {
  readonly client: ZooKeeper;
  readonly juteMaxBuffer: number;
}

/**
 * Checks the first entries of an undo against the current znodes. The undo repeats these checks when it runs.
 *
 * @throws UsageError UnknownOperation or FileFailed, a transient error, or CancelledError.
 */
export async function previewUndo(
  { journal, client, tools, identities, juteMaxBuffer, moves, earlierSide }: UndoPreviewDeps,
  { operationId, indexes, conflicts, acceptsAcl }: Omit<UndoRequest, 'connectionId'>,
  signal: CancelSignal,
): Promise<UndoPreview> {
  const selected = indexes && new Set(indexes);
  const undo = await loadUndo({ journal, operationId, indexes: selected, conflicts, acceptsAcl, moves });
  const { operation, plan, isPending } = undo;
  const checked = await plan.load(isPending, isAtomicOperation(operation) ? Infinity : MAX_PREVIEW_ENTRIES);

  const checkedIndexes = new Set(checked.map(({ index }) => index));
  const isChecked = (index: number): boolean => checkedIndexes.has(index);
  const check = { tools, restoredSourceId: earlierSide?.operationId, isChecked, signal };
  const onlyCopy = await findOnlyCopy(undo, check, client.bulk);

  const readIdentities = () => completeIdentities({ client, identities: { own: identities, reported: null }, signal });
  const input = await createPredictionInput(undo, { tools, identities, readIdentities }, onlyCopy !== null);
  const { temporaryAcls } = input;
  const { steps: allSteps, parents } = await new UndoPredictor(input).predict(client.bulk, checked, signal);
  const steps = allSteps.filter(({ entry, outcome }) => !isUncounted(entry, outcome));
  const total = plan.count(isPending) - (allSteps.length - steps.length);
  const denialCheck = { plan, temporaryAcls, readIdentities, signal, known: input.parents.ancestors };
  const denials = await predictDenials({ ...denialCheck, bulk: client.bulk }, steps);

  const replacedBytes = steps
    .filter((step) => isUndoWrite(step) && step.entry.action !== 'setAcl')
    .reduce((sum, { current }) => sum + (current?.stat.dataLength ?? 0), 0);
  const hiddenAcls = steps.filter(
    ({ planned, outcome }) => outcome.reason === 'aclMasked' && needsSubstituteAcl(planned.image),
  ).length;
  const tables = onlyCopy === null ? await findUnequalTables(undo, input, client.bulk, signal) : [];
  const isStepwise = indexes === null && isAtomicOperation(operation) && toMultiOps(steps, juteMaxBuffer) === null;
  const counterSteps = client.capabilities.cversionCountsChildren
    ? (await measureRequiredSteps(undo, (request) => request(client.bulk), signal)).excess
    : null;
  return {
    items: steps.map(({ planned: { index }, entry: { path }, outcome: { action, reason } }) => ({
      index,
      path,
      action,
      reason,
    })),
    total,
    ...(parents.length > 0 && {
      parents: parents.map(({ path, acl }) => ({ path, acl: acl.map(formatAcl).join(',') })),
    }),
    ...(hiddenAcls > 0 && { hiddenAcls }),
    ...(tables.length > 0 && { unequalTables: formatTablePaths(tables) }),
    ...(isStepwise && { isStepwise }),
    ...(denials.length > 0 && { denials }),
    ...(onlyCopy !== null && { onlyCopy }),
    ...(counterSteps !== null && { counterSteps }),
    undoBytes: estimateUndoBytes(total, (replacedBytes * total) / Math.max(1, steps.length)),
  };
}
