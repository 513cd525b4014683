/**
 * Converts znode data to text for an external editor, and converts the edited text back. Bytes that the user did not
 * change are preserved. If the encoding of an input file has to be guessed, the guess is reported to the caller.
 */

import { decodeTextFile, isPlausibleLatin1 } from '../base/text-file.ts';
import { hasControlCharacters, tryDecodePlainText, tryDecodeText, tryDecodeUtf8 } from './charsets/unicode.ts';
import { VALUE_LAYER_CODECS } from './layers.ts';
import { reencodeValueLayers, decodeValueLayers, type DecodedValue } from './decode-value.ts';
import { returnNullOnValueError } from './value-error.ts';
import { formatLayerChain } from './value-text.ts';

export interface DecodedInputText {
  readonly text: string;
  /** The encoding that was assumed because the input is not Unicode. The caller must report it. */
  readonly assumedEncoding: string | null;
}

export interface EditableValueText {
  /** The content without its leading byte order marks, which `encode` restores. */
  readonly text: string;
  /** The encodings of the stored value, outermost first, such as `gzip › GBK`. Empty for plain UTF-8. */
  readonly layers: string;
  /**
   * Returns the bytes to store.
   *
   * @throws ValueError if the value's encoding cannot represent a character.
   */
  readonly encode: (text: string) => Uint8Array;
  /**
   * Decodes the bytes of a file whose content will replace the znode's text. Returns null if the file's encoding cannot
   * be determined.
   */
  readonly decodeInput: (bytes: Uint8Array) => DecodedInputText | null;
}

const LEADING_MARKS = /^\ufeff*/;

/** Decodes znode data for editing as text. Returns null if the data does not contain text. */
export function decodeValueForTextEditing(stored: Uint8Array): EditableValueText | null {
  const opened = decodeValueLayers(stored);
  const content = tryDecodePlainText(opened.bytes);
  if (content === null) return null;
  const text = content.replace(LEADING_MARKS, '');
  const marks = content.slice(0, content.length - text.length);
  return {
    text,
    layers: formatLayerChain(opened.layers.map(({ name }) => VALUE_LAYER_CODECS[name].label)),
    encode: (edited) => reencodeValueLayers(opened, marks + edited),
    decodeInput: (bytes) => decodeInput(opened, bytes),
  };
}

/** Decodes UTF-8 or UTF-16 without its leading byte order marks. Returns null for any other bytes. */
export function decodeUnicodeFile(bytes: Uint8Array): string | null {
  const { encoding } = decodeTextFile(bytes);
  const utf16 = encoding.startsWith('utf-16') ? tryDecodeText(encoding, bytes) : null;
  const text = utf16 === null || hasControlCharacters(utf16) ? tryDecodeUtf8(bytes) : utf16;
  return text?.replace(LEADING_MARKS, '') ?? null;
}

function decodeInput({ layers }: DecodedValue, bytes: Uint8Array): DecodedInputText | null {
  const unicode = decodeUnicodeFile(bytes);
  if (unicode !== null) return { text: unicode, assumedEncoding: null };
  const name = layers.at(-1)?.name;
  // The input is not Unicode. If the stored value has a legacy encoding, such as GBK, assume that the input has the
  // same encoding. The input bytes are then stored unchanged.
  if (name !== undefined && VALUE_LAYER_CODECS[name].kind === 'encoding' && !name.startsWith('utf-16')) {
    const inner = returnNullOnValueError(() => VALUE_LAYER_CODECS[name].unwrap(bytes, Infinity).inner);
    const text = inner === null ? null : tryDecodePlainText(inner);
    if (text !== null) return { text, assumedEncoding: VALUE_LAYER_CODECS[name].label };
  }
  const { text, encoding } = decodeTextFile(bytes);
  const isLatin1 = encoding === 'latin-1' && !hasControlCharacters(text) && isPlausibleLatin1(text);
  return isLatin1 ? { text, assumedEncoding: VALUE_LAYER_CODECS['latin-1'].label } : null;
}

/**
 * Many editors add a final line ending when they save a file. This function removes that line ending if the original
 * text had none.
 */
export function removeEditorAddedLineEnding(original: string, saved: string): string {
  if (original.endsWith('\n')) return saved;
  // If the original ends with a carriage return, keep it, and remove only the added line feed.
  return saved.replace(original.endsWith('\r') ? /\n$/ : /\r?\n$/, '');
}

/**
 * Whether the two texts use different kinds of line endings (LF, CRLF or CR). That usually means that the editor
 * converted the line endings.
 */
export function haveLineEndingsChanged(original: string, edited: string): boolean {
  const before = listLineEndings(original);
  const after = listLineEndings(edited);
  return before !== '' && after !== '' && before !== after;
}

const listLineEndings = (text: string): string => [...new Set(text.match(/\r\n?|\n/g))].sort().join();
