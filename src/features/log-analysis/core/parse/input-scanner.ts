/** Scans one input, and distributes its lines among the processes that their prefixes name. */

import type { LogAnalysis } from '../log-record.ts';
import type { LogInput } from '../../contract/report.ts';
import type { ContainerFormat } from './container-decoder.ts';
import { decodeLineBytes } from './decode-line.ts';
import { findMyidField, hasMyidField, type BodyShape } from './line-shape.ts';
import { createScannedLine, type ScannedLine } from './open-record.ts';
import { isZooKeeperProblem, ProblemFinder } from './problem-finder.ts';
import { RecordStream } from './record-stream.ts';
import { ShapeReader } from './shape-reader.ts';
import { createTermSearch, DEFAULT_TERM_SEARCH, SEARCH_TERMS, TERM, type SearchTerm } from './vocabulary.ts';

/** The lines of any further origin are treated as if they had no prefix. */
export const MAX_ORIGINS = 256;

/** The search is tuned to the input at each power of this number of blocks. */
const TUNING_FACTOR = 32;

/** Complete lines, each of which ends with a line feed. */
export interface LineBlock {
  readonly bytes: Uint8Array;
  /** The same bytes as Latin-1. */
  readonly text: string;
  /** See `DecodedLines`. Without it, each line is one line of the input. */
  readonly steps?: readonly number[];
}

export class InputScanner {
  readonly #analysis: LogAnalysis;
  readonly #name: string;
  readonly #referenceTime: number;
  readonly #layouts = new Map<string, number>();
  readonly #streams = new Map<string, RecordStream>();
  readonly #unprefixed: RecordStream;
  readonly #lines = [createScannedLine(), createScannedLine()] as const;
  readonly #shapes = new ShapeReader();
  readonly #problems = new ProblemFinder();
  readonly #hits: number[] = [];
  #search = DEFAULT_TERM_SEARCH;
  #blocks = 0;
  #tuneAtBlock = TUNING_FACTOR;
  #lineNumber = 0;
  #lineCount = 0;
  /** The position of the next `myid` field in the block, so that the text is searched only once. */
  #nextMyid = -1;

  /** @param referenceTime The time from which a missing date or year is taken. */
  constructor(analysis: LogAnalysis, name: string, referenceTime: number) {
    this.#analysis = analysis;
    this.#name = name;
    this.#referenceTime = referenceTime;
    this.#unprefixed = this.#createStream(null);
  }

  scan({ bytes, text, steps }: LineBlock): void {
    if (++this.#blocks === this.#tuneAtBlock) {
      this.#search = createTermSearch(bytes);
      this.#tuneAtBlock *= TUNING_FACTOR;
    }
    for (const line of this.#lines) {
      line.block = text;
      line.bytes = bytes;
    }
    this.#scanLines(text, steps, this.#search.findAll(bytes, this.#hits));
    for (const stream of this.#listStreams()) stream.endBlock();
  }

  /** A header is held back until the next line has shown whether it is a whole record, which may only need counting. */
  #scanLines(text: string, steps: LineBlock['steps'], hitCount: number): void {
    let line = this.#lines[0];
    let held = this.#lines[1];
    let heldStream: RecordStream | null = null;
    let index = 0;
    let hit = 0;
    this.#nextMyid = -1;

    for (let start = 0, end; start < text.length; start = end + 1) {
      end = text.indexOf('\n', start);
      line.start = start;
      line.end = end;
      this.#lineNumber += steps?.[index] ?? 1;
      line.number = this.#lineNumber;
      index++;

      hit = this.#collectTerms(line, hit, hitCount);
      const shape = this.#shapes.read(text, start, end);
      this.#classify(line, text, shape);

      const isHeader = shape.kind === 'header';
      const stream = shape.origin === null ? this.#unprefixed : this.#getStream(shape.origin);
      if (heldStream !== null) {
        const wasCounted = isHeader && stream === heldStream && stream.countRecord(held, line.flags);
        if (!wasCounted) heldStream.addLine(held);
      }

      heldStream = isHeader ? stream : null;
      if (isHeader) {
        // The two line objects swap roles, so that nothing is allocated for a line.
        const free = held;
        held = line;
        line = free;
      } else stream.addLine(line);
    }

    heldStream?.addLine(held);
    this.#lineCount += index;
  }

  /**
   * Sets a line's flags and phrases from the search terms in it. Each hit is a position followed by a term's index.
   *
   * @returns The index of the first hit after the line.
   */
  #collectTerms(line: ScannedLine, firstHit: number, hitCount: number): number {
    const hits = this.#hits;
    let flags = 0;
    let phraseCount = 0;
    let hit = firstHit;
    for (; hit < hitCount && (hits[hit] as number) < line.end; hit += 2) {
      const term = SEARCH_TERMS[hits[hit + 1] as number] as SearchTerm;
      flags |= term.flags;
      if (term.phrase >= 0) line.phrases[phraseCount++] = term.phrase;
    }

    line.flags = flags;
    line.phraseCount = phraseCount;
    return hit;
  }

  /** Determines whether a line reports a problem, and whether it is ZooKeeper's although no search term says so. */
  #classify(line: ScannedLine, text: string, shape: BodyShape): void {
    const isHeader = shape.kind === 'header';
    line.kind = shape.kind;
    line.bodyStart = shape.bodyStart;
    line.isProblem = (isHeader || shape.kind === 'other') && this.#problems.isProblem(text, shape.bodyStart, line.end);
    line.isWarning = line.isProblem && this.#problems.isWarning;

    const hasZooKeeperTerm = (line.flags & (TERM.name | TERM.specific)) !== 0;
    if (hasZooKeeperTerm) return;
    if ((isHeader && this.#hasMyid(line, text, shape)) || isZooKeeperProblem(text, shape, line.isProblem))
      line.flags |= TERM.name;
  }

  #hasMyid({ start, end }: ScannedLine, text: string, shape: BodyShape): boolean {
    if (this.#nextMyid < start) this.#nextMyid = findMyidField(text, start);
    return this.#nextMyid < end && hasMyidField(text, shape);
  }

  /** Advances the line number past lines that another input has already supplied. */
  skip({ text, steps }: LineBlock): void {
    for (let at = text.indexOf('\n'), index = 0; at >= 0; at = text.indexOf('\n', at + 1))
      this.#lineNumber += steps?.[index++] ?? 1;
  }

  /** @param format The container that the lines were decoded from. It replaces the prefix in the names of layouts. */
  finish(format: ContainerFormat | null): { readonly input: LogInput; readonly hasAssumedDate: boolean } {
    const streams = this.#listStreams();
    for (const stream of streams) stream.finish();
    const lines = this.#lineCount;
    const layouts = [...this.#layouts]
      .sort((a, b) => b[1] - a[1])
      .map(([layout]) =>
        format === null ? layout : format === 'json' ? format : layout.replace(/^(?:.*\+)?/, `${format}+`),
      );
    return {
      input: {
        name: this.#name,
        lines,
        unrecognizedLines: streams.reduce((rest, { recognisedLines }) => rest - recognisedLines, lines),
        layouts: [...new Set(layouts)],
      },
      hasAssumedDate: streams.some(({ clock, recognisedLines }) => clock.hasAssumedDate && recognisedLines > 0),
    };
  }

  #listStreams(): RecordStream[] {
    return [this.#unprefixed, ...this.#streams.values()];
  }

  #getStream(origin: string): RecordStream {
    let stream = this.#streams.get(origin);
    if (stream !== undefined) return stream;
    if (this.#streams.size >= MAX_ORIGINS) return this.#unprefixed;
    stream = this.#createStream(decodeLineBytes(origin));
    this.#streams.set(origin, stream);
    return stream;
  }

  #createStream(prefix: string | null): RecordStream {
    return new RecordStream(() => this.#analysis.openSink(this.#name, prefix), this.#layouts, this.#referenceTime);
  }
}
