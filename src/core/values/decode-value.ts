/**
 * A znode's data can have several layers of encoding, such as compression or a character set. This module decodes those
 * layers, and encodes edited content with the same layers. Unchanged content keeps its original bytes. The decoded size
 * of each layer is limited.
 */

import { areBytesEqual } from '../base/bytes.ts';
import { hasMagicBytes } from './byte-streams.ts';
import { encodeUtf8 } from '../base/utf8.ts';
import { tryDecodePlainText } from './charsets/unicode.ts';
import type { DecodedValueLayer, LayerEncodeFn } from './codec.ts';
import { VALUE_LAYER_CODECS, VALUE_LAYER_NAMES, type ValueLayerName } from './layers.ts';
import { hasBinaryFormatMagic } from './readers.ts';
import { ValueError, catchValueError } from './value-error.ts';

/** The maximum decoded size of znode data when a single znode is viewed. */
export const MAX_DECODED_VALUE_BYTES = 16 * 1024 * 1024;
/** The maximum decoded size of znode data when many znodes are processed, as in searches, tables and bulk edits. */
export const MAX_BULK_DECODED_VALUE_BYTES = 4 * 1024 * 1024;
export const MAX_VALUE_LAYERS = 6;
const MIN_LIKELIHOOD = 0.7;
const SCALAR_NAMES = VALUE_LAYER_NAMES.filter((name) => VALUE_LAYER_CODECS[name].kind === 'scalar');

/** A layer that was found on a value, with its encoded (`outer`) and decoded (`inner`) bytes. */
export interface DetectedValueLayer extends DecodedValueLayer {
  readonly name: ValueLayerName;
  readonly outer: Uint8Array;
}

export interface DecodedValue {
  /** The layers that were removed, outermost first. */
  readonly layers: readonly DetectedValueLayer[];
  /** The content after all these layers were removed. */
  readonly bytes: Uint8Array;
  /** The reason why the next detected or requested layer could not be decoded. Null if decoding was complete. */
  readonly stopped: ValueError | null;
}

export interface DecodeValueOptions {
  /** The exact layers to decode, outermost first. This disables automatic detection. */
  readonly layers?: readonly ValueLayerName[] | undefined;
  readonly bytesMax?: number | undefined;
  /** Whether the stored bytes are plain text, if the caller has decoded them already. */
  readonly isText?: boolean;
}

/** Decodes as many of a value's encoding layers (such as gzip) as possible. Never throws. */
export function decodeValueLayers(
  stored: Uint8Array,
  { layers: requested, bytesMax = MAX_DECODED_VALUE_BYTES, isText }: DecodeValueOptions = {},
): DecodedValue {
  if (requested === undefined) return detectLayers(stored, bytesMax, 0, isText);
  const layers: DetectedValueLayer[] = [];
  let bytes = stored;
  for (const name of requested) {
    const layer = tryDecodeLayer(name, bytes, bytesMax, layers.length);
    if (layer instanceof ValueError) return { layers, bytes, stopped: toLayerError(name, layer, bytesMax) };
    layers.push(layer);
    bytes = layer.inner;
  }
  return { layers, bytes, stopped: null };
}

function tryDecodeLayer(
  name: ValueLayerName,
  outer: Uint8Array,
  bytesMax: number,
  depth: number,
): DetectedValueLayer | ValueError {
  if (depth === MAX_VALUE_LAYERS) return new ValueError('tooDeep');
  const found = catchValueError(() => VALUE_LAYER_CODECS[name].unwrap(outer, bytesMax));
  return found instanceof ValueError ? found : { ...found, name, outer };
}

const toLayerError = (name: ValueLayerName, { fault }: ValueError, bytesMax: number): ValueError =>
  new ValueError(fault, String(fault === 'tooDeep' ? MAX_VALUE_LAYERS : bytesMax), VALUE_LAYER_CODECS[name].label);

/**
 * Detects the encoding layers of a value, such as compression. It first checks for headers. It then tries the
 * formats that have no magic number, and finally guesses the character encoding.
 */
function detectLayers(
  bytes: Uint8Array,
  bytesMax: number,
  depth: number,
  isText = tryDecodePlainText(bytes) !== null,
): DecodedValue {
  const undecoded = { layers: [], bytes, stopped: null };
  const scalarNames = SCALAR_NAMES.filter((name) => VALUE_LAYER_CODECS[name].isLikely?.(bytes));
  const scalar = decodeInnermostLayer(scalarNames, bytes, bytesMax, depth);
  if (scalar !== null) return scalar;
  const magicMatch = VALUE_LAYER_NAMES.find(
    (name) => VALUE_LAYER_CODECS[name].magic !== undefined && hasMagicBytes(bytes, VALUE_LAYER_CODECS[name].magic),
  );
  for (const name of magicMatch === undefined || isText
    ? VALUE_LAYER_NAMES.filter((other) => VALUE_LAYER_CODECS[other].mayMatch?.(bytes, isText))
    : [magicMatch]) {
    const layer = tryDecodeLayer(name, bytes, bytesMax, depth);
    const isConclusive = name === magicMatch || VALUE_LAYER_CODECS[name].checksummed === true;
    if (layer instanceof ValueError) {
      if (name === magicMatch || (isConclusive && layer.fault === 'tooLarge'))
        return { ...undecoded, stopped: toLayerError(name, layer, bytesMax) };
      continue;
    }
    const inside = detectLayers(layer.inner, bytesMax, depth + 1);
    if (isConclusive || isRecognizable(inside)) return { ...inside, layers: [layer, ...inside.layers] };
  }
  return (isText ? null : decodeInnermostLayer(rankLikelyEncodings(bytes), bytes, bytesMax, depth)) ?? undecoded;
}

/**
 * Decoded content must have at least this many bytes to count as text, because a few random bytes can easily look like
 * text.
 */
const MIN_RECOGNIZED_TEXT_BYTES = 4;
const MIN_RECOGNIZED_ENCODED_BYTES = 48;

function isRecognizable({ layers: [first], bytes, stopped }: DecodedValue): boolean {
  if (first !== undefined)
    return (
      VALUE_LAYER_CODECS[first.name].kind === 'packing' ||
      hasBinaryFormatMagic(first.outer) ||
      first.outer.length >= MIN_RECOGNIZED_ENCODED_BYTES
    );
  return (
    stopped !== null ||
    hasBinaryFormatMagic(bytes) ||
    (bytes.length >= MIN_RECOGNIZED_TEXT_BYTES && tryDecodePlainText(bytes) !== null)
  );
}

function rankLikelyEncodings(bytes: Uint8Array): ValueLayerName[] {
  return VALUE_LAYER_NAMES.map((name) => ({ name, likeness: VALUE_LAYER_CODECS[name].scoreLikelihood?.(bytes) ?? 0 }))
    .filter(({ likeness }) => likeness >= MIN_LIKELIHOOD)
    .sort((a, b) => b.likeness - a.likeness)
    .map(({ name }) => name);
}

/** Decodes the first of the layers that yields plain text. Returns null if none does. */
function decodeInnermostLayer(
  names: readonly ValueLayerName[],
  bytes: Uint8Array,
  bytesMax: number,
  depth: number,
): DecodedValue | null {
  for (const name of names) {
    const layer = tryDecodeLayer(name, bytes, bytesMax, depth);
    if (!(layer instanceof ValueError) && tryDecodePlainText(layer.inner) !== null)
      return { layers: [layer], bytes: layer.inner, stopped: null };
  }
  return null;
}

const toBytes = (content: Uint8Array | string): Uint8Array =>
  typeof content === 'string' ? encodeUtf8(content) : content;

function encodeLayer(name: ValueLayerName, wrap: LayerEncodeFn, inner: Uint8Array): Uint8Array {
  const outer = catchValueError(() => wrap(inner));
  if (outer instanceof ValueError) throw new ValueError(outer.fault, outer.detail, VALUE_LAYER_CODECS[name].label);
  return outer.slice();
}

/**
 * Encodes new content with the layers of an existing value, and returns the bytes to store.
 *
 * @throws ValueError if the innermost layer cannot represent the content.
 */
export function reencodeValueLayers(
  { layers }: Pick<DecodedValue, 'layers'>,
  content: Uint8Array | string,
): Uint8Array {
  return layers.reduceRight(
    (bytes, { name, inner, outer, wrap }) => (areBytesEqual(bytes, inner) ? outer : encodeLayer(name, wrap, bytes)),
    toBytes(content),
  );
}

/**
 * Encodes a new value with the named layers, which are listed outermost first.
 *
 * @throws ValueError if the innermost layer cannot represent the content.
 */
export function encodeValueLayers(names: readonly ValueLayerName[], content: Uint8Array | string): Uint8Array {
  return names.reduceRight((bytes, name) => encodeLayer(name, VALUE_LAYER_CODECS[name].wrap, bytes), toBytes(content));
}

/**
 * Returns the encoding layers that do not survive a round trip: decoding and then encoding gives different bytes. To
 * find them, this function encodes each layer once.
 */
export function findNonReproducibleLayers({ layers }: Pick<DecodedValue, 'layers'>): ValueLayerName[] {
  return layers
    .filter(({ inner, outer, wrap }) => {
      const reencoded = catchValueError(() => wrap(inner));
      return reencoded instanceof ValueError || !areBytesEqual(reencoded, outer);
    })
    .map(({ name }) => name);
}
