/**
 * Undoes the changes that tools make when they save a text file. Editors add a byte order mark and CRLF or CR line
 * endings, and PowerShell's `>` converts to UTF-16. No supported format has a raw line break inside a value, so this
 * never changes znode data.
 */

import { concatBytes } from '../../base/bytes.ts';
import { encodeUtf8 } from '../../base/utf8.ts';

const CARRIAGE_RETURN = 0x0d;
const LINE_FEED = 0x0a;
const UTF8_BOM = [0xef, 0xbb, 0xbf];
/** The number of bytes needed to detect the encoding. */
const SNIFFED_BYTES = 4;

/**
 * Converts decompressed chunks to UTF-8 with LF line endings and no byte order mark.
 *
 * @param onChange Called at least once if the output differs from the input.
 */
export async function* normalizeTextStream(
  chunks: AsyncIterable<Uint8Array>,
  onChange?: () => void,
): AsyncGenerator<Uint8Array> {
  let pendingCr = false;
  for await (const chunk of transcodeToUtf8(chunks, onChange)) {
    // A carriage return at the end of a chunk is held back until the next byte is known.
    const whole: Uint8Array = pendingCr ? concatBytes([Uint8Array.of(CARRIAGE_RETURN), chunk]) : chunk;
    pendingCr = whole.at(-1) === CARRIAGE_RETURN;
    const out = convertLineEndingsToLf(pendingCr ? whole.subarray(0, -1) : whole);
    if (out !== whole) onChange?.();
    if (out.length > 0) yield out;
  }
  if (pendingCr) yield Uint8Array.of(LINE_FEED);
}

async function* transcodeToUtf8(chunks: AsyncIterable<Uint8Array>, onChange?: () => void): AsyncGenerator<Uint8Array> {
  let utf16: Utf16Transcoder | null = null;
  let first: Uint8Array | null = new Uint8Array(0);
  for await (const chunk of chunks) {
    if (first === null) {
      yield utf16?.transcode(chunk) ?? chunk;
      continue;
    }
    first = first.length === 0 ? chunk : concatBytes([first, chunk]);
    if (first.length < SNIFFED_BYTES) continue;
    utf16 = detectUtf16(first);
    const converted = utf16?.transcode(first.subarray(utf16.markBytes)) ?? stripBom(first);
    if (converted !== first) onChange?.();
    yield converted;
    first = null;
  }
  if (first !== null && first.length > 0) yield stripBom(first);
}

/** Text is UTF-16 if it starts with a UTF-16 byte order mark, or with an ASCII character next to a zero byte. */
function detectUtf16([a = 0, b = 0]: Uint8Array): Utf16Transcoder | null {
  if (a === 0xff && b === 0xfe) return new Utf16Transcoder(true, 2);
  if (a === 0xfe && b === 0xff) return new Utf16Transcoder(false, 2);
  return (a === 0) === (b === 0) ? null : new Utf16Transcoder(b === 0, 0);
}

class Utf16Transcoder {
  readonly markBytes: number;
  readonly #littleEndian: boolean;
  /** An incomplete code unit or surrogate pair, held until the next chunk. */
  #pending: Uint8Array = new Uint8Array(0);

  constructor(littleEndian: boolean, markBytes: number) {
    this.#littleEndian = littleEndian;
    this.markBytes = markBytes;
  }

  transcode(chunk: Uint8Array): Uint8Array {
    const bytes = concatBytes([this.#pending, chunk]);
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
    let units = bytes.length >> 1;
    if (units > 0 && isHighSurrogate(view.getUint16(2 * units - 2, this.#littleEndian))) units--;
    this.#pending = bytes.slice(2 * units);
    let text = '';
    for (let i = 0; i < units; i++) text += String.fromCharCode(view.getUint16(2 * i, this.#littleEndian));
    return encodeUtf8(text);
  }
}

const isHighSurrogate = (unit: number): boolean => unit >= 0xd800 && unit < 0xdc00;

const stripBom = (bytes: Uint8Array): Uint8Array =>
  UTF8_BOM.every((byte, i) => bytes[i] === byte) ? bytes.subarray(UTF8_BOM.length) : bytes;

/** Returns the same array if it has no carriage return. */
function convertLineEndingsToLf(bytes: Uint8Array): Uint8Array {
  let from = bytes.indexOf(CARRIAGE_RETURN);
  if (from < 0) return bytes;
  const out = new Uint8Array(bytes.length);
  let length = 0;
  let start = 0;
  for (; from >= 0; from = bytes.indexOf(CARRIAGE_RETURN, from + 1)) {
    out.set(bytes.subarray(start, from), length);
    length += from - start;
    if (bytes[from + 1] !== LINE_FEED) out[length++] = LINE_FEED;
    start = from + 1;
  }
  out.set(bytes.subarray(start), length);
  return out.subarray(0, length + bytes.length - start);
}
