/** A value within layers while it is looked at, edited and compared. Pure. */

import { plainText, utf8Bytes } from '../../../../core/values/charsets/unicode.ts';
import { LAYERS, type LayerName } from '../../../../core/values/layers.ts';
import { closeValue, openValue, type OpenedValue } from '../../../../core/values/open-value.ts';
import { ValueError, attempt } from '../../../../core/values/value-error.ts';
import { chainOf, valueText } from '../../../../core/values/value-text.ts';

/** An edit as it was made: its content, and the layers that it goes back through. */
export interface LayeredEdit extends OpenedValue {
  /** The encoding lacks a character. The edit is kept as UTF-8 meanwhile, and must not be saved. */
  readonly unwritable: ValueError | null;
}

export const isEncoding = (name: LayerName): boolean => LAYERS[name].kind === 'encoding';
export const namesOf = ({ layers }: OpenedValue): LayerName[] => layers.map(({ name }) => name);

/** The bytes to store for other content, and how they came about. */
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

/** By layers that were chosen for another value, unless they make nonsense of this one: then by those that are recognised. */
export function openPreferring(stored: Uint8Array, layers: readonly LayerName[] | undefined): OpenedValue {
  const recognised = openValue(stored);
  if (layers === undefined) return recognised;
  const { opened, text } = valueText(stored, { layers });
  if (layers.every((name, at) => recognised.layers[at]?.name === name)) return opened;
  const garblesUtf8 = opened.layers.some(({ name, outer }) => isEncoding(name) && (plainText(outer) ?? text) !== text);
  return opened.stopped !== null || text === null || garblesUtf8 ? recognised : opened;
}

/** One side of a difference. */
export interface Side {
  /** What is inside its layers; of a binary format its reading, where all sides are text so. */
  readonly data: Uint8Array | null;
  /** As in `gzip › GBK`; empty without layers. */
  readonly chain: string;
  /** Null where `data` cannot be put back. */
  readonly opened: OpenedValue | null;
}

/** Values as they are compared. @param layers those of an edit among them */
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
    // Beside bytes, text is shown in the bytes of its own encoding.
    const shown = one.opened.layers.filter(({ name }) => readable || !isEncoding(name));
    return {
      data: one.opened.layers[shown.length]?.outer ?? one.opened.bytes,
      chain: chainOf(one.labels.slice(0, shown.length)),
      opened: one.opened,
    };
  }) as { [At in keyof Values]: Side };
}
