/**
 * Turns the bytes of a user's file into text. A byte order mark selects UTF-8 or UTF-16, and is removed. Any other file
 * must be UTF-8. Znode names and values follow other rules: see `base/utf8.ts` and `charsets`.
 */

import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';
import { concatBytes, EMPTY_BYTES } from '../base/bytes.ts';
import { prefixMessage, type KeyedMessage } from '../base/keyed-message.ts';
import { decodeLatin1, isPlausibleLatin1 } from '../base/latin1.ts';
import { decodeUtf8Strict, encodeUtf8 } from '../base/utf8.ts';
import { fileMessages } from '../messages/files.ts';
import { UsageError } from '../model/errors.ts';
import { createDecoder, decodeOrNull, tryDecodeTextFile } from './text-decoder.ts';

const MARK_BYTES = { 'utf-8': 3, 'utf-16le': 2, 'utf-16be': 2 };
const MAX_MARK_BYTES = 3;
/** Matches what makes leniently decoded text invalid. */
const DAMAGED_CHARACTER = /[\0\ufffd]/;
const NON_ASCII = /[^\0-\x7f]/g;

type MarkedEncoding = keyof typeof MARK_BYTES;

export const readByteOrderMark = (head: Uint8Array): MarkedEncoding | null => getBOMEncoding(head);

/**
 * Replaces malformed bytes with U+FFFD. This is for files in which a comment may have any encoding. The caller must
 * reject a damaged value that it uses.
 */
export const decodeTextFileLeniently = (bytes: Uint8Array): string => createDecoder(bytes, false).decode(bytes);

/** Returns the cause of the first damage in leniently decoded text. */
const describeDamage = (text: string): KeyedMessage =>
  DAMAGED_CHARACTER.exec(text)?.[0] === '\0' ? fileMessages.hasNul() : fileMessages.notUtf8();

/** Returns the problem of the first damaged line in leniently decoded text, or null if there is none. */
export function findDamagedLine(text: string): KeyedMessage | null {
  const index = text.split(/\r\n?|\n/).findIndex((line) => DAMAGED_CHARACTER.test(line));
  return index < 0 ? null : fileMessages.atLine({ line: index + 1, problem: describeDamage(text) });
}

/**
 * Decodes a file whose comments may have any encoding. The problem is null unless other text is invalid.
 *
 * @param removeComments Must keep the line breaks.
 */
export function decodeFileWithComments(
  bytes: Uint8Array,
  removeComments: (text: string) => string,
): { readonly text: string; readonly problem: KeyedMessage | null } {
  const text = decodeTextFileLeniently(bytes);
  // A valid file may contain U+FFFD itself.
  const isValid = tryDecodeTextFile(bytes) !== null;
  return { text, problem: isValid ? null : findDamagedLine(removeComments(text)) };
}

/**
 * @param name The file's name for the error, or null if the caller adds it.
 * @throws UsageError with `code` if the file is not text.
 */
export function decodeTextFile(
  bytes: Uint8Array,
  name: string | null,
  code: UsageError['code'] = 'FileFailed',
): string {
  const text = tryDecodeTextFile(bytes);
  if (text !== null) return text;

  const problem = findDamagedLine(decodeTextFileLeniently(bytes)) ?? fileMessages.notUtf8();
  throw new UsageError(code, name === null ? problem : prefixMessage(name, problem));
}

export interface TextStream {
  /** The encoding that the byte order mark selects, or null if there is no mark. */
  readonly encoding: MarkedEncoding | null;
  /** The first bytes, with the mark. */
  readonly head: Uint8Array;
  /** All bytes after the mark. */
  readonly content: AsyncIterable<Uint8Array>;
}

/** Reads the byte order mark of a stream. A pipe may have split it into several chunks. */
export async function openTextStream(chunks: AsyncIterable<Uint8Array>): Promise<TextStream> {
  const iterator = chunks[Symbol.asyncIterator]();
  let head: Uint8Array = EMPTY_BYTES;
  while (head.length < MAX_MARK_BYTES) {
    const next = await iterator.next();
    if (next.done === true) break;
    head = concatBytes([head, next.value]);
  }
  const encoding = readByteOrderMark(head);

  async function* readContent(): AsyncGenerator<Uint8Array> {
    try {
      yield head.subarray(encoding === null ? 0 : MARK_BYTES[encoding]);
      for (let next = await iterator.next(); next.done !== true; next = await iterator.next()) yield next.value;
    } finally {
      await iterator.return?.();
    }
  }
  return { encoding, head, content: readContent() };
}

/**
 * Decodes a file as its chunks arrive.
 *
 * @param createError Returns the error to throw if the file is not text. It gets the text between the last yielded
 *   text and the damage, and the cause.
 */
export async function* decodeTextStream(
  { head, content }: TextStream,
  createError: (validText: string, problem: KeyedMessage) => Error,
): AsyncGenerator<string> {
  const strict = createDecoder(head, true);
  // The strict decoder does not report where it fails.
  const lenient = createDecoder(head, false);
  const decode = (bytes: Uint8Array, stream: boolean): string => {
    const text = lenient.decode(bytes, { stream });
    if (decodeOrNull(strict, bytes, stream) === null)
      throw createError(text.slice(0, text.search(DAMAGED_CHARACTER)), describeDamage(text));
    return text;
  };

  for await (const chunk of content) yield decode(chunk, true);
  yield decode(EMPTY_BYTES, false);
}

export interface PropertiesFile {
  readonly text: string;
  readonly isLatin1: boolean;
}

const isLatin1File = (bytes: Uint8Array): boolean =>
  getBOMEncoding(bytes) === null && !bytes.includes(0) && tryDecodeTextFile(bytes) === null;

const encodeLatin1 = (text: string): Uint8Array => Uint8Array.from(text, (char) => char.charCodeAt(0));

/** Whether a line that was decoded as Latin-1 is evidently in another encoding, such as UTF-8 or GBK. */
export const isMisreadAsLatin1 = (line: string): boolean =>
  line.search(NON_ASCII) >= 0 && (decodeUtf8Strict(encodeLatin1(line)) !== null || !isPlausibleLatin1(line));

/**
 * Decodes a properties file, such as zoo.cfg. As in Java's PropertyResourceBundle, a file that is not UTF-8 is Latin-1.
 *
 * @throws UsageError like `decodeTextFile`, if the file has a NUL or contradicts its byte order mark.
 */
export function decodePropertiesFile(
  bytes: Uint8Array,
  name: string | null,
  code?: UsageError['code'],
): PropertiesFile {
  const isLatin1 = isLatin1File(bytes);
  return { text: isLatin1 ? decodeLatin1(bytes) : decodeTextFile(bytes, name, code), isLatin1 };
}

/** Like `decodeTextFileLeniently`, with the rule of `decodePropertiesFile`. A misread line gets U+FFFD. */
export function decodePropertiesFileLeniently(bytes: Uint8Array): string {
  if (!isLatin1File(bytes)) return decodeTextFileLeniently(bytes);

  const markDamage = (line: string): string => (isMisreadAsLatin1(line) ? line.replace(NON_ASCII, '\ufffd') : line);
  return decodeLatin1(bytes).replace(/.+/g, markDamage);
}

/** Latin-1 is preserved, but UTF-16 becomes UTF-8, which more programs can read. */
export const encodePropertiesFile = ({ text, isLatin1 }: PropertiesFile): Uint8Array =>
  isLatin1 ? encodeLatin1(text) : encodeUtf8(text);
