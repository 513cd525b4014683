/**
 * Learns the prefix of a tool such as stern, pdsh, logcli or `aws logs tail` from the lines that start a record, so
 * that it can also be removed from their stack traces.
 */

import { copyText } from './decode-line.ts';
import { createLineShape, getPrefixTime, readLineShape, RECORD_START_PATTERN, startsRecord } from './line-shape.ts';
import { findFirstIsoTime } from './timestamps.ts';

const MIN_RECORDS = 3;
const MAX_PREFIX_LENGTH = 1_000;
const MAX_SOURCES = 256;

const INNER_RECORD = new RegExp(String.raw`(?<!\S)${RECORD_START_PATTERN}`);
/** Matches stern's `[NAMESPACE] POD CONTAINER `. It is distinctive enough to need no level and no repetition. */
const STERN_PREFIX =
  /^(?:[a-z][a-z\d-]{0,62} )??[a-z][a-z\d.]{0,62}-[a-z\d.-]{1,200} [a-z][a-z\d-]{0,62} (?=\[?\d{4}-\d\d-\d\d[ T])/;
/** A set of labels in braces counts as one word, because their number varies. */
const WORD = /\{[^{}]*\}(?!\S)|\S+/g;
/** Times, line numbers, levels and separators do not identify a process. An IPv4 address does. */
const VARYING_WORD = /^(?!\W?(?:\d+\.){3}\d)(?:[\W\dTZ]+|[A-Z][a-z]{2}|info|warn(?:ing)?|error|std(?:out|err))$/;
/** A process can write its own thread before the timestamp. */
const THREAD = /\[(?:main\b|myid|[^\]]{0,100}[Tt]hread)/;
const SOURCE_NAMES = [
  /\bpod(?:_name)?="?([\w.-]+)/,
  /\b(?:host|instance|container)\w*="?([\w.-]+)/,
  /\bfilename="([^"]+)/,
  // stern prints `[NAMESPACE] POD CONTAINER`.
  /^(?:[a-z\d-]+ )?([a-z][a-z\d.]*-[a-z\d.-]+) [a-z][a-z\d-]*$/,
];

export interface PrefixedLine {
  readonly source: string | null;
  readonly time: number | null;
  readonly body: string;
}

function nameSource(text: string): string | null {
  const name = SOURCE_NAMES.map((pattern) => pattern.exec(text)?.[1]).find((found) => found !== undefined);
  // Sources are not redacted, so the values of other labels are left out.
  const words = (name ?? text.replace(/\{.*|\S*=.*/, '')).match(/[\w.-]+/g);
  return words && copyText(words.join('-'));
}

/** Whether the words before a body name a process, which may have crashed before it logged any record. */
function beginsOutput(line: string, body: string): boolean {
  const shape = createLineShape();
  readLineShape(`${line}\n`, 0, shape);
  if (shape.kind !== 'other' && shape.kind !== 'header') return false;
  readLineShape(`${body}\n`, 0, shape);
  return ['header', 'exception', 'jvm'].includes(shape.kind) || getPrefixTime(shape.prefix) !== undefined;
}

export class LearnedPrefix {
  readonly #wordCount: number;
  readonly #sources = new Map<string, string | null>();
  #source: string | null = null;

  private constructor(wordCount: number) {
    this.#wordCount = wordCount;
  }

  /** Returns null unless most records follow the same number of unknown words, and none stands alone. */
  static detect(lines: readonly string[]): LearnedPrefix | null {
    const shape = createLineShape();
    const counts: number[] = [];
    for (const line of lines) {
      readLineShape(`${line}\n`, 0, shape);
      if (startsRecord(line.slice(shape.bodyStart)) || line.startsWith('{"', shape.bodyStart)) return null;
      const at = STERN_PREFIX.exec(line)?.[0].length ?? line.slice(0, MAX_PREFIX_LENGTH).search(INNER_RECORD);
      if (at < 0) continue;
      if (at <= shape.bodyStart || shape.origin !== null || THREAD.test(line.slice(0, at))) return null;
      counts.push(line.slice(0, at).match(WORD)?.length ?? 0);
    }
    const median = counts.sort((a, b) => a - b)[counts.length >> 1] ?? 0;
    const agreeing = counts.filter((count) => count === median).length;
    const needed = lines.some((line) => STERN_PREFIX.test(line)) ? 1 : MIN_RECORDS;
    if (agreeing < Math.max(needed, counts.length / 2)) return null;
    const prefix = new LearnedPrefix(median);
    // A process may print other lines before its first record.
    for (const line of lines) prefix.split(line);
    return prefix;
  }

  /** A line without the prefix stays whole, and continues the previous line's source. */
  split(line: string): PrefixedLine {
    const head = line.slice(0, MAX_PREFIX_LENGTH);
    const words: string[] = [];
    WORD.lastIndex = 0;
    for (let word; words.length < this.#wordCount && (word = WORD.exec(head));) words.push(word[0]);

    const end = WORD.lastIndex;
    const body = line.slice(end + 1);
    const key = words.filter((word) => !VARYING_WORD.test(word)).join(' ');
    const known = this.#sources.get(key);

    if (words.length < this.#wordCount || (known === undefined && !beginsOutput(line, body)))
      return { source: this.#source, time: null, body: line };
    this.#source = known ?? nameSource(key);
    if (known === undefined && this.#sources.size < MAX_SOURCES) this.#sources.set(copyText(key), this.#source);
    return { source: this.#source, time: findFirstIsoTime(line.slice(0, end)), body };
  }
}
