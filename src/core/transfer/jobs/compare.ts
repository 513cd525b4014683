/** Compares two subtrees znode by znode. Each may be live or in a file. Nothing is written. */

import { getErrorText, prefixMessage } from '../../base/keyed-message.ts';
import { UsageError } from '../../model/errors.ts';
import { getSequenceCounter } from '../../model/sequence-counters.ts';
import { waitForBoth } from '../../tasks/pool.ts';
import type { JobNodeResult, SubtreeRef, JobSpec } from '../api.ts';
import { implyUnsupportedZnode } from '../config-files/job-rules.ts';
import { ComparedCounters } from '../counters/compared-counters.ts';
import { revealsCounters } from '../counters/counter-copier.ts';
import { checkExclusions } from '../exclusion-check.ts';
import { isInRelativeSubtree, toAbsolutePath } from '../../model/relative-path.ts';
import { markOmittedZnodes } from '../omitted-znodes.ts';
import { findRecordedChroot } from '../export-subtree.ts';
import { addServerPaths, readChroot } from '../server-paths.ts';
import { getSubtreeRoot, openSubtreeForReading, type OpenedSubtree } from '../read-subtree.ts';
import { compareNodeRecords, type NodeComparison, type NodeComparisonRules, type NodeRecord } from '../record.ts';
import { assertComparable } from '../redaction/guard.ts';
import type { TransferJobRun } from '../run.ts';
import { SiblingTracker } from '../sibling-tracker.ts';
import { asNodeRecord, isSkippedEntry, replaceNullData, type ZnodeRecordOrSkippedEntry } from '../source.ts';
import { excludeStrayFiles } from '../stray-files.ts';
import { ListItemIndex } from '../values/list-items.ts';
import type { ValueComparer } from '../values/ports.ts';
import { pairZnodeEntriesByPath, type ZnodeEntryPair } from '../walk/pairs.ts';
import { listZnodeVersions } from '../write/before-images.ts';
import { PastComparison } from './past-comparison.ts';
import { toSkippedNodeResult } from './report-skipped.ts';
import { adaptEntriesToTargetStorage } from './copy-pairs.ts';

type CompareSpec = Extract<JobSpec, { kind: 'compare' }>;

async function openSides(run: TransferJobRun, { a, b, past }: CompareSpec): Promise<[OpenedSubtree, OpenedSubtree]> {
  const { acl, ephemerals } = run.options;
  const options = { data: true, acl, ephemerals, ignoresFileExclusions: past !== undefined };
  // A subtree that has been deleted or locked has a past too.
  const needsRoot = (side: SubtreeRef): boolean => past === undefined || side === a;

  // Of two configuration files, only the first adopts the paths of the other.
  const counterpartOfB = a.kind === 'file' && a.input.config ? undefined : a;
  const getCounterpart = (side: SubtreeRef) => (side === a ? b : counterpartOfB);
  const open = (side: SubtreeRef): Promise<OpenedSubtree> =>
    openSubtreeForReading(run, side, {
      ...options,
      needsRoot: needsRoot(side),
      counterpart: getCounterpart(side),
    }).catch((error: unknown) => {
      throw a.kind === 'file' && b.kind === 'file' ? addFileNameToError(side, error) : error;
    });

  // Validating a file reports its own progress, so only two ensembles are opened concurrently.
  const [left, right] =
    a.kind === 'live' && b.kind === 'live' ? await waitForBoth(open(a), open(b)) : [await open(a), await open(b)];
  if (past === undefined) [left, right].forEach(assertComparable);
  return [left, right];
}

export async function runCompareJob(run: TransferJobRun, spec: CompareSpec): Promise<void> {
  const { a, b, counters = false, compareValues, listsVersions, past } = spec;
  const { acl } = run.options;
  const [left, right] = await openSides(run, spec);
  run.lacksTransactions = [a, b].some((side) => side.kind === 'live' && side.source.lacksTransactions === true);
  await checkExclusions(run, [
    { side: a, opened: left },
    { side: b, opened: right },
  ]);
  await excludeStrayFiles(run, left, [a, b]);
  await excludeStrayFiles(run, right, [b, a]);

  const total =
    left.nodesTotal === null && right.nodesTotal === null
      ? null
      : Math.max(left.nodesTotal ?? 0, right.nodesTotal ?? 0);
  run.begin('running', total);

  const kinds = left.source.kinds && right.source.kinds;
  const comparesAcls = acl && left.source.acls && right.source.acls;
  const comparer = new ZnodePairComparator({ kinds, acl: comparesAcls }, past !== undefined);
  const pastComparison = past && new PastComparison(past, a, left);
  const roots = [getOriginalRoot(a, left), getOriginalRoot(b, right)] as const;
  const counterRules = {
    areRevealed: revealsCounters(run, a) && revealsCounters(run, b),
    areDifferences: counters,
    differing: new ComparedCounters(run.counters, roots),
  };
  const chroots = [await findChroot(run, a, left), await findChroot(run, b, right)];
  const valueRules = compareValues && {
    compareValues,
    comparer,
    siblings: new SiblingTracker(),
    items: new ListItemIndex(),
    roots: addServerPaths([...roots, ...[a, b].map(getSubtreeRoot)], chroots),
  };
  const formats = { a: left.file?.metadata.format, b: right.file?.metadata.format };
  const storesNull = Object.values(formats).every((format) => format !== 'dir' && format !== 'properties');

  const read = ({ source }: OpenedSubtree, other: SubtreeRef) =>
    storesNull ? adaptEntriesToTargetStorage(run, other, source.read(null)) : replaceNullData(source.read(null));
  const paired = markOmittedZnodes(pairZnodeEntriesByPath(read(left, b), read(right, a)), 'a', left.incompleteParents);
  const marked = markOmittedZnodes(paired, 'b', right.incompleteParents);
  for await (const pairs of valueRules?.items.observe(marked) ?? marked) {
    valueRules?.siblings.add(pairs.flatMap((pair) => [pair.a, pair.b].flatMap((entry) => asNodeRecord(entry) ?? [])));
    for (const pair of pairs) {
      await run.step();
      const implied = implyUnsupportedZnode(pair, formats);
      let compared = comparer.compare(implied);
      if (valueRules && compared && hasDifferentData(compared))
        compared = await describeValues(run, implied, compared, valueRules);

      counterRules.differing.visit(pair.path);
      let item = compared && compareCounters(run, pair, compared, counterRules);
      if (listsVersions && item && item.action !== 'same')
        item = { ...item, versions: listZnodeVersions(asNodeRecord(pair.a), asNodeRecord(pair.b)) };

      const revised = pastComparison ? pastComparison.revise(pair, item) : item;
      if (revised !== 'held') reportResult(run, revised);
      run.count(pair.path, item?.dataLength ?? 0);
    }
  }
  counterRules.differing.visit(null);
  for (const item of pastComparison?.finish() ?? []) reportResult(run, item);
}

/** @param item Null for a znode below a skipped one. */
function reportResult({ report }: TransferJobRun, item: JobNodeResult | null): void {
  if (item === null) return report.count('leave', 'below');

  report.add(item, item.action === 'leave');
  if (item.ignored && item.action === 'same' && item.warnings === undefined) report.ignored++;
  for (const kind of item.warnings ?? []) report.warn(kind, toAbsolutePath('/', item.path));
}

/** Returns the absolute path of a subtree. For an export, that is where it was read. */
function getOriginalRoot(side: SubtreeRef, { file }: OpenedSubtree): string {
  return side.kind === 'live' ? side.path : toAbsolutePath(file?.metadata.root ?? '/', side.below);
}

/** An export that a command has made records its chroot. */
const findChroot = async (run: TransferJobRun, side: SubtreeRef, { file }: OpenedSubtree): Promise<string> =>
  findRecordedChroot(file?.metadata.source ?? '') ?? readChroot(run, side);

const hasDifferentData = ({ action, differences }: JobNodeResult): boolean =>
  action === 'create' || action === 'remove' || differences.includes('data');

interface ValueRules {
  readonly compareValues: ValueComparer;
  readonly comparer: ZnodePairComparator;
  readonly siblings: SiblingTracker;
  readonly items: ListItemIndex;
  readonly roots: readonly string[];
}

/** Adds the details of two different values to their result. Values that differ only as expected count as equal. */
async function describeValues(
  run: TransferJobRun,
  pair: ZnodeEntryPair,
  item: JobNodeResult,
  { compareValues, comparer, siblings, items, roots }: ValueRules,
): Promise<JobNodeResult> {
  const { path } = pair;
  const a = asNodeRecord(pair.a);
  const b = asNodeRecord(pair.b);
  const absolutePaths = [...new Set(roots)].map((root) => toAbsolutePath(root, path));
  const details = await run.control.slicer.run(
    compareValues({ path, absolutePaths, a, b, siblings: siblings.getSiblings(path), items }),
  );
  if (a === null || b === null) return { ...item, ...details };

  const withEqualData = comparer.compare({ path, a: { ...a, data: b.data }, b }) ?? item;
  if (details.ignored) return { ...withEqualData, ...details };
  return { ...item, ...details, ...(withEqualData.warnings && { hasUncomparedPart: true }) };
}

interface CounterRules {
  readonly areRevealed: boolean;
  readonly areDifferences: boolean;
  readonly differing: ComparedCounters;
}

/** Records whether the sequence counters of two znodes differ, and returns their possibly extended result. */
function compareCounters(
  run: TransferJobRun,
  pair: ZnodeEntryPair,
  item: JobNodeResult,
  { areRevealed, areDifferences, differing }: CounterRules,
): JobNodeResult {
  const a = asNodeRecord(pair.a);
  const b = asNodeRecord(pair.b);
  if (a === null || b === null) return item;
  if (a.stat === null || b.stat === null || !areRevealed) {
    // A cversion of 0 proves on every server that the counter is 0.
    if (areDifferences && (a.stat?.cversion !== 0 || b.stat?.cversion !== 0)) run.counters.addUnknown();
    return item;
  }
  const source = getSequenceCounter(a.stat);
  const target = getSequenceCounter(b.stat);
  if (source === target) return item;
  differing.add(pair.path, source, target);
  if (!areDifferences) return item;
  const message = `the next sequence number is ${source} in A and ${target} in B`;
  return { ...item, action: 'change', differences: [...item.differences, 'counter'], message, warnings: undefined };
}

/** Adds the file name to a BadExport error, so that the user knows which of two compared files is invalid. */
function addFileNameToError(side: SubtreeRef, error: unknown): unknown {
  if (side.kind !== 'file' || !(error instanceof UsageError) || error.code !== 'BadExport') return error;
  return new UsageError(error.code, prefixMessage(side.input.name, getErrorText(error)), error.reason);
}

/** Compares pairs of znodes, which must be passed in traversal order. */
export class ZnodePairComparator {
  readonly #rules: NodeComparisonRules;
  readonly #isOneTree: boolean;
  #skipBelow: string | null = null;

  /** @param isOneTree Whether the sides are two states of one tree, so that their versions can be compared. */
  constructor(rules: NodeComparisonRules, isOneTree = false) {
    this.#rules = rules;
    this.#isOneTree = isOneTree;
  }

  /**
   * Compares one pair of znodes. Returns null if an ancestor was skipped on either side, because the pair then cannot
   * be compared.
   */
  compare({ path, a, b }: ZnodeEntryPair): JobNodeResult | null {
    if (this.#skipBelow !== null && isInRelativeSubtree(path, this.#skipBelow)) return null;
    this.#skipBelow = null;
    const left = asSkipped(a) ?? asSkipped(b);
    if (left === null) return this.#compare(path, asNodeRecord(a), asNodeRecord(b));
    this.#skipBelow = path;
    return toSkippedNodeResult(left);
  }

  #compare(path: string, a: NodeRecord | null, b: NodeRecord | null): JobNodeResult {
    const node = b ?? a;
    const item = {
      path,
      differences: [],
      reason: null,
      message: null,
      kind: node?.kind ?? 'persistent',
      dataLength: node?.data?.length ?? 0,
    } as const;
    if (a === null) return { ...item, action: b === null ? 'same' : 'create' };
    if (b === null) return { ...item, action: a.implied === true ? 'same' : 'remove' };
    const { differences, hasHiddenAcl, warnings } = this.#compareRecords(a, b);
    if ((a.implied === true || b.implied === true) && (a.data?.length ?? 0) + (b.data?.length ?? 0) > 0)
      return { ...item, action: 'same', warnings: ['dataNotCompared'] };
    const reason = a.changed || b.changed ? 'changed' : hasHiddenAcl ? 'aclMasked' : null;
    const action = differences.length === 0 ? 'same' : 'change';
    return { ...item, differences, reason, action, ...(warnings && { warnings }) };
  }

  /** The hashes of an ACL may be hidden, but its version tells whether it was set between two states of a znode. */
  #compareRecords(a: NodeRecord, b: NodeRecord): NodeComparison {
    const compared = compareNodeRecords(a, b, this.#rules);
    const { differences, hasHiddenAcl } = compared;
    if (!this.#isOneTree || !hasHiddenAcl || differences.includes('acl')) return compared;
    if (a.stat === null || a.stat.czxid !== b.stat?.czxid) return compared;

    return a.stat.aversion === b.stat.aversion
      ? compareNodeRecords(a, b, { ...this.#rules, acl: false })
      : { differences: [...differences, 'acl'], hasHiddenAcl };
  }
}

const asSkipped = (
  entry: ZnodeRecordOrSkippedEntry | null,
): Extract<ZnodeRecordOrSkippedEntry, { left: unknown }> | null =>
  entry !== null && isSkippedEntry(entry) && entry.left !== 'vanished' ? entry : null;
