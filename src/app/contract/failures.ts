/** How a feature describes its own failure codes. */

import type { FailureLayer } from './shapes.ts';

export interface FailureAdvice {
  readonly layer: FailureLayer;
  /** One of `FAILURE_HINT_KEYS`, or a new hint, whose text the feature must then provide. */
  readonly hint: `hint.${string}` | null;
}

/** The layer and the hint of each code. */
export type FailureTable = Readonly<Record<string, FailureAdvice>>;
