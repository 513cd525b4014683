/** Finds hosts that open one short session after another. */

import type { TrafficFinding } from '../../contract/report.ts';
import { countUse, EvictingTable } from '../aggregate/bounded-table.ts';
import { hasPlaceholder } from '../aggregate/path-patterns.ts';
import { reportMessages } from '../report-messages.ts';
import { MAX_FINDINGS_PER_KIND, measureRate, NO_CLIENT, roundRate } from './finding.ts';

const MAX_TRACKED_HOSTS = 2_048;
const MAX_SHORT_SESSION_MS = 2_000;
const MAX_SHORT_SESSION_REQUESTS = 5;
/** A host is reported when this many short sessions have followed its first one. */
const MIN_CONSECUTIVE_SESSIONS = 9;
const MIN_SESSIONS_PER_SECOND = 0.2;
/** After a pause of this length, the sessions of a host are counted from zero. */
const MAX_PAUSE_MS = 120_000;

export interface SessionUsage {
  readonly startMs: number;
  /** The number of requests that have a path. */
  requests: number;
  lastPattern: string | null;
}

const createSessionRun = (firstEndMs: number) => ({
  firstEndMs,
  lastEndMs: firstEndMs,
  sessions: 0,
  /** The sessions that began after the first one had ended. Clients that merely run side by side do not count. */
  consecutive: 0,
  maxRequests: 0,
  /** The most common path, found by the Boyer-Moore majority vote. */
  path: null as string | null,
  votes: 0,
});
const createHostRow = (timeMs: number) => ({ weight: 0, recentWeight: 0, run: createSessionRun(timeMs) });

export class ShortSessionDetector {
  /** The empty key stands for the sessions of a transaction log, whose hosts are unknown. */
  readonly #hosts = new EvictingTable<ReturnType<typeof createHostRow>>(MAX_TRACKED_HOSTS);

  addClosedSession(timeMs: number, host: string | null, { startMs, requests, lastPattern }: SessionUsage): void {
    if (timeMs - startMs > MAX_SHORT_SESSION_MS || requests > MAX_SHORT_SESSION_REQUESTS) return;
    const row = countUse(this.#hosts.rows.get(host ?? '') ?? this.#hosts.add(host ?? '', createHostRow(timeMs)));
    if (timeMs - row.run.lastEndMs > MAX_PAUSE_MS) row.run = createSessionRun(timeMs);
    const { run } = row;
    if (run.sessions++ > 0 && startMs >= run.firstEndMs) run.consecutive++;
    run.lastEndMs = timeMs;
    run.maxRequests = Math.max(run.maxRequests, requests);
    if (run.votes === 0) run.path = lastPattern;
    run.votes += run.path === lastPattern ? 1 : -1;
  }

  listFindings(sinceMs: number): TrafficFinding[] {
    return [...this.#hosts.rows]
      .map(([host, { run }]) => ({ host, ...run, rate: measureRate(run.sessions, run.lastEndMs - run.firstEndMs) }))
      .filter(
        ({ lastEndMs, consecutive, rate }) =>
          lastEndMs >= sinceMs && consecutive >= MIN_CONSECUTIVE_SESSIONS && rate >= MIN_SESSIONS_PER_SECOND,
      )
      .sort((a, b) => b.sessions - a.sessions)
      .slice(0, MAX_FINDINGS_PER_KIND)
      .map(({ host, sessions: count, rate, maxRequests, path, votes }) => {
        const commonPath = votes > count / 4 ? path : null;
        return {
          kind: 'sessionPerRequest',
          confidence: host === '' ? 'inferred' : 'confirmed',
          ...NO_CLIENT,
          client: host === '' ? null : host,
          path: commonPath,
          isPattern: hasPlaceholder(commonPath ?? ''),
          title: reportMessages.sessionPerRequestTitle(),
          evidence:
            host === ''
              ? reportMessages.shortSessions({ count, rate: roundRate(rate), seconds: MAX_SHORT_SESSION_MS / 1_000 })
              : reportMessages.sessionPerRequest({ client: host, count, rate: roundRate(rate), requests: maxRequests }),
          advice: reportMessages.sessionPerRequestAdvice(),
        };
      });
  }
}
