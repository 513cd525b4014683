/**
 * Decodes znode values through their layers (compression, base64, character encoding), so that the console can show and
 * edit them.
 */

import { NO_BYTES } from '../../../core/base/bytes.ts';
import { decodeUtf8, encodeUtf8 } from '../../../core/base/text.ts';
import { plainText } from '../../../core/values/charsets/unicode.ts';
import { openEditableText, type EditableText } from '../../../core/values/editable-text.ts';
import { formatJson } from '../../../core/values/json-text.ts';
import { LAYERS } from '../../../core/values/layers.ts';
import { inexactLayers, openValue, type Layer } from '../../../core/values/open-value.ts';
import { chainOf, valueText } from '../../../core/values/value-text.ts';
import { refusal } from './console-error.ts';
import { hexText } from './formats.ts';

/** Plain text is never decoded: a short word may happen to be valid base64, and `get` should show what was set. */
const isPlain = (data: Uint8Array): boolean => plainText(data) !== null;

/** Formats a value for the user: plain text unchanged, otherwise the decoded text, otherwise a hex dump. */
export function shownValue(data: Uint8Array): { readonly text: string; readonly layers: string } {
  if (isPlain(data)) return { text: decodeUtf8(data), layers: '' };
  const { text, labels, opened } = valueText(data);
  return { text: text ?? hexText(opened.bytes), layers: chainOf(text === null ? [...labels, 'hex'] : labels) };
}

/**
 * Returns the decoded bytes of a value, for `get --decode`.
 *
 * @throws ValueError if a layer is corrupt, or ConsoleError if the format is unknown.
 */
export function decodedValue(data: Uint8Array, path: string): Uint8Array {
  const { text, reader, opened } = valueText(data);
  if (opened.stopped !== null) throw opened.stopped;
  if (text === null && opened.layers.length === 0) throw refusal('notDecoded', { path });
  return reader === null || text === null ? opened.bytes : encodeUtf8(text);
}

/** Splits a value into lines for a diff. JSON is formatted with one field per line. */
export function comparedLines(data: Uint8Array | null): string[] {
  if (data === null || data.length === 0) return [];
  const { text } = shownValue(data);
  return (formatJson(text) ?? text).split(/\r?\n/);
}

/**
 * Opens a value for editing as text.
 *
 * @throws ConsoleError if the value is not text, or if saving it would change the bytes of unedited characters.
 */
export function editableValue(data: Uint8Array | null, path: string): EditableText {
  const editable = openEditableText(data ?? NO_BYTES);
  if (editable === null) throw refusal('notText', { path });
  const [inexact] = inexactLayers({ layers: findEncodingLayers(data) });
  if (inexact !== undefined) throw refusal('encodingNotExact', { path, encoding: LAYERS[inexact].label });
  return editable;
}

/**
 * Returns the label of the value's legacy encoding, such as GBK, which can only be guessed from the bytes. Returns null
 * for Unicode.
 */
export function findGuessedEncoding(data: Uint8Array | null): string | null {
  const guessed = findEncodingLayers(data).find(({ name }) => !name.startsWith('utf-'));
  return guessed === undefined ? null : LAYERS[guessed.name].label;
}

function findEncodingLayers(data: Uint8Array | null): Layer[] {
  return openValue(data ?? NO_BYTES).layers.filter(({ name }) => LAYERS[name].kind === 'encoding');
}

/**
 * Describes the layers, such as gzip, that are lost when plain text replaces a value. Returns null if none are lost.
 */
export function lostLayers(before: Uint8Array | null, after: Uint8Array | null): string | null {
  if (before === null || after === null || isPlain(before) || !isPlain(after)) return null;
  const { labels, reader } = valueText(before);
  return labels.length === 0 || reader !== null ? null : chainOf(labels);
}
