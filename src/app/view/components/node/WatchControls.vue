<script setup lang="ts">
/** The controls for a znode's persistent and recursive watches. The one-shot watches are in a collapsible section. */
import { ChevronRight } from '@lucide/vue';
import { CollapsibleContent, CollapsibleRoot, CollapsibleTrigger } from 'reka-ui';
import { computed, ref, watch } from 'vue';
import { useText } from '../../i18n/use-text.ts';
import { useToastsStore } from '../../stores/toasts.ts';
import { WATCH_KINDS, useWatchesStore, type WatchKind } from '../../stores/watches.ts';
import WatchRow from './WatchRow.vue';

const FOLLOWING = ['persistent', 'recursive'] as const satisfies readonly WatchKind[];
const ONCE = WATCH_KINDS.filter((kind) => !(FOLLOWING as readonly WatchKind[]).includes(kind));

const { connectionId, path } = defineProps<{ connectionId: string; path: string }>();
const { t } = useText();
const watches = useWatchesStore();
const toasts = useToastsStore();
const more = ref<boolean>(false);
const hasOnce = computed(() => watches.of(connectionId).some((each) => each.path === path && each.oneShot));

// Expand the section if it contains a watch that is set.
watch(
  hasOnce,
  (has) => {
    if (has) more.value = true;
  },
  { immediate: true },
);
watches.track(connectionId).catch((thrown: unknown) => toasts.fail(t('node.watch.listFailed'), thrown, connectionId));
</script>

<template>
  <ul>
    <WatchRow v-for="kind in FOLLOWING" :key="kind" :connection-id="connectionId" :path="path" :kind="kind" />
  </ul>
  <CollapsibleRoot v-model:open="more">
    <CollapsibleTrigger class="more"
      ><ChevronRight :size="14" aria-hidden="true" :class="{ open: more }" />{{
        t('node.watch.more')
      }}</CollapsibleTrigger
    >
    <CollapsibleContent>
      <p class="about">{{ t('word.oneShot') }}</p>
      <ul>
        <WatchRow v-for="kind in ONCE" :key="kind" :connection-id="connectionId" :path="path" :kind="kind" />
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
