/** Plans a write again for a znode that has changed since the write was first planned. */

import { NO_FINDINGS } from '../findings.ts';
import type { NodeRecord } from '../record.ts';
import { asNodeRecord, type ZnodeRecordOrSkippedEntry } from '../source.ts';
import { aclExposesData } from './acl-rules.ts';
import type { NodeWriteDecision } from './decide.ts';
import type { WriteStep } from './plan.ts';
import type { NodeWriteOperation } from './perform-write.ts';
import type { WritePlannerOptions } from './planner-options.ts';
import { applyRules, isReported } from './step.ts';

export interface ReplannedWrite {
  readonly decision: NodeWriteDecision | null;
  readonly act: NodeWriteOperation | null;
}

/**
 * Plans a write again after its target znode has changed, based on the znode's current state.
 *
 * @param ours Whether a request from this job may have caused that change.
 */
export function replanWrite(
  { strategy, rules }: Pick<WritePlannerOptions, 'strategy' | 'rules'>,
  step: WriteStep,
  now: ZnodeRecordOrSkippedEntry | null,
  ours: boolean,
): ReplannedWrite {
  const { act, relative: path, findings } = step;
  const current = asNodeRecord(now);
  const source = strategy.childrenFirst ? null : buildWantedRecord(step, current);
  const znode = { path, source, target: now, findings, hasChildren: false, parentAcls: null, isOwnChange: ours };
  const decision = applyRules(strategy.decide(znode), rules);
  if (!isReported(decision)) return { decision: null, act: null };

  if (decision.action === 'create' && act.kind === 'create') return { decision, act };
  if (decision.action === 'create' && act.kind === 'change') {
    const message = 'the znode was deleted during the job';
    return { decision: { ...decision, action: 'leave', reason: 'changed', message }, act: null };
  }
  if (decision.action !== 'change' || current?.stat == null || decision.want === null) return { decision, act: null };

  const { version, aversion } = current.stat;
  const acl = decision.differences.includes('acl') ? decision.want.acl : null;
  const data = decision.differences.includes('data') ? { value: decision.want.data, version } : null;
  const aclFirst = data !== null && acl !== null && current.acl !== null && aclExposesData(current.acl, acl);
  const aclWrite = acl === null ? null : { value: acl, aversion };
  return { decision, act: { kind: 'change', data, acl: aclWrite, aclFirst, previousAcl: current.acl } };
}

/** Derives the data and the findings of an update again, because both may depend on the target's value. */
export async function refreshUpdate(
  { inspectAgain }: Pick<WritePlannerOptions, 'inspectAgain'>,
  step: WriteStep,
  now: ZnodeRecordOrSkippedEntry | null,
): Promise<WriteStep> {
  const { act, relative: path, findings } = step;
  const wanted = buildWantedRecord(step, asNodeRecord(now));
  if (act.kind !== 'change' || act.data === null || wanted === null) return step;

  const pair = await inspectAgain?.({ path, a: { ...wanted, ...findings.wholeSource }, b: now });
  const source = asNodeRecord(pair?.a ?? null);
  if (source === null) return step;

  const data = { ...act.data, value: source.data };
  return { ...step, act: { ...act, data }, findings: pair?.findings ?? NO_FINDINGS };
}

/** Returns the state that the znode would have after the write, or null if the write deletes the znode. */
function buildWantedRecord({ act, relative: path, note }: WriteStep, now: NodeRecord | null): NodeRecord | null {
  if (act.kind === 'create') return { ...act.want, path };
  if (act.kind === 'remove') return null;
  return {
    path,
    kind: now?.kind ?? note.kind,
    ttlMs: now?.ttlMs ?? null,
    aclMasked: false,
    stat: null,
    changed: false,
    data: act.data === null ? (now?.data ?? null) : act.data.value,
    acl: act.acl === null ? (now?.acl ?? null) : act.acl.value,
  };
}
