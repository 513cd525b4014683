/** Combines what each server of a local ensemble knows about its sessions. */

import type { ServerSessionState } from '#core/model/session-socket.ts';
import type { RecordedSession } from '#core/model/session-timeline.ts';

export interface ServerSessionList {
  readonly server: number;
  readonly isServing: boolean;
  readonly sessions: readonly ServerSessionState[];
}

type SessionReport = ServerSessionState & Pick<ServerSessionList, 'server' | 'isServing'>;

/** Returns the sessions, oldest first. */
export function mergeSessions(lists: readonly ServerSessionList[]): RecordedSession[] {
  const reportsBySession = new Map<bigint, SessionReport[]>();
  for (const { server, isServing, sessions } of lists)
    for (const state of sessions)
      reportsBySession.set(state.session, [
        ...(reportsBySession.get(state.session) ?? []),
        { ...state, server, isServing },
      ]);

  // A server outside the quorum still lists the sessions that have ended since it left.
  const isAnyServing = lists.some(({ isServing }) => isServing);
  return [...reportsBySession]
    .filter(([, reports]) => !isAnyServing || reports.some(({ isServing, end }) => isServing || end !== null))
    .map(([session, reports]) => mergeReports(session, reports))
    .sort((a, b) => (a.createdAtMs ?? 0) - (b.createdAtMs ?? 0));
}

/** Returns the earliest report of a session's end, preferably one with its reason. */
export function mergeEnds(reported: readonly RecordedSession['end'][]): RecordedSession['end'] {
  const ends = reported.filter((end) => end !== null).sort((a, b) => a.atMs - b.atMs);
  return ends.find(({ reason }) => reason !== 'unknown') ?? ends[0] ?? null;
}

function mergeReports(session: bigint, reports: readonly SessionReport[]): RecordedSession {
  const [createdAtMs = null] = reports.flatMap((report) => report.createdAtMs ?? []).sort((a, b) => a - b);
  const end = mergeEnds(reports.map((report) => report.end));
  const [latest] = reports
    .flatMap(({ connection, server }) => (connection === null ? [] : [{ ...connection, server }]))
    .sort((a, b) => b.sinceMs - a.sinceMs);

  return {
    session,
    isZooscope: reports.some(({ isZooscope }) => isZooscope),
    createdAtMs,
    connection: latest === undefined ? null : { ...latest, isOpen: latest.isOpen && end === null },
    requests: reports.reduce((sum, { requests }) => sum + requests, 0),
    failures: reports.reduce((sum, { failures }) => sum + failures, 0),
    end,
  };
}
