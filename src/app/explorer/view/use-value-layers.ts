/**
 * Converts between a znode's stored bytes and its decoded content. The stored bytes may have encoding layers, such as
 * gzip or Base64. These layers are not detected again while the user types.
 */

import { computed, onScopeDispose, shallowRef, type ComputedRef } from 'vue';
import { areBytesEqual } from '#core/base/bytes.ts';
import { VALUE_LAYER_CODECS, type ValueLayerName } from '#core/values/layers.ts';
import { encodeValueLayers, decodeValueLayers, type DecodedValue } from '#core/values/decode-value.ts';
import { ValueError, catchValueError } from '#core/values/value-error.ts';
import { onFlushPendingEdits, flushPendingEdits } from '../../shared/view/base/pending-edits.ts';
import {
  reencodeEditedValue,
  isTextEncodingLayer,
  getLayerNames,
  decodeWithPreferredLayers,
  type LayeredValueEdit,
} from '../../values/view/layered-value.ts';
import {
  getCurrentNodeData,
  useNodeStore,
  type ZnodeValueBytes,
  type NodeEditorState,
} from '../../znodes/view/stores/node.ts';
import type { ValueViewSettings } from '../../values/view/use-value-view-settings.ts';

const NO_BYTES = new Uint8Array(0);
/**
 * Content up to this size is encoded on every keystroke. Larger content is encoded only after the user pauses typing.
 */
const MAX_IMMEDIATE_ENCODE_BYTES = 64 * 1024;
const ENCODE_DELAY_MS = 600;

export interface ValueLayersModel {
  readonly opened: ComputedRef<DecodedValue>;
  readonly content: ComputedRef<ZnodeValueBytes>;
  /**
   * Records an edit of the decoded content. If `content` is null, the znode data becomes null and has no encoding
   * layers, such as gzip.
   */
  readonly editContent: (content: ZnodeValueBytes) => void;
  /**
   * Records an edit that replaces the raw znode data. The encoding layers of the new data, such as gzip, are detected
   * again.
   */
  readonly replaceStored: (data: ZnodeValueBytes) => void;
  /**
   * Decodes the stored bytes again with the given layers, such as gzip or base64. If `names` is undefined, the layers
   * are detected automatically.
   *
   * @returns The error, or null on success.
   */
  readonly readAs: (names: readonly ValueLayerName[] | undefined) => ValueError | null;
  /**
   * Encodes the current content with the given layers, such as gzip or base64, and records the result as an edit.
   *
   * @returns The error, or null on success.
   */
  readonly storeAs: (names: readonly ValueLayerName[]) => ValueError | null;
}

/**
 * Debounces edits. The edited content is passed to `commit` when the user stops typing, or when the app flushes all
 * pending edits.
 */
function usePendingContent(commit: (content: Uint8Array) => void) {
  const pending = shallowRef<Uint8Array | null>(null);
  let timer: ReturnType<typeof setTimeout> | undefined;
  let unregister: (() => void) | undefined;
  function flush(): void {
    clearTimeout(timer);
    unregister?.();
    if (pending.value !== null) commit(pending.value);
    pending.value = null;
  }
  function schedule(content: Uint8Array): void {
    pending.value = content;
    clearTimeout(timer);
    timer = setTimeout(flush, ENCODE_DELAY_MS);
    // Register this flush callback now and not during setup. It then runs after the text editor's own flush callback.
    unregister = onFlushPendingEdits(flush);
  }
  onScopeDispose(flush);
  return { pending, schedule };
}

/**
 * Removes the encoding layers, such as gzip, from the stored bytes. If there is an unsaved edit, its layers are used.
 * Otherwise the layers that the user selected, or the detected layers, are used.
 */
function useDecodedLayers(
  data: ComputedRef<ZnodeValueBytes>,
  draftEdit: ComputedRef<LayeredValueEdit | undefined>,
  choice: ValueViewSettings['choice'],
) {
  const preferred = computed(() => choice.value.layers);
  /**
   * The znode data for which the user has manually selected the encoding layers, such as gzip. While the data stays the
   * same, the selected layers are used even if the decoded text looks wrong.
   */
  const manualLayersData = shallowRef<ZnodeValueBytes>(null);

  const decoded = computed(() => {
    const stored = data.value ?? NO_BYTES;
    return (
      draftEdit.value ??
      (manualLayersData.value !== null && areBytesEqual(stored, manualLayersData.value)
        ? decodeValueLayers(stored, { layers: preferred.value })
        : decodeWithPreferredLayers(stored, preferred.value))
    );
  });
  // In hex mode, skip the conversion to UTF-8, so that the bytes appear in their original text encoding.
  const opened = computed(() => {
    const names = getLayerNames(decoded.value);
    return choice.value.mode === 'hex' && names.some(isTextEncodingLayer)
      ? decodeValueLayers(data.value ?? NO_BYTES, { layers: names.slice(0, -1) })
      : decoded.value;
  });

  return { opened, manualLayersData };
}

/**
 * Creates the model of a znode's encoding layers.
 *
 * @param doc Returns the znode's current editor state from the store.
 */
export function useValueLayers(doc: () => NodeEditorState, { choice, update }: ValueViewSettings): ValueLayersModel {
  const nodes = useNodeStore();
  const edit = (next: ZnodeValueBytes, layeredEdit?: LayeredValueEdit): void =>
    nodes.edit(doc().connectionId, doc().path, next, layeredEdit);
  const data = computed(() => getCurrentNodeData(doc()));
  const draftEdit = computed(() => doc().draft?.within);
  const { opened, manualLayersData } = useDecodedLayers(data, draftEdit, choice);

  function encodeContent(content: Uint8Array): void {
    const encoded = reencodeEditedValue(opened.value, content);
    edit(encoded.data, encoded.edit);
    // Detection misses some scalars, such as a large integer. Without a preference, the saved value would appear in hex.
    const layers = getLayerNames(encoded.edit);
    const isScalar =
      encoded.edit.unwritable === null && layers.some((name) => VALUE_LAYER_CODECS[name].kind === 'scalar');
    if (
      isScalar &&
      getLayerNames(decodeWithPreferredLayers(encoded.data, choice.value.layers)).join() !== layers.join()
    ) {
      update({ layers });
      // The bytes of an integer can also be valid text, for which a preference alone is ignored.
      manualLayersData.value = encoded.data;
    }
  }
  const { pending, schedule } = usePendingContent(encodeContent);

  function replaceStored(next: ZnodeValueBytes): void {
    flushPendingEdits();
    edit(next);
  }

  return {
    opened,
    content: computed(() => (pending.value ?? (data.value === null ? null : opened.value.bytes)) as ZnodeValueBytes),
    replaceStored,
    editContent(content) {
      if (content === null) replaceStored(null);
      else if (
        pending.value !== null ||
        (content.length > MAX_IMMEDIATE_ENCODE_BYTES && (draftEdit.value?.layers.length ?? 0) > 0)
      )
        schedule(content);
      else encodeContent(content);
    },
    readAs(layers) {
      flushPendingEdits();
      const error =
        draftEdit.value?.unwritable ??
        (layers === undefined ? null : decodeValueLayers(data.value ?? NO_BYTES, { layers }).stopped);
      if (error !== null) return error;
      manualLayersData.value = data.value;
      update({ layers, reader: undefined, ...(choice.value.mode === 'hex' ? { mode: undefined } : {}) });
      edit(data.value);
      return null;
    },
    storeAs(layers) {
      flushPendingEdits();
      const stored = catchValueError(() => encodeValueLayers(layers, opened.value.bytes));
      if (stored instanceof ValueError) return stored;
      const roundTrip = decodeValueLayers(stored, { layers });
      if (roundTrip.stopped !== null) return roundTrip.stopped;
      manualLayersData.value = null;
      update({ layers: getLayerNames(decodeValueLayers(stored)).join() === layers.join() ? undefined : layers });
      edit(stored as ZnodeValueBytes, { ...roundTrip, unwritable: null });
      return null;
    },
  };
}
