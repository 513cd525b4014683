/**
 * Separates independent failures that happened within a minute of each other. The triggers of an episode are divided
 * only if each part has a likely cause of its own, so that a symptom is not cut off from its explanation.
 */

import type { CauseId } from '../../contract/cause-ids.ts';
import { findEvents, findPeriod, type Timeline, type TimelineEvent } from '../timeline/timeline.ts';
import { LINK_LOSSES, selectKinds } from './episode.ts';
import { CAUSE_RULES } from './rules.ts';

type Triggers = readonly TimelineEvent[];

export interface LikelyCause {
  readonly cause: CauseId;
  readonly servers: readonly string[];
}

/** Returns null if the cause of the triggers is unknown or has low confidence. */
export type LikelyCauseFinder = (triggers: Triggers) => LikelyCause | null;

/** Everything must have worked for this long between two failures. */
const CALM_MS = 3000;

/** Whether an event was logged between the start of a server and its first election. */
function isDuringStart({ lane, at }: TimelineEvent): boolean {
  const start = findEvents(lane, ['started'], at - 60_000, at).at(-1);
  return lane.kind === 'server' && start !== undefined && (findPeriod(lane, at)?.first.at ?? -Infinity) < start.at;
}

/** A server that fails to start is not in the quorum, so it cannot break the connection between two others. */
function separateFailedStarts(triggers: Triggers, findCause: LikelyCauseFinder): Triggers[] {
  const starts = triggers.filter(isDuringStart);
  const others = triggers.filter((trigger) => !isDuringStart(trigger));
  if (starts.length === 0 || selectKinds(others, ...LINK_LOSSES).length === 0) return [triggers];
  const failed = findCause(starts);
  const isSeparate = failed !== null && findCause(others)?.servers.some((name) => !failed.servers.includes(name));
  return isSeparate === true ? [starts, others] : [triggers];
}

const isClientSymptom = ({ lane, kind }: TimelineEvent): boolean =>
  lane.kind === 'client' || kind === 'session-rejected';

/** Whether the ensemble and its clients had recovered from some triggers, and worked until shortly before a time. */
function wasCalmBefore({ lanes, servers }: Timeline, earlier: Triggers, time: number): boolean {
  const calmFrom = time - CALM_MS;
  if ((earlier.at(-1)?.at ?? Infinity) > calmFrom) return false;
  const states = lanes.map((lane) => findPeriod(lane, calmFrom)?.state);
  // A paused leader still counts as leading after the others have replaced it.
  if (states.filter((state) => state === 'leading').length > 1) return false;
  if (states.includes('looking') || states.includes('disconnected')) return false;
  const last = earlier.findLast((trigger) => !isClientSymptom(trigger));
  return last === undefined || servers.some((lane) => findEvents(lane, ['following'], last.at, calmFrom).length > 0);
}

function splitAtCalmPeriods(timeline: Timeline, triggers: Triggers): Triggers[] {
  const parts: TimelineEvent[][] = [];
  for (const trigger of triggers) {
    const part = parts.at(-1);
    if (part === undefined || wasCalmBefore(timeline, part, trigger.at)) parts.push([trigger]);
    else part.push(trigger);
  }
  return parts;
}

/** A stated cause, such as a full heap, can stop its server some time after it was logged. */
const isSameFailure = (earlier: LikelyCause, later: LikelyCause): boolean =>
  (earlier.cause === later.cause || CAUSE_RULES[earlier.cause].statedBy !== undefined) &&
  earlier.servers.some((name) => later.servers.includes(name));

function separateSuccessiveFailures(timeline: Timeline, triggers: Triggers, findCause: LikelyCauseFinder): Triggers[] {
  const parts = splitAtCalmPeriods(timeline, triggers);
  if (parts.length === 1) return parts;
  const starts: number[] = [];
  let previous: LikelyCause | null = null;
  // Parts without a cause stay with the nearer failure, so the cut is at the longest gap since the previous one.
  let cut = { at: 0, gap: -Infinity };
  for (const [index, part] of parts.entries()) {
    const at = part[0]?.at ?? 0;
    const gap = at - (parts[index - 1]?.at(-1)?.at ?? at);
    if (gap > cut.gap) cut = { at, gap };
    const cause = findCause(part);
    if (cause === null) continue;
    if (previous !== null && !isSameFailure(previous, cause)) starts.push(cut.at);
    previous = cause;
    cut = { at, gap: -Infinity };
  }
  return [-Infinity, ...starts].map((from, index) =>
    triggers.filter(({ at }) => at >= from && at < (starts[index] ?? Infinity)),
  );
}

/** Returns the triggers of each failure. No list is empty. */
export const separateFailures = (timeline: Timeline, triggers: Triggers, findCause: LikelyCauseFinder): Triggers[] =>
  separateSuccessiveFailures(timeline, triggers, findCause).flatMap((part) => separateFailedStarts(part, findCause));
