/** The menu of the Data tab: reformatting, replacing the whole value, line endings, and loading and saving files. */

import { computed, type ComputedRef, type Ref } from 'vue';
import { getZnodeName } from '#core/model/znode-path.ts';
import { minifyJson } from '#core/values/json-text.ts';
import { flushPendingEdits } from '../../shared/view/base/pending-edits.ts';
import { minifyXml } from '../../values/view/xml-layout.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useNodeStore, type ZnodeValueBytes, type NodeEditorState } from '../../znodes/view/stores/node.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import type { MenuItem } from '../../shared/view/components/base/menu-item.ts';
import type { ValueLayersModel } from './use-value-layers.ts';
import { pickAndReadLocalFile, saveLocalFileOrShowError } from '../../shared/view/base/local-files.ts';
import { getTextFormatter } from './use-text-layout.ts';
import type { ValueEditorModel } from './use-value-editor-model.ts';
import { maskZnodeNames } from '#core/values/readable-names.ts';
import { isCommandOffered } from '../../shared/view/base/viewer.ts';

/** The IDs of the menu's items. */
export const DATA_MENU_COMMANDS = [
  'formatData',
  'minifyData',
  'setNull',
  'setEmpty',
  'showLayers',
  'useLf',
  'useCrlf',
  'loadDataFile',
  'saveDataFile',
  'loadContentFile',
  'saveContentFile',
] as const;

interface DataMenuOptions {
  readonly doc: Readonly<Ref<NodeEditorState>>;
  /** The bytes that would be saved. */
  readonly data: Readonly<Ref<ZnodeValueBytes>>;
  readonly view: ValueEditorModel;
  readonly layers: ValueLayersModel;
  readonly readOnly: () => boolean;
  readonly isHex: Readonly<Ref<boolean>>;
  readonly layerBar: { readonly isVisible: () => boolean; readonly show: () => void };
}

export function useDataTabMenu(options: DataMenuOptions): ComputedRef<MenuItem[]> {
  const { t } = useText();
  const { layerBar } = options;
  const items = computed<MenuItem[]>(() => [
    ...createFormatItems(options),
    ...createClearItems(options),
    { kind: 'separator', id: 's1' },
    { id: 'showLayers', label: t('value.showLayers'), disabled: layerBar.isVisible(), run: layerBar.show },
    ...createLineEndingItems(options),
    { kind: 'separator', id: 's2' },
    ...createFileItems(options),
  ]);
  return computed(() => items.value.filter(({ id }) => isCommandOffered(id)));
}

function createFormatItems({ view, readOnly }: DataMenuOptions): MenuItem[] {
  const { t } = useText();
  const { shown, text } = view;
  const formatter = getTextFormatter(shown.value.mode);
  if (formatter === null || readOnly()) return [];

  /** Reformats the znode's value, and not only how it is displayed. The result is an unsaved edit. */
  function reformat(format: (text: string, lineBreak?: string) => string | null): void {
    flushPendingEdits();
    const next = format(text.value, text.value.includes('\r\n') ? '\r\n' : '\n');
    if (next === null)
      return useToastsStore().show(
        t('node.data.notLaidOut', { mode: t(`node.data.modes.${shown.value.mode}`) }),
        'info',
      );
    view.onStoredEdit(next);
  }

  const disabled = shown.value.textLocked;
  return [
    { id: 'formatData', label: t('node.data.format'), disabled, run: () => reformat(formatter) },
    {
      id: 'minifyData',
      label: t('node.data.minify'),
      disabled,
      run: () => reformat(shown.value.mode === 'json' ? (value) => minifyJson(value) : minifyXml),
    },
    { kind: 'separator', id: 's0' },
  ];
}

function createClearItems({ data, view, layers, readOnly }: DataMenuOptions): MenuItem[] {
  const { t } = useText();
  return [
    {
      id: 'setNull',
      label: t('node.data.setNull'),
      disabled: readOnly() || data.value === null,
      run: () => view.replaceValue(null),
    },
    {
      id: 'setEmpty',
      label: t('node.data.setEmpty'),
      disabled: readOnly() || data.value?.length === 0,
      run: () => layers.replaceStored(new Uint8Array(0)),
    },
  ];
}

function createLineEndingItems({ view, readOnly, isHex }: DataMenuOptions): MenuItem[] {
  const { t } = useText();
  const locked = readOnly() || view.shown.value.textLocked || isHex.value;

  function setLineEnding(ending: 'lf' | 'crlf'): void {
    flushPendingEdits();
    view.setLineEnding(ending);
  }

  return [
    {
      id: 'useLf',
      label: t('node.data.useLf'),
      disabled: locked || view.lineEnding.value !== 'crlf',
      run: () => setLineEnding('lf'),
    },
    {
      id: 'useCrlf',
      label: t('node.data.useCrlf'),
      disabled: locked || view.lineEnding.value !== 'lf',
      run: () => setLineEnding('crlf'),
    },
  ];
}

/**
 * Creates the items that load and save the stored bytes. A value with encoding layers also gets items for its decoded
 * content.
 */
function createFileItems({ doc, data, view, layers, readOnly }: DataMenuOptions): MenuItem[] {
  const { t } = useText();
  const { bytes } = useFormat();

  async function load(setValue: (bytes: ZnodeValueBytes) => void): Promise<void> {
    const toasts = useToastsStore();
    try {
      const file = await pickAndReadLocalFile();
      if (file === null) return;
      setValue(file.bytes);
      toasts.show(
        t('node.data.loaded', { name: file.name, size: bytes(file.bytes.length) }),
        'info',
        undefined,
        doc.value.connectionId,
      );
    } catch (thrown) {
      toasts.showError(t('node.data.loadFailed'), thrown);
    }
  }

  function download(source: Readonly<Ref<ZnodeValueBytes>>): void {
    flushPendingEdits();
    saveLocalFileOrShowError(
      maskZnodeNames(getZnodeName(doc.value.path)).replaceAll('/', '_') || 'root',
      source.value ?? new Uint8Array(0),
    );
  }

  const loadContent = {
    id: 'loadContentFile',
    label: t('value.loadContent'),
    disabled: readOnly(),
    run: () => void load(view.replaceValue),
  };
  // The decoded text of a custom format is never written to disk, and an edit has no stored bytes until it is saved.
  if (doc.value.format !== undefined) {
    const { connectionId, path, draft } = doc.value;
    const stored = computed(() => useNodeStore().doc(connectionId, path)?.base?.data ?? null);
    const disabled = draft !== null || stored.value === null;
    return [{ id: 'saveDataFile', label: t('node.data.saveFile'), disabled, run: () => download(stored) }, loadContent];
  }
  const storedItems: MenuItem[] = [
    {
      id: 'loadDataFile',
      label: t('node.data.loadFile'),
      disabled: readOnly(),
      run: () => void load(layers.replaceStored),
    },
    { id: 'saveDataFile', label: t('node.data.saveFile'), disabled: data.value === null, run: () => download(data) },
  ];
  if (layers.opened.value.layers.length === 0) return storedItems;
  return [
    ...storedItems,
    loadContent,
    { id: 'saveContentFile', label: t('value.saveContent'), run: () => download(layers.content) },
  ];
}
