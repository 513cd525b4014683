/**
 * Between a node's stored bytes and their content. In: the node, and the layers that were chosen. Out: the content, and
 * edits of it as bytes to store. Must hold: the layers of an edit do not change by what is typed.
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
/** More than this is packed in a pause of typing, not at each key. */
const PACKED_AT_ONCE_BYTES = 64 * 1024;
const PAUSE_MS = 600;

export interface Layers {
  readonly opened: ComputedRef<OpenedValue>;
  readonly content: ComputedRef<NodeData>;
  /** An edit of the content; null takes the layers with it. */
  readonly change: (content: NodeData) => void;
  /** An edit of the stored bytes, whose layers are found anew. */
  readonly replace: (data: NodeData) => void;
  /** Looks at the same bytes through other layers, or through those that are recognised. @returns why not */
  readonly readAs: (names: readonly LayerName[] | undefined) => ValueError | null;
  /** An edit that puts the same content into other layers. @returns why not */
  readonly storeAs: (names: readonly LayerName[]) => ValueError | null;
}

/** Content that waits for a pause, or for somebody to settle the edits. */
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
    // Only now, so that its turn comes after that of the editor.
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
  /** The bytes that the layers were chosen for: there they hold whatever comes out. */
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
  // Hex shows the bytes of the encoding, not their UTF-8.
  const opened = computed(() => {
    const names = namesOf(found.value);
    return choice.value.mode === 'hex' && names.some(isEncoding)
      ? openValue(data.value ?? NO_BYTES, { layers: names.slice(0, -1) })
      : found.value;
  });

  return { opened, chosenFor };
}

/** @param doc as the store has it now */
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
