/**
 * Pure functions for viewing, editing and comparing a value that is wrapped in layers, such as compression or a text
 * encoding.
 */

import { plainText, utf8Bytes } from '../../../../core/values/charsets/unicode.ts';
import { LAYERS, type LayerName } from '../../../../core/values/layers.ts';
import { closeValue, openValue, type OpenedValue } from '../../../../core/values/open-value.ts';
import { ValueError, attempt } from '../../../../core/values/value-error.ts';
import { chainOf, valueText } from '../../../../core/values/value-text.ts';

/** An edited value: its decoded content, and the layers that encode it again for saving. */
export interface LayeredEdit extends OpenedValue {
  /** Set if the text encoding cannot represent a character. The edit is then held as UTF-8 and must not be saved. */
  readonly unwritable: ValueError | null;
}

export const isEncoding = (name: LayerName): boolean => LAYERS[name].kind === 'encoding';
export const namesOf = ({ layers }: OpenedValue): LayerName[] => layers.map(({ name }) => name);

/** Encodes new content with the layers of the original value. Returns the bytes to store and a record of the edit. */
export function editedWithin(
  { layers }: OpenedValue,
  bytes: Uint8Array,
): { data: Uint8Array<ArrayBuffer>; edit: LayeredEdit } {
  const closed = attempt(() => closeValue({ layers }, bytes));
  const unwritable = closed instanceof ValueError ? closed : null;
  const data =
    unwritable === null ? closed : closeValue({ layers: layers.filter(({ name }) => !isEncoding(name)) }, bytes);
  return { data: data as Uint8Array<ArrayBuffer>, edit: { layers, bytes, stopped: null, unwritable } };
}

/**
 * Decodes a value with the layers that the user chose for another value. Falls back to the detected layers if the
 * chosen ones fail or garble the text.
 */
export function openPreferring(stored: Uint8Array, layers: readonly LayerName[] | undefined): OpenedValue {
  const recognised = openValue(stored);
  if (layers === undefined) return recognised;
  const { opened, text } = valueText(stored, { layers });
  if (layers.every((name, at) => recognised.layers[at]?.name === name)) return opened;
  const garblesUtf8 = opened.layers.some(({ name, outer }) => isEncoding(name) && (plainText(outer) ?? text) !== text);
  return opened.stopped !== null || text === null || garblesUtf8 ? recognised : opened;
}

/** One side of a value comparison. */
export interface Side {
  /** The decoded content. For a binary format, this is its text rendering if every side can be shown as text. */
  readonly data: Uint8Array | null;
  /** The layers as a label, such as `gzip › GBK`. Empty if there are no layers. */
  readonly chain: string;
  /** The decoded value, or null if `data` cannot be encoded again. */
  readonly opened: OpenedValue | null;
}

/**
 * Decodes values for comparison.
 *
 * @param layers The layers of the edited value, if one of the values is an edit.
 */
export function sidesOf<const Values extends readonly (Uint8Array | null)[]>(
  values: Values,
  layers?: readonly LayerName[],
): { [At in keyof Values]: Side } {
  const all = values.map(
    (stored) =>
      stored && valueText(stored, { layers: layers?.length ? namesOf(openPreferring(stored, layers)) : undefined }),
  );
  const readable = all.every((one) => one?.text !== null);
  return all.map((one): Side => {
    if (one === null) return { data: null, chain: '', opened: null };
    if (readable && one.reader !== null)
      return { data: utf8Bytes(one.text ?? ''), chain: chainOf(one.labels), opened: null };
    // When another side is binary, text is shown as the bytes of its original encoding.
    const shown = one.opened.layers.filter(({ name }) => readable || !isEncoding(name));
    return {
      data: one.opened.layers[shown.length]?.outer ?? one.opened.bytes,
      chain: chainOf(one.labels.slice(0, shown.length)),
      opened: one.opened,
    };
  }) as { [At in keyof Values]: Side };
}
