/** Joins the streams that one process wrote, such as rotated files, and gives each process a name. */

import type { EventStream } from '../events/event-sink.ts';
import type { SamplingGap } from '../events/event-store.ts';
import { toTime, type LogEvent } from '../events/log-event.ts';

export interface ProcessLog {
  readonly name: string;
  readonly kind: 'server' | 'client';
  readonly serverId: string | null;
  /** The myid of another server, if this one ran with it for part of its log. */
  readonly borrowedId: string | null;
  readonly inputs: readonly string[];
  /** Infinite if the log has no timestamps. */
  readonly start: number;
  end: number;
  readonly traceLines: number;
  readonly gaps: readonly SamplingGap[];
  readonly errors: EventStream['errors'];
  readonly lastLine: EventStream['lastLine'];
  /** In time order. */
  readonly events: readonly LogEvent[];
}

interface StreamGroup {
  readonly kind: EventStream['kind'];
  readonly stem: string;
  serverId: string | null;
  readonly streams: EventStream[];
}

/** Removes compression, rotation and log suffixes: `a/zookeeper.log.2024-01-31.gz` becomes `a/zookeeper`. */
function getStem({ input, prefix }: EventStream): string {
  if (prefix !== null) return prefix;
  return input
    .replaceAll('\\', '/')
    .replace(/\.(?:gz|zst|lz4|bz2|xz)$/i, '')
    .replace(/[._-]\d{4}-?\d\d-?\d\d(?:[._-]\d{1,6}){0,3}(?=(?:\.[a-z]+)?$)/i, '')
    .replace(/\.(?:log|out|txt)(?:\.\d+)?$/i, '');
}

const listEvents = (stream: EventStream): LogEvent[] => [...stream.buckets.values()].flat();
const identify = ({ at, kind, message }: LogEvent): string => `${at} ${kind} ${message}`;

/** Two streams that cover the same period come from different processes, unless they are copies. */
function areConcurrent(a: EventStream, b: EventStream): boolean {
  if (Math.min(a.end, b.end) - Math.max(a.start, b.start) <= 0) return false;
  const known = new Set(listEvents(a).map(identify));
  const shared = listEvents(b).filter(({ at }) => at >= a.start && at <= a.end);
  return shared.filter((event) => known.has(identify(event))).length * 2 < shared.length;
}

/** A server with the myid of another one tries to listen on that server's election address. */
const failedToListen = ({ buckets }: EventStream): boolean =>
  buckets.has('election-port-in-use') || buckets.has('address-not-local');

/**
 * Finds the streams in which a host's log changes to the myid of another server, and returns the host's usual myid for
 * each.
 */
function findUsualIds(streams: readonly EventStream[]): Map<EventStream, string | null> {
  const identified = streams.filter(({ serverId }) => serverId !== null);
  const byStem = new Map<string, Set<EventStream>>();
  for (const stream of identified) byStem.set(getStem(stream), (byStem.get(getStem(stream)) ?? new Set()).add(stream));
  const usualIds = new Map<EventStream, string | null>();
  for (const own of byStem.values()) {
    if (new Set([...own].map(({ serverId }) => serverId)).size !== 2) continue;
    for (const stream of own) {
      const isTwin = (other: EventStream): boolean =>
        other.serverId === stream.serverId &&
        !own.has(other) &&
        !failedToListen(other) &&
        (failedToListen(stream) || areConcurrent(other, stream));
      if (!identified.some(isTwin)) continue;
      const usual = [...own].filter(({ serverId }) => serverId !== stream.serverId);
      // The first lines of a start precede the myid, so they belong to the previous stream.
      const isDuringStream = ({ kind, at }: LogEvent): boolean =>
        kind !== 'started' && at > stream.start && at < stream.end;
      if (!usual.flatMap(listEvents).some(isDuringStream)) usualIds.set(stream, usual[0]?.serverId ?? null);
    }
  }
  return usualIds;
}

function belongsTo(group: StreamGroup, stream: EventStream, stem: string): boolean {
  if (group.kind !== stream.kind) return false;
  const hasBothIds = group.serverId !== null && stream.serverId !== null;
  if (hasBothIds ? group.serverId !== stream.serverId : group.stem !== stem) return false;
  if (group.stem !== stem && [stream, ...group.streams].some(failedToListen)) return false;
  return (hasBothIds && group.stem === stem) || !group.streams.some((other) => areConcurrent(other, stream));
}

/** Returns a function that tells whether a group is the only one with its value of some property. */
function createUniquenessTest(
  groups: readonly StreamGroup[],
  get: (group: StreamGroup) => string | null,
): (group: StreamGroup) => boolean {
  const counts = new Map<string | null, number>();
  for (const value of groups.map(get)) counts.set(value, (counts.get(value) ?? 0) + 1);
  return (group) => get(group) !== null && counts.get(get(group)) === 1;
}

/** Chooses the shortest name that no other process has: the file, the myid, or the whole path. */
function nameGroups(groups: readonly StreamGroup[]): string[] {
  // Files with the same name are numbered, as in `zookeeper.log (2)`. That number does not identify a server.
  const getFileName = ({ stem }: StreamGroup): string =>
    stem.slice(stem.lastIndexOf('/') + 1).replace(/(?:\.(?:log|out|txt))? \(\d+\)$/i, '');
  const hasOwnFileName = createUniquenessTest(groups, getFileName);
  const hasOwnId = createUniquenessTest(groups, ({ serverId }) => serverId);
  const hasOwnPath = createUniquenessTest(groups, ({ stem }) => (/\p{L}/u.test(stem) ? stem : null));
  const used = new Set<string>();
  return groups.map((group) => {
    let name = getFileName(group);
    const isDefaultName = name === 'zookeeper' && hasOwnId(group);
    if (!/\p{L}/u.test(name) || !hasOwnFileName(group) || isDefaultName)
      name = hasOwnId(group) ? `server ${group.serverId}` : hasOwnPath(group) ? group.stem : group.kind;
    let unique = name;
    for (let number = 2; used.has(unique); number++) unique = `${name} (${number})`;
    used.add(unique);
    return unique;
  });
}

function joinEvents(streams: readonly EventStream[], start: number): LogEvent[] {
  const seen = new Set<string>();
  const events: LogEvent[] = [];
  for (const stream of streams) {
    for (const event of listEvents(stream)) {
      const identity = identify(event);
      if (seen.has(identity)) continue;
      seen.add(identity);
      // The JVM's own output can precede the first line that has a timestamp.
      if (toTime(event.at) === null && Number.isFinite(stream.start)) event.at = event.until = start;
      events.push(event);
    }
  }
  return events.sort((a, b) => a.at - b.at || a.line - b.line);
}

/** The result does not depend on the order of the streams. Servers come first, ordered by myid. */
export function mergeStreams(streams: readonly EventStream[]): ProcessLog[] {
  const groups: StreamGroup[] = [];
  const usualIds = findUsualIds(streams);
  const borrowedIds = new Map<EventStream, string | null>();
  const corrected = streams.map((stream) => {
    const usualId = usualIds.get(stream);
    if (usualId === undefined) return stream;
    const copy = { ...stream, serverId: usualId };
    borrowedIds.set(copy, stream.serverId);
    return copy;
  });
  const sorted = corrected.sort(
    (a, b) =>
      b.kind.localeCompare(a.kind) ||
      Number(a.serverId ?? Infinity) - Number(b.serverId ?? Infinity) ||
      a.start - b.start ||
      a.input.localeCompare(b.input),
  );
  for (const stream of sorted) {
    const stem = getStem(stream);
    const group = groups.find((candidate) => belongsTo(candidate, stream, stem));
    if (group === undefined) groups.push({ kind: stream.kind, stem, serverId: stream.serverId, streams: [stream] });
    else group.streams.push(stream);
  }
  const names = nameGroups(groups);
  return groups.map(({ kind, serverId, streams: parts }, index) => {
    const start = Math.min(...parts.map((part) => part.start));
    const end = Math.max(...parts.map((part) => part.end));
    const inputs = [...new Set(parts.map(({ input }) => input))];
    const traceLines = parts.reduce((sum, part) => sum + part.traceLines, 0);
    const gaps = parts.map(({ gap }) => gap).filter((gap) => gap.start <= gap.end);
    const events = joinEvents(parts, start);
    const errors = parts.flatMap((part) => part.errors);
    const { lastLine } = parts.reduce((a, b) => (b.end >= a.end ? b : a));
    const name = names[index] ?? kind;
    const borrowedId = parts.map((part) => borrowedIds.get(part)).find(Boolean) ?? null;
    return { name, kind, serverId, borrowedId, inputs, start, end, traceLines, gaps, errors, lastLine, events };
  });
}
