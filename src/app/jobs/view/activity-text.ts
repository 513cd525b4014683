/** Formats the action, target and result of an Activity entry. */

import { escapeForDisplay } from '#core/model/display-escape.ts';
import { findOriginalWrite, isEntryRunning, revertsOriginal, type ActivityEntry } from './activity-entries.ts';
import { translateDefaultLocalName } from '../../shared/view/i18n/default-local-names.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import type { HistoryOperation } from '../../history/contract/history.ts';
import { describeOutcome } from '../../history/core/changes.ts';
import { countWrittenNodes, type TransferAction, type TransferJob } from './stores/jobs.ts';
import { formatOperationName, formatOperationPath } from '../../history/view/operation-text.ts';
import { formatJobPaths, getJobKind, isJobIncomplete } from './job-display.ts';

export type ActivityStatus = 'running' | 'paused' | 'success' | 'warning' | 'error' | 'undone';

export interface ActivityEntryText {
  /** The kind of job or operation, which selects the icon. */
  readonly kind: string;
  readonly action: string;
  /** Contains stored paths, so show it with `formatPathsInText`. */
  readonly target: string;
  /** The target, if it is a single znode. */
  readonly path?: string | undefined;
  readonly result: string;
  readonly status: ActivityStatus;
  /** The progress of a running job, from 0 to 1, or null if it is unknown. */
  readonly progress: number | null;
  /** The names of the connections and files involved. */
  readonly connection: string;
}

export interface ActivityTextContext {
  /** The saved connection whose Activity is shown. Actions name the other connection, as in "Copy from staging". */
  readonly profileId: string | undefined;
  readonly operations: ReadonlyMap<string, HistoryOperation>;
  readonly undoTimes: ReadonlyMap<string, number>;
  readonly nowMs: number;
}

const { t, count } = useText();
const { number, bytes, shortTime } = useFormat();

export function describeActivityEntry(entry: ActivityEntry, context: ActivityTextContext): ActivityEntryText {
  const undone = describeUndoState(entry, context);
  if (entry.job === null) {
    const [operation] = entry.operations;
    const kind = operation.renamedTo === undefined ? operation.kind : 'rename';
    return {
      kind: operation.job ?? kind,
      action: formatUndoAction(operation.undoes, context) ?? formatOperationName(operation),
      target: formatOperationPath(operation),
      path:
        (operation.renamedTo ?? operation.moved) === undefined && operation.job !== 'move' ? operation.path : undefined,
      ...describeWriteResult(entry.operations, kind, isEntryRunning(entry)),
      progress: null,
      connection: [...new Set(entry.operations.map(({ ensemble }) => translateDefaultLocalName(ensemble)))].join(', '),
      ...undone,
    };
  }
  const { job } = entry;
  const isRunning = isEntryRunning(entry);
  return {
    kind: getJobKind(job),
    action: formatJobAction(job, context),
    target: formatJobTarget(job),
    result: isRunning ? formatProgress(job) : formatJobResult(job),
    status: getJobStatus(job),
    progress: isRunning && job.nodesTotal ? Math.min(1, job.nodes / job.nodesTotal) : null,
    connection: [...new Set(listConnections(job).map(({ name }) => name))].join(', '),
    ...undone,
  };
}

function describeWriteResult(
  operations: readonly HistoryOperation[],
  kind: HistoryOperation['kind'] | 'rename',
  isRunning: boolean,
): Pick<ActivityEntryText, 'result' | 'status'> {
  if (isRunning) return { result: t('jobs.job.states.running'), status: 'running' };

  const archive = operations[0]?.archive;
  if (operations.some(({ state }) => state === 'kept'))
    return { result: t(archive === undefined ? 'history.states.kept' : 'activity.unfinished'), status: 'warning' };
  if (archive?.isPartial === true) return { result: t('activity.partialArchive'), status: 'warning' };
  const outcome = describeOutcome(operations);
  if (outcome?.counts !== undefined)
    return describeCounts(outcome.counts, outcome.isIncomplete, operations[0]?.job === 'move');
  if (kind === 'rename' || archive !== undefined) return { result: t('jobs.job.states.done'), status: 'success' };

  const nodes = operations.reduce((sum, each) => sum + each.nodes, 0);
  const result = count(`activity.results.${kind}`, nodes);
  if (outcome?.isIncomplete) return { result: t('activity.incomplete', { counts: result }), status: 'warning' };
  return { result, status: 'success' };
}

function describeCounts(
  counts: TransferJob['counts'],
  isIncomplete: boolean,
  isMove: boolean,
): Pick<ActivityEntryText, 'result' | 'status'> {
  const keepsSource = isMove && counts.leave + counts.fail > 0;
  const listed =
    listCounts(counts, ['create', 'change', 'remove', 'leave', 'fail']).join(t('activity.separator')) ||
    t('activity.noChanges');
  if (isIncomplete) return { result: t('activity.incomplete', { counts: listed }), status: 'warning' };
  if (keepsSource) return { result: t('activity.sourceKept', { counts: listed }), status: 'warning' };
  return { result: listed, status: 'success' };
}

const listCounts = (counts: TransferJob['counts'], actions: readonly TransferAction[]): string[] =>
  actions
    .filter((action) => counts[action] > 0)
    .map((action) => t('jobs.doneCount', { total: number(counts[action]), result: t(`jobs.done.${action}`) }));

export function getJobStatus(job: TransferJob): ActivityStatus {
  if (job.state === 'running' || job.state === 'waiting') return 'running';
  if (job.state === 'paused') return 'paused';
  if (job.state === 'stopped' || job.state === 'interrupted') return 'error';
  return job.state === 'cancelled' || isJobIncomplete(job) ? 'warning' : 'success';
}

function describeUndoState(
  { operations }: ActivityEntry,
  { undoTimes, nowMs }: ActivityTextContext,
): Pick<ActivityEntryText, 'result' | 'status'> | undefined {
  if (!operations.some(({ state }) => state === 'undone' || state === 'partly')) return undefined;
  if (operations.some(({ state }) => state !== 'undone'))
    return { result: t('history.states.partly'), status: 'warning' };
  const atMs = Math.max(...operations.map(({ operationId }) => undoTimes.get(operationId) ?? 0));
  const result = atMs === 0 ? t('history.states.undone') : t('activity.undoneAt', { time: shortTime(atMs, nowMs) });
  return { result, status: 'undone' };
}

/** Returns the source and the target of a job, as far as they are connections. */
function listConnections({
  work,
  profiles,
  fromName,
  toName,
}: TransferJob): { name: string; profileId?: string | undefined }[] {
  const describe = (side: object, name: string | null): ReturnType<typeof listConnections> =>
    'connectionId' in side && name !== null
      ? [{ name: translateDefaultLocalName(name), profileId: profiles?.[String(side.connectionId)] }]
      : [];
  if (work.kind === 'compare') return [...describe(work.a, fromName), ...describe(work.b, toName)];
  if (work.kind === 'write' || work.kind === 'move')
    return [...describe(work.from, fromName), ...describe(work, toName)];
  return describe(work, work.kind === 'export' ? fromName : (toName ?? fromName));
}

function formatUndoAction(operationId: string | undefined, { operations }: ActivityTextContext): string | undefined {
  const undone = operations.get(operationId ?? '');
  if (undone === undefined) return undefined;

  const isRedo = revertsOriginal(undone, operations);
  const original = findOriginalWrite(undone, operations);
  if (original === undefined) return t(isRedo ? 'history.redo' : 'history.undo');
  return t(isRedo ? 'history.redoTitle' : 'history.undoTitle', { name: formatOperationName(original) });
}

function formatJobAction(job: TransferJob, context: ActivityTextContext): string {
  const kind = getJobKind(job);
  if (job.work.kind === 'undo') return formatUndoAction(job.work.operationId, context) ?? t('jobs.kinds.undo');
  const [from, to] = listConnections(job);
  if (from === undefined || to === undefined || from.profileId === to.profileId) return t(`jobs.kinds.${kind}`);
  const isTarget = to.profileId === context.profileId;
  const name = isTarget ? from.name : to.name;
  if (kind === 'compare') return t('activity.compareWith', { name });
  return t(`activity.${kind === 'move' ? 'move' : 'copy'}${isTarget ? 'From' : 'To'}`, { name });
}

function formatJobTarget(job: TransferJob): string {
  const { work } = job;
  if (work.kind === 'compare')
    return work.a.kind === 'live' && work.b.kind === 'live' && work.a.path === work.b.path
      ? escapeForDisplay(work.a.path)
      : formatJobPaths(job);
  const hasOtherSourcePath =
    (work.kind === 'write' || work.kind === 'move') &&
    work.from.kind === 'live' &&
    (work.from.path !== work.path || work.mappings !== undefined);
  return hasOtherSourcePath || work.kind === 'deleteMatches' ? formatJobPaths(job) : escapeForDisplay(work.path);
}

function formatProgress({ state, nodes, nodesTotal }: TransferJob): string {
  if (state !== 'running') return t(`jobs.job.states.${state}`);
  return nodesTotal === null
    ? count('jobs.job.progressUnknown', nodes)
    : t('jobs.job.progress', { done: number(nodes), total: number(nodesTotal) });
}

function formatJobResult(job: TransferJob): string {
  const { work, state, counts } = job;
  if (state !== 'done') return t(`jobs.job.states.${state}`);
  const written = countWrittenNodes(job);
  const results =
    work.kind === 'compare'
      ? [count('compare.differentCount', written)]
      : work.kind === 'export'
        ? [count('jobs.job.progressUnknown', written), bytes(job.bytes)]
        : work.kind === 'move'
          ? [count('activity.results.move', written)]
          : listCounts(counts, ['create', 'change', 'remove']);
  return (
    [...results, ...listCounts(counts, ['leave', 'fail'])].join(t('activity.separator')) || t('activity.noChanges')
  );
}
