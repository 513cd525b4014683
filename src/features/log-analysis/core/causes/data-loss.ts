/** Distinguishes a loss of data from the other starts with an empty data directory. */

import {
  findEvents,
  findNextPeriod,
  findPeriod,
  isServing,
  type StatePeriod,
  type Timeline,
  type TimelineEvent,
} from '../timeline/timeline.ts';

/** The servers of an ensemble that lost its data start within this time of the one that becomes the leader. */
const START_SPREAD_MS = 600_000;

/** Returns the first role of the process that logged an event while it was starting, if it ever got one. */
function findFirstRole({ lane, at }: TimelineEvent): StatePeriod['state'] | undefined {
  const startedAt = findEvents(lane, ['started'], -Infinity, at).at(-1)?.at ?? at;
  const current = findPeriod(lane, at);
  // A standalone server announces its mode before it loads its data.
  if (current?.state === 'standalone' && current.first.at >= startedAt - 1000) return current.state;
  const next = findNextPeriod(lane, at);
  const role = next?.state === 'looking' && next.outcome === 'changed' ? findNextPeriod(lane, next.first.at) : next;
  return role !== undefined && findEvents(lane, ['started'], at + 1, role.first.at).length === 0
    ? role.state
    : undefined;
}

/** A standalone server that becomes a member also lacks the epoch files, but its first vote shows its data. */
function votesWithData({ lane, at }: TimelineEvent): boolean {
  const vote = findEvents(lane, ['looking', 'started'], at + 1).find(
    ({ kind, detail }) => kind === 'started' || detail !== null,
  );
  return vote?.kind === 'looking' && vote.detail !== '0';
}

/** Whether a server was in service, and the logs show a transaction, before it started without data. */
function hadData({ lane, at }: TimelineEvent, { servers }: Timeline): boolean {
  const served = lane.periods.findLast(({ state, end }) => isServing(state) && end < at);
  if (served === undefined) return false;
  // A loss that an earlier start has shown is not reported again, unless clients have written since.
  const since = findEvents(lane, ['empty-start'], -Infinity, served.end).at(-1)?.at;
  return servers.some((server) =>
    findEvents(server, ['session-established', 'looking'], since, served.end).some(
      ({ kind, detail }) => kind === 'session-established' || (detail !== null && detail !== '0'),
    ),
  );
}

/**
 * Whether a start with an empty data directory lost data. A new server has none to lose, and a wiped follower copies
 * the data from its leader. An empty server is elected only if a quorum has no data.
 */
export function isDataLoss(event: TimelineEvent, timeline: Timeline): boolean {
  const hasLostData = (start: TimelineEvent): boolean => hadData(start, timeline) && !votesWithData(start);
  if (!hasLostData(event)) return false;
  if (findFirstRole(event) === 'standalone') return true;
  return timeline.servers.some((lane) =>
    findEvents(lane, ['empty-start'], event.at - START_SPREAD_MS, event.at + START_SPREAD_MS).some(
      (start) => findFirstRole(start) === 'leading' && hasLostData(start),
    ),
  );
}
