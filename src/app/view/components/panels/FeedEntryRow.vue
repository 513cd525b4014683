<script setup lang="ts">
/** One entry of the event feed, with its time, type and path. */
import { CircleDot, CirclePlus, Eraser, Link2, Link2Off, Pencil, Trash2, TriangleAlert } from '@lucide/vue';
import { computed } from 'vue';
import { escapeForDisplay } from '../../../../core/model/display-escape.ts';
import { formatHexId } from '../../../../core/model/zxid.ts';
import { useFormat } from '../../i18n/use-format.ts';
import { useText } from '../../i18n/use-text.ts';
import type { EventFeedEntry } from '../../stores/feed.ts';
import { useWorkbenchStore } from '../../stores/workbench.ts';
import CopyAsCommandButton from '../base/CopyAsCommandButton.vue';
import { getFeedEntryStyle, formatEventFeedEntryType, describeWatchOwner, type FeedEntryStyle } from './feed-text.ts';

const { entry, showPath = true } = defineProps<{ entry: EventFeedEntry; showPath?: boolean | undefined }>();
const text = useText();
const { t, cause } = text;
const { time, dateTime } = useFormat();
const workbench = useWorkbenchStore();

const tone = computed(() => getFeedEntryStyle(entry));
const icons: Record<FeedEntryStyle, typeof CircleDot> = {
  plain: CircleDot,
  created: CirclePlus,
  deleted: Trash2,
  changed: CircleDot,
  session: Link2,
  bad: Link2Off,
  gap: TriangleAlert,
  write: Pencil,
};
const icon = computed(() => (entry.type.endsWith('Removed') ? Eraser : icons[tone.value]));
const ms = computed(() => String(entry.atMs % 1000).padStart(3, '0'));
const detailText = computed(() => {
  const { detail, server } = entry;
  const watchOwner = describeWatchOwner(entry, text);
  if (watchOwner !== null) return watchOwner;
  const translatedDetail = detail === null ? '' : cause(detail);
  if (server === null || entry.path !== null || detail?.includes(server)) return translatedDetail;
  return translatedDetail === '' ? server : `${translatedDetail} · ${server}`;
});
</script>

<template>
  <div class="feed-line" :class="[tone, { yours: entry.watchId !== null }]">
    <time class="numeric" :title="dateTime(entry.atMs)"
      >{{ time(entry.atMs) }}<span class="ms">.{{ ms }}</span></time
    >
    <component :is="icon" class="icon" :size="13" aria-hidden="true" />
    <span class="what" :title="entry.type">{{ formatEventFeedEntryType(entry, text) }}</span>
    <button
      v-if="entry.path && showPath"
      type="button"
      class="path mono truncate"
      :title="t('panels.feedPanel.open', { path: entry.path })"
      @click="workbench.openNode(entry.connectionId, entry.path)"
    >
      {{ escapeForDisplay(entry.path) }}
    </button>
    <slot />
    <span class="detail truncate" :title="detailText">{{
      tone === 'gap' ? t('panels.feedPanel.gapText') : detailText
    }}</span>
    <CopyAsCommandButton v-if="entry.command" :command="entry.command" />
    <span v-if="entry.zxid !== null" class="zxid mono">{{ formatHexId(entry.zxid) }}</span>
  </div>
</template>

<style scoped>
.feed-line {
  display: flex;
  align-items: center;
  gap: var(--s-2);
  height: 24px;
  padding: 0 var(--s-3);
  font-size: var(--text-sm);
  white-space: nowrap;
}

time {
  flex: none;
  color: var(--text-muted);
}

.ms {
  color: var(--text-faint);
  font-size: var(--text-xs);
}

.icon {
  color: var(--text-faint);
}

.what {
  flex: none;
  min-width: 112px;
}

.path {
  flex: 0 1 auto;
  min-width: 60px;
}

.path:hover {
  color: var(--accent);
  text-decoration: underline;
}

.detail {
  flex: 1 1 0;
  min-width: 0;
  color: var(--text-muted);
}

.yours .detail {
  color: var(--accent);
}

.zxid {
  flex: none;
  color: var(--text-faint);
  font-size: var(--text-xs);
}

.created .icon {
  color: var(--success);
}

.deleted .icon,
.bad .icon {
  color: var(--danger);
}

.changed .icon,
.write .icon {
  color: var(--accent);
}

.session,
.bad {
  background: var(--bg-sunken);
}

.session .what,
.bad .what {
  font-weight: var(--weight-medium);
}

.bad .what {
  color: var(--danger);
}

.gap {
  border-block: 1px dashed var(--warning);
  background: var(--warning-soft);
}

.gap .icon,
.gap .what {
  color: var(--warning);
}

.gap .what {
  font-weight: var(--weight-medium);
}
</style>
