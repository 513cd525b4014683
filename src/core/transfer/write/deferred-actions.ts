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

export interface DeferredWrite {
  readonly relative: string;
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
  /** Whether a descendant of this znode was skipped. If so, this znode cannot be deleted. */
  blocked: boolean;
  /** Like `blocked`, but the descendant was excluded, so keeping this znode is the intended result. */
  hasExcluded?: true | undefined;
  /** In a dry run of an archive or a selection, the number of the znode's children that were not visited. */
  unvisitedChildren?: number | undefined;
  /** The sequence counter that the znode must reach before it gets the ACL. */
  readonly counter?: number | undefined;
}

export const toBlockedRemovalReport = ({ note, unvisitedChildren }: DeferredWrite): NodeWriteReport => ({
  ...note,
  action: 'leave',
  reason: 'hasChildren',
  message: unvisitedChildren ? REMAINING_CHILDREN_MESSAGE : 'some descendants were not deleted',
});

export class DeferredWriteStack {
  #entries: DeferredWrite[] = [];

  /**
   * Rebuilds the stack from a checkpoint.
   *
   * @param at The relative path of the checkpoint.
   */
  static restore(postponed: readonly DeferredNodeAction[], at: string | null): DeferredWriteStack {
    const stack = new DeferredWriteStack();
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
      const before =
        id === null ? null : createPlaceholderRecord(relative, id, act === 'remove' ? version : 0, aversion);
      stack.push({ relative, act, version, acl, before, note, second, blocked, hasExcluded, counter });
    }
    return stack;
  }

  get isEmpty(): boolean {
    return this.#entries.length === 0;
  }

  push(deferred: DeferredWrite): void {
    this.#entries.push(deferred);
  }

  /**
   * Marks all ancestors of the current znode as not deletable. Call this when the current znode will not be deleted.
   */
  blockAll(reason: string | null = null): void {
    for (const entry of this.#entries) entry[reason === 'excluded' ? 'hasExcluded' : 'blocked'] = true;
  }

  /** Records that the traversal has reached this existing znode. */
  visit(path: string): void {
    const parent = this.#entries.at(-1);
    if (parent?.unvisitedChildren && parent.relative === getRelativeParent(path)) parent.unvisitedChildren--;
  }

  /**
   * Pops the deferred writes of all znodes whose subtrees the traversal has finished, deepest first. `path` is the
   * current position of the traversal. If it is null, all writes are popped.
   */
  popCompleted(path: string | null): DeferredWrite[] {
    const out: DeferredWrite[] = [];
    for (;;) {
      const top = this.#entries[this.#entries.length - 1];
      if (top === undefined || (path !== null && isInRelativeSubtree(path, top.relative))) return out;
      this.#entries.pop();
      if (top.unvisitedChildren && !top.hasExcluded) top.blocked = true;
      // A znode that cannot be removed also prevents the removal of its ancestors.
      if (top.blocked) this.blockAll();
      out.push(top);
    }
  }

  takeAll(): DeferredWrite[] {
    return this.popCompleted(null);
  }

  toCheckpointState(): DeferredNodeAction[] {
    return this.#entries.map(({ relative, act, version, acl, before, second, blocked, hasExcluded, counter }) => ({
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
