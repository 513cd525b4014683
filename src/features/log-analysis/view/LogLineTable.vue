<script setup lang="ts">
/** A table of log lines. Evidence lines have their numbers, and each source opens the lines around it. */
import { computed, ref, useTemplateRef, watch } from 'vue';
import { escapeControlCharacters } from '#core/model/display-escape.ts';
import Badge from '#app/shared/view/components/base/Badge.vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { LogLine } from '../contract/report.ts';
import EvidenceNumber from './EvidenceNumber.vue';
import LaneName from './LaneName.vue';
import { formatLogDateTime, formatLogTime } from './time-range.ts';
import { useLaneName } from './use-lane-name.ts';

type Row = Omit<LogLine, 'count'> & { readonly count?: number };

const PAGE_SIZE = 100;
const COLUMNS = ['time', 'server', 'level', 'message', 'source'] as const;
const LEVEL_VARIANTS: Readonly<Record<string, 'warning' | 'danger'>> = {
  WARN: 'warning',
  ERROR: 'danger',
  FATAL: 'danger',
};

const { rows, evidence, selected } = defineProps<{
  rows: readonly Row[];
  evidence: readonly LogLine[];
  selected: number | null;
}>();
const emit = defineEmits<{ open: [line: Row] }>();
const { t, count } = useText();
const formatLaneName = useLaneName();
const { number } = useFormat();
const table = useTemplateRef<HTMLElement>('table');
const limit = ref<number>(PAGE_SIZE);

const shown = computed(() =>
  rows.slice(0, limit.value).map((row) => ({
    row,
    index: evidence.findIndex(({ input, line }) => input === row.input && line === row.line),
    // The parts at odd positions are durations, which are emphasised.
    parts: escapeControlCharacters(row.message.replaceAll('\t', ' ')).split(/(took \d+ ?ms)/),
    source: escapeControlCharacters(row.input),
  })),
);

watch([() => selected, table], () => table.value?.querySelector('tr.selected')?.scrollIntoView({ block: 'nearest' }), {
  flush: 'post',
});

/** The table is one stop for the Tab key, and the arrow keys move between its rows. */
const activeRow = ref<number>(0);
watch(
  () => rows,
  () => (activeRow.value = 0),
);
function onKey(event: KeyboardEvent): void {
  const step = { ArrowDown: 1, ArrowUp: -1, Home: -Infinity, End: Infinity }[event.key];
  if (step === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
  event.preventDefault();
  const buttons = [...(table.value?.querySelectorAll('button') ?? [])];
  buttons[Math.min(Math.max(0, activeRow.value + step), buttons.length - 1)]?.focus();
}
</script>

<template>
  <p v-if="rows.length === 0" class="note muted">{{ t('logAnalysis.lines.none') }}</p>
  <div v-else class="scroller">
    <table ref="table" :aria-label="t('logAnalysis.lines.title')" @keydown="onKey">
      <thead class="table-head">
        <tr>
          <th v-if="evidence.length > 0">
            <span class="sr-only">{{ t('logAnalysis.lines.modes.evidence') }}</span>
          </th>
          <th v-for="name in COLUMNS" :key="name" :class="name">{{ t(`logAnalysis.lines.columns.${name}`) }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="({ row, index, parts, source }, at) in shown" :key="at" :class="{ selected: index === selected }">
          <td v-if="evidence.length > 0">
            <EvidenceNumber v-if="index >= 0" :index="index" :is-selected="index === selected" />
          </td>
          <td class="time numeric" :title="row.time === null ? undefined : formatLogDateTime(row.time)">
            {{ row.time === null ? '–' : formatLogTime(row.time, true) }}
          </td>
          <td class="server truncate" :title="formatLaneName(row.lane)">
            <LaneName :name="row.lane" />
          </td>
          <td>
            <Badge v-if="row.level" :variant="LEVEL_VARIANTS[row.level]">{{ row.level }}</Badge>
          </td>
          <td class="message mono selectable">
            <div :class="{ clamped: index < 0 }" :title="parts.join('')">
              <b v-if="(row.count ?? 1) > 1" class="muted">{{ `${number(row.count ?? 1)}× ` }}</b>
              <span v-for="(part, position) in parts" :key="position" :class="{ duration: position % 2 === 1 }">{{
                part
              }}</span>
            </div>
          </td>
          <td class="source">
            <button
              type="button"
              class="link"
              :title="source"
              :tabindex="at === activeRow ? 0 : -1"
              @focus="activeRow = at"
              @click="emit('open', row)"
            >
              <span class="truncate">{{ source.split(/[\\/]/).at(-1) }}</span>:{{ row.line }}
            </button>
          </td>
        </tr>
      </tbody>
    </table>
    <button v-if="rows.length > limit" type="button" class="link note" @click="limit += 2 * PAGE_SIZE">
      {{ count('common.moreRows', rows.length - limit) }}
    </button>
  </div>
</template>

<style scoped>
.scroller {
  position: relative;
  overflow-x: auto;
  font-size: var(--text-sm);
}

table {
  width: 100%;
}

thead {
  background: var(--bg-sunken);
}

th,
td {
  height: var(--row-list);
  padding: var(--s-1) 0 var(--s-1) var(--s-3);
  white-space: nowrap;
}

td {
  border-top: 1px solid var(--line);
}

tr.selected {
  background: var(--bg-selected);
}

.time {
  color: var(--text-muted);
}

.server {
  max-width: 160px;
}

.message {
  width: 100%;
  min-width: 140px;
}

.message div {
  font-size: var(--text-sm);
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}

/* Evidence is never cut off, because the value that matters is often at the end of the message. */
.message .clamped {
  display: -webkit-box;
  overflow: hidden;
  -webkit-box-orient: vertical;
  -webkit-line-clamp: 3;
}

.duration {
  color: var(--danger);
  font-weight: var(--weight-strong);
}

.source {
  padding-inline-end: var(--s-3);
  text-align: end;
}

.source button {
  display: inline-flex;
  max-width: 200px;
}

.note {
  padding: var(--s-2) var(--s-3);
}
</style>
