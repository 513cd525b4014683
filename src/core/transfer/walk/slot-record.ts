/** Converts a znode that a walk has read completely into its record. */

import type { Stat } from '../../model/stat.ts';
import { NO_ZXID } from '../../model/zxid.ts';
import type { NodeKindInfo, NodeRecord } from '../record.ts';
import type { NodeKindResolver } from '../source.ts';
import type { NodeMetadataResult } from './node-reader.ts';
import type { ReadAheadSlot } from './slots.ts';

export interface NodeRecordOptions {
  readonly kinds: NodeKindResolver | null;
  /**
   * Znodes modified after this zxid are marked as changed. If it is null, only znodes that changed between two replies
   * are marked.
   */
  readonly since: bigint | null;
}

const PERSISTENT: NodeKindInfo = { kind: 'persistent', ttlMs: null };

/**
 * A znode's children are listed in a later reply than its Stat. A child that was created in between is marked as changed
 * itself, and one that was deleted shows as a different child count.
 */
export function toNodeRecord(slot: ReadAheadSlot, options: NodeRecordOptions, chroot: string): NodeRecord {
  const { stat, acl, masked } = slot.head as NodeMetadataResult;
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
 * A Stat reveals only whether a znode is ephemeral. The server hides the owner of container and TTL znodes
 * (DataNode.copyStat).
 */
export function resolveNodeKind(options: NodeRecordOptions, chroot: string, path: string, stat: Stat): NodeKindInfo {
  if (stat.ephemeralOwner !== 0n) return { kind: 'ephemeral', ttlMs: null };
  return options.kinds?.kindOf(`${chroot}${path}`, stat.czxid) ?? PERSISTENT;
}

function changedSince({ mzxid, pzxid }: Stat, since: bigint): boolean {
  return since !== NO_ZXID && (mzxid > since || pzxid > since);
}
