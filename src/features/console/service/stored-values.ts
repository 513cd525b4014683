/** Values as the console shows and edits them: seen through their layers. */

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

/** A short word may be base64 by chance, and whoever types `get` wants to see what was set. */
const isPlain = (data: Uint8Array): boolean => plainText(data) !== null;

/** For a person: text as it is stored, else what is inside, else hex. */
export function shownValue(data: Uint8Array): { readonly text: string; readonly layers: string } {
  if (isPlain(data)) return { text: decodeUtf8(data), layers: '' };
  const { text, labels, opened } = valueText(data);
  return { text: text ?? hexText(opened.bytes), layers: chainOf(text === null ? [...labels, 'hex'] : labels) };
}

/** What is inside, for a program. @throws ValueError where a layer is damaged; ConsoleError */
export function decodedValue(data: Uint8Array, path: string): Uint8Array {
  const { text, reader, opened } = valueText(data);
  if (opened.stopped !== null) throw opened.stopped;
  if (text === null && opened.layers.length === 0) throw refusal('notDecoded', { path });
  return reader === null || text === null ? opened.bytes : encodeUtf8(text);
}

/** The lines of a value in a difference: JSON has one for each field. */
export function comparedLines(data: Uint8Array | null): string[] {
  if (data === null || data.length === 0) return [];
  const { text } = shownValue(data);
  return (formatJson(text) ?? text).split(/\r?\n/);
}

/** Opens a value for editing. @throws ConsoleError unless every character that is not edited keeps its bytes */
export function editableValue(data: Uint8Array | null, path: string): EditableText {
  const editable = openEditableText(data ?? NO_BYTES);
  if (editable === null) throw refusal('notText', { path });
  const [inexact] = inexactLayers({ layers: findEncodingLayers(data) });
  if (inexact !== undefined) throw refusal('encodingNotExact', { path, encoding: LAYERS[inexact].label });
  return editable;
}

/** The label of a legacy encoding such as GBK, which the bytes only suggest. Null for Unicode. */
export function findGuessedEncoding(data: Uint8Array | null): string | null {
  const guessed = findEncodingLayers(data).find(({ name }) => !name.startsWith('utf-'));
  return guessed === undefined ? null : LAYERS[guessed.name].label;
}

function findEncodingLayers(data: Uint8Array | null): Layer[] {
  return openValue(data ?? NO_BYTES).layers.filter(({ name }) => LAYERS[name].kind === 'encoding');
}

/** The layers that a value loses when plain text takes its place; null for none. */
export function lostLayers(before: Uint8Array | null, after: Uint8Array | null): string | null {
  if (before === null || after === null || isPlain(before) || !isPlain(after)) return null;
  const { labels, reader } = valueText(before);
  return labels.length === 0 || reader !== null ? null : chainOf(labels);
}
