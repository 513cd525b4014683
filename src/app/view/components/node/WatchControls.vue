<script setup lang="ts">
/** The controls for a znode's persistent and recursive watches. The one-shot watches are in a collapsible section. */
import { ChevronRight } from '@lucide/vue';
import { CollapsibleContent, CollapsibleRoot, CollapsibleTrigger } from 'reka-ui';
import { computed, ref, watch } from 'vue';
import { useText } from '../../i18n/use-text.ts';
import { useToastsStore } from '../../stores/toasts.ts';
import { WATCH_KINDS, useWatchesStore, type UserWatchKind } from '../../stores/watches.ts';
import WatchRow from './WatchRow.vue';

const PERSISTENT_KINDS = ['persistent', 'recursive'] as const satisfies readonly UserWatchKind[];
const ONE_SHOT_KINDS = WATCH_KINDS.filter((kind) => !(PERSISTENT_KINDS as readonly UserWatchKind[]).includes(kind));

const { connectionId, path } = defineProps<{ connectionId: string; path: string }>();
const { t } = useText();
const watches = useWatchesStore();
const toasts = useToastsStore();
const isExpanded = ref<boolean>(false);
const hasOneShotWatch = computed(() => watches.of(connectionId).some((each) => each.path === path && each.oneShot));

// Expand the section for one-shot watches as soon as this znode has such a watch.
watch(
  hasOneShotWatch,
  (has) => {
    if (has) isExpanded.value = true;
  },
  { immediate: true },
);
watches
  .track(connectionId)
  .catch((thrown: unknown) => toasts.showError(t('node.watch.listFailed'), thrown, connectionId));
</script>

<template>
  <ul>
    <WatchRow v-for="kind in PERSISTENT_KINDS" :key="kind" :connection-id="connectionId" :path="path" :kind="kind" />
  </ul>
  <CollapsibleRoot v-model:open="isExpanded">
    <CollapsibleTrigger class="more"
      ><ChevronRight :size="14" aria-hidden="true" :class="{ open: isExpanded }" />{{
        t('node.watch.more')
      }}</CollapsibleTrigger
    >
    <CollapsibleContent>
      <p class="about">{{ t('word.oneShot') }}</p>
      <ul>
        <WatchRow v-for="kind in ONE_SHOT_KINDS" :key="kind" :connection-id="connectionId" :path="path" :kind="kind" />
      </ul>
    </CollapsibleContent>
  </CollapsibleRoot>
</template>

<style scoped>
.more {
  display: flex;
  align-items: center;
  gap: var(--s-1);
  height: 28px;
  margin-top: var(--s-1);
  border-radius: var(--radius-s);
  color: var(--text-muted);
}

.more:hover {
  color: var(--text);
}

.more .open {
  transform: rotate(90deg);
}

.about {
  padding: 0 var(--s-2) var(--s-1) 18px;
  color: var(--text-muted);
  font-size: var(--text-sm);
}
</style>
