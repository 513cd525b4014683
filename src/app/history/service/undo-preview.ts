/** Builds the preview of an undo. */

import { areAclsEquivalent } from '#core/model/acl-comparison.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { completeIdentities } from '#core/client/explain-denial.ts';
import { HazardGate } from '#core/transfer/hazard-gate.ts';
import { getStatVersionKey } from '#core/transfer/write/before-images.ts';
import { toZnodeDetails } from '../../shared/service/znodes/full-node.ts';
import { isAtomicOperation, type ShownZnode, type UndoPreview, type UndoRequest } from '../contract/history.ts';
import { findOnlyCopy } from './only-copies.ts';
import { isUndoWrite, UndoPredictor, type UndoStep } from './predict-undo.ts';
import { isPlaceholderBeforeImage } from './read-before-image.ts';
import { isCheckedAsWhole } from './refused-transaction.ts';
import { measureRequiredSteps } from './required-steps.ts';
import { needsSubstituteAcl } from './substitute-acls.ts';
import { predictDenials } from './undo-denials.ts';
import { isUncounted, type UndoDecisionInput } from './undo-rules.ts';
import { createPredictionInput, loadUndo, toUndoJobOptions, type UndoOptions } from './undo-setup.ts';
import { findUnequalTables, formatTablePaths } from './undo-table-versions.ts';
import { toMultiOps } from './undo-transaction.ts';
import { formatAcl } from '#core/model/acl.ts';
import { estimateUndoBytes } from '#core/model/undo-size.ts';

const MAX_PREVIEW_ENTRIES = 100;
const MAX_SHOWN_BYTES = 8 * 1024 * 1024;

export interface UndoPreviewDeps
  extends Pick<UndoDecisionInput, 'tools' | 'identities'>, Pick<UndoOptions, 'journal' | 'moves' | 'earlierSide'> {
  readonly client: ZooKeeper;
  readonly juteMaxBuffer: number;
}

/** Returns a znode before and after its write, unless the session cannot read it. */
function predictValues({ entry, current, outcome }: UndoStep) {
  if (current !== null && isPlaceholderBeforeImage(current)) return undefined;

  const now = current && toZnodeDetails(current);
  if (outcome.action === 'remove') return { a: now, b: null };
  const recorded = { ...toZnodeDetails(entry), stat: null };
  if (now === null) return { a: null, b: recorded };

  const { data } = entry.action === 'setAcl' ? now : recorded;
  const { acl, aclMasked } = entry.action === 'setData' ? now : recorded;
  return { a: now, b: { ...now, data, acl, aclMasked, stat: null } };
}

/** Overwriting a znode that exists again gives it the ACL that it had when it was deleted. */
const changesAcl = ({ entry, current, outcome }: UndoStep): boolean =>
  outcome.action === 'change' &&
  (entry.action === 'setAcl' || (entry.action === 'delete' && !areAclsEquivalent(entry.acl ?? [], current?.acl ?? [])));

function toItems(steps: readonly UndoStep[]): UndoPreview['items'] {
  let room = MAX_SHOWN_BYTES;
  return steps.map((step) => {
    const { planned, entry, current, outcome } = step;
    const part = entry.action === 'setAcl' && current !== null && isUndoWrite(step) ? { isAclOnly: true as const } : {};
    const item = {
      index: planned.index,
      path: entry.path,
      action: outcome.action,
      reason: outcome.reason,
      ...part,
      ...(changesAcl(step) && { changesAcl: true as const }),
    };
    const values = isUndoWrite(step) ? predictValues(step) : undefined;
    const bytes = (values?.a?.data?.length ?? 0) + (values?.b?.data?.length ?? 0);
    if (values === undefined || bytes > room) return item;

    room -= bytes;
    return { ...item, values };
  });
}

/** A path can have several entries, and only the first one sees the znode as it is now. */
function listShownZnodes(operationId: string, steps: readonly UndoStep[]): ShownZnode[] {
  return [...Map.groupBy(steps, ({ entry }) => entry.path)].map(([path, [first]]) => ({
    operationId,
    path,
    token: first?.current ? getStatVersionKey(first.current.stat) : '',
  }));
}

/**
 * Checks the first entries of an undo against the current znodes. The undo repeats these checks when it runs.
 *
 * @throws UsageError UnknownOperation or FileFailed, HazardRefusal, a transient error, or CancelledError.
 */
export async function previewUndo(
  { journal, client, tools, identities, juteMaxBuffer, moves, earlierSide }: UndoPreviewDeps,
  { operationId, indexes, conflicts, accepts }: Omit<UndoRequest, 'connectionId'>,
  signal: CancelSignal,
): Promise<UndoPreview> {
  const selected = indexes && new Set(indexes);
  const undo = await loadUndo({ journal, operationId, indexes: selected, conflicts, accepts, moves });
  const { operation, plan, isPending } = undo;
  const checked = await plan.load(isPending, isCheckedAsWhole(undo) ? Infinity : MAX_PREVIEW_ENTRIES);

  const checkedIndexes = new Set(checked.map(({ index }) => index));
  const isChecked = (index: number): boolean => checkedIndexes.has(index);
  const check = { tools, restoredSourceId: earlierSide?.operationId, isChecked, signal };
  const onlyCopy = await findOnlyCopy(undo, check, client.bulk);

  const readIdentities = () => completeIdentities({ client, identities: { own: identities, reported: null }, signal });
  const hazards = new HazardGate(toUndoJobOptions(undo.options), {});
  const input = await createPredictionInput(undo, { tools, identities, hazards, readIdentities }, onlyCopy !== null);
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
  const fitsMulti = isCheckedAsWhole(undo) && Array.isArray(toMultiOps(steps, juteMaxBuffer));
  const isStepwise = indexes === null && isAtomicOperation(operation) && !fitsMulti;
  const counterSteps = client.capabilities.cversionCountsChildren
    ? (await measureRequiredSteps(undo, (request) => request(client.bulk), signal)).excess
    : null;
  return {
    items: toItems(steps),
    total,
    ...(conflicts === 'overwrite' && { shown: listShownZnodes(operationId, allSteps) }),
    ...(parents.length > 0 && {
      parents: parents.map(({ path, acl }) => ({ path, acl: acl.map(formatAcl).join(',') })),
    }),
    ...(hiddenAcls > 0 && { hiddenAcls }),
    ...(input.substitutes.length > 0 && { substitutes: [...input.substitutes] }),
    ...(tables.length > 0 && { unequalTables: formatTablePaths(tables) }),
    ...(isStepwise && { isStepwise }),
    ...(denials.length > 0 && { denials }),
    ...(onlyCopy !== null && { onlyCopy }),
    ...(counterSteps !== null && { counterSteps }),
    undoBytes: estimateUndoBytes(total, (replacedBytes * total) / Math.max(1, steps.length)),
  };
}
