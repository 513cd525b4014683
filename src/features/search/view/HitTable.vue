<script setup lang="ts">
/**
 * Shows the search results in a sortable table, optionally grouped by parent. A click opens a znode. A click on the
 * checkbox, or with a modifier key, selects it.
 */
import { ChevronDown, ChevronRight, Zap } from '@lucide/vue';
import { computed, ref, shallowRef } from 'vue';
import type { Hit } from '../contract.ts';
import { visible } from '../../../core/model/visible-text.ts';
import { nodeName } from '../../../core/model/zpath.ts';
import { NONE_CHOSEN, toggled, type ChosenRows } from '../../../app/view/base/chosen-rows.ts';
import { useFormat } from '../../../app/view/i18n/use-format.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { useAppStore } from '../../../app/view/stores/app.ts';
import type { MenuAction } from '../../../app/view/components/base/menu-item.ts';
import RowList from '../../../app/view/components/base/RowList.vue';
import ChoiceBox from '../../../app/view/components/patterns/ChoiceBox.vue';
import { toShow } from '../../../app/view/components/patterns/marked-text.ts';
import MarkedText from '../../../app/view/components/patterns/MarkedText.vue';
import SortButton from '../../../app/view/components/patterns/SortButton.vue';
import { directionOf, nextOrder, type Order } from '../../../app/view/components/patterns/table-rows.ts';
import { pressOnChosen, useChosenRows } from '../../../app/view/components/patterns/use-chosen-rows.ts';
import { byParent, HIT_COLUMNS, sortedHits, type HitRow } from './hit-rows.ts';

const ROW_PX = 30;

const { hits, grouped, actions } = defineProps<{
  hits: readonly Hit[];
  grouped: boolean;
  excerpts: boolean;
  actions: readonly MenuAction[];
}>();
const chosen = defineModel<ChosenRows>('chosen', { required: true });
const emit = defineEmits<{ open: [path: string] }>();
const { t } = useText();
const { bytes, number, shortTime } = useFormat();
const app = useAppStore();
const order = ref<Order>({ key: 'path', reversed: false });
const closed = shallowRef<ChosenRows>(NONE_CHOSEN);
const active = ref<number>(-1);
const rows = computed(() =>
  grouped ? byParent(sortedHits(hits, order.value), closed.value.names) : sortedHits(hits, order.value),
);

const pathsOf = (row: HitRow | undefined): readonly string[] =>
  (row === undefined ? [] : 'rows' in row ? row.rows : [row]).map(({ path }) => path);
const { stateOf, toggle, ...choice } = useChosenRows(
  {
    names: computed(() => hits.map(({ path }) => path)),
    active,
    groups: {
      namesAt: (at) => pathsOf(rows.value[at]),
      inSight: () => rows.value.flatMap((row) => ('rows' in row ? [] : row.path)),
    },
  },
  chosen,
);

function open(row: HitRow): void {
  if ('rows' in row) closed.value = toggled(closed.value, row.name);
  else emit('open', row.path);
}

function onKey(event: KeyboardEvent): void {
  const row = rows.value[active.value];
  if (event.key === 'Enter' && row !== undefined) open(row);
  else if (!choice.key(event) && !(chosen.value.names.size > 0 && pressOnChosen(event, actions))) return;
  event.preventDefault();
  event.stopPropagation();
}
</script>

<template>
  <div class="hits" :class="{ excerpts }">
    <div class="line head table-head">
      <button
        type="button"
        class="choose"
        role="checkbox"
        :aria-checked="stateOf() === 'some' ? 'mixed' : stateOf() === 'all'"
        :aria-label="t('common.chooseAll')"
        @click="toggle()"
      >
        <ChoiceBox :state="stateOf()" />
      </button>
      <template v-for="key in HIT_COLUMNS" :key="key">
        <SortButton
          :direction="directionOf(order, key, key !== 'path')"
          :class="{ numeric: key !== 'path' }"
          :aria-pressed="order.key === key"
          @click="order = nextOrder(order, key)"
        >
          {{ t(`search.columns.${key}`) }}
        </SortButton>
        <span v-if="key === 'path' && excerpts">{{ t('search.columns.found') }}</span>
      </template>
    </div>
    <RowList
      v-slot="{ item, at }"
      class="list"
      role="listbox"
      aria-multiselectable="true"
      :label="t('search.results')"
      :count="rows.length"
      :row-px="ROW_PX"
      :item-of="(at: number) => rows[at] as HitRow"
      :active="active"
      :attributes="(row: HitRow) => ({ 'aria-selected': stateOf(pathsOf(row)) === 'all' })"
      @activate="active = $event"
      @click="(row: HitRow, at: number, event: MouseEvent) => choice.click(at, event) || open(row)"
      @keydown="onKey"
    >
      <span class="line">
        <span class="choose" @click.stop="$event.shiftKey ? choice.click(at, $event) : toggle(pathsOf(item))"
          ><ChoiceBox :state="stateOf(pathsOf(item))"
        /></span>
        <span v-if="'rows' in item" class="group">
          <component :is="closed.names.has(item.name) ? ChevronRight : ChevronDown" :size="14" aria-hidden="true" />
          <span class="mono truncate">{{ visible(item.name) }}</span><span class="numeric">{{
            number(item.rows.length)
          }}</span>
        </span>
        <template v-else>
          <span class="name" :class="{ within: grouped }" :title="visible(item.path)">
            <span class="mono truncate">{{ visible((grouped && nodeName(item.path)) || item.path) }}</span>
            <Zap v-if="item.stat?.ephemeralOwner" :size="12" role="img" :aria-label="t('tree.marks.ephemeral')" />
          </span>
          <MarkedText v-if="item.excerpt" tone="found" :text="toShow(item.path, item.excerpt, false)" />
          <span v-else-if="excerpts" />
          <template v-if="item.stat">
            <span class="numeric">{{ item.stat.dataLength ? bytes(item.stat.dataLength) : '' }}</span>
            <span class="numeric">{{ item.stat.numChildren ? number(item.stat.numChildren) : '' }}</span>
            <span class="numeric">{{ item.stat.mtime ? shortTime(Number(item.stat.mtime), app.nowMs) : '' }}</span>
            <span class="numeric">{{ number(item.stat.version) }}</span>
          </template>
        </template>
      </span>
    </RowList>
  </div>
</template>

<style scoped>
.hits {
  --texts: minmax(110px, 1fr);

  display: flex;
  flex: 1;
  flex-direction: column;
  min-height: 0;
  padding: 0 var(--s-4);
}

.excerpts {
  --texts: minmax(110px, 2fr) minmax(0, 3fr);
}

.list {
  flex: 1;
  scrollbar-gutter: stable;
}

.list:focus-visible {
  outline: none;
}

.list:focus :deep(.active) {
  outline: 1px solid var(--focus);
  outline-offset: -1px;
}

.line {
  display: grid;
  grid-template-columns: 24px var(--texts) 60px 68px 100px 60px;
  gap: var(--s-2);
  align-items: center;
  height: 100%;
  margin: 0 var(--s-2);
  border-bottom: 1px solid var(--line);
  white-space: nowrap;
}

.head {
  flex: none;
  height: var(--row-roomy);
  overflow: hidden;
  scrollbar-gutter: stable;
}

.choose,
.name,
.group {
  display: flex;
  align-items: center;
  gap: var(--s-1);
  height: 100%;
  outline-offset: -2px;
}

.group {
  grid-column: 2 / -1;
  font-weight: var(--weight-medium);
}

.group .numeric {
  margin-inline-start: var(--s-2);
  font-weight: normal;
}

.within {
  padding-inline-start: 18px;
}

.numeric {
  justify-content: end;
  color: var(--text-muted);
  text-align: end;
}
</style>
