/**
 * Runs the console's subtree operations with the same engines as the UI, so that they are previewed, recorded in
 * History, and leave a known state when cancelled.
 */

import { onCancel } from '../../../../core/base/signal.ts';
import { cautionWords } from '../../../../core/model/caution-words.ts';
import { formatWarningPaths, type JobWarning } from '../../../../core/model/job-warnings.ts';
import { nodeName, topOf } from '../../../../core/model/zpath.ts';
import { throwIfCancelled } from '../../../../core/tasks/cancel.ts';
import type { BeforeSink, Job, JobCounts, JobDeps, JobItem, LiveSide, Work } from '../../../../core/transfer/api.ts';
import { createJob } from '../../../../core/transfer/job.ts';
import { absolutePath } from '../../../../core/transfer/order.ts';
import type { OperationFacts } from '../../../../app/service/history/journal.ts';
import type { PlannedNode } from '../../../../app/service/nodes/delete-preview.ts';
import { deletePlanned } from '../../../../app/service/nodes/delete-run.ts';
import { ConsoleError, refusal } from '../console-error.ts';
import { pathPart } from '../formats.ts';
import type { Invocation } from '../invocation.ts';
import type { ConsoleSession } from '../ports.ts';
import { consent, refuseReadOnly, type Weight } from './consent.ts';
import { factsOf, remember, sayUndo } from './record.ts';

/** The number of paths that are printed in a preview or in a list of failures. */
const NAMED_MAX = 10;
/** The maximum number of znodes that one deletion holds in memory. */
export const PLANNED_MAX = 500_000;
const SIGNS = { create: ['added', '+ '], change: ['note', '~ '], remove: ['removed', '- '] } as const;
/** The reasons for skipping a znode that do not count as failures. */
const BY_RULE = new Set(['ephemeral', 'system', 'vanished', 'exists']);

/** Prints the first MAX_LISTED_PATHS paths, followed by the number of remaining ones. */
export function printSome(
  call: Invocation,
  items: readonly { readonly path: string; readonly action: keyof typeof SIGNS }[],
  total = items.length,
): void {
  for (const { path, action } of items.slice(0, NAMED_MAX))
    call.print(SIGNS[action][0], [SIGNS[action][1], pathPart(path)]);
  if (total > NAMED_MAX) call.note('andMore', { count: total - NAMED_MAX });
}

export type JobListeners = Pick<JobDeps, 'clock' | 'tools' | 'onItems' | 'onProgress'>;

interface Ran {
  readonly counts: JobCounts;
  readonly warnings: readonly JobWarning[];
  /** Prints the job's notices, which are worth knowing even though nothing failed. */
  readonly warn: () => void;
  /** Throws if the job was cancelled, failed, or skipped a znode for an unexpected reason. */
  readonly check: () => void;
}

/**
 * Runs a job and prints the first znodes that were skipped or failed.
 *
 * @param root The path that the paths of the job's results are relative to.
 */
export async function runJob(
  call: Invocation,
  root: string,
  make: (listeners: JobListeners) => Job,
  onItem?: (item: JobItem, path: string) => void,
): Promise<Ran> {
  let left = 0;
  let failed = 0;
  const job = make({
    clock: call.host.clock,
    tools: call.host.tools,
    onProgress: ({ nodes }) => call.progress(nodes),
    onItems(items) {
      for (const item of items) {
        const path = absolutePath(root, item.path);
        onItem?.(item, path);
        if ((item.action !== 'fail' && item.action !== 'leave') || item.reason === 'system') continue;
        if (!BY_RULE.has(item.reason ?? '')) failed++;
        if (left++ < NAMED_MAX) call.note('leftNode', { path, reason: item.message ?? item.reason ?? '' });
      }
    },
  });
  const stop = onCancel(call.signal, () => job.cancel());
  const {
    failure,
    cautions = [],
    warnings = [],
    progress: { counts },
  } = await job.run().finally(stop);
  return {
    counts,
    warnings,
    warn: () => cautions.map(cautionWords).forEach(({ key, paths }) => call.note(`caution.${key}`, { paths })),
    check() {
      throwIfCancelled(call.signal);
      if (failure !== null) throw failure;
      if (failed > 0) throw refusal('notAll', { nodes: failed });
    },
  };
}

function printWarnings(call: Invocation, warnings: readonly JobWarning[]): void {
  for (const warning of warnings) {
    call.warn(`warning.${warning.kind}`, { nodes: warning.count, paths: formatWarningPaths(warning) });
  }
}

/** Returns a function that creates the job for `runConsoleJob`. */
export const jobFor =
  (work: Work, dryRun = false, before: BeforeSink | null = null) =>
  (listeners: JobListeners): Job =>
    createJob(
      work,
      { dryRun, ephemerals: work.kind === 'setAcl', acl: true, nodesPerSecondMax: null },
      { ...listeners, log: null, before },
    );

/** Returns a subtree of the session as the source or target of a job, including the identities added with `addauth`. */
export const liveSide = (call: Invocation, path: string, session = call.session): LiveSide => ({
  kind: 'live',
  path,
  source: {
    ...session.source,
    identities: [...session.source.identities, ...(session === call.session ? call.state.identities : [])],
  },
});

interface Reviewed {
  readonly work: Extract<Work, { kind: 'write' | 'move' | 'setAcl' }>;
  /** The session that the job writes to. Defaults to the console's session. */
  readonly session?: ConsoleSession;
  readonly weight?: Weight;
  readonly nodesMax?: number | undefined;
}

function findSourceRoot(work: Reviewed['work']): string {
  const side = work.kind === 'setAcl' ? work.at : work.from;
  return side.kind === 'live' ? side.path : absolutePath('/', side.below);
}

/** Previews a job with a dry run, asks for confirmation, and then runs it. */
export async function runReviewed(
  call: Invocation,
  { work, session = call.session, weight = 'many', nodesMax = 0 }: Reviewed,
): Promise<void> {
  refuseReadOnly(session);
  const { path: root } = work.kind === 'setAcl' ? work.at : work.to;
  const sample: { path: string; action: keyof typeof SIGNS }[] = [];
  const masked: string[] = [];
  const preview = await runJob(call, root, jobFor(work, true), ({ action, reason, path: relative }, path) => {
    if (action === 'create' && reason === 'aclMasked') masked[0] ??= absolutePath(findSourceRoot(work), relative);
    if (
      (action === 'create' || action === 'change' || (action === 'remove' && work.kind !== 'move')) &&
      sample.length < NAMED_MAX
    )
      sample.push({ path, action });
  });
  // A copy with a masked ACL would lock out the users who may change it, so that it could be neither filled nor
  // repaired.
  if (masked[0] !== undefined) throw refusal('aclNotCopied', { path: masked[0] });
  preview.check();
  preview.warn();
  printWarnings(call, preview.warnings);
  const { create, change, remove } = preview.counts;
  const total = create + change + (work.kind === 'move' ? 0 : remove);
  if (nodesMax > 0 && total > nodesMax) throw refusal('moreThanAllowed', { nodes: total, most: nodesMax });
  if (total === 0 && work.kind !== 'move') return call.note(preview.counts.leave > 0 ? 'allThere' : 'nothingToDo');
  const what =
    work.kind === 'move'
      ? call.text('willMove', { path: work.from.path, nodes: total })
      : call.text('willChangeMany', { path: root, ...preview.counts });
  await consent(call, {
    weight,
    session,
    what,
    preview: () => printSome(call, sample, total),
    ...(weight === 'many' ? { name: nodeName(root) || '/' } : {}),
  });

  const facts = factsOf(session, 'transfer', work.kind === 'move' ? topOf([work.from.path, root]) : root);
  const operation = await call.host.journal.begin(work.kind === 'move' ? { ...facts, job: 'move' } : facts);
  const { counts, check, warnings } = await runJob(call, root, jobFor(work, false, operation), ({ action }, path) => {
    call.state.seen.delete(path);
    if (call.args.on('verbose')) call.result([`${action} `, pathPart(path)], { action, path });
  }).finally(() => operation.end());
  const isNew = ({ kind, count }: JobWarning): boolean =>
    !preview.warnings.some((shown) => shown.kind === kind && shown.count >= count);
  printWarnings(call, warnings.filter(isNew));
  remember(call, root, {
    profileId: session.profileId,
    operationId: operation.nodes > 0 ? operation.operationId : null,
  });
  call.result(null, { path: root, ...counts });
  call.note('changedMany', counts);
  sayUndo(call);
  check();
}

interface Deleted {
  readonly operationId: string | null;
  readonly check: () => void;
}

/** Deletes the planned znodes, each only at its planned version, and prints the result. */
export async function deleteMany(
  call: Invocation,
  facts: OperationFacts,
  planned: readonly PlannedNode[],
): Promise<Deleted> {
  const { client, host, state, signal } = call;
  const operation = await host.journal.begin(facts);
  const deleter = { client, ended: false, notes: { deleted: (path: string) => state.seen.delete(path) } };
  const outcome = await deletePlanned(
    deleter,
    host.clock,
    planned,
    [],
    signal,
    (done) => call.progress(done),
    operation,
    false,
  ).finally(() => operation.end());
  const { deleted, left, leftCount = 0, stopped = null, unconfirmed = [] } = outcome;
  for (const path of unconfirmed.slice(0, NAMED_MAX)) call.warn('deleteUnconfirmed', { path });
  if (unconfirmed.length > NAMED_MAX) call.note('andMore', { count: unconfirmed.length - NAMED_MAX });
  for (const { path, failure } of left.slice(0, NAMED_MAX)) call.note('leftNode', { path, reason: failure.message });
  call.result(null, { path: facts.path, deleted, left: planned.length - deleted });
  call.note('deletedMany', { nodes: deleted });
  return {
    operationId: operation.nodes > 0 ? operation.operationId : null,
    check() {
      throwIfCancelled(signal);
      if (stopped !== null)
        throw new ConsoleError(stopped.kind === 'weather' ? 'unreached' : 'failed', 'stopped', {
          reason: stopped.message,
        });
      if (leftCount > 0) throw refusal('notAll', { nodes: leftCount });
    },
  };
}
