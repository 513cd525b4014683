<script setup lang="ts">
/** One row of the Watch events list. `WatchEventList` defines the columns. */
import { ChevronDown, ChevronRight, CircleDot, CircleMinus, CirclePlus, Link2, ListTree, Pencil } from '@lucide/vue';
import { computed, type Component } from 'vue';
import { formatHexId } from '#core/model/zxid.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useCustomFormatsStore } from '../../values/view/stores/custom-formats.ts';
import type { EventFeedEntry } from './stores/feed.ts';
import CopyAsCommandButton from '../../shared/view/components/base/CopyAsCommandButton.vue';
import NodeName from '../../shared/view/components/base/NodeName.vue';
import type { CellClasses } from '../../shared/view/components/columns/column.ts';
import { describeChange, describeEntryDetail, formatEventType, formatVersions, hasValueChange } from './event-text.ts';
import { getMaskingMode } from './use-watch-events.ts';
import ValueChange from './ValueChange.vue';

const ICONS: Readonly<Record<string, Component>> = {
  NodeCreated: CirclePlus,
  NodeDeleted: CircleMinus,
  NodeDataChanged: Pencil,
  NodeChildrenChanged: ListTree,
  session: Link2,
};

const { entry, expanded } = defineProps<{ entry: EventFeedEntry; expanded: boolean; cells: CellClasses }>();
const emit = defineEmits<{ toggle: []; open: [] }>();
const { t } = useText();
const { time, dateTime } = useFormat();
const formats = useCustomFormatsStore();

const isRaw = computed(() => formats.isRaw(entry.connectionId, entry.path ?? '/', [entry.before, entry.after]));
const mode = computed(() => getMaskingMode(entry.connectionId, entry.path ?? ''));
const change = computed(() => (hasValueChange(entry) ? describeChange(entry, mode.value) : null));
const timeText = computed(() => `${time(entry.atMs)}.${String(Math.floor(entry.atMs) % 1000).padStart(3, '0')}`);
const timeTitle = computed(
  () => dateTime(entry.atMs) + (entry.zxid === null ? '' : ` · zxid ${formatHexId(entry.zxid)}`),
);
</script>

<template>
  <div class="event table-row" :class="{ expanded }" @click="emit('toggle')">
    <span :class="cells['time']"
      ><span class="time numeric">
        <button
          v-if="change"
          type="button"
          class="toggle"
          tabindex="-1"
          :aria-label="t('watches.events.showValues')"
          :aria-expanded="expanded"
        >
          <component :is="expanded ? ChevronDown : ChevronRight" :size="14" aria-hidden="true" />
        </button>
        <span v-else class="toggle" />
        <span
          v-if="entry.whileDisconnected"
          class="truncate"
          :title="t('watches.comparison.foundAt', { time: timeTitle })"
          >{{ t('watches.comparison.whileDisconnected') }}</span
        >
        <time v-else :title="timeTitle">{{ timeText }}</time>
      </span></span
    >
    <span :class="cells['event']"
      ><span class="type" :class="entry.type" :title="entry.type">
        <component :is="ICONS[entry.type] ?? ICONS[entry.kind] ?? CircleDot" :size="14" aria-hidden="true" />
        <span class="truncate">{{ formatEventType(entry) }}</span>
      </span></span
    >
    <span :class="cells['path']"
      ><span class="path">
        <button
          v-if="entry.path"
          type="button"
          class="truncate"
          tabindex="-1"
          :title="t('watches.events.openPath', { path: entry.path })"
          @click.stop="emit('open')"
        >
          <NodeName :path="entry.path" />
        </button> </span
    ></span>
    <span :class="cells['change']">
      <ValueChange v-if="change" :change="change" :is-outdated="entry.beforeOutdated" :is-raw="isRaw" />
      <span v-else class="change">
        <span class="note truncate" :title="describeEntryDetail(entry)">{{ describeEntryDetail(entry) }}</span>
        <CopyAsCommandButton v-if="entry.command" :command="entry.command" /> </span
    ></span>
    <span class="version" :class="cells['version']">{{ formatVersions(entry) }}</span>
  </div>
</template>

<style scoped>
.event {
  height: var(--table-row-height);
  font-size: var(--text-sm);
}

.expanded {
  background: var(--bg-selected);
}

.time,
.type,
.path,
.change {
  display: flex;
  align-items: center;
  gap: 6px;
  min-width: 0;
}

.time {
  gap: 0;
}

.toggle {
  display: grid;
  flex: none;
  place-items: center;
  width: 24px;
  height: 24px;
  margin-inline-start: -6px;
}

.path button {
  min-height: 24px;
  font-size: inherit;
}

.path button:hover {
  text-decoration: underline;
}

.time,
.version,
.note,
.change svg {
  color: var(--text-muted);
}

.type svg {
  color: var(--accent);
}

.NodeCreated svg {
  color: var(--success);
}

.NodeDeleted svg,
.expired svg,
.authFailed svg {
  color: var(--danger);
}
</style>
