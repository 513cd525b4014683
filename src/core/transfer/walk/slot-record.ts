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
 * Builds the record of a completely read znode. The znode counts as changed if its child list differs from
 * `stat.numChildren`, because the two come from separate replies.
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
 * Determines a znode's kind. A Stat reveals only whether it is ephemeral (DataNode.copyStat), so container and TTL
 * znodes are looked up in `options.kinds`.
 */
export function resolveNodeKind(options: NodeRecordOptions, chroot: string, path: string, stat: Stat): NodeKindInfo {
  if (stat.ephemeralOwner !== 0n) return { kind: 'ephemeral', ttlMs: null };
  return options.kinds?.kindOf(`${chroot}${path}`, stat.czxid) ?? PERSISTENT;
}

function changedSince({ mzxid, pzxid }: Stat, since: bigint): boolean {
  return since !== NO_ZXID && (mzxid > since || pzxid > since);
}
