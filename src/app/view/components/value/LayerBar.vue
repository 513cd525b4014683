<script setup lang="ts">
/**
 * Shows a value's encoding layers as a row of chips, outermost first. "Read as" changes only the display, whereas
 * "Store as" edits the value.
 */
import { ChevronDown, ChevronRight } from '@lucide/vue';
import { computed } from 'vue';
import { visible } from '../../../../core/model/visible-text.ts';
import { LAYERS, LAYER_NAMES, type LayerName } from '../../../../core/values/layers.ts';
import { READERS, READER_NAMES, readValue, type ReaderName } from '../../../../core/values/readers.ts';
import { ValueError } from '../../../../core/values/value-error.ts';
import { isEncoding, namesOf } from '../../editor/value/layered-value.ts';
import type { ValueKind } from '../../editor/value/value-kind.ts';
import { useFormat } from '../../i18n/use-format.ts';
import { useText } from '../../i18n/use-text.ts';
import { useToastsStore } from '../../stores/toasts.ts';
import { kindOfPath } from '../../stores/value-views.ts';
import Button from '../base/Button.vue';
import Menu from '../base/Menu.vue';
import type { MenuAction, MenuItem } from '../base/menu-item.ts';
import { useFaultText } from './use-fault-text.ts';
import type { Layers } from './use-layers.ts';
import type { Choosing } from './use-view-choice.ts';

const { layers, choosing, reader, readOnly } = defineProps<{
  path: string;
  layers: Layers;
  choosing: Choosing;
  /** The detected format of the decoded content. */
  kind: ValueKind;
  reader: ReaderName | null;
  storedBytes: number;
  readOnly: boolean;
}>();
const { t } = useText();
const { bytes } = useFormat();
const toasts = useToastsStore();
const faultText = useFaultText();

const ENCODINGS = LAYER_NAMES.filter(isEncoding);
const PACKINGS = LAYER_NAMES.filter((name) => !isEncoding(name));

const names = computed(() => namesOf(layers.opened.value));
const packings = computed(() => names.value.filter((name) => !isEncoding(name)));
const byHand = computed(
  () => choosing.choice.value.layers?.join() === names.value.join() || choosing.choice.value.reader === reader,
);

function sayWhyNot(refusal: ValueError | null): void {
  if (refusal !== null) toasts.say(faultText(refusal), 'info');
}
const readAs = (next: readonly LayerName[] | undefined): void => sayWhyNot(layers.readAs(next));
const storeAs = (next: readonly LayerName[]): void => sayWhyNot(layers.storeAs(next));

function readBy(name: ReaderName): void {
  const { layers: all, bytes: content } = layers.opened.value;
  if (readValue(all[packings.value.length]?.outer ?? content, name) === null)
    return sayWhyNot(new ValueError('malformed', '', READERS[name].label));
  if (names.value.some(isEncoding)) readAs(packings.value);
  choosing.choose({ reader: name, mode: undefined });
}

const heading = (id: 'instead' | 'encoding' | 'packing' | 'format' | 'around'): MenuItem => ({
  kind: 'heading',
  id,
  label: t(`value.headings.${id}`),
});
const itemsOf = (among: readonly LayerName[], run: (name: LayerName) => void, present?: LayerName): MenuAction[] =>
  among.map((name) => ({ id: name, label: LAYERS[name].label, checked: name === present, run: () => run(name) }));

function chipMenu(name: LayerName, at: number): MenuItem[] {
  const form = LAYERS[name].label;
  const outside = names.value.slice(0, at);
  const without = isEncoding(name) ? t('value.storeAsUtf8') : t('value.storeWithout', { form });
  return [
    { id: 'leave', label: t('value.leave', { form }), run: () => readAs(outside) },
    { id: 'without', label: without, disabled: readOnly, run: () => storeAs(names.value.toSpliced(at, 1)) },
    heading('instead'),
    ...itemsOf(isEncoding(name) ? ENCODINGS : PACKINGS, (other) => readAs([...outside, other]), name),
  ];
}

const readMenu = computed<MenuItem[]>(() => [
  heading('encoding'),
  ...itemsOf(ENCODINGS, (name) => readAs([...packings.value, name]), names.value.at(-1)),
  heading('format'),
  ...READER_NAMES.map((name) => ({
    id: name,
    label: READERS[name].label,
    checked: name === reader,
    run: () => readBy(name),
  })),
  heading('packing'),
  ...itemsOf(PACKINGS, (name) => readAs([...packings.value, name])),
]);
const storeMenu = computed<MenuItem[]>(() => [
  heading('encoding'),
  {
    id: 'utf-8',
    label: t('node.data.encoding'),
    checked: !names.value.some(isEncoding),
    run: () => storeAs(packings.value),
  },
  ...itemsOf(ENCODINGS, (name) => storeAs([...packings.value, name]), names.value.at(-1)),
  heading('around'),
  ...itemsOf(PACKINGS, (name) => storeAs([name, ...names.value])),
]);
</script>

<template>
  <div class="layer-bar">
    <ol :aria-label="t('value.layers')">
      <li v-for="(name, at) in names" :key="at">
        <Menu :items="chipMenu(name, at)">
          <button type="button" class="chip">
            {{ LAYERS[name].label }}<ChevronDown :size="12" aria-hidden="true" />
          </button>
        </Menu>
        <ChevronRight :size="12" aria-hidden="true" />
      </li>
      <li>
        <span class="chip">{{ reader ? READERS[reader].label : t(`node.data.kinds.${kind}`) }}</span>
      </li>
    </ol>
    <span v-if="packings.length > 0" class="numeric">{{
      t('value.sizes', { stored: bytes(storedBytes), content: bytes(layers.content.value?.length ?? 0) })
    }}</span>
    <span v-if="!byHand && names.some(isEncoding)">{{ t('value.guessed') }}</span>
    <template v-if="byHand">
      <span class="truncate">{{ t('value.chosenFor', { kind: visible(kindOfPath(path)) }) }}</span>
      <button type="button" class="link" @click="readAs(undefined)">{{ t('value.recognise') }}</button>
    </template>
    <span class="menus">
      <Menu :items="readMenu" align="end"
        ><Button size="small" variant="ghost" :title="t('value.readAsTitle')">{{ t('value.readAs') }}</Button></Menu
      >
      <Menu v-if="!readOnly" :items="storeMenu" align="end"
        ><Button size="small" variant="ghost" :title="t('value.storeAsTitle')">{{ t('value.storeAs') }}</Button></Menu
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
.chip,
.menus {
  display: flex;
  align-items: center;
  gap: var(--s-1);
  margin: 0;
  padding: 0;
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

.menus {
  margin-left: auto;
}
</style>
