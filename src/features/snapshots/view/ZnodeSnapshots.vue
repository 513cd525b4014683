<script setup lang="ts">
/** The snapshots that cover a znode, folded above its timeline. A row of the timeline restores only one value. */
import { computed } from 'vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { isInSubtree } from '#core/model/znode-path.ts';
import SnapshotTable from './SnapshotTable.vue';
import { useOwnSnapshots, useSnapshotsStore } from './store.ts';

const { connectionId, path } = defineProps<{ connectionId: string; path: string }>();
const { t, count } = useText();
const store = useSnapshotsStore();
const { own, isKnown, failure: checkFailure } = useOwnSnapshots(connectionId);
const covering = computed(() => own.value.filter((snapshot) => isInSubtree(path, snapshot.path)));
const failure = computed(() => store.failure ?? checkFailure.value);
const isUnfolded = computed(() => store.unfoldedPath === path);

function onToggle({ target }: Event): void {
  store.unfoldedPath = (target as HTMLDetailsElement).open ? path : null;
}
</script>

<template>
  <div v-if="failure || covering.length > 0 || (isUnfolded && isKnown)" class="znode-snapshots">
    <ErrorNote v-if="failure" :failure="failure" :title="t('snapshots.listFailed')" />
    <p v-else-if="covering.length === 0" class="text-note">{{ t('snapshots.noneCovers', { path }) }}</p>
    <details v-else :open="isUnfolded" @toggle="onToggle">
      <summary class="text-sm">{{ count('snapshots.covering', covering.length) }}</summary>
      <SnapshotTable :connection-id="connectionId" :snapshots="covering" :path="path" />
    </details>
  </div>
</template>

<style scoped>
.znode-snapshots {
  flex: none;
  max-height: 45%;
  padding: 0 var(--s-6);
  overflow: auto;
  border-bottom: 1px solid var(--line);
  container: page / inline-size;
}

summary {
  width: fit-content;
  line-height: var(--row-roomy);
  cursor: pointer;
}
</style>
