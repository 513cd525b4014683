/**
 * Holds the writes that must wait until all descendants of a znode have been processed. Every write on the stack is for
 * the znode that the traversal is visiting, or for one of its ancestors.
 */

import { formatHexId, parseHexId } from '../../model/zxid.ts';
import type { Acl } from '../../model/acl.ts';
import type { DeferredNodeAction } from '../job-log.ts';
import { getRelativeParent, isInRelativeSubtree, splitRelativePath } from '../../model/relative-path.ts';
import type { NodeRecord } from '../record.ts';
import { REMAINING_CHILDREN_MESSAGE } from './perform-write.ts';
import type { NodeWriteReport } from './plan.ts';
import type { ZnodeStep } from './step.ts';

export interface DeferredEntry {
  readonly relative: string;
  /** Whether a descendant of this znode was skipped. If so, this znode cannot be deleted. */
  blocked: boolean;
  /** Like `blocked`, but the descendant was excluded, so keeping this znode is the intended result. */
  hasExcluded?: true | undefined;
  /** In a dry run of an archive or a selection, the number of the znode's children that were not visited. */
  unvisitedChildren?: number | undefined;
}

export interface DeferredWrite extends DeferredEntry {
  readonly act: 'remove' | 'setAcl';
  /** The version that the write requires: the data version for a removal, and the ACL version otherwise. */
  readonly version: number;
  readonly acl: readonly Acl[] | null;
  /** The znode's state when the write was planned. */
  readonly before: NodeRecord | null;
  readonly note: NodeWriteReport;
  /**
   * Whether an earlier step has already added the znode to the job's counts, so that this write must not count it
   * again.
   */
  readonly second: boolean;
  /** The sequence counter that the znode must reach before it gets the ACL. */
  readonly counter?: number | undefined;
}

/** Returns why a znode stays for its descendants, or null if it can be deleted. */
export function explainKeptParent({ blocked, hasExcluded, unvisitedChildren }: DeferredEntry) {
  if (!blocked && !hasExcluded) return null;

  const message = unvisitedChildren ? REMAINING_CHILDREN_MESSAGE : 'some descendants were not deleted';
  return { reason: 'hasChildren', message };
}

export class DeferredStack<Entry extends DeferredEntry> {
  readonly #entries: Entry[] = [];

  get entries(): readonly Entry[] {
    return this.#entries;
  }

  get isEmpty(): boolean {
    return this.#entries.length === 0;
  }

  push(entry: Entry): void {
    this.#entries.push(entry);
  }

  /** Moves the traversal to a step. Returns the entries whose subtrees it has finished, deepest first. */
  advanceTo({ path, action, reason, target }: ZnodeStep): Entry[] {
    const completed = this.#popCompleted(path);

    const parent = this.#entries.at(-1);
    if (parent?.unvisitedChildren && target !== null && parent.relative === getRelativeParent(path))
      parent.unvisitedChildren--;

    if (action === 'leave' || action === 'fail') this.#blockAll(reason);
    return completed;
  }

  takeAll(): Entry[] {
    return this.#popCompleted(null);
  }

  /** Marks all ancestors of the current znode as not deletable, because that znode stays. */
  #blockAll(reason: string | null = null): void {
    for (const entry of this.#entries) entry[reason === 'excluded' ? 'hasExcluded' : 'blocked'] = true;
  }

  #popCompleted(path: string | null): Entry[] {
    const out: Entry[] = [];
    for (;;) {
      const top = this.#entries.at(-1);
      if (top === undefined || (path !== null && isInRelativeSubtree(path, top.relative))) return out;
      this.#entries.pop();
      if (top.unvisitedChildren && !top.hasExcluded) top.blocked = true;
      // A znode that cannot be removed also prevents the removal of its ancestors.
      if (top.blocked) this.#blockAll();
      out.push(top);
    }
  }
}

/** @param at The relative path of the checkpoint. */
export function restoreDeferredWrites(
  postponed: readonly DeferredNodeAction[],
  at: string | null,
): DeferredStack<DeferredWrite> {
  const stack = new DeferredStack<DeferredWrite>();
  const names = at === null ? [] : splitRelativePath(at);
  for (const { depth, act, version, czxid, aversion, acl, blocked, hasExcluded, second, counter } of postponed) {
    const relative = names.slice(0, depth).join('/');
    const note: NodeWriteReport = {
      action: act === 'remove' ? 'remove' : 'change',
      differences: act === 'remove' ? [] : ['acl'],
      reason: null,
      message: null,
      kind: 'persistent',
      dataLength: 0,
    };
    const id = parseHexId(czxid);
    const before = id === null ? null : createPlaceholderRecord(relative, id, act === 'remove' ? version : 0, aversion);
    stack.push({ relative, act, version, acl, before, note, second, blocked, hasExcluded, counter });
  }
  return stack;
}

export function toCheckpointState({ entries }: DeferredStack<DeferredWrite>): DeferredNodeAction[] {
  return entries.map(({ relative, act, version, acl, before, second, blocked, hasExcluded, counter }) => ({
    depth: splitRelativePath(relative).length,
    act,
    version,
    aversion: before?.stat?.aversion ?? 0,
    czxid: before?.stat == null ? '' : formatHexId(before.stat.czxid),
    acl,
    second,
    blocked,
    hasExcluded,
    counter,
  }));
}

function createPlaceholderRecord(path: string, czxid: bigint, version: number, aversion: number): NodeRecord {
  const stat = {
    czxid,
    mzxid: czxid,
    ctime: 0n,
    mtime: 0n,
    version,
    cversion: 0,
    aversion,
    ephemeralOwner: 0n,
    dataLength: 0,
    numChildren: 0,
    pzxid: czxid,
  };
  return { path, kind: 'persistent', ttlMs: null, data: null, acl: null, aclMasked: false, stat, changed: false };
}
