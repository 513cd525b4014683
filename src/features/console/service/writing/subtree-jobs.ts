/**
 * Runs the console commands that change a whole subtree. They use the same jobs as the UI. Each operation therefore has
 * a preview and is recorded in History for undo. If it is cancelled, it is known which znodes have been changed.
 */

import { onCancel } from '#core/base/signal.ts';
import { getJobWarningMessageParams } from '#core/model/warning-message.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { describeHazard } from '#core/model/hazard-refusal.ts';
import type { HazardFinding } from '#core/model/hazards.ts';
import { formatWarningPaths, type JobWarning } from '#core/model/job-warnings.ts';
import { describeReason } from '#core/model/result-reasons.ts';
import { countExpectedSkips } from '#core/model/skip-reasons.ts';
import { throwIfCancelled } from '#core/tasks/cancel.ts';
import type {
  UndoBeforeImageStore,
  JobResult,
  JobCounts,
  TransferJobDeps,
  JobNodeResult,
  LiveSubtreeRef,
  JobOptions,
  JobSpec,
} from '#core/transfer/api.ts';
import { splitLowerCounters, type CounterDifferenceGroup } from '#core/model/sequence-counters.ts';
import { describeWriteHeap } from '#core/model/write-heap.ts';
import { toAbsolutePath } from '#core/model/relative-path.ts';
import { describeUnknownWrites } from '#core/transfer/unknown-writes.ts';
import { ConsoleError, createCommandError } from '../console-error.ts';
import { toZnodeLinkSegment } from '../formats.ts';
import type { CommandInvocation } from '../invocation.ts';
import { addCounterFlagHint } from './counter-flags.ts';
import { toConsoleWriteSession, getUndoIdField, pushUndoEntry } from './undo-stack.ts';
import type { ChangeLabel, NodeToDelete } from '#app/writes/service/change.ts';
import type { KeyedMessage } from '#core/base/keyed-message.ts';
import { toBackendMessageSegment } from '../texts/texts.ts';

/** The number of paths that are printed in a preview or in a list of failures. */
export const MAX_LISTED_PATHS = 10;
/** The maximum number of znodes that one command can delete. The list of these znodes is held in memory. */
export const MAX_ZNODES_PER_DELETION = 500_000;
const SIGNS = { create: ['added', '+ '], change: ['note', '~ '], remove: ['removed', '- '] } as const;

/** Prints the first `limit` paths, followed by the number of remaining ones. */
export function printPathPreview(
  call: CommandInvocation,
  items: readonly { readonly path: string; readonly action: keyof typeof SIGNS }[],
  total = items.length,
  limit = MAX_LISTED_PATHS,
): void {
  for (const { path, action } of items.slice(0, limit))
    call.print(SIGNS[action][0], [SIGNS[action][1], toZnodeLinkSegment(path)]);
  if (total > limit) call.note('andMore', { count: total - limit });
}

export function printDenials(call: CommandInvocation, denials: readonly KeyedMessage[] = []): void {
  for (const denial of denials) call.print('note', [toBackendMessageSegment(call.state.translation, denial)]);
}

export type ConsoleJobDeps = Pick<TransferJobDeps, 'clock' | 'tools' | 'onItems' | 'onProgress' | 'onMoveCopied'>;

export interface ConsoleJobResult extends Pick<JobResult, 'hazards' | 'mayMixStates' | 'ignored'> {
  readonly counts: JobCounts;
  readonly warnings: readonly JobWarning[];
  readonly undoBytes: number;
  readonly counters: JobResult['counters'];
  /** Prints the job's warnings that are not failures. */
  readonly warn: (isMove?: boolean) => void;
  /** Whether a znode has failed, or was skipped for an unexpected reason. */
  readonly isIncomplete: boolean;
  /** Throws if the job was cancelled or has stopped. */
  readonly throwIfEnded: () => void;
  /** Like `throwIfEnded`, but also throws if the job is incomplete. */
  readonly check: (isPreview?: boolean) => void;
}

/**
 * Runs a job and prints the first znodes that were skipped or failed.
 *
 * @param root The path that the paths of the job's results are relative to.
 * @param isIncomplete Selects the results that also count as failures.
 */
export async function runConsoleJob(
  call: CommandInvocation,
  root: string,
  runJob: (listeners: ConsoleJobDeps) => Promise<JobResult>,
  onItem?: (item: JobNodeResult, path: string) => void,
  isIncomplete?: (item: JobNodeResult) => boolean,
): Promise<ConsoleJobResult> {
  let skippedCount = 0;
  let existing = 0;
  let incomplete = 0;
  const running = runJob({
    clock: call.host.clock,
    tools: call.host.tools,
    onProgress: ({ nodes, state }) => (state === 'waiting' ? call.reportWait() : call.reportProgress(nodes)),
    onItems(items) {
      for (const item of items) {
        const path = toAbsolutePath(root, item.path);
        onItem?.(item, path);
        if (isIncomplete?.(item)) incomplete++;
        if ((item.action !== 'fail' && item.action !== 'leave') || item.reason === 'system') continue;
        if (item.reason === 'exists') existing++;
        const key = item.reason === 'partlyWritten' ? 'incompleteNode' : 'leftNode';
        if (skippedCount++ < MAX_LISTED_PATHS) call.note(key, { path, reason: item.message ?? describeReason(item) });
      }
    },
  });
  const {
    failure,
    cautions = [],
    warnings = [],
    counters,
    undoBytes = 0,
    serverHeapBytes,
    denials,
    progress: { counts, leftOut },
    ...others
  } = await running;
  printDenials(call, denials);
  if (others.unknownWrites !== undefined)
    call.print('note', [toBackendMessageSegment(call.state.translation, describeUnknownWrites(others.unknownWrites))]);
  const failed = counts.fail + counts.leave + incomplete - existing - countExpectedSkips(leftOut, false);
  const throwIfEnded = (): void => {
    throwIfCancelled(call.signal);
    if (failure !== null) throw addCounterFlagHint(failure);
  };
  return {
    ...others,
    counts,
    warnings,
    undoBytes,
    counters,
    warn(isMove = false) {
      for (const { key, paths } of cautions.map(getJobWarningMessageParams)) call.note(`caution.${key}`, { paths });
      const [behind] = counters === undefined ? [] : splitLowerCounters(counters).lost.examples;
      if (isMove) printMoveCounters(call, counters);
      else if (behind !== undefined) call.note('caution.sequence', { paths: escapeForDisplay(behind.path) });
      const problem = describeWriteHeap(serverHeapBytes);
      if (problem !== null) call.note('jobWarning', { problem });
    },
    isIncomplete: failed > 0,
    throwIfEnded,
    check(isPreview) {
      throwIfEnded();
      if (failed > 0)
        throw new ConsoleError('failed', isPreview ? 'previewFailed' : 'notAll', { nodes: failed }, 'notAll');
    },
  };
}

/** Warns about the counters that a move or an undo does not keep, unless the preview has `shown` as many. */
export function printCountersNotKept(
  call: CommandInvocation,
  counters: JobResult['counters'],
  shown?: JobResult['counters'],
): void {
  if (counters === undefined) return;
  const { lost } = splitLowerCounters(counters);
  const known = shown && splitLowerCounters(shown);

  if (lost.count > (known?.lost.count ?? 0)) call.warn('countersNotKept', { paths: formatCounterPaths(lost) });
  if (counters.unknown > (shown?.unknown ?? 0)) call.warn('countersUnknown', { nodes: counters.unknown });
}

/** The preview of a move is the last chance to choose a command that keeps more. */
function printMoveCounters(call: CommandInvocation, counters: JobResult['counters']): void {
  printCountersNotKept(call, counters);
  if (counters !== undefined && splitLowerCounters(counters).lost.count > 0) call.note('countersAdvice');
}

export function printCountersNotRestored(call: CommandInvocation, counters: JobResult['counters']): void {
  printCountersNotKept(call, counters);
  if (counters?.colliding !== undefined)
    call.warn('countersCollide', { paths: formatCounterPaths(counters.colliding) });
}

const formatCounterPaths = ({ count, examples }: CounterDifferenceGroup): string =>
  formatWarningPaths({ count, paths: examples.map(({ path }) => path) });

export function printWarnings(
  call: CommandInvocation,
  warnings: readonly HazardFinding[],
  describe = describeHazard,
): void {
  for (const warning of warnings) call.warn('jobWarning', { problem: describe(warning) });
}

export async function loadJobFactory({ host }: CommandInvocation, options: Partial<JobOptions>) {
  const createTransferJob = await host.loadJobFactory();
  return (spec: JobSpec, dryRun: boolean, deps: ConsoleJobDeps, before: UndoBeforeImageStore | null) =>
    createTransferJob(
      spec,
      { dryRun, ephemerals: spec.kind === 'setAcl', acl: true, isUndoable: true, nodesPerSecondMax: null, ...options },
      { ...deps, log: null, before },
    );
}

/** Returns the argument of `runConsoleJob` for a job that writes no znodes: an export, a comparison or a dry run. */
export const createReadingJobRunner =
  (call: CommandInvocation, spec: JobSpec, options: Partial<JobOptions> = {}) =>
  async (listeners: ConsoleJobDeps): Promise<JobResult> => {
    const createConsoleJob = await loadJobFactory(call, options);
    const job = createConsoleJob(spec, spec.kind !== 'export' && spec.kind !== 'compare', listeners, null);
    return job.run().finally(onCancel(call.signal, () => job.cancel()));
  };

/**
 * Returns a reference to the subtree at `path`, which a job can use as its source or target. The reference includes the
 * session's identities, also those added with the `addauth` command.
 */
export const toLiveSubtreeRef = (call: CommandInvocation, path: string, session = call.session): LiveSubtreeRef => ({
  kind: 'live',
  path,
  source: {
    ...session.source,
    identities: [...session.source.identities, ...(session === call.session ? call.state.identities : [])],
  },
});

interface DeletionResult {
  readonly check: () => void;
}

/**
 * Deletes the znodes in `planned` and prints the result. A znode is deleted only if it still has the version that
 * `planned` records for it.
 */
export async function deleteAndReportNodes(
  call: CommandInvocation,
  label: ChangeLabel,
  planned: readonly NodeToDelete[],
  noArchive = false,
): Promise<DeletionResult> {
  const { signal } = call;
  const { outcome, operationId } = await call.host.writer.delete(
    toConsoleWriteSession(call.session),
    { label, nodes: planned, noArchive },
    { signal, onProgress: (done) => call.reportProgress(done), onDeleted: (path) => void call.state.seen.delete(path) },
  );

  const { deleted, left: skipped, leftCount = 0, stopped = null, unconfirmed = [] } = outcome;
  for (const path of unconfirmed.slice(0, MAX_LISTED_PATHS)) call.warn('deleteUnconfirmed', { path });
  if (unconfirmed.length > MAX_LISTED_PATHS) call.note('andMore', { count: unconfirmed.length - MAX_LISTED_PATHS });
  for (const { path, failure } of skipped.slice(0, MAX_LISTED_PATHS))
    call.note('leftNode', { path, reason: failure.messageKeyed ?? failure.message });
  printDenials(
    call,
    skipped.flatMap(({ failure }) => failure.denial?.text ?? []),
  );

  if (label.kind !== 'undo') pushUndoEntry(call, label.path, { operationId });
  const undoId = label.kind !== 'undo' && (await getUndoIdField(call));
  call.printResult(null, { path: label.path, deleted, left: planned.length - deleted, ...undoId });
  call.note('deletedMany', { nodes: deleted });

  return {
    check() {
      throwIfCancelled(signal);
      if (stopped !== null)
        throw new ConsoleError(stopped.kind === 'transient' ? 'unreached' : 'failed', 'stopped', {
          reason: stopped.messageKeyed ?? stopped.message,
        });
      if (leftCount > 0) throw createCommandError('notAll', { nodes: leftCount });
    },
  };
}
