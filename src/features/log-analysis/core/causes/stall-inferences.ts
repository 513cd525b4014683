/** Slow disks, pauses and partitions. From the other side of a connection, all three look like silence. */

import { detailMessages, toLaneText } from '../messages/report-messages.ts';
import type { CauseConfidence } from '../../contract/report.ts';
import { findEvents, findPeriod, isServing, type TimelineEvent, type TimelineLane } from '../timeline/timeline.ts';
import { LINK_LOSSES, selectKinds, unique, type Episode, type Finding, type Inference } from './episode.ts';
import { CONNECT_FAILURES, wasPeerRunning } from './triggers.ts';

const STALL_EFFECTS = [...LINK_LOSSES, 'sync-timeout', 'join-failed', 'client-timeout', 'client-expired'] as const;

const getTickTimeMs = ({ lane, at }: Pick<TimelineEvent, 'lane' | 'at'>): number =>
  findEvents(lane, ['tick-time'], -Infinity, at).at(-1)?.value ?? 2000;

/** Returns `syncLimit` × `tickTime`, with the values of Apache's sample configuration for those that are not logged. */
function getSyncLimitMs({ lane, at }: Pick<TimelineEvent, 'lane' | 'at'>): number {
  return getTickTimeMs({ lane, at }) * (findEvents(lane, ['sync-limit'], -Infinity, at).at(-1)?.value ?? 5);
}

/** A stall is logged when it ends. It explains only what happened during it or right after it. */
function rateStall(
  stall: TimelineEvent,
  effects: readonly TimelineEvent[],
  isTrigger: boolean,
): CauseConfidence | null {
  const duration = stall.value ?? 0;
  const limit = getSyncLimitMs(stall);
  const during = effects.filter(({ at }) => at >= stall.at - duration - 1000 && at <= stall.at + 3000);
  if (during.length === 0) return !isTrigger ? null : duration >= limit && effects.length === 0 ? 'high' : 'medium';
  const outlastsClient = during.some(({ kind, value }) => kind === 'client-timeout' && duration >= (value ?? Infinity));
  if (duration >= limit * 0.8 || outlastsClient) return 'high';
  return duration >= limit / 4 || isTrigger ? 'medium' : 'low';
}

function findStalls({ events, triggers }: Episode, kind: 'slow-fsync' | 'pause'): Finding | null {
  const effects = selectKinds(triggers, ...STALL_EFFECTS);
  const stalls = selectKinds(events, kind).filter(({ lane }) => lane.kind === 'server');
  const triggerSet = new Set(triggers);
  const ratings = stalls.map((stall) => rateStall(stall, effects, triggerSet.has(stall)));
  const confidence = (['high', 'medium', 'low'] as const).find((level) => ratings.includes(level));
  if (confidence === undefined) return null;
  const evidence = stalls.filter((_, index) => ratings[index] === confidence);
  const ms = Math.max(...evidence.map(({ value }) => value ?? 0));
  return { confidence, evidence, detail: detailMessages.longestStall({ seconds: (ms / 1000).toFixed(1) }) };
}

export const inferSlowFsync: Inference = (episode) => findStalls(episode, 'slow-fsync');

/** The first report of a timeout, and the first report of the loss from the other end of that connection. */
interface BrokenLink {
  readonly first: TimelineEvent;
  readonly other: TimelineEvent | undefined;
}

const wasLeading = (lane: TimelineLane, at: number): boolean => findPeriod(lane, at - 1)?.state === 'leading';

function findBrokenLink({ triggers, events }: Episode): BrokenLink | null {
  const first = selectKinds(triggers, 'leader-timeout', 'learner-timeout', 'quorum-lost')[0];
  if (first === undefined) return null;
  const isLeader = first.kind !== 'leader-timeout';
  const reports = isLeader
    ? selectKinds(triggers, 'leader-timeout', 'leader-closed')
    : selectKinds(events, 'learner-timeout', 'learner-closed', 'quorum-lost').filter(({ lane }) =>
        wasLeading(lane, first.at),
      );
  return { first, other: reports.find(({ lane, at }) => lane !== first.lane && at >= first.at - 1000) };
}

/** A running server notices a broken link when the other end does. A paused server notices it only when it resumes. */
function findSilence(link: BrokenLink | null): Finding | null {
  if (link?.other === undefined) return null;
  const { first, other } = link;
  const silence = other.at - first.at;
  const isSilent = !other.lane.events.some(({ at }) => at > first.at && at < other.at - 500);
  // Running servers ping each other twice per tick, so a large syncLimit does not move their timeouts further apart.
  const toleranceMs = Math.min(getSyncLimitMs(first) / 4, 2 * getTickTimeMs(first));
  if (silence < Math.max(1000, toleranceMs) || !isSilent) return null;
  return {
    confidence: other.lane.clock.samples > 0 ? 'medium' : 'low',
    evidence: [first, other],
    servers: [other.lane.name],
    detail: detailMessages.silence({ server: toLaneText(other.lane.name), seconds: (silence / 1000).toFixed(1) }),
  };
}

export const inferServerPause: Inference = (episode) => {
  const logged = findStalls(episode, 'pause');
  if (logged !== null) return logged;
  return inferSlowFsync(episode)?.confidence === 'medium' ? null : findSilence(findBrokenLink(episode));
};

/** Whether a server that had a leader kept looking for one, which shows that its process was running. */
function keptLooking({ lane, at }: TimelineEvent, until = at): boolean {
  const looking = findEvents(lane, ['looking'], at - 1000, at + getSyncLimitMs({ lane, at }))[0];
  const period = looking && findPeriod(lane, looking.at);
  if (
    period?.state !== 'looking' ||
    !isServing(period.previous) ||
    period.end < Math.max(period.first.at, until) + 2000
  )
    return false;
  return findEvents(lane, ['election-waiting', ...CONNECT_FAILURES], period.first.at, period.end).length > 0;
}

const haveBothTimedOut = (first: TimelineEvent, other: TimelineEvent): boolean =>
  other.kind !== 'leader-closed' && other.kind !== 'learner-closed' && other.at - first.at <= getSyncLimitMs(first) / 2;

export const inferPartition: Inference = (episode) => {
  const { triggers, events, timeline } = episode;
  const link = findBrokenLink(episode);
  if (findSilence(link) !== null) return null;
  const losses = selectKinds(triggers, ...LINK_LOSSES);
  const isolated = losses.filter((loss) => keptLooking(loss));
  const servers = unique(isolated.map(({ lane }) => lane.name));
  const failures = selectKinds(events, 'peer-timeout', 'peer-refused').filter(
    ({ at }) => at >= (losses[0]?.at ?? Infinity),
  );
  const timeouts = selectKinds(failures, 'peer-timeout');

  if (link?.other !== undefined && haveBothTimedOut(link.first, link.other)) {
    const { first, other } = link;
    const isProven = [first, other].some((loss) => keptLooking(loss, other.at)) && other.lane.clock.samples > 0;
    const evidence = [first, other, ...timeouts];
    return { confidence: isProven ? 'high' : 'low', evidence, servers, detail: detailMessages.bothSidesTimedOut() };
  }
  if (isolated.length === 0) return null;
  const unreachable = failures.filter((failure) => wasPeerRunning(failure, timeline));
  if (unreachable.length > 0) return { confidence: 'medium', evidence: [...isolated, ...unreachable], servers };
  const peers = unique(timeouts.map(({ peer }) => peer));
  if (peers.length > 0)
    return { confidence: peers.length > 1 ? 'medium' : 'low', evidence: [...isolated, ...timeouts], servers };
  return link === null ? null : { confidence: 'low', evidence: isolated, servers };
};
