/**
 * Deletes the znodes that match a filter, in batches. For each batch the job first saves the znodes, then a checkpoint
 * that lists them, and only then deletes them. So a resumed job knows exactly which deletions may have happened. The
 * scan collects the next batch in the meantime, so a slower link results in larger batches.
 */

import { getKindFromStat, type Stat } from '../../model/stat.ts';
import { isLargeValue, sumLargeValueBytes } from '../../model/saving.ts';
import { FilterPreviewCollector } from '../../filter/preview.ts';
import { listPathExclusions } from '../../filter/written-filter.ts';
import type { MatchDeletionSpec } from '../api.ts';
import type { DeletionCheckpoint, PlannedDeletion } from '../cleanup/checkpoint.ts';
import { MatchDeleter } from '../cleanup/match-deleter.ts';
import { createLostArchiveError, DeletionArchive } from '../cleanup/deletion-archive.ts';
import { DeletionPlanner, isSameZnodeVersion, type DeletionBatch } from '../cleanup/deletion-planner.ts';
import { createGatedValueReader, createPermissionProbe } from '../cleanup/large-value-readers.ts';
import { confirmLargeValues, createKnownZnodes } from '../cleanup/large-value-survey.ts';
import {
  DeletionMatcher,
  parseDeletionFilter,
  throwIfExcludedPathMissing,
  type LiveNodeRecord,
} from '../cleanup/match-filter.ts';
import type { ChildRankingDeps } from '../cleanup/newest-children.ts';
import { SubtreeChecker } from '../cleanup/subtree-check.ts';
import type { JobCheckpoint } from '../job-log.ts';
import { throwIfSystemPath } from '../path-guards.ts';
import type { NodeRecord } from '../record.ts';
import { getRelativeParent, toAbsolutePath } from '../../model/relative-path.ts';
import { throwIfSubtreeRootMissing, type TransferJobRun } from '../run.ts';
import { isSkippedEntry } from '../source.ts';
import type { KnownZnodes } from '../walk/known-znodes.ts';
import { LiveSubtreeWalker } from '../walk/live-walk.ts';
import { NodeReader, type AclReadMode } from '../walk/node-reader.ts';
import { createBeforeImages } from '../write/before-images.ts';

/** A batch of this size starts as soon as the previous one has ended. */
const PREFERRED_BATCH_NODES = 2_048;
/** At these sizes, the scan waits for the previous batch. */
const MAX_BATCH_NODES = 16_384;
const MAX_BATCH_BYTES = 8 * 1024 * 1024;
/** A slow or rate-limited scan deletes its matches at least this often, so that deletions do not come in bursts. */
const MAX_BATCH_AGE_MS = 250;
/** While nothing matches, the scan saves its position this often. */
const IDLE_CHECKPOINT_INTERVAL_MS = 2_000;

type DeletionClock = Pick<DeletionCheckpoint, 'atMs' | 'zoneMinutes'>;

interface ScanOptions {
  /** Set for the first scan, which looks for large values. It receives every znode that the scan reads. */
  readonly collector?: KnownZnodes | undefined;
  /** Set for the second scan, which deletes. It is the first scan's `collector`. */
  readonly knownZnodes?: KnownZnodes | undefined;
}

export async function runDeleteMatchesJob(
  run: TransferJobRun,
  spec: MatchDeletionSpec,
  checkpoint: JobCheckpoint | null,
): Promise<void> {
  const { at, baseline } = spec;
  const { atMs, zoneMinutes } = checkpoint?.deletion ?? {
    atMs: baseline?.atMs ?? run.deps.clock.wallMs(),
    zoneMinutes: spec.zoneMinutes,
  };
  const clock = { nowMs: atMs, zoneMinutes };
  const filter = parseDeletionFilter(spec.filter, at.path, clock);

  throwIfSystemPath(await run.prepare(at), at.path);
  const endpoint = run.endpoint(at);
  const lastZxid = await endpoint.getSyncedZxid(at.path);
  const zxid = (run.zxidBefore ??= baseline?.zxid ?? lastZxid);

  if (checkpoint === null) await throwIfExcludedPathMissing(spec.filter, endpoint);
  // A resumed job does not see the znodes that an exclusion applied to earlier.
  if (checkpoint === null) run.filterPreview = new FilterPreviewCollector(spec.filter, at.path, clock);
  const exclusions = listPathExclusions(spec.filter);
  const matcher = new DeletionMatcher(filter, exclusions, at.path, { atMs, zxid }, zoneMinutes);

  const deps = { run, endpoint, matcher, root: at.path };
  const { dryRun, isUndoable } = run.options;
  let knownZnodes: KnownZnodes | undefined;
  if (!run.hazards.accepts('largeValues') && isUndoable && !dryRun && !matcher.needsData) {
    knownZnodes = createKnownZnodes(run, lastZxid);
    run.begin('checking', null);
    const plan = run.createDryRun(() => undefined, true);
    await new MatchDeletion({ ...deps, run: plan }, spec, { atMs, zoneMinutes }, null).plan(checkpoint, knownZnodes);
    await confirmLargeValues(run, plan.largeValueBytes);
  }

  const output = run.options.dryRun ? null : spec.archive;
  const fileBytes = checkpoint?.fileBytes ?? 0;
  const archive = output && (await DeletionArchive.open(run, at, output, fileBytes));
  if (output !== null && archive === null) {
    // The archive has no temporary name any more if the interrupted run had already completed it.
    if (checkpoint?.deletion?.isScanned === true && checkpoint.deletion.pending.length === 0) return;
    throw createLostArchiveError(output);
  }

  try {
    await new MatchDeletion(deps, spec, { atMs, zoneMinutes }, archive).run(checkpoint, knownZnodes);
    await archive?.finish();
    if (dryRun) await confirmLargeValues(run, run.largeValueBytes);
  } finally {
    await archive?.close();
  }
}

class MatchDeletion {
  readonly #deps: ChildRankingDeps;
  readonly #spec: MatchDeletionSpec;
  readonly #clock: DeletionClock;
  readonly #archive: DeletionArchive | null;
  readonly #planner: DeletionPlanner;
  readonly #deleter: MatchDeleter;
  readonly #checker: SubtreeChecker | null;
  readonly #readsAcl: AclReadMode;
  /** Whether the scan leaves large values unread, so that only those of the deleted znodes are read. */
  readonly #defersLargeValues: boolean;
  #committedAtMs: number;
  /** The deletion of the previous batch, until it has succeeded. */
  #deleting: Promise<void> | null = null;
  #hasFailed = false;

  constructor(deps: ChildRankingDeps, spec: MatchDeletionSpec, clock: DeletionClock, archive: DeletionArchive | null) {
    const { run, endpoint, matcher } = deps;
    this.#deps = deps;
    this.#spec = spec;
    this.#clock = clock;
    this.#archive = archive;

    const inspectUsage = spec.createUsageInspector?.(endpoint);
    this.#planner = new DeletionPlanner(deps, spec, inspectUsage);
    this.#checker = spec.subtrees ? new SubtreeChecker(deps, spec.includeInUse ? undefined : inspectUsage) : null;
    this.#deleter = new MatchDeleter(deps, archive?.kept);

    this.#readsAcl =
      run.options.acl ||
      matcher.needsAcl ||
      ((run.options.isUndoable === true || spec.subtrees === true) && 'ifPermitted');
    this.#defersLargeValues = !matcher.needsData;
    this.#committedAtMs = run.deps.clock.monotonicMs();
  }

  async run(checkpoint: JobCheckpoint | null, knownZnodes: KnownZnodes | undefined): Promise<void> {
    const { run } = this.#deps;
    const saved = checkpoint?.deletion;
    const nodes = checkpoint?.nodes ?? 0;
    run.begin('running', null, nodes);
    if (saved !== undefined) await this.#resume(saved);
    if (saved?.isScanned !== true) {
      const remaining = await run.countSubtree(this.#spec.at);
      run.begin('running', remaining === null ? null : remaining + run.report.counts.remove, nodes);
      try {
        await this.#scan(checkpoint?.at ?? null, { knownZnodes });
        this.#planner.closeBefore(null);
        await this.#commit(null);
      } finally {
        // The result must count the deletes in flight, even if the scan has failed or was cancelled.
        await this.#deleting;
      }
    }
    await this.#saveCheckpoint(null, []);
  }

  /** Scans the rest of the subtree in a dry run. The pending deletions of a checkpoint are saved already. */
  async plan(checkpoint: JobCheckpoint | null, collector: KnownZnodes | undefined): Promise<void> {
    if (checkpoint?.deletion?.isScanned === true) return;

    for (const state of checkpoint?.deletion?.open ?? [])
      this.#planner.restore(state, await this.#readAgain(state.path));
    await this.#scan(checkpoint?.at ?? null, { collector });
    this.#planner.closeBefore(null);
    await this.#commit(null);
    await this.#deleting;
  }

  async #resume(saved: DeletionCheckpoint): Promise<void> {
    const { open, pending } = await this.#dropBlockedSubtrees(saved);
    // Undo treats each run as a separate operation, so this run must save whatever it still deletes.
    const unsaved = this.#deps.run.deps.before === null ? [] : pending;
    const records = await this.#deps.endpoint.scheduler.map(unsaved, undefined, async (deletion) => {
      const record = await this.#readAgain(deletion.path);
      return record !== null && isSameZnodeVersion(deletion, record.stat) ? [record] : [];
    });
    await this.#saveForUndo(await this.#readMissingValues(records.flat()));
    await this.#deleter.delete(pending, true);
    for (const state of open) this.#planner.restore(state, await this.#readAgain(state.path));
  }

  /** A match may have come back into use since the interruption, such as a replica that has restarted. */
  async #dropBlockedSubtrees(saved: DeletionCheckpoint): Promise<DeletionCheckpoint> {
    const open = saved.open.filter(({ skipReason, obstacle }) => skipReason === null && obstacle === undefined);
    const matches = [...saved.pending, ...open.flatMap(({ deletion }) => deletion ?? [])].filter(
      (each) => each.isSubtree,
    );
    if (this.#checker === null || matches.length === 0) return saved;
    const obstacles = await this.#checker.recheck(matches.map(({ path }) => path));
    const isBlocked = (path: string | null): boolean =>
      path !== null && (obstacles.has(path) || isBlocked(getRelativeParent(path)));
    for (const deletion of saved.pending) {
      const obstacle = obstacles.get(deletion.path);
      if (obstacle !== undefined) this.#planner.skipSubtree(deletion, obstacle);
    }
    return {
      ...saved,
      open: saved.open.map((state) => {
        const obstacle = obstacles.get(state.path);
        return obstacle === undefined ? state : { ...state, obstacle };
      }),
      pending: saved.pending.filter(({ path }) => !isBlocked(path)),
    };
  }

  async #scan(after: string | null, { collector, knownZnodes }: ScanOptions): Promise<void> {
    const { run, endpoint, matcher, root } = this.#deps;
    const walker = new LiveSubtreeWalker(endpoint, root, {
      acl: this.#readsAcl,
      data: (path, head) => (this.#checker === null ? matcher.mayMatch(path, head) : matcher.mayBeInMatch(path, head)),
      largeValues: this.#defersLargeValues ? createPermissionProbe(endpoint) : undefined,
      ephemerals: true,
      knownZnodes,
      within: (relative) => {
        if (this.#planner.isInSkippedSubtree(relative)) {
          collector?.close();
          return false;
        }
        const canMatch = matcher.canMatchBelow(relative);
        if (!canMatch) run.filterPreview?.add(toAbsolutePath(root, relative), 'kept');
        return canMatch;
      },
      kinds: null,
      since: null,
    });
    const entries = throwIfSubtreeRootMissing(walker.read(after), root, true);
    for await (const batch of this.#checker?.check(entries, this.#planner.openSubtree?.path ?? null) ?? entries) {
      for (const entry of batch) {
        if (!run.canStepImmediately()) await run.step();
        collector?.add(entry);
        await this.#planner.visit(entry);
        run.count(entry.path, isSkippedEntry(entry) ? 0 : (entry.stat?.dataLength ?? 0));
        // The first checkpoint follows the root. It fixes the time and the zxid for a resumed run.
        if (entry.path === '' || this.#isBatchDue()) await this.#commit(entry.path);
      }
    }
  }

  #isBatchDue(): boolean {
    const { deletions, bytes } = this.#planner.batch;
    if (deletions.length >= MAX_BATCH_NODES || bytes >= MAX_BATCH_BYTES || this.#hasFailed) return true;
    if (this.#deleting !== null) return false;
    if (deletions.length >= PREFERRED_BATCH_NODES) return true;
    const ageMs = this.#deps.run.deps.clock.monotonicMs() - this.#committedAtMs;
    return ageMs >= (deletions.length > 0 ? MAX_BATCH_AGE_MS : IDLE_CHECKPOINT_INTERVAL_MS);
  }

  /** @param at The last visited path, or null after the end of the traversal. */
  async #commit(at: string | null): Promise<void> {
    const { run } = this.#deps;
    // A checkpoint lists only its own batch as pending, so the previous one must be complete.
    await this.#deleting;
    const batch = await this.#planner.takeBatch();
    const { deletions } = batch;
    if (run.options.dryRun) this.#countLargeValues(batch);
    else await this.#save(batch);
    await this.#saveCheckpoint(at, deletions);
    if (deletions.length > 0 && !run.options.dryRun) run.deps.onWarnings?.(run.report.warnings);
    this.#committedAtMs = run.deps.clock.monotonicMs();
    if (deletions.length === 0) return;
    this.#deleting = this.#deleter.delete(deletions, false);
    this.#deleting.then(
      () => (this.#deleting = null),
      () => (this.#hasFailed = true),
    );
  }

  async #saveCheckpoint(at: string | null, pending: readonly PlannedDeletion[]): Promise<void> {
    const { run } = this.#deps;
    const deletion = { ...this.#clock, open: this.#planner.openStates, pending, isScanned: at === null };
    run.checkpoint(at, [], this.#archive?.fileBytes ?? null, { deletion });
    await run.log.flush();
  }

  #countLargeValues({ deletions, archived }: DeletionBatch): void {
    if (!this.#defersLargeValues) return;
    const ancestors = archived.flatMap(({ isAncestor, stat }) => (isAncestor === true && stat !== null ? stat : []));
    this.#deps.run.largeValueBytes += sumLargeValueBytes([...deletions, ...ancestors]);
  }

  async #save({ archived, deleted }: DeletionBatch): Promise<void> {
    await this.#archive?.append(await this.#readMissingValues(archived));
    await this.#saveForUndo(await this.#readMissingValues(deleted));
  }

  /** The scan reads no data of the ancestors of matches, and may have deferred the large values. */
  async #readMissingValues<T extends NodeRecord>(records: readonly T[]): Promise<T[]> {
    const { endpoint, root } = this.#deps;
    const reader = new NodeReader(endpoint, false, {}, createGatedValueReader(endpoint));

    const unread = records.filter(
      ({ isAncestor, data, stat }) => data === null && (isAncestor === true || isLargeValue(stat?.dataLength ?? 0)),
    );
    const values = new Map(
      await endpoint.scheduler.map(unread, undefined, async ({ path, stat }) => {
        return [path, await reader.readValue(toAbsolutePath(root, path), stat as Stat)] as const;
      }),
    );

    return records.flatMap((record) => {
      const value = values.get(record.path);
      if (value?.absent === null) return { ...record, data: value.data };

      // The job will skip such a match, and an undo must not recreate it without its data.
      const isGone = value !== undefined && record.isAncestor !== true && record.stat?.numChildren === 0;
      return isGone ? [] : record;
    });
  }

  async #saveForUndo(records: readonly LiveNodeRecord[]): Promise<void> {
    const { run, root } = this.#deps;
    const images = records.flatMap((record) =>
      createBeforeImages(
        run.deps.tools,
        toAbsolutePath(root, record.path),
        { kind: 'remove', version: record.stat.version },
        record,
      ),
    );
    if (images.length > 0) await run.deps.before?.save(images);
  }

  /**
   * Reads a znode that an interrupted run has already visited. Returns null if it is missing or unreadable. A large value
   * stays unread until the znode is saved.
   */
  async #readAgain(path: string): Promise<LiveNodeRecord | null> {
    const { endpoint, root } = this.#deps;
    const reader = new NodeReader(endpoint, this.#readsAcl, {}, createPermissionProbe(endpoint));
    const absolute = toAbsolutePath(root, path);

    const head = await reader.readMetadata(absolute);
    if (head.absent !== null) return null;
    const value = await reader.readValue(absolute, head.stat);
    if (value.absent !== null) return null;

    const { data, stat } = value;
    const kind = getKindFromStat(stat);
    return { path, kind, ttlMs: null, data, acl: head.acl, aclMasked: head.masked, stat, changed: false };
  }
}
