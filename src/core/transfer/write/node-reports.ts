/** Builds the report that a job emits for each znode. */

import type { HazardKind } from '../../model/hazards.ts';
import type { NodeRecord } from '../record.ts';
import type { NodeWriteDecision } from './decide.ts';
import type { NodeWriteReport, NoRequestPlanStep } from './plan.ts';

export const DEFAULT_SKIPPED_ZNODE_REPORT: NodeWriteReport = {
  action: 'leave',
  differences: [],
  reason: null,
  message: null,
  kind: 'persistent',
  dataLength: 0,
};

export function toNodeWriteReport(
  { action, plannedAction, differences, reason, message, warnings, review }: NodeWriteDecision,
  record: NodeRecord | null,
): NodeWriteReport {
  const dataLength = record?.data?.length ?? record?.stat?.dataLength ?? 0;
  return {
    action,
    plannedAction,
    differences,
    reason,
    message,
    kind: record?.kind ?? 'persistent',
    dataLength,
    warnings,
    review,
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

export const ACL_REPAIR_DECISION: NodeWriteDecision = {
  action: 'change',
  differences: ['acl'],
  reason: 'aclRepaired',
  message: 'the znode had a temporary ACL entry from an interrupted job',
  blocks: false,
  stops: false,
};

/** Says why a znode cannot be written. */
export const describeUnwritable = ({ reason, message }: NodeWriteReport): string =>
  [reason, message].filter((part) => part !== null).join(': ');

export function addReportWarnings(note: NodeWriteReport, warnings: HazardKind[]): NodeWriteReport {
  return warnings.length === 0 ? note : { ...note, warnings: [...(note.warnings ?? []), ...warnings] };
}

/** Marks a previewed create that needs a temporary ACL, which a multi cannot replace. */
export const excludeFromMulti = (report: NodeWriteReport): NodeWriteReport =>
  report.review === undefined ? report : { ...report, review: { ...report.review, multiBytes: null } };
