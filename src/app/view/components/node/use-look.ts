/**
 * A text as stored, or laid out. In: the text and its kind. Out: the layout, and the text for what is typed into that.
 * Must hold: looking changes nothing; a layout can be edited only where what was not edited is stored as it was.
 */

import { computed, ref, shallowRef, type ComputedRef, type Ref } from 'vue';
import { settleEdits } from '../../base/pending-edits.ts';
import { formatJson, packingOf, packJson, type Packing } from '../../../../core/values/json-text.ts';
import type { ShownMode } from '../../editor/value/view-mode.ts';
import { formatXml } from '../../editor/value/xml-layout.ts';

/** JSON on one line opens laid out between these lengths: less is read at a glance, more is slow to pack at each key. */
const LAID_OUT_UNITS_MIN = 40;
const LAID_OUT_UNITS_MAX = 200_000;

/** Whether the last choice was the layout: who reads one node so wants to read the next one so. Null before any. */
let lastChoice: boolean | null = null;

/** What lays a text of a kind out, where something does. */
export const layoutOf = (mode: ShownMode): ((text: string, lineBreak?: string) => string | null) | null =>
  mode === 'json' ? formatJson : mode === 'xml' ? formatXml : null;

export interface Looking {
  readonly look: Ref<'stored' | 'formatted'>;
  /** Null while it is shown as stored, for a kind that has no other layout, or none for what is in it. */
  readonly formatted: ComputedRef<string | null>;
  /** Whether the layout can be edited. */
  readonly packs: ComputedRef<boolean>;
  /** Called by the editor of the stored text. */
  readonly typed: (text: string) => void;
  /** Called by the editor of the layout. What is no JSON is stored as it was typed. */
  readonly typedFormatted: (text: string) => void;
}

/** @param change takes the text that is to be stored @param laidOutFirst as it was chosen for such nodes, if it was */
export function useLook(
  text: Readonly<Ref<string>>,
  mode: () => ShownMode,
  change: (text: string) => void,
  laidOutFirst?: boolean,
): Looking {
  const lastTyped = shallowRef<{ readonly shown: string; readonly stored: string; readonly packing: Packing } | null>(
    null,
  );
  /** What was typed stays as it was typed until the text becomes another. */
  const draft = computed(() => (mode() === 'json' && lastTyped.value?.stored === text.value ? lastTyped.value : null));
  const packing = computed(() => draft.value?.packing ?? (mode() === 'json' ? packingOf(text.value) : null));
  const { length } = text.value;
  const laidOut = ref<boolean>(
    laidOutFirst ??
      lastChoice ??
      (length > LAID_OUT_UNITS_MIN && length <= LAID_OUT_UNITS_MAX && packing.value !== null),
  );
  const formatted = computed(() =>
    laidOut.value ? (draft.value?.shown ?? layoutOf(mode())?.(text.value) ?? null) : null,
  );

  return {
    look: computed({
      get: () => (laidOut.value ? 'formatted' : 'stored'),
      set(next) {
        settleEdits();
        laidOut.value = lastChoice = next === 'formatted';
      },
    }),
    formatted,
    packs: computed(() => formatted.value !== null && packing.value !== null),
    typed(next) {
      // Else the other editor would take this one's place as soon as the text can be laid out.
      laidOut.value = false;
      change(next);
    },
    typedFormatted(shown) {
      if (packing.value === null) return;
      lastTyped.value = { shown, stored: packJson(shown, packing.value) ?? shown, packing: packing.value };
      change(lastTyped.value.stored);
    },
  };
}
