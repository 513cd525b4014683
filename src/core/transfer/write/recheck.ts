/**
 * Decides what to do after a write conflicted with another client or its reply was lost. Given the planned write and
 * the znode's current state, the write is either done, abandoned or replaced by another one. This file has no side
 * effects.
 */

import type { Stat } from '../../model/stat.ts';
import { isSameNodeData, type NodeRecord } from '../record.ts';
import { isSkippedEntry, type SkippedNodeEntry, type NodeStreamEntry } from '../source.ts';
import { matchesWrittenAcl } from './acl-rules.ts';
import type { NodeWriteDecision } from './decide.ts';
import type { WriteRecheckResult, NodeWriteReport } from './plan.ts';
import { ANY_VERSION, toCreatedOutcome, WRITE_SUCCEEDED, type NodeWriteOperation } from './perform-write.ts';

/** A planned write, with a function that plans it again for a changed znode. */
export interface PlannedWrite {
  readonly act: NodeWriteOperation;
  readonly note: NodeWriteReport;
  /** The znode's state when the write was planned. */
  readonly former: NodeRecord | null;
  /**
   * Decides again what to write, given the znode's current state.
   *
   * @param ours Whether the job's own request may have caused the change.
   */
  readonly redecide: (
    current: NodeStreamEntry | null,
    ours: boolean,
  ) => { readonly decision: NodeWriteDecision | null; readonly act: NodeWriteOperation | null };
}

/**
 * Decides whether a write is done, must be repeated or must be abandoned.
 *
 * @param lost Whether a reply was lost, so that the write may have been applied.
 * @param seen The znode's current state.
 */
export function recheckWrite(
  { act, note, former, redecide }: PlannedWrite,
  lost: boolean,
  seen: NodeStreamEntry | null,
): WriteRecheckResult {
  const emptyResult = { outcome: null, act: null, note, now: null, stops: null };
  const current = lost && seen !== null && isSkippedEntry(seen) ? (assumeOwnWrite(act, former, seen) ?? seen) : seen;
  if (lost && wasApplied(act, former, current)) return { ...emptyResult, outcome: toDoneOutcome(act, current) };
  if (act.kind === 'remove' && current !== null && (!isSkippedEntry(current) || current.left === 'unreadable')) {
    if (
      isSkippedEntry(current)
        ? isSameNodeVersion(act.version, former, current.head?.stat ?? null)
        : isSameNodeVersion(act.version, former, current.stat)
    ) {
      return { ...emptyResult, act, now: isSkippedEntry(current) ? null : current };
    }
    return {
      ...emptyResult,
      outcome: {
        kind: 'refused',
        action: 'leave',
        reason: 'changed',
        message: 'it was changed meanwhile',
        blocks: false,
      },
    };
  }
  const ours =
    lost &&
    current !== null &&
    !isSkippedEntry(current) &&
    (former === null ? hasInitialAcl(act, current) : isExplainedByOwnWrite(act, former, current));
  const revised = redecide(current, ours);
  if (revised.decision === null || revised.decision.action === 'same')
    return { ...emptyResult, outcome: WRITE_SUCCEEDED, note: reportAsMatching(note, revised.decision, lost) };
  const { action, reason, message, differences, stops, blocks } = revised.decision;
  if (revised.act === null) {
    return {
      ...emptyResult,
      outcome: { kind: 'refused', action, reason: reason ?? 'changed', message, blocks },
      stops: stops ? differences : null,
    };
  }
  if (lost && mayBeOverwritten(act, former, current)) {
    const outcome = { action: 'leave', reason: 'changed', message: OVERWRITTEN, blocks: false } as const;
    return { ...emptyResult, outcome: { kind: 'refused', ...outcome } };
  }
  return {
    ...emptyResult,
    act: revised.act,
    note: { ...note, action, reason, message, differences },
    now: current === null || isSkippedEntry(current) ? null : current,
  };
}

const OVERWRITTEN = 'the reply was lost and another client has changed it since, so the write was not repeated';

/** Whether the lost write may have been applied and then overwritten by another client. */
function mayBeOverwritten(
  act: NodeWriteOperation,
  former: NodeRecord | null,
  current: NodeStreamEntry | null,
): boolean {
  if (current === null || isSkippedEntry(current) || current.stat === null || act.kind === 'remove') return false;
  const { czxid, version, aversion } = current.stat;
  if (act.kind === 'create') return version > 0 || aversion > 0;
  if (former !== null && former.stat?.czxid !== czxid) return false;
  return version > (act.data?.version ?? version) + 1 || aversion > (act.acl?.aversion ?? aversion) + 1;
}

/** Reconstructs an unreadable znode from its stat. The ACL that the job wrote may be what made it unreadable. */
function assumeOwnWrite(act: NodeWriteOperation, former: NodeRecord | null, seen: SkippedNodeEntry): NodeRecord | null {
  if (act.kind === 'create') return toRecordWithAssumedData(seen, act.want.data);
  const stat = seen.head?.stat;
  if (act.kind === 'remove' || stat === undefined) return null;
  if (act.data === null) return stat.aversion === (act.acl?.aversion ?? 0) + 1 ? toUnreadableNodeRecord(seen) : null;
  if (stat.version === act.data.version + 1) return toRecordWithAssumedData(seen, act.data.value);
  // An unchanged version means that the data was not written. The old data is unreadable, so use any placeholder that
  // differs from the new data.
  const isUnwritten = stat.version === act.data.version && stat.czxid === former?.stat?.czxid;
  return isUnwritten
    ? { ...toUnreadableNodeRecord(seen), data: act.data.value === null ? new Uint8Array(0) : null }
    : null;
}

const toDoneOutcome = (act: NodeWriteOperation, current: NodeStreamEntry | null): WriteRecheckResult['outcome'] =>
  act.kind === 'create' && current !== null && !isSkippedEntry(current) && current.stat !== null
    ? toCreatedOutcome(current.stat)
    : WRITE_SUCCEEDED;

/**
 * Whether the znode may still be the one that was to be removed.
 *
 * @param stat Null if the session cannot read the stat. The server's version check then decides.
 */
function isSameNodeVersion(version: number, former: NodeRecord | null, stat: Stat | null): boolean {
  if (version === ANY_VERSION || stat === null) return true;
  return former !== null && stat.czxid === former.stat?.czxid && stat.version === version;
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
 * Builds a record for an unreadable znode, assuming that it holds `data`. Returns null if its data length contradicts
 * that.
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

function wasApplied(act: NodeWriteOperation, former: NodeRecord | null, current: NodeStreamEntry | null): boolean {
  if (act.kind === 'remove') return current === null;
  if (current === null || isSkippedEntry(current) || current.stat === null) return false;
  if (act.kind === 'create') {
    return (
      current.stat.version === 0 && isSameNodeData(current.data, act.want.data) && matchesWrittenAcl(current, act.acl)
    );
  }
  if (former !== null && current.stat.czxid !== former.stat?.czxid) return false;
  const { data, acl } = act;
  const dataSet =
    data === null || (current.stat.version === data.version + 1 && isSameNodeData(current.data, data.value));
  const aclSet = acl === null || (current.stat.aversion === acl.aversion + 1 && matchesWrittenAcl(current, acl.value));
  return dataSet && aclSet;
}

/** Whether a znode that the job created still has its temporary ACL. */
function hasInitialAcl(act: NodeWriteOperation, { stat }: NodeRecord): boolean {
  return act.kind === 'change' && stat?.aversion === 0;
}

/**
 * Whether the job's own request alone can explain the znode's current state. Any other change must come from another
 * client.
 */
function isExplainedByOwnWrite(act: NodeWriteOperation, former: NodeRecord, current: NodeRecord): boolean {
  if (
    act.kind !== 'change' ||
    former.stat === null ||
    current.stat === null ||
    former.stat.czxid !== current.stat.czxid
  )
    return false;
  const data = current.stat.version - former.stat.version;
  const acl = current.stat.aversion - former.stat.aversion;
  if (data > 1 || acl > 1 || (data === 1 && (act.data === null || !isSameNodeData(current.data, act.data.value))))
    return false;
  return acl !== 1 || (act.acl !== null && matchesWrittenAcl(current, act.acl.value));
}
