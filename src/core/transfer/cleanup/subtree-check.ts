/**
 * Checks the whole subtree of each match before a deletion with `subtrees` plans any of it. The scan's own entries are
 * held back for that, so only a very large match is read twice.
 */

import { getEffectivePermissions } from '../../model/acl-rights.ts';
import { letsEveryoneDelete } from '../../model/inherited-acl.ts';
import { getRelativeParent, isInRelativeSubtree, toAbsolutePath } from '../../model/relative-path.ts';
import type { Stat } from '../../model/stat.ts';
import { getZnodeName } from '../../model/znode-path.ts';
import { isSkippedEntry, type ZnodeRecordOrSkippedEntry } from '../source.ts';
import { LiveSubtreeWalker } from '../walk/live-walk.ts';
import type { SubtreeObstacle } from './checkpoint.ts';
import type { ChildUsage, ZnodeUsageInspector } from './deletion-spec.ts';
import type { LiveNodeRecord } from './match-filter.ts';
import type { ChildRankingDeps } from './newest-children.ts';
import { createPermissionProbe } from './large-value-readers.ts';
import { isKeptForHiddenAcl } from '../write/unsavable-znodes.ts';

/** A match of up to this size stays in memory between its check and its deletion. A larger one is read twice. */
const MAX_HELD_NODES = 2_048;
const MAX_HELD_BYTES = 8 * 1024 * 1024;

/** An entry of the scan. The root of a match has `obstacle` if its subtree must stay. */
export type CheckedEntry = ZnodeRecordOrSkippedEntry & { readonly obstacle?: SubtreeObstacle };

type DescendantCheck = (entry: ZnodeRecordOrSkippedEntry) => Promise<SubtreeObstacle | null>;

interface HeldMatch {
  readonly match: LiveNodeRecord;
  readonly check: DescendantCheck;
  readonly descendants: ZnodeRecordOrSkippedEntry[];
  bytes: number;
}

export class SubtreeChecker {
  readonly #deps: ChildRankingDeps;
  readonly #inspectUsage: ZnodeUsageInspector | undefined;
  /** The znodes outside all matches on the path to the current one. A resumed scan lacks those of the earlier run. */
  #parents: LiveNodeRecord[] = [];

  /** @param inspectUsage Undefined if the job may delete znodes that are in use. */
  constructor(deps: ChildRankingDeps, inspectUsage: ZnodeUsageInspector | undefined) {
    this.#deps = deps;
    this.#inspectUsage = inspectUsage;
  }

  /**
   * Passes the scan through, but yields a match only after checking its descendants.
   *
   * @param resumed The match in which the scan resumes, which `recheck` has covered.
   */
  async *check(
    batches: AsyncIterable<readonly ZnodeRecordOrSkippedEntry[]>,
    resumed: string | null,
  ): AsyncGenerator<readonly CheckedEntry[]> {
    let current = resumed;
    let held: HeldMatch | null = null;
    for await (const batch of batches) {
      const out: CheckedEntry[] = [];
      for (const entry of batch) {
        if (current === null || !isInRelativeSubtree(entry.path, current)) {
          if (held !== null) out.push(held.match, ...held.descendants);
          const match = await this.#asMatch(entry);
          const obstacle = match && (await this.#checkMatch(match));
          if (match === null) this.#enterParent(entry);
          current = match?.path ?? null;
          held =
            match && obstacle === null ? { match, check: this.#createCheck(match), descendants: [], bytes: 0 } : null;
          if (held === null) out.push(obstacle === null ? entry : { ...entry, obstacle });
        } else if (held === null) out.push(entry);
        else {
          const obstacle = await this.#add(held, entry);
          if (obstacle === undefined) continue;
          out.push(obstacle === null ? held.match : { ...held.match, obstacle }, ...held.descendants);
          held = null;
        }
      }
      yield out;
    }
    if (held !== null) yield [held.match, ...held.descendants];
  }

  /** Checks matches again that an interrupted run had planned, and may have deleted in part. */
  recheck(matches: readonly string[]): Promise<Map<string, SubtreeObstacle>> {
    return this.#scanSubtrees(matches, () => this.#createCheck(null));
  }

  async #asMatch(entry: ZnodeRecordOrSkippedEntry): Promise<LiveNodeRecord | null> {
    if (entry.path === '' || isSkippedEntry(entry)) return null;
    const { run, matcher } = this.#deps;
    const record = entry as LiveNodeRecord;
    return (await run.control.slicer.run(matcher.matches(record))) === true ? record : null;
  }

  #enterParent(entry: ZnodeRecordOrSkippedEntry): void {
    if (isSkippedEntry(entry) || entry.stat?.numChildren === 0) return;

    this.#parents = this.#parents.filter(({ path }) => isInRelativeSubtree(entry.path, path));
    this.#parents.push(entry as LiveNodeRecord);
  }

  /** Finds an obstacle that is known before the descendants of a match are read. */
  async #checkMatch(match: LiveNodeRecord): Promise<SubtreeObstacle | null> {
    const excluded = this.#deps.matcher.findExcludedSubtree(match.path);
    if (excluded !== null) return { reason: 'excluded', path: excluded };
    if (match.stat.numChildren === 0) return null;

    // If the parent refused, the match would stay without its descendants.
    const parent = this.#parents.findLast(({ path }) => path === getRelativeParent(match.path));
    for (const record of parent === undefined ? [match] : [parent, match])
      if (await this.#deniesDelete(record)) return { reason: 'denied', path: record.path };
    return null;
  }

  /** Whether a znode has children that this session certainly cannot delete. */
  async #deniesDelete({ acl, aclMasked, stat }: LiveNodeRecord): Promise<boolean> {
    if (acl === null || stat.numChildren === 0 || letsEveryoneDelete(acl)) return false;

    // Without the server's list of identities, the session could be a superuser.
    const identities = await this.#deps.endpoint.readIdentities();
    if (identities.reported === null) return false;

    // A server with skipACL has shown the znode or its digest hashes, although the ACL forbids that.
    const permissions = getEffectivePermissions(acl, identities);
    const showsHashes = !aclMasked && acl.some(({ id }) => id.scheme === 'digest');
    const ignoresAcls = permissions.read === false || (showsHashes && permissions.admin === false);
    return permissions.delete === false && !ignoresAcls;
  }

  /** Returns the verdict on the match, or undefined if that needs further descendants. */
  async #add(held: HeldMatch, entry: ZnodeRecordOrSkippedEntry): Promise<SubtreeObstacle | null | undefined> {
    const { match } = held;
    held.descendants.push(entry);
    held.bytes += isSkippedEntry(entry) ? 0 : (entry.data?.length ?? 0);
    const obstacle = await held.check(entry);
    if (obstacle !== null) return obstacle;
    if (held.descendants.length < MAX_HELD_NODES && held.bytes < MAX_HELD_BYTES) return undefined;
    return (await this.#scanSubtrees([match.path], () => this.#createCheck(match))).get(match.path) ?? null;
  }

  async #scanSubtrees(
    subtrees: readonly string[],
    createCheck: () => DescendantCheck,
  ): Promise<Map<string, SubtreeObstacle>> {
    const { run, endpoint, root } = this.#deps;
    const obstacles = new Map<string, SubtreeObstacle>();
    const matches = new Set(subtrees);
    // Only a read proves that the session has the READ permission, but no value is needed.
    const largeValues = createPermissionProbe(endpoint);
    const parts = { data: true, largeValues, acl: 'ifPermitted', ephemerals: true, kinds: null, since: null } as const;
    let match = '';
    let check = createCheck();
    for await (const batch of new LiveSubtreeWalker(endpoint, root, { ...parts, within: null, subtrees }).read(null)) {
      for (const entry of batch) {
        if (!run.canStepImmediately()) await run.step();
        if (matches.has(entry.path)) [match, check] = [entry.path, createCheck()];
        const obstacle = obstacles.has(match) ? null : await check(entry);
        if (obstacle !== null && obstacles.set(match, obstacle).size === matches.size) return obstacles;
      }
    }
    return obstacles;
  }

  /** @param match Null for a resumed job, whose own deletions are no change. It has applied the filter before. */
  #createCheck(match: LiveNodeRecord | null): DescendantCheck {
    const { run, root, matcher } = this.#deps;
    const { slicer } = run.control;
    let hasAge: ((descendant: Stat) => boolean) | null | undefined;
    /** The usage of the children of each open parent, by the length of its path. */
    const usages = new Map<number, { readonly parent: string; readonly usage: ChildUsage | undefined }>();
    const isNeeded = async (path: string): Promise<boolean> => {
      const parent = getRelativeParent(path) ?? '';
      const name = getZnodeName(`/${path}`);
      if (usages.get(parent.length)?.parent !== parent)
        usages.set(parent.length, { parent, usage: await this.#inspectUsage?.(toAbsolutePath(root, parent), name) });
      return usages.get(parent.length)?.usage?.isNeeded(name) === true;
    };
    return async (entry) => {
      const { path } = entry;
      if (isSkippedEntry(entry)) {
        if (entry.left !== 'vanished') return { reason: 'unreadable', path };
        return match && { reason: 'changed', path };
      }
      const record = entry as LiveNodeRecord;
      if (record.kind === 'ephemeral' && !run.options.ephemerals) return { reason: 'ephemeral', path };
      if (match === null ? matcher.wasWritten(record) : matcher.hasChanged(record)) return { reason: 'changed', path };
      if (await this.#deniesDelete(record)) return { reason: 'denied', path };
      if (isKeptForHiddenAcl(run, record)) return { reason: 'aclHidden', path };
      if (path === match?.path) return null;
      if (match !== null && (await slicer.run(matcher.isExcluded(path)))) return { reason: 'excluded', path };
      if (hasAge === undefined) hasAge = match && (await slicer.run(matcher.createAgeCheck(match)));
      if (hasAge?.(record.stat) === false) return { reason: 'age', path };
      return (await isNeeded(path)) ? { reason: 'inUse', path } : null;
    };
  }
}
