/** Defines the confidence levels that every finding, view and command uses. docs/reference/confidence.md explains them to users. */

/**
 * The confidence levels, from the strongest to the weakest.
 * - `confirmed`: the statement follows from data that was read completely.
 * - `inferred`: the data suggests the statement, but another explanation is possible. It is labelled wherever it is
 *   shown.
 * - `unknown`: the data could not be read or parsed, or may be incomplete. It never means "no".
 */
export const CONFIDENCE_LEVELS = ['confirmed', 'inferred', 'unknown'] as const;
export type Confidence = (typeof CONFIDENCE_LEVELS)[number];

/**
 * Returns the weakest of the levels, because a conclusion is only as certain as its weakest premise. Returns
 * `confirmed` for an empty list.
 */
export function getLowestConfidence(levels: readonly Confidence[]): Confidence {
  return CONFIDENCE_LEVELS.findLast((level) => levels.includes(level)) ?? 'confirmed';
}

/**
 * Whether a finding is certain enough to recommend a dangerous action, such as one that deletes data, loses writes or
 * breaks mutual exclusion.
 */
export function isCertainEnoughForDestructiveAdvice(confidence: Confidence): boolean {
  return confidence === 'confirmed';
}

/** Returns a label such as ` [inferred]` to append to a line of CLI output. Returns an empty string for `confirmed`. */
export function formatConfidenceLabel(confidence: Confidence): string {
  return confidence === 'confirmed' ? '' : ` [${confidence}]`;
}
