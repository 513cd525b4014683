/** Builds the report that a job emits for each znode. */

import { describeReason } from '../../model/result-reasons.ts';
import { getSkipRule } from '../../model/skip-reasons.ts';
import { asNodeRecord } from '../source.ts';
import type { NodeWriteDecision } from './decide.ts';
import type { NodeWriteReport, NoRequestPlanStep } from './plan.ts';
import { getShownAction, type ReportedStep } from './step.ts';

/** A job does not look at the descendants of a skipped znode. */
const BELOW_SKIPPED_ZNODE: NodeWriteReport = {
  action: 'leave',
  differences: [],
  reason: 'below',
  message: null,
  kind: 'persistent',
  dataLength: 0,
};

export function toNodeWriteReport(step: ReportedStep): NodeWriteReport {
  const { action, differences, reason, message, warnings } = step;
  const record = step.want ?? asNodeRecord(step.target);
  const shown = getShownAction(step);
  return {
    action,
    plannedAction: shown === action ? undefined : step.refusedAction,
    differences,
    reason,
    message,
    kind: record?.kind ?? 'persistent',
    dataLength: record?.data?.length ?? record?.stat?.dataLength ?? 0,
    warnings,
  };
}

export function createReportOnlyStep(
  relative: string,
  note: NodeWriteReport,
  leftOut: boolean,
  silent: boolean,
): NoRequestPlanStep {
  return { kind: 'note', relative, note, leftOut, silent };
}

/** Returns the result of a step for which no request is sent. */
export function toUnwrittenResult(step: ReportedStep): NoRequestPlanStep {
  const { path, action, reason } = step;
  if (reason === 'below') return createReportOnlyStep(path, BELOW_SKIPPED_ZNODE, true, true);

  const isLeftOut = action === 'leave' && getSkipRule(reason).isByRule === true;
  return createReportOnlyStep(path, toNodeWriteReport(step), isLeftOut, false);
}

export const ACL_REPAIR_DECISION: NodeWriteDecision = {
  action: 'change',
  differences: ['acl'],
  reason: 'aclRepaired',
  message: 'the znode had a temporary ACL entry from an interrupted job',
  blocks: false,
  stops: false,
};

/** Says why a znode cannot be written. */
export const describeUnwritable = (report: Pick<NodeWriteReport, 'reason' | 'message'>): string =>
  describeReason(report);
