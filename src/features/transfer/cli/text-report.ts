/**
 * Writes the human-readable report of a transfer: a line for each znode that needs attention, followed by the totals.
 */

import { formatByteSize, formatCount, formatElapsedTime } from '#core/base/units.ts';
import type { Atomicity } from '#core/model/atomicity.ts';
import { labelHazard } from '#core/model/hazard-refusal.ts';
import { failsDryRun, type HazardKind } from '#core/model/hazards.ts';
import { describeReason, summarizeReason } from '#core/model/result-reasons.ts';
import { getSkipRule } from '#core/model/skip-reasons.ts';
import { countUncompared, formatWarningPaths, isUncomparedKind } from '#core/model/job-warnings.ts';
import { toSingleLine, escapeForDisplay } from '#core/model/display-escape.ts';
import { formatPatch, PATCH_LABELS } from '#core/model/format-patch.ts';
import { failsComparison } from '#core/model/strict-comparison.ts';
import { formatHexId } from '#core/model/zxid.ts';
import type { JobResult, JobNodeResult } from '#core/transfer/api.ts';
import { maskNamesInMessage } from '#core/values/readable-names.ts';
import type { ArchiveSummary } from './archive.ts';
import type { DeletedZnodeList } from './deleted-znodes.ts';
import { hasStoppedOnConflict } from './exit-code.ts';
import { formatCounterSummary } from './format-counters.ts';
import { listPrintableJobWarnings } from './format-warnings.ts';
import { getResultPath, JobResultTracker } from './job-results.ts';
import { formatLocalFileChanges } from './local-files.ts';
import type { SubtreeOrExportFileArgument, TransferOperationAndOperands } from './parsed-command.ts';
import { formatUnknownWrites } from './unknown-write-list.ts';
import { formatNodeCount } from '#app/shared/cli/text-format.ts';
import { describeFilterPreview } from '#core/filter/describe-preview.ts';
import { formatLocalDateTimeWithOffset } from '#platform/runtime/local-time.ts';

export interface TransferReport {
  items(items: readonly JobNodeResult[]): void;
  /**
   * Writes the final summary.
   *
   * @param isResumable Whether the job can be continued with `--resume`.
   * @param exitCode The command's exit code, with which the text must agree.
   */
  end(
    end: JobResult,
    isResumable: boolean,
    archive?: ArchiveSummary | null,
    deleted?: DeletedZnodeList,
    exitCode?: number,
  ): void;
}

export interface TextTransferReportOptions {
  readonly task: TransferOperationAndOperands;
  readonly dryRun: boolean;
  /** Replaces the title if the job is an undo. */
  readonly undoTitle?: string | undefined;
  /** Whether the job continues an earlier run, whose writes its counts may miss. */
  readonly hasEarlierRun: boolean;
  /** Whether a check follows the job, and decides the exit code. */
  readonly awaitsCheck?: boolean;
  /** The deletion of one znode prints its undo command only at a terminal or after a warning, like `set`. */
  readonly isTty?: boolean;
  readonly write: (text: string) => void;
}

const UNCOMPARED_REASONS: Partial<Record<HazardKind, string>> = {
  aclNotCompared: 'digest hashes are hidden without ADMIN permission',
  childrenNotCompared: 'the export may lack children that it could not read',
  dataNotCompared: 'the file or folder does not store the data of this znode',
};

const ACTION_LABELS = { create: 'create', change: 'update', remove: 'delete' } as const;
const DIFFERENCE_LABELS = { data: 'data', acl: 'acl', kind: 'create mode', counter: 'sequence counter' } as const;

const STEPWISE_REASONS: Readonly<Record<Exclude<Atomicity, 'atomic'>, string>> = {
  unplanned: 'the target was empty',
  resumed: 'the job was resumed',
  incomplete: 'some znodes cannot be written',
  move: 'it is a move',
  counters: 'all sequence counters are kept',
  rate: 'the job has a rate limit',
  acl: 'a transaction cannot set an ACL',
  mode: 'a transaction cannot create a container or TTL znode',
  size: 'the change is too large for one transaction',
  quota: 'the server does not enforce a hard quota within a transaction',
  conflicts: 'another client kept changing the znodes',
  rejected: 'the server did not apply the transaction',
};

/** Creates a report that writes plain text lines. */
export function createTextTransferReport(options: TextTransferReportOptions): TransferReport {
  const { task, dryRun } = options;
  const write = (text: string): void => options.write(maskNamesInMessage(text));
  const isLeaf = 'isLeaf' in task;
  const results = new JobResultTracker(task, options.hasEarlierRun);
  return {
    items(items) {
      results.add(items);
      for (const item of items) {
        // The job's error names the conflict at which it stops.
        if (item.action === 'fail' && item.reason === 'exists') continue;
        const line = formatTransferItem(item, task, dryRun);
        if (line !== null) write(`${[line, ...formatPatch(item, PATCH_LABELS)].join('\n')}\n`);
      }
    },
    end(end, isResumable, archive = null, deleted, exitCode = 0) {
      const printsUndo = !isLeaf || options.isTty === true || listPrintableJobWarnings(end).length > 0;
      const lines = [
        ...formatSummary(end, options, isResumable, exitCode),
        ...(isLeaf ? [] : formatDeleted(end, deleted, archive)),
        ...(printsUndo && !results.hasWrittenNothing(end) ? formatArchive(archive, end) : []),
      ];
      write(lines.map((line) => `${line}\n`).join(''));
    },
  };
}

function formatDeleted(
  { progress }: JobResult,
  deleted: DeletedZnodeList | undefined,
  archive: ArchiveSummary | null,
): string[] {
  if (deleted === undefined || deleted.paths.length === 0) return [];
  const hint =
    archive === null
      ? '--dry-run and --json list each znode'
      : 'to list each znode, add --dry-run to the command below';
  return ['  deleted:', ...deleted.format(progress.counts.remove, hint).map((line) => `    ${line}`)];
}

function describeUndoLogin({ needsAuth }: ArchiveSummary, { warnings = [] }: JobResult): string {
  const isLockedOut = warnings.some(({ kind }) => kind === 'lockout');
  if (isLockedOut) return ' as a user in the new ACLs, with --auth, --sasl, --kerberos or --cert';
  return needsAuth ? ' with the same credentials' : '';
}

function formatArchive(archive: ArchiveSummary | null, end: JobResult): string[] {
  if (archive === null) return [];

  const { undoId, restore = [], restoreWarning } = archive;
  const title = `  to undo ${archive.isPartial ? 'a part of ' : ''}this, run${describeUndoLogin(archive, end)}:`;
  if (undoId !== undefined) return [title, `    zooscope undo ${undoId}`];

  const warning = restoreWarning === undefined ? [] : [`  warning: ${restoreWarning}`];
  return [title, ...restore.map((command) => `    ${command}`), ...warning];
}

export function formatTransferItem(
  item: JobNodeResult,
  task: TransferOperationAndOperands,
  dryRun: boolean,
): string | null {
  const { action, differences, reason, message, dataLength, kind } = item;
  const isWritten = !dryRun && task.verb !== 'diff' && action !== 'fail' && action !== 'leave';
  if (isWritten && reason === null) return null;

  const name = escapeForDisplay(getResultPath(task, item));
  if (action === 'fail') return `failed   ${name}  ${formatReason(reason, message)}`;
  if (action === 'leave')
    return isListedSkip(item, task, dryRun) ? `skipped  ${name}  ${formatReason(reason, message)}` : null;
  if (action === 'same') {
    const unknown =
      task.verb === 'diff' ? item.warnings?.find((each) => failsComparison(each, task.strict)) : undefined;
    return unknown === undefined ? null : `unknown    ${name}  ${UNCOMPARED_REASONS[unknown]}`;
  }
  const detail = [
    differences.map((each) => DIFFERENCE_LABELS[each]).join(', '),
    kind === 'persistent' ? '' : kind,
    reason === null ? '' : summarizeReason(item),
    differences.includes('counter') ? (message ?? '') : '',
    ...listItemWarnings(item),
  ]
    .filter((text) => text !== '')
    .join('; ');
  const suffix = detail === '' ? '' : `  ${detail}`;
  if (task.verb === 'diff') {
    const label = { create: 'only in B', remove: 'only in A', change: 'differs' }[action];
    return `${label.padEnd(9)}  ${name}${suffix}`;
  }
  const label = ACTION_LABELS[action].padEnd(7);
  if (!dryRun) return `${label}  ${name}  ${formatReason(reason, message)}`;
  return `${label}  ${name}  ${formatByteSize(dataLength)}${suffix}`;
}

function isListedSkip({ reason }: JobNodeResult, task: TransferOperationAndOperands, dryRun: boolean): boolean {
  // The user needs to know which descendant has kept a whole match.
  const skipsSubtrees = task.verb === 'delete' && task.where?.subtrees === true;
  if (reason === 'excluded') return dryRun || skipsSubtrees;
  return !getSkipRule(reason).isUnlisted || (skipsSubtrees && reason === 'ephemeral');
}

function listItemWarnings({ warnings = [] }: JobNodeResult): string[] {
  return warnings.filter((kind) => !isUncomparedKind(kind)).map((kind) => labelHazard(kind).text);
}

function formatReason(reason: string | null, message: string | null): string {
  // A server error's message has the code and the path, which the line already shows.
  const text = message === null ? null : toSingleLine(message).split(` (${reason})`)[0];
  return describeReason({ reason, message: text ?? null });
}

/** The summary of a write is brief, because the undo command follows it. */
const isWrite = ({ task, dryRun }: TextTransferReportOptions): boolean =>
  !dryRun && task.verb !== 'export' && task.verb !== 'diff';

/** Only a job that exits with 0 is `done`. */
function describeState(
  end: JobResult,
  { task, dryRun, awaitsCheck }: TextTransferReportOptions,
  exitCode: number,
): string {
  if (dryRun && hasStoppedOnConflict(end)) return 'would stop at a conflict';
  if (end.state !== 'done') return end.state;
  if (exitCode === 0) return awaitsCheck === true ? 'not checked yet' : 'done';

  const { create, change, remove } = end.progress.counts;
  if (task.verb === 'diff') return create + change + remove > 0 ? 'different' : 'not compared in full';
  if (dryRun) return failsDryRun(end.hazards) ? 'would be refused' : 'would be incomplete';
  return end.mayMixStates ? 'may be inconsistent' : 'incomplete';
}

function formatOutcome(end: JobResult, options: TextTransferReportOptions, exitCode: number): string[] {
  const { task, dryRun, undoTitle } = options;
  const {
    state,
    progress: { nodes, bytes, elapsedMs },
  } = end;
  const heading = `${undoTitle ?? formatTitle(task)}: ${describeState(end, options, exitCode)}`;
  const counts =
    formatCounts(task, end, state === 'done' && !dryRun) ||
    (state === 'done' ? 'nothing to do' : 'no znodes were processed');
  if (isWrite(options)) return [`${heading} (${counts})`];
  const rate = elapsedMs > 0 ? `, ${formatCount((nodes * 1000) / elapsedMs)}/s` : '';
  return [
    `${heading}${dryRun ? ' (dry run, nothing was written)' : ''}`,
    `  ${formatNodeCount(nodes)}, ${formatByteSize(bytes)}, in ${formatElapsedTime(elapsedMs)}${rate}`,
    `  ${counts}`,
  ];
}

function formatSummary(
  end: JobResult,
  options: TextTransferReportOptions,
  isResumable: boolean,
  exitCode: number,
): string[] {
  const { task, dryRun } = options;
  return [
    ...formatOutcome(end, options, exitCode),
    ...(dryRun ? formatFilterPreview(end) : []),
    ...formatAtomicity(end),
    ...formatUnknownWrites(end),
    ...formatParents(end, dryRun),
    ...(end.denials ?? []).map(({ text }) => `  ${text}`),
    ...formatSkipReasons(end),
    ...formatUncompared(end, task),
    ...(task.verb === 'export' ? formatLocalFileChanges(end.localFiles, task.file) : []),
    ...formatCounterSummary(task, end.counters, dryRun).map((line) => `  ${line}`),
    ...formatZxids(end, options),
    ...formatChangesDuringRun(end),
    ...formatExpiredSessions(end),
    ...(isResumable ? formatResumeHint(end, options) : []),
  ];
}

function formatFilterPreview({ filterPreview }: JobResult): string[] {
  if (filterPreview === undefined) return [];

  const { notes, warnings } = describeFilterPreview(filterPreview, 'deletion', formatLocalDateTimeWithOffset);
  return [
    ...notes.map(({ text }) => `  ${toSingleLine(text)}`),
    ...warnings.map(({ text }) => `  warning: ${toSingleLine(text)}`),
  ];
}

function formatAtomicity({ state, atomicity, progress: { counts } }: JobResult): string[] {
  if (state !== 'done' || atomicity === undefined || counts.create + counts.change + counts.remove < 2) return [];
  if (atomicity === 'atomic') return ['  written in one transaction'];
  return [`  written in steps, because ${STEPWISE_REASONS[atomicity]}`];
}

function formatParents({ createdParents, deletedParents }: JobResult, dryRun: boolean): string[] {
  const created = dryRun ? 'would create' : 'created';
  const deleted = dryRun ? 'would delete' : 'deleted';
  return [
    ...(createdParents ?? []).map((path) => `  ${created} the parent ${escapeForDisplay(path)}`),
    ...(deletedParents ?? []).map((path) => `  ${deleted} the parent ${escapeForDisplay(path)}`),
  ];
}

const labelSkipReason = (reason: string): string =>
  getSkipRule(reason).label ?? `(${summarizeReason({ reason, message: null })})`;

function formatSkipReasons({ progress }: JobResult): string[] {
  const reasons = Object.entries(progress.leftOut)
    .filter(([, count]) => count > 0)
    .map(([reason, count]) => `${formatCount(count)} ${labelSkipReason(reason)}`);
  return reasons.length === 0 ? [] : [`  skipped: ${reasons.join(', ')}`];
}

function formatUncompared({ warnings }: JobResult, task: TransferOperationAndOperands): string[] {
  return (warnings ?? []).flatMap((warning) => {
    const reason = UNCOMPARED_REASONS[warning.kind];
    if (reason === undefined) return [];

    const keepsData = task.verb === 'import' && warning.kind === 'dataNotCompared';
    const outcome = keepsData ? 'the data is kept' : 'could not be compared';
    return [`  ${outcome}, because ${reason}: ${formatWarningPaths(warning)}`];
  });
}

function formatZxids({ consistency, zxidBefore, zxidAfter }: JobResult, options: TextTransferReportOptions): string[] {
  if (consistency?.consistent === true) return [`  consistent at zxid ${formatHexId(consistency.zxid)}`];
  if (zxidBefore === null || zxidAfter === null || isWrite(options)) return [];
  return [`  read from zxid ${formatHexId(zxidBefore)} to ${formatHexId(zxidAfter)}`];
}

function formatChangesDuringRun({ changed }: JobResult): string[] {
  if (changed === 0) return [];
  return [`  ${formatNodeCount(changed)} changed during the run, so the result is not a consistent snapshot`];
}

function formatExpiredSessions({ progress: { sessionsLost } }: JobResult): string[] {
  return sessionsLost > 0 ? [`  sessions expired during the run: ${formatCount(sessionsLost)}`] : [];
}

const COUNTER_FAILURES = ['TooManyCounterSteps', 'CountersNotKept'];

function formatResumeHint(end: JobResult, { undoTitle }: TextTransferReportOptions): string[] {
  // These errors name the option that continues. Without it, the job would only stop there again.
  if (hasStoppedOnConflict(end) || COUNTER_FAILURES.includes(end.failure?.code ?? '')) return [];
  if (end.failure?.code === 'AclNotAccepted')
    return ['  to continue, change the options as the error says. If you only add --accept-acl, add --resume too'];
  return [`  to continue, run the same command ${undoTitle === undefined ? 'with --resume' : 'again'}`];
}

/**
 * Formats the number of znodes for each outcome.
 *
 * @param isWritten Whether an export has produced its file.
 */
function formatCounts(
  task: TransferOperationAndOperands,
  { progress: { counts }, warnings, ignored = 0, unknownWrites }: JobResult,
  isWritten: boolean,
): string {
  const exported = isWritten ? 'written' : 'read';
  const created = warnings?.some(({ kind }) => kind === 'permissionUnknown') ? 'to create if permitted' : 'created';
  const unknown = countUncompared(warnings);
  const equal = [
    [counts.same - unknown - ignored, 'identical'],
    [ignored, 'different only as expected'],
    [unknown, 'could not be compared'],
  ] as const;
  const labelledCounts: readonly (readonly [number, string])[] =
    task.verb === 'diff'
      ? [
          ...equal,
          [counts.change, 'different'],
          [counts.remove, 'only in A'],
          [counts.create, 'only in B'],
          [counts.leave, 'skipped'],
          [counts.fail, 'failed'],
        ]
      : [
          [counts.create, task.verb === 'export' ? exported : created],
          [counts.change, 'updated'],
          [counts.remove, 'deleted'],
          [unknownWrites?.count ?? 0, 'unknown'],
          ...equal,
          [counts.leave, 'skipped'],
          [counts.fail, 'failed'],
        ];
  const shown = labelledCounts.filter(([count]) => count > 0).map(([count, label]) => `${formatCount(count)} ${label}`);
  return shown.join(', ');
}

const formatSide = (side: SubtreeOrExportFileArgument): string =>
  side.kind === 'file'
    ? `${escapeForDisplay(side.file)}${side.part === '' ? '' : ` (${escapeForDisplay(side.part)})`}`
    : `${side.connect} ${escapeForDisplay(side.path)}`;

function formatTitle(task: TransferOperationAndOperands): string {
  if (task.verb === 'export') return `export ${formatSide(task.from)} to ${escapeForDisplay(task.file)}`;
  if (task.verb === 'delete')
    return `delete ${formatSide(task.at)}${task.where === undefined ? '' : ` where ${toSingleLine(task.where.filter)}`}`;
  if (task.verb === 'diff') return `diff A ${formatSide(task.a)}, B ${formatSide(task.b)}`;
  return `${task.verb} ${formatSide(task.from)} to ${formatSide(task.to)}`;
}
