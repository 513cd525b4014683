/** Removes repair steps from findings when those steps do not apply to the current state of the product. */

import type { LensFinding } from '../../contract.ts';

/**
 * Removes the destructive repair steps from the findings if `precondition` is false. For example, a step that promotes
 * a replica needs a live replica.
 */
export function keepDestructiveStepsIf(precondition: boolean, findings: LensFinding[]): LensFinding[] {
  if (precondition) return findings;
  return findings.map((finding) => ({ ...finding, steps: finding.steps.filter((step) => !step.destructive) }));
}
