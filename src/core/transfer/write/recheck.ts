/**
 * Decides what to do after a write conflicted with another client or its reply was lost. Given the planned write and
 * the znode's current state, the write is either done, abandoned or replaced by another one. This file has no side
 * effects.
 */

import type { Stat } from '../../model/stat.ts';
import { isSameNodeData, type NodeRecord } from '../record.ts';
import { asNodeRecord, isSkippedEntry, type SkippedNodeEntry, type ZnodeRecordOrSkippedEntry } from '../source.ts';
import { planAclRollback } from './acl-rollback.ts';
import { matchesWrittenAcl } from './acl-rules.ts';
import type { NodeWriteDecision } from './decide.ts';
import type { ZnodeRereadResult, NodeWriteReport } from './plan.ts';
import {
  ANY_VERSION,
  createOutcomeForNewZnode,
  WRITE_SUCCEEDED,
  hasOtherAclVersion,
  ZNODE_MODIFIED,
  type JobWriteOutcome,
  type NodeChange,
  type NodeWriteOperation,
} from './perform-write.ts';

/** A planned write, with a function that plans it again for a changed znode. */
export interface PlannedWrite {
  readonly act: NodeWriteOperation;
  readonly note: NodeWriteReport;
  /** The znode's state when the write was planned. */
  readonly former: NodeRecord | null;
  /**
   * Decides again what to write, after the znode has changed since the write was planned.
   *
   * @param ours Whether the job's own request may have caused that change.
   */
  readonly redecide: (
    current: ZnodeRecordOrSkippedEntry | null,
    ours: boolean,
  ) => { readonly decision: NodeWriteDecision | null; readonly act: NodeWriteOperation | null };
}

/**
 * Decides whether a write is done, must be repeated or must be abandoned.
 *
 * @param lost Whether a reply was lost, so that the write may have been applied.
 * @param seen The znode's current state.
 */
export function decideWriteRetry(
  planned: PlannedWrite,
  lost: boolean,
  seen: ZnodeRecordOrSkippedEntry | null,
): ZnodeRereadResult {
  const { act: operation, note, former: plannedRecord } = planned;
  const mayBeHiddenByOwnWrite = lost && seen !== null && isSkippedEntry(seen);
  const current = mayBeHiddenByOwnWrite ? (assumeOwnWrite(operation, plannedRecord, seen) ?? seen) : seen;

  const half = findHalfWrite(operation, plannedRecord, current);
  const emptyResult = { outcome: null, act: null, note, now: null, stops: null, ...(half !== null && { half }) };

  if (lost && wasApplied(operation, plannedRecord, current))
    return { ...emptyResult, outcome: toDoneOutcome(operation, current) };

  if (operation.kind === 'remove' && isReadOrUnreadable(current))
    return { ...emptyResult, ...decideDeletionRetry(operation, plannedRecord, current) };

  return { ...emptyResult, ...replanWrite(planned, lost, current) };
}

/** Whether the znode exists, and was not skipped for any other reason than a missing READ permission. */
function isReadOrUnreadable(current: ZnodeRecordOrSkippedEntry | null): current is ZnodeRecordOrSkippedEntry {
  return current !== null && (!isSkippedEntry(current) || current.left === 'unreadable');
}

/** Repeats a deletion, unless another client has modified or recreated the znode. */
function decideDeletionRetry(
  deletion: Extract<NodeWriteOperation, { kind: 'remove' }>,
  plannedRecord: NodeRecord | null,
  current: ZnodeRecordOrSkippedEntry,
): Partial<ZnodeRereadResult> {
  const stat = isSkippedEntry(current) ? (current.head?.stat ?? null) : current.stat;
  if (!isSameNodeVersion(deletion.version, plannedRecord, stat) || hasOtherAclVersion(deletion, stat))
    return { outcome: ZNODE_MODIFIED };

  return { act: deletion, now: asNodeRecord(current) };
}

/** Applies the job's rules to the znode's current state. The result is either a final outcome or another write. */
function replanWrite(
  { act: operation, note, former: plannedRecord, redecide }: PlannedWrite,
  lost: boolean,
  current: ZnodeRecordOrSkippedEntry | null,
): Partial<ZnodeRereadResult> {
  const now = asNodeRecord(current);
  const mayBeOwnChange = lost && now !== null && mayResultFromOwnWrite(operation, plannedRecord, now);
  const { decision, act } = redecide(current, mayBeOwnChange);

  if (decision === null || decision.action === 'same')
    return { outcome: WRITE_SUCCEEDED, note: reportAsMatching(note, decision, lost) };

  const { action, reason, message, differences, stops, blocks } = decision;
  if (act === null) {
    return {
      outcome: { kind: 'refused', action, reason: reason ?? 'changed', message, blocks },
      stops: stops ? differences : null,
    };
  }

  if (lost && mayBeOverwritten(operation, plannedRecord, current)) return { outcome: skipAsChanged(OVERWRITTEN) };

  return { act, note: { ...note, action, reason, message, differences }, now };
}

function skipAsChanged(message: string): JobWriteOutcome {
  return { kind: 'refused', action: 'leave', reason: 'changed', message, blocks: false };
}

/** @param plannedRecord Null if the znode did not exist before the job. */
function mayResultFromOwnWrite(
  operation: NodeWriteOperation,
  plannedRecord: NodeRecord | null,
  current: NodeRecord,
): boolean {
  if (plannedRecord === null) return hasInitialAcl(operation, current);
  return isExplainedByOwnWrite(operation, plannedRecord, current);
}

const OVERWRITTEN =
  'the write was not retried, because its reply was lost and another client has since modified the znode';

/** Whether a write whose reply was lost may have been applied, and then overwritten by another client. */
function mayBeOverwritten(
  operation: NodeWriteOperation,
  plannedRecord: NodeRecord | null,
  current: ZnodeRecordOrSkippedEntry | null,
): boolean {
  if (current === null || isSkippedEntry(current) || current.stat === null || operation.kind === 'remove') return false;
  const { czxid, version, aversion } = current.stat;
  if (operation.kind === 'create') return version > 0 || aversion > 0;
  if (plannedRecord !== null && plannedRecord.stat?.czxid !== czxid) return false;
  return version > (operation.data?.version ?? version) + 1 || aversion > (operation.acl?.aversion ?? aversion) + 1;
}

/**
 * Infers the state of a znode that the session cannot read, from its stat and from the job's write. The job's own write
 * may have set the ACL that made the znode unreadable.
 */
function assumeOwnWrite(
  operation: NodeWriteOperation,
  plannedRecord: NodeRecord | null,
  seen: SkippedNodeEntry,
): NodeRecord | null {
  if (operation.kind === 'create') return toRecordWithAssumedData(seen, operation.want.data);
  const stat = seen.head?.stat;
  if (operation.kind === 'remove' || stat === undefined) return null;
  if (operation.data === null)
    return stat.aversion === (operation.acl?.aversion ?? 0) + 1 ? toUnreadableNodeRecord(seen) : null;
  if (stat.version === operation.data.version + 1) return toRecordWithAssumedData(seen, operation.data.value);
  // If the version is unchanged, the job's data was not written. The znode's actual data is unreadable, so the record
  // gets a dummy value that differs from the job's data.
  const isUnwritten = stat.version === operation.data.version && stat.czxid === plannedRecord?.stat?.czxid;
  return isUnwritten
    ? { ...toUnreadableNodeRecord(seen), data: operation.data.value === null ? new Uint8Array(0) : null }
    : null;
}

const toDoneOutcome = (
  operation: NodeWriteOperation,
  current: ZnodeRecordOrSkippedEntry | null,
): ZnodeRereadResult['outcome'] =>
  operation.kind === 'create' && current !== null && !isSkippedEntry(current) && current.stat !== null
    ? createOutcomeForNewZnode(current.stat)
    : WRITE_SUCCEEDED;

/**
 * Whether the znode may still be the same znode, at the same version, as when its deletion was planned.
 *
 * @param stat Null if the session cannot read the stat. The result is then true, and the server checks the version when
 *   it deletes the znode.
 */
function isSameNodeVersion(version: number, plannedRecord: NodeRecord | null, stat: Stat | null): boolean {
  if (version === ANY_VERSION || stat === null) return true;
  return plannedRecord !== null && stat.czxid === plannedRecord.stat?.czxid && stat.version === version;
}

/** Builds a record without data from whatever is known about an unreadable znode. */
export function toUnreadableNodeRecord({ path, kind, head }: SkippedNodeEntry): NodeRecord {
  return {
    path,
    kind,
    ttlMs: null,
    data: null,
    acl: head?.acl ?? null,
    aclMasked: head?.aclMasked ?? false,
    stat: head?.stat ?? null,
    changed: false,
  };
}

/**
 * Builds a record for an unreadable znode, assuming that the znode holds `data`. Returns null if the data length in the
 * znode's stat differs from the length of `data`.
 */
export function toRecordWithAssumedData(node: SkippedNodeEntry, data: Uint8Array | null): NodeRecord | null {
  if (node.head?.stat.dataLength !== (data?.length ?? 0)) return null;
  return { ...toUnreadableNodeRecord(node), data };
}

/**
 * Returns the report for a znode that already has the desired state. If a reply was lost, the znode counts as written
 * by this job. Otherwise it counts as unchanged.
 */
function reportAsMatching(note: NodeWriteReport, decision: NodeWriteDecision | null, lost: boolean): NodeWriteReport {
  return lost || decision === null ? note : { ...note, action: 'same', differences: [] };
}

function wasApplied(
  operation: NodeWriteOperation,
  plannedRecord: NodeRecord | null,
  current: ZnodeRecordOrSkippedEntry | null,
): boolean {
  if (operation.kind === 'remove') return current === null;
  if (current === null || isSkippedEntry(current) || current.stat === null) return false;
  if (operation.kind === 'create') {
    return (
      current.stat.version === 0 &&
      isSameNodeData(current.data, operation.want.data) &&
      matchesWrittenAcl(current, operation.acl)
    );
  }
  if (plannedRecord !== null && current.stat.czxid !== plannedRecord.stat?.czxid) return false;
  return hasData(current, operation) && hasAcl(current, operation);
}

const hasData = (current: NodeRecord, { data }: NodeChange): boolean =>
  data === null || (current.stat?.version === data.version + 1 && isSameNodeData(current.data, data.value));

const hasAcl = (current: NodeRecord, { acl }: NodeChange): boolean =>
  acl === null || (current.stat?.aversion === acl.aversion + 1 && matchesWrittenAcl(current, acl.value));

function findHalfWrite(
  operation: NodeWriteOperation,
  plannedRecord: NodeRecord | null,
  seen: ZnodeRecordOrSkippedEntry | null,
): NonNullable<ZnodeRereadResult['half']> | null {
  if (operation.kind !== 'change' || operation.data === null || operation.acl === null || seen === null) return null;
  const current = isSkippedEntry(seen) ? toUnreadableNodeRecord(seen) : seen;
  const { stat } = current;
  if (stat === null || stat.czxid !== plannedRecord?.stat?.czxid) return null;
  const isAclSet = hasAcl(current, operation);
  if (isAclSet === hasData(current, operation)) return null;
  return { rollback: isAclSet ? planAclRollback(operation, stat.czxid, stat) : null };
}

/**
 * Whether a znode that the job created still has the temporary ACL from its creation, and so still needs its final ACL.
 */
function hasInitialAcl(operation: NodeWriteOperation, { stat }: NodeRecord): boolean {
  return operation.kind === 'change' && stat?.aversion === 0;
}

/**
 * Whether the job's own write accounts for every change to the znode since the write was planned. If not, another
 * client has changed the znode.
 */
function isExplainedByOwnWrite(operation: NodeWriteOperation, plannedRecord: NodeRecord, current: NodeRecord): boolean {
  if (
    operation.kind !== 'change' ||
    plannedRecord.stat === null ||
    current.stat === null ||
    plannedRecord.stat.czxid !== current.stat.czxid
  )
    return false;
  const data = current.stat.version - plannedRecord.stat.version;
  const acl = current.stat.aversion - plannedRecord.stat.aversion;
  if (
    data > 1 ||
    acl > 1 ||
    (data === 1 && (operation.data === null || !isSameNodeData(current.data, operation.data.value)))
  )
    return false;
  return acl !== 1 || (operation.acl !== null && matchesWrittenAcl(current, operation.acl.value));
}
