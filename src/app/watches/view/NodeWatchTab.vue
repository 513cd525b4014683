<script setup lang="ts">
/** The Watchers tab of a znode: the user's watches that cover it, and the other clients that watch it. */
import { Plus } from '@lucide/vue';
import { computed, ref } from 'vue';
import { isInSubtree } from '#core/model/znode-path.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import { useWatchesStore } from './stores/watches.ts';
import Button from '../../shared/view/components/base/Button.vue';
import AddWatchDialog from './AddWatchDialog.vue';
import { usePacedWatches } from './use-paced-watches.ts';
import WatchTable from './WatchTable.vue';
import { znodeWatchTabSlot } from '../../znodes/view/extensions.ts';

const { connectionId, path } = defineProps<{ connectionId: string; path: string }>();
const { t } = useText();
const store = useWatchesStore();
const toasts = useToastsStore();

const isAdding = ref<boolean>(false);
const allWatches = usePacedWatches(() => connectionId);
const watches = computed(() =>
  allWatches.value.filter(
    (watch) => watch.path === path || (watch.kind === 'recursive' && isInSubtree(path, watch.path)),
  ),
);

store.track(connectionId).catch((thrown: unknown) => toasts.showError(t('watches.listFailed'), thrown, connectionId));
</script>

<template>
  <div class="watch-tab">
    <section>
      <div class="heading">
        <h3 class="part-title">{{ t('watches.yours') }}</h3>
        <Button size="small" :icon="Plus" @click="isAdding = true">{{ t('watches.add.open') }}</Button>
      </div>
      <WatchTable v-if="watches.length > 0" :connection-id="connectionId" :watches="watches" />
      <p v-else class="muted">{{ t('watches.notWatched') }}</p>
    </section>
    <component
      :is="component"
      v-for="{ key, component } in znodeWatchTabSlot.select({ connectionId, path })"
      :key="`${key} ${path}`"
      :connection-id="connectionId"
      :path="path"
    />
    <AddWatchDialog v-if="isAdding" :connection-id="connectionId" :initial-path="path" @close="isAdding = false" />
  </div>
</template>

<style scoped>
.watch-tab {
  display: flex;
  flex-direction: column;
  gap: var(--s-4);
  height: 100%;
  min-height: 0;
  padding: var(--s-3) var(--s-6) var(--s-4);
  overflow: auto;
}

.heading {
  display: flex;
  align-items: center;
  justify-content: space-between;
  margin-bottom: var(--s-2);
}
</style>
