/** Tells a client that stood still from a client whose server fell silent. */

import { toTime } from '../events/log-event.ts';
import { detailMessages } from '../messages/report-messages.ts';
import type { CauseConfidence } from '../../contract/report.ts';
import { findEvents, findPeriod, type TimelineEvent } from '../timeline/timeline.ts';
import { selectKinds, unique, type Episode, type Finding, type Inference } from './episode.ts';
import { isDroppedAgain } from './triggers.ts';

/** The session timeout of a client whose log does not give it. */
const ASSUMED_SESSION_TIMEOUT_MS = 6_000;
/** A rejection this close to a session's expiry counts as immediate. */
const IMMEDIATE_REJECTION_MS = 500;

/** This many sessions expiring together point to the ensemble or the network, rather than to one client. */
const MASS_EXPIRY = 5;
/** A client logs its expiry within this time of the server's rejection, if their clocks agree. */
const REJECTION_DELAY_MS = 1000;

function findSessionTimeout({ lane, at, session }: TimelineEvent, { events }: Episode): number | null {
  const matches = (event: TimelineEvent): boolean =>
    event.value !== null && (session === null || event.session === session);
  const connected = findEvents(lane, ['client-connected'], -Infinity, at).findLast(matches);
  return (connected ?? selectKinds(events, 'session-expired').find(matches))?.value ?? null;
}

/** Whether this event was the first sign of trouble. The timeouts of later connection attempts follow other rules. */
function endedConnection(event: TimelineEvent): boolean {
  const { lane, at } = event;
  const signs = findEvents(
    lane,
    ['client-timeout', 'client-closed', 'client-refused', 'client-unresolved'],
    at - 120_000,
    at,
  );
  return findPeriod(lane, at)?.first === event || signs[0] === event;
}

const hasServerTrouble = ({ triggers }: Episode): boolean =>
  triggers.some(({ lane, kind }) => lane.kind === 'server' && kind !== 'session-rejected');

/** A running client gives up after two thirds of the session timeout. A longer wait means that it was not running. */
function rateSilence(event: TimelineEvent, episode: Episode, hasExpired: boolean): CauseConfidence | null {
  const silence = event.value ?? 0;
  const timeout = findSessionTimeout(event, episode);
  if (!endedConnection(event)) return timeout !== null && silence >= timeout * 2 + 2000 ? 'medium' : null;
  if (timeout === null) {
    // Timeouts are usually whole seconds, so a timer that fired on time shows a third of a whole number of seconds.
    if ((silence * 3 + 10) % 1000 < 200) return null;
    return silence > 41_000 ? 'medium' : 'low';
  }
  // Since 3.9.3, a client ends its session itself after four thirds of the timeout, without asking a server.
  if (silence >= (hasExpired ? timeout : (timeout * 4) / 3))
    return findPeriod(event.lane, event.at)?.previous === 'connected' ? 'high' : 'medium';
  return silence >= (timeout * 2) / 3 + Math.max(1000, timeout / 6) ? 'medium' : null;
}

function findLateTimeout(episode: Episode, hasExpired: boolean): Finding | null {
  const timeouts = selectKinds(episode.triggers, 'client-timeout');
  const ratings = timeouts.map((event) => rateSilence(event, episode, hasExpired));
  const confidence = (['high', 'medium', 'low'] as const).find((level) => ratings.includes(level));
  if (confidence === undefined) return null;
  const evidence = timeouts.filter((_, index) => ratings[index] === confidence);
  const seconds = (Math.max(...evidence.map(({ value }) => value ?? 0)) / 1000).toFixed(1);
  return { confidence, evidence, detail: detailMessages.clientSilence({ seconds }) };
}

/** Finds the server's line that expired a client's session. kazoo logs no session ID, so its rejection supplies it. */
function findServerExpiry(expiry: TimelineEvent, { events }: Episode): TimelineEvent | undefined {
  const rejections = selectKinds(events, 'session-rejected').filter(
    ({ at }) => Math.abs(at - expiry.at) <= REJECTION_DELAY_MS,
  );
  const sessions = expiry.session === null ? unique(rejections.map(({ session }) => session)) : [expiry.session];
  if (sessions.length !== 1) return undefined;
  return selectKinds(events, 'session-expired').find(({ session }) => session === sessions[0]);
}

/** A client that resumes may first see its socket closed, and then learn that its session has long since expired. */
function findUnnoticedExpiry(episode: Episode): Finding | null {
  for (const expiry of selectKinds(episode.triggers, 'client-expired')) {
    const period = findPeriod(expiry.lane, expiry.at);
    const timeout = findSessionTimeout(expiry, episode);
    if (toTime(expiry.at) === null) continue;
    if (period?.first.kind !== 'client-closed' || expiry.at - period.first.at > (timeout ?? 5000) * 0.6) continue;
    const verdict = findServerExpiry(expiry, episode);
    const evidence = [period.first, expiry, ...(verdict ? [verdict] : [])];
    return { confidence: verdict || timeout !== null ? 'medium' : 'low', evidence, servers: [expiry.lane.name] };
  }
  return null;
}

export const inferClientPause: Inference = (episode) => {
  const { triggers, events } = episode;
  const expiries = selectKinds(events, 'session-expired');
  const hasExpired = expiries.length > 0 || selectKinds(triggers, 'client-expired').length > 0;
  const stalls = selectKinds(events, 'client-stalled', 'pause').filter(
    (stall) =>
      stall.lane.kind === 'client' &&
      (stall.value ?? 0) >= (findSessionTimeout(stall, episode) ?? ASSUMED_SESSION_TIMEOUT_MS) / 3,
  );

  const late = findLateTimeout(episode, hasExpired);
  const lateVerdicts = expiries.filter(({ session }) => late?.evidence.some((event) => event.session === session));
  if (late !== null && late.confidence !== 'low')
    return {
      ...late,
      confidence: hasServerTrouble(episode) ? 'medium' : late.confidence,
      evidence: [...late.evidence, ...stalls, ...lateVerdicts],
      servers: unique(late.evidence.map(({ lane }) => lane.name)),
    };

  if (hasServerTrouble(episode)) return null;
  if (stalls.length > 0) return { confidence: 'medium', evidence: stalls };
  const found = findUnnoticedExpiry(episode) ?? late;
  if (found !== null) return found;

  const rejections = selectKinds(triggers, 'session-rejected');
  // A client whose timer fired on time was running, whatever the server's log suggests.
  if (rejections.length < triggers.length || expiries.length >= MASS_EXPIRY) return null;
  const verdicts = expiries.filter(({ session }) => rejections.some((rejection) => rejection.session === session));
  // A client that is turned away right after the expiry was already waiting for the server.
  if (
    verdicts.some(
      (verdict) =>
        toTime(verdict.at) !== null && rejections.some(({ at }) => Math.abs(at - verdict.at) < IMMEDIATE_REJECTION_MS),
    )
  )
    return null;
  return { confidence: 'low', evidence: [...verdicts, ...rejections], servers: [] };
};

/**
 * Finds a client that timed out on time, and so was running, and the expiry of its session. The server's own timer
 * then tells whether the server was running too. It fires up to one tick after the session timeout.
 */
function compareTimers(
  episode: Episode,
): { readonly evidence: [TimelineEvent, TimelineEvent]; readonly isLate: boolean } | null {
  if (hasServerTrouble(episode)) return null;
  for (const timeout of selectKinds(episode.triggers, 'client-timeout').filter(endedConnection)) {
    const expiry = selectKinds(episode.events, 'session-expired').find(({ session }) => session === timeout.session);
    if (expiry === undefined || timeout.lane.clock.samples === 0 || rateSilence(timeout, episode, true) !== null)
      continue;
    if (findEvents(timeout.lane, ['client-connected'], timeout.at, expiry.at).length > 0) continue;
    const tickTime = findEvents(expiry.lane, ['tick-time'], -Infinity, expiry.at).at(-1)?.value ?? 2000;
    const delay = expiry.at - (timeout.at - (timeout.value ?? 0) + (expiry.value ?? 0));
    // In a one-way partition the server still hears the client until it gives up, two thirds of a timeout later.
    const isLate = delay > (timeout.value ?? 0) + tickTime + 1000;
    if (isLate || Math.abs(delay) <= tickTime + 1000) return { evidence: [timeout, expiry], isLate };
  }
  return null;
}

export const inferLateExpiry: Inference = (episode) => {
  const timers = compareTimers(episode);
  if (timers?.isLate !== true) return null;
  const { evidence } = timers;
  return { confidence: 'medium', evidence, servers: [evidence[1].lane.name], detail: detailMessages.lateExpiry() };
};

/** Whether a client's log shows that it once reached a server, and so that its connection string was right. */
export const hasReachedServer = ({ lane }: TimelineEvent): boolean =>
  (['client-connected', 'client-closed', 'client-timeout', 'client-expired'] as const).some((kind) =>
    lane.byKind.has(kind),
  ) || lane.events.some(({ session }) => session !== null && session !== '0');

/** A host that is switched off gives the same error. */
function findLostRoute(episode: Episode): Finding | null {
  const evidence = selectKinds(episode.events, 'client-refused').filter(
    (event) => /No route to host|is unreachable/.test(event.message) && hasReachedServer(event),
  );
  return evidence.length === 0 || hasServerTrouble(episode) ? null : { confidence: 'low', evidence };
}

export const inferUnreachableClientPort: Inference = (episode) => {
  const evidence = selectKinds(episode.triggers, 'client-refused').filter(
    (event) =>
      /refused|No route to host|is unreachable|Connection timed out/i.test(event.message) && !hasReachedServer(event),
  );
  return evidence.length === 0 || hasServerTrouble(episode) ? null : { confidence: 'low', evidence, servers: [] };
};

/** A 3.4 client takes `/<unresolved>`, which Java prints since release 14, as part of the host name (ZOOKEEPER-3779). */
export const inferOldClient: Inference = ({ triggers }) => {
  const evidence = selectKinds(triggers, 'client-unresolved').filter(({ message }) =>
    / (?:\d{1,3}(?:\.\d{1,3}){3}|localhost)\/<unresolved>/.test(message),
  );
  return evidence.length === 0 ? null : { confidence: 'medium', evidence };
};

/** Only the server's log tells which request it rejected, and why. */
export const inferRejectedRequest: Inference = ({ triggers }) => {
  const evidence = selectKinds(triggers, 'client-closed').filter(isDroppedAgain);
  return evidence.length === 0
    ? null
    : { confidence: 'low', evidence, servers: [], detail: detailMessages.droppedAgain() };
};

export const inferClientPartition: Inference = (episode) => {
  const timers = compareTimers(episode);
  if (timers?.isLate !== false) return findLostRoute(episode);
  const { evidence } = timers;
  return { confidence: 'medium', evidence, servers: [evidence[0].lane.name], detail: detailMessages.timelyExpiry() };
};
