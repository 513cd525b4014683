/** Computes the preview of a bulk edit for each znode. */

import type { OneOfMany } from '../contract.ts';
import { equalAcls, formatAcl, type Acl } from '../../../core/model/acl.ts';
import type { Stat } from '../../../core/model/stat.ts';
import { UNPACKED_AMONG_MANY_BYTES_MAX, closeValue, openValue, type OpenedValue } from '../../../core/values/open-value.ts';
import { orNull } from '../../../core/values/value-error.ts';
import { isEncoding } from '../../../app/view/editor/value/layered-value.ts';
import { fromText, readText } from '../../../app/view/editor/value/text-form.ts';
import { spliced, type Splice, type ValueEdit } from '../../../app/view/editor/value/value-edits.ts';
import type { Marked } from '../../../app/view/components/patterns/marked-text.ts';

/** The number of characters shown on each side of a change. It is large enough to include the name of a secret. */
const AROUND_MAX = 160;
/** The limit on the total decoded size of all values in one preview. */
export const UNPACKED_TOGETHER_BYTES_MAX = 32 * 1024 * 1024;

export interface Changing {
  readonly path: string;
  readonly stat: Stat;
  /** The number of diffs in this znode. Each diff is computed only when it scrolls into view. */
  readonly places: number;
  readonly placeAt: (index: number) => { readonly goes: Marked; readonly comes: Marked };
}

export interface ChangingValue extends Changing {
  readonly data: Uint8Array<ArrayBuffer>;
}

export interface Staying {
  readonly path: string;
  /** The reason why the znode is skipped, or null while the user has not specified an edit. */
  readonly stays:
    | 'gone'
    | 'denied'
    | 'beyond'
    | 'binary'
    | 'packed'
    | 'unwritable'
    | 'same'
    | 'tooLarge'
    | 'notJson'
    | 'notProperties'
    | 'notThere'
    | null;
}

export const isChanging = <C extends Changing>(node: C | Staying): node is C => 'places' in node;

type ValueNode = Extract<OneOfMany, { kind: 'value' }>;

/**
 * Returns a function that decodes each value once and caches the result. Decoding stops when the total decoded size
 * reaches the limit.
 */
export function valueOpener(): (node: ValueNode) => OpenedValue {
  const known = new WeakMap<ValueNode, OpenedValue>();
  let left = UNPACKED_TOGETHER_BYTES_MAX;
  return (node) => {
    const stored = node.data ?? new Uint8Array();
    const bytesMax = Math.max(stored.length, Math.min(left, UNPACKED_AMONG_MANY_BYTES_MAX));
    const opened = known.get(node) ?? openValue(stored, { bytesMax });
    if (!known.has(node))
      left -= opened.layers.reduce(
        (sum, { inner }) => sum + inner.length,
        opened.stopped?.fault === 'tooLarge' ? bytesMax : 0,
      );
    known.set(node, opened);
    return opened;
  };
}

/**
 * Previews an edit of one znode's value.
 *
 * @param bytesMax The size limit for the value and the znode's path together.
 */
export function valuePreview(
  node: OneOfMany,
  edit: ValueEdit | null,
  bytesMax: number,
  open = valueOpener(),
): ChangingValue | Staying {
  const { path } = node;
  if (node.kind !== 'value') return { path, stays: node.kind === 'acl' ? null : node.kind };
  const opened = open(node);
  if (opened.stopped?.fault === 'tooLarge') return { path, stays: 'packed' };
  const inside = contentPreview(node, opened, edit, bytesMax);
  const [outermost] = opened.layers;
  if (isChanging(inside) || inside.stays !== 'notThere' || outermost?.name !== 'base64') return inside;
  // A base64 token can also be replaced in its encoded form, but only as a whole. A match on part of the encoded text
  // is meaningless.
  const asStored = contentPreview(node, { layers: [], bytes: outermost.outer, stopped: null }, edit, bytesMax);
  const place = isChanging(asStored) ? asStored.placeAt(0).goes : null;
  return place?.before === '' && /^=*$/.test(place.after) ? asStored : inside;
}

/**
 * Returns a function that encodes new content for storage, or the reason why it cannot be stored. The preview is
 * rebuilt on every keystroke, so compression is deferred unless the result might exceed the size limit.
 */
function storing(
  { layers }: OpenedValue,
  content: Uint8Array,
  bytesMax: number,
): (() => Uint8Array<ArrayBuffer>) | 'unwritable' | 'tooLarge' {
  const packings = layers.filter(({ name }) => !isEncoding(name));
  const encoded = orNull(() => closeValue({ layers: layers.slice(packings.length) }, content));
  if (encoded === null) return 'unwritable';
  let data: Uint8Array<ArrayBuffer> | undefined;
  const stored = (): Uint8Array<ArrayBuffer> => (data ??= new Uint8Array(closeValue({ layers: packings }, encoded)));
  const atWorst = packings.reduceRight((size, { outer }) => 2 * size + outer.length, encoded.length);
  return atWorst > bytesMax && stored().length > bytesMax ? 'tooLarge' : stored;
}

function contentPreview(
  { path, stat }: ValueNode,
  opened: OpenedValue,
  edit: ValueEdit | null,
  bytesMax: number,
): ChangingValue | Staying {
  const form = readText(opened.bytes);
  // Binary formats such as Protobuf are often valid UTF-8, but become corrupt when the length of a field changes.
  if (form === null || /[\u0000-\u0008\u000e-\u001f]/.test(form.text)) return { path, stays: 'binary' };
  const { text, bom } = form;
  const all = edit?.(text) ?? null;
  if (all === null || typeof all === 'string') return { path, stays: all };
  const splices = all.filter(({ start, end, text: put }) => text.slice(start, end) !== put);
  if (splices.length === 0) return { path, stays: 'same' };
  const units = splices.reduce((sum, { start, end, text: put }) => sum + put.length - (end - start), text.length);
  if (units > (opened.layers.length === 0 ? bytesMax : UNPACKED_AMONG_MANY_BYTES_MAX))
    return { path, stays: 'tooLarge' };
  const stored = storing(opened, fromText(spliced(text, splices), bom), bytesMax - 3 * path.length);
  if (typeof stored === 'string') return { path, stays: stored };
  return {
    path,
    stat,
    places: splices.length,
    get data() {
      return stored();
    },
    placeAt(index) {
      const { start, end, text: put } = splices[index] as Splice;
      const around = {
        before: text.slice(Math.max(0, start - AROUND_MAX), start).replace(/^[^]*[\r\n]/, ''),
        after: text.slice(end, end + AROUND_MAX).replace(/[\r\n][^]*/, ''),
      };
      const cut = (match: string): string =>
        match.length > 4 * AROUND_MAX ? `${match.slice(0, 4 * AROUND_MAX)}…` : match;
      return { goes: { ...around, match: cut(text.slice(start, end)) }, comes: { ...around, match: cut(put) } };
    },
  };
}

export function aclPreview(node: OneOfMany, acl: readonly Acl[]): Changing | Staying {
  const { path } = node;
  if (node.kind !== 'acl') return { path, stays: node.kind === 'value' ? null : node.kind };
  if (equalAcls(node.acl, acl)) return { path, stays: 'same' };
  /** Highlights the entries that only the first ACL has, and appends the entries that both ACLs have. */
  const beside = (one: readonly string[], other: readonly string[]): Marked => ({
    before: '',
    match: one.filter((entry) => !other.includes(entry)).join(' '),
    after: ` ${one.filter((entry) => other.includes(entry)).join(' ')}`,
  });
  const old = node.acl.map(formatAcl);
  const next = acl.map(formatAcl);
  return { path, stat: node.stat, places: 1, placeAt: () => ({ goes: beside(old, next), comes: beside(next, old) }) };
}
