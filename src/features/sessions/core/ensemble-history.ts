/** Combines the histories of an ensemble's servers, and groups their outages by their common cause. */

import type { ConnectionSpan, ServerHistory, ServerOutage } from '#core/model/connection-history.ts';
import type { RecordedSession } from '#core/model/session-timeline.ts';
import { mergeEnds } from './merge-sessions.ts';

/** Outages that begin within this time of each other are one event. */
const SAME_EVENT_MS = 1_000;
/** The other servers miss a silent one after `syncLimit`, which is 10 s. */
const MAX_DETECTION_MS = 15_000;
/** A server that resumes notices within this time what it has missed. */
export const RESUME_MS = 2_000;

export type NumberedHistory = ServerHistory & { readonly server: number };
export type ServerSpan = ConnectionSpan & { readonly server: number };

export interface SessionHistory extends Pick<RecordedSession, 'session' | 'isZooscope' | 'end'> {
  /** The connections to all servers, oldest first. */
  readonly spans: readonly ServerSpan[];
}

export interface DatedOutage extends ServerOutage {
  readonly server: number;
  /** When it began or, if that is unknown, when its first effect was seen. */
  readonly atMs: number;
}

export function mergeSessionHistories(histories: readonly NumberedHistory[]): SessionHistory[] {
  const merged = new Map<bigint, SessionHistory>();
  for (const { server, sessions } of histories) {
    for (const { session, isZooscope, end, spans } of sessions) {
      const known = merged.get(session);
      merged.set(session, {
        session,
        isZooscope: isZooscope || known?.isZooscope === true,
        end: mergeEnds([end, known?.end ?? null]),
        spans: [...(known?.spans ?? []), ...spans.map((span) => ({ ...span, server }))].sort(
          (a, b) => a.sinceMs - b.sinceMs,
        ),
      });
    }
  }
  return [...merged.values()];
}

/** Whether the connection was open when the outage began. */
export const isInterruptedBy = (span: ServerSpan, { server, fromMs }: Omit<DatedOutage, 'atMs'>): boolean =>
  span.server === server && span.isInterrupted && span.sinceMs <= fromMs && (span.untilMs ?? Infinity) >= fromMs;

/** A server that leaves its quorum right after a pause has served nobody in between. */
function joinPausesWithElections(outages: readonly ServerOutage[]): ServerOutage[] {
  const joined: ServerOutage[] = [];
  for (const outage of outages) {
    const last = joined.at(-1);
    const followsPause = last?.cause === 'paused' && outage.fromMs - (last.untilMs ?? 0) < RESUME_MS;
    if (followsPause && outage.cause === 'notServing')
      joined[joined.length - 1] = { ...last, untilMs: outage.untilMs, electedEpoch: outage.electedEpoch };
    else joined.push(outage);
  }
  return joined;
}

function findFirstEffectMs(
  outage: Omit<DatedOutage, 'atMs'>,
  histories: readonly NumberedHistory[],
  sessions: readonly SessionHistory[],
  nowMs: number,
): number {
  const otherOutages = histories.flatMap(({ outages }) => outages.filter(({ cause }) => cause === 'notServing'));
  const reactions = sessions
    .filter(({ spans }) => spans.some((span) => isInterruptedBy(span, outage)))
    .flatMap(({ spans, end }) => [...spans.map(({ sinceMs }) => sinceMs), end?.atMs ?? 0]);
  return [...otherOutages.map(({ fromMs }) => fromMs), ...reactions]
    .filter((atMs) => atMs > outage.fromMs)
    .reduce((a, b) => Math.min(a, b), outage.untilMs ?? nowMs);
}

function belongsTo(group: readonly DatedOutage[], { cause, atMs, server }: DatedOutage): boolean {
  return group.some((earlier) => {
    const hasEnded = earlier.untilMs !== null && earlier.untilMs < atMs;
    if (atMs - earlier.atMs <= SAME_EVENT_MS) return !hasEnded || earlier.server !== server;
    if (cause !== 'notServing' || atMs - earlier.atMs > MAX_DETECTION_MS) return false;
    return !hasEnded;
  });
}

/** Returns the groups, oldest first. */
export function groupOutages(
  histories: readonly NumberedHistory[],
  sessions: readonly SessionHistory[],
  nowMs: number,
): DatedOutage[][] {
  const outages = histories
    .flatMap(({ server, outages }) => joinPausesWithElections(outages).map((outage) => ({ ...outage, server })))
    .map((outage) => ({
      ...outage,
      atMs: outage.timing === 'unknown' ? findFirstEffectMs(outage, histories, sessions, nowMs) : outage.fromMs,
    }))
    .sort((a, b) => a.atMs - b.atMs);

  const groups: DatedOutage[][] = [];
  for (const outage of outages) {
    const group = groups.at(-1);
    if (group !== undefined && belongsTo(group, outage)) group.push(outage);
    else groups.push([outage]);
  }
  return groups;
}
