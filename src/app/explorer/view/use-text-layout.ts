/**
 * Shows a znode's text either as stored or formatted: pretty-printed JSON or XML, or properties with decoded escapes.
 * Switching between the two layouts never changes the value. The formatted text is editable only if saving it keeps
 * the unedited parts exactly as they were stored.
 */

import { computed, ref, shallowRef, type ComputedRef, type Ref } from 'vue';
import { flushPendingEdits } from '../../shared/view/base/pending-edits.ts';
import {
  formatJson,
  detectSingleLineJsonStyle,
  formatSingleLineJson,
  type SingleLineJsonStyle,
} from '#core/values/json-text.ts';
import { decodePropertiesEscapes, encodePropertiesEdit } from '#core/values/properties-escapes.ts';
import type { ResolvedViewMode } from '../../values/view/view-mode.ts';
import { formatXml } from '../../values/view/xml-layout.ts';

/**
 * Single-line JSON is pretty-printed by default if its length is between these limits. Shorter JSON is readable without
 * formatting. Longer JSON would be slow to edit, because it is minified again on every keystroke.
 */
const MIN_AUTO_FORMAT_LENGTH = 40;
const MAX_AUTO_FORMAT_LENGTH = 200_000;

/**
 * Whether the user's last layout choice was "formatted". The next znode opens with the same layout. The value is null
 * until the user makes a choice.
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
  /** Whether the text has a formatted layout at all. */
  readonly canFormat: ComputedRef<boolean>;
  /** Whether the formatted text can be edited. */
  readonly canEditFormatted: ComputedRef<boolean>;
  /** Handles an edit in the editor that shows the stored text. */
  readonly onStoredEdit: (text: string) => void;
  /** Handles an edit in the editor that shows the formatted text. Invalid JSON is stored exactly as typed. */
  readonly onFormattedEdit: (text: string) => void;
}

/** Shows a properties text with its `\uXXXX` escapes decoded, and escapes the user's edits again. */
function useDecodedProperties(text: Readonly<Ref<string>>, mode: () => ResolvedViewMode) {
  const lastTyped = shallowRef<{ readonly shown: string; readonly stored: string; readonly original: string } | null>(
    null,
  );
  const draft = computed(() => (lastTyped.value?.stored === text.value ? lastTyped.value : null));
  /** The decoded text, or null if there is nothing to decode. */
  const decoded = computed(() => {
    if (mode() !== 'properties') return null;
    if (draft.value !== null) return draft.value.shown;
    const shown = decodePropertiesEscapes(text.value);
    return shown === text.value ? null : shown;
  });

  function encode(shown: string): string {
    const original = draft.value?.original ?? text.value;
    lastTyped.value = { shown, original, stored: encodePropertiesEdit(original, shown) };
    return lastTyped.value.stored;
  }

  return { decoded, encode };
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
  /**
   * The text in the formatted editor, exactly as the user typed it. It is discarded when something other than this
   * typing changes the stored text.
   */
  const draft = computed(() => (mode() === 'json' && lastTyped.value?.stored === text.value ? lastTyped.value : null));
  const jsonStyle = computed(
    () => draft.value?.packing ?? (mode() === 'json' ? detectSingleLineJsonStyle(text.value) : null),
  );
  const properties = useDecodedProperties(text, mode);
  const { length } = text.value;
  const isEditable = computed(() => jsonStyle.value !== null || properties.decoded.value !== null);
  // An earlier choice never opens a value in a layout that is read-only.
  const isFormatted = ref<boolean>(
    (initiallyFormatted ??
      (properties.decoded.value === null ? lastChoiceWasFormatted : length <= MAX_AUTO_FORMAT_LENGTH) ??
      (length > MIN_AUTO_FORMAT_LENGTH && length <= MAX_AUTO_FORMAT_LENGTH)) &&
      isEditable.value,
  );
  const formatted = computed(() =>
    isFormatted.value
      ? (properties.decoded.value ?? draft.value?.shown ?? getTextFormatter(mode())?.(text.value) ?? null)
      : null,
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
    canFormat: computed(() => getTextFormatter(mode()) !== null || properties.decoded.value !== null),
    canEditFormatted: computed(() => formatted.value !== null && isEditable.value),
    onStoredEdit(next) {
      // After an edit, keep showing the text as stored. Otherwise the formatted editor could replace this editor while
      // the user types, as soon as the text became valid.
      isFormatted.value = false;
      change(next);
    },
    onFormattedEdit(shown) {
      if (properties.decoded.value !== null) return change(properties.encode(shown));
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
