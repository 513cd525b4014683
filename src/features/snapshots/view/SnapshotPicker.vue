<script setup lang="ts">
/** Lets a review switch to another snapshot that covers the same znode, and save the selected one. */
import { Download } from '@lucide/vue';
import { computed, watch } from 'vue';
import type { ReviewableJobSpec } from '#app/jobs/contract/jobs.ts';
import { useReviewsStore } from '#app/jobs/view/stores/reviews.ts';
import IconButton from '#app/shared/view/components/base/IconButton.vue';
import Select from '#app/shared/view/components/base/Select.vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { toRelativePath } from '#core/model/relative-path.ts';
import { canRestoreAt, findSnapshotOfJob, formatSnapshotLabel, toSnapshotSide } from './snapshot-jobs.ts';
import { useOwnSnapshots, useSnapshotsStore } from './store.ts';
import { useSnapshotActions } from './use-snapshot-actions.ts';

const { subject, work } = defineProps<{ subject: string; work: ReviewableJobSpec }>();
const { t } = useText();
const { shortTime } = useFormat();
const actions = useSnapshotActions();
const reviews = useReviewsStore();
const store = useSnapshotsStore();
const { own } = useOwnSnapshots(work.connectionId);

const current = computed(() => findSnapshotOfJob(store.all, work));
const choices = computed(() =>
  store.all.filter((each) => each === current.value || (own.value.includes(each) && canRestoreAt(each, work.path))),
);

// The review of a deleted snapshot can be neither refreshed nor applied.
watch(current, (now) => now === undefined && reviews.close(subject));

function choose(id: string): void {
  const snapshot = choices.value.find((each) => each.id === id);
  if (snapshot === undefined || snapshot === current.value || work.kind !== 'write') return;
  reviews.update(subject, { ...work, from: toSnapshotSide(snapshot, toRelativePath(snapshot.path, work.path)) });
}
</script>

<template>
  <Select
    class="picker"
    hide-label
    :model-value="current?.id ?? ''"
    :label="t('snapshots.picker')"
    :options="
      choices.map((each) => ({ value: each.id, label: formatSnapshotLabel(each, shortTime(each.atMs, Date.now())) }))
    "
    @update:model-value="choose"
  />
  <IconButton v-if="current" :icon="Download" :label="t('snapshots.actions.save')" @click="actions.save(current)" />
</template>

<style scoped>
.picker {
  min-width: 120px;
  max-width: 300px;
}
</style>
