/**
 * Shows a text either as stored or pretty-printed. Switching the layout never changes the value. The formatted text is
 * editable only if the unedited parts can be written back exactly as they were stored.
 */

import { computed, ref, shallowRef, type ComputedRef, type Ref } from 'vue';
import { flushPendingEdits } from '../../base/pending-edits.ts';
import {
  formatJson,
  detectSingleLineJsonStyle,
  formatSingleLineJson,
  type SingleLineJsonStyle,
} from '../../../../core/values/json-text.ts';
import type { ResolvedViewMode } from '../../editor/value/view-mode.ts';
import { formatXml } from '../../editor/value/xml-layout.ts';

/**
 * Single-line JSON between these lengths opens formatted. Shorter text is readable as it is, and longer text is slow to
 * minify on every keystroke.
 */
const MIN_AUTO_FORMAT_LENGTH = 40;
const MAX_AUTO_FORMAT_LENGTH = 200_000;

/**
 * Whether the user last selected the formatted layout, which the next znode then also uses. It is null until the first
 * selection.
 */
let lastChoiceWasFormatted: boolean | null = null;

/** Returns the pretty-printer for a view mode, or null if the mode has none. */
export const getTextFormatter = (
  mode: ResolvedViewMode,
): ((text: string, lineBreak?: string) => string | null) | null =>
  mode === 'json' ? formatJson : mode === 'xml' ? formatXml : null;

export interface TextLayoutState {
  readonly layout: Ref<'stored' | 'formatted'>;
  /**
   * The formatted text. It is null if the stored layout is selected, the mode has no formatter, or the text cannot be
   * parsed.
   */
  readonly formatted: ComputedRef<string | null>;
  /** Whether the formatted text can be edited. */
  readonly canEditFormatted: ComputedRef<boolean>;
  /** Handles an edit in the editor that shows the stored text. */
  readonly onStoredEdit: (text: string) => void;
  /** Handles an edit in the editor that shows the formatted text. Invalid JSON is stored exactly as typed. */
  readonly onFormattedEdit: (text: string) => void;
}

/**
 * Manages whether a text is shown as stored or pretty-printed, and handles edits in both layouts.
 *
 * @param change Receives the text to store.
 * @param initiallyFormatted Whether the user selected the formatted layout for similar znodes, if known.
 */
export function useTextLayout(
  text: Readonly<Ref<string>>,
  mode: () => ResolvedViewMode,
  change: (text: string) => void,
  initiallyFormatted?: boolean,
): TextLayoutState {
  const lastTyped = shallowRef<{
    readonly shown: string;
    readonly stored: string;
    readonly packing: SingleLineJsonStyle;
  } | null>(null);
  /** The formatted text exactly as the user typed it. It is kept until the stored text changes for another reason. */
  const draft = computed(() => (mode() === 'json' && lastTyped.value?.stored === text.value ? lastTyped.value : null));
  const jsonStyle = computed(
    () => draft.value?.packing ?? (mode() === 'json' ? detectSingleLineJsonStyle(text.value) : null),
  );
  const { length } = text.value;
  const isFormatted = ref<boolean>(
    initiallyFormatted ??
      lastChoiceWasFormatted ??
      (length > MIN_AUTO_FORMAT_LENGTH && length <= MAX_AUTO_FORMAT_LENGTH && jsonStyle.value !== null),
  );
  const formatted = computed(() =>
    isFormatted.value ? (draft.value?.shown ?? getTextFormatter(mode())?.(text.value) ?? null) : null,
  );

  return {
    layout: computed({
      get: () => (isFormatted.value ? 'formatted' : 'stored'),
      set(next) {
        flushPendingEdits();
        isFormatted.value = lastChoiceWasFormatted = next === 'formatted';
      },
    }),
    formatted,
    canEditFormatted: computed(() => formatted.value !== null && jsonStyle.value !== null),
    onStoredEdit(next) {
      // Stay in the stored layout. Otherwise, the formatted editor would replace the current editor as soon as the text
      // became valid.
      isFormatted.value = false;
      change(next);
    },
    onFormattedEdit(shown) {
      if (jsonStyle.value === null) return;
      lastTyped.value = {
        shown,
        stored: formatSingleLineJson(shown, jsonStyle.value) ?? shown,
        packing: jsonStyle.value,
      };
      change(lastTyped.value.stored);
    },
  };
}
