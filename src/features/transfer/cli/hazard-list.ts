/** Lists the hazards that refuse a job. A refusal, a dry run and a question all show the same list. */

import { toSingleLine } from '#core/model/display-escape.ts';
import { describeHazard, describeHazardWithAdvice } from '#core/model/hazard-refusal.ts';
import { HAZARDS, type HazardFinding } from '#core/model/hazards.ts';
import type { TransferOperationAndOperands } from './parsed-command.ts';

export function formatHazardList(
  title: string,
  findings: readonly HazardFinding[],
  task: TransferOperationAndOperands,
): string {
  const lines = findings.map((finding) => {
    // A plan is applied only whole, so the command would reject that option.
    const isAdviceInvalid = 'plan' in task && HAZARDS[finding.kind].option === '--keep-going';
    const { text } = isAdviceInvalid ? describeHazard(finding) : describeHazardWithAdvice(finding);
    return `  - ${toSingleLine(text)}\n`;
  });
  return `zooscope: ${title}:\n${lines.join('')}`;
}

export const toHazardJson = ({ kind, count, paths, details }: HazardFinding) => ({
  kind,
  count,
  paths,
  ...(details !== undefined && { details }),
  option: HAZARDS[kind].option ?? null,
});

/** The error has a line for each znode that differs from the plan. */
export const formatPlanMismatch = ({ message }: Error): string => `zooscope: ${message.replaceAll('\n', '\n  - ')}\n`;
