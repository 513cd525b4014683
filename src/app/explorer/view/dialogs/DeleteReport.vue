<script setup lang="ts">
/** Shows how many znodes were deleted, and which were skipped and why. */
import { computed } from 'vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { ZnodeDeletionReport } from '#app/jobs/view/stores/node-jobs.ts';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import { describeFailure } from '#app/shared/view/components/base/failure-text.ts';
import NodeName from '#app/shared/view/components/base/NodeName.vue';
import JobWarnings from '#app/jobs/view/JobWarnings.vue';

const { report } = defineProps<{ report: ZnodeDeletionReport }>();
const { t, count } = useText();
const { number } = useFormat();
const skippedCount = computed(() => report.leftCount ?? report.left.length);
const denials = computed(() => report.left.flatMap(({ failure }) => failure.denial?.text ?? []));
</script>

<template>
  <div class="report" role="status">
    <p class="done">{{ count('node.delete.done', report.deleted) }}</p>
    <p v-if="report.cancelled">{{ t('node.delete.cancelled') }}</p>
    <p v-if="report.untouched">{{ count('node.delete.untouched', report.untouched) }}</p>
    <p v-if="report.alreadyGone">{{ count('selection.delete.alreadyGone', report.alreadyGone) }}</p>
    <template v-if="report.unconfirmed">
      <p>{{ count('selection.delete.unconfirmed', report.unconfirmed.length) }}</p>
      <ul tabindex="0">
        <li v-for="path in report.unconfirmed" :key="path"><NodeName :path="path" full /></li>
      </ul>
    </template>
    <ErrorNote v-if="report.stopped" :failure="report.stopped" :title="t('node.delete.stopped')" />
    <template v-if="skippedCount > 0">
      <p>{{ count('node.delete.left', skippedCount) }}</p>
      <ul tabindex="0">
        <li v-for="row in report.left" :key="row.path">
          <NodeName :path="row.path" full />
          <span class="text-note">{{ describeFailure(row.failure).join(t('common.colon')) }}</span>
        </li>
      </ul>
      <p v-if="skippedCount > report.left.length">
        {{ t('common.andMore', { n: number(skippedCount - report.left.length) }) }}
      </p>
      <JobWarnings :denials="denials" />
    </template>
  </div>
</template>

<style scoped>
.report {
  display: flex;
  flex-direction: column;
  gap: var(--s-1);
  margin-bottom: var(--s-2);
}

.done {
  font-weight: var(--weight-medium);
}

ul {
  max-height: 200px;
  padding: var(--s-1) var(--s-2);
  overflow: auto;
  border: 1px solid var(--line);
  border-radius: var(--radius-m);
}

li {
  display: flex;
  flex-wrap: wrap;
  gap: 0 var(--s-3);
  padding: 2px 0;
  overflow-wrap: anywhere;
}
</style>
