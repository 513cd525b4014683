/**
 * Selects the znodes that a filtered deletion removes. Znodes arrive before their descendants, but a match is selected
 * only after its subtree, and only if all its children were selected. With `subtrees`, the descendants of a match count
 * as matches too, unless `SubtreeChecker` has found an obstacle among them.
 */

import type { HazardKind } from '../../model/hazards.ts';
import type { Stat } from '../../model/stat.ts';
import { getZnodeName } from '../../model/znode-path.ts';
import { formatHexId } from '../../model/zxid.ts';
import { parseRecipeNodeName, SINGLE_ZNODE_ELECTION_PATTERNS } from '../../recipes/recipe-node-names.ts';
import type { MatchDeletionSpec } from '../api.ts';
import { parseSequenceNumber } from '../counters/counter-usage.ts';
import type { NodeKind, NodeRecord } from '../record.ts';
import { isInRelativeSubtree, toAbsolutePath } from '../../model/relative-path.ts';
import { isSkippedEntry } from '../source.ts';
import { hasUnsavableAcl, HIDDEN_ACL_MESSAGE, isKeptForHiddenAcl } from '../write/unsavable-znodes.ts';
import type { MatchSkipReason, OpenZnodeState, PlannedDeletion, SubtreeObstacle } from './checkpoint.ts';
import type { ChildUsage, ZnodeUsageInspector } from './deletion-spec.ts';
import type { LiveNodeRecord } from './match-filter.ts';
import {
  findKeepingOrder,
  findOldestKeptChild,
  isWholeSubtreeMatched,
  type ChildRankingDeps,
} from './newest-children.ts';
import type { CheckedEntry } from './subtree-check.ts';

export const MATCH_SKIP_MESSAGES: Readonly<Record<string, string>> = {
  newest: 'the znode is one of the newest matches, or below one',
  changed: 'the znode or its children changed after the preview or the start of the job',
  inUse: 'an application still needs the znode',
  aclHidden: HIDDEN_ACL_MESSAGE,
  hasChildren: 'the znode has descendants that do not match or were not deleted',
  undecodable: 'the compressed data is corrupt or too large, so the filter cannot be applied',
  unparsed:
    'the data is not recognised as JSON, YAML or properties, is ambiguous, or is too large, so the filter cannot be applied',
  hashHidden: 'the server hides digest hashes without ADMIN permission, so the filter cannot be applied',
};
const OBSTACLE_PROBLEMS: Readonly<Record<SubtreeObstacle['reason'], string>> = {
  ephemeral: 'is ephemeral',
  unreadable: 'is unreadable',
  aclHidden: 'has hidden digest hashes, and cannot be saved for an undo',
  inUse: 'is still needed by an application',
  changed: 'changed after the preview or the start of the job',
  excluded: 'is excluded by the filter',
  age: 'does not have the age that the filter requires',
  denied:
    'has an ACL that does not let this session delete its children. Add credentials. If the server runs with skipACL=yes, delete this match with "zooscope delete --recursive"',
};
const LOCK_ROLES: ReadonlySet<string | undefined> = new Set(['exclusive', 'candidate', 'read', 'write', 'lease']);

/** The work that the planner has selected since the last call of `takeBatch`. */
export interface DeletionBatch {
  /** Children come before their parents. */
  readonly deletions: PlannedDeletion[];
  /** The records of those znodes, if the job saves them for undo. */
  readonly deleted: LiveNodeRecord[];
  /** The records to append to the archive: the same znodes and their ancestors, with parents first. */
  readonly archived: NodeRecord[];
  bytes: number;
}

interface OpenZnode {
  readonly state: OpenZnodeState;
  /** Null if a resumed job could not read the znode again. Nothing in its subtree is deleted then. */
  readonly record: LiveNodeRecord | null;
  childUsage?: ChildUsage | undefined;
}

const createBatch = (): DeletionBatch => ({ deletions: [], deleted: [], archived: [], bytes: 0 });

/** Whether a znode is still the one that matched, with the same data and ACL. */
export const isSameZnodeVersion = (deletion: PlannedDeletion, { czxid, version, aversion }: Stat): boolean =>
  formatHexId(czxid) === deletion.czxid && version === deletion.version && aversion === deletion.aversion;

export class DeletionPlanner {
  readonly #deps: ChildRankingDeps;
  readonly #spec: MatchDeletionSpec;
  readonly #inspectUsage: ZnodeUsageInspector | undefined;
  readonly #open: OpenZnode[] = [];
  #batch = createBatch();
  /** The batch's deletions by index, for each parent whose children may belong to an application. */
  readonly #unclassified = new Map<ChildUsage, number[]>();

  constructor(deps: ChildRankingDeps, spec: MatchDeletionSpec, inspectUsage: ZnodeUsageInspector | undefined) {
    this.#deps = deps;
    this.#spec = spec;
    this.#inspectUsage = inspectUsage;
  }

  get batch(): Readonly<DeletionBatch> {
    return this.#batch;
  }

  async takeBatch(): Promise<DeletionBatch> {
    const { run, root } = this.#deps;
    const batch = this.#batch;
    this.#batch = createBatch();
    for (const [usage, indexes] of this.#unclassified) {
      const isOwned = await usage.isOwned;
      for (const index of indexes) {
        const deletion = batch.deletions[index] as PlannedDeletion;
        if (!isOwned(getZnodeName(deletion.path))) continue;
        run.report.warn('applicationData', toAbsolutePath(root, deletion.path));
        batch.deletions[index] = { ...deletion, warnings: ['applicationData', ...(deletion.warnings ?? [])] };
      }
    }
    this.#unclassified.clear();
    return batch;
  }

  get openStates(): OpenZnodeState[] {
    return this.#open.map(({ state }) => ({ ...state }));
  }

  /** Reopens a znode from a checkpoint. `record` is its current state, or null if it is missing or unreadable. */
  restore(saved: OpenZnodeState, record: LiveNodeRecord | null): void {
    const state = { ...saved };
    this.#open.push({ state, record });
    if (state.deletion === null) return;
    if (record === null || this.#isBelowLostZnode || !isSameZnodeVersion(state.deletion, record.stat))
      state.skipReason ??= 'changed';
  }

  /** Whether an open znode could not be read again. The archive could not hold its descendants without it. */
  get #isBelowLostZnode(): boolean {
    return this.#open.some(({ record }) => record === null);
  }

  /** The open match that is deleted whole or not at all. */
  get openSubtree(): OpenZnodeState | undefined {
    return this.#spec.subtrees && this.#open.find(({ state }) => state.deletion?.isSubtree)?.state;
  }

  /** Whether the znode is a descendant of a match that stays whole, so that the scan need not read it. */
  isInSkippedSubtree(path: string): boolean {
    const match = this.openSubtree;
    if (match === undefined || (match.skipReason === null && match.obstacle === undefined)) return false;
    return path !== match.path && isInRelativeSubtree(path, match.path);
  }

  /** Reports a match that stays whole because of a descendant. */
  skipSubtree(match: PlannedDeletion, { reason, path }: SubtreeObstacle): void {
    const absolute = toAbsolutePath(this.#deps.root, path);
    if (reason === 'inUse') this.#deps.run.report.warn('inUseSkipped', toAbsolutePath(this.#deps.root, match.path));
    this.#skip(match, reason, `the subtree stays, because ${absolute} ${OBSTACLE_PROBLEMS[reason]}`);
    if (reason === 'excluded') this.#addToPreview(path, 'kept');
  }

  /** Takes the next entry of the traversal. */
  async visit(entry: CheckedEntry): Promise<void> {
    this.closeBefore(entry.path);
    if (this.isInSkippedSubtree(entry.path)) return;

    const isBelowMatch = this.openSubtree !== undefined;
    const parent = this.#open.at(-1);
    if (isSkippedEntry(entry)) {
      if (entry.left === 'vanished' && parent !== undefined) parent.state.skipReason ??= 'changed';
      return this.#skip(entry, entry.left, entry.message);
    }

    const record = entry as LiveNodeRecord;
    const { path, stat } = record;
    const { run, matcher } = this.#deps;

    const matches = parent !== undefined && (isBelowMatch || (await run.control.slicer.run(matcher.matches(record))));
    if (typeof matches === 'string') this.#skip(record, matches);
    if (parent !== undefined) parent.state.hasIssuedSequence ||= parseSequenceNumber(path) !== null;
    const verdict =
      matches === true && parent !== undefined ? await this.#judgeMatch(record, parent, isBelowMatch) : null;

    const isSubtree = this.#spec.subtrees === true && !isBelowMatch;
    const state: OpenZnodeState = {
      path,
      numChildren: stat.numChildren,
      deletion:
        verdict === null ? null : { ...planDeletion(record, verdict.warnings), ...(isSubtree && { isSubtree }) },
      ...(entry.obstacle !== undefined && verdict?.skipReason === null && { obstacle: entry.obstacle }),
      skipReason: verdict?.skipReason ?? null,
      isKept: parent?.state.isKept === true || verdict?.skipReason === 'newest',
      deletedChildren: 0,
      // A higher cversion shows that children were deleted earlier. Those may have been sequential.
      hasIssuedSequence: stat.cversion !== stat.numChildren,
      isArchived: false,
      ...(parent?.state.oldestKeptChild === null && { oldestKeptChild: null }),
    };
    this.#open.push({ state, record });
    // Every export starts with its root, even if nothing matches.
    if (parent === undefined) this.#archiveOpenZnodes();
  }

  /** Decides on the znodes whose subtrees end before `path`. Null ends the traversal. */
  closeBefore(path: string | null): void {
    for (let last = this.#open.at(-1); last !== undefined; last = this.#open.at(-1)) {
      if (path !== null && isInRelativeSubtree(path, last.state.path)) return;
      const { deletion, skipReason, deletedChildren, numChildren, obstacle } = last.state;
      if (deletion !== null && obstacle !== undefined) this.skipSubtree(deletion, obstacle);
      else if (deletion !== null && !this.isInSkippedSubtree(deletion.path)) {
        const reason = skipReason ?? (deletedChildren === numChildren ? null : 'hasChildren');
        if (reason === null) this.#select(deletion, last);
        else this.#skip(deletion, reason);
      } else this.#addToPreview(last.state.path, 'kept');
      this.#open.pop();
    }
  }

  async #judgeMatch(
    record: LiveNodeRecord,
    parent: OpenZnode,
    isBelowMatch: boolean,
  ): Promise<{ readonly skipReason: MatchSkipReason | null; readonly warnings: HazardKind[] }> {
    const { run, root, matcher } = this.#deps;
    const skip = (skipReason: MatchSkipReason) => ({ skipReason, warnings: [] });

    if (record.kind === 'ephemeral' && !run.options.ephemerals) return skip('ephemeral');
    if (!isBelowMatch && (await this.#isKept(record, parent.state))) return skip('newest');
    if (matcher.hasChanged(record) || this.#isBelowLostZnode) return skip('changed');

    const path = toAbsolutePath(root, record.path);
    const name = getZnodeName(path);
    // Below a match, `SubtreeChecker` has already looked for znodes in use, unless they only cause a warning.
    if (!isBelowMatch || this.#spec.includeInUse)
      parent.childUsage ??= await this.#inspectUsage?.(toAbsolutePath(root, parent.state.path), name);
    const isNeeded = parent.childUsage?.isNeeded(name) === true;
    if (isNeeded && !this.#spec.includeInUse) {
      run.report.warn('inUseSkipped', path);
      return skip('inUse');
    }

    if (isKeptForHiddenAcl(run, record)) return skip('aclHidden');

    const warnings: HazardKind[] = [];
    if (isNeeded) warnings.push('inUse');
    if (record.kind === 'ephemeral' && isLockZnode(path, name)) warnings.push('heldLock');
    if (run.options.isUndoable && record.kind === 'ephemeral') warnings.push('notRestorable');
    if (run.options.isUndoable && hasUnsavableAcl(record)) warnings.push('hiddenAcl');
    return { skipReason: null, warnings };
  }

  /** Every parent that remains keeps its newest matches. A parent whose whole subtree matches does not remain. */
  async #isKept(record: LiveNodeRecord, parent: OpenZnodeState): Promise<boolean> {
    const { keepNewest } = this.#spec;
    if (keepNewest === 0 || parent.isKept) return parent.isKept;
    if (parent.oldestKeptChild === undefined) {
      const isDeletable = parent.deletion !== null && parent.skipReason === null;
      const isDeleted = isDeletable && (await isWholeSubtreeMatched(this.#deps, parent));
      parent.oldestKeptChild = isDeleted ? null : await findOldestKeptChild(this.#deps, parent, keepNewest);
    }
    const order = parent.oldestKeptChild && findKeepingOrder(record, parent.oldestKeptChild);
    if (order === 'number') this.#deps.run.report.warn('keptByNumber', toAbsolutePath(this.#deps.root, record.path));
    return order !== null;
  }

  #select(planned: PlannedDeletion, { state, record }: OpenZnode): void {
    const { run, root } = this.#deps;
    const deletion = state.hasIssuedSequence
      ? { ...planned, warnings: [...(planned.warnings ?? []), 'counterReset' as const] }
      : planned;
    for (const kind of deletion.warnings ?? []) run.report.warn(kind, toAbsolutePath(root, deletion.path));

    this.#archiveOpenZnodes();
    this.#batch.deletions.push(deletion);
    if (this.#spec.subtrees === deletion.isSubtree) this.#addToPreview(deletion.path, 'selected');
    this.#batch.bytes += deletion.dataLength + deletion.path.length;
    if (record !== null && run.deps.before !== null) this.#batch.deleted.push(record);

    const parent = this.#open.at(-2);
    if (parent !== undefined) parent.state.deletedChildren++;
    if (parent?.childUsage === undefined) return;
    const indexes = this.#unclassified.get(parent.childUsage) ?? [];
    indexes.push(this.#batch.deletions.length - 1);
    this.#unclassified.set(parent.childUsage, indexes);
  }

  #addToPreview(path: string, outcome: 'selected' | 'kept'): void {
    this.#deps.run.filterPreview?.add(toAbsolutePath(this.#deps.root, path), outcome);
  }

  #archiveOpenZnodes(): void {
    if (this.#spec.archive === null) return;
    for (const { state, record } of this.#open) {
      if (state.isArchived || record === null) continue;
      state.isArchived = true;
      const stays = state.deletion === null || state.skipReason !== null;
      this.#batch.archived.push(stays ? { ...record, isAncestor: true } : record);
      if (stays) this.#batch.bytes += record.stat.dataLength;
    }
  }

  #skip(
    { path, kind }: { readonly path: string; readonly kind: NodeKind },
    reason: string,
    message = MATCH_SKIP_MESSAGES[reason] ?? null,
  ): void {
    if (reason !== 'vanished') this.#addToPreview(path, 'kept');
    this.#deps.run.report.add({ path, action: 'leave', differences: [], reason, message, kind, dataLength: 0 }, true);
  }
}

function planDeletion({ path, kind, stat }: LiveNodeRecord, warnings: HazardKind[]): PlannedDeletion {
  const { version, aversion, dataLength } = stat;
  // Deleting a child increases the parent's cversion by one.
  const cversion = (stat.cversion + stat.numChildren) | 0;
  const czxid = formatHexId(stat.czxid);
  return { path, czxid, version, aversion, cversion, dataLength, kind, ...(warnings.length > 0 && { warnings }) };
}

const isLockZnode = (path: string, name: string): boolean =>
  LOCK_ROLES.has(parseRecipeNodeName(name)?.row?.role) ||
  SINGLE_ZNODE_ELECTION_PATTERNS.some((pattern) => pattern.path.test(path));
