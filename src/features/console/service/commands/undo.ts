/**
 * Implements the console's `undo` command. Without an operation id, it undoes only writes that were made in this
 * console.
 */

import type { HistoryOperation, UndoPreview } from '#app/history/contract/history.ts';
import { onCancel } from '#core/base/signal.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import type { HazardKind } from '#core/model/hazards.ts';
import { findCommonAncestor } from '#core/model/znode-path.ts';
import { throwIfCancelled } from '#core/tasks/cancel.ts';
import type { JobNodeResult } from '#core/transfer/api.ts';
import { toAbsolutePath } from '#core/model/relative-path.ts';
import {
  getUndoId,
  hasExposedValues,
  hasSkippedEntries,
  isAtomicOperation,
  isSkippedItem,
  isStrictUndo,
  UNDO_ACL_HAZARDS,
} from '#app/history/contract/history.ts';
import { UNKNOWN_SEQUENCE_SUFFIX } from '#app/history/service/read-before-image.ts';
import { findCommonRootOfOperation } from '#app/history/core/changes.ts';
import { didUndoRestoreZnode } from '#app/history/service/undo-rules.ts';
import { describeReason } from '#core/model/result-reasons.ts';
import { createCommandError, type ConsoleError } from '../console-error.ts';
import type { ConsoleCommandGroup, CommandInvocation } from '../invocation.ts';
import type { UndoSideDeps } from '../ports.ts';
import type { ConsoleUndoRecord } from '../shell-state.ts';
import { isConsoleTextKey } from '../texts/texts.ts';
import { loadComparer, printWritePatch } from './diff-values.ts';
import { confirmWrite } from '../writing/confirm-write.ts';
import {
  deleteAndReportNodes,
  printCountersNotRestored,
  printDenials,
  toLiveSubtreeRef,
} from '../writing/subtree-jobs.ts';
import { addCounterFlagHint, COUNTER_FLAGS, parseKeepCounters } from '../writing/counter-flags.ts';
import { listFlagAcceptances } from '../writing/hazard-flags.ts';
import { toConsoleWriteSession } from '../writing/undo-stack.ts';
import { createTargetError, describeOwnSide, findOperationsToUndo, listChanges } from '../writing/undo-list.ts';
import { createAllOrNothingError } from '../writing/undo-refusal.ts';
import { UndoJsonResultBuilder, type UnrestoredNode } from '../writing/undo-results.ts';
import { isSameTarget } from '#app/connections/contract/target.ts';
import { findTargetMismatch } from '#app/connections/service/target.ts';
import { estimateUndoBytes } from '#core/model/undo-size.ts';

/** The skip reasons that indicate a conflict: the znode was written again after the operation. */
const CONFLICT_REASONS = ['changed', 'exists', 'vanished'];

interface SelectedUndo {
  /** The command that made the write, for display. */
  readonly command: string;
  /** Null if History has no operation for the write. */
  readonly operation: HistoryOperation | null;
  readonly nodes: number;
}

interface AnnouncedUndo {
  /** Null if the undo needs no preview. */
  readonly preview: UndoPreview | null;
  /** The hazards that the warnings have named, and that the user accepts by confirming the undo. */
  readonly asked: readonly HazardKind[];
}

interface UndoConsent {
  readonly allowsPartial: boolean;
  readonly isStrict: boolean;
  readonly accepts: readonly HazardKind[];
  readonly keepCounters: boolean | undefined;
}

/** A move has a write for each side. */
async function selectWritesToUndo(call: CommandInvocation): Promise<ConsoleUndoRecord[]> {
  const { profileId } = call.session;
  if (!call.args.has('id|path')) {
    const last = call.state.writes.at(-1);
    if (last === undefined) throw createCommandError('nothingToUndo');
    if (last.profileId !== profileId) throw createCommandError('undoElsewhere', { command: last.command });
    return [last];
  }
  return (await findOperationsToUndo(call, call.args.text('id|path'))).map(
    ({ operationId, kind, path }) =>
      call.state.writes.find((write) => write.operationId === operationId) ?? {
        profileId,
        operationId,
        command: `${kind} ${escapeForDisplay(path)}`,
        created: [],
      },
  );
}

const getConflictChoice = (call: CommandInvocation): 'leave' | 'overwrite' =>
  call.args.isEnabled('--overwrite') ? 'overwrite' : 'leave';

/** Previews an undo that may create parents, split a transaction or need a question, and warns if it will. */
async function announceUndo(
  call: CommandInvocation,
  operation: HistoryOperation | null,
  undoSide: UndoSideDeps,
): Promise<AnnouncedUndo> {
  const { yes, dryRun } = call.scope.flags;
  const asks = call.output.canAsk && !yes && !dryRun;
  if (operation === null || !(dryRun || needsPreview(operation, asks))) return { preview: null, asked: [] };

  const { previewUndo } = await call.host.loadUndoEngine();
  const { journal, tools } = call.host;
  const { identities, juteMaxBuffer } = toLiveSubtreeRef(call, operation.path).source;
  const request = { operationId: operation.operationId, indexes: null, conflicts: getConflictChoice(call) };
  const deps = { journal, tools, identities, juteMaxBuffer, client: call.session.client, ...undoSide };
  const accepts = listFlagAcceptances(call);
  const asked: HazardKind[] = [];
  let preview = await previewUndo(deps, { ...request, accepts }, call.signal);

  if (asks && warnAboutAcls(call, preview)) {
    asked.push(...UNDO_ACL_HAZARDS);
    preview = await previewUndo(deps, { ...request, accepts: [...accepts, ...asked] }, call.signal);
  }
  if (asks && preview.unequalTables !== undefined) asked.push('unequalTableVersions');

  for (const problem of preview.substitutes ?? []) call.warn('jobWarning', { problem });
  for (const parent of preview.parents ?? []) call.warn('undoWillCreateParent', parent);
  if (preview.unequalTables !== undefined) call.warn('undoUnequalTables', { paths: preview.unequalTables });
  if (preview.isStepwise) call.warn('undoStepwise', {});
  if (preview.denials !== undefined) call.warn('undoWillBeDenied', {});
  printDenials(call, preview.denials);
  return { preview, asked };
}

function needsPreview(operation: HistoryOperation, asks: boolean): boolean {
  const mayWarn = isAtomicOperation(operation) || ['delete', 'transfer', 'undo'].includes(operation.kind);
  return mayWarn || (asks && operation.kind === 'setData');
}

/** Returns whether it has named any of `UNDO_ACL_HAZARDS`. */
function warnAboutAcls(call: CommandInvocation, preview: UndoPreview): boolean {
  // The answer must not cover znodes that the preview has not checked.
  if (preview.items.length !== preview.total) return false;

  for (const { path, reason } of preview.items) if (reason === 'exposesValue') call.warn('undoWillExpose', { path });
  if (preview.hiddenAcls !== undefined) call.warn('undoWillSubstituteAcl', { nodes: preview.hiddenAcls });
  return hasExposedValues(preview) || preview.hiddenAcls !== undefined;
}

/**
 * Undoes an operation and prints every znode that could not be restored.
 *
 * @param isOwnWrite Whether this console ran the operation.
 * @throws ConsoleError unless all znodes were restored.
 */
async function restoreOperation(
  call: CommandInvocation,
  operation: HistoryOperation,
  isOwnWrite: boolean,
  consent: UndoConsent,
  { jobId, moves, earlierSide }: UndoSideDeps,
): Promise<void> {
  const { writer } = call.host;
  const session = toConsoleWriteSession(call.session);
  const path = findCommonRootOfOperation(operation);
  const { source } = toLiveSubtreeRef(call, path);
  const notRestored: UnrestoredNode[] = [];
  const onItems = (items: readonly JobNodeResult[]): void => {
    for (const item of items) {
      const itemPath = item.path.startsWith('/') ? item.path : toAbsolutePath(path, item.path);
      call.state.seen.delete(itemPath);
      if (item.reason === 'emptyParent') call.note('undoCreatedParent', { path: itemPath });
      if (item.action === 'create' && item.reason === 'aclMasked') call.warn('undoSubstitutedAcl', { path: itemPath });
      if (didUndoRestoreZnode(item)) continue;
      notRestored.push({ path: itemPath, reason: item.reason });
      call.note('notRestored', { path: itemPath, reason: explainReason(call, item) });
    }
  };

  const results = new UndoJsonResultBuilder();
  const job = await writer.prepareUndo(
    (await call.host.loadUndoEngine()).createUndoJob,
    { ...session.origin, ...(jobId !== undefined && { jobId }) },
    operation,
    {
      indexes: null,
      conflicts: getConflictChoice(call),
      ...consent,
      source,
      moves,
      earlierSide,
    },
    { onItems, onProgress: ({ nodes }) => call.reportProgress(nodes), ...(isOwnWrite && { observer: results }) },
  );
  const {
    failure,
    state,
    counters,
    denials,
    progress: { counts },
  } = await writer.runJob(session, { kind: 'undo', path }, job, call.signal);

  printDenials(call, denials);
  for (const fields of results.toObjects(path, counts, notRestored)) call.printResult(null, fields);
  const restored = counts.create + counts.change;
  if (restored > 0 || counts.remove === 0) call.note('putBack', { nodes: restored });
  if (counts.remove > 0) call.note('deletedMany', { nodes: counts.remove });
  printCountersNotRestored(call, counters);

  const id = getUndoId(operation);
  if (state !== 'done') call.note('undoInterrupted', { id });
  throwIfCancelled(call.signal);
  if (failure !== null) throw addCounterFlagHint(failure);
  if (notRestored.some(({ reason }) => reason === 'allOrNothing')) throw createAllOrNothingError(call, notRestored, id);
  if (notRestored.length > 0) throw explainIncompleteUndo(notRestored, id);
}

function explainIncompleteUndo(notRestored: readonly UnrestoredNode[], id: string): ConsoleError {
  // No option of the undo overrides this reason, so the advice for the others would mislead.
  if (notRestored.some(({ reason }) => reason === 'onlyCopy')) return createCommandError('undoOnlyCopy');

  const exposing = notRestored.filter(({ reason }) => reason === 'exposesValue').length;
  const hasConflict = notRestored.some(({ reason }) => CONFLICT_REASONS.includes(reason ?? ''));
  if (exposing > 0 && !hasConflict) return createCommandError('undoExposes', { nodes: exposing, id });
  const hidden = notRestored.filter(({ reason }) => reason === 'aclMasked').length;
  if (hidden > 0 && !hasConflict) return createCommandError('undoHiddenAcls', { nodes: hidden, id });
  const conflicting = notRestored.filter(({ reason }) => CONFLICT_REASONS.includes(reason ?? '')).length;
  if (conflicting > 0) return createCommandError('undoConflict', { nodes: conflicting, id });
  const unconfirmed = notRestored.filter(({ reason }) => reason === 'unconfirmed');
  if (unconfirmed.length === 0) return createCommandError('notAll', { nodes: notRestored.length });
  // If the name of a created sequential znode is unknown, use a different message, because even `--overwrite` cannot
  // delete that znode.
  const hasUnnamed = unconfirmed.some(({ path }) => path.endsWith(UNKNOWN_SEQUENCE_SUFFIX));
  return createCommandError(hasUnnamed ? 'undoUnnamed' : 'undoUnconfirmed', { nodes: unconfirmed.length, id });
}

/** Returns the error with which the undo would end, for a preview that skips znodes. */
function predictIncompleteUndo(
  call: CommandInvocation,
  operation: HistoryOperation,
  { items }: UndoPreview,
): ConsoleError {
  const id = getUndoId(operation);
  const skipped = items.filter(isSkippedItem);
  const writes = items.filter((item) => !isSkippedItem(item) && item.action !== 'same').length;
  const isAllOrNothing = isAtomicOperation(operation) && !call.args.isEnabled('--partial');
  if (writes > 0 && isAllOrNothing && skipped.some(({ reason }) => reason !== 'ephemeral'))
    return createAllOrNothingError(call, skipped, id);
  const error = explainIncompleteUndo(skipped, id);
  return error.key === 'notAll' ? createCommandError('undoWouldSkip', { nodes: skipped.length }) : error;
}

function explainReason(
  call: CommandInvocation,
  { reason, message }: Pick<JobNodeResult, 'reason' | 'message'>,
): string {
  const key = `undoReason.${reason ?? ''}`;
  return isConsoleTextKey(key) ? call.text(key) : (message ?? describeReason({ reason, message }));
}

/** @throws ConsoleError unless the console is on the ensemble on which the operation ran, or may be. */
async function checkTarget(call: CommandInvocation, { target }: HistoryOperation): Promise<void> {
  // A record without a target gives no evidence of another ensemble.
  if (target === undefined || call.args.isEnabled('--confirm-target')) return;

  const mismatch = await findTargetMismatch(target, call.session, { signal: call.signal });
  if (mismatch === null) return;

  const isOnlyUnproven = mismatch.code === 'TargetUnconfirmed' && isSameTarget(target, call.session.target);
  if (!isOnlyUnproven || call.output.canAsk)
    throw createTargetError(call, 'undoOtherTarget', { reason: mismatch.text });
  call.warn('undoUnprovenTarget', { reason: mismatch.text });
}

/** Prints the settings that the undo would change. */
async function printUndoPatch(
  call: CommandInvocation,
  operation: HistoryOperation,
  { asked }: AnnouncedUndo,
  { moves, earlierSide }: UndoSideDeps,
): Promise<void> {
  const { journal, clock, tools } = call.host;
  const path = findCommonRootOfOperation(operation);
  const request = {
    journal,
    operationId: operation.operationId,
    path,
    moves,
    earlierSide,
    indexes: null,
    conflicts: getConflictChoice(call),
    keepCounters: parseKeepCounters(call),
    allowsPartial: true,
    // The preview has named the tables, and only the undo itself is refused for them.
    accepts: [...listFlagAcceptances(call), ...asked, 'unequalTableVersions' as const],
    source: toLiveSubtreeRef(call, path).source,
    compareValues: await loadComparer(call, []),
  };
  const onItems = (items: readonly JobNodeResult[]): void => {
    for (const item of items)
      printWritePatch(call, item.path.startsWith('/') ? item.path : toAbsolutePath(path, item.path), item);
  };

  const { createUndoDryRun } = await call.host.loadUndoEngine();
  const job = createUndoDryRun(request, {
    clock,
    tools,
    onItems,
    onProgress: ({ nodes }) => call.reportProgress(nodes),
  });
  const { failure } = await job.run().finally(onCancel(call.signal, () => job.cancel()));
  throwIfCancelled(call.signal);
  if (failure !== null) throw addCounterFlagHint(failure);
}

function printSkipped(call: CommandInvocation, preview: UndoPreview | null): void {
  for (const { path, reason } of preview?.items.filter(isSkippedItem) ?? [])
    call.note('willNotRestore', { path, reason: explainReason(call, { reason, message: null }) });
}

/** `zooscope undo --dry-run` fails as the undo would. The console's own dry run always succeeds. */
function failIncompleteDryRun(call: CommandInvocation, operation: HistoryOperation, preview: UndoPreview): void {
  if (!call.scope.flags.dryRun || !call.state.isSingleCommand || !hasSkippedEntries(preview)) return;

  printSkipped(call, preview);
  call.note('dryRun');
  throw predictIncompleteUndo(call, operation, preview);
}

/** Asks for confirmation if the undo needs it, and returns what the user or the options have accepted. */
async function confirmUndo(
  call: CommandInvocation,
  { command, operation, nodes }: SelectedUndo,
  { preview, asked }: AnnouncedUndo,
): Promise<UndoConsent> {
  const isStrict = preview === null || isStrictUndo(preview);
  const isRisky = nodes > 1 || !isStrict || asked.length > 0;
  const replacedBytes = operation?.kind === 'delete' ? 0 : operation?.bytes;
  const wasAsked = await confirmWrite(call, {
    preview: () => printSkipped(call, preview),
    riskLevel: isRisky ? 'risky' : 'one',
    what: call.text('willUndo', { command, nodes }),
    record: { bytes: estimateUndoBytes(nodes, replacedBytes), undoes: operation?.operationId },
  });

  const hasSeenSkipped = wasAsked && preview !== null && hasSkippedEntries(preview);
  return {
    allowsPartial: hasSeenSkipped || call.args.isEnabled('--partial'),
    isStrict,
    accepts: [...listFlagAcceptances(call), ...(wasAsked ? asked : [])],
    keepCounters: parseKeepCounters(call),
  };
}

/** Returns whether the write was on this console's stack. */
function removeFromUndoStack({ state: { writes } }: CommandInvocation, write: ConsoleUndoRecord): boolean {
  const at = writes.indexOf(write);
  if (at >= 0) writes.splice(at, 1);
  return at >= 0;
}

/** Undoes a write that History has no operation for. Each znode is deleted only if its czxid and version are unchanged. */
async function deleteCreatedZnodes(call: CommandInvocation, { created }: ConsoleUndoRecord): Promise<void> {
  const label = { kind: 'undo', path: findCommonAncestor(created.map(({ path }) => path)) } as const;
  const deletion = await deleteAndReportNodes(call, label, created);
  deletion.check();
}

async function undo(call: CommandInvocation): Promise<void> {
  if (call.args.isEnabled('--list')) return listChanges(call);

  const writes = await selectWritesToUndo(call);
  const jobId = writes.length > 1 ? `${writes[0]?.operationId}-${call.host.clock.wallMs()}` : undefined;
  let earlierSide: HistoryOperation | undefined;
  for (const write of writes) {
    const operation = write.operationId === null ? null : (await call.host.journal.get(write.operationId)).operation;
    await undoWrite(call, write, operation, call.host.undoSide ?? describeOwnSide(call, jobId, earlierSide));
    earlierSide = operation ?? undefined;
  }
}

async function undoWrite(
  call: CommandInvocation,
  write: ConsoleUndoRecord,
  operation: HistoryOperation | null,
  side: UndoSideDeps,
): Promise<void> {
  const { command } = write;
  if (operation !== null) await checkTarget(call, operation);

  const announced = await announceUndo(call, operation, side);
  if (operation !== null && call.args.isEnabled('--patch')) await printUndoPatch(call, operation, announced, side);
  const isArchived = operation?.archive !== undefined;
  const nodes = (isArchived ? announced.preview?.total : operation?.nodes) ?? write.created.length;
  if (operation !== null && announced.preview !== null) failIncompleteDryRun(call, operation, announced.preview);
  const consent = await confirmUndo(call, { command, operation, nodes }, announced);

  const isOwnWrite = removeFromUndoStack(call, write);
  if (nodes === 0 && !isArchived) throw createCommandError('notUndoable', { command });

  call.note('undoing', { command });
  if (operation === null) return deleteCreatedZnodes(call, write);
  return restoreOperation(call, operation, isOwnWrite, consent, side);
}

export const undoConsoleCommands: ConsoleCommandGroup = {
  undo: {
    usage: `[--list] [--patch] [--overwrite] [--partial] [--accept-acl] [--accept-table-version] ${COUNTER_FLAGS} [--confirm-target] [id|path]`,
    run: undo,
  },
};
