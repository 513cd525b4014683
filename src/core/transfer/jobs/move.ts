/**
 * Moves a subtree in three phases: copy it, verify the whole copy, and then delete each source znode that still equals
 * its copy. Nothing is deleted until the whole copy has been verified.
 */

import { jobMessages } from '../../messages/jobs.ts';
import { UsageError } from '../../model/errors.ts';
import { formatWarningPaths } from '../../model/job-warnings.ts';
import type { JobSpec, SelectedTransferZnode } from '../api.ts';
import { FreshCopies } from '../counters/fresh-copies.ts';
import type { JobCheckpoint } from '../job-log.ts';
import { concatenateSubtrees, toSourcePath } from '../mapped-subtrees.ts';
import { isInRelativeSubtree, toAbsolutePath } from '../../model/relative-path.ts';
import { rebasePath } from '../../model/znode-path.ts';
import { compareNodeRecords, isEphemeralKind } from '../record.ts';
import { createSelectionWalkFilter, filterSelectedEntries, openSubtreeForReading } from '../read-subtree.ts';
import { throwIfRootPath, throwIfSystemPath } from '../path-guards.ts';
import type { TransferJobRun } from '../run.ts';
import { asNodeRecord, isSkippedEntry } from '../source.ts';
import { DestinationZnodeLookup } from '../walk/target-lookup.ts';
import type { ZnodeEntryPair } from '../walk/pairs.ts';
import { executeWritePlan } from '../write/execute-plan.ts';
import { skipZnode, type WriteRule, type ZnodeStep } from '../write/step.ts';
import { createDeleteStrategy } from '../write/strategy.ts';
import { HIDDEN_ACL_MESSAGE, isKeptForHiddenAcl } from '../write/unsavable-znodes.ts';
import { ZnodePairComparator } from './compare.ts';
import { OrphanedCopyFinder } from './orphaned-copies.ts';
import { adaptEntriesToTargetStorage } from './copy-pairs.ts';
import { validateWriteTarget } from './validate-target.ts';
import { copySubtree } from './write.ts';
import { estimateUndoBytes } from '../../model/undo-size.ts';

const MAX_NAMED_COPIES = 10;

type MoveSpec = Extract<JobSpec, { kind: 'move' }>;

/** The number of znodes that are not copied to the target, and the first such relative path. */
interface UncopiedNodeSummary {
  nodes: number;
  first: string | null;
}

const toSelection = ({ children }: MoveSpec): SelectedTransferZnode[] | null =>
  children?.map((path) => ({ path, below: true })) ?? null;

/** Returns the absolute path of the source znode that is copied to a relative path. */
const locateSource = ({ from, mappings }: MoveSpec, relative: string): string =>
  toAbsolutePath(from.path, toSourcePath(mappings, relative));

/** Returns the absolute path of the copy of the source znode at a relative path. */
function locateTarget({ to, mappings }: MoveSpec, relative: string): string {
  const mapping = mappings?.find(({ from }) => isInRelativeSubtree(relative, from));
  if (mapping === undefined) return toAbsolutePath(to.path, relative);

  const sourceRoot = toAbsolutePath('/', mapping.from);
  const targetRoot = toAbsolutePath(to.path, mapping.to);
  return rebasePath(toAbsolutePath('/', relative), sourceRoot, targetRoot);
}

/** What the phases of one run share. */
interface Move {
  readonly spec: MoveSpec;
  readonly copies: FreshCopies;
  /** The target's zxid before the first write of this move, or of the stopped one that it completes. */
  targetStart: bigint | null;
}

export async function runMoveJob(run: TransferJobRun, spec: MoveSpec, from: JobCheckpoint | null): Promise<void> {
  await validateMove(run, spec);

  const phase = from?.phase ?? 'running';
  const targetStart = mayBePartlyMoved(run) ? null : (run.startZxid ?? null);
  const move: Move = { spec, copies: new FreshCopies(run, run.endpoint(spec.to)), targetStart };
  if (phase !== 'verifying' && phase !== 'removing') await copySource(run, move, from);

  if (run.options.dryRun) {
    // The real job also records each source znode that it deletes.
    run.report.undoBytes += estimateUndoBytes(run.meter.nodes, run.meter.bytes);
    return;
  }

  if (phase !== 'removing') {
    await verifyCopy(run, move);
    // A server that was cut off from its ensemble can pass the first check, and a znode always equals itself.
    await validateTarget(run, spec);
  }

  announceLosses(run);
  await deleteSource(run, move, phase === 'removing' ? from : null);
  run.zxidAfter = await run.endpoint(spec.from).getSyncedZxid(spec.from.path);
}

async function validateMove(run: TransferJobRun, spec: MoveSpec): Promise<void> {
  const names = spec.mappings?.map((each) => each.from) ?? spec.children ?? [''];
  const roots = names.map((name) => toAbsolutePath(spec.from.path, name));
  for (const root of roots) throwIfRootPath(root, 'moved');

  await validateTarget(run, spec);

  const client = await run.prepare(spec.from);
  for (const root of roots) throwIfSystemPath(client, root);
}

const validateTarget = (run: TransferJobRun, spec: MoveSpec): Promise<void> =>
  validateWriteTarget(run, spec.from, spec.to, true, { only: toSelection(spec), mappings: spec.mappings });

async function copySource(run: TransferJobRun, move: Move, from: JobCheckpoint | null): Promise<void> {
  const { spec, copies } = move;
  const missing: UncopiedNodeSummary = { nodes: 0, first: null };
  const copy = {
    ...spec,
    removeExtra: false,
    only: toSelection(spec),
    copies,
    reader: (step: ZnodeStep) => countUncopied(missing, step),
    beforeWrites: () => recordStart(run, move),
    createJobRule: () => (run.options.acl ? refuseMaskedAcls(spec) : predictKeptSources(run, spec)),
  };
  const counterFailures = await copySubtree(run, copy, from);

  if (missing.nodes > 0) throw createMoveIncompleteError(missing, spec, true);
  if (counterFailures > 0) throw new UsageError('CountersNotKept', jobMessages.countersNotKept({ n: counterFailures }));
}

function countUncopied(missing: UncopiedNodeSummary, { path, action, source }: ZnodeStep): void {
  const record = asNodeRecord(source);
  if (record === null || isEphemeralKind(record) || (action !== 'leave' && action !== 'fail')) return;

  missing.nodes++;
  missing.first ??= path;
}

/** Lets this run, and those that continue it, tell the copies from the target's other znodes. */
async function recordStart(run: TransferJobRun, move: Move): Promise<void> {
  const { log, deps } = run;
  const { to } = move.spec;
  const readZxid = (): Promise<bigint> => run.endpoint(to).getSyncedZxid(to.path);

  const target = log.startZxid ?? deps.moveStart?.zxid ?? (await readZxid());
  if (log.isEnabled && log.startZxid === null) await log.recordStartZxid(target);

  const isPartlyMoved = mayBePartlyMoved(run);
  move.targetStart = isPartlyMoved ? await readZxid() : target;
  await deps.moveStart?.save(target, isPartlyMoved ? null : getSourceStart(run));
}

/** Whether a stopped move may have deleted sources itself. Its copies of those are the only ones. */
const mayBePartlyMoved = ({ deps: { moveStart } }: TransferJobRun): boolean =>
  moveStart?.zxid != null && moveStart.sourceZxid === null;

const getSourceStart = ({ deps, zxidBefore }: TransferJobRun): bigint | null =>
  deps.moveStart?.sourceZxid ?? zxidBefore;

/** Returns null if an interrupted run has not recorded where the move began. */
function createOrphanFinder(run: TransferJobRun, { spec, targetStart }: Move): OrphanedCopyFinder | null {
  const sourceStart = getSourceStart(run);
  if (sourceStart === null || targetStart === null) return null;

  return new OrphanedCopyFinder({
    start: { source: sourceStart, target: targetStart },
    source: run.endpoint(spec.from),
    target: run.endpoint(spec.to),
    children: spec.mappings === undefined ? spec.children : undefined,
    locateCopy: (relative) => locateTarget(spec, relative),
  });
}

/** Names what only the source has, while it still exists. */
function announceLosses({ deps, report, counters }: TransferJobRun): void {
  const versions = report.warnings.filter(({ kind }) => kind === 'tableVersionReset');
  if (versions.length > 0) deps.onWarnings?.(versions);
  deps.onMoveCopied?.(counters.summary);
}

async function deleteSource(run: TransferJobRun, move: Move, from: JobCheckpoint | null): Promise<void> {
  const { spec } = move;
  run.begin('removing', run.meter.nodes, from?.nodes ?? 0);
  if (from === null) run.checkpoint(null, [], null);

  // From here on, a missing source is no evidence of another client for a move that completes this one.
  const startZxid = run.startZxid ?? move.targetStart;
  if (startZxid !== null) await run.deps.moveStart?.save(startZxid, null);

  // A resumed run cannot tell its own deletions from those of another client.
  const orphans = from === null ? createOrphanFinder(run, move) : null;
  const pairs = pairWithTarget(run, spec, from?.at ?? null);
  await executeWritePlan(run, swapSides(orphans?.observe(pairs) ?? pairs), {
    target: spec.from,
    strategy: { ...createDeleteStrategy(false, true), acl: run.options.acl || run.deps.before !== null },
    rules: [keepChangedSources(run)],
    acls: run.options.acl,
    from,
    isMoveSource: true,
  });

  for (const path of (await orphans?.find()) ?? []) {
    const message = `another client deleted its source during the move, but the copy ${locateTarget(spec, path)} still exists`;
    const outcome = { action: 'fail', reason: 'sourceDeleted', message } as const;
    run.report.add({ path, differences: [], kind: 'persistent', dataLength: 0, ...outcome });
  }
}

/** A move could never delete a znode whose ACL is masked, so it stops before it leaves a copy with another ACL. */
function refuseMaskedAcls(spec: MoveSpec): WriteRule {
  return (step) => {
    const source = asNodeRecord(step.source);
    if (!source?.aclMasked || source.kind === 'ephemeral') return step;

    const path = locateSource(spec, step.path);
    const message = `cannot move ${path}, because the digest hashes in its ACL are hidden and would be lost. No source znode was deleted. Add credentials with ADMIN permission`;
    throw new UsageError('MoveIncomplete', message, { key: 'reason.moveAclMasked', params: { path } });
  };
}

/**
 * A dry run ends after the copy, so it names here the sources that the real move could not save and delete. A review
 * has only one result for each znode.
 */
function predictKeptSources(run: TransferJobRun, spec: MoveSpec): WriteRule | undefined {
  const { dryRun, isUndoable } = run.options;
  if (!dryRun || !isUndoable || spec.review !== undefined) return undefined;

  return (step) => {
    const source = asNodeRecord(step.source);
    if (source === null || !isKeptForHiddenAcl(run, source)) return step;

    const path = toSourcePath(spec.mappings, step.path);
    const outcome = { action: 'leave', reason: 'aclHidden', message: HIDDEN_ACL_MESSAGE } as const;
    run.report.add({ path, differences: [], kind: source.kind, dataLength: 0, ...outcome }, true);
    return step;
  };
}

/** Pairs each source znode with its copy. The paths are those of the source. */
async function* pairWithTarget(
  run: TransferJobRun,
  spec: MoveSpec,
  after: string | null,
): AsyncGenerator<readonly ZnodeEntryPair[]> {
  const { acl } = run.options;
  const { from, to, mappings } = spec;
  if (mappings !== undefined) {
    const subtrees = mappings.map((mapping) => {
      const source = { ...from, path: toAbsolutePath(from.path, mapping.from) };
      const target = { ...to, path: toAbsolutePath(to.path, mapping.to) };
      const single = { kind: 'move', from: source, to: target, policy: spec.policy } as const;
      return { path: mapping.from, read: (at: string | null) => pairWithTarget(run, single, at) };
    });
    return yield* concatenateSubtrees(subtrees, after);
  }
  const only = toSelection(spec);
  // Undo needs the ACL of each deleted znode, so read ACLs even if they are not copied.
  const { source } = await openSubtreeForReading(run, from, {
    data: true,
    acl: acl || (run.deps.before !== null && 'ifPermitted'),
    ephemerals: true,
    needsRoot: after === null && run.phase === 'verifying',
    within: createSelectionWalkFilter(only),
  });
  yield* new DestinationZnodeLookup(run.endpoint(to), to.path, { acl, data: true }).pairs(
    adaptEntriesToTargetStorage(run, to, filterSelectedEntries(source.read(after), only)),
  );
}

/**
 * Compares the copy with the source. If the job has spent time on counters, the first pass also updates the copies whose
 * source has changed since, and a second pass then verifies them all.
 *
 * @throws UsageError MoveIncomplete if a znode that should have been copied is missing or different at the target, or
 *   if the source of a copy is gone.
 */
async function verifyCopy(run: TransferJobRun, move: Move): Promise<void> {
  const { spec, copies } = move;
  const nodesTotal = run.meter.nodes;
  run.begin('verifying', nodesTotal);
  run.checkpoint(null, [], null);

  const hasSentSteps = (run.counters.summary?.steps ?? 0) > 0;
  let result = await compareWithSource(run, move, hasSentSteps ? copies : null);
  if (result.updated > 0 && result.missing.nodes === 0) {
    run.begin('verifying', nodesTotal);
    result = await compareWithSource(run, move, null);
  }
  if (result.missing.nodes === 0 && result.orphans.length === 0) return;

  resetCheckpointToCopy(run);
  // Another run corrects the differences by itself, but only the user can decide about these copies.
  if (result.orphans.length > 0)
    throw createOrphanedCopiesError(result.orphans.map((path) => locateTarget(spec, path)));
  throw createMoveIncompleteError(result.missing, { ...spec, mappings: undefined }, false);
}

/** @param copies The copies that may be updated. Those that are do not count as missing. */
async function compareWithSource(
  run: TransferJobRun,
  move: Move,
  copies: FreshCopies | null,
): Promise<{ readonly missing: UncopiedNodeSummary; readonly updated: number; readonly orphans: readonly string[] }> {
  const { spec } = move;
  const { acl } = run.options;
  const comparer = new ZnodePairComparator({ kinds: false, acl, ignoresEmptyParents: true });
  const missing: UncopiedNodeSummary = { nodes: 0, first: null };
  let updated = 0;

  const orphans = createOrphanFinder(run, move);
  const batches = pairWithTarget(run, spec, null);
  for await (const pairs of orphans?.observe(batches) ?? batches) {
    const different: ZnodeEntryPair[] = [];
    for (const pair of pairs) {
      await run.step();
      run.count(pair.path, 0);
      if (!wasCopied(comparer, pair, acl)) different.push(pair);
    }

    const stale = copies === null ? different : await updateCopies(run, spec, copies, different);
    updated += different.length - stale.length;
    missing.nodes += stale.length;
    missing.first ??= stale[0]?.path ?? null;
  }
  return { missing, updated, orphans: (await orphans?.find()) ?? [] };
}

/** @returns The pairs whose copy could not be updated. */
async function updateCopies(
  run: TransferJobRun,
  spec: MoveSpec,
  copies: FreshCopies,
  pairs: readonly ZnodeEntryPair[],
): Promise<ZnodeEntryPair[]> {
  const update = async ({ path, a, b }: ZnodeEntryPair): Promise<boolean> => {
    const source = asNodeRecord(a);
    const copy = asNodeRecord(b);
    if (source === null || copy?.stat == null) return false;

    // The new data may be a secret that only the source's new ACL protects.
    const { differences, hasHiddenAcl } = compareNodeRecords(source, copy, { kinds: false, acl: run.options.acl });
    if (hasHiddenAcl || differences.includes('acl')) return false;

    return copies.update(locateTarget(spec, path), copy.stat, source.data);
  };

  const isUpdated = await run.endpoint(spec.to).scheduler.map(pairs, run.control.signal, update);
  return pairs.filter((_pair, index) => !isUpdated[index]);
}

function createMoveIncompleteError(
  { nodes, first }: UncopiedNodeSummary,
  spec: MoveSpec,
  isDryRun: boolean,
): UsageError {
  const path = locateSource(spec, first ?? '');
  const znodes = nodes === 1 ? path : `${path} and ${nodes - 1} other ${nodes === 2 ? 'znode' : 'znodes'}`;
  const message = isDryRun
    ? `the move would be incomplete, because ${znodes} would be missing or different in the target. The source would not be deleted`
    : `the move is incomplete, because ${znodes} ${nodes === 1 ? 'is' : 'are'} missing or different in the target. The source was not deleted`;
  const key = isDryRun ? 'reason.moveWouldNot' : 'reason.moveIncomplete';
  return new UsageError('MoveIncomplete', message, { key, params: { nodes, path } });
}

function createOrphanedCopiesError(copies: readonly string[]): UsageError {
  const paths = formatWarningPaths({ count: copies.length, paths: copies.slice(0, MAX_NAMED_COPIES) });
  const message = `the move is incomplete, because the target has copies whose source another client has deleted since: ${paths}. The source was not deleted. Delete the copies that should be gone too. To keep them, use copy and delete instead of a move`;
  return new UsageError('MoveIncomplete', message, { key: 'reason.moveSourceDeleted', params: { paths } });
}

/**
 * Resets the checkpoint, so that the job starts with the copy phase if it is resumed. A job that resumed with the
 * verify phase would never copy the znodes that were added to the source in the meantime.
 */
function resetCheckpointToCopy(run: TransferJobRun): void {
  const { nodes, nodesTotal } = run.meter;
  run.begin('running', null);
  run.checkpoint(null, [], null);
  run.begin('verifying', nodesTotal, nodes);
}

/**
 * Returns whether a source znode has an exact copy at the target. Returns true for skipped and ephemeral znodes,
 * because the move does not delete them. Returns false if the server masked the digest hashes in the source ACL,
 * because deleting the source znode would lose those hashes.
 */
function wasCopied(comparer: ZnodePairComparator, pair: ZnodeEntryPair, acl: boolean): boolean {
  if (pair.a === null || isSkippedEntry(pair.a) || pair.a.kind === 'ephemeral') return true;
  if (acl && pair.a.aclMasked) return false;
  return comparer.compare(pair)?.action === 'same';
}

/**
 * Swaps the source entry and the target entry of each pair. The last phase of a move deletes the source znodes, so the
 * source becomes the target of the writes.
 */
async function* swapSides(
  batches: AsyncIterable<readonly ZnodeEntryPair[]>,
): AsyncGenerator<readonly ZnodeEntryPair[]> {
  for await (const batch of batches) yield batch.map(({ path, a, b }) => ({ path, a: b, b: a }));
}

/**
 * Deletes a source znode only if it equals its copy. If the two differ, the znode was created or changed after the copy
 * was made, so it is skipped.
 */
function keepChangedSources(run: TransferJobRun): WriteRule {
  const comparer = new ZnodePairComparator({ kinds: false, acl: run.options.acl, ignoresEmptyParents: true });

  return (step) => {
    const { path, action, source: copy, target: original } = step;
    if (action !== 'remove' || comparer.compare({ path, a: original, b: copy })?.action === 'same') return step;
    return skipZnode(step, 'changed', 'the source znode differs from its copy, so it was not deleted', false);
  };
}
