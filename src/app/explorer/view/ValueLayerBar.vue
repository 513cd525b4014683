<script setup lang="ts">
/**
 * Shows the encodings and compressions of a znode's value, such as base64 and gzip, as a row of labels with the
 * outermost first. The "Read as" menu changes only how the bytes are displayed. The "Store as" menu converts the value,
 * which counts as an edit.
 */
import { ChevronDown, ChevronRight } from '@lucide/vue';
import { computed } from 'vue';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import type { ValueLayerCodec } from '#core/values/codec.ts';
import { VALUE_LAYER_CODECS, VALUE_LAYER_NAMES, type ValueLayerName } from '#core/values/layers.ts';
import {
  BINARY_FORMAT_READERS,
  BINARY_FORMAT_NAMES,
  decodeBinaryValueAsJson,
  type BinaryFormatName,
} from '#core/values/readers.ts';
import { ValueError } from '#core/values/value-error.ts';
import { isTextEncodingLayer, getLayerNames } from '../../values/view/layered-value.ts';
import type { ValueKind } from '../../values/view/value-kind.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import { toWildcardPathPattern } from '../../values/view/stores/value-view-preferences.ts';
import Button from '../../shared/view/components/base/Button.vue';
import DropdownMenu from '../../shared/view/components/base/DropdownMenu.vue';
import type { MenuAction, MenuItem } from '../../shared/view/components/base/menu-item.ts';
import { useValueErrorFormatter } from '../../values/view/use-value-error-formatter.ts';
import type { TabFormat } from './use-tab-format.ts';
import type { ValueLayersModel } from './use-value-layers.ts';
import type { ValueViewSettings } from '../../values/view/use-value-view-settings.ts';
import { isViewer } from '../../shared/view/base/viewer.ts';

const { layers, choosing, format, reader, readOnly } = defineProps<{
  path: string;
  layers: ValueLayersModel;
  choosing: ValueViewSettings;
  format: TabFormat;
  /** The detected format of the decoded content. */
  kind: ValueKind;
  reader: BinaryFormatName | null;
  storedBytes: number;
  readOnly: boolean;
}>();
const { t } = useText();
const { bytes } = useFormat();
const toasts = useToastsStore();
const formatFault = useValueErrorFormatter();

const listLayers = (kind: ValueLayerCodec['kind']): ValueLayerName[] =>
  VALUE_LAYER_NAMES.filter((name) => VALUE_LAYER_CODECS[name].kind === kind);
const ENCODINGS = listLayers('encoding');
const SCALARS = listLayers('scalar');
const BINARY_LAYERS = listLayers('packing');

const names = computed(() => getLayerNames(layers.opened.value));
const binaryLayers = computed(() => names.value.filter((name) => !isTextEncodingLayer(name)));
const isManual = computed(
  () => choosing.choice.value.layers?.join() === names.value.join() || choosing.choice.value.reader === reader,
);

function showError(error: ValueError | null): void {
  if (error !== null) toasts.show(formatFault(error), 'info');
}
const readAs = (next: readonly ValueLayerName[] | undefined): void => showError(layers.readAs(next));
const storeAs = (next: readonly ValueLayerName[]): void => showError(layers.storeAs(next));

function readWithReader(name: BinaryFormatName): void {
  const { layers: all, bytes: content } = layers.opened.value;
  if (decodeBinaryValueAsJson(all[binaryLayers.value.length]?.outer ?? content, name) === null)
    return showError(new ValueError('malformed', '', BINARY_FORMAT_READERS[name].label));
  if (names.value.some(isTextEncodingLayer)) readAs(binaryLayers.value);
  choosing.update({ reader: name, mode: undefined });
}

const heading = (id: ValueLayerCodec['kind'] | 'instead' | 'format' | 'around' | 'custom'): MenuItem => ({
  kind: 'heading',
  id,
  label: t(`value.headings.${id}`),
});
const createLayerItems = (
  candidates: readonly ValueLayerName[],
  run: (name: ValueLayerName) => void,
  current?: ValueLayerName,
): MenuAction[] =>
  candidates.map((name) => ({
    id: name,
    label: VALUE_LAYER_CODECS[name].label,
    checked: name === current,
    run: () => run(name),
  }));

function createChipMenu(name: ValueLayerName, at: number): MenuItem[] {
  const form = VALUE_LAYER_CODECS[name].label;
  const outerLayers = names.value.slice(0, at);
  const without = isTextEncodingLayer(name) ? t('value.storeAsUtf8') : t('value.storeWithout', { form });
  return [
    { id: 'leave', label: t('value.leave', { form }), run: () => readAs(outerLayers) },
    { id: 'without', label: without, disabled: readOnly, run: () => storeAs(names.value.toSpliced(at, 1)) },
    heading('instead'),
    ...createLayerItems(listLayers(VALUE_LAYER_CODECS[name].kind), (other) => readAs([...outerLayers, other]), name),
  ];
}

const activeFormat = computed(() => format.doc.value.format);
const formatItems = computed<MenuItem[]>(() => [
  ...format.all.value.map(({ id, name }) => ({
    id: `custom ${id}`,
    label: name,
    checked: id === activeFormat.value?.id,
    run: () => format.choose(id),
  })),
  ...(activeFormat.value ? [{ id: 'raw', label: t('value.custom.showRaw'), run: () => format.choose(null) }] : []),
  { id: 'define', label: t('value.custom.open'), run: format.openDialog },
]);

const readMenu = computed<MenuItem[]>(() => [
  ...(isViewer() ? [] : [heading('custom'), ...formatItems.value]),
  heading('encoding'),
  ...createLayerItems(ENCODINGS, (name) => readAs([...binaryLayers.value, name]), names.value.at(-1)),
  heading('scalar'),
  ...createLayerItems(SCALARS, (name) => readAs([...binaryLayers.value, name]), names.value.at(-1)),
  heading('format'),
  ...BINARY_FORMAT_NAMES.map((name) => ({
    id: name,
    label: BINARY_FORMAT_READERS[name].label,
    checked: name === reader,
    run: () => readWithReader(name),
  })),
  heading('packing'),
  ...createLayerItems(BINARY_LAYERS, (name) => readAs([...binaryLayers.value, name])),
]);
const storeMenu = computed<MenuItem[]>(() => [
  heading('encoding'),
  {
    id: 'utf-8',
    label: t('node.data.encoding'),
    checked: !names.value.some(isTextEncodingLayer),
    run: () => storeAs(binaryLayers.value),
  },
  ...createLayerItems(ENCODINGS, (name) => storeAs([...binaryLayers.value, name]), names.value.at(-1)),
  heading('scalar'),
  ...createLayerItems(SCALARS, (name) => storeAs([...binaryLayers.value, name]), names.value.at(-1)),
  heading('around'),
  ...createLayerItems(BINARY_LAYERS, (name) => storeAs([name, ...names.value])),
]);
</script>

<template>
  <div class="layer-bar">
    <ol :aria-label="t('value.layers')">
      <li v-if="activeFormat && (format.doc.value.draft || !format.doc.value.decodeFailure)">
        <DropdownMenu :items="formatItems">
          <button type="button" class="chip">
            {{ activeFormat.name }}<ChevronDown :size="12" aria-hidden="true" />
          </button>
        </DropdownMenu>
        <ChevronRight :size="12" aria-hidden="true" />
      </li>
      <li v-for="(name, at) in names" :key="at">
        <DropdownMenu :items="createChipMenu(name, at)">
          <button type="button" class="chip">
            {{ VALUE_LAYER_CODECS[name].label }}<ChevronDown :size="12" aria-hidden="true" />
          </button>
        </DropdownMenu>
        <ChevronRight :size="12" aria-hidden="true" />
      </li>
      <li>
        <span class="chip">{{ reader ? BINARY_FORMAT_READERS[reader].label : t(`node.data.kinds.${kind}`) }}</span>
      </li>
    </ol>
    <span v-if="binaryLayers.length > 0" class="numeric">{{
      t('value.sizes', { stored: bytes(storedBytes), content: bytes(layers.content.value?.length ?? 0) })
    }}</span>
    <span v-if="!isManual && names.some((name) => ENCODINGS.includes(name))">{{ t('value.guessed') }}</span>
    <template v-if="isManual">
      <span class="truncate">{{
        t('value.selectedFor', { kind: escapeForDisplay(toWildcardPathPattern(path)) })
      }}</span>
      <button type="button" class="link" @click="readAs(undefined)">{{ t('value.recognise') }}</button>
    </template>
    <span class="hstack gap-1">
      <DropdownMenu :items="readMenu" align="end"
        ><Button size="small" variant="ghost" :title="t('value.readAsTitle')">{{
          t('value.readAs')
        }}</Button></DropdownMenu
      >
      <DropdownMenu v-if="!readOnly" :items="storeMenu" align="end"
        ><Button size="small" variant="ghost" :title="t('value.storeAsTitle')">{{
          t('value.storeAs')
        }}</Button></DropdownMenu
      >
    </span>
  </div>
</template>

<style scoped>
.layer-bar {
  display: flex;
  flex: none;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--s-1) var(--s-3);
  padding: var(--s-1) var(--s-2) var(--s-1) var(--s-3);
  border-bottom: 1px solid var(--line);
  color: var(--text-muted);
  font-size: var(--text-sm);
}

ol,
li,
.chip {
  display: flex;
  align-items: center;
  gap: var(--s-1);
}

.chip {
  height: var(--row);
  padding: 0 var(--s-2);
  border: 1px solid transparent;
  border-radius: var(--radius-m);
  background: var(--bg-hover);
  color: var(--text);
  font: inherit;
  font-weight: var(--weight-medium);
  white-space: nowrap;
}

button.chip {
  padding-right: var(--s-1);
  border-color: var(--line-strong);
  background: none;
  cursor: pointer;
}

button.chip:hover {
  background: var(--bg-hover);
}
</style>
