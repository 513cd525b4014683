<script setup lang="ts">
/** The favourites that have changed since the user last saw them. It is absent without any, because that proves nothing. */
import { computed } from 'vue';
import { openHistory, type ComparedVersions } from '#app/compare/view/changes/open-history.ts';
import NodeName from '#app/shared/view/components/base/NodeName.vue';
import ViewSection from '#app/shared/view/components/patterns/ViewSection.vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useBookmarksStore } from '#app/workbench/view/stores/bookmarks.ts';
import type { UnreadChange } from '#app/znodes/core/unread-changes.ts';
import { useUnreadStore } from '#app/znodes/view/stores/unread.ts';
import UnreadMark from '#app/znodes/view/UnreadMark.vue';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t } = useText();
const { number, shortTime } = useFormat();
const bookmarks = useBookmarksStore();
const unread = useUnreadStore();

/** History then shows all writes since the user last saw the znode, and not only the last one. */
function getComparedVersions({ kind, seen, current }: UnreadChange): ComparedVersions | undefined {
  if (kind === 'aclChanged' || seen === null || current === null) return undefined;
  return { from: seen.mzxid, to: current.mzxid };
}

const rows = computed(() =>
  bookmarks.of(connectionId).favourites.flatMap((path) => {
    const change = unread.get(connectionId, path);
    if (change === null) return [];
    const { kind, atMs } = change;
    const text = t(`overview.favourites.${kind}`, { time: shortTime(atMs, Date.now()) });
    return { path, kind, text, label: bookmarks.getLabel(connectionId, path), compared: getComparedVersions(change) };
  }),
);

function clear(): void {
  for (const { path } of rows.value) unread.dismiss(connectionId, path);
}
</script>

<template>
  <ViewSection v-if="rows.length > 0" :title="t('overview.favourites.title')" :note="number(rows.length)">
    <template #actions>
      <button type="button" class="link" @click="clear">{{ t('overview.favourites.clear') }}</button>
    </template>
    <ul>
      <li v-for="{ path, kind, text, label, compared } in rows" :key="path">
        <button
          type="button"
          class="favourite"
          :title="t('overview.favourites.openHistory')"
          @click="openHistory(connectionId, path, 'versions', compared)"
        >
          <UnreadMark :kind="kind" />
          <bdi v-if="label" class="favourite-label truncate">{{ label }}</bdi>
          <NodeName class="grow" :path="path" />
          <span class="change text-note">{{ text }}</span>
        </button>
      </li>
    </ul>
  </ViewSection>
</template>

<style scoped>
li + li {
  border-top: 1px solid var(--line);
}

.favourite {
  display: flex;
  align-items: center;
  gap: var(--s-2);
  width: 100%;
  min-height: var(--row-list);
  padding: 0 var(--s-3);
  text-align: start;
  outline-offset: -2px;
}

.favourite:hover {
  background: var(--bg-hover);
}

.favourite-label {
  flex: none;
  max-width: 40%;
}

.change {
  flex: none;
}
</style>
