/** Executes the write plan of a job and reports the results. */

import { toAbsolutePath } from '../../model/relative-path.ts';
import { getKindFromStat } from '../../model/stat.ts';
import { getStatIfReadable } from '../../client/znode-existence.ts';
import type { JobNodeResult, LiveSubtreeRef, ReviewSelection } from '../api.ts';
import type { UndoBeforeImageStore } from '../before-image-store.ts';
import type { SequenceCounterCopier } from '../counters/counter-copier.ts';
import type { JobCheckpoint } from '../job-log.ts';
import { JobResultCollector } from '../job-report.ts';
import { prefetchBatches, isJobCancellation, type TransferJobRun } from '../run.ts';
import type { ZnodeRecordOrSkippedEntry } from '../source.ts';
import { toSkippedNodeMetadata, NodeReader, type NodeMetadataResult } from '../walk/node-reader.ts';
import type { ZnodeEntryPair } from '../walk/pairs.ts';
import { AncestorAclTracker } from './ancestor-acls.ts';
import { writeAtomically } from './atomic-write.ts';
import { writePlanAtomically } from './atomic-plan.ts';
import { CreateBatcher } from './create-batcher.ts';
import { CreatedZnodeJournalWriter } from './created-journal.ts';
import { DeleteBatcher } from './delete-batcher.ts';
import { createWritePipelineHooks } from './hooks.ts';
import { WritePipeline } from './pipeline.ts';
import type { WritePlanStep } from './plan.ts';
import type { PlannedDifferences } from './planned-differences.ts';
import type { ReadTargetZnodeFn } from './planner-options.ts';
import { TransferWritePlanner, type UncopiedNodeSummary } from './planner.ts';
import type { WriteRule } from './step.ts';
import type { NodeWriteStrategy } from './strategy.ts';
import { TemporaryAclTracker } from './temporary-acls.ts';
import { keepUnsavableZnodes } from './unsavable-znodes.ts';
import { UnmadeWriteTracker } from './unmade-writes.ts';
import type { WideningGuard } from './widening-guard.ts';

export interface ExecuteWritePlanOptions {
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
  /** Whether the job's plan fits in one transaction. */
  readonly isAtomic?: boolean;
  /** See `WritePlannerOptions.isSelection`. */
  readonly isSelection?: boolean;
  /** Set if the pairs lack the znodes that the job's plan has found identical. */
  readonly differences?: PlannedDifferences | undefined;
  /** Set if the writes delete the source of a move. */
  readonly isMoveSource?: boolean;
  readonly inspectResult?: (item: JobNodeResult) => JobNodeResult;
}

/**
 * Plans and executes the writes for a stream of source and target znode pairs. If the real job would stop with an
 * error, a dry run stops at the same znode with the same error.
 *
 * @returns For a dry run, a summary of the znodes that would not be copied to the target.
 * @throws UsageError Exists (for the policy `stop`), Unreachable or FileFailed; AuthFailedError; or CancelledError.
 */
export async function executeWritePlan(
  run: TransferJobRun,
  pairs: AsyncIterable<readonly ZnodeEntryPair[]>,
  options: ExecuteWritePlanOptions,
): Promise<UncopiedNodeSummary> {
  const { target, strategy, from, counters, selection } = options;
  const isArchived = run.deps.before?.isArchive === true;
  const endpoint = run.endpoint(target);
  const unmade = run.deps.before && new UnmadeWriteTracker(run.deps.before, target.path, from);
  const planner = await createPlanner(run, options, unmade?.store ?? null);
  const created = run.deps.before === null || isArchived ? null : new CreatedZnodeJournalWriter(run.deps.before);
  const temporary = new TemporaryAclTracker();
  if (from !== null) temporary.restore(target.path, from.at, from.postponed);
  const reports = createWritePipelineHooks({
    ...options,
    run,
    endpoint,
    root: target.path,
    planner,
    created,
    temporary,
  });
  const hooks = unmade?.observe(reports) ?? reports;
  const batcher = strategy.childrenFirst ? new DeleteBatcher(endpoint, run.control) : new CreateBatcher(endpoint);
  const pipeline = new WritePipeline(endpoint, hooks, batcher);

  try {
    const plan = planner.steps(isArchived ? limitLookahead(run, pairs) : pairs);
    const atomicDeps = { run, endpoint, hooks, root: target.path };
    if (selection?.atomic === true) await writeAtomically(atomicDeps, plan, selection);
    else if (options.isAtomic === true)
      await writePlanAtomically(atomicDeps, plan, (steps) =>
        pushAll(run, pipeline, steps, counters).then(() => pipeline.drain()),
      );
    else
      for await (const steps of prefetchBatches(plan)) {
        if (run.control.cancelled) await run.step();
        if (run.options.planning !== undefined) announceWarnings(run, target.path, steps);
        await pushAll(run, pipeline, steps, counters);
        created?.throwFailure();
      }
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
  return planner.missing;
}

async function createPlanner(
  run: TransferJobRun,
  options: ExecuteWritePlanOptions,
  before: UndoBeforeImageStore | null,
): Promise<TransferWritePlanner> {
  const { target, strategy, acls, from, counters } = options;
  const rules = run.options.isUndoable
    ? [...options.rules, keepUnsavableZnodes(run.hazards.below(target.path))]
    : options.rules;

  const endpoint = run.endpoint(target);
  // Only jobs that create znodes or copy ACLs need the session's ACL identities. The other jobs are the ones that
  // process children first.
  const session = strategy.childrenFirst ? { own: [], reported: null } : await endpoint.readIdentities();
  return new TransferWritePlanner(
    {
      root: target.path,
      client: await endpoint.client(),
      strategy,
      rules,
      acls,
      session,
      ...(counters?.aclOptions ?? { keepsCounters: false, keepsCreatedCounters: false }),
      ancestors: new AncestorAclTracker(new NodeReader(endpoint, true), target.path),
      widening: options.widening,
      juteMaxBuffer: endpoint.juteMaxBuffer,
      dryRun: run.options.dryRun,
      isSelection: options.isSelection,
      isMoveSource: options.isMoveSource,
      before,
      tools: run.deps.tools,
      log: run.log,
      look: createNodeRereader(run, target, strategy),
    },
    from?.postponed ?? [],
    from?.at ?? null,
  );
}

/**
 * After a crash, every write in an archive counts as made. A job with a rate limit therefore plans only a tenth of a
 * second of writes at a time.
 */
async function* limitLookahead(
  { options }: TransferJobRun,
  pairs: AsyncIterable<readonly ZnodeEntryPair[]>,
): AsyncGenerator<readonly ZnodeEntryPair[]> {
  const rate = options.nodesPerSecondMax ?? 0;
  const size = rate > 0 ? Math.ceil(rate / 10) : Infinity;
  for await (const batch of pairs) for (let at = 0; at < batch.length; at += size) yield batch.slice(at, at + size);
}

/** A job into an empty target may have no plan, so each batch names its hazards before it is written. */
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
