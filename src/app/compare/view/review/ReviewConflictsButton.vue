<script setup lang="ts">
/** For a job that stopped at a conflict, opens a review of all its differences. */
import { computed } from 'vue';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import type { TransferJob } from '#app/jobs/view/stores/jobs.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useReviewsStore, withAllDifferences } from '#app/jobs/view/stores/reviews.ts';

const { job } = defineProps<{ job: TransferJob }>();
const { t } = useText();
const connections = useConnectionsStore();
const reviews = useReviewsStore();

/** The job to review. It is null if one of its connections has been closed. */
const work = computed(() => {
  const { work: spec } = job;
  if (spec.kind !== 'write' && spec.kind !== 'move') return null;
  const ids = [spec.connectionId, ...(spec.from.kind === 'live' ? [spec.from.connectionId] : [])];
  if (!ids.every((id) => connections.byId.has(id))) return null;
  return spec.reviewed === true ? spec : withAllDifferences(spec);
});
</script>

<template>
  <Button v-if="work" size="small" @click="reviews.open({ work })">{{ t('jobReview.again') }}</Button>
</template>
