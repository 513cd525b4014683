<script setup lang="ts">
/** A table of log lines. Evidence lines have their numbers, and each source opens the lines around it. */
import { computed, ref, useTemplateRef, watch } from 'vue';
import { escapeControlCharacters } from '#core/model/display-escape.ts';
import Badge from '#app/shared/view/components/base/Badge.vue';
import type { Column } from '#app/shared/view/components/columns/column.ts';
import TableFrame from '#app/shared/view/components/columns/TableFrame.vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { LogLine } from '../contract/report.ts';
import EvidenceNumber from './EvidenceNumber.vue';
import LaneName from './LaneName.vue';
import { formatLogDateTime, formatLogTime } from './time-range.ts';
import { useLaneName } from './use-lane-name.ts';

type Row = Omit<LogLine, 'count'> & { readonly count?: number };

const PAGE_SIZE = 100;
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

const columns = computed((): Column<never>[] => [
  ...(evidence.length > 0
    ? [{ key: 'evidence', label: t('logAnalysis.lines.modes.evidence'), kind: 'buttons', hidesLabel: true } as const]
    : []),
  { key: 'time', label: t('logAnalysis.lines.columns.time'), kind: 'whole', class: 'numeric muted' },
  { key: 'server', label: t('logAnalysis.lines.columns.server') },
  { key: 'level', label: t('logAnalysis.lines.columns.level'), kind: 'whole', spare: true },
  { key: 'message', label: t('logAnalysis.lines.columns.message'), kind: 'name', mono: true, wraps: true },
  { key: 'source', label: t('logAnalysis.lines.columns.source') },
]);
const shown = computed(() =>
  rows.slice(0, limit.value).map((row) => ({
    row,
    index: evidence.findIndex(({ input, line }) => input === row.input && line === row.line),
    // The parts at odd positions are durations, which are emphasised.
    parts: escapeControlCharacters(row.message.replaceAll('\t', ' ')).split(/(took \d+ ?ms)/),
    source: escapeControlCharacters(row.input),
  })),
);

watch([() => selected, table], () => table.value?.querySelector('.selected')?.scrollIntoView({ block: 'nearest' }), {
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
  if (
    step === undefined ||
    !(event.target as Element).matches('.source') ||
    event.ctrlKey ||
    event.metaKey ||
    event.altKey
  )
    return;
  event.preventDefault();
  const buttons = [...(table.value?.querySelectorAll<HTMLElement>('.source') ?? [])];
  buttons[Math.min(Math.max(0, activeRow.value + step), buttons.length - 1)]?.focus();
}
</script>

<template>
  <p v-if="rows.length === 0" class="note muted">{{ t('logAnalysis.lines.none') }}</p>
  <div v-else ref="table" class="text-sm" @keydown="onKey">
    <TableFrame v-slot="{ cells }" table-id="logLines" boxed :label="t('logAnalysis.lines.title')" :columns="columns">
      <div
        v-for="({ row, index, parts, source }, at) in shown"
        :key="at"
        class="table-row"
        role="row"
        :class="{ selected: index === selected }"
      >
        <span v-if="evidence.length > 0" role="cell" :class="cells['evidence']">
          <EvidenceNumber v-if="index >= 0" :index="index" :is-selected="index === selected" />
        </span>
        <span role="cell" :class="cells['time']" :title="row.time === null ? undefined : formatLogDateTime(row.time)">
          {{ row.time === null ? '–' : formatLogTime(row.time, true) }}
        </span>
        <span role="cell" :class="cells['server']" :title="formatLaneName(row.lane)"
          ><LaneName :name="row.lane"
        /></span>
        <span role="cell" :class="cells['level']">
          <Badge v-if="row.level" :variant="LEVEL_VARIANTS[row.level]">{{ row.level }}</Badge>
        </span>
        <div class="message selectable" role="cell" :class="cells['message']">
          <div :class="{ clamped: index < 0 }" :title="parts.join('')">
            <b v-if="(row.count ?? 1) > 1" class="muted">{{ `${number(row.count ?? 1)}× ` }}</b>
            <span v-for="(part, position) in parts" :key="position" :class="{ duration: position % 2 === 1 }">{{
              part
            }}</span>
          </div>
        </div>
        <span role="cell" :class="cells['source']">
          <button
            type="button"
            class="link source"
            :title="source"
            :tabindex="at === activeRow ? 0 : -1"
            @focus="activeRow = at"
            @click="emit('open', row)"
          >
            <span class="truncate">{{ source.split(/[\\/]/).at(-1) }}</span>:{{ row.line }}
          </button>
        </span>
      </div>
    </TableFrame>
    <button v-if="rows.length > limit" type="button" class="link note" @click="limit += 2 * PAGE_SIZE">
      {{ count('common.moreRows', rows.length - limit) }}
    </button>
  </div>
</template>

<style scoped>
.table-row:last-child {
  border-bottom: 0;
}

.selected {
  background: var(--bg-selected);
}

.message div {
  white-space: pre-wrap;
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
  display: inline-flex;
  max-width: 100%;
}

.note {
  padding: var(--s-2) var(--s-3);
}
</style>
