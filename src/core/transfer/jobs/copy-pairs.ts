/** Reads the source and the target of an import or a copy as pairs, and prepares those for the rules. */

import { hasMaskedDigest, type Acl } from '../../model/acl.ts';
import { isInRelativeSubtree, toAbsolutePath } from '../../model/relative-path.ts';
import { getParentPath } from '../../model/znode-path.ts';
import type { SubtreeRef } from '../api.ts';
import { markOmittedZnodes } from '../omitted-znodes.ts';
import { createSelectionWalkFilter, filterSelectedEntries } from '../read-subtree.ts';
import type { TransferJobRun } from '../run.ts';
import { addServerPaths } from '../server-paths.ts';
import { asNodeRecord, isSkippedEntry, replaceNullData, type ZnodeRecordOrSkippedEntry } from '../source.ts';
import { changesData, mapPairs, type ValueStage } from '../values/map-pairs.ts';
import { LiveSubtreeWalker, type LiveWalkOptions } from '../walk/live-walk.ts';
import { NodeReader } from '../walk/node-reader.ts';
import {
  pairZnodeEntriesByPath,
  type ZnodeEntryPair,
  type ZnodeEntryStream,
  type ZnodePairStream,
} from '../walk/pairs.ts';
import { DestinationZnodeLookup } from '../walk/target-lookup.ts';
import { findExcludedReaders } from '../write/added-readers.ts';
import { createNodeRereader } from '../write/execute-plan.ts';
import { createReviewStage } from '../write/review.ts';
import { isWrittenAnyway } from '../write/selection.ts';
import type { CopyPass } from './copy-pass.ts';

/** Unlike a rule, a stage may read, wait, look ahead, or replace a source. It returns undefined if it is not needed. */
type CopyStage = (pairs: ZnodePairStream, pass: CopyPass) => ZnodePairStream | undefined;

/** Makes a stage that looks at one value at a time. */
function inspectValues(select: (pass: CopyPass) => ValueStage | undefined): CopyStage {
  return (pairs, pass) => {
    const inspect = select(pass);
    if (inspect === undefined) return undefined;

    const chroots = Object.values(pass.chroots);
    return mapPairs(pass, pairs, (change, pair) =>
      inspect({ ...change, absolutePaths: addServerPaths(change.absolutePaths, chroots) }, pair),
    );
  };
}

/** These stages find the state that the target should have. They see every read of the pairs. */
const SOURCE_STAGES: readonly CopyStage[] = [
  (pairs, { opened }) => markOmittedZnodes(pairs, 'a', opened.incompleteParents),
  (pairs, { items }) => items?.observe(pairs),
  inspectValues(({ selectParts }) => selectParts),
  inspectValues(({ keepIgnored }) => keepIgnored?.inspect),
  inspectValues((pass) => pass.savedPlan?.createStage(pass)),
  inspectValues(createPatchStage),
  inspectValues(({ compareValues }) => compareValues && createReviewStage(compareValues)),
];

/** These stages follow, and collect what the rules need. They see each pair once. */
const EVIDENCE_STAGES: readonly CopyStage[] = [
  (pairs, { run, valueChecks }) => valueChecks?.observe(run, pairs),
  (pairs, pass) => pass.privateValues?.observe(pairs, (after) => readWantedPairs(pass, after, null)),
  findExcludedReaders,
  countChanged,
  (pairs, { differenceRecorder }) => differenceRecorder?.observe(pairs),
  predictDenials,
];

const applyStages = (pairs: ZnodePairStream, stages: readonly CopyStage[], pass: CopyPass): ZnodePairStream =>
  stages.reduce((staged, stage) => stage(staged, pass) ?? staged, pairs);

/** Streams the pairs that follow the job's checkpoint, through all stages. */
export function preparePairs(pass: CopyPass): ZnodePairStream {
  const { differences, counters, checkpoint } = pass;
  const wanted =
    differences?.read((after, within) => readWantedPairs(pass, after, within)) ??
    applyStages(counters.observe(readPairs(pass, checkpoint?.at ?? null, null)), SOURCE_STAGES, pass);
  return applyStages(wanted, EVIDENCE_STAGES, pass);
}

/** Streams the pairs a second time, for the extra znodes that the job could not keep in memory. */
export const preparePairsAgain = (pass: CopyPass, after: string | null): ZnodePairStream =>
  applyStages(readWantedPairs(pass, after, null), [predictDenials], pass);

/** Finds the state that a row which is written anyway should have, after its target has changed once more. */
export async function inspectPairAgain(pass: CopyPass, pair: ZnodeEntryPair): Promise<ZnodeEntryPair | null> {
  if (pass.selection === undefined || !isWrittenAnyway(pass.selection, pair.path)) return null;

  const batches = await Array.fromAsync(applyStages(streamPair(pair), SOURCE_STAGES, pass));
  return batches.flat()[0] ?? null;
}

async function* streamPair(pair: ZnodeEntryPair): ZnodePairStream {
  yield await Promise.resolve([pair]);
}

const readWantedPairs = (pass: CopyPass, after: string | null, within: LiveWalkOptions['within']): ZnodePairStream =>
  applyStages(readPairs(pass, after, within), SOURCE_STAGES, pass);

/** @param within Accepts the only znodes to read, and their ancestors. */
function readPairs(pass: CopyPass, after: string | null, within: LiveWalkOptions['within']): ZnodePairStream {
  const { run, opened, to, removeExtra, only } = pass;
  const stored = adaptEntriesToTargetStorage(run, to, opened.source.read(after, within ?? undefined));
  // With mappings, a znode's parent in the stream is not its parent in the source.
  const noteAncestor = pass.mappings === undefined ? pass.widening?.noteSourceParent : undefined;
  const entries = filterSelectedEntries(prepareEntries(stored, within), only, noteAncestor);
  const acl = needsTargetAcls(pass);

  // A change archive names the znodes to delete, so the rest of the target is never read.
  return removeExtra && opened.file?.metadata.changes === undefined
    ? pairWithWholeTarget(pass, entries, { after, within, acl })
    : new DestinationZnodeLookup(run.endpoint(to), to.path, { acl, data: true }).pairs(entries);
}

/**
 * Undo needs the ACL of each deleted or overwritten znode, and a preview must say if it is hidden, even if ACLs are not
 * copied. The ACL comes with the stat, so it costs no request.
 */
function needsTargetAcls(pass: CopyPass): boolean {
  const { options, deps } = pass.run;
  const savesAcl = deps.before !== null || pass.privateValues !== null || (pass.removeExtra && options.dryRun);
  const inheritsAcls = !options.acl && options.openAcl !== true;
  return pass.copiesAcls || savesAcl || inheritsAcls || pass.predictor !== undefined;
}

/** Lists the old and the new settings, if the pass prints them, saves them, or compares them with a saved plan. */
function createPatchStage({ run, patch, savedPlan, recorder, isListed }: CopyPass): ValueStage | undefined {
  const compareValues = (savedPlan ?? recorder)?.compareValues ?? patch;
  if (compareValues === undefined || !run.options.dryRun) return undefined;

  return function* (change) {
    const isShown = changesData(change) && isListed?.(change.path) !== false;
    return isShown ? { patch: yield* compareValues(change) } : undefined;
  };
}

function predictDenials(pairs: ZnodePairStream, pass: CopyPass): ZnodePairStream | undefined {
  return pass.predictor?.observe(pairs, () => readParentAcl(pass));
}

async function readParentAcl({ run, to }: CopyPass): Promise<readonly Acl[] | null> {
  const head = await new NodeReader(run.endpoint(to), true).readMetadata(getParentPath(to.path) ?? '/');
  return head.absent === null ? head.acl : null;
}

/**
 * Replaces null data with empty data if the target cannot store null. For a live target, call `run.prepare(target)`
 * first.
 */
export function adaptEntriesToTargetStorage(
  run: TransferJobRun,
  target: SubtreeRef,
  batches: ZnodeEntryStream,
): ZnodeEntryStream {
  const storesNull = target.kind !== 'live' || run.endpoint(target).capabilities.storesNullData;
  return storesNull ? batches : replaceNullData(batches);
}

const isUnreadable = ({ b }: ZnodeEntryPair): boolean => b !== null && isSkippedEntry(b) && b.left === 'unreadable';

/**
 * Pairs the source entries with all znodes of the target subtree. This also finds the znodes that exist only in the
 * target and must be deleted.
 */
async function* pairWithWholeTarget(
  { run, to, only, removalScope }: CopyPass,
  entries: ZnodeEntryStream,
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
async function* dropVanished(batches: ZnodeEntryStream): ZnodeEntryStream {
  for await (const batch of batches) {
    const entries = batch.filter((entry) => !isSkippedEntry(entry) || entry.left !== 'vanished');
    if (entries.length > 0) yield entries;
  }
}

async function* countChanged(pairs: ZnodePairStream, { run }: CopyPass): ZnodePairStream {
  for await (const batch of pairs) {
    for (const { a } of batch) if (asNodeRecord(a)?.changed === true) run.report.changed++;
    yield batch;
  }
}

async function* prepareEntries(batches: ZnodeEntryStream, within: LiveWalkOptions['within']): ZnodeEntryStream {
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
