/**
 * The job that makes a target subtree match a source subtree. It is used to import, to copy, to restore, and to apply
 * selected differences.
 */

import { znodeExists } from '../../client/znode-existence.ts';
import { jobMessages } from '../../messages/jobs.ts';
import { UsageError } from '../../model/errors.ts';
import { haveCommonServer } from '../../model/server-address.ts';
import { getParentPath } from '../../model/znode-path.ts';
import { waitForBoth } from '../../tasks/pool.ts';
import type { SelectedTransferZnode, LiveSubtreeRef, SubtreeMapping, SubtreeRef, JobSpec } from '../api.ts';
import { assertArchiveTarget } from '../archive/archive-target.ts';
import { findKeptZnodes } from '../archive/undo-deletion.ts';
import { getResumedKeyLayout, warnAboutKeys } from '../config-files/job-rules.ts';
import { validateImport } from '../import-guards.ts';
import { SequenceCounterCopier } from '../counters/counter-copier.ts';
import type { CounterTally } from '../counters/counter-tally.ts';
import { watchExclusions, type ExclusionCheck } from '../exclusion-check.ts';
import type { JobCheckpoint } from '../job-log.ts';
import { selectMappedTargets } from '../mapped-subtrees.ts';
import { pickWriteOptions, policyAllowsRemoval } from '../options.ts';
import { toAbsolutePath } from '../../model/relative-path.ts';
import {
  createSelectionWalkFilter,
  filterSelectedEntries,
  openSubtreeForReading,
  type OpenedSubtree,
  type SubtreeReadOptions,
} from '../read-subtree.ts';
import { describeSubtreeOverlap, isSystemPath, throwIfSystemPath } from '../path-guards.ts';
import type { TransferJobRun } from '../run.ts';
import { mayBeSameEnsemble } from '../same-ensemble.ts';
import { isSkippedEntry } from '../source.ts';
import { excludeStrayFiles } from '../stray-files.ts';
import { LiveSubtreeWalker } from '../walk/live-walk.ts';
import { NodeReader } from '../walk/node-reader.ts';
import type { ZnodeEntryStream } from '../walk/pairs.ts';
import { createMissingParents, deleteCreatedParents } from '../write/create-parents.ts';
import { findOwnExportZxid, keepLaterChanges, rejectPossibleReverts } from '../write/later-changes.ts';
import { DifferenceRecorder, type PlannedDifferences } from '../write/planned-differences.ts';
import type { UncopiedNodeSummary } from '../write/planner.ts';
import { PrivateValueIndex } from '../write/private-values.ts';
import type { NodeWriteStrategy } from '../write/strategy.ts';
import { writeSubtree, type WriteMode, type WriteSubtreeOptions } from './write-subtree.ts';

/** Planning a file of this size for an empty target takes no noticeable time. */
const SMALL_FILE_ZNODES = 10_000;
const NONE_MISSING: UncopiedNodeSummary = { nodes: 0, first: null };

type PlanFn = (
  dryRun: TransferJobRun,
  pass: Pick<WriteSubtreeOptions, 'mode' | 'adaptStrategy' | 'recorder'>,
) => Promise<void>;
type CopySpec = Omit<Extract<JobSpec, { kind: 'write' }>, 'kind'> &
  Pick<WriteSubtreeOptions, 'adaptStrategy'> & { readonly kind: 'write' | 'move' };

interface CheckedPlan {
  /** Whether the job may write ACLs that nobody has stated. */
  readonly acceptsAcls: boolean;
  /** Set if the plan is complete and current. */
  readonly reusable?: { readonly differences: PlannedDifferences; readonly counters: CounterTally };
}

export async function runWriteJob(
  run: TransferJobRun,
  spec: Extract<JobSpec, { kind: 'write' }>,
  from: JobCheckpoint | null,
): Promise<void> {
  const removeExtra = spec.removeExtra && policyAllowsRemoval(spec.policy);
  await validateWriteTarget(run, spec.from, spec.to, removeExtra, spec);
  await copySubtree(run, { ...spec, removeExtra }, from);
  if (spec.from.kind === 'live') run.zxidAfter = await run.endpoint(spec.from).getSyncedZxid(spec.from.path);
}

/**
 * Checks that the job may write to the target. Also throws the errors of `TransferEnsembleConnection.prepare`.
 *
 * @throws UsageError SystemPath, IntoItself, or NoNode if the target's parent is missing.
 */
export async function validateWriteTarget(
  run: TransferJobRun,
  from: SubtreeRef,
  to: LiveSubtreeRef,
  removesNodes: boolean,
  {
    only = null,
    mappings,
    parents,
  }: Partial<Pick<Extract<JobSpec, { kind: 'write' }>, 'only' | 'mappings' | 'parents'>> = {},
): Promise<void> {
  const checkTarget = async (): Promise<void> => {
    throwIfSystemPath(await run.prepare(to, run.options.dryRun ? undefined : 'create2'), to.path);
    // The plan needs the identities later, and reports their error then.
    const identities = Promise.allSettled([run.endpoint(to).readIdentities()]);
    await waitForBoth(parents === true ? Promise.resolve() : assertParentExists(run, to), identities);
  };
  if (from.kind !== 'live' || from.source.asOfMs !== undefined) return checkTarget();
  await waitForBoth(checkTarget(), run.prepare(from));
  await assertNoOverlap(run, from, to, removesNodes, listRootPairs(only, mappings));
}

/** @throws UsageError IntoItself if the source and the target overlap, and may be in the same ensemble. */
async function assertNoOverlap(
  run: TransferJobRun,
  from: LiveSubtreeRef,
  to: LiveSubtreeRef,
  removesNodes: boolean,
  roots: readonly SubtreeMapping[],
): Promise<void> {
  const target = { endpoint: run.endpoint(to), client: await run.prepare(to), path: to.path };
  const source = { endpoint: run.endpoint(from), client: await run.prepare(from), path: from.path };
  const isSame =
    from.source === to.source ||
    (from.source.network === to.source.network && haveCommonServer(source.client.servers, target.client.servers));
  for (const root of roots) {
    const overlap = describeSubtreeOverlap(
      { ...source, path: toAbsolutePath(source.path, root.from) },
      { ...target, path: toAbsolutePath(target.path, root.to) },
      removesNodes,
    );
    if (overlap === null) continue;
    if (isSame) throw new UsageError('IntoItself', overlap);
    if (!(await mayBeSameEnsemble(source, target, removesNodes))) return;
    throw new UsageError('IntoItself', jobMessages.mayBeSameEnsemble({ overlap }));
  }
}

/**
 * Returns the subtrees that must not overlap. A selected subtree is checked only against its own target, so it may be
 * copied to another path below the source root. A mapped subtree can also lie in the target of another one.
 */
function listRootPairs(
  only: readonly SelectedTransferZnode[] | null,
  mappings: readonly SubtreeMapping[] | undefined,
): readonly SubtreeMapping[] {
  if (mappings !== undefined) return mappings.flatMap(({ from }) => mappings.map(({ to }) => ({ from, to })));
  const roots = only?.filter(({ ifMissing }) => ifMissing !== true).map(({ path }) => path) ?? [''];
  return roots.map((path) => ({ from: path, to: path }));
}

async function assertParentExists(run: TransferJobRun, to: LiveSubtreeRef): Promise<void> {
  const parent = getParentPath(to.path);
  if (parent === null) return;
  if (await run.endpoint(to).read((client) => znodeExists(client, parent))) return;
  throw new UsageError(
    'NoNode',
    `the parent of the target, ${parent}, does not exist (NoNode). Create the parent first`,
    {
      key: 'reason.noParent',
      params: { path: parent },
    },
  );
}

async function hasDeletableChild(run: TransferJobRun, to: LiveSubtreeRef): Promise<boolean> {
  const options = { data: false, acl: false, ephemerals: false, kinds: null, since: null };
  const scope = { within: null, descends: (path: string) => path === '', isExcluded: run.exclusions.has };
  for await (const batch of new LiveSubtreeWalker(run.endpoint(to), to.path, { ...options, ...scope }).read(null))
    if (batch.some((entry) => entry.path !== '' && !isSkippedEntry(entry))) return true;
  return false;
}

async function listChildNames(run: TransferJobRun, to: LiveSubtreeRef): Promise<string[]> {
  const client = await run.prepare(to);
  const listed = await new NodeReader(run.endpoint(to), false).readChildren(to.path);
  if (listed.absent !== null) return [];
  const names = Array.from({ length: listed.names.count }, (_, index) => listed.names.at(index));
  return names.filter((name) => !isSystemPath(client, toAbsolutePath(to.path, name)) && !run.exclusions.has(name));
}

/**
 * Copies the znodes and then handles their sequence counters.
 *
 * @returns The number of counters that could not be advanced, and for a dry run the znodes that would not be copied.
 */
export async function copySubtree(
  run: TransferJobRun,
  spec: CopySpec,
  checkpoint: JobCheckpoint | null,
): Promise<{ readonly missing: UncopiedNodeSummary; readonly counterFailures: number }> {
  const { from, to, mappings } = spec;
  const only = mappings === undefined ? spec.only : selectMappedTargets(mappings);
  const scope = { within: createSelectionWalkFilter(only), mappings };
  const { acl, ephemerals } = run.options;
  const keyLayout = checkpoint === null ? undefined : getResumedKeyLayout(run);
  const parts = { data: true, acl, ephemerals, includesCreated: true, counterpart: to, keyLayout };
  const opened = await openSubtreeForReading(run, from, { ...parts, ...scope, needsRoot: true });
  const isWholeJob = only === null && checkpoint === null && typeof spec.review !== 'object';
  const deletes = spec.removeExtra || spec.trimLists === true;
  const sides = [
    { side: from, opened },
    { side: to, isListed: deletes },
  ];
  const exclusions = isWholeJob ? await watchExclusions(run, sides) : null;
  await validateSource(run, opened, { ...spec, only });
  if (checkpoint === null) await warnAboutKeys(run, opened, only, to.path, spec);
  const exportZxid =
    from.kind === 'file' && spec.policy === 'unchanged' ? await findOwnExportZxid(run, opened, from.below, to) : null;
  const counters = new SequenceCounterCopier(run, from, to, spec.keepCounters === true);
  // A selection and a change archive cover only a part of the target, so the job's counts do not reveal its size.
  const seesPart = only !== null || opened.file?.metadata.changes !== undefined;
  const targetNodes = spec.removeExtra && seesPart ? await run.countSubtree(to) : null;
  // Without `acl`, the user has chosen the ACL of new znodes. A review has already checked those that it listed.
  const checksValues = acl && (typeof spec.review !== 'object' || spec.review.createsAfter !== null);
  const privateValues = checksValues ? new PrivateValueIndex(run, opened.source, to, deletes && !seesPart) : null;
  const isIgnored = spec.isUndo && opened.file?.metadata.deletion ? await findKeptZnodes(opened.file) : undefined;
  const options = { ...spec, only, from: checkpoint, privateValues, isIgnored };
  // Only a move has its own `adaptStrategy`, and its source is never a file.
  if (exportZxid !== null) options.adaptStrategy = (strategy) => keepLaterChanges(strategy, exportZxid);
  const measureTarget = (pass: TransferJobRun): void => {
    if (spec.removeExtra && pass.report.counts.remove > 0)
      pass.targetNodes = (targetNodes ?? countComparedZnodes(pass)) - 1;
  };
  const plan: PlanFn = async (dryRun, pass) => {
    const predicted = new SequenceCounterCopier(dryRun, from, to, counters.keeps);
    // A dry run must not make the postponed writes of the interrupted run.
    const rest = checkpoint && { ...checkpoint, postponed: [] };
    await writeSubtree(dryRun, opened, { ...options, from: rest, counters: predicted, ...pass });
    // After a checkpoint, the plan covers only a part of the target, and the first run has confirmed the deletions.
    if (checkpoint === null) measureTarget(dryRun);
  };
  const lacksVersions = opened.file !== undefined && opened.file.metadata.format !== 'zooscope';
  if (spec.policy === 'unchanged' && lacksVersions && !run.resumed && typeof spec.review !== 'object')
    await rejectDifferences(run, spec, plan);
  const isCopied = checkpoint?.phase === 'counters';
  const checked = isCopied ? null : await checkPlan(run, opened, to, plan, exclusions);
  const keepsCreated = keepsCreatedCounters(spec, opened);
  if (keepsCreated) await counters.keepCreatedCounters();
  // A job that advances counters must see every znode itself. A resumed job's plan does not know its earlier writes.
  const reused = keepsCreated || counters.keeps || run.resumed ? undefined : checked?.reusable;
  if (spec.parents === true) await createMissingParents(run, to);
  run.begin('running', only === null ? opened.nodesTotal : null, checkpoint?.nodes ?? 0);
  const mode = chooseMode(run, spec, checked?.acceptsAcls === true);
  const write = () => writeSubtree(run, opened, { ...options, counters, mode, differences: reused?.differences });
  const missing = isCopied ? NONE_MISSING : await finishAfter(write(), run.options.dryRun ? exclusions : null);
  if (reused !== undefined) run.counters = reused.counters;
  measureTarget(run);
  // A review does not list the parents, so it keeps them.
  if (spec.removeExtra && only === null && spec.review === undefined)
    await deleteCreatedParents(run, to, opened.file?.metadata.createdParents ?? []);
  if (counters.needsSecondPass)
    await counters.synchronize(filterSelectedEntries(await readNamesAgain(run, from, opened, scope), only));
  await counters.advanceCreatedCounters();
  return { missing, counterFailures: counters.failures };
}

/** A file can be streamed again without a second validation, and a live source is opened again without its data. */
async function readNamesAgain(
  run: TransferJobRun,
  from: CopySpec['from'],
  opened: OpenedSubtree,
  scope: Pick<SubtreeReadOptions, 'within' | 'mappings'>,
): Promise<ZnodeEntryStream> {
  const names = { data: false, acl: false, ephemerals: false, needsRoot: false };
  const { source } = from.kind === 'file' ? opened : await openSubtreeForReading(run, from, { ...names, ...scope });
  return source.read(null);
}

/** The undo of a move is an import of its archive. */
const keepsCreatedCounters = ({ kind, keepCounters }: CopySpec, { file }: OpenedSubtree): boolean =>
  keepCounters === undefined && (kind === 'move' || file?.metadata.changes === 'move');

function chooseMode({ options, deps }: TransferJobRun, { review }: CopySpec, acceptsAcls: boolean): WriteMode {
  if (review !== undefined) return review === 'list' ? { kind: 'review' } : { kind: 'reviewed', selection: review };
  return { kind: options.dryRun && deps.planCheck !== undefined ? 'preview' : 'write', acceptsAcls };
}

const isConflict = (error: unknown): boolean => error instanceof UsageError && error.code === 'Exists';

/** Checks the exclusions against the paths that a dry run has read. */
async function finishAfter<T>(pass: Promise<T>, exclusions: ExclusionCheck | null): Promise<T> {
  const result = await pass.catch(async (error: unknown) => {
    if (isConflict(error)) await exclusions?.finish(false);
    throw error;
  });
  await exclusions?.finish(true);
  return result;
}

async function validateSource(run: TransferJobRun, opened: OpenedSubtree, spec: CopySpec): Promise<void> {
  const { from, to, only, review } = spec;
  await excludeStrayFiles(run, opened, [from, to], review !== undefined);
  if (from.kind !== 'file' || opened.file === undefined) return;
  const { targets } = opened.file.metadata;
  // With a selection, the user has chosen each znode to write or delete.
  if (only === null)
    await validateImport(opened.file, {
      below: from.below,
      chroot: (await run.prepare(to)).chroot,
      target: to.path,
      ...pickWriteOptions(spec),
      isReviewed: review !== undefined,
      listTargetChildren: () => listChildNames(run, to),
      hasDeletableChild: () => hasDeletableChild(run, to),
    });
  // The other policies never change an existing znode, so they may recreate archived znodes anywhere.
  if (targets !== undefined && policyAllowsRemoval(spec.policy))
    await assertArchiveTarget(run, targets, from.below, to);
}

async function isTargetEmpty(run: TransferJobRun, to: LiveSubtreeRef): Promise<boolean> {
  const head = await new NodeReader(run.endpoint(to), false).readMetadata(to.path);
  if (head.absent !== null) return head.absent === 'vanished';
  const { numChildren } = head.stat;
  // The root of an empty ensemble has /zookeeper.
  return numChildren === 0 || (to.path === '/' && numChildren === 1 && (await listChildNames(run, to)).length === 0);
}

async function rejectDifferences(run: TransferJobRun, spec: CopySpec, plan: PlanFn): Promise<void> {
  if (await isTargetEmpty(run, spec.to)) return;
  const adaptStrategy = (strategy: NodeWriteStrategy) => rejectPossibleReverts(strategy, spec.to.path);
  // Only the planner knows whether an extra znode stays for its descendants.
  let deletes = false;
  const dryRun = run.createDryRun((items) => {
    deletes ||= items.some(
      ({ action, plannedAction = action, reason }) => plannedAction === 'remove' || reason === 'writesFailed',
    );
  }, true);
  await plan(dryRun, { mode: chooseMode(run, spec, true), adaptStrategy });
  dryRun.report.flush();
  if (deletes) throw new UsageError('BadOptions', jobMessages.importWithoutVersions());
}

/** Plans the whole job for `deps.planCheck`. */
async function checkPlan(
  run: TransferJobRun,
  { file, nodesTotal }: OpenedSubtree,
  to: LiveSubtreeRef,
  plan: PlanFn,
  exclusions: ExclusionCheck | null,
): Promise<CheckedPlan> {
  const check = run.deps.planCheck;
  const unplanned = { acceptsAcls: check?.acceptsAcls ?? true };
  if (run.options.dryRun) return unplanned;
  const isEmpty = check !== undefined && (await isTargetEmpty(run, to));
  const isQuick = file === undefined ? nodesTotal === 1 : file.nodes <= SMALL_FILE_ZNODES;
  if (check === undefined || (isEmpty && !check.asks && !check.isRequired && !isQuick)) {
    await exclusions?.finish(false);
    return unplanned;
  }
  run.begin('checking', nodesTotal);
  const readsEnsemble = !isEmpty || file === undefined;
  const recorder = new DifferenceRecorder(to.path);
  const dryRun = run.createDryRun((items) => {
    recorder.addResults(items);
    check.onItems(items);
  }, readsEnsemble);
  const mode = { kind: 'plan', acceptsAcls: check.acceptsAcls || check.asks } as const;
  const isComplete = await finishAfter(plan(dryRun, { mode, recorder }), exclusions).then(
    () => true,
    (error: unknown) => {
      // Released scripts rely on the writes before the conflict, at which the real job stops too.
      if (!isConflict(error) || check.asks) throw error;
      return false;
    },
  );
  const { report, warnings, targetNodes, counters } = dryRun;
  report.flush();
  const acceptsAcls = (await check.confirm({ counts: report.counts, warnings, targetNodes })) || check.acceptsAcls;
  const differences = isComplete && check.hasWaitedForUser !== true ? recorder.finish() : null;
  return differences === null ? { acceptsAcls } : { acceptsAcls, reusable: { differences, counters } };
}

/** Counts the target's znodes, without those that no job deletes, such as ephemeral and excluded ones. */
function countComparedZnodes({ report: { counts, leftOut } }: TransferJobRun): number {
  const { hasChildren = 0, writesFailed = 0 } = leftOut;
  const skippedByRule = Object.values(leftOut).reduce((sum, nodes) => sum + nodes, 0) - hasChildren - writesFailed;
  return counts.same + counts.change + counts.remove + counts.leave - skippedByRule;
}
