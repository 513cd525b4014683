/** What the sources of `zooscope top` share. */

import type { QueryCommandDeps } from '#app/ensemble/cli/run-query.ts';
import type { TrafficReport } from '../contract/report.ts';

export type TopDeps = QueryCommandDeps;

export interface Measurement {
  readonly report: TrafficReport;
  /** The lines that follow the report in text output. */
  readonly footer: readonly string[];
  /** Whether the user stopped a measurement that would have ended by itself. */
  readonly isInterrupted: boolean;
}

export const DURATION_IGNORED = 'zooscope: --duration applies only to live sources, so the whole input is read\n';
