/** Describes the steps of a dry run for a review: what each one writes, its size, and its token. */

import type { PreviewedWrite } from '../api.ts';
import { isSameNodeData } from '../record.ts';
import { asNodeRecord } from '../source.ts';
import type { ValueStage } from '../values/map-pairs.ts';
import type { ValueComparer } from '../values/ports.ts';
import { listZnodeVersions } from './before-images.ts';
import { ACL_REPAIR_DECISION } from './node-reports.ts';
import { computeWriteRequestBytes } from './perform-write.ts';
import type { ResultDetails } from './report-result.ts';
import type { RuleContext } from './rule-context.ts';
import { addWarnings, changesValue, isWrite, type WriteRule, type ZnodeStep } from './step.ts';
import { computeOverwriteToken, computeToken } from './tokens.ts';

/** Covers the header of an operation in a multi, and its stat in the reply. */
const MULTI_OVERHEAD_BYTES = 96;

type ReviewContext = RuleContext & {
  readonly kind: 'write' | 'move';
  readonly savedPlan?: unknown;
  readonly listsVersions?: true | undefined;
};

/** Lists the differing settings of each value, and finds the marked ones. */
export const createReviewStage = (compareValues: ValueComparer): ValueStage =>
  function* (change, pair) {
    const a = asNodeRecord(pair.a);
    const b = asNodeRecord(pair.b);
    if (a === null ? b === null : b !== null && isSameNodeData(a.data, b.data)) return;

    const values = yield* compareValues({ ...change, a, b });
    return Object.keys(values).length > 0 ? { values } : undefined;
  };

export const warnAboutMarkedSettings: WriteRule = (step) =>
  step.findings.values?.marked && changesValue(step.action, step) ? addWarnings(step, 'changesMarked') : step;

/**
 * Returns null if the write cannot be part of a multi. That has no setACL operation, so it cannot replace a temporary
 * ACL either, and only newer servers accept container and TTL znodes in one.
 */
export function estimateMultiBytes(serverRoot: string, { path, differences, want, newAcl }: ZnodeStep): number | null {
  const isSpecialCreate = newAcl !== null && (newAcl.temporary !== null || want?.kind !== 'persistent');
  if (differences.includes('acl') || isSpecialCreate) return null;

  const act =
    want === null ? { kind: 'remove' as const, version: 0 } : { kind: 'create' as const, want, acl: want.acl ?? [] };
  return MULTI_OVERHEAD_BYTES + computeWriteRequestBytes(`${serverRoot}/${path}`, act);
}

/** A review does not list identical znodes, and does not offer the repair of a temporary ACL as a choice. */
export function describeForReview(context: ReviewContext, step: ZnodeStep): ResultDetails | null {
  if (step.action === 'same') return null;
  if (step.reason === ACL_REPAIR_DECISION.reason) return {};

  const target = asNodeRecord(step.target);
  const values = changesValue(step.refusedAction ?? step.action, step) ? step.findings.values : undefined;
  const needsVersions = context.listsVersions ?? values?.settings ?? values?.isDeferred;
  // A saved plan is tied to the old values that it lists, and a move must find its copies unchanged.
  const mayOverwrite = context.kind === 'write' && context.savedPlan === undefined;
  const overwriteToken = mayOverwrite ? computeOverwriteToken(context.run.deps.tools, step) : null;
  const review: PreviewedWrite = {
    modifiedMs: target?.stat == null ? null : Number(target.stat.mtime),
    ...describeWrite(context, step),
    ...(overwriteToken !== null && { overwriteToken }),
    ...(values && { values }),
    ...(needsVersions && { versions: listZnodeVersions(asNodeRecord(step.source), target) }),
  };
  return { review };
}

function describeWrite({ run, opened, serverRoot }: RuleContext, step: ZnodeStep): Omit<PreviewedWrite, 'modifiedMs'> {
  if (!isWrite(step) && step.refusedAction === undefined) return { token: null, multiBytes: null };

  const { differences, want, newAcl } = step;
  const acl = differences.includes('acl') ? want?.acl : newAcl?.acl;
  return {
    token: computeToken(run.deps.tools, step),
    multiBytes: estimateMultiBytes(serverRoot, step),
    ...(acl && { acl: [...acl] }),
    ...(newAcl && { isModeUnknown: !opened.source.kinds }),
    ...(newAcl?.isDefault && { hasDefaultAcl: true }),
    ...(newAcl?.choice && { aclChoice: newAcl.choice }),
  };
}
