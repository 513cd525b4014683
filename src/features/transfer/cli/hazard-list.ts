/** Lists the hazards that refuse a job. A refusal, a dry run and a question all show the same list. */

import { toSingleLine } from '#core/model/display-escape.ts';
import { describeHazard, describeHazardWithAdvice } from '#core/model/hazard-refusal.ts';
import { HAZARDS, type HazardFinding } from '#core/model/hazards.ts';
import { maskNamesInMessage } from '#core/values/readable-names.ts';
import type { TransferOperationAndOperands } from './parsed-command.ts';

/** A plan is applied only whole, so its command would reject `--keep-going`. */
const rejectsOption = (task: TransferOperationAndOperands | undefined, { kind }: HazardFinding): boolean =>
  task !== undefined && 'plan' in task && HAZARDS[kind].option === '--keep-going';

export function formatHazardList(
  title: string,
  findings: readonly HazardFinding[],
  task: TransferOperationAndOperands,
): string {
  const lines = findings.map((finding) => {
    const { text } = rejectsOption(task, finding) ? describeHazard(finding) : describeHazardWithAdvice(finding);
    return `  - ${toSingleLine(text)}\n`;
  });
  return maskNamesInMessage(`zooscope: ${title}:\n${lines.join('')}`);
}

export function formatRefusal(
  findings: readonly HazardFinding[],
  task: TransferOperationAndOperands,
  dryRun: boolean,
): string {
  const verdict = dryRun ? 'would be refused, unless you fix or accept these problems' : 'was refused';
  return formatHazardList(`the ${task.verb} ${verdict}`, findings, task);
}

export const toHazardsJson = (findings: readonly HazardFinding[], task?: TransferOperationAndOperands) =>
  findings.map((finding) => {
    const { kind, count, paths, details } = finding;
    const option = rejectsOption(task, finding) ? null : (HAZARDS[kind].option ?? null);
    return { kind, count, paths, ...(details !== undefined && { details }), option };
  });

/** The error has a line for each znode that differs from the plan. */
export const formatPlanMismatch = ({ message }: Error): string => `zooscope: ${message.replaceAll('\n', '\n  - ')}\n`;
