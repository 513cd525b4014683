/** Holds the undecoded lines of the record that is being read. */

import { sliceText } from '#core/base/slice-text.ts';
import type { LogRecord } from '../log-record.ts';
import { copyText, decodeFirstLine, decodeTraceLine } from './decode-line.ts';
import { createLineShape, getPrefixName, readLineShape, type LineKind } from './line-shape.ts';
import { extendFingerprint } from './problem-finder.ts';
import type { StreamClock } from './stream-clock.ts';
import { parseIsoTimeAt } from './timestamps.ts';

const MAX_MESSAGE_LENGTH = 2_000;
const MAX_TRACE_LINE_LENGTH = 1_000;
const MAX_FRAMES = 40;
/** Beyond `MAX_FRAMES`, a trace still takes the lines that name an exception or contain a phrase. */
const MAX_TRACE_LINES = 60;
const NO_LINES: readonly string[] = [];

/** A line in a block of Latin-1 text. The scanner reuses these objects. */
export interface ScannedLine {
  kind: LineKind;
  block: string;
  /** The bytes of the block. They are valid only until the block ends. */
  bytes: Uint8Array;
  start: number;
  bodyStart: number;
  end: number;
  number: number;
  /** The `TERM` flags of everything that was found in the line. */
  flags: number;
  /** Whether the level is WARN or higher. */
  isProblem: boolean;
  isWarning: boolean;
  /** Indexes in `PHRASES`. Only the first `phraseCount` are valid. */
  readonly phrases: number[];
  phraseCount: number;
}

export const createScannedLine = (): ScannedLine => ({
  kind: 'blank',
  block: '',
  bytes: new Uint8Array(0),
  start: 0,
  bodyStart: 0,
  end: 0,
  number: 0,
  flags: 0,
  isProblem: false,
  isWarning: false,
  phrases: [],
  phraseCount: 0,
});

export interface DecodedRecord {
  readonly record: LogRecord;
  readonly layout: string;
}

/** Keeps both ends, because some messages state their cause after a long list of paths. */
function shorten(text: string, limit: number): string {
  return text.length <= limit
    ? text
    : copyText(`${sliceText(text, 0, limit * 0.75)}…${sliceText(text, 1 - limit / 4)}`);
}

/** Objects of this class are reused, so that a record that is only counted allocates nothing. */
export class OpenRecord {
  kind: LineKind = 'blank';
  /** The number of lines, or 0 if no record is open. */
  lines = 0;
  flags = 0;
  hasFrames = false;
  /** Whether it is a warning or an error, or has an exception. */
  isProblem = false;
  isWarning = false;
  /** The distinct phrases in all lines. Only the first `phraseCount` are valid. */
  readonly phrases: number[] = [];
  phraseCount = 0;
  #number = 0;
  #block = '';
  #start = 0;
  #bodyStart = 0;
  #end = 0;
  /** The lines of the trace that were in earlier blocks. */
  #copiedTrace: readonly string[] = NO_LINES;
  /** The start and the end of each further line in `#traceBlock`. Most traces are never decoded. */
  readonly #traceBounds = new Int32Array(2 * MAX_TRACE_LINES);
  #traceBlock = '';
  #traceCount = 0;
  #fingerprint = 0;
  /** The bytes of the first line's block, until that line is part of the fingerprint. Most records never need one. */
  #unhashedBytes: Uint8Array | null = null;
  #decoded: DecodedRecord | null = null;

  begin(line: ScannedLine): void {
    this.kind = line.kind;
    this.lines = this.flags = this.phraseCount = this.#traceCount = 0;
    this.hasFrames = false;
    this.isProblem = false;
    this.isWarning = line.isWarning;

    this.#fingerprint = 0;
    this.#unhashedBytes = line.bytes;

    this.#number = line.number;
    this.#block = line.block;
    this.#start = line.start;
    this.#bodyStart = line.bodyStart;
    this.#end = line.end;

    this.#decoded = null;
    this.#copiedTrace = NO_LINES;
    this.#count(line);
  }

  append(line: ScannedLine): void {
    this.#count(line);
    if (line.kind !== 'frame')
      this.#fingerprint = extendFingerprint(this.computeFingerprint(), line.bytes, line.bodyStart, line.end);
    if (this.#traceCount >= (line.kind === 'frame' && line.phraseCount === 0 ? MAX_FRAMES : MAX_TRACE_LINES)) return;
    const index = this.#traceCount++ - this.#copiedTrace.length;
    if (index === 0) this.#traceBlock = line.block;
    this.#traceBounds[2 * index] = line.bodyStart;
    this.#traceBounds[2 * index + 1] = line.end;
  }

  /** Copies the lines of the trace, so that an idle process does not keep old blocks in memory. */
  releaseBlocks(): void {
    this.computeFingerprint();
    if (this.#traceCount > this.#copiedTrace.length) this.#copiedTrace = this.#listTrace().map(copyText);
    this.#traceBlock = '';
  }

  computeFingerprint(): number {
    if (this.#unhashedBytes !== null)
      this.#fingerprint = extendFingerprint(0, this.#unhashedBytes, this.#bodyStart, this.#end);
    this.#unhashedBytes = null;
    return this.#fingerprint;
  }

  readTime(clock: StreamClock): number | null {
    const start = this.#block.charCodeAt(this.#bodyStart) === 0x5b ? this.#bodyStart + 1 : this.#bodyStart;
    return parseIsoTimeAt(this.#block, start) ?? this.decode(clock).record.time;
  }

  decode(clock: StreamClock): DecodedRecord {
    if (this.#decoded !== null) return this.#decoded;
    const shape = createLineShape();
    readLineShape(this.#block, this.#start, shape);
    const { parsed, time } = decodeFirstLine(this.#block.slice(this.#bodyStart, this.#end), shape.prefix, clock);
    const trace = this.#listTrace().map(decodeTraceLine);
    const record: LogRecord = {
      line: this.#number,
      time,
      level: parsed.level,
      context: parsed.context,
      message: shorten(parsed.message, MAX_MESSAGE_LENGTH),
      trace: trace.map((text) => shorten(text, MAX_TRACE_LINE_LENGTH)).join('\n'),
    };
    const prefixName = getPrefixName(shape.prefix);
    const layout = prefixName === undefined ? parsed.layout : `${prefixName}+${parsed.layout}`;
    return (this.#decoded = { record, layout });
  }

  #listTrace(): string[] {
    const lines = [...this.#copiedTrace];
    for (let at = 0; lines.length < this.#traceCount; at += 2)
      lines.push(this.#traceBlock.slice(this.#traceBounds[at], this.#traceBounds[at + 1]));
    return lines;
  }

  #count(line: ScannedLine): void {
    this.lines++;
    this.flags |= line.flags;
    if (line.kind === 'frame') this.hasFrames = true;
    else if (line.isProblem || line.kind === 'exception' || line.kind === 'cause' || line.kind === 'jvm')
      this.isProblem = true;
    for (let index = 0; index < line.phraseCount; index++) {
      const phrase = line.phrases[index] as number;
      let at = 0;
      while (at < this.phraseCount && this.phrases[at] !== phrase) at++;
      if (at === this.phraseCount) this.phrases[this.phraseCount++] = phrase;
    }
  }
}
