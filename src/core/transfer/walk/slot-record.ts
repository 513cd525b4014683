/** Converts a znode that a walk has read completely into its record. */

import { isEphemeralStat, type Stat } from '../../model/stat.ts';
import { NO_ZXID } from '../../model/zxid.ts';
import type { ZnodeKindAndTtl, NodeRecord } from '../record.ts';
import type { NodeKindResolver, SkippedNodeEntry } from '../source.ts';
import type { SortedChildNames } from './name-list.ts';
import type { PrefetchedZnode } from './slots.ts';

export interface NodeRecordOptions {
  readonly kinds: NodeKindResolver | null;
  /**
   * Znodes that were modified after this zxid are marked as changed. If the zxid is null, a znode is marked only if it
   * changed while it was being read, so that two replies about it disagree.
   */
  readonly since: bigint | null;
}

export type LiveWalkRecord = NodeRecord & { readonly children?: SortedChildNames };
export type LiveWalkEntry = LiveWalkRecord | SkippedNodeEntry;

const PERSISTENT: ZnodeKindAndTtl = { kind: 'persistent', ttlMs: null };

/**
 * Builds the record of a znode after all its replies have arrived. The stat and the child list come from separate
 * replies. If the number of listed children differs from `stat.numChildren`, the znode changed between these replies
 * and is marked as changed.
 */
export function toNodeRecord(slot: PrefetchedZnode, options: NodeRecordOptions, chroot: string): NodeRecord {
  if (slot.head === null)
    return { path: slot.relative, ...PERSISTENT, data: null, acl: null, aclMasked: false, stat: null, changed: false };
  const { stat, acl, masked } = slot.head;
  const { kind, ttlMs } = resolveNodeKind(options, chroot, slot.path, stat);
  return {
    path: slot.relative,
    kind,
    ttlMs,
    data: slot.data,
    acl,
    aclMasked: masked,
    stat,
    changed: slot.changed || slot.listed !== stat.numChildren || changedSince(stat, options.since ?? NO_ZXID),
  };
}

/**
 * Determines a znode's kind. A Stat shows whether a znode is ephemeral, but container and TTL znodes look like
 * persistent ones (DataNode.copyStat). So these two kinds are looked up in `options.kinds`.
 */
export function resolveNodeKind(options: NodeRecordOptions, chroot: string, path: string, stat: Stat): ZnodeKindAndTtl {
  if (isEphemeralStat(stat)) return { kind: 'ephemeral', ttlMs: null };
  return options.kinds?.kindOf(`${chroot}${path}`, stat.czxid) ?? PERSISTENT;
}

function changedSince({ mzxid, pzxid }: Stat, since: bigint): boolean {
  return since !== NO_ZXID && (mzxid > since || pzxid > since);
}
