/**
 * Turns the bytes of a user's file into text. A byte order mark selects UTF-8 or UTF-16, and is removed. Any other file
 * must be UTF-8. Znode names and values follow other rules: see `base/utf8.ts` and `charsets`.
 */

import { getBOMEncoding, TextDecoder } from '@exodus/bytes/encoding-lite.js';
import { concatBytes, EMPTY_BYTES } from '../base/bytes.ts';
import { prefixMessage, type KeyedMessage } from '../base/keyed-message.ts';
import { decodeLatin1 } from '../base/latin1.ts';
import { encodeUtf8 } from '../base/utf8.ts';
import { fileMessages } from '../messages/files.ts';
import { UsageError } from '../model/errors.ts';

const MAX_MARK_BYTES = 3;

export const readByteOrderMark = (head: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' | null => getBOMEncoding(head);

const createDecoder = (head: Uint8Array, fatal: boolean) => new TextDecoder(getBOMEncoding(head) ?? 'utf-8', { fatal });

/** Returns null for malformed bytes, and for a NUL, which means binary data, UTF-32 or UTF-16 without a mark. */
function decodeOrNull(decoder: TextDecoder, bytes: Uint8Array, stream: boolean): string | null {
  try {
    const text = decoder.decode(bytes, { stream });
    return text.includes('\0') ? null : text;
  } catch (error) {
    if (error instanceof TypeError) return null;
    throw error;
  }
}

/** Returns null if the file is not text. `describeInvalidText` then gives the reason. */
export const tryDecodeTextFile = (bytes: Uint8Array): string | null =>
  decodeOrNull(createDecoder(bytes, true), bytes, false);

/**
 * Replaces malformed bytes with U+FFFD. This is for files in which a comment may have any encoding. The caller must
 * reject a damaged value that it uses.
 */
export const decodeTextFileLeniently = (bytes: Uint8Array): string => createDecoder(bytes, false).decode(bytes);

/** Returns the problem of a file that `tryDecodeTextFile` rejects, with its first invalid line. */
export function describeInvalidText(bytes: Uint8Array): KeyedMessage {
  const [validText = ''] = decodeTextFileLeniently(bytes).split(/[\0\ufffd]/, 1);
  return fileMessages.atLine({ line: validText.split(/\r\n?|\n/).length, problem: fileMessages.notUtf8() });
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

  const problem = describeInvalidText(bytes);
  throw new UsageError(code, name === null ? problem : prefixMessage(name, problem));
}

/**
 * Decodes a file as its chunks arrive.
 *
 * @param createError Returns the error to throw if the file is not text.
 */
export async function* decodeTextStream(
  chunks: AsyncIterable<Uint8Array>,
  createError: () => Error,
): AsyncGenerator<string> {
  let decoder: TextDecoder | undefined;
  const decode = (bytes: Uint8Array, stream: boolean): string => {
    const text = decodeOrNull((decoder ??= createDecoder(bytes, true)), bytes, stream);
    if (text === null) throw createError();
    return text;
  };

  for await (const chunk of joinByteOrderMark(chunks)) yield decode(chunk, true);
  yield decode(EMPTY_BYTES, false);
}

/** Passes the chunks on, so that the first one contains the whole byte order mark. A pipe may have split it. */
export async function* joinByteOrderMark(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let head: Uint8Array | null = EMPTY_BYTES;
  for await (const chunk of chunks) {
    const bytes: Uint8Array = head === null || head.length === 0 ? chunk : concatBytes([head, chunk]);
    head = head !== null && bytes.length < MAX_MARK_BYTES ? Uint8Array.from(bytes) : null;
    if (head === null) yield bytes;
  }
  if (head !== null && head.length > 0) yield head;
}

export interface PropertiesFile {
  readonly text: string;
  readonly isLatin1: boolean;
}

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
  const isLatin1 = getBOMEncoding(bytes) === null && !bytes.includes(0) && tryDecodeTextFile(bytes) === null;
  return { text: isLatin1 ? decodeLatin1(bytes) : decodeTextFile(bytes, name, code), isLatin1 };
}

/** Latin-1 is preserved, but UTF-16 becomes UTF-8, which more programs can read. */
export const encodePropertiesFile = ({ text, isLatin1 }: PropertiesFile): Uint8Array =>
  isLatin1 ? Uint8Array.from(text, (char) => char.charCodeAt(0)) : encodeUtf8(text);
