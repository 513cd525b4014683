/** Splits the first line of a record into its timestamp, level, context and message. */

import { LEVEL_PATTERN } from './line-shape.ts';
import { DATED_PATTERN, parseTimestamp, TIMESTAMP_PATTERN, type Timestamp } from './timestamps.ts';

export interface ParsedLine {
  readonly layout: string;
  readonly timestamp: Timestamp | null;
  readonly level: string | null;
  readonly context: string;
  readonly message: string;
}

const LEVEL = `(?<level>${LEVEL_PATTERN})`;
const CLASS = String.raw`[\w$.]{1,200}`;
const DOTTED_CLASS = String.raw`\w[\w$]{0,60}\.[\w$.]{1,200}`;
/** A thread name may contain brackets. */
const THREAD = String.raw`\[.{0,300}?\]`;

/**
 * The layouts, as patterns for the text after the timestamp. `head` ends where the message starts, and `tail` starts
 * where it ends.
 */
const LAYOUTS = [
  { name: 'apache', head: String.raw`(?:\[myid:\S{0,300}\] +)?(?:- +)?${LEVEL} +${THREAD} +- ` },
  { name: 'strimzi', head: `${LEVEL} `, tail: String.raw` \(${DOTTED_CLASS}\) \[.{0,300}\]$` },
  { name: 'kafka', head: `${LEVEL} `, tail: String.raw` \(${DOTTED_CLASS}\)$` },
  // Pulsar, logback's default and slf4j's simple layout differ only in the timestamp.
  { name: 'slf4j', head: String.raw`(?:\d+ +)?${THREAD} +${LEVEL} +${CLASS} +- ` },
  { name: 'spring-boot', head: String.raw`${LEVEL} +\d+ +--- +${THREAD} +${CLASS} *: ` },
  { name: 'solr', head: String.raw`${LEVEL} +\(.{0,300}?\) +${THREAD} +${CLASS} ` },
  { name: 'audit', head: String.raw`${LEVEL} +[\w.]{0,60}AuditLogger: ` },
  { name: 'c-client', head: String.raw`:?\d+(?:\(\w+\))?:ZOO_${LEVEL}@\w+@\d+: ` },
  { name: 'python', head: String.raw`\[?${LEVEL}\]?[ :-]+\[?kazoo[\w.]*\]?[ :-]+` },
  { name: 'python', head: String.raw`(?:- +)?kazoo[\w.]*[ :-]+${LEVEL}[ :-]+` },
  { name: 'hadoop', head: String.raw`${LEVEL} +(?:${THREAD} +)?${DOTTED_CLASS}(?:\(\d+\))?: ` },
  { name: 'clickhouse', head: String.raw`\[ \d+ \] \{.{0,100}?\} <(?<level>\w+)> ` },
  { name: 'zooscope', head: 'zooscope: (?<level>debug|info|warn|error): ' },
  { name: 'bitnami', head: String.raw`[a-z-]{1,20} [\d:]{8}\.\d\d +(?:${LEVEL} +==> )?` },
].map(({ name, head, tail }) => ({
  name,
  head: new RegExp(`^${head}`),
  tail: tail === undefined ? null : new RegExp(tail),
}));

const LEADING_TIMESTAMP = new RegExp(String.raw`^\[?(${TIMESTAMP_PATTERN})\]?\s*`);
const INNER_TIMESTAMP = new RegExp(String.raw`^(.{1,120}?)(?<!\d)(${DATED_PATTERN})\]?\s*`);
const ANY_LEVEL = new RegExp(String.raw`\b${LEVEL_PATTERN}\b`);
const MAX_HEADER_LENGTH = 200;

const LEVEL_SYNONYMS: Readonly<Record<string, string>> = { WARNING: 'WARN', SEVERE: 'ERROR', CRITICAL: 'FATAL' };

export function normaliseLevel(level: string | undefined): string | null {
  const name = /^information$/i.test(level ?? '') ? 'INFO' : ANY_LEVEL.exec(level?.toUpperCase() ?? '')?.[0];
  return name === undefined ? null : (LEVEL_SYNONYMS[name] ?? name);
}

function matchLayout(text: string, timestamp: Timestamp | null, before: string): ParsedLine | null {
  for (const { name, head, tail } of LAYOUTS) {
    const start = head.exec(text);
    if (start === null) continue;
    const end = tail === null ? text.length : text.search(tail);
    if (end < 0) continue;
    return {
      layout: name,
      timestamp,
      level: normaliseLevel(start.groups?.['level']),
      context: `${before}${start[0]}${text.slice(end)}`.trim(),
      message: text.slice(start[0].length, end).trim(),
    };
  }
  return null;
}

/** Parses the body of a line. In an unknown layout, the message includes the level, the thread and the class. */
export function parseLayout(body: string): ParsedLine {
  const leading = LEADING_TIMESTAMP.exec(body);
  const untimed = leading === null ? matchLayout(body, null, '') : null;
  if (untimed !== null) return untimed;

  const inner = leading === null ? INNER_TIMESTAMP.exec(body) : null;
  const stamp = leading?.[1] ?? inner?.[2];
  const timestamp = stamp === undefined ? null : parseTimestamp(stamp);
  const rest = body.slice((leading ?? inner)?.[0].length ?? 0);
  const known = stamp === undefined ? null : matchLayout(rest, timestamp, inner?.[1] ?? '');
  if (known !== null) return known;

  const header = body.slice(0, MAX_HEADER_LENGTH);
  const level = normaliseLevel(ANY_LEVEL.exec(header)?.[0]);
  const hasHeader = level !== null || leading !== null;
  // A timestamp inside the line may be part of the message, so such a line stays whole.
  const message = leading === null ? body : rest;
  return { layout: hasHeader ? 'other' : 'fragment', timestamp, level, context: hasHeader ? header : '', message };
}
