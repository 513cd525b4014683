/** Removes the steps of a finding that do not apply to the situation at hand. */

import type { LensFinding } from '../../contract.ts';

/** Keeps the findings' destructive steps only if their precondition holds, such as a live replica to promote. */
export function keepDestructiveStepsIf(precondition: boolean, findings: LensFinding[]): LensFinding[] {
  if (precondition) return findings;
  return findings.map((finding) => ({ ...finding, steps: finding.steps.filter((step) => !step.destructive) }));
}
