/** Assembles the report from the timeline. Every list in it has a limit. */

import { joinMessages, type KeyedMessage } from '#core/base/keyed-message.ts';
import { buildIncident, toLogLine } from './build-incident.ts';
import { selectKinds, unique } from './causes/episode.ts';
import { CONFIDENCE_RANKS, findCauses, type Diagnosis } from './causes/find-causes.ts';
import { wasPeerRunning } from './causes/triggers.ts';
import { toTime } from './events/log-event.ts';
import { limitationMessages, observationMessages, toLaneText } from './messages/report-messages.ts';
import type { EventKind } from './patterns.ts';
import type { FoldedNoise, Lane, LogInput, LogLine, LogReport, Observation } from '../contract/report.ts';
import { collectServerFacts } from './timeline/server-facts.ts';
import {
  findEvents,
  findServer,
  isServing,
  sliceEvents,
  type StatePeriod,
  type Timeline,
  type TimelineEvent,
  type TimelineLane,
} from './timeline/timeline.ts';
import { buildErrorIncident, isQuotedBy, listUnexplainedErrors } from './unexplained-errors.ts';

const MAX_LISTED_NAMES = 10;

const MAX_INCIDENTS = 50;
const MAX_EVENTS = 2000;
const MAX_ERRORS = 100;

const OBSERVED_KINDS: Readonly<Record<Exclude<keyof typeof observationMessages, symbol>, readonly EventKind[]>> = {
  'slow-fsync': ['slow-fsync'],
  pause: ['pause'],
  'server-stopped': ['peer-closed'],
  'server-unreachable': ['peer-refused', 'peer-timeout', 'peer-unresolved'],
  'session-expired': ['session-expired'],
  'file-skipped': ['file-skipped'],
  'client-ahead': ['client-ahead'],
  'foreign-protocol': ['probe', 'client-tls-mismatch', 'peer-tls-mismatch'],
  'bad-certificate': ['bad-certificate'],
  'admin-port-in-use': ['admin-port-in-use'],
  'membership-changed': ['reconfigured', 'unknown-member'],
};

/** A server logs nothing when it is stopped, but its peers log when their connection to it breaks. */
function findSpanEnd({ outcome, end }: StatePeriod, lane: TimelineLane, { servers }: Timeline): number {
  if (outcome !== 'restarted') return end;
  const restart = findEvents(lane, ['started'], end)[0]?.at ?? end;
  const stops = servers.flatMap((other) => findEvents(other, ['peer-closed'], end, restart));
  return stops.find(({ peer }) => peer === lane.serverId)?.at ?? end;
}

function toLane(lane: TimelineLane, timeline: Timeline): Lane {
  const isTimed = ({ at }: TimelineEvent): boolean => toTime(at) !== null;
  return {
    name: lane.name,
    kind: lane.kind,
    serverId: lane.serverId,
    inputs: lane.inputs,
    start: Number.isFinite(lane.start) ? lane.start : null,
    end: Number.isFinite(lane.end) ? lane.end : null,
    clockOffsetMs: lane.clock.offsetMs,
    clockSamples: lane.clock.samples,
    facts: lane.kind === 'server' ? collectServerFacts(lane) : null,
    spans: lane.periods
      .filter(({ first, end }) => isTimed(first) && lane.gaps.every((gap) => end < gap.start || first.at > gap.end))
      .map((period) => ({
        state: period.state,
        start: period.first.at,
        end: findSpanEnd(period, lane, timeline),
        epoch: period.epoch,
      })),
    stalls: findEvents(lane, ['slow-fsync', 'pause'])
      .filter(isTimed)
      .map(({ kind, at, value }) => ({
        kind: kind === 'pause' ? 'pause' : 'fsync',
        start: at - (value ?? 0),
        end: at,
      })),
  };
}

function listObservations(timeline: Timeline, diagnoses: readonly Diagnosis[]): Observation[] {
  const explained = new Set(diagnoses.flatMap(({ episode, evidence }) => [...episode.triggers, ...evidence]));
  // Running servers also close an election connection, when they replace it.
  const isReplacement = (event: TimelineEvent): boolean =>
    event.kind === 'peer-closed' && wasPeerRunning(event, timeline);
  const others = timeline.events.filter((event) => !explained.has(event) && !isReplacement(event));
  return (Object.keys(OBSERVED_KINDS) as (keyof typeof OBSERVED_KINDS)[]).flatMap((kind) => {
    const found = selectKinds(others, ...OBSERVED_KINDS[kind]);
    if (found.length === 0) return [];
    const example = found.reduce((a, b) => ((b.value ?? 0) > (a.value ?? 0) ? b : a));
    const count = found.reduce((sum, event) => sum + event.count, 0);
    return [{ kind, text: observationMessages[kind](), count, example: toLogLine(example) }];
  });
}

function listEvents({ events }: Timeline, diagnoses: readonly Diagnosis[]): LogLine[] {
  const share = Math.floor(MAX_EVENTS / (diagnoses.length + 1));
  const nearIncidents = diagnoses.flatMap(({ episode }) => {
    const start = episode.triggers[0]?.at ?? 0;
    return sliceEvents(episode.events, start - 30_000, Infinity).slice(0, share);
  });
  // A record that gave several events is listed once.
  const lines = new Map<string, TimelineEvent>();
  for (const event of [...nearIncidents, ...events.slice(-MAX_EVENTS).reverse()]) {
    const key = `${event.input}:${event.line}`;
    if (lines.size < MAX_EVENTS && !lines.has(key)) lines.set(key, event);
  }
  return [...lines.values()].sort((a, b) => a.at - b.at || a.line - b.line).map(toLogLine);
}

/** Returns the servers that had lost their leader when the logs ended, unless another server was still in service. */
function listLeaderlessAtEnd({ servers }: Timeline): TimelineLane[] {
  const leaderless = servers.filter(({ periods }) => {
    const last = periods.at(-1);
    return last?.state === 'looking' && last.outcome === 'open' && isServing(last.previous);
  });
  const end = Math.max(...leaderless.map((lane) => lane.end));
  const isInService = (lane: TimelineLane): boolean => lane.end >= end && isServing(lane.periods.at(-1)?.state ?? null);
  return servers.some(isInService) ? [] : leaderless;
}

function listLimitations(timeline: Timeline, isSampled: boolean): KeyedMessage[] {
  const { lanes, servers, events } = timeline;

  const peers = unique(
    selectKinds(events, 'vote', 'peer-refused', 'peer-timeout', 'peer-unresolved', 'peer-closed').map(
      ({ peer }) => peer,
    ),
  );
  const isEveryIdKnown = servers.every(({ serverId }) => serverId !== null) || servers.length === 1;
  const missing = peers.filter((peer) => isEveryIdKnown && findServer(timeline, peer) === undefined);

  const untimed = lanes.filter(({ start }) => !Number.isFinite(start));
  const timed = lanes.filter((lane) => !untimed.includes(lane));
  const unaligned = timed.length > 1 ? timed.filter(({ clock }) => clock.samples === 0) : [];

  const leaderless = listLeaderlessAtEnd(timeline);
  const warningLogs = servers.filter(({ isWarningLog }) => isWarningLog);
  const traceless = warningLogs.filter(({ traceLines }) => traceLines === 0);

  const list = (names: readonly (string | null)[]) =>
    joinMessages('list', [
      ...names.slice(0, MAX_LISTED_NAMES).map((name) => toLaneText(name ?? '')),
      ...(names.length > MAX_LISTED_NAMES ? ['…'] : []),
    ]);
  return [
    leaderless.length > 0 && limitationMessages.endsWithoutLeader({ lanes: list(leaderless.map(({ name }) => name)) }),
    lanes.length > 0 && servers.length === 0 && limitationMessages.noServerLog(),
    missing.length > 0 && limitationMessages.missingServers({ ids: list(missing.sort()) }),
    untimed.length > 0 && limitationMessages.noTimestamps({ lanes: list(untimed.map(({ name }) => name)) }),
    unaligned.length > 0 && limitationMessages.unalignedClocks({ lanes: list(unaligned.map(({ name }) => name)) }),
    warningLogs.length > 0 && limitationMessages.onlyWarnings({ lanes: list(warningLogs.map(({ name }) => name)) }),
    traceless.length > 0 && limitationMessages.noTraces({ lanes: list(traceless.map(({ name }) => name)) }),
    isSampled && limitationMessages.sampled(),
  ].filter((message) => message !== false);
}

/**
 * @param isSampled Whether some repeats of frequent messages were not examined.
 * @param ungroupedErrors The number of errors that were only counted.
 */
export function buildReport(
  timeline: Timeline,
  inputs: readonly LogInput[],
  noise: readonly FoldedNoise[],
  isSampled: boolean,
  ungroupedErrors: number,
): LogReport {
  const all = findCauses(timeline);
  // One incident of each cause is kept first, so that a frequent cause does not hide a rare one.
  const ranked = [...all].reverse().sort((a, b) => CONFIDENCE_RANKS[a.confidence] - CONFIDENCE_RANKS[b.confidence]);
  const representatives = unique(ranked.map(({ cause }) => cause)).map((cause) =>
    ranked.find((other) => other.cause === cause),
  );
  const kept = new Set(unique([...representatives, ...ranked]).slice(0, MAX_INCIDENTS));
  const diagnoses = all.filter((diagnosis) => kept.has(diagnosis));
  const incidents = diagnoses.map(buildIncident);
  const allErrors = listUnexplainedErrors(timeline, all).filter(
    (error) => !incidents.some((incident) => isQuotedBy(error, incident)),
  );
  const errors = allErrors.slice(0, MAX_ERRORS);
  return {
    inputs,
    lines: inputs.reduce((sum, { lines }) => sum + lines, 0),
    unrecognizedLines: inputs.reduce((sum, { unrecognizedLines }) => sum + unrecognizedLines, 0),
    lanes: timeline.lanes.map((lane) => toLane(lane, timeline)),
    incidents: all.length === 0 && errors.length > 0 ? [buildErrorIncident(errors)] : incidents,
    omittedIncidents: all.length - diagnoses.length,
    unexplainedErrors: errors,
    omittedErrors: allErrors.slice(MAX_ERRORS).reduce((sum, { count }) => sum + count, ungroupedErrors),
    observations: listObservations(timeline, all),
    noise,
    events: listEvents(timeline, diagnoses),
    limitations: listLimitations(timeline, isSampled),
  };
}
