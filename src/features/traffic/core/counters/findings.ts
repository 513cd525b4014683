/** The findings that counters alone support. None names a path, because no counter links a client to a path. */

import { formatHexId } from '#core/model/zxid.ts';
import { counterMessages } from '../../contract/counter-messages.ts';
import type { TrafficFinding } from '../../contract/report.ts';
import type { CounterTally } from './tally.ts';

/** A session that sends more than half of all requests is reported only from this rate. */
const MIN_BUSY_PER_SECOND = 10;
/** New sessions without a matching rise in connections are reported from this rate, and from `MIN_NEW_SESSIONS`. */
const MIN_NEW_SESSIONS_PER_SECOND = 5;
const MIN_NEW_SESSIONS = 20;
/** A host is named if at least this many of the listed new sessions, and this share of them, came from it. */
const MIN_HOST_SESSIONS = 3;
const MIN_HOST_SHARE = 0.8;

/** @param isComplete Whether the tally covers every server of the ensemble for the whole period. */
export function findCounterPatterns(tally: CounterTally, isComplete: boolean): TrafficFinding[] {
  if (tally.durationMs <= 0) return [];
  return [...findBusyClient(tally, isComplete), ...findSessionPerRequest(tally)];
}

function findBusyClient({ sessions, requests, durationMs }: CounterTally, isComplete: boolean): TrafficFinding[] {
  const busy = [...sessions].find(([, session]) => session.requests * 2 > requests);
  if (busy === undefined || sessions.size < 2) return [];
  const [sessionId, { address, requests: count }] = busy;
  const rate = (count * 1000) / durationMs;
  if (rate < MIN_BUSY_PER_SECOND) return [];
  const percent = Math.floor((100 * count) / requests);
  return [
    {
      kind: 'busyClient',
      confidence: isComplete ? 'confirmed' : 'inferred',
      clientId: formatHexId(sessionId),
      sessionId,
      client: address,
      path: null,
      isPattern: false,
      title: counterMessages.busyClientTitle(),
      evidence: counterMessages.busyClientEvidence({ client: address, rate: Math.round(rate), percent }),
      advice: counterMessages.busyClientAdvice(),
    },
  ];
}

/** The finding is always inferred, because many clients that restart cause the same counts. */
function findSessionPerRequest({ replacedSessions, newConnections, durationMs }: CounterTally): TrafficFinding[] {
  const perSecond = (replacedSessions * 1000) / durationMs;
  if (replacedSessions < MIN_NEW_SESSIONS || perSecond < MIN_NEW_SESSIONS_PER_SECOND) return [];
  const rate = Math.round(perSecond);
  const seen = [...newConnections.values()].reduce((sum, count) => sum + count, 0);
  const source = [...newConnections].find(([, count]) => count >= Math.max(MIN_HOST_SESSIONS, seen * MIN_HOST_SHARE));
  return [
    {
      kind: 'sessionPerRequest',
      confidence: 'inferred',
      clientId: null,
      sessionId: null,
      client: source?.[0] ?? null,
      path: null,
      isPattern: false,
      title: counterMessages.newSessionsTitle(),
      evidence:
        source === undefined
          ? counterMessages.newSessionsEvidence({ rate })
          : counterMessages.newSessionsHostEvidence({ rate, seen, host: source[0], count: source[1] }),
      advice: counterMessages.newSessionsAdvice(),
    },
  ];
}
