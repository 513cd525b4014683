/** The state of one znode's Data tab: how its value is decoded, shown, edited and saved. */

import { computed, proxyRefs, ref, watch, type Ref } from 'vue';
import { BINARY_FORMAT_READERS } from '#core/values/readers.ts';
import { flushPendingEdits } from '../../shared/view/base/pending-edits.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import type { EditorDocument } from '../../values/view/editor/editor-models.ts';
import { getLayerNames } from '../../values/view/layered-value.ts';
import { useSyntaxCheck, type DisplayedSyntaxError } from '../../values/view/use-syntax-check.ts';
import { useValueViewSettings } from '../../values/view/use-value-view-settings.ts';
import { toMonacoLanguage, type ValueViewMode } from '../../values/view/view-mode.ts';
import type { DecodedEditorState } from '../../znodes/view/stores/decoded-doc.ts';
import { getDraftEncodingError } from '../../znodes/view/stores/node-doc.ts';
import { getCurrentNodeData, useNodeStore, type NodeEditorState } from '../../znodes/view/stores/node.ts';
import type { ZnodeEditRestrictions } from '../../znodes/view/use-znode-edit-restrictions.ts';
import { useDataTabMenu } from './use-data-tab-menu.ts';
import { useSaveNodeValue } from './use-save-node-value.ts';
import { useValueDisplayState } from './use-value-display-state.ts';
import { useValueEditorModel } from './use-value-editor-model.ts';
import { useValueLayers } from './use-value-layers.ts';

export type DataTabModel = ReturnType<typeof useDataTabModel>;
type ReadonlyRef<T> = Readonly<Ref<T>>;
type CursorPosition = { readonly line: number; readonly column: number } | { readonly offset: number };

/** Names the command whose output the editor shows. After a failure, it shows the raw bytes instead. */
function listDecoderKeys({ format, formatExits, draft, decodeFailure }: DecodedEditorState): string[] {
  if (format === undefined) return formatExits === undefined ? [] : [`raw ${formatExits}`];
  return [decodeFailure && draft === null ? 'failed' : format.decoderKey];
}

/** Decodes the value, and decides how to display it. */
function useDisplayedValue(doc: ReadonlyRef<NodeEditorState>, isShown: ReadonlyRef<boolean>) {
  const { t } = useText();
  const viewChoice = useValueViewSettings(doc.value.connectionId, doc.value.path);
  const layers = useValueLayers(() => doc.value, viewChoice);
  const view = useValueEditorModel(() => layers.content.value, layers.editContent, viewChoice);
  const display = useValueDisplayState(() => doc.value, view, layers, viewChoice, isShown);
  const { binaryAsJson, readOnlyText, layout } = display;
  const inEditor = computed(() => readOnlyText.value === null && layout.value !== 'table');
  return {
    ...display,
    viewChoice,
    layers,
    view,
    inEditor,
    isHex: computed(() => inEditor.value && view.shown.value.mode === 'hex'),
    /** A change of encoding starts a new undo stack, so that undo cannot restore text from the old encoding. */
    layerChainKey: computed(() => [...getLayerNames(layers.opened.value), ...listDecoderKeys(doc.value)].join()),
    binaryFormatNote: computed(
      () => binaryAsJson.value && t('value.reading', { form: BINARY_FORMAT_READERS[binaryAsJson.value.reader].label }),
    ),
    hasLayers: computed(
      () =>
        doc.value.format !== undefined ||
        doc.value.chosenFormatId !== undefined ||
        layers.opened.value.layers.length > 0 ||
        view.detected.value.kind === 'binary' ||
        binaryAsJson.value !== null ||
        viewChoice.choice.value.layers?.length === 0,
    ),
  };
}

/** Checks the text in the editor against the format of the stored value. */
function useValueSyntaxCheck(
  doc: ReadonlyRef<NodeEditorState>,
  { view, storedText }: ReturnType<typeof useDisplayedValue>,
) {
  const { path } = doc.value;
  const isEdited = computed(() => doc.value.draft !== null);
  return useSyntaxCheck(() => {
    const shown = view.shown.value.mode;
    if (shown === 'hex') return null;
    const text = view.text.value;
    const selected = view.mode.value === 'auto' ? undefined : shown;
    return { text, previous: isEdited.value ? storedText.value : text, path, selected, shown };
  });
}

/** Returns the props of the text editor. Its document is null while the znode loads, or is shown in another way. */
function useEditorProps(
  doc: ReadonlyRef<NodeEditorState>,
  access: ReadonlyRef<ZnodeEditRestrictions>,
  displayed: ReturnType<typeof useDisplayedValue>,
  problem: ReadonlyRef<DisplayedSyntaxError | null>,
) {
  const { t } = useText();
  const nodes = useNodeStore();
  const { connectionId, path } = doc.value;
  const { view, layout, isHex, readOnlyText, binaryAsJson, binaryFormatNote, layerChainKey } = displayed;
  const owner = nodes.subscriptionOf(connectionId, path) ?? {};
  // A znode that becomes unreadable loses its undo stack, because other clients can change it unnoticed.
  const isOpen = (): boolean =>
    nodes.subscriptionOf(connectionId, path) === owner && nodes.doc(connectionId, path)?.base !== null;
  // Each layout has its own document, so that formatting never enters the undo stack of the stored text.
  const getDocument = (name: string, onEdit: EditorDocument['onEdit']): EditorDocument | null =>
    doc.value.base === null || isHex.value || layout.value === 'table'
      ? null
      : { owner, slot: `${name} ${layerChainKey.value}`, isOpen, onEdit };

  return computed(() => {
    const { canEdit } = access.value;
    const readOnlyReason = canEdit ? '' : access.value.readOnlyReason;
    const language = binaryAsJson.value ? 'json' : toMonacoLanguage(view.shown.value.mode);
    if (readOnlyText.value !== null)
      return {
        document: getDocument('read-only', () => undefined),
        modelValue: readOnlyText.value,
        language,
        readOnly: true,
        readOnlyReason:
          readOnlyReason ||
          (binaryFormatNote.value ??
            t(layout.value === 'decoded' ? 'node.data.formattedLocked' : 'value.secrets.hiddenLocked')),
        label: t('value.readingOf', { path }),
      };
    const isLocked = !canEdit || view.shown.value.textLocked;
    const common = { language, revision: doc.value.refreshes, problem: problem.value };
    if (view.formatted.value !== null)
      return {
        ...common,
        document: getDocument('formatted', view.onFormattedEdit),
        modelValue: view.formatted.value,
        readOnly: isLocked || !view.canEditFormatted.value,
        readOnlyReason: readOnlyReason || t('node.data.formattedLocked'),
        label: t('node.data.formattedOf', { path }),
      };
    return {
      ...common,
      document: getDocument('stored', view.onStoredEdit),
      modelValue: view.text.value,
      readOnly: isLocked,
      readOnlyReason: readOnlyReason || t('node.data.locked'),
      label: t('node.data.editor', { path }),
      placeholder: isLocked ? '' : t('node.data.placeholder'),
    };
  });
}

/** @param doc The znode's editor state, computed from the store. With a custom format, its values are decoded. */
export function useDataTabModel(
  doc: ReadonlyRef<NodeEditorState>,
  access: ReadonlyRef<ZnodeEditRestrictions>,
  isShown: ReadonlyRef<boolean>,
) {
  const displayed = useDisplayedValue(doc, isShown);
  const { view, layers, isHex } = displayed;
  const data = computed(() => getCurrentNodeData(doc.value));
  const encodingError = computed(() => getDraftEncodingError(doc.value));
  const tooLarge = computed(() => (data.value?.length ?? 0) > access.value.maxDataBytes);
  const syntax = useValueSyntaxCheck(doc, displayed);
  const { problem } = syntax;
  /** Whether the user opened the toolbar for compression and encoding. For plain text, it is hidden by default. */
  const isLayerBarRequested = ref<boolean>(false);
  const showsLayerBar = computed(() => displayed.hasLayers.value || isLayerBarRequested.value);
  const cursor = ref<CursorPosition | null>(null);
  watch(isHex, () => (cursor.value = null));

  /** Pending edits are applied before a mode change, because they are valid only in the old mode. */
  function setMode(next: ValueViewMode): void {
    flushPendingEdits();
    if (encodingError.value !== null) return;
    // Detect compression and encoding again, because bytes edited in hex mode may now be valid text.
    if (view.mode.value === 'hex') layers.replaceStored(data.value);
    view.setMode(next);
  }

  return proxyRefs({
    ...displayed,
    ...useSaveNodeValue({ doc, access: () => access.value, view, tooLarge, syntax, isShown }),
    doc,
    access,
    isShown,
    data,
    encodingError,
    tooLarge,
    problem,
    showsLayerBar,
    setMode,
    cursor,
    setCursor: (position: CursorPosition) => void (cursor.value = position),
    editorProps: useEditorProps(doc, access, displayed, problem),
    menu: useDataTabMenu({
      doc,
      data,
      view,
      layers,
      readOnly: () => !access.value.canEdit,
      isHex,
      layerBar: { isVisible: () => showsLayerBar.value, show: () => (isLayerBarRequested.value = true) },
    }),
  });
}
