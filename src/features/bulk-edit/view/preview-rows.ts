/** Computes the preview of a bulk edit for each znode. */

import type { BulkEditNode } from '../contract.ts';
import { widensAccess } from '#core/model/acl-comparison.ts';
import { equalAcls, type Acl } from '#core/model/acl.ts';
import { getKindFromStat, type Stat } from '#core/model/stat.ts';
import {
  MAX_BULK_DECODED_VALUE_BYTES,
  reencodeValueLayers,
  decodeValueLayers,
  type DecodedValue,
} from '#core/values/decode-value.ts';
import type { TimeSlicedTask } from '#core/tasks/time-slicer.ts';
import { applyTextSplices } from '#core/values/text-splices.ts';
import { returnNullOnValueError } from '#core/values/value-error.ts';
import { isTextEncodingLayer } from '#app/values/view/layered-value.ts';
import { encodeUtf8Text, decodeUtf8Text } from '#app/values/view/utf8-text.ts';
import type { FieldEditProblem, ValueEditFn } from '#app/values/view/value-edits.ts';
import type { createSettingsLister, PreviewedChange } from '#app/compare/view/previewed-changes.ts';

/** The limit on the total decoded size of all values in one preview. */
export const MAX_PREVIEW_DECODED_BYTES = 32 * 1024 * 1024;

export interface NodeChangePreview extends Omit<PreviewedChange, 'action'> {
  readonly stat: Stat;
  /** The number of changed places in this znode. */
  readonly changeCount: number;
  /** Whether the new ACL grants more than the old one. A change of data does not have this field. */
  readonly widensAccess?: boolean;
}

export interface ValueChangePreview extends NodeChangePreview {
  readonly data: Uint8Array<ArrayBuffer>;
  /** Whether one change replaces the whole text, apart from the padding of base64. */
  readonly replacesAll: boolean;
  /** Returns the decoded value before and after the edit. */
  readonly getTexts: () => { readonly previous: string; readonly text: string };
}

export interface SkippedNodePreview {
  readonly path: string;
  /** The reason why the znode is skipped, or null while the user has not specified an edit. */
  readonly stays:
    | 'gone'
    | 'denied'
    | 'hiddenAcl'
    | 'beyond'
    | 'binary'
    | 'packed'
    | 'unwritable'
    | 'same'
    | 'tooLarge'
    | FieldEditProblem
    | 'notThere'
    | null;
}

export const isPreviewOfChangedZnode = <C extends NodeChangePreview>(node: C | SkippedNodePreview): node is C =>
  'changeCount' in node;

type ValueNode = Extract<BulkEditNode, { kind: 'value' }>;

/** A bulk edit reads either the data or the ACL. An empty ACL on both sides is not shown. */
const toDetails = (stat: Stat) =>
  ({ data: null, acl: [] as Acl[], aclMasked: false, kind: getKindFromStat(stat), ttlMs: null, stat }) as const;

/**
 * Returns a function that decodes each value once and caches the result. The function stops decoding once the total
 * decoded size reaches MAX_PREVIEW_DECODED_BYTES.
 */
export function createCachingValueDecoder(): (node: ValueNode) => DecodedValue {
  const cache = new WeakMap<ValueNode, DecodedValue>();
  let remainingBytes = MAX_PREVIEW_DECODED_BYTES;
  return (node) => {
    const stored = node.data ?? new Uint8Array();
    const bytesMax = Math.max(stored.length, Math.min(remainingBytes, MAX_BULK_DECODED_VALUE_BYTES));
    const decoded = cache.get(node) ?? decodeValueLayers(stored, { bytesMax });
    if (!cache.has(node))
      remainingBytes -= decoded.layers.reduce(
        (sum, { inner }) => sum + inner.length,
        decoded.stopped?.fault === 'tooLarge' ? bytesMax : 0,
      );
    cache.set(node, decoded);
    return decoded;
  };
}

/**
 * Previews an edit of one znode's value.
 *
 * @param bytesMax The size limit for the value and the znode's path together.
 */
export function* previewValueEdit(
  node: BulkEditNode,
  edit: ValueEditFn | null,
  bytesMax: number,
  decode = createCachingValueDecoder(),
): TimeSlicedTask<ValueChangePreview | SkippedNodePreview> {
  const { path } = node;
  if (node.kind !== 'value') return { path, stays: node.kind === 'acl' ? null : node.kind };
  const decoded = decode(node);
  if (decoded.stopped?.fault === 'tooLarge') return { path, stays: 'packed' };
  const decodedPreview = yield* previewContentEdit(node, decoded, edit, bytesMax);
  const [outermost] = decoded.layers;
  if (isPreviewOfChangedZnode(decodedPreview) || decodedPreview.stays !== 'notThere' || outermost?.name !== 'base64')
    return decodedPreview;
  // The decoded text has no match, so also try the edit on the base64 text itself. Accept that result only if the whole
  // text matches, because replacing a part of base64 text would corrupt the value.
  const stored = { layers: [], bytes: outermost.outer, stopped: null };
  const storedPreview = yield* previewContentEdit(node, stored, edit, bytesMax);
  return isPreviewOfChangedZnode(storedPreview) && storedPreview.replacesAll ? storedPreview : decodedPreview;
}

/**
 * Returns a function that encodes edited content for storage. If the content cannot be stored, returns the reason
 * instead.
 *
 * The preview is rebuilt on every keystroke, so compression normally runs only when the function is called. It runs
 * immediately if the result might exceed the size limit.
 */
function createLazyEncoder(
  { layers }: DecodedValue,
  content: Uint8Array,
  bytesMax: number,
): (() => Uint8Array<ArrayBuffer>) | 'unwritable' | 'tooLarge' {
  const compressionLayers = layers.filter(({ name }) => !isTextEncodingLayer(name));
  const encoded = returnNullOnValueError(() =>
    reencodeValueLayers({ layers: layers.slice(compressionLayers.length) }, content),
  );
  if (encoded === null) return 'unwritable';
  let data: Uint8Array<ArrayBuffer> | undefined;
  const stored = (): Uint8Array<ArrayBuffer> =>
    (data ??= new Uint8Array(reencodeValueLayers({ layers: compressionLayers }, encoded)));
  const worstCaseBytes = compressionLayers.reduceRight((size, { outer }) => 2 * size + outer.length, encoded.length);
  return worstCaseBytes > bytesMax && stored().length > bytesMax ? 'tooLarge' : stored;
}

function* previewContentEdit(
  { path, stat, data }: ValueNode,
  decoded: DecodedValue,
  edit: ValueEditFn | null,
  bytesMax: number,
): TimeSlicedTask<ValueChangePreview | SkippedNodePreview> {
  const form = decodeUtf8Text(decoded.bytes);
  // Skip text with control characters too. Binary formats such as Protobuf are often valid UTF-8, but an edit that
  // changes the length of a field corrupts them.
  if (form === null || /[\u0000-\u0008\u000e-\u001f]/.test(form.text)) return { path, stays: 'binary' };

  const { text, bom } = form;
  const started = edit?.(text, path) ?? null;
  const all = typeof started === 'object' && started !== null && 'next' in started ? yield* started : started;
  if (all === null || typeof all === 'string') return { path, stays: all };
  const splices = all.filter(({ start, end, text: replacement }) => text.slice(start, end) !== replacement);
  if (splices.length === 0) return { path, stays: 'same' };

  const newLength = splices.reduce(
    (sum, { start, end, text: replacement }) => sum + replacement.length - (end - start),
    text.length,
  );
  if (newLength > (decoded.layers.length === 0 ? bytesMax : MAX_BULK_DECODED_VALUE_BYTES))
    return { path, stays: 'tooLarge' };

  const stored = createLazyEncoder(
    decoded,
    encodeUtf8Text(applyTextSplices(text, splices), bom),
    bytesMax - 3 * path.length,
  );
  if (typeof stored === 'string') return { path, stays: stored };

  return {
    path,
    stat,
    changeCount: splices.length,
    get data() {
      return stored();
    },
    getTexts: () => ({ previous: text, text: applyTextSplices(text, splices) }),
    replacesAll: splices[0]?.start === 0 && /^=*\s*$/.test(text.slice(splices[0].end)),
    getPair: () => ({ a: { ...toDetails(stat), data }, b: { ...toDetails(stat), data: stored(), stat: null } }),
  };
}

export function previewAclChange(node: BulkEditNode, acl: readonly Acl[]): NodeChangePreview | SkippedNodePreview {
  const { path } = node;
  if (node.kind !== 'acl') return { path, stays: node.kind === 'value' ? null : node.kind };
  if (equalAcls(node.acl, acl)) return { path, stays: 'same' };

  const now = { ...toDetails(node.stat), acl: node.acl };
  return {
    path,
    stat: node.stat,
    changeCount: 1,
    widensAccess: widensAccess(node.acl, acl),
    isAclOnly: true,
    getPair: () => ({ a: now, b: { ...now, acl: [...acl] } }),
  };
}

/** Adds the changed settings. It copies no `data`, which would compress the value. */
export function* addSettings(
  preview: ValueChangePreview,
  listSettings: ReturnType<typeof createSettingsLister>,
): TimeSlicedTask<ValueChangePreview> {
  const { previous, text } = preview.getTexts();
  const details = yield* listSettings(preview.path, encodeUtf8Text(previous, false), encodeUtf8Text(text, false));
  return Object.assign(preview, { details });
}
