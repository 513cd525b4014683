/**
 * Decides what to do after a write conflicted with another client or its reply was lost. Given the planned write and
 * the znode's current state, the write is either done, abandoned or replaced by another one. This file has no side
 * effects.
 */

import type { Stat } from '../../model/stat.ts';
import { equalData, type NodeRecord } from '../record.ts';
import { isLeft, type LeftNode, type SourceEntry } from '../source.ts';
import { matchesWrittenAcl } from './acl-rules.ts';
import type { Decision } from './decide.ts';
import type { Look, Note } from './plan.ts';
import { ANY_VERSION, createdAs, DONE, type Act } from './step.ts';

/** A planned write, with the function that decides it again. */
export interface Planned {
  readonly act: Act;
  readonly note: Note;
  /** The znode's state when the write was planned. */
  readonly former: NodeRecord | null;
  /** @param ours Whether the job's own request may have caused the difference. */
  readonly decideAnew: (
    now: SourceEntry | null,
    ours: boolean,
  ) => { readonly decision: Decision | null; readonly act: Act | null };
}

/**
 * @param lost Whether a reply was lost, so that the write may have been applied.
 * @param seen The znode's current state.
 */
export function lookAgain({ act, note, former, decideAnew }: Planned, lost: boolean, seen: SourceEntry | null): Look {
  const look = { outcome: null, act: null, note, now: null, stops: null };
  const now = lost && seen !== null && isLeft(seen) ? (assumeOwnWrite(act, former, seen) ?? seen) : seen;
  if (lost && tookPlace(act, former, now)) return { ...look, outcome: doneAs(act, now) };
  if (act.kind === 'remove' && now !== null && (!isLeft(now) || now.left === 'unreadable')) {
    if (isLeft(now) ? isStill(act.version, former, now.head?.stat ?? null) : isStill(act.version, former, now.stat)) {
      return { ...look, act, now: isLeft(now) ? null : now };
    }
    return {
      ...look,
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
    lost && now !== null && !isLeft(now) && (former === null ? isFresh(act, now) : isOneStepOn(act, former, now));
  const anew = decideAnew(now, ours);
  if (anew.decision === null || anew.decision.action === 'same')
    return { ...look, outcome: DONE, note: noteOf(note, anew.decision, lost) };
  const { action, reason, message, differences, stops, blocks } = anew.decision;
  if (anew.act === null) {
    return {
      ...look,
      outcome: { kind: 'refused', action, reason: reason ?? 'changed', message, blocks },
      stops: stops ? differences : null,
    };
  }
  if (lost && mayBeOverwritten(act, former, now)) {
    const outcome = { action: 'leave', reason: 'changed', message: OVERWRITTEN, blocks: false } as const;
    return { ...look, outcome: { kind: 'refused', ...outcome } };
  }
  return {
    ...look,
    act: anew.act,
    note: { ...note, action, reason, message, differences },
    now: now === null || isLeft(now) ? null : now,
  };
}

const OVERWRITTEN = 'the reply was lost and another client has changed it since, so the write was not repeated';

/** Whether the lost write may have been applied and then overwritten by another client. */
function mayBeOverwritten(act: Act, former: NodeRecord | null, now: SourceEntry | null): boolean {
  if (now === null || isLeft(now) || now.stat === null || act.kind === 'remove') return false;
  const { czxid, version, aversion } = now.stat;
  if (act.kind === 'create') return version > 0 || aversion > 0;
  if (former !== null && former.stat?.czxid !== czxid) return false;
  return version > (act.data?.version ?? version) + 1 || aversion > (act.acl?.aversion ?? aversion) + 1;
}

/** Reconstructs a znode from its stat when the job's own ACL may have made it unreadable. */
function assumeOwnWrite(act: Act, former: NodeRecord | null, seen: LeftNode): NodeRecord | null {
  if (act.kind === 'create') return assumeData(seen, act.want.data);
  const stat = seen.head?.stat;
  if (act.kind === 'remove' || stat === undefined) return null;
  if (act.data === null) return stat.aversion === (act.acl?.aversion ?? 0) + 1 ? unreadRecord(seen) : null;
  if (stat.version === act.data.version + 1) return assumeData(seen, act.data.value);
  // The data is still the old one. Any value that differs from the new data leads to the same decision.
  const isUnwritten = stat.version === act.data.version && stat.czxid === former?.stat?.czxid;
  return isUnwritten ? { ...unreadRecord(seen), data: act.data.value === null ? new Uint8Array(0) : null } : null;
}

const doneAs = (act: Act, now: SourceEntry | null): Look['outcome'] =>
  act.kind === 'create' && now !== null && !isLeft(now) && now.stat !== null ? createdAs(now.stat) : DONE;

/**
 * Whether the znode may still be the one that was to be removed.
 *
 * @param stat Null if the session cannot read the stat. The server's version check then decides.
 */
function isStill(version: number, former: NodeRecord | null, stat: Stat | null): boolean {
  if (version === ANY_VERSION || stat === null) return true;
  return former !== null && stat.czxid === former.stat?.czxid && stat.version === version;
}

/** Builds a record without data from whatever is known about an unreadable znode. */
export function unreadRecord({ path, kind, head }: LeftNode): NodeRecord {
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
export function assumeData(node: LeftNode, data: Uint8Array | null): NodeRecord | null {
  if (node.head?.stat.dataLength !== (data?.length ?? 0)) return null;
  return { ...unreadRecord(node), data };
}

/**
 * Returns the report for a znode that already has the desired state. It counts as our write if a reply was lost, and as
 * unchanged otherwise.
 */
function noteOf(note: Note, decision: Decision | null, lost: boolean): Note {
  return lost || decision === null ? note : { ...note, action: 'same', differences: [] };
}

function tookPlace(act: Act, former: NodeRecord | null, now: SourceEntry | null): boolean {
  if (act.kind === 'remove') return now === null;
  if (now === null || isLeft(now) || now.stat === null) return false;
  if (act.kind === 'create') {
    return now.stat.version === 0 && equalData(now.data, act.want.data) && matchesWrittenAcl(now, act.acl);
  }
  if (former !== null && now.stat.czxid !== former.stat?.czxid) return false;
  const { data, acl } = act;
  const dataSet = data === null || (now.stat.version === data.version + 1 && equalData(now.data, data.value));
  const aclSet = acl === null || (now.stat.aversion === acl.aversion + 1 && matchesWrittenAcl(now, acl.value));
  return dataSet && aclSet;
}

/** Whether a znode that the job created still has its temporary ACL. */
function isFresh(act: Act, { stat }: NodeRecord): boolean {
  return act.kind === 'change' && stat?.aversion === 0;
}

/**
 * Whether the job's own request alone can explain the znode's current state. Any other change must come from another
 * client.
 */
function isOneStepOn(act: Act, former: NodeRecord, now: NodeRecord): boolean {
  if (act.kind !== 'change' || former.stat === null || now.stat === null || former.stat.czxid !== now.stat.czxid)
    return false;
  const data = now.stat.version - former.stat.version;
  const acl = now.stat.aversion - former.stat.aversion;
  if (data > 1 || acl > 1 || (data === 1 && (act.data === null || !equalData(now.data, act.data.value)))) return false;
  return acl !== 1 || (act.acl !== null && matchesWrittenAcl(now, act.acl.value));
}
