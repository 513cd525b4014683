/**
 * Decodes znode values through their layers (compression, base64, character encoding), so that the console can show and
 * edit them.
 */

import { EMPTY_BYTES } from '#core/base/bytes.ts';
import { decodeUtf8, encodeUtf8 } from '#core/base/utf8.ts';
import { tryDecodePlainText } from '#core/values/charsets/unicode.ts';
import { decodeValueForTextEditing, type EditableValueText } from '#core/values/editable-text.ts';
import { formatJson } from '#core/values/json-text.ts';
import { VALUE_LAYER_CODECS } from '#core/values/layers.ts';
import { findNonReproducibleLayers, decodeValueLayers, type DetectedValueLayer } from '#core/values/decode-value.ts';
import { BINARY_FORMAT_READERS, decodeBinaryValueAsJson } from '#core/values/readers.ts';
import { formatLayerChain, decodeValueAsText, type DecodedValueText } from '#core/values/value-text.ts';
import { createCommandError } from './console-error.ts';
import { formatHexDump } from './formats.ts';

/**
 * Returns whether the value is plain text. Such a value is never decoded, because a short word can be valid base64 by
 * accident.
 */
const isPlainText = (data: Uint8Array): boolean => tryDecodePlainText(data) !== null;

/** Formats a value for the user: plain text unchanged, otherwise the decoded text, otherwise a hex dump. */
export function formatValueForDisplay(data: Uint8Array): { readonly text: string; readonly layers: string } {
  if (isPlainText(data)) return { text: decodeUtf8(data), layers: '' };
  const { text, labels, opened } = decodeValueAsText(data);
  return {
    text: text ?? formatHexDump(opened.bytes),
    layers: formatLayerChain(text === null ? [...labels, 'hex'] : labels),
  };
}

/**
 * Returns the decoded bytes of a value, for `get --decode`.
 *
 * @throws ValueError if a layer is corrupt, or ConsoleError if the format is unknown.
 */
export function decodeStoredValue(data: Uint8Array, path: string): Uint8Array {
  const { text, reader, opened } = decodeValueAsText(data);
  if (opened.stopped !== null) throw opened.stopped;
  if (text === null && opened.layers.length === 0) throw createCommandError('notDecoded', { path });
  // Java's formats are printed as JSON, so a string is quoted too.
  if (text !== null && isJavaString(opened.layers)) return encodeUtf8(JSON.stringify(text));
  return reader === null || text === null ? opened.bytes : encodeUtf8(text);
}

const isJavaString = (layers: readonly DetectedValueLayer[]): boolean =>
  layers.some(({ name }) => name === 'java-string' || name === 'java-utf');

function tryParseJsonString(text: string): string | null {
  try {
    return text.startsWith('"') ? (JSON.parse(text) as string) : null;
  } catch {
    return null;
  }
}

/**
 * Removes the JSON quotes that `get --decode` puts around a Java string, so that its output can be stored again. If the
 * stored string has quotes of its own, one pair is kept.
 *
 * @returns The content, or null if the input must be stored as it is.
 */
export function unquoteJavaString(stored: Uint8Array | null, input: string): string | null {
  const { opened, text } = decodeValueAsText(stored ?? EMPTY_BYTES);
  const content = isJavaString(opened.layers) ? tryParseJsonString(input) : null;
  if (content === null) return null;
  return tryParseJsonString(text ?? '') !== null && tryParseJsonString(content) === null ? null : content;
}

/** Splits a value into lines for a diff. JSON is formatted with one field per line. */
export function splitValueIntoLinesForDiff(data: Uint8Array | null): string[] {
  if (data === null || data.length === 0) return [];
  const { text } = formatValueForDisplay(data);
  return (formatJson(text) ?? text).split(/\r?\n/);
}

/**
 * Opens a value for editing as text.
 *
 * @throws ConsoleError if the value is not text, or if saving it would change the bytes of unedited characters.
 */
export function openValueForEditing(data: Uint8Array | null, path: string): EditableValueText {
  const editable = decodeValueForTextEditing(data ?? EMPTY_BYTES);
  if (editable === null) throw createCommandError('notText', { path });
  const [inexact] = findNonReproducibleLayers({ layers: findEncodingLayers(data) });
  if (inexact !== undefined)
    throw createCommandError('encodingNotExact', { path, encoding: VALUE_LAYER_CODECS[inexact].label });
  return editable;
}

/**
 * Returns the label of the value's legacy encoding, such as GBK, which can only be guessed from the bytes. Returns null
 * for Unicode.
 */
function guessLegacyCharacterEncoding(data: Uint8Array | null): string | null {
  const guessed = findEncodingLayers(data).find(
    ({ name }) => VALUE_LAYER_CODECS[name].kind === 'encoding' && !name.startsWith('utf-'),
  );
  return guessed === undefined ? null : VALUE_LAYER_CODECS[guessed.name].label;
}

/**
 * Removes all ASCII characters from the text. ASCII has the same bytes in every encoding that can be guessed, so a
 * wrong guess affects only the remaining characters.
 */
const stripAscii = (text: string): string => text.replace(/\p{ASCII}/gu, '');

/** Returns the guessed encoding of a value if the bytes of an edit depend on that guess, and otherwise null. */
export const findGuessedEncodingOfEdit = (data: Uint8Array | null, before: string, after: string): string | null =>
  stripAscii(before) === stripAscii(after) ? null : guessLegacyCharacterEncoding(data);

function findEncodingLayers(data: Uint8Array | null): DetectedValueLayer[] {
  return decodeValueLayers(data ?? EMPTY_BYTES).layers.filter(
    ({ name }) => VALUE_LAYER_CODECS[name].kind !== 'packing',
  );
}

interface LostFormat {
  readonly layers: string;
  /** Whether `set --encode` can produce the format. */
  readonly canEncode: boolean;
  /** False if what is lost was only guessed from the bytes, as base64, GBK and protobuf are. */
  readonly isEvident: boolean;
}

/** Names the format of the value `before`, such as gzip or Java serialization, if `after` does not have that format. */
export function findLostFormat(before: Uint8Array | null, after: Uint8Array | null): LostFormat | null {
  if (before === null || after === null) return null;
  const stored = decodeValueAsText(before);
  const layers = describeFormat(stored);
  if (layers === '') return null;
  const written = decodeValueAsText(after);
  if (layers === describeFormat(written)) return null;
  // Plain text can be valid in a binary format by accident: `true` is also a 32-bit integer.
  const becomesPlainText = isPlainText(after) && !isPlainText(before);
  if (!becomesPlainText && decodesLike(stored, after)) return null;

  const kept = listEvidentFormats(written);
  const isEvident = listEvidentFormats(stored).some((label) => !kept.includes(label));
  return { layers, canEncode: stored.text !== null && stored.reader === null, isEvident };
}

/** Returns the labels of a value's compression, and of its formats that have a header. */
function listEvidentFormats({ opened }: DecodedValueText): string[] {
  const layers = opened.layers.filter(({ name, outer }) => {
    const { kind, isLikely } = VALUE_LAYER_CODECS[name];
    return kind === 'packing' ? name !== 'base64' : isLikely?.(outer) === true;
  });
  const labels = layers.map(({ name }) => VALUE_LAYER_CODECS[name].label);
  const innermost = findFormatByMagic(opened);
  return innermost === undefined ? labels : [...labels, innermost];
}

/** Names the format of the bytes that remain inside all decoded layers. */
const findFormatByMagic = ({ stopped, bytes }: DecodedValueText['opened']): string | undefined =>
  stopped?.form ?? Object.values(BINARY_FORMAT_READERS).find((reader) => reader.hasMagic?.(bytes))?.label;

/** Includes a format that is known by its magic number, but whose content is damaged or too large to decode. */
function describeFormat({ labels, text, opened }: DecodedValueText): string {
  if (text !== null) return formatLayerChain(labels);
  const undecoded = findFormatByMagic(opened);
  return formatLayerChain(undecoded === undefined ? labels : [...labels, undecoded]);
}

/** Whether the data is valid in the stored value's format. Detection alone misses values such as short base64. */
function decodesLike({ opened, reader, text }: DecodedValueText, data: Uint8Array): boolean {
  const { bytes, stopped } = decodeValueLayers(data, { layers: opened.layers.map(({ name }) => name) });
  if (text === null || stopped !== null) return false;
  return reader === null ? isPlainText(bytes) : !isPlainText(bytes) && decodeBinaryValueAsJson(bytes, reader) !== null;
}
