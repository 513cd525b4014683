<script setup lang="ts">
/** Warns in a review if the snapshot is of another ensemble, may be outdated, or lacks unreadable znodes. */
import { computed, onWatcherCleanup, ref, watchEffect } from 'vue';
import { formatTarget } from '#app/connections/contract/target.ts';
import { heldReviews } from '#app/compare/view/review/extensions.ts';
import type { ReviewableJobSpec } from '#app/jobs/contract/jobs.ts';
import Checkbox from '#app/shared/view/components/base/Checkbox.vue';
import { translateDefaultLocalName } from '#app/shared/view/i18n/default-local-names.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import NoticeBar from '#app/shared/view/components/base/NoticeBar.vue';
import { findSnapshotOfJob } from './snapshot-jobs.ts';
import { useOwnSnapshots, useSnapshotsStore } from './store.ts';

const { subject, work, uncomparedRows } = defineProps<{
  subject: string;
  work: ReviewableJobSpec;
  uncomparedRows: number | null;
}>();
const { t, count } = useText();
const store = useSnapshotsStore();
const { candidates, own, isKnown, failure } = useOwnSnapshots(work.connectionId);
const snapshot = computed(() => findSnapshotOfJob(store.all, work));
const confirmedId = ref<string | null>(null);
const isOwn = computed(() => own.value.some((each) => each === snapshot.value));
/** A snapshot from this address looks like the user's own, so it is applied only with evidence or a confirmation. */
const needsConfirmation = computed(() => !isOwn.value && candidates.value.some((each) => each === snapshot.value));
const unreadable = computed(() => snapshot.value?.content?.unreadable ?? 0);
/** An unreadable znode has a row in the review, unless it was deleted after the snapshot or is in another subtree. */
const hasUnlistedGaps = computed(() => uncomparedRows !== null && uncomparedRows < unreadable.value);

watchEffect(() => {
  if (!needsConfirmation.value || confirmedId.value === snapshot.value?.id) return;
  heldReviews.add(subject);
  onWatcherCleanup(() => heldReviews.delete(subject));
});
</script>

<template>
  <template v-if="snapshot">
    <NoticeBar
      v-if="!isOwn && (isKnown || failure)"
      severity="warning"
      :text="
        t(needsConfirmation ? 'snapshots.unconfirmed' : 'snapshots.otherEnsemble', {
          name: translateDefaultLocalName(snapshot.connectionName),
          target: formatTarget(snapshot.target),
        })
      "
    >
      <Checkbox
        v-if="needsConfirmation"
        :model-value="confirmedId === snapshot.id"
        :label="t('snapshots.confirmTarget')"
        @update:model-value="confirmedId = $event ? snapshot.id : null"
      />
    </NoticeBar>
    <NoticeBar v-if="snapshot.content?.mayBeOutdated" severity="warning" :text="t('snapshots.mayBeOutdated')" />
    <NoticeBar v-if="hasUnlistedGaps" severity="warning" :text="count('snapshots.unreadable', unreadable)" />
  </template>
</template>
