/**
 * Extracts the text of a value for editing in an external editor. Bytes that the user did not change stay the same, and
 * input whose encoding is unknown is never converted silently.
 */

import { decodeTextFile, isPlausibleLatin1 } from '../base/text-file.ts';
import { hasControls, plainText, strictText, strictUtf8 } from './charsets/unicode.ts';
import { LAYERS } from './layers.ts';
import { closeValue, openValue, type OpenedValue } from './open-value.ts';
import { orNull } from './value-error.ts';
import { chainOf } from './value-text.ts';

export interface DecodedInput {
  readonly text: string;
  /** The encoding that was assumed because the input is not Unicode. The caller must report it. */
  readonly assumedEncoding: string | null;
}

export interface EditableText {
  /** The content without its leading byte order marks, which `encode` restores. */
  readonly text: string;
  /** The labels of the layers, as in `gzip › GBK`. Empty for plain UTF-8. */
  readonly layers: string;
  /**
   * Returns the bytes to store.
   *
   * @throws ValueError if the value's encoding cannot represent a character.
   */
  readonly encode: (text: string) => Uint8Array;
  /** Decodes a file that replaces the text. Returns null if its encoding cannot be determined. */
  readonly decodeInput: (bytes: Uint8Array) => DecodedInput | null;
}

const LEADING_MARKS = /^\ufeff*/;

/** Returns null if the value does not contain text. */
export function openEditableText(stored: Uint8Array): EditableText | null {
  const opened = openValue(stored);
  const content = plainText(opened.bytes);
  if (content === null) return null;
  const text = content.replace(LEADING_MARKS, '');
  const marks = content.slice(0, content.length - text.length);
  return {
    text,
    layers: chainOf(opened.layers.map(({ name }) => LAYERS[name].label)),
    encode: (edited) => closeValue(opened, marks + edited),
    decodeInput: (bytes) => decodeInput(opened, bytes),
  };
}

/** Decodes UTF-8 or UTF-16 without its leading byte order marks. Returns null for any other bytes. */
export function decodeUnicodeFile(bytes: Uint8Array): string | null {
  const { encoding } = decodeTextFile(bytes);
  const utf16 = encoding.startsWith('utf-16') ? strictText(encoding, bytes) : null;
  const text = utf16 === null || hasControls(utf16) ? strictUtf8(bytes) : utf16;
  return text?.replace(LEADING_MARKS, '') ?? null;
}

function decodeInput({ layers }: OpenedValue, bytes: Uint8Array): DecodedInput | null {
  const unicode = decodeUnicodeFile(bytes);
  if (unicode !== null) return { text: unicode, assumedEncoding: null };
  const name = layers.at(-1)?.name;
  // Decoding with the value's own legacy encoding stores the input's bytes unchanged.
  if (name !== undefined && LAYERS[name].kind === 'encoding' && !name.startsWith('utf-16')) {
    const inner = orNull(() => LAYERS[name].unwrap(bytes, Infinity).inner);
    const text = inner === null ? null : plainText(inner);
    if (text !== null) return { text, assumedEncoding: LAYERS[name].label };
  }
  const { text, encoding } = decodeTextFile(bytes);
  const isLatin1 = encoding === 'latin-1' && !hasControls(text) && isPlausibleLatin1(text);
  return isLatin1 ? { text, assumedEncoding: LAYERS['latin-1'].label } : null;
}

/** Removes the line ending that editors add to a last line that had none. */
export function removeAddedLineEnding(original: string, saved: string): string {
  if (original.endsWith('\n')) return saved;
  // A final carriage return belongs to the value, even though a line feed now follows it.
  return saved.replace(original.endsWith('\r') ? /\n$/ : /\r?\n$/, '');
}

/** Whether a kind of line ending appeared or disappeared, which usually means that the editor converted them. */
export function haveLineEndingsChanged(original: string, edited: string): boolean {
  const before = listLineEndings(original);
  const after = listLineEndings(edited);
  return before !== '' && after !== '' && before !== after;
}

const listLineEndings = (text: string): string => [...new Set(text.match(/\r\n?|\n/g))].sort().join();
