/** Summarises a log analysis. */

import { logInputErrors } from '../contract/input-errors.ts';
import type { LogAnalysisResult, Incident, IncidentImpact, LogReport } from '../contract/report.ts';

export type DiagnosisStatus = 'incident' | 'no-incident' | 'unrecognized';

export function getDiagnosisStatus({ incidents, lines, unrecognizedLines }: LogReport): DiagnosisStatus {
  if (incidents.length > 0) return 'incident';
  return lines > unrecognizedLines ? 'no-incident' : 'unrecognized';
}

const IMPACT_RANK: Readonly<Record<IncidentImpact, number>> = {
  'data-lost': -1,
  'quorum-lost': 0,
  'leader-changed': 0,
  'server-failed': 0,
  'server-disconnected': 1,
  'sessions-expired': 1,
  'clients-rejected': 1,
  'clients-disconnected': 1,
  unknown: 1,
};
const CONFIDENCE_RANK = { high: 0, medium: 1, low: 3 } as const;
/** A superseded incident follows those of medium confidence, and precedes those of low confidence. */
const SUPERSEDED_RANK = 2;

/** A cause of low confidence may be only the effect of an earlier incident, so it does not take precedence. */
const isUrgent = ({ ongoing, confidence }: Incident): boolean => ongoing && confidence !== 'low';

/** Whether the incident's server has recovered, and another failure of a server or of the quorum came later. */
const isSuperseded = ({ recovered, end }: Incident, incidents: readonly Incident[]): boolean =>
  recovered &&
  end !== null &&
  incidents.some(
    (other) =>
      !other.recovered &&
      other.confidence !== 'low' &&
      IMPACT_RANK[other.impact] <= 0 &&
      other.start !== null &&
      other.start > end,
  );

/**
 * Puts an outage that has not ended first. Orders the other incidents by the certainty of the cause, then by impact
 * (lost data, servers, clients), and then by time. A repaired failure does not precede a later one.
 */
export function rankIncidents(incidents: readonly Incident[]): Incident[] {
  const getRank = (incident: Incident): number =>
    Math.max(CONFIDENCE_RANK[incident.confidence], isSuperseded(incident, incidents) ? SUPERSEDED_RANK : 0);
  return incidents.toSorted(
    (a, b) =>
      Number(isUrgent(b)) - Number(isUrgent(a)) ||
      getRank(a) - getRank(b) ||
      IMPACT_RANK[a.impact] - IMPACT_RANK[b.impact],
  );
}

/** Replaces each keyed message by its English text. */
function toPlainValue(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(toPlainValue);
  if ('key' in value && 'params' in value && 'text' in value) return value.text;
  return Object.fromEntries(Object.entries(value).map(([name, member]) => [name, toPlainValue(member)]));
}

export function toDiagnosisJson(result: LogAnalysisResult): Record<string, unknown> {
  const { incidents, ...rest } = result;
  const ranked = rankIncidents(incidents);
  return toPlainValue({
    status: getDiagnosisStatus(result),
    complete: hasReadAllLogs(result),
    cause: ranked[0]?.cause ?? null,
    confidence: ranked[0]?.confidence ?? null,
    incidents: ranked,
    ...rest,
  }) as Record<string, unknown>;
}

/** These problems leave no log line unread. */
const HARMLESS_PROBLEMS = new Set(
  [
    logInputErrors.dataFile({ name: '' }),
    logInputErrors.duplicate({ name: '', original: '' }),
    logInputErrors.overlap({ name: '', original: '' }),
    logInputErrors.assumedDate({ name: '', date: '' }),
  ].map(({ key }) => key),
);

/** Whether no input that may be a log was skipped or cut short. Only then does "no incident" apply to all of them. */
export const hasReadAllLogs = ({ problems }: LogAnalysisResult): boolean =>
  problems.every(({ message }) => HARMLESS_PROBLEMS.has(message.key));
