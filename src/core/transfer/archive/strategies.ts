/** Decides what the import of a change archive does with each znode. */

import { hashAcl, hashNodeData } from '../hashes.ts';
import type { TransferPlatformUtils } from '../ports.ts';
import { compareNodeRecords, type ArchivedWrite, type NodeRecord } from '../record.ts';
import { asNodeRecord } from '../source.ts';
import type { WriteDecisionOptions } from '../write/decide.ts';
import { skipZnode, type PairedZnode, type ZnodeStep } from '../write/step.ts';
import { decideCopy, type NodeWriteStrategy } from '../write/strategy.ts';

const CHANGED = 'the znode has changed since the archive was written';

/**
 * Creates the strategy that reverts the writes in a change archive. The policy `unchanged` reverts a znode only if it
 * is the one that the archived job wrote, and is unchanged. `removeExtra` deletes only the znodes that the archived job created.
 */
export function createRestoreStrategy(options: WriteDecisionOptions, tools: TransferPlatformUtils): NodeWriteStrategy {
  return {
    childrenFirst: false,
    data: true,
    acl: options.acl,
    decide: (znode) => decideRestore(znode, options, tools),
  };
}

function decideRestore(znode: PairedZnode, options: WriteDecisionOptions, tools: TransferPlatformUtils): ZnodeStep {
  const archived = asNodeRecord(znode.source);
  if (archived === null) return decideCopy(znode, znode.source, options);

  const { write } = archived;
  const current = asNodeRecord(znode.target);
  const keepsLaterChanges = options.policy === 'unchanged';
  if (write?.action === 'create') {
    const isKept =
      options.removeExtra && keepsLaterChanges && current !== null && !isAsCreated(archived, current, tools);
    return isKept ? skipZnode(znode, 'changed', CHANGED, false) : decideCopy(znode, null, options);
  }

  if (znode.target === null) {
    const wasDeletedLater = archived.implied === true || write?.action === 'update';
    if (keepsLaterChanges && wasDeletedLater) return skipZnode(znode, 'changed', CHANGED, true);
    return decideCopy(znode, archived.acl === null ? { ...archived, defaultAcl: true } : archived, options);
  }
  if (write === undefined || current === null) return decideCopy(znode, archived, options);

  const want = selectWrittenParts(archived, write, current);
  const reverts = keepsLaterChanges && isAsWritten(want, write, current, tools) && isWrittenZnode(archived, current);
  return decideCopy(znode, want, reverts ? { ...options, policy: 'overwrite' } : options);
}

const isAsCreated = (created: NodeRecord, current: NodeRecord, tools: TransferPlatformUtils): boolean =>
  isWrittenZnode(created, current) &&
  hashNodeData(tools, current.data) === created.write?.dataHash &&
  !hasLaterAcl(created, current);

/** Whether each part that the restore would change is still as the archived job wrote it. */
function isAsWritten(
  want: NodeRecord,
  write: ArchivedWrite,
  current: NodeRecord,
  tools: TransferPlatformUtils,
): boolean {
  return compareNodeRecords(want, current, { kinds: false, acl: true }).differences.every((difference) =>
    difference === 'data'
      ? hashNodeData(tools, current.data) === write.dataHash
      : current.acl !== null && hashAcl(tools, current.acl) === write.aclHash,
  );
}

/** Whether another client has set the ACL of a znode that the archived job created. */
const hasLaterAcl = (created: NodeRecord, current: NodeRecord): boolean =>
  created.write?.aclHash === undefined &&
  (current.stat?.aversion ?? 0) > 0 &&
  compareNodeRecords(created, current, { kinds: false, acl: true }).differences.includes('acl');

/** Returns false if the current znode is certainly not the one that the archived job created or updated. */
function isWrittenZnode(archived: NodeRecord, { stat }: NodeRecord): boolean {
  if (stat === null) return true;
  if (!hasWrittenCzxid(archived, stat.czxid)) return false;

  // A rebuilt ensemble repeats its zxids.
  const { write, stat: old } = archived;
  if (write?.action === 'update') return old?.ctime === stat.ctime;
  return write?.action !== 'create' || write.created === undefined || stat.ctime >= BigInt(write.created.firstTime);
}

function hasWrittenCzxid({ write, stat: old }: NodeRecord, czxid: bigint): boolean {
  if (write?.action === 'update') return old?.czxid === czxid;
  if (write?.created === undefined || write.action !== 'create') return true;
  return czxid >= BigInt(write.created.firstZxid) && czxid <= BigInt(write.created.lastZxid);
}

/** Returns the state to restore. If the archived job wrote only the data or only the ACL, the other part stays. */
function selectWrittenParts(old: NodeRecord, write: ArchivedWrite, current: NodeRecord): NodeRecord {
  if (write.action === 'delete') return old;
  return {
    ...old,
    ...(write.dataHash === undefined && { data: current.data }),
    ...(write.aclHash === undefined && { acl: null, defaultAcl: true }),
  };
}
