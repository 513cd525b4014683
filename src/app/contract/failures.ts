/** Defines the types with which a feature describes its own error codes. */

import type { FailureLayer } from './shapes.ts';

export interface FailureAdvice {
  readonly layer: FailureLayer;
  /** One of `FAILURE_HINT_KEYS`, or a new hint, whose text the feature must then provide. */
  readonly hint: `hint.${string}` | null;
}

/** Maps each error code to the layer in which it occurs and the hint to show. */
export type FailureAdviceByCode = Readonly<Record<string, FailureAdvice>>;
