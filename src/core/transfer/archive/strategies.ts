/** Adapts the write strategies to jobs that import a change archive. */

import { hashAcl, hashNodeData } from '../hashes.ts';
import type { TransferPlatformUtils } from '../ports.ts';
import { compareNodeRecords, type ArchivedWrite, type NodeRecord } from '../record.ts';
import { asNodeRecord, isSkippedEntry } from '../source.ts';
import type { WriteDecisionRules } from '../write/decide.ts';
import { createCopyStrategy, skipZnode, type NodeWriteStrategy, type WriteStrategyResult } from '../write/strategy.ts';

/**
 * Creates the strategy that reverts the writes in a change archive. The policy `unchanged` reverts a znode only if it
 * is the one that the archived job wrote, and is unchanged. `removeExtra` deletes only the znodes that the archived job created.
 */
export function createRestoreStrategy(rules: WriteDecisionRules, tools: TransferPlatformUtils): NodeWriteStrategy {
  const copy = createCopyStrategy(rules);
  const overwrite = createCopyStrategy({ ...rules, policy: 'overwrite' });
  const keepsLaterChanges = rules.policy === 'unchanged';
  const skipChanged = (blocks: boolean): WriteStrategyResult =>
    skipZnode('changed', 'the znode has changed since the archive was written', blocks);
  return {
    ...copy,
    choose(path, a, b, isOwnChange) {
      if (a === null || isSkippedEntry(a)) return copy.choose(path, a, b, isOwnChange);
      const { write } = a;
      const current = asNodeRecord(b);
      if (write?.action === 'create') {
        const isChanged =
          current !== null &&
          (!isWrittenZnode(a, current) ||
            hashNodeData(tools, current.data) !== write.dataHash ||
            hasLaterAcl(a, current));
        return rules.removeExtra && keepsLaterChanges && isChanged
          ? skipChanged(false)
          : copy.choose(path, null, b, false);
      }
      if (b === null && keepsLaterChanges && (a.implied === true || write?.action === 'update'))
        return skipChanged(true);
      if (write === undefined || current === null)
        return copy.choose(path, a.acl === null && b === null ? { ...a, defaultAcl: true } : a, b, isOwnChange);
      const want = selectWrittenParts(a, write, current);
      const isAsWritten = compareNodeRecords(want, current, { kinds: false, acl: true }).differences.every(
        (difference) =>
          difference === 'data'
            ? hashNodeData(tools, current.data) === write.dataHash
            : current.acl !== null && hashAcl(tools, current.acl) === write.aclHash,
      );
      const reverts = keepsLaterChanges && isAsWritten && isWrittenZnode(a, current);
      return (reverts ? overwrite : copy).choose(path, want, current, isOwnChange);
    },
  };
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
