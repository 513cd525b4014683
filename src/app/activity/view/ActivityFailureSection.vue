<script setup lang="ts">
/** The part of the Activity detail pane that names the znodes for which a change has failed. */
import type { OperationOutcome } from '../../history/contract/history.ts';
import { useZnodeJobResultFormatter } from '../../jobs/view/use-znode-job-result-formatter.ts';
import NodeName from '../../shared/view/components/base/NodeName.vue';
import DetailSection from '../../shared/view/components/patterns/DetailSection.vue';
import { useText } from '../../shared/view/i18n/use-text.ts';

defineProps<{ failures: NonNullable<OperationOutcome['failures']> }>();
const { t, count } = useText();
const formatResult = useZnodeJobResultFormatter();

const describeReason = (reason: string | null): string =>
  formatResult({ action: 'fail', differences: [], reason, message: null });
</script>

<template>
  <DetailSection :title="t('activity.failedZnodes')">
    <ul class="stack gap-2">
      <li v-for="({ path, reason }, at) in failures.first" :key="at">
        <NodeName :path="path" full class="selectable" />
        <p class="muted">{{ describeReason(reason) }}</p>
      </li>
    </ul>
    <p v-if="failures.total > failures.first.length" class="muted">
      {{ count('activity.more', failures.total - failures.first.length) }}
    </p>
  </DetailSection>
</template>
