/** Lists the hazards that refuse a job. A refusal, a dry run and a question all show the same list. */

import { toSingleLine } from '#core/model/display-escape.ts';
import { describeHazardWithAdvice } from '#core/model/hazard-refusal.ts';
import { HAZARDS, type HazardFinding } from '#core/model/hazards.ts';

export function formatHazardList(title: string, findings: readonly HazardFinding[]): string {
  const lines = findings.map((finding) => `  - ${toSingleLine(describeHazardWithAdvice(finding).text)}\n`);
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
