/**
 * Decides whether another display replaces the value editor. That can be a binary value decoded to JSON, decoded JSON,
 * a table, or masked text instead of the hex editor, which cannot hide secrets.
 */

import { computed, shallowRef, watch, type ComputedRef, type Ref } from 'vue';
import { decodeBinaryValueAsJson, type BinaryValueAsJson } from '#core/values/readers.ts';
import { SECRET_MASK } from '#core/values/secrets.ts';
import { decodeWithPreferredLayers, getLayerNames } from '../../values/view/layered-value.ts';
import { toTextForSyntaxCheck } from '../../values/view/use-syntax-check.ts';
import type { ValueLayerName } from '#core/values/layers.ts';
import { flushPendingEdits } from '../../shared/view/base/pending-edits.ts';
import { decodeJson, hasJsonEscapes } from '../../values/view/decode-json.ts';
import { hasJsonTable } from '../../values/view/json-tables.ts';
import { hasUnsavedData, type NodeEditorState } from '../../znodes/view/stores/node.ts';
import type { ValueLayout } from '../../values/view/stores/value-view-preferences.ts';
import { isSecretZnode } from '#app/values/view/hidden-secrets.ts';
import type { ValueEditorModel } from './use-value-editor-model.ts';
import type { ValueLayersModel } from './use-value-layers.ts';
import { useSecretMasking, type SecretMasking } from '../../values/view/use-secret-masking.ts';
import type { ValueViewSettings } from '../../values/view/use-value-view-settings.ts';

export interface ValueDisplayState {
  readonly binaryAsJson: Readonly<Ref<BinaryValueAsJson | null>>;
  /** The decoded text on which an edit is based. */
  readonly storedText: ComputedRef<ReturnType<typeof toTextForSyntaxCheck>>;
  readonly secrets: SecretMasking;
  /** The layouts that are available for this value. */
  readonly layouts: ComputedRef<readonly ValueLayout[]>;
  readonly layout: Ref<ValueLayout>;
  /** The read-only text that replaces the editor, or null if the editor is shown. */
  readonly readOnlyText: ComputedRef<string | null>;
}

/**
 * Decides how to display a znode's data. The decision is based on the last detected format, and not on the text that is
 * currently in the editor. So the editor is never replaced by another display while the user is typing.
 */
export function useValueDisplayState(
  doc: () => NodeEditorState,
  view: ValueEditorModel,
  layers: ValueLayersModel,
  { choice, update }: ValueViewSettings,
  isShown: Readonly<Ref<boolean>>,
): ValueDisplayState {
  const binaryAsJson = useBinaryAsJson(view, layers, choice);

  const detectedText = computed(
    () =>
      binaryAsJson.value?.text ??
      (view.detected.value.kind === 'binary' ? null : (view.detected.value.form?.text ?? '')),
  );
  const currentText = computed(
    () => binaryAsJson.value?.text ?? (detectedText.value === null ? null : view.text.value),
  );
  const storedText = useStoredText(doc, layers);
  const isEdited = computed(() => hasUnsavedData(doc()));
  const isWhollySecret = computed(() => isSecretZnode(doc().connectionId, doc().path));
  const secrets = useSecretMasking(
    () => doc().path,
    () => (isEdited.value ? [storedText.value, currentText.value] : [currentText.value]),
    () => isWhollySecret.value,
    isShown,
  );

  const hasTable = computed(
    () => (binaryAsJson.value !== null || view.shown.value.mode === 'json') && hasJsonTable(detectedText.value ?? ''),
  );
  const canDecode = computed(() => view.shown.value.mode === 'json' && hasJsonEscapes(view.text.value));
  const isDecoded = shallowRef(false);
  const layouts = computed<readonly ValueLayout[]>(() => {
    if (secrets.hidden.value && isWhollySecret.value) return [];
    const textLayouts: ValueLayout[] =
      binaryAsJson.value !== null ? ['formatted'] : view.canFormat.value ? ['stored', 'formatted'] : [];
    if (canDecode.value) textLayouts.push('decoded');
    return hasTable.value ? [...textLayouts, 'table'] : textLayouts;
  });
  const layout = computed<ValueLayout>({
    get() {
      const chosen = isDecoded.value ? 'decoded' : choice.value.look;
      if ((chosen === 'decoded' || chosen === 'table') && layouts.value.includes(chosen)) return chosen;
      return binaryAsJson.value === null ? view.layout.value : 'formatted';
    },
    set(next) {
      flushPendingEdits();
      isDecoded.value = next === 'decoded';
      if (next === 'decoded') return;
      update({ look: next });
      if (next !== 'table') view.layout.value = next;
    },
  });
  const hidesBytes = computed(() => secrets.hidden.value && view.shown.value.mode === 'hex');
  const readOnlyText = computed(() =>
    layout.value === 'decoded'
      ? (decodeJson(view.text.value) ?? view.text.value)
      : (binaryAsJson.value?.text ?? (hidesBytes.value ? (currentText.value ?? SECRET_MASK) : null)),
  );
  return { binaryAsJson, storedText, secrets, layouts, layout, readOnlyText };
}

function useStoredText(doc: () => NodeEditorState, layers: ValueLayersModel) {
  const storedData = computed(() => doc().base?.data ?? null);
  const layerNames = computed<readonly ValueLayerName[]>((before) => {
    const names = getLayerNames(layers.opened.value);
    return before?.join() === names.join() ? before : names;
  });
  return computed(() =>
    toTextForSyntaxCheck(storedData.value && decodeWithPreferredLayers(storedData.value, layerNames.value).bytes),
  );
}

/**
 * Decodes a binary value to JSON. The result is null if no decoder recognizes the format, or if the view mode is not
 * `auto`.
 */
function useBinaryAsJson(
  view: ValueEditorModel,
  layers: ValueLayersModel,
  choice: ValueViewSettings['choice'],
): Readonly<Ref<BinaryValueAsJson | null>> {
  const binaryAsJson = shallowRef<BinaryValueAsJson | null>(null);
  watch(
    [view.detected, () => choice.value.reader],
    ([{ kind }, reader]) => {
      const { bytes, stopped } = layers.opened.value;
      const read = (): BinaryValueAsJson | null =>
        (reader && decodeBinaryValueAsJson(bytes, reader)) ??
        (kind === 'binary' && stopped === null ? decodeBinaryValueAsJson(bytes) : null);
      binaryAsJson.value = view.mode.value === 'auto' && bytes.length > 0 ? read() : null;
    },
    { immediate: true },
  );
  return binaryAsJson;
}
