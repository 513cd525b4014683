/** Reports the errors that are neither harmless nor part of an incident with a known cause. */

import type { Incident, UnexplainedError } from '../contract/report.ts';
import { unique } from './causes/episode.ts';
import type { Diagnosis } from './causes/find-causes.ts';
import { nextStepMessages } from './messages/next-steps.ts';
import { detailMessages, impactMessages } from './messages/report-messages.ts';
import type { EventKind } from './patterns.ts';
import type { Timeline } from './timeline/timeline.ts';

const MAX_EVIDENCE_LINES = 8;
/** A server logs these after the error that made it exit. */
const EXIT_MESSAGE = /^(?:Exiting JVM with code|Leaving listener thread for address)/;
/** These messages accompany any exception, so an incident that quotes one of them does not account for the others. */
const CATCH_ALL_KINDS: ReadonlySet<EventKind> = new Set([
  'fatal',
  'leader-closed',
  'learner-closed',
  'peer-closed',
  'peer-refused',
  'client-closed',
]);

function pickTime(pick: (...times: number[]) => number, times: readonly (number | null)[]): number | null {
  const known = times.filter((time) => time !== null);
  return known.length === 0 ? null : pick(...known);
}

/** The order of the result: errors precede warnings, and earlier ones their possible consequences. */
const compareErrors = (a: UnexplainedError, b: UnexplainedError): number =>
  Number(a.example.level === 'WARN') - Number(b.example.level === 'WARN') || (a.start ?? 0) - (b.start ?? 0);

export function listUnexplainedErrors({ lanes }: Timeline, diagnoses: readonly Diagnosis[]): UnexplainedError[] {
  const explained = new Set(
    diagnoses
      .filter(({ cause, confidence }) => cause !== 'unknown' && confidence !== 'low')
      // What clients notice is an effect. A server's fatal error may have a cause of its own.
      .flatMap(({ evidence, episode }) => [
        ...evidence,
        ...episode.triggers.filter(({ lane }) => lane.kind === 'client'),
      ])
      .map(({ kind }) => kind)
      .filter((kind) => !CATCH_ALL_KINDS.has(kind)),
  );
  const merged = new Map<string, UnexplainedError>();
  for (const { name, errors, clock } of lanes) {
    const shift = (time: number | null): number | null => (time === null ? null : time + clock.offsetMs);
    for (const { cause, key, kinds, input, line, level, message, count, ...times } of errors) {
      if (kinds.some((kind) => explained.has(kind)) || (errors.length > 1 && EXIT_MESSAGE.test(cause))) continue;
      const known = merged.get(key);
      const start = pickTime(Math.min, [known?.start ?? null, shift(times.start)]);
      const isEarliest = known === undefined || start !== known.start;
      merged.set(key, {
        cause: isEarliest ? cause : known.cause,
        count: count + (known?.count ?? 0),
        start,
        end: pickTime(Math.max, [known?.end ?? null, shift(times.end)]),
        lanes: unique([...(known?.lanes ?? []), name]),
        example: isEarliest ? { lane: name, input, line, time: start, level, message, count } : known.example,
      });
    }
  }
  return [...merged.values()].sort(compareErrors);
}

/**
 * Whether an incident with a known cause already shows all that a group would. An exception may be a failure of its
 * own, and so may a repeat after the incident.
 */
export const isQuotedBy = ({ cause, example, end }: UnexplainedError, incident: Incident): boolean =>
  incident.cause !== 'unknown' &&
  incident.confidence !== 'low' &&
  cause === example.message &&
  (end ?? 0) <= (incident.end ?? 0) &&
  incident.evidence.some(({ input, line }) => input === example.input && line === example.line);

/** The incident that stands for the errors if the rules have found no other. */
export function buildErrorIncident(errors: readonly UnexplainedError[]): Incident {
  const times = errors.flatMap(({ start, end }) => [start, end]);
  return {
    cause: 'unknown',
    confidence: 'low',
    title: detailMessages.errorsTitle(),
    explanation: detailMessages.errors(),
    impact: 'unknown',
    impactText: impactMessages.unknown(),
    start: pickTime(Math.min, times),
    end: pickTime(Math.max, times),
    outage: null,
    ongoing: false,
    recovered: false,
    servers: unique(errors.flatMap(({ lanes }) => lanes)),
    evidence: errors
      .slice(0, MAX_EVIDENCE_LINES)
      .map(({ cause, example }) => ({
        ...example,
        message: example.message.includes(cause) ? example.message : `${example.message} ${cause}`,
        role: 'effect' as const,
      }))
      .sort((a, b) => (a.time ?? 0) - (b.time ?? 0)),
    notRuledOut: [],
    nextSteps: [nextStepMessages.readErrors(), nextStepMessages.addLogs(), nextStepMessages.clusterStatus()],
  };
}
