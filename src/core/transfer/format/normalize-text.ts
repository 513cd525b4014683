/**
 * Undoes the changes that tools make when they save a text file. Editors add a byte order mark and CRLF or CR line
 * endings, and PowerShell's `>` converts to UTF-16. No supported format has a raw line break inside a value, so this
 * never changes znode data.
 */

import { concatBytes } from '../../base/bytes.ts';
import type { KeyedMessage } from '../../base/keyed-message.ts';
import { encodeUtf8 } from '../../base/utf8.ts';
import { explainFileConversion } from '../../values/file-conversion.ts';
import { decodeTextStream, openTextStream } from '../../values/text-file.ts';
import { InvalidExportTextError } from './invalid-text.ts';

const CARRIAGE_RETURN = 0x0d;
const LINE_FEED = 0x0a;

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

/** UTF-8 only loses its mark. Its reader validates each line, and can name the invalid one. */
async function* transcodeToUtf8(chunks: AsyncIterable<Uint8Array>, onChange?: () => void): AsyncGenerator<Uint8Array> {
  const stream = await openTextStream(chunks);
  if (stream.encoding !== null) onChange?.();
  if (stream.encoding === null || stream.encoding === 'utf-8') return yield* stream.content;

  const createError = (_validText: string, problem: KeyedMessage): Error =>
    new InvalidExportTextError(0, explainFileConversion(stream.head) ?? problem);
  for await (const text of decodeTextStream(stream, createError)) yield encodeUtf8(text);
}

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
