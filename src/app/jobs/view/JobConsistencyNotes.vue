<script setup lang="ts">
/** Says whether a job's result is a consistent snapshot, which znodes were skipped, and which warnings apply. */
import { computed } from 'vue';
import { getJobWarningMessageParams } from '#core/model/warning-message.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { countUnselected } from './job-display.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { describeConsistency } from './consistency-text.ts';
import { isJobActive, type TransferJob } from './stores/jobs.ts';

const { job } = defineProps<{ job: TransferJob }>();
const { t, tryTranslate, count } = useText();
const { number } = useFormat();
const connections = useConnectionsStore();

const READING_JOB_KINDS: ReadonlySet<string> = new Set(['export', 'write', 'move', 'compare']);
/**
 * The kind of job for which the notes are worded. A concurrent change to the tree has different effects on an export, a
 * comparison and a copy.
 */
const kind = computed(() => (job.work.kind === 'export' || job.work.kind === 'compare' ? job.work.kind : 'copy'));
const zxidRangeText = computed(() =>
  job.zxidBefore === null || job.zxidAfter === null
    ? ''
    : job.zxidBefore === job.zxidAfter
      ? t('jobs.job.zxid', { zxid: formatHexId(job.zxidBefore) })
      : t('jobs.job.zxids', { before: formatHexId(job.zxidBefore), after: formatHexId(job.zxidAfter) }),
);
const hasReadSource = computed(
  () =>
    READING_JOB_KINDS.has(job.work.kind) && !isJobActive(job) && (job.zxidBefore !== null || kind.value === 'compare'),
);
/**
 * Whether the job can detect znodes that were deleted while it ran. That is impossible on ClickHouse Keeper, where
 * deleting a child does not update the parent's pzxid. The result is also false for a closed connection, because its
 * server might be a Keeper.
 */
const canDetectDeletions = computed(() => {
  const { work } = job;
  const sides =
    work.kind === 'compare' ? [work.a, work.b] : [work.kind === 'write' || work.kind === 'move' ? work.from : work];
  return sides.every((side) => {
    if (!('connectionId' in side)) return true;
    const connection = connections.byId.get(side.connectionId);
    return connection !== undefined && connection.product !== 'keeper';
  });
});
/**
 * Whether the job's result shows the tree at a single point in time. For all jobs except comparisons, this requires
 * that the zxids before and after the job are known.
 */
const isConsistent = computed(
  () =>
    hasReadSource.value &&
    canDetectDeletions.value &&
    job.state === 'done' &&
    (zxidRangeText.value !== '' || kind.value === 'compare'),
);
const KNOWN_SKIP_REASONS = [
  'ephemeral',
  'system',
  'unreadable',
  'unselected',
  'vanished',
  'hasChildren',
  'changed',
  'newest',
  'inUse',
  'aclHidden',
  'below',
  'aclNotStated',
  'age',
  'denied',
] as const;
const isKnown = (reason: string): reason is (typeof KNOWN_SKIP_REASONS)[number] =>
  (KNOWN_SKIP_REASONS as readonly string[]).includes(reason);
const skippedText = computed(() =>
  Object.entries({ ...job.leftOut, unselected: countUnselected(job) })
    .filter(([, n]) => n > 0)
    .map(([reason, n]) =>
      isKnown(reason)
        ? count(`jobs.leftOut.${reason}`, n)
        : `${number(n)} (${tryTranslate(`jobs.reasons.${reason}`) ?? reason})`,
    )
    .join('; '),
);
</script>

<template>
  <div
    v-if="
      job.consistency ||
      job.mayMixStates ||
      (hasReadSource && job.changed > 0) ||
      isConsistent ||
      skippedText ||
      job.cautions?.length
    "
    class="text-note"
  >
    <p v-if="job.consistency">
      <strong :class="{ consistent: job.consistency.consistent }">{{ describeConsistency(job.consistency) }}</strong>
      <template v-if="job.consistency.consistent && 'acl' in job.work && job.work.acl"
        ><br />{{ t('jobs.consistency.acls') }}</template
      >
    </p>
    <p v-if="hasReadSource && job.changed > 0">
      <strong>{{ count('jobs.job.changed', job.changed) }}.</strong> {{ t(`jobs.job.changedText.${kind}`) }}
      <span class="mono">{{ zxidRangeText }}</span>
    </p>
    <p v-else-if="job.mayMixStates">
      <strong>{{ t(`jobs.job.changedText.${kind}`) }}</strong>
    </p>
    <p v-else-if="isConsistent && !job.consistency">
      {{ t('jobs.job.consistent') }}
      <span class="mono">{{ zxidRangeText }}</span>
    </p>
    <p v-if="skippedText">{{ t('jobs.job.leftOut', { list: skippedText }) }}</p>
    <p v-for="{ key, paths } in job.cautions?.map(getJobWarningMessageParams)" :key="key">
      <strong>{{ t(`jobs.cautions.${key}`, { paths }) }}</strong>
    </p>
  </div>
</template>

<style scoped>
strong {
  color: var(--warning);
  font-weight: var(--weight-medium);
}

.consistent {
  color: var(--text);
}

.mono {
  display: inline-block;
  font-size: var(--text-xs);
}
</style>
