/**
 * The job that makes a target subtree match a source subtree. It is used to import, to copy, to restore, and to apply
 * selected differences.
 */

import { znodeExists } from '../../client/znode-existence.ts';
import { jobMessages } from '../../messages/jobs.ts';
import { hasMaskedDigest } from '../../model/acl.ts';
import { UsageError } from '../../model/errors.ts';
import { haveCommonServer } from '../../model/server-address.ts';
import { getParentPath } from '../../model/znode-path.ts';
import { waitForBoth } from '../../tasks/pool.ts';
import type {
  ReviewSelection,
  SelectedTransferZnode,
  LiveSubtreeRef,
  SubtreeMapping,
  SubtreeRef,
  JobSpec,
} from '../api.ts';
import { assertArchiveTarget } from '../archive/archive-target.ts';
import { createRestoreStrategy } from '../archive/strategies.ts';
import { ignoreFormatLosses, validateImport } from '../import-guards.ts';
import { SequenceCounterCopier } from '../counters/counter-copier.ts';
import type { JobCheckpoint } from '../job-log.ts';
import { selectMappedTargets } from '../mapped-subtrees.ts';
import { markOmittedZnodes } from '../omitted-znodes.ts';
import { pickWriteOptions, policyAllowsRemoval, type WriteOptions } from '../options.ts';
import { isInRelativeSubtree, toAbsolutePath } from '../../model/relative-path.ts';
import {
  createSelectionWalkFilter,
  filterSelectedEntries,
  openSubtreeForReading,
  type OpenedSubtree,
} from '../read-subtree.ts';
import { describeSubtreeOverlap, isSystemPath, throwIfSystemPath } from '../path-guards.ts';
import type { TransferJobRun } from '../run.ts';
import { mayBeSameEnsemble } from '../same-ensemble.ts';
import { isSkippedEntry, replaceNullData, type ZnodeRecordOrSkippedEntry } from '../source.ts';
import { excludeStrayFiles } from '../stray-files.ts';
import { LiveSubtreeWalker } from '../walk/live-walk.ts';
import { NodeReader } from '../walk/node-reader.ts';
import { DestinationZnodeLookup } from '../walk/target-lookup.ts';
import { pairZnodeEntriesByPath, type ZnodeEntryPair } from '../walk/pairs.ts';
import { createMissingParents } from '../write/create-parents.ts';
import { createNodeRereader, executeWritePlan } from '../write/execute-plan.ts';
import { findOwnExportZxid, keepLaterChanges } from '../write/later-changes.ts';
import type { UncopiedNodeSummary } from '../write/planner.ts';
import { describeWritesForReview, limitToReviewedWrites } from '../write/review.ts';
import { mayDeleteMostOfTarget } from '../write/screen-deletions.ts';
import { createCopyStrategy, type NodeWriteStrategy } from '../write/strategy.ts';

export async function runWriteJob(
  run: TransferJobRun,
  spec: Extract<JobSpec, { kind: 'write' }>,
  from: JobCheckpoint | null,
): Promise<void> {
  const removeExtra = spec.removeExtra && policyAllowsRemoval(spec.policy);
  await validateWriteTarget(run, spec.from, spec.to, removeExtra, spec);
  const isScreened = spec.screensDeletions === true && run.options.dryRun && spec.only === null;
  if (isScreened && !(await mayDeleteMostOfTarget(run, spec.from, spec.to))) return;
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
  spec: Omit<Extract<JobSpec, { kind: 'write' }>, 'kind'> & Pick<WriteSubtreeOptions, 'adaptStrategy'>,
  checkpoint: JobCheckpoint | null,
): Promise<{ readonly missing: UncopiedNodeSummary; readonly counterFailures: number }> {
  const { from, to, mappings } = spec;
  const only = mappings === undefined ? spec.only : selectMappedTargets(mappings);
  const scope = { within: createSelectionWalkFilter(only), mappings };
  const { acl, ephemerals } = run.options;
  const parts = { data: true, acl, ephemerals, includesCreated: true };
  const opened = await openSubtreeForReading(run, from, { ...parts, ...scope, needsRoot: true });
  await excludeStrayFiles(run, opened, [from, to], spec.review !== undefined);
  // With a selection, the user has chosen each znode to write or delete.
  if (from.kind === 'file' && opened.file !== undefined && only === null) {
    const { chroot } = await run.prepare(to);
    await validateImport(opened.file, {
      below: from.below,
      chroot,
      target: to.path,
      ...pickWriteOptions(spec),
      isReviewed: spec.review !== undefined,
      listTargetChildren: () => listChildNames(run, to),
      hasDeletableChild: () => hasDeletableChild(run, to),
    });
  }
  const targets = opened.file?.metadata.targets;
  // The other policies never change an existing znode, so they may recreate archived znodes anywhere.
  if (from.kind === 'file' && targets !== undefined && policyAllowsRemoval(spec.policy))
    await assertArchiveTarget(run, targets, from.below, to);
  const exportZxid =
    from.kind === 'file' && spec.policy === 'unchanged' ? await findOwnExportZxid(run, opened, from.below, to) : null;
  const counters = new SequenceCounterCopier(run, from, to, spec.keepCounters === true);
  if (spec.parents === true) await createMissingParents(run, to);
  // A selection and a change archive cover only a part of the target, so the job's counts do not reveal its size.
  const seesPart = only !== null || opened.file?.metadata.changes !== undefined;
  const targetNodes = spec.removeExtra && seesPart ? await run.countSubtree(to) : null;
  run.begin('running', only === null ? opened.nodesTotal : null, checkpoint?.nodes ?? 0);
  const missing =
    checkpoint?.phase === 'counters'
      ? { nodes: 0, first: null }
      : await writeSubtree(run, opened, { ...spec, only, from: checkpoint, counters, exportZxid });
  if (spec.removeExtra && run.report.counts.remove > 0) run.targetNodes = (targetNodes ?? countComparedZnodes(run)) - 1;
  if (counters.needsSecondPass) {
    const options = { data: false, acl: false, ephemerals: false, needsRoot: false };
    // A file can be streamed again without a second validation, but a live source can be read only once.
    const { source } = from.kind === 'file' ? opened : await openSubtreeForReading(run, from, { ...options, ...scope });
    await counters.synchronize(filterSelectedEntries(source.read(null), only));
  }
  return { missing, counterFailures: counters.failures };
}

/** Counts the target's znodes, without those that no job deletes, such as ephemeral and excluded ones. */
function countComparedZnodes({ report: { counts, leftOut } }: TransferJobRun): number {
  const skippedByRule = Object.values(leftOut).reduce((sum, nodes) => sum + nodes, 0) - (leftOut['hasChildren'] ?? 0);
  return counts.same + counts.change + counts.remove + counts.leave - skippedByRule;
}

interface WriteSubtreeOptions extends WriteOptions {
  readonly to: LiveSubtreeRef;
  readonly only: readonly SelectedTransferZnode[] | null;
  readonly from: JobCheckpoint | null;
  readonly counters: SequenceCounterCopier;
  /** The zxid after which other clients' deletions and creations are kept. */
  readonly exportZxid: bigint | null;
  readonly review?: 'list' | ReviewSelection | undefined;
  readonly adaptStrategy?: (strategy: NodeWriteStrategy) => NodeWriteStrategy;
}

/**
 * Writes the source subtree to the target.
 *
 * @returns For a dry run, a summary of the znodes that a real run would not copy to the target.
 */
async function writeSubtree(
  run: TransferJobRun,
  { source, file, incompleteParents }: OpenedSubtree,
  options: WriteSubtreeOptions,
): Promise<UncopiedNodeSummary> {
  const { to, policy, removeExtra, only, from, counters, review } = options;
  const acl = run.options.acl && source.acls;
  const rules = { policy, acl, removeExtra, kinds: false, isOwnChange: run.log.isOwnChange.bind(run.log) };
  const entries = filterSelectedEntries(
    countChanged(run, adaptEntriesToTargetStorage(run, to, source.read(from?.at ?? null))),
    only,
  );
  // A change archive names the znodes to delete, so the rest of the target is never read.
  const isRestore = file?.metadata.changes !== undefined;
  // Undo needs the ACL of each deleted znode, and a preview must say if it is hidden, even if ACLs are not copied.
  const readsAcl = acl || (removeExtra && (run.deps.before !== null || run.options.dryRun));
  const pairs =
    removeExtra && !isRestore
      ? pairWithWholeTarget(run, entries, options, readsAcl)
      : new DestinationZnodeLookup(run.endpoint(to), to.path, { acl: readsAcl, data: true }).pairs(entries);
  let strategy = isRestore
    ? createRestoreStrategy(rules, run.deps.tools)
    : ignoreFormatLosses(createCopyStrategy(rules), only === null ? file?.metadata.format : undefined);
  if (options.exportZxid !== null) strategy = keepLaterChanges(strategy, options.exportZxid);
  strategy = options.adaptStrategy?.(strategy) ?? strategy;
  const selection = review === 'list' ? undefined : review;
  const tokenRules = { tools: run.deps.tools, knowsKinds: source.kinds };
  if (review === 'list')
    strategy = describeWritesForReview(strategy, tokenRules, (await run.prepare(to)).chroot + to.path);
  if (selection !== undefined) strategy = limitToReviewedWrites(strategy, tokenRules, selection, rules.isOwnChange);
  const marked = markOmittedZnodes(counters.observe(pairs), 'a', incompleteParents);
  return executeWritePlan(run, marked, { target: to, strategy, acls: acl, from, counters, selection });
}

/**
 * Replaces null data with empty data if the target cannot store null. For a live target, call `run.prepare(target)`
 * first.
 */
export function adaptEntriesToTargetStorage(
  run: TransferJobRun,
  target: SubtreeRef,
  batches: AsyncIterable<readonly ZnodeRecordOrSkippedEntry[]>,
): AsyncIterable<readonly ZnodeRecordOrSkippedEntry[]> {
  const storesNull = target.kind !== 'live' || run.endpoint(target).capabilities.storesNullData;
  return storesNull ? batches : replaceNullData(batches);
}

const isUnreadable = ({ b }: ZnodeEntryPair): boolean => b !== null && isSkippedEntry(b) && b.left === 'unreadable';

/**
 * Pairs the source entries with all znodes of the target subtree. This also finds the znodes that exist only in the
 * target and must be deleted.
 */
async function* pairWithWholeTarget(
  run: TransferJobRun,
  entries: AsyncIterable<readonly ZnodeRecordOrSkippedEntry[]>,
  { to, only, from }: WriteSubtreeOptions,
  acl: boolean,
): AsyncGenerator<readonly ZnodeEntryPair[]> {
  const options = {
    acl,
    data: true,
    ephemerals: false,
    within: createSelectionWalkFilter(only),
    isExcluded: run.exclusions.has,
    kinds: null,
    since: null,
  };
  const walk = new LiveSubtreeWalker(run.endpoint(to), to.path, options);
  const existing = filterSelectedEntries(dropVanished(walk.read(from?.at ?? null)), only);
  const readZnode = createNodeRereader(run, to, options);
  let unreadable: string | null = null;
  // The walk cannot list the descendants of an unreadable znode, but they may exist and be readable.
  const completePair = async (pair: ZnodeEntryPair): Promise<ZnodeEntryPair> => {
    const { path, b } = pair;
    if (b !== null) unreadable = isUnreadable(pair) ? path : null;
    if (b !== null || unreadable === null || !isInRelativeSubtree(path, unreadable)) return pair;
    return { ...pair, b: await readZnode(toAbsolutePath(to.path, path), path, true) };
  };
  for await (const batch of pairZnodeEntriesByPath(entries, existing)) {
    const isComplete = unreadable === null && !batch.some(isUnreadable);
    yield isComplete ? batch : await run.endpoint(to).scheduler.map(batch, undefined, completePair);
  }
}

/**
 * Removes the entries of target znodes that turned out not to exist, including a missing root. Without an entry, the
 * job treats such a znode as missing and creates it.
 */
async function* dropVanished(
  batches: AsyncIterable<readonly ZnodeRecordOrSkippedEntry[]>,
): AsyncGenerator<readonly ZnodeRecordOrSkippedEntry[]> {
  for await (const batch of batches) {
    const entries = batch.filter((entry) => !isSkippedEntry(entry) || entry.left !== 'vanished');
    if (entries.length > 0) yield entries;
  }
}

async function* countChanged(
  run: TransferJobRun,
  batches: AsyncIterable<readonly ZnodeRecordOrSkippedEntry[]>,
): AsyncGenerator<readonly ZnodeRecordOrSkippedEntry[]> {
  for await (const batch of batches) {
    for (const entry of batch) if ('changed' in entry && entry.changed) run.report.changed++;
    yield batch.map(markMasked);
  }
}

/**
 * Sets `aclMasked` if the ACL has a masked digest (`user:x`). Exports from other programs can contain masked digests,
 * but never have this flag.
 */
function markMasked(entry: ZnodeRecordOrSkippedEntry): ZnodeRecordOrSkippedEntry {
  if (isSkippedEntry(entry) || entry.acl === null || entry.aclMasked || !hasMaskedDigest(entry.acl)) return entry;
  return { ...entry, aclMasked: true };
}
