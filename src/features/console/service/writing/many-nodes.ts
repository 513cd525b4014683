/** Work on subtrees, by the window's own engines: previewed, kept in History, and cancelled to a known state. */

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

/** Of a preview, and of what went wrong. */
const NAMED_MAX = 10;
/** The most znodes that a deletion holds in memory. */
export const PLANNED_MAX = 500_000;
const SIGNS = { create: ['added', '+ '], change: ['note', '~ '], remove: ['removed', '- '] } as const;
/** Left out by a rule, with nothing wrong. */
const BY_RULE = new Set(['ephemeral', 'system', 'vanished', 'exists']);

/** The first of many paths. */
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
  /** Says what is to be known although nothing failed. */
  readonly warn: () => void;
  /** Throws unless it did all that it could. */
  readonly check: () => void;
}

/** Runs a job, and names the first nodes that it left. @param root what its items are relative to */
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

/** For `runJob`. */
export const jobFor =
  (work: Work, dryRun = false, before: BeforeSink | null = null) =>
  (listeners: JobListeners): Job =>
    createJob(
      work,
      { dryRun, ephemerals: work.kind === 'setAcl', acl: true, nodesPerSecondMax: null },
      { ...listeners, log: null, before },
    );

/** The session as an end of a job, with the credentials that were added to it. */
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
  /** Of the side that is written. */
  readonly session?: ConsoleSession;
  readonly weight?: Weight;
  readonly nodesMax?: number | undefined;
}

function findSourceRoot(work: Reviewed['work']): string {
  const side = work.kind === 'setAcl' ? work.at : work.from;
  return side.kind === 'live' ? side.path : absolutePath('/', side.below);
}

/** Shows what a job would do, asks, and runs it. */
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
  // Its copy would lack those who may change it, so that nobody could fill or mend it.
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

/** Deletes these nodes, each at the version that was seen, and says what came of it. */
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
