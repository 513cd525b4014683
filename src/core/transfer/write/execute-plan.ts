/** Plans the steps for a stream of pairs. A dry run shows them, and any other job applies them. */

import { toAbsolutePath } from '../../model/relative-path.ts';
import { getKindFromStat } from '../../model/stat.ts';
import { getStatIfReadable } from '../../client/znode-existence.ts';
import type { LiveSubtreeRef, ReviewSelection } from '../api.ts';
import type { SequenceCounterCopier } from '../counters/counter-copier.ts';
import type { TransferEnsembleConnection } from '../endpoint.ts';
import type { JobCheckpoint } from '../job-log.ts';
import { JobResultCollector } from '../job-report.ts';
import { prefetchBatches, isJobCancellation, type TransferJobRun } from '../run.ts';
import type { ZnodeRecordOrSkippedEntry } from '../source.ts';
import { toSkippedNodeMetadata, NodeReader, type NodeMetadataResult } from '../walk/node-reader.ts';
import type { ZnodePairStream } from '../walk/pairs.ts';
import { AncestorAclTracker } from './ancestor-acls.ts';
import { writeAtomically } from './atomic-write.ts';
import { writePlanAtomically } from './atomic-plan.ts';
import { CreateBatcher } from './create-batcher.ts';
import { CreatedZnodeJournalWriter } from './created-journal.ts';
import { DeleteBatcher } from './delete-batcher.ts';
import { createWritePipelineHooks } from './hooks.ts';
import { WritePipeline, type WritePipelineHooks } from './pipeline.ts';
import { planSteps, type StepBatch } from './plan-steps.ts';
import type { WritePlanStep } from './plan.ts';
import type { PlannedDifferences } from './planned-differences.ts';
import type { InspectPairFn, ReadTargetZnodeFn, StepPlannerOptions, WritePlannerOptions } from './planner-options.ts';
import { TransferWritePlanner } from './planner.ts';
import { saveParentsWithNewAcls } from './resumed-removals.ts';
import { showSteps, type ShowOptions } from './show-steps.ts';
import type { WriteRule } from './step.ts';
import type { NodeWriteStrategy } from './strategy.ts';
import { TemporaryAclTracker } from './temporary-acls.ts';
import { keepUnsavableZnodes } from './unsavable-znodes.ts';
import { UnmadeWriteTracker } from './unmade-writes.ts';
import type { WideningGuard } from './widening-guard.ts';

export interface ExecuteWritePlanOptions extends ShowOptions {
  readonly target: LiveSubtreeRef;
  readonly strategy: NodeWriteStrategy;
  /** The rules that judge each step of the strategy, in this order. */
  readonly rules: readonly WriteRule[];
  /** Whether znodes are created with the source's ACLs. */
  readonly acls: boolean;
  /** The checkpoint to resume from, or null for a new job. */
  readonly from: JobCheckpoint | null;
  /** Set for a job that copies znodes. */
  readonly counters?: SequenceCounterCopier;
  /** Reads ahead for its rules, which must be among `rules`. */
  readonly widening?: WideningGuard | undefined;
  readonly selection?: ReviewSelection | undefined;
  readonly inspectAgain?: InspectPairFn | undefined;
  /** Whether the job's plan fits in one transaction. */
  readonly isTransaction?: boolean | undefined;
  /** Whether each batch names its warnings before it is written, because the job may have had no plan. */
  readonly announcesWarnings?: boolean;
  /** Set if the pairs lack the znodes that the job's plan has found identical. */
  readonly differences?: PlannedDifferences | undefined;
  /** Set if the writes delete the source of a move. */
  readonly isMoveSource?: boolean;
}

/**
 * If the real job would stop with an error, a dry run stops at the same znode with the same error.
 *
 * @throws UsageError Exists (for the policy `stop`), Unreachable or FileFailed; AuthFailedError; or CancelledError.
 */
export async function executeWritePlan(
  run: TransferJobRun,
  pairs: ZnodePairStream,
  options: ExecuteWritePlanOptions,
): Promise<void> {
  const { target } = options;
  const planning = await createStepOptions(run, options);
  const steps = planSteps(run.deps.before?.isArchive === true ? limitLookahead(run, pairs) : pairs, planning);

  if (run.options.dryRun)
    await showSteps(steps, { ...options, run, endpoint: run.endpoint(target), root: target.path });
  else await applySteps(run, steps, planning, options);
}

async function createStepOptions(run: TransferJobRun, options: ExecuteWritePlanOptions): Promise<StepPlannerOptions> {
  const { target, strategy, acls, counters, widening } = options;
  const endpoint = run.endpoint(target);
  // Only jobs that create znodes or copy ACLs need the session's ACL identities. The other jobs are the ones that
  // process children first.
  const session = strategy.childrenFirst ? { own: [], reported: null } : await endpoint.readIdentities();
  const rules = run.options.isUndoable
    ? [...options.rules, keepUnsavableZnodes(run, target.path, session)]
    : options.rules;

  return {
    root: target.path,
    client: await endpoint.client(),
    strategy,
    rules,
    acls,
    session,
    ...(counters?.aclOptions ?? { keepsCounters: false, keepsCreatedCounters: false }),
    ancestors: new AncestorAclTracker(new NodeReader(endpoint, true), target.path),
    widening,
    juteMaxBuffer: endpoint.juteMaxBuffer,
    log: run.log,
  };
}

async function applySteps(
  run: TransferJobRun,
  steps: AsyncIterable<StepBatch>,
  planning: StepPlannerOptions,
  options: ExecuteWritePlanOptions,
): Promise<void> {
  const { target, strategy, from, isMoveSource, inspectAgain } = options;
  const { before, tools } = run.deps;
  const { path: root } = target;
  const endpoint = run.endpoint(target);

  const unmade = before && new UnmadeWriteTracker(before, root, from);
  const created = before === null || before.isArchive === true ? null : new CreatedZnodeJournalWriter(before);
  const temporary = new TemporaryAclTracker();
  if (from !== null) temporary.restore(root, from.at, from.postponed);

  const look = createNodeRereader(run, target, strategy);
  const ordering = { ...planning, isMoveSource, before: unmade?.store ?? null, tools, look, inspectAgain };
  const planner = new TransferWritePlanner(ordering, await refreshCheckpoint(run, options, ordering));
  const reports = createWritePipelineHooks({ ...options, run, endpoint, root, planner, created, temporary });
  const hooks = unmade?.observe(reports) ?? reports;
  const batcher = strategy.childrenFirst ? new DeleteBatcher(endpoint, run.control) : new CreateBatcher(endpoint);
  const pipeline = new WritePipeline(endpoint, hooks, batcher);

  try {
    await sendSteps({ run, endpoint, hooks, pipeline, created }, planner.order(steps), options);
    await pipeline.drain();
    unmade?.discardUnmade(planner.stopped === null);
  } catch (error) {
    // If the job was cancelled, let the outstanding writes finish first. If that fails, `abandon` below records the
    // unfinished writes.
    if (isJobCancellation(error, run.control)) await pipeline.drain().catch(() => undefined);
    await pipeline.waitForReplies();
    pipeline.abandon();
    unmade?.discardUnmade(false);
    throw error;
  } finally {
    await temporary.finalize(endpoint);
    for (const path of temporary.paths) run.report.warn('temporaryAcl', path);
    await created?.flush();
  }

  await run.log.flush();
  if (planner.stopped !== null) throw planner.stopped;
}

/** The source of a move stays if its ACL has changed, because its copy would lack that ACL. */
async function refreshCheckpoint(
  run: TransferJobRun,
  { target, strategy, from, isMoveSource }: ExecuteWritePlanOptions,
  { before: store, session }: Pick<WritePlannerOptions, 'before' | 'session'>,
): Promise<JobCheckpoint | null> {
  if (from === null || store === null || isMoveSource === true) return from;

  const look = createNodeRereader(run, target, { ...strategy, acl: true });
  return saveParentsWithNewAcls({ run, root: target.path, session, store, look }, from);
}

interface StepSender {
  readonly run: TransferJobRun;
  readonly endpoint: TransferEnsembleConnection;
  readonly hooks: WritePipelineHooks;
  readonly pipeline: WritePipeline;
  readonly created: CreatedZnodeJournalWriter | null;
}

/** Sends a review's transaction, a plan's transaction, which may fall back to steps, or a stream of steps. */
async function sendSteps(
  { run, endpoint, hooks, pipeline, created }: StepSender,
  plan: AsyncIterable<readonly WritePlanStep[]>,
  options: ExecuteWritePlanOptions,
): Promise<void> {
  const { target, counters, selection, isTransaction } = options;
  const atomicDeps = { run, endpoint, hooks, root: target.path, isStrict: selection?.isStrict === true };

  if (selection?.atomic === true) await writeAtomically(atomicDeps, plan, selection);
  else if (isTransaction === true)
    await writePlanAtomically(atomicDeps, plan, (writes) =>
      pushAll(run, pipeline, writes, counters).then(() => pipeline.drain()),
    );
  else await writeInBatches(run, pipeline, plan, options, created);
}

async function writeInBatches(
  run: TransferJobRun,
  pipeline: WritePipeline,
  plan: AsyncIterable<readonly WritePlanStep[]>,
  { target, counters, announcesWarnings }: ExecuteWritePlanOptions,
  created: CreatedZnodeJournalWriter | null,
): Promise<void> {
  for await (const steps of prefetchBatches(plan)) {
    if (run.control.cancelled) await run.step();
    if (announcesWarnings && run.deps.onWarnings) announceWarnings(run, target.path, steps);
    await pushAll(run, pipeline, steps, counters);
    created?.throwFailure();
  }
}

/**
 * After a crash, every write in an archive counts as made. A job with a rate limit therefore plans only a tenth of a
 * second of writes at a time.
 */
async function* limitLookahead({ options }: TransferJobRun, pairs: ZnodePairStream): ZnodePairStream {
  const rate = options.nodesPerSecondMax ?? 0;
  const size = rate > 0 ? Math.ceil(rate / 10) : Infinity;
  for await (const batch of pairs) for (let at = 0; at < batch.length; at += size) yield batch.slice(at, at + size);
}

function announceWarnings({ deps }: TransferJobRun, root: string, steps: readonly WritePlanStep[]): void {
  const found = new JobResultCollector(() => undefined);
  for (const step of steps)
    if (step.kind === 'write' && !step.second)
      for (const kind of step.note.warnings ?? []) found.warn(kind, toAbsolutePath(root, step.relative));
  if (found.warnings.length > 0) deps.onWarnings?.(found.warnings);
}

async function pushAll(
  run: TransferJobRun,
  pipeline: WritePipeline,
  steps: readonly WritePlanStep[],
  counters: SequenceCounterCopier | undefined,
): Promise<void> {
  for (const step of steps) {
    if (step.kind === 'write' && step.counter !== undefined && counters?.mustKeep(step.path) === true) {
      // All children must exist first, because each of them advances the counter too.
      await pipeline.drain();
      await counters.advanceBeforeFinalAcl(step.path, step.counter);
    }
    if (step.kind !== 'mark' && !run.canStepImmediately()) await run.step();
    // Try the synchronous `tryPush` first. Without an `await` in between, several requests can be sent in one socket
    // write.
    if (!pipeline.tryPush(step)) await pipeline.push(step);
  }
}

/** Returns a function that reads the current state of one target znode. */
export function createNodeRereader(
  run: TransferJobRun,
  target: LiveSubtreeRef,
  strategy: Pick<NodeWriteStrategy, 'acl' | 'data' | 'largeValues'>,
): ReadTargetZnodeFn {
  const reader = new NodeReader(run.endpoint(target), strategy.acl, {}, strategy.largeValues);
  return async (path, relative, withData) => {
    const head = await reader.readMetadata(path);
    const toUnreadableEntry = (
      message: string | null,
      known: NodeMetadataResult | null,
    ): ZnodeRecordOrSkippedEntry => ({
      path: relative,
      left: 'unreadable',
      kind: 'persistent',
      message,
      ...toSkippedNodeMetadata(known),
    });
    if (head.absent === 'vanished') return null;
    if (head.absent !== null) {
      // The znode is unreadable, possibly because the job's own write changed its ACL. Try to read at least the stat,
      // which can show whether that write was applied.
      const visibleStat = await run.endpoint(target).read((client) => getStatIfReadable(client, path));
      if (visibleStat === null) return null;
      return toUnreadableEntry(
        head.message,
        visibleStat === undefined ? null : { absent: null, stat: visibleStat, acl: null, masked: false },
      );
    }
    const { stat, acl, masked } = head;
    const kind = getKindFromStat(stat);
    const record = {
      path: relative,
      kind,
      ttlMs: null,
      data: null,
      acl,
      aclMasked: masked,
      stat,
      changed: false,
    } as const;
    if (!strategy.data || !withData) return record;
    const data = await reader.readValue(path, stat);
    if (data.absent !== null) return data.absent === 'vanished' ? null : toUnreadableEntry(data.message, head);
    return { ...record, data: data.data, stat: data.stat };
  };
}
