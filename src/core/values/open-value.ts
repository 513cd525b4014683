/**
 * Decodes the layers of a stored value, and encodes edited content with the same layers. Unchanged content keeps its
 * original bytes, and no layer may decode to more than the size limit.
 */

import { equalBytes } from '../base/bytes.ts';
import { hasMagic } from './byte-streams.ts';
import { plainText, utf8Bytes } from './charsets/unicode.ts';
import type { Unwrapped, Wrap } from './codec.ts';
import { LAYERS, LAYER_NAMES, type LayerName } from './layers.ts';
import { hasReaderMagic } from './readers.ts';
import { ValueError, attempt } from './value-error.ts';

/** The maximum decoded size of a value that is viewed on its own. */
export const UNPACKED_BYTES_MAX = 16 * 1024 * 1024;
/** The maximum decoded size of a value that is one of many, as in searches, tables and bulk edits. */
export const UNPACKED_AMONG_MANY_BYTES_MAX = 4 * 1024 * 1024;
export const LAYERS_MAX = 6;
const LIKENESS_MIN = 0.7;

/** A layer that was found on a value, with its encoded (`outer`) and decoded (`inner`) bytes. */
export interface Layer extends Unwrapped {
  readonly name: LayerName;
  readonly outer: Uint8Array;
}

export interface OpenedValue {
  /** The layers that were removed, outermost first. */
  readonly layers: readonly Layer[];
  /** The content after all these layers were removed. */
  readonly bytes: Uint8Array;
  /** The reason why the next detected or requested layer could not be decoded. Null if decoding was complete. */
  readonly stopped: ValueError | null;
}

export interface OpenOptions {
  /** The exact layers to decode, outermost first. This disables automatic detection. */
  readonly layers?: readonly LayerName[] | undefined;
  readonly bytesMax?: number | undefined;
}

/** Decodes as many layers as possible. Never throws. */
export function openValue(
  stored: Uint8Array,
  { layers: chosen, bytesMax = UNPACKED_BYTES_MAX }: OpenOptions = {},
): OpenedValue {
  if (chosen === undefined) return recognised(stored, bytesMax, 0);
  const layers: Layer[] = [];
  let bytes = stored;
  for (const name of chosen) {
    const layer = takenOff(name, bytes, bytesMax, layers.length);
    if (layer instanceof ValueError) return { layers, bytes, stopped: stoppedAt(name, layer, bytesMax) };
    layers.push(layer);
    bytes = layer.inner;
  }
  return { layers, bytes, stopped: null };
}

function takenOff(name: LayerName, outer: Uint8Array, bytesMax: number, depth: number): Layer | ValueError {
  if (depth === LAYERS_MAX) return new ValueError('tooDeep');
  const found = attempt(() => LAYERS[name].unwrap(outer, bytesMax));
  return found instanceof ValueError ? found : { ...found, name, outer };
}

const stoppedAt = (name: LayerName, { fault }: ValueError, bytesMax: number): ValueError =>
  new ValueError(fault, String(fault === 'tooDeep' ? LAYERS_MAX : bytesMax), LAYERS[name].label);

/**
 * Detects layers by their magic numbers, then by trying the formats that have none, and finally by guessing the
 * character encoding.
 */
function recognised(bytes: Uint8Array, bytesMax: number, depth: number): OpenedValue {
  const asItIs = { layers: [], bytes, stopped: null };
  const sure = LAYER_NAMES.find((name) => LAYERS[name].magic !== undefined && hasMagic(bytes, LAYERS[name].magic));
  const isText = plainText(bytes) !== null;
  for (const name of sure === undefined || isText
    ? LAYER_NAMES.filter((other) => LAYERS[other].mayBe?.(bytes, isText))
    : [sure]) {
    const layer = takenOff(name, bytes, bytesMax, depth);
    const proves = name === sure || LAYERS[name].checksummed === true;
    if (layer instanceof ValueError) {
      if (name === sure || (proves && layer.fault === 'tooLarge'))
        return { ...asItIs, stopped: stoppedAt(name, layer, bytesMax) };
      continue;
    }
    const inside = recognised(layer.inner, bytesMax, depth + 1);
    if (proves || isKnown(inside)) return { ...inside, layers: [layer, ...inside.layers] };
  }
  const encoding = isText ? null : recognisedEncoding(bytes, bytesMax, depth);
  return encoding === null ? asItIs : { layers: [encoding], bytes: encoding.inner, stopped: null };
}

/** Shorter content is not recognized, because a few random bytes can easily look like text. */
const KNOWN_TEXT_BYTES_MIN = 4;
const KNOWN_ENCODED_BYTES_MIN = 48;

function isKnown({ layers: [first], bytes, stopped }: OpenedValue): boolean {
  if (first !== undefined)
    return LAYERS[first.name].kind === 'packing' || first.outer.length >= KNOWN_ENCODED_BYTES_MIN;
  return (
    stopped !== null || hasReaderMagic(bytes) || (bytes.length >= KNOWN_TEXT_BYTES_MIN && plainText(bytes) !== null)
  );
}

function recognisedEncoding(bytes: Uint8Array, bytesMax: number, depth: number): Layer | null {
  const likely = LAYER_NAMES.map((name) => ({ name, likeness: LAYERS[name].likeness?.(bytes) ?? 0 })).filter(
    ({ likeness }) => likeness >= LIKENESS_MIN,
  );
  for (const { name } of likely.sort((a, b) => b.likeness - a.likeness)) {
    const layer = takenOff(name, bytes, bytesMax, depth);
    if (!(layer instanceof ValueError) && plainText(layer.inner) !== null) return layer;
  }
  return null;
}

const bytesOf = (content: Uint8Array | string): Uint8Array =>
  typeof content === 'string' ? utf8Bytes(content) : content;

function wrapped(name: LayerName, wrap: Wrap, inner: Uint8Array): Uint8Array {
  const outer = attempt(() => wrap(inner));
  if (outer instanceof ValueError) throw new ValueError(outer.fault, outer.detail, LAYERS[name].label);
  return outer.slice();
}

/**
 * Encodes new content with the layers of an existing value, and returns the bytes to store.
 *
 * @throws ValueError if the character encoding cannot represent a character.
 */
export function closeValue({ layers }: Pick<OpenedValue, 'layers'>, content: Uint8Array | string): Uint8Array {
  return layers.reduceRight(
    (bytes, { name, inner, outer, wrap }) => (equalBytes(bytes, inner) ? outer : wrapped(name, wrap, bytes)),
    bytesOf(content),
  );
}

/**
 * Encodes a new value with the named layers, which are listed outermost first.
 *
 * @throws ValueError if the character encoding cannot represent a character.
 */
export function encodeValue(names: readonly LayerName[], content: Uint8Array | string): Uint8Array {
  return names.reduceRight((bytes, name) => wrapped(name, LAYERS[name].wrap, bytes), bytesOf(content));
}

/**
 * Returns the layers that Zooscope would encode to different bytes than the original writer did, although the content
 * is equal. This encodes each layer once.
 */
export function inexactLayers({ layers }: Pick<OpenedValue, 'layers'>): LayerName[] {
  return layers
    .filter(({ inner, outer, wrap }) => {
      const again = attempt(() => wrap(inner));
      return again instanceof ValueError || !equalBytes(again, outer);
    })
    .map(({ name }) => name);
}
