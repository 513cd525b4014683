/**
 * Converts znode data to text for an external editor, and converts the edited text back. Bytes that the user did not
 * change are preserved.
 */

import { tryDecodePlainText } from './charsets/unicode.ts';
import { VALUE_LAYER_CODECS } from './layers.ts';
import { reencodeValueLayers, decodeValueLayers, type DecodedValue } from './decode-value.ts';
import { formatLayerChain } from './value-text.ts';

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
}

const LEADING_MARKS = /^\ufeff*/;

/** Decodes znode data for editing as text. Returns null if the data does not contain text. */
export const decodeValueForTextEditing = (stored: Uint8Array): EditableValueText | null =>
  toEditableText(decodeValueLayers(stored));

/** The same for a value whose layers have been decoded. */
export function toEditableText(opened: DecodedValue): EditableValueText | null {
  const content = tryDecodePlainText(opened.bytes);
  if (content === null) return null;
  const text = content.replace(LEADING_MARKS, '');
  const marks = content.slice(0, content.length - text.length);
  return {
    text,
    layers: formatLayerChain(opened.layers.map(({ name }) => VALUE_LAYER_CODECS[name].label)),
    encode: (edited) => reencodeValueLayers(opened, marks + edited),
  };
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
