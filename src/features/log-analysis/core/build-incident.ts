/** Describes a diagnosis as an incident of the report. */

import { joinMessages, type KeyedMessage } from '#core/base/keyed-message.ts';
import { LINK_LOSSES, selectKinds, unique, type Episode } from './causes/episode.ts';
import { wasRepairedBefore, type Diagnosis } from './causes/find-causes.ts';
import { CAUSE_RULES } from './causes/rules.ts';
import { findPeerStops, getDuration } from './causes/triggers.ts';
import { toTime } from './events/log-event.ts';
import { causeExplanations, causeNames } from './messages/causes.ts';
import { nextStepMessages } from './messages/next-steps.ts';
import { detailMessages, impactMessages, toLaneText } from './messages/report-messages.ts';
import type { Incident, IncidentImpact, LogLine } from '../contract/report.ts';
import {
  beganServing,
  findEvents,
  findPeriod,
  isServing,
  type Timeline,
  type TimelineEvent,
  type TimelineLane,
} from './timeline/timeline.ts';

/** A leader that goes on for this long after the others have recovered was isolated from them. */
const MIN_ISOLATION_MS = 2_000;
/** A server that serves again within this time has survived its fatal error. */
const MAX_REJOIN_MS = 60_000;

const MAX_CAUSE_LINES = 6;
const MAX_EFFECT_LINES = 8;
const MAX_TITLE_SERVERS = 5;
const FAILURES = [
  'fatal',
  'listener-failed',
  'load-failed',
  'invalid-config',
  'crashed',
  'out-of-memory',
  'thread-limit',
  'admin-server-failed',
] as const;

export function toLogLine({ lane, input, line, at, level, message, count }: TimelineEvent): LogLine {
  return { lane: lane.name, input, line, time: toTime(at), level, message, count };
}

/** A leader that was killed cannot log that the quorum is lost, so the long election of a survivor must show it. */
function isLeftWithoutQuorum(loss: TimelineEvent, timeline: Timeline): boolean {
  const period = findPeriod(loss.lane, loss.at);
  if (loss.kind !== 'leader-closed' || period?.state !== 'looking' || getDuration(period) < 10_000) return false;
  const stopped = unique(findPeerStops(loss, timeline).map(({ peer }) => peer));
  return stopped.length >= 2 && !timeline.servers.some((lane) => beganServing(lane, loss.at, period.end - 2000));
}

/** Returns the event with which the ensemble had a leader again, after the first loss of the leader. */
function findOutage({
  triggers,
  events,
  timeline,
}: Episode): { loss: TimelineEvent; recovery: TimelineEvent | undefined } | null {
  const loss = selectKinds(triggers, 'quorum-lost', 'leader-timeout', 'leader-closed', 'zxid-rollover')[0];
  if (loss === undefined) return null;
  const later = events.filter(({ at }) => at >= loss.at);
  const hasLostQuorum = selectKinds(triggers, 'quorum-lost').length > 0 || isLeftWithoutQuorum(loss, timeline);
  const recovery = selectKinds(later, 'leading')[0] ?? (hasLostQuorum ? selectKinds(later, 'following')[0] : undefined);
  const isRelated = hasLostQuorum || (recovery !== undefined && recovery.at - loss.at < 10_000);
  return isRelated ? { loss, recovery } : null;
}

/** Whether the server that lost its leader or its followers was still looking for a leader when its log ended. */
function isOngoing(outage: ReturnType<typeof findOutage>): boolean {
  if (outage === null || outage.recovery !== undefined) return false;
  const period = findPeriod(outage.loss.lane, outage.loss.at);
  return period?.state === 'looking' && period.outcome === 'open';
}

function findImpact({ episode, cause, evidence }: Diagnosis, outage: ReturnType<typeof findOutage>): IncidentImpact {
  const { triggers } = episode;
  const has = (...kinds: TimelineEvent['kind'][]): boolean => selectKinds(triggers, ...kinds).length > 0;

  const quorumLoss = selectKinds(triggers, 'quorum-lost')[0];
  const recovery = outage?.recovery?.at ?? Infinity;
  // An isolated leader loses its quorum while the other servers still have one.
  const isIsolated =
    quorumLoss !== undefined && (findPeriod(quorumLoss.lane, quorumLoss.at)?.end ?? 0) > recovery + MIN_ISOLATION_MS;
  if (quorumLoss !== undefined && quorumLoss.at <= recovery && !isIsolated) return 'quorum-lost';
  if (outage !== null && isLeftWithoutQuorum(outage.loss, episode.timeline)) return 'quorum-lost';

  if (cause === 'zxid-rollover') return 'leader-changed';
  // A server that loses its leader can log a fatal error of one thread, and then join again.
  const isFinal = ({ lane, at }: TimelineEvent): boolean =>
    findPeriod(lane, at)?.outcome !== 'changed' || !beganServing(lane, at, at + MAX_REJOIN_MS);
  if (has('started') || selectKinds(triggers, ...FAILURES).some(isFinal)) return 'server-failed';

  const { servers } = episode.timeline;
  const isLeaderless = (lane: TimelineLane): boolean =>
    lane.periods.length > 0 && !lane.periods.some(({ state }) => isServing(state));
  if (servers.length > 1 && servers.every(isLeaderless)) return 'quorum-lost';
  if (outage !== null) return 'leader-changed';

  if (has(...LINK_LOSSES, 'looking', 'election-waiting', 'join-failed', 'sync-interrupted', 'sync-timeout'))
    return 'server-disconnected';
  if (triggers.some(({ kind }) => kind.startsWith('peer-'))) return 'server-disconnected';
  if (has('client-expired', 'session-rejected') || selectKinds(evidence, 'session-expired').length > 0)
    return 'sessions-expired';
  if (
    has(
      'client-timeout',
      'client-closed',
      'client-refused',
      'client-gave-up',
      'client-unresolved',
      'client-call-failed',
    )
  )
    return 'clients-disconnected';
  return CAUSE_RULES[cause].impact ?? 'unknown';
}

/** Takes the first event of each kind from each lane, so that a flood leaves room for the other lines. */
function selectVaried(events: readonly TimelineEvent[], limit: number, taken: Set<string>): TimelineEvent[] {
  const selected: TimelineEvent[] = [];
  for (const event of events) {
    // Each server that stopped needs its own line.
    const subject = event.kind === 'peer-closed' ? event.peer : '';
    const keys = [`${event.lane.name} ${event.kind} ${subject}`, `${event.input}:${event.line}`];
    if (selected.length === limit || keys.some((key) => taken.has(key))) continue;
    for (const key of keys) taken.add(key);
    selected.push(event);
  }
  return selected;
}

function listEvidence({ evidence, episode }: Diagnosis, recovery: TimelineEvent | undefined): Incident['evidence'] {
  const taken = new Set<string>();
  const longestFirst = [...evidence].sort((a, b) => (b.value ?? 0) - (a.value ?? 0));
  const causes = selectVaried(longestFirst, MAX_CAUSE_LINES, taken);
  const effects = selectVaried([...(recovery ? [recovery] : []), ...episode.triggers], MAX_EFFECT_LINES, taken);
  return [...causes, ...effects]
    .sort((a, b) => a.at - b.at)
    .map((event) => ({ ...toLogLine(event), role: causes.includes(event) ? 'cause' : 'effect' }));
}

/** A repaired server may log nothing after it has joined. Since 3.6, it logs that its synchronisation is complete. */
function hasSynchronisedSince({ lane, until }: TimelineEvent): boolean {
  const start = findEvents(lane, ['started'], until).at(-1);
  const period = lane.periods.at(-1);
  if (start === undefined || period === undefined || period.first.at < start.at) return false;
  return findEvents(lane, ['following', 'leading'], period.first.at).some(({ message }) =>
    message.includes('broadcast'),
  );
}

/** Whether the failed servers were restarted, and were in stable service when their logs ended. */
const hasRecovered = ({ evidence }: Diagnosis): boolean =>
  evidence.length > 0 &&
  evidence.every(
    (event) => toTime(event.at) !== null && (wasRepairedBefore(event, event.lane.end) || hasSynchronisedSince(event)),
  );

/** Whether the paused servers joined the quorum again, and were in service when their logs ended. */
function hasRejoined({ cause, servers, episode }: Diagnosis): boolean {
  const lanes = episode.timeline.servers.filter(({ name }) => servers.includes(name));
  const isBack = (lane: TimelineLane): boolean =>
    beganServing(lane, episode.triggers[0]?.at ?? Infinity) && isServing(lane.periods.at(-1)?.state ?? null);
  return cause === 'server-pause' && lanes.length > 0 && lanes.every(isBack);
}

/** A stall is logged when it ends, and a paused client learns of its expiry only when it reconnects. */
function findStart({ episode, evidence }: Diagnosis): number {
  const timed = evidence.filter(({ at }) => toTime(at) !== null);
  return Math.min(
    episode.triggers[0]?.at ?? 0,
    ...selectKinds(timed, 'slow-fsync', 'pause').map(({ at, value }) => at - (value ?? 0)),
    ...selectKinds(timed, 'session-expired').map(({ at }) => at),
  );
}

function findEnd({ episode, evidence }: Diagnosis, earliest: number): number {
  return [...episode.triggers, ...evidence].reduce((latest, { until }) => Math.max(latest, until), earliest);
}

/** Returns the variant of the cause's rule that the episode's triggers call for, if there is one. */
function findSpecialCase({ cause, episode }: Diagnosis) {
  const { specialCase } = CAUSE_RULES[cause];
  const applies = specialCase !== undefined && selectKinds(episode.triggers, ...specialCase.kinds).length > 0;
  return applies ? specialCase : undefined;
}

const findDetail = (diagnosis: Diagnosis): KeyedMessage | undefined =>
  findSpecialCase(diagnosis)?.detail ?? diagnosis.detail;

function buildTitle({ cause, servers }: Diagnosis): KeyedMessage {
  const name = causeNames[cause]();
  if (servers.length === 0) return name;

  const named = servers.length > MAX_TITLE_SERVERS ? [...servers.slice(0, MAX_TITLE_SERVERS), '…'] : servers;
  return detailMessages.title({ cause: name, servers: joinMessages('list', named.map(toLaneText)) });
}

function buildExplanation(diagnosis: Diagnosis, isRepaired: boolean): KeyedMessage {
  const detail = findDetail(diagnosis);
  let explanation: KeyedMessage = causeExplanations[diagnosis.cause]();
  if (detail !== undefined) explanation = detailMessages.sentences({ first: explanation, second: detail });
  if (isRepaired) explanation = detailMessages.sentences({ first: explanation, second: detailMessages.recovered() });
  return explanation;
}

function listCausesNotRuledOut({ cause, confidence, episode, rivals }: Diagnosis): Incident['notRuledOut'] {
  const alternatives = (CAUSE_RULES[cause].notRuledOut ?? []).slice(0, confidence === 'high' ? 1 : undefined);

  // Only a timeout that fired on time shows that the client was running.
  const hasLostSession = selectKinds(episode.triggers, 'client-expired', 'client-call-failed').length > 0;
  const hasTimedOut = selectKinds(episode.triggers, 'client-timeout').length > 0;
  if (cause === 'unknown' && hasLostSession && !hasTimedOut) alternatives.unshift('client-pause');

  return unique([...rivals, ...alternatives]).map((other) => ({ cause: other, text: causeNames[other]() }));
}

function listNextSteps(diagnosis: Diagnosis, impact: IncidentImpact, isRepaired: boolean): Incident['nextSteps'] {
  const { cause, confidence, episode } = diagnosis;
  const rule = CAUSE_RULES[cause];
  const steps = [...(findSpecialCase(diagnosis) ?? rule).nextSteps];

  if (cause === 'unknown') {
    const hasOnlyClientSymptoms = impact === 'clients-disconnected' || impact === 'sessions-expired';
    if (episode.timeline.servers.length > 1) steps.unshift('findLogGap');
    if (hasOnlyClientSymptoms && findDetail(diagnosis) === undefined) steps.unshift('checkClientServer');
  }

  if (confidence === 'low') steps.push('addLogs');
  if (confidence === 'high' && rule.repair !== undefined && !isRepaired) steps.push(rule.repair);
  return unique(steps).map((step) => nextStepMessages[step]());
}

export function buildIncident(diagnosis: Diagnosis): Incident {
  const { cause, confidence, servers, episode } = diagnosis;
  const outage = findOutage(episode);
  const impact = findImpact(diagnosis, outage);
  const isRepaired = impact === 'server-failed' && hasRecovered(diagnosis);

  const start = findStart(diagnosis);
  const end = findEnd(diagnosis, outage?.recovery?.at ?? start);
  const hasTimedOutage = outage !== null && toTime(start) !== null;

  return {
    cause,
    confidence,
    title: buildTitle(diagnosis),
    explanation: buildExplanation(diagnosis, isRepaired),
    impact,
    impactText: impactMessages[impact](),
    start: toTime(start),
    end: toTime(end),
    outage: hasTimedOutage ? { start: outage.loss.at, end: outage.recovery?.at ?? end } : null,
    ongoing: impact === 'quorum-lost' && isOngoing(outage),
    recovered: isRepaired || hasRejoined(diagnosis),
    servers,
    evidence: listEvidence(diagnosis, outage?.recovery),
    notRuledOut: listCausesNotRuledOut(diagnosis),
    nextSteps: listNextSteps(diagnosis, impact, isRepaired),
  };
}
