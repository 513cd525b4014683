/** Pairs a source with its target, and plans and makes the writes. Dry runs, reviews and real jobs all use it. */

import type { SessionIdentities } from '../../model/acl-rights.ts';
import { hasMaskedDigest, type Acl } from '../../model/acl.ts';
import { isInRelativeSubtree, toAbsolutePath } from '../../model/relative-path.ts';
import { getParentPath } from '../../model/znode-path.ts';
import type { JobOptions, LiveSubtreeRef, ReviewSelection, SelectedTransferZnode, SubtreeRef } from '../api.ts';
import { createRestoreStrategy } from '../archive/strategies.ts';
import { isConfigFormat } from '../../model/config-formats.ts';
import {
  ignoreConfigFileLosses,
  markLeftoverItems,
  selectKeysAndLeftovers,
  stopAtLeftoverItems,
} from '../config-files/job-rules.ts';
import type { SequenceCounterCopier } from '../counters/counter-copier.ts';
import { guardUnstatedData, ignoreFormatLosses } from '../import-guards.ts';
import type { JobCheckpoint } from '../job-log.ts';
import { markOmittedZnodes } from '../omitted-znodes.ts';
import { policyAllowsRemoval, type WriteOptions } from '../options.ts';
import { createSelectionWalkFilter, filterSelectedEntries, type OpenedSubtree } from '../read-subtree.ts';
import type { TransferJobRun } from '../run.ts';
import { asNodeRecord, isSkippedEntry, replaceNullData, type ZnodeRecordOrSkippedEntry } from '../source.ts';
import { LiveSubtreeWalker, type LiveWalkOptions } from '../walk/live-walk.ts';
import { NodeReader } from '../walk/node-reader.ts';
import { pairZnodeEntriesByPath, type ZnodeEntryPair, type ZnodePairStream } from '../walk/pairs.ts';
import { DestinationZnodeLookup } from '../walk/target-lookup.ts';
import { probeDenial } from '../write/denial-probe.ts';
import { DeniedWritePredictor } from '../write/denied-writes.ts';
import { createNodeRereader, executeWritePlan } from '../write/execute-plan.ts';
import { ExtraZnodeQueue, keepExtraZnodes } from '../write/extra-znodes.ts';
import type { WritePassHooks } from '../write/extensions.ts';
import { guardInheritedAcls, guardOpenAcls } from '../write/ignored-acls.ts';
import type { PartialCopies } from '../write/partial-copies.ts';
import type { DifferenceRecorder, PlannedDifferences } from '../write/planned-differences.ts';
import type { UncopiedNodeSummary } from '../write/planner.ts';
import type { PrivateValueIndex } from '../write/private-values.ts';
import { describeWritesForReview, limitToReviewedWrites, measureWrites } from '../write/review.ts';
import type { ReviewedValues } from '../write/reviewed-values.ts';
import { createCopyStrategy, type NodeWriteStrategy } from '../write/strategy.ts';
import { guardTableVersions } from '../write/table-versions.ts';
import { guardUnstatedAcls } from '../write/unstated-acls.ts';
import { guardUnwritableTargets } from '../write/unwritable-targets.ts';
import type { ValueChecks } from '../write/value-guards.ts';
import { WideningGuard } from '../write/widening-guard.ts';

/**
 * The purpose of a pass.
 * - write: a job that sends its writes, or a dry run that leaves permissions to the server.
 * - atomic: a job whose plan fits in one transaction.
 * - plan, preview: a command's check before it writes, and its `--dry-run`. Both predict forbidden writes.
 * - review: lists the writes for the user. Without `planning` it predicts nothing, because skipACL allows every write.
 * - reviewed: makes the writes that the user has selected.
 */
export type WriteMode =
  | { readonly kind: 'write' | 'atomic' | 'plan' | 'preview' | 'review' }
  | { readonly kind: 'reviewed'; readonly selection: ReviewSelection };

export interface WriteSubtreeOptions extends WriteOptions {
  readonly to: LiveSubtreeRef;
  readonly only: readonly SelectedTransferZnode[] | null;
  /** The part of the target in which extra znodes are deleted. The default is `only`. */
  readonly removalScope?: readonly SelectedTransferZnode[];
  readonly from: JobCheckpoint | null;
  readonly counters: SequenceCounterCopier;
  readonly privateValues: PrivateValueIndex | null;
  readonly partialCopies?: PartialCopies | undefined;
  readonly valueChecks: ValueChecks | null;
  readonly reviewedValues?: ReviewedValues | undefined;
  /** See `WriteExtension`. */
  readonly beginPass: (run: TransferJobRun) => Required<WritePassHooks>;
  readonly mode: WriteMode;
  /** Set if the pass must not widen access. See `WideningGuard`. */
  readonly readSourceParentLimit?: ((path: string) => Promise<number>) | undefined;
  readonly adaptStrategy?: (strategy: NodeWriteStrategy) => NodeWriteStrategy;
  /** Called before the pass that writes, which follows the plan and its questions. */
  readonly beforeWrites?: (() => Promise<void>) | undefined;
  /** Set for a plan that lists its differences. */
  readonly recorder?: DifferenceRecorder | undefined;
  /** Limits the pass to those differences. The plan has then also predicted the sequence counters. */
  readonly differences?: PlannedDifferences | undefined;
}

type PassOptions = WriteSubtreeOptions & { readonly hooks: Required<WritePassHooks> };

/** @returns For a dry run, a summary of the znodes that a real run would not copy to the target. */
export async function writeSubtree(
  run: TransferJobRun,
  opened: OpenedSubtree,
  options: WriteSubtreeOptions,
): Promise<UncopiedNodeSummary> {
  const { to, trimLists, removeExtra, readSourceParentLimit } = options;
  const { dryRun } = run.options;
  if (!dryRun) await options.beforeWrites?.();

  if (options.only === null && (opened.incompleteParents?.paths.size ?? 0) > 0)
    run.report.warnOnce('lacksUnreadable', to.path);

  const session = await run.endpoint(to).readIdentities();
  const raise = run.hazards.below(to.path);
  const widening = readSourceParentLimit && new WideningGuard({ raise, session, readSourceParentLimit });

  const keys = trimLists && !removeExtra ? opened.keys : undefined;
  const trimming = keys && { removeExtra: true, removalScope: selectKeysAndLeftovers(keys) };
  const hooks = options.beginPass(run);
  const uncopied = await writePasses(run, opened, { ...options, ...trimming, hooks }, session, widening);
  await hooks.finish();
  return uncopied;
}

/** Returns null if the pass leaves permissions to the server. */
function createDenialPredictor(
  run: TransferJobRun,
  { to, mode, policy }: WriteSubtreeOptions,
  session: SessionIdentities,
  copiesAcls: boolean,
): DeniedWritePredictor | null {
  const planning = getPlanning(run, mode);
  if (planning === undefined || run.options.savedPlan === 'saving') return null;

  return new DeniedWritePredictor({
    session,
    copiesAcls,
    overwrites: policyAllowsRemoval(policy),
    isPreview: planning === 'preview',
    isDenied: run.options.isTargetReadOnly
      ? undefined
      : (path, permission) => probeDenial(run.endpoint(to), toAbsolutePath(to.path, path), permission),
  });
}

/** Creates and updates znodes in a first pass, and deletes the extra ones in a second. */
async function writePasses(
  run: TransferJobRun,
  opened: OpenedSubtree,
  options: PassOptions,
  session: SessionIdentities,
  widening: WideningGuard | undefined,
): Promise<UncopiedNodeSummary> {
  const { to, from, counters, mode, privateValues, differences } = options;
  const acls = run.options.acl && opened.source.acls;
  const predictor = createDenialPredictor(run, options, session, acls);
  const unguarded = await createStrategy(run, opened, options, session);
  const unpredicted = widening?.adapt(unguarded) ?? unguarded;
  const strategy = predictor?.adapt(unpredicted) ?? unpredicted;
  const selection = mode.kind === 'reviewed' ? mode.selection : undefined;
  const isAtomic = mode.kind === 'atomic';
  const plan = {
    target: to,
    strategy,
    acls,
    from,
    counters,
    selection,
    isAtomic,
    isSelection: options.only !== null,
    inspectResult: options.hooks.inspectResult,
  };
  const readAgain = (after: string | null) => readPairs(run, opened, options, after, null);
  const predict = (pairs: ZnodePairStream) => predictor?.observe(pairs, () => readParentAcl(run, to)) ?? pairs;
  const readFirstPass = (): ZnodePairStream => {
    const read =
      differences?.read((after, within) => readPairs(run, opened, options, after, within)) ??
      readPairs(run, opened, options, from?.at ?? null, null, (pairs) => counters.observe(pairs));
    const checked = options.valueChecks?.observe(run, read) ?? read;
    const pairs = countChanged(run, privateValues?.observe(checked, readAgain) ?? checked);
    return predict(options.recorder?.observe(pairs) ?? pairs);
  };
  const executeFirstPass = async (pairs: ZnodePairStream, start: JobCheckpoint | null) => {
    const uncopied = await executeWritePlan(run, pairs, { ...plan, from: start, differences, widening });
    differences?.reportBefore(run, null);
    return uncopied;
  };
  // A review lists every deletion for the user to select, and a multi makes all of its writes or none.
  if (!options.removeExtra || mode.kind === 'review' || selection?.atomic === true || isAtomic)
    return executeFirstPass(readFirstPass(), from);

  const extras = new ExtraZnodeQueue(session, acls, from !== null);
  const removal = from?.phase === 'removing' ? from : null;
  // A stored checkpoint can include deletions. The second pass finds them again.
  const writing = from && { ...from, postponed: from.postponed.filter(({ act }) => act !== 'remove') };
  const missing =
    removal === null ? await executeFirstPass(extras.holdBack(readFirstPass()), writing) : { nodes: 0, first: null };
  if (extras.isEmpty) return missing;
  const { aclNotStated = 0, exposesValue = 0 } = run.report.leftOut;
  // A plan that will refuse the job also lists the deletions, because they follow once the user has removed the cause.
  const keepsGoing = !run.options.dryRun || run.hazards.accepts('writeFails');
  const hasFailed = keepsGoing && removal === null && run.report.counts.fail + aclNotStated + exposesValue > 0;
  if (!hasFailed) run.phase = 'removing';
  if (!hasFailed && removal === null) run.checkpoint(null, [], null);
  const pairs = extras.release(() => predict(readAgain(removal?.at ?? null)), removal);
  await executeWritePlan(run, pairs, {
    ...plan,
    from: removal,
    ...(hasFailed && { strategy: keepExtraZnodes(unpredicted) }),
  });
  return missing;
}

/** Returns undefined if the pass predicts no forbidden writes. The console's review is also the plan of its job. */
function getPlanning({ options }: TransferJobRun, { kind }: WriteMode): JobOptions['planning'] {
  if (kind === 'review') return options.planning;
  return kind === 'plan' || kind === 'preview' ? kind : undefined;
}

async function readParentAcl(run: TransferJobRun, to: LiveSubtreeRef): Promise<readonly Acl[] | null> {
  const head = await new NodeReader(run.endpoint(to), true).readMetadata(getParentPath(to.path) ?? '/');
  return head.absent === null ? head.acl : null;
}

async function createStrategy(
  run: TransferJobRun,
  { source, file, keys }: OpenedSubtree,
  options: PassOptions,
  session: SessionIdentities,
): Promise<NodeWriteStrategy> {
  const { to, policy, removeExtra, only, mode } = options;
  const isReviewed = mode.kind === 'review' || mode.kind === 'reviewed';
  const acl = run.options.acl && source.acls;
  const raise = run.hazards.below(to.path);
  const rules = { policy, acl, removeExtra, kinds: false, isOwnChange: run.log.isOwnChange.bind(run.log) };

  let strategy =
    file?.metadata.changes === undefined
      ? ignoreFormatLosses(createCopyStrategy(rules), only === null ? file?.metadata.format : undefined)
      : createRestoreStrategy(rules, run.deps.tools);
  const format = file?.metadata.format;
  if (isConfigFormat(format)) strategy = ignoreConfigFileLosses(strategy, format, isReviewed);
  if (keys && options.trimLists && policy === 'stop') strategy = stopAtLeftoverItems(strategy);
  if (keys && mode.kind === 'review') strategy = markLeftoverItems(strategy, keys.leftovers);
  if (format === 'dir' && (isReviewed || !removeExtra)) strategy = guardUnstatedData(strategy, isReviewed);
  strategy = options.hooks.limit(options.partialCopies?.adapt(strategy) ?? strategy);
  strategy = guardTableVersions(options.adaptStrategy?.(strategy) ?? strategy, {
    raise,
    raisesVersion: (current) => options.counters.raisesVersion(current),
  });

  const tokenRules = { tools: run.deps.tools, knowsKinds: source.kinds };
  const serverRoot = (await run.prepare(to)).chroot + to.path;
  if (mode.kind === 'review') strategy = describeWritesForReview(strategy, tokenRules, serverRoot);
  else if (options.recorder !== undefined) strategy = measureWrites(strategy, serverRoot);
  else if (mode.kind === 'reviewed')
    strategy = limitToReviewedWrites(strategy, tokenRules, mode.selection, rules.isOwnChange);

  strategy = options.reviewedValues?.adapt(strategy) ?? strategy;
  strategy = options.hooks.guard(options.valueChecks?.adapt(strategy, raise) ?? strategy);
  strategy = guardUnstatedAcls(strategy, options.privateValues, session, raise);
  const isWhole = run.options.dryRun || mode.kind === 'atomic';
  if (isWhole && policy !== 'skip') strategy = guardUnwritableTargets(strategy, raise);
  if (run.options.acl) return strategy;
  return run.options.openAcl === true ? guardOpenAcls(strategy, raise) : guardInheritedAcls(strategy, raise);
}

/**
 * @param within Accepts the only znodes to read, and their ancestors.
 * @param observe Receives the pairs before the znodes that an export omitted are marked.
 */
function readPairs(
  run: TransferJobRun,
  { source, file, incompleteParents }: OpenedSubtree,
  options: PassOptions,
  after: string | null,
  within: ((path: string) => boolean) | null,
  observe = (pairs: ZnodePairStream) => pairs,
): ZnodePairStream {
  const { to, removeExtra, only } = options;
  const stored = adaptEntriesToTargetStorage(run, to, source.read(after, within ?? undefined));
  const entries = filterSelectedEntries(prepareEntries(stored, within), only);
  // Undo needs the ACL of each deleted or overwritten znode, and a preview must say if it is hidden, even if ACLs are
  // not copied. The ACL comes with the stat, so it costs no request.
  const savesAcl = run.deps.before !== null || options.privateValues !== null || (removeExtra && run.options.dryRun);
  const inheritsAcls = !run.options.acl && run.options.openAcl !== true;
  const predictsDenials = getPlanning(run, options.mode) !== undefined;
  const acl = (run.options.acl && source.acls) || savesAcl || inheritsAcls || predictsDenials;
  // A change archive names the znodes to delete, so the rest of the target is never read.
  const pairs =
    removeExtra && file?.metadata.changes === undefined
      ? pairWithWholeTarget(run, entries, options, { after, within, acl })
      : new DestinationZnodeLookup(run.endpoint(to), to.path, { acl, data: true }).pairs(entries);
  const marked = markOmittedZnodes(observe(pairs), 'a', incompleteParents);
  const wanted = options.hooks.observe(options.partialCopies?.replaceSources(marked) ?? marked);
  return options.reviewedValues?.observe(wanted) ?? wanted;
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
  { to, only, removalScope }: WriteSubtreeOptions,
  { after, within, acl }: Pick<LiveWalkOptions, 'within'> & { readonly after: string | null; readonly acl: boolean },
): AsyncGenerator<readonly ZnodeEntryPair[]> {
  const options = {
    acl,
    data: true,
    ephemerals: false,
    within: within ?? createSelectionWalkFilter(removalScope ?? only),
    isExcluded: run.exclusions.has,
    kinds: null,
    since: null,
  };
  const walk = new LiveSubtreeWalker(run.endpoint(to), to.path, options);
  const existing = filterSelectedEntries(dropVanished(walk.read(after)), removalScope ?? only);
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

async function* countChanged(run: TransferJobRun, pairs: ZnodePairStream): ZnodePairStream {
  for await (const batch of pairs) {
    for (const { a } of batch) if (asNodeRecord(a)?.changed === true) run.report.changed++;
    yield batch;
  }
}

async function* prepareEntries(
  batches: AsyncIterable<readonly ZnodeRecordOrSkippedEntry[]>,
  within: LiveWalkOptions['within'],
): AsyncGenerator<readonly ZnodeRecordOrSkippedEntry[]> {
  for await (const batch of batches)
    yield (within === null ? batch : batch.filter(({ path }) => within(path))).map(markMasked);
}

/**
 * Sets `aclMasked` if the ACL has a masked digest (`user:x`). Exports from other programs can contain masked digests,
 * but never have this flag.
 */
function markMasked(entry: ZnodeRecordOrSkippedEntry): ZnodeRecordOrSkippedEntry {
  if (isSkippedEntry(entry) || entry.acl === null || entry.aclMasked || !hasMaskedDigest(entry.acl)) return entry;
  return { ...entry, aclMasked: true };
}
