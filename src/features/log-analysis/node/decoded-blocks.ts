/** Turns the pieces of one input into blocks of plain lines. Every reader of a log's text uses it. */

import { Buffer } from 'node:buffer';
import { ContainerDecoder, type ContainerFormat, type DecodedLines } from '../core/parse/container-decoder.ts';
import type { LineBlock } from '../core/parse/input-scanner.ts';
import { LineSplitter, PIECE_BYTES } from './line-blocks.ts';

const LINE_FEED = 0x0a;
const SPACE = 0x20;
const QUOTE = 0x22;
const OPEN_BRACKET = 0x5b;
const BACKSLASH = 0x5c;
const CLOSE_BRACKET = 0x5d;
const OPEN_BRACE = 0x7b;
const CLOSE_BRACE = 0x7d;

/** The number of bytes in which the start of a further array must be recognisable. */
const ARRAY_START_BYTES = 100;

/** Matches the start of a JSON array of objects, or of a search result that has one under a usual name. */
const ARRAY_START =
  /^(?:\xef\xbb\xbf)?\s*(?:\{(?:(?!"(?:message|msg|log|level)"|\}\s*\{)[^[])*"(?:events|logEvents|hits|results|entries|records)"\s*:\s*)?\[(?=\s*\{\s*")/;

/** Matches the start of indented objects that follow each other, as jq prints them. */
const SEQUENCE_START = /^(?:\xef\xbb\xbf)?(?=\{\r?\n(?:[ \t].*\r?\n)+\}\r?\n\{)/;
const BETWEEN_OBJECTS = new Set(Buffer.from('{], \t\r\n'));

/** Puts each object of a JSON array on a line of its own, however the array was indented. */
class JsonArraySplitter {
  /** The number of open objects, not counting those around the array. */
  #depth = 0;
  #isInString = false;
  #isEscaped = false;
  #hasEndedObject = false;
  /** Text after the array is kept as it is, unless it begins another array. */
  #hasEnded = false;

  split(piece: Buffer): Buffer {
    const bytes = Buffer.from(piece);
    for (let at = 0; at < bytes.length; at++) {
      const byte = bytes[at] as number;
      // Only outside of an object can the array end or another one begin.
      if (this.#depth <= 0) this.#detectArrayBoundary(piece, at);
      if (!this.#hasEnded) bytes[at] = this.#convertByte(byte);
    }
    return bytes;
  }

  #detectArrayBoundary(piece: Buffer, at: number): void {
    const byte = piece[at] as number;
    const previous = piece[at - 1];

    if (byte === OPEN_BRACKET) {
      const mayBeginArray = this.#hasEnded && (previous === LINE_FEED || previous === CLOSE_BRACKET);
      if (mayBeginArray) this.#hasEnded = !ARRAY_START.test(piece.toString('latin1', at, at + ARRAY_START_BYTES));
    } else if (previous === LINE_FEED && !BETWEEN_OBJECTS.has(byte)) {
      this.#hasEnded = true;
    }
  }

  /** Returns the byte to write. Control characters and the text between objects become spaces, or one line feed. */
  #convertByte(byte: number): number {
    const isSyntax = !this.#isInString;
    if (byte === QUOTE && !this.#isEscaped) this.#isInString = !this.#isInString;
    this.#isEscaped = !this.#isEscaped && byte === BACKSLASH;

    if (isSyntax && byte === OPEN_BRACE) this.#depth++;
    const isKept = this.#depth > 0 && byte >= SPACE;
    const filler = this.#hasEndedObject ? LINE_FEED : SPACE;

    const closesObject = isSyntax && byte === CLOSE_BRACE;
    if (closesObject) this.#depth--;
    this.#hasEndedObject = closesObject && this.#depth === 0;
    this.#hasEnded = isSyntax && byte === CLOSE_BRACKET && this.#depth <= 0;

    return isKept ? byte : filler;
  }
}

/** Decoding can multiply the size, and the search accepts only blocks of a limited size. */
function splitIntoBlocks({ text, steps }: DecodedLines): LineBlock[] {
  const blocks: LineBlock[] = [];
  for (let start = 0, index = 0; start < text.length;) {
    const first = index;
    let end = start;
    for (; end < text.length && end - start < PIECE_BYTES; index++) end = text.indexOf('\n', end) + 1;
    const part = text.slice(start, end);
    blocks.push({ text: part, bytes: Buffer.from(part, 'latin1'), steps: steps.slice(first, index) });
    start = end;
  }
  return blocks;
}

export class BlockDecoder {
  readonly #splitter = new LineSplitter();
  readonly #container = new ContainerDecoder((time) => new Date(time).toISOString());
  #array: JsonArraySplitter | null | undefined;

  get format(): ContainerFormat | null {
    return this.#container.format;
  }

  get hasUnknownJson(): boolean {
    return this.#container.hasUnknownJson;
  }

  /**
   * The blocks are valid only until the next call.
   *
   * @param piece Null at the end of the input.
   */
  push(piece: Buffer | null): LineBlock[] {
    if (piece === null) return [...this.#decode(this.#splitter.end()), ...splitIntoBlocks(this.#container.end())];
    if (this.#array === undefined) {
      const start =
        ARRAY_START.exec(piece.toString('latin1', 0, 1_000)) ?? SEQUENCE_START.exec(piece.toString('latin1'));
      this.#array = start && new JsonArraySplitter();
      if (start !== null) return this.push(piece.subarray(start[0].length));
    }
    return this.#decode(this.#splitter.push(this.#array?.split(piece) ?? piece));
  }

  #decode(block: LineBlock): LineBlock[] {
    const decoded = this.#container.decode(block.text);
    return decoded === null ? [block] : splitIntoBlocks(decoded);
  }
}
