/** Turns one log record into events, by the tables of message patterns. */

import type { LogRecord } from '../log-record.ts';
import { PHRASE_ENTRIES, type EventKind, type LogSide } from '../patterns.ts';
import { redactLogText } from '../redact.ts';
import type { EventFields } from './log-event.ts';

export interface RecordMatch extends EventFields {
  readonly phrase: string;
  readonly side: LogSide;
}

const ANY_PHRASE = new RegExp(Array.from(PHRASE_ENTRIES.keys(), (phrase) => RegExp.escape(phrase)).join('|'), 'g');
const MAX_MESSAGE_LENGTH = 400;
/** A larger duration or length comes from a damaged line, and could put an event outside the range of dates. */
const MAX_VALUE = 1e13;
/** Text that is read as a length gives at least 218,000,000 (two line ends). */
const MAX_PLAUSIBLE_LENGTH = 200_000_000;
const LENGTH_KINDS: ReadonlySet<EventKind> = new Set(['request-too-large', 'reply-too-large', 'record-too-large']);

/** Copies a substring, because V8 would otherwise keep the whole text that it was taken from in memory. */
const detach = (text: string): string => ` ${text}`.slice(1);
const capture = (text: string | undefined): string | null => (text ? detach(text.slice(0, 100)) : null);

/** ZooKeeper reads the first four bytes of any connection as a length, even if they belong to another protocol. */
function classifyLength(kind: EventKind, length: number, text: string): EventKind {
  if (length > 0 && length < MAX_PLAUSIBLE_LENGTH) return kind;
  const isTlsRecord = length >>> 16 === 0x1603 || length >>> 16 === 0x1503;
  if (kind === 'request-too-large') return isTlsRecord ? 'client-tls-mismatch' : 'probe';
  if (kind === 'reply-too-large') return isTlsRecord ? 'client-tls-mismatch' : 'wrong-protocol';
  return /LearnerHandler|RequestProcessor/.test(text) ? 'probe' : 'load-failed';
}

function matchPhrase(phrase: string, text: string): RecordMatch | null {
  const { side = null, patterns = [] } = PHRASE_ENTRIES.get(phrase) ?? {};
  for (const [, kind, condition] of patterns) {
    const match = condition?.exec(text);
    if (match === null) continue;
    if (kind === 'ignored') return null;
    const groups = match?.groups ?? {};
    const value = groups['value'] === undefined ? null : Number(groups['value']);
    if (value !== null && Math.abs(value) > MAX_VALUE) return null;
    return {
      phrase,
      side,
      kind: LENGTH_KINDS.has(kind) ? classifyLength(kind, value ?? 0, text) : kind,
      value,
      peer: capture(groups['peer']),
      session: capture(groups['session']),
      detail: capture(groups['detail']),
    };
  }
  return null;
}

/** A record can give several events, such as a fatal error and the full disk in its stack trace. */
export function classifyRecord({ message, trace }: LogRecord): RecordMatch[] {
  const text = trace === '' ? message : `${message}\n${trace}`;
  const matches: RecordMatch[] = [];
  for (const phrase of new Set(text.match(ANY_PHRASE))) {
    const match = matchPhrase(phrase, text);
    if (match !== null && !matches.some(({ kind }) => kind === match.kind)) matches.push(match);
  }
  return matches;
}

/** Secrets are removed first, because the rest of one that has been cut off can no longer be recognised. */
export const shortenSafely = (text: string): string =>
  text.length <= MAX_MESSAGE_LENGTH ? text : redactLogText(text).slice(0, MAX_MESSAGE_LENGTH);

/** Returns the message, followed by the line of the stack trace that has the phrase, or else by the innermost exception. */
export function summariseRecord({ message, trace }: LogRecord, phrase: string): string {
  const head = shortenSafely(message.trim());
  if (trace === '') return detach(head);
  const lines = trace.split('\n').filter((line) => !/^\s*(?:at |\.\.\. |$)/.test(line));
  const reason =
    lines.find((line) => line.includes(phrase)) ?? lines.findLast((line) => line.includes('Caused by')) ?? lines[0];
  return detach(reason === undefined ? head : `${head} ${shortenSafely(reason.trim())}`);
}

/** Returns the myid of the server that wrote a record. Clients put an address into the same field. */
export function findServerId({ context, message }: LogRecord): string | null {
  const match =
    /\[myid[:=](\d{1,19})\]|SyncThread:([1-9]\d{0,18})\b/.exec(context) ??
    /(?:\[myid[:=](?=\d+\])|New election\. My id = +|, my id = |quorum peer, myid=|log in SyncThread:)([1-9]\d{0,18})\b/.exec(
      message,
    );
  return capture(match?.[1] ?? match?.[2]);
}

export interface Vote {
  /** Identifies the election and its candidate. It is the same on every server. */
  readonly key: string;
  /** Whether the sender had already finished the election. */
  readonly isSettled: boolean;
}

/** Reads a notification, whose fields are written as `n.round:0x1` since 3.6, and as `0x1 (n.round)` before. */
export function parseVote(message: string): Vote {
  const isNamedFirst = message.includes('n.round:');
  const pattern = isNamedFirst ? /n\.(?:leader|round|zxid):(\w+)/g : / (\w+) \(n\.(?:leader|round|zxid)\)/g;
  const values = [...message.matchAll(pattern)].map((match) => match[1]);
  const [leader, round, zxid] = isNamedFirst ? values : [values[0], values[2], values[1]];
  return { key: [leader, round, zxid].join(), isSettled: !/n\.state:LOOKING|LOOKING \(n\.state\)/.test(message) };
}
