/**
 * Shows a text either as stored or pretty-printed. Switching the layout never changes the value. The formatted text is
 * editable only if the unedited parts can be written back exactly as they were stored.
 */

import { computed, ref, shallowRef, type ComputedRef, type Ref } from 'vue';
import { settleEdits } from '../../base/pending-edits.ts';
import { formatJson, packingOf, packJson, type Packing } from '../../../../core/values/json-text.ts';
import type { ShownMode } from '../../editor/value/view-mode.ts';
import { formatXml } from '../../editor/value/xml-layout.ts';

/**
 * Single-line JSON between these lengths opens formatted. Shorter text is readable as it is, and longer text is slow to
 * minify on every keystroke.
 */
const LAID_OUT_UNITS_MIN = 40;
const LAID_OUT_UNITS_MAX = 200_000;

/**
 * Whether the user last selected the formatted layout, which the next znode then also uses. It is null until the first
 * selection.
 */
let lastChoice: boolean | null = null;

/** Returns the pretty-printer for a view mode, or null if the mode has none. */
export const layoutOf = (mode: ShownMode): ((text: string, lineBreak?: string) => string | null) | null =>
  mode === 'json' ? formatJson : mode === 'xml' ? formatXml : null;

export interface Looking {
  readonly look: Ref<'stored' | 'formatted'>;
  /**
   * The formatted text. It is null if the stored layout is selected, the mode has no formatter, or the text cannot be
   * parsed.
   */
  readonly formatted: ComputedRef<string | null>;
  /** Whether the formatted text can be edited. */
  readonly packs: ComputedRef<boolean>;
  /** Handles an edit in the editor that shows the stored text. */
  readonly typed: (text: string) => void;
  /** Handles an edit in the editor that shows the formatted text. Invalid JSON is stored exactly as typed. */
  readonly typedFormatted: (text: string) => void;
}

/**
 * @param change Receives the text to store.
 * @param initiallyFormatted The layout that the user selected for similar znodes, if any.
 */
export function useLook(
  text: Readonly<Ref<string>>,
  mode: () => ShownMode,
  change: (text: string) => void,
  laidOutFirst?: boolean,
): Looking {
  const lastTyped = shallowRef<{ readonly shown: string; readonly stored: string; readonly packing: Packing } | null>(
    null,
  );
  /** The formatted text exactly as the user typed it. It is kept until the stored text changes for another reason. */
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
      // Without this, the formatted editor would replace the current one as soon as the text became valid.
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
