/** Describes one row of the Overview's findings. */

import type { Confidence } from '#core/model/confidence.ts';
import type { Severity } from '#core/model/severity.ts';

export interface OverviewFinding {
  readonly key: string;
  readonly severity: Severity;
  readonly confidence?: Confidence;
  readonly title: string;
  readonly text: string;
  readonly actionLabel: string;
  readonly run: () => void;
}
