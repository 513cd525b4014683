/**
 * Pure functions for viewing, editing and comparing a value that is wrapped in layers, such as compression or a text
 * encoding.
 */

import { encodeUtf8 } from '#core/base/utf8.ts';
import { tryDecodePlainText } from '#core/values/charsets/unicode.ts';
import { VALUE_LAYER_CODECS, type ValueLayerName } from '#core/values/layers.ts';
import { reencodeValueLayers, decodeValueLayers, type DecodedValue } from '#core/values/decode-value.ts';
import { ValueError, catchValueError } from '#core/values/value-error.ts';
import { formatLayerChain, decodeValueAsText } from '#core/values/value-text.ts';

/** An edited value: its decoded content, and the layers that encode it again for saving. */
export interface LayeredValueEdit extends DecodedValue {
  /**
   * Set if the value's innermost layer cannot represent the edited text, and otherwise null. While
   * this error is set, the edit is held as UTF-8 and must not be saved.
   */
  readonly unwritable: ValueError | null;
}

/** Whether the layer decodes to text: a character encoding, or a string or integer in a binary format. */
export const isTextEncodingLayer = (name: ValueLayerName): boolean => VALUE_LAYER_CODECS[name].kind !== 'packing';
export const getLayerNames = ({ layers }: DecodedValue): ValueLayerName[] => layers.map(({ name }) => name);

/** Encodes new content with the layers of the original value. Returns the bytes to store and a record of the edit. */
export function reencodeEditedValue(
  { layers }: DecodedValue,
  bytes: Uint8Array,
): { data: Uint8Array<ArrayBuffer>; edit: LayeredValueEdit } {
  const encoded = catchValueError(() => reencodeValueLayers({ layers }, bytes));
  const unwritable = encoded instanceof ValueError ? encoded : null;
  const data =
    unwritable === null
      ? encoded
      : reencodeValueLayers({ layers: layers.filter(({ name }) => !isTextEncodingLayer(name)) }, bytes);
  return { data: data as Uint8Array<ArrayBuffer>, edit: { layers, bytes, stopped: null, unwritable } };
}

/** A preference for integers applies to both widths, because the length of a value determines its width. */
const OTHER_INTEGER_WIDTH: Partial<Record<ValueLayerName, ValueLayerName>> = {
  int: 'long',
  long: 'int',
  'int-le': 'long-le',
  'long-le': 'int-le',
};

/**
 * Decodes a value with the encoding layers, such as gzip or GBK, that the user chose for another value. If these layers
 * fail or garble the text, the automatically detected layers are used instead.
 */
export function decodeWithPreferredLayers(
  stored: Uint8Array,
  layers: readonly ValueLayerName[] | undefined,
): DecodedValue {
  const detected = decodeValueLayers(stored);
  if (layers === undefined) return detected;
  const exact = decodeValueAsText(stored, { layers });
  const { opened, text } =
    exact.opened.stopped === null
      ? exact
      : decodeValueAsText(stored, { layers: layers.map((name) => OTHER_INTEGER_WIDTH[name] ?? name) });
  if (layers.every((name, at) => detected.layers[at]?.name === name)) return opened;
  const garblesUtf8 = opened.layers.some(
    ({ name, outer }) => isTextEncodingLayer(name) && (tryDecodePlainText(outer) ?? text) !== text,
  );
  return opened.stopped !== null || text === null || garblesUtf8 ? detected : opened;
}

/** One side of a value comparison. */
export interface ValueDiffSide {
  /**
   * The decoded content. If all compared values can be shown as text, a value in a binary format is replaced with its
   * text form.
   */
  readonly data: Uint8Array | null;
  /** The layers as a label, such as `gzip › GBK`. Empty if there are no layers. */
  readonly chain: string;
  /**
   * The decoded value with its encoding layers. Null if there is no data, or if `data` is a text rendering of a binary
   * format, which cannot be encoded again.
   */
  readonly opened: DecodedValue | null;
}

/**
 * Decodes values so that they can be compared in a diff.
 *
 * @param layers If one of the values is an unsaved edit, the encoding layers (such as gzip) of that edit.
 */
export function buildValueDiffSides<const Values extends readonly (Uint8Array | null)[]>(
  values: Values,
  layers?: readonly ValueLayerName[],
): { [At in keyof Values]: ValueDiffSide } {
  const all = values.map(
    (stored) =>
      stored &&
      decodeValueAsText(stored, {
        layers: layers?.length ? getLayerNames(decodeWithPreferredLayers(stored, layers)) : undefined,
      }),
  );
  const readable = all.every((decoded) => decoded?.text !== null);
  return all.map((decoded): ValueDiffSide => {
    if (decoded === null) return { data: null, chain: '', opened: null };
    if (readable && decoded.reader !== null)
      return { data: encodeUtf8(decoded.text ?? ''), chain: formatLayerChain(decoded.labels), opened: null };
    // If any compared value is binary, all values are shown as bytes. In that case, skip the text encoding layer, so
    // that a text value appears in its original encoding.
    const shownLayers = decoded.opened.layers.filter(({ name }) => readable || !isTextEncodingLayer(name));
    return {
      data: decoded.opened.layers[shownLayers.length]?.outer ?? decoded.opened.bytes,
      chain: formatLayerChain(decoded.labels.slice(0, shownLayers.length)),
      opened: decoded.opened,
    };
  }) as { [At in keyof Values]: ValueDiffSide };
}
