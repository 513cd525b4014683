/**
 * Reads and writes event files in JSON Lines format, as produced by the Lab or by servers (docs/reference/server-events.md).
 * Every line is validated, so that each event can be drawn and described. Skipped lines are reported.
 */

import * as v from 'valibot';
import { tryDecodeTextFile } from '#core/values/text-decoder.ts';
import { decodeTextFileLeniently, findDamagedLine } from '#core/values/text-file.ts';
import { UsageError } from '#core/model/errors.ts';
import { explainFileConversion } from '#core/values/file-conversion.ts';
import { SERVER_EVENTS_VERSION, type LabEvent } from '#core/model/server-events.ts';
import { labErrors } from '../messages.ts';
import { sortLabEventsByTime } from './event-retention.ts';

export const MAX_LAB_RECORDING_BYTES = 32 * 1024 * 1024;

export interface LabEventRecording {
  readonly events: readonly LabEvent[];
  /** The names of the Lab's clients, keyed by session id. */
  readonly sessions: Readonly<Record<string, string>>;
}

export interface ParsedLabEventRecording extends LabEventRecording {
  /**
   * The numbers of the lines that were skipped because they are corrupt or have an unknown event kind. For example, a
   * killed server may leave its last line incomplete.
   */
  readonly passedOver: readonly number[];
}

/** The largest timestamp that a JavaScript Date can represent. */
const MAX_DATE_MS = 8.64e15;
const text = v.string();
const number = v.number();
const id = v.pipe(text, v.regex(/^0x[\da-f]{1,16}$/i));
const ROLES = ['leader', 'follower', 'observer'] as const;
const change = v.partial(v.object({ zxid: id, op: text, path: text, session: id, cxid: number })).entries;
const packet = {
  ...change,
  peer: number,
  packet: text,
  leader: v.optional(number),
  round: v.optional(number),
  settled: v.optional(v.boolean()),
};
const votedFor = { leader: number, zxid: id, epoch: number };
const request = { ...change, session: id, write: v.boolean() };

const FIELDS: Readonly<Record<LabEvent['kind'] | 'saved', v.ObjectEntries>> = {
  saved: { version: number, sessions: v.record(id, text) },
  started: { version: number },
  dropped: { count: number },
  vote: {
    ...votedFor,
    round: number,
    why: v.picklist(['own', 'epoch', 'zxid', 'id']),
    over: v.optional(v.object(votedFor)),
  },
  elected: { leader: number, supporters: v.array(number) },
  serving: { role: v.picklist(ROLES), epoch: number },
  ended: { reason: text },
  sent: { ...packet, cut: v.optional(v.literal(true)) },
  received: packet,
  catchUp: {
    peer: number,
    how: v.picklist(['DIFF', 'TRUNC', 'SNAP']),
    from: id,
    zxid: id,
    count: number,
    changes: v.array(v.object(change)),
  },
  proposed: { ...change, zxid: id },
  logged: { zxid: id },
  quorum: { ...change, zxid: id, acks: v.array(number), voters: number },
  request,
  reply: { ...request, ms: number, error: v.optional(text) },
  attached: { session: id },
  expired: { session: id },
  watch: { session: id, type: text, path: text },
  action: { verb: text, parties: v.array(text), amount: v.optional(number) },
  role: { role: v.picklist([...ROLES, 'looking']) },
  crashed: { how: text },
  said: { client: text, text },
};

const at = v.pipe(number, v.minValue(0), v.maxValue(MAX_DATE_MS));
const SCHEMAS = new Map<unknown, v.GenericSchema>(
  Object.entries(FIELDS).map(([kind, fields]) => [kind, v.object({ at, server: number, kind: text, ...fields })]),
);

type EventsFileLine =
  LabEvent | { readonly kind: 'saved'; readonly version: number; readonly sessions: LabEventRecording['sessions'] };

function parseLine(line: string): EventsFileLine | null {
  let json: { readonly kind?: unknown } | null;
  try {
    json = JSON.parse(line) as typeof json;
  } catch {
    return null;
  }
  const read = v.safeParse(SCHEMAS.get(json?.kind) ?? v.never(), json);
  return read.success ? (read.output as EventsFileLine) : null;
}

/**
 * Returns the file content: a header line with the format version and the client names, followed by the events in time
 * order.
 */
export function serializeLabRecording({ events, sessions }: LabEventRecording): string {
  const ordered = sortLabEventsByTime(events);
  const head = { at: ordered[0]?.at ?? 0, server: 0, kind: 'saved', version: SERVER_EVENTS_VERSION, sessions };
  return [head, ...ordered].map((line) => `${JSON.stringify(line)}\n`).join('');
}

/**
 * Parses an event file, which may be a concatenation of the files of several servers.
 *
 * @throws UsageError FileFailed if the file is too large, is not text, contains no events, or has a newer format version.
 */
export function parseLabRecording(bytes: Uint8Array): ParsedLabEventRecording {
  if (bytes.length > MAX_LAB_RECORDING_BYTES)
    throw new UsageError('FileFailed', labErrors.traceTooLarge({ n: MAX_LAB_RECORDING_BYTES / 2 ** 20 }));
  // A crash can cut the last line inside a character, or leave NULs. Only the damaged lines are skipped.
  const text = decodeTextFileLeniently(bytes);
  const hasDamage = tryDecodeTextFile(bytes) === null;

  const events: LabEvent[] = [];
  const skippedLines: number[] = [];
  const sessions: Record<string, string> = {};
  for (const [index, rawLine] of text.split(/\r\n|\r|\n/).entries()) {
    if (rawLine.trim() === '') continue;
    const line = hasDamage && findDamagedLine(rawLine) !== null ? null : parseLine(rawLine.trim());
    if (line === null) skippedLines.push(index + 1);
    else if ('version' in line && line.version > SERVER_EVENTS_VERSION)
      throw new UsageError('FileFailed', labErrors.traceTooNew({ version: line.version }));
    else if (line.kind === 'saved') Object.assign(sessions, line.sessions);
    else events.push({ ...line, seq: events.length + 1 });
  }
  if (events.length === 0)
    throw new UsageError('FileFailed', explainFileConversion(bytes) ?? findDamagedLine(text) ?? labErrors.traceEmpty());
  return { events, sessions, passedOver: skippedLines };
}
