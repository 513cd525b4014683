/**
 * Converts between a znode's stored bytes and the content inside their encoding layers. Typing never changes the layers
 * in which an edit is made.
 */

import { computed, onUnmounted, shallowRef, type ComputedRef } from 'vue';
import type { LayerName } from '../../../../core/values/layers.ts';
import { encodeValue, openValue, type OpenedValue } from '../../../../core/values/open-value.ts';
import { ValueError, attempt } from '../../../../core/values/value-error.ts';
import { onSettleEdits, settleEdits } from '../../base/pending-edits.ts';
import {
  editedWithin,
  isEncoding,
  namesOf,
  openPreferring,
  type LayeredEdit,
} from '../../editor/value/layered-value.ts';
import { dataOf, useNodeStore, type NodeData, type NodeDoc } from '../../stores/node.ts';
import type { Choosing } from './use-view-choice.ts';

const NO_BYTES = new Uint8Array(0);
/** Larger content is encoded after a pause in typing instead of on every keystroke. */
const PACKED_AT_ONCE_BYTES = 64 * 1024;
const PAUSE_MS = 600;

export interface Layers {
  readonly opened: ComputedRef<OpenedValue>;
  readonly content: ComputedRef<NodeData>;
  /** Edits the decoded content. Null sets the value to null and removes the layers. */
  readonly change: (content: NodeData) => void;
  /** Replaces the stored bytes as an edit, and detects their layers again. */
  readonly replace: (data: NodeData) => void;
  /**
   * Decodes the same bytes through the given layers, or through the detected ones if `names` is undefined.
   *
   * @returns The error, or null on success.
   */
  readonly readAs: (names: readonly LayerName[] | undefined) => ValueError | null;
  /**
   * Re-encodes the same content with other layers, as an edit.
   *
   * @returns The error, or null on success.
   */
  readonly storeAs: (names: readonly LayerName[]) => ValueError | null;
}

/** Holds edited content until typing pauses or pending edits are flushed, and then passes it to `commit`. */
function useWaiting(tell: (content: Uint8Array) => void) {
  const waiting = shallowRef<Uint8Array | null>(null);
  let timer: ReturnType<typeof setTimeout> | undefined;
  let unregister: (() => void) | undefined;
  function flush(): void {
    clearTimeout(timer);
    unregister?.();
    if (waiting.value !== null) tell(waiting.value);
    waiting.value = null;
  }
  function wait(content: Uint8Array): void {
    waiting.value = content;
    clearTimeout(timer);
    timer = setTimeout(flush, PAUSE_MS);
    // Register only now, so that this flush runs after the editor's own flush.
    unregister = onSettleEdits(flush);
  }
  onUnmounted(flush);
  return { waiting, wait };
}

/**
 * Decodes the stored bytes through their layers: those of the current edit if there is one, otherwise the selected or
 * detected ones.
 */
function useOpenedValue(
  data: ComputedRef<NodeData>,
  within: ComputedRef<LayeredEdit | undefined>,
  choice: Choosing['choice'],
) {
  const preferred = computed(() => choice.value.layers);
  /**
   * The bytes for which the user selected the layers. For these bytes, the selection applies whatever the decoding
   * produces.
   */
  const chosenFor = shallowRef<NodeData>(null);

  const found = computed(() => {
    const stored = data.value ?? NO_BYTES;
    return (
      within.value ??
      (stored === chosenFor.value
        ? openValue(stored, { layers: preferred.value })
        : openPreferring(stored, preferred.value))
    );
  });
  // Hex mode shows the bytes in their text encoding, not converted to UTF-8.
  const opened = computed(() => {
    const names = namesOf(found.value);
    return choice.value.mode === 'hex' && names.some(isEncoding)
      ? openValue(data.value ?? NO_BYTES, { layers: names.slice(0, -1) })
      : found.value;
  });

  return { opened, chosenFor };
}

/** @param doc Returns the current document from the store. */
export function useLayers(doc: () => NodeDoc, { choice, choose }: Choosing): Layers {
  const nodes = useNodeStore();
  const edit = (next: NodeData, how?: LayeredEdit): void => nodes.edit(doc().connectionId, doc().path, next, how);
  const data = computed(() => dataOf(doc()));
  const within = computed(() => doc().draft?.within);
  const { opened, chosenFor } = useOpenedValue(data, within, choice);

  function pack(content: Uint8Array): void {
    const packed = editedWithin(opened.value, content);
    edit(packed.data, packed.edit);
  }
  const { waiting, wait } = useWaiting(pack);

  function replace(next: NodeData): void {
    settleEdits();
    edit(next);
  }

  return {
    opened,
    content: computed(() => (waiting.value ?? (data.value === null ? null : opened.value.bytes)) as NodeData),
    replace,
    change(content) {
      if (content === null) replace(null);
      else if (
        waiting.value !== null ||
        (content.length > PACKED_AT_ONCE_BYTES && (within.value?.layers.length ?? 0) > 0)
      )
        wait(content);
      else pack(content);
    },
    readAs(layers) {
      settleEdits();
      const refusal =
        within.value?.unwritable ??
        (layers === undefined ? null : openValue(data.value ?? NO_BYTES, { layers }).stopped);
      if (refusal !== null) return refusal;
      chosenFor.value = data.value;
      choose({ layers, reader: undefined, ...(choice.value.mode === 'hex' ? { mode: undefined } : {}) });
      edit(data.value);
      return null;
    },
    storeAs(layers) {
      settleEdits();
      const stored = attempt(() => encodeValue(layers, opened.value.bytes));
      if (stored instanceof ValueError) return stored;
      const again = openValue(stored, { layers });
      if (again.stopped !== null) return again.stopped;
      chosenFor.value = null;
      choose({ layers: namesOf(openValue(stored)).join() === layers.join() ? undefined : layers });
      edit(stored as NodeData, { ...again, unwritable: null });
      return null;
    },
  };
}
