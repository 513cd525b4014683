<script setup lang="ts">
/** Compares an earlier state of a subtree with the live one, and restores the checked differences. */
import { computed, onBeforeUnmount, ref, watch } from 'vue';
import type { Evidence } from '#app/history/contract/evidence.ts';
import JobConsistencyNotes from '#app/jobs/view/JobConsistencyNotes.vue';
import JobProgress from '#app/jobs/view/JobProgress.vue';
import JobRateField from '#app/jobs/view/JobRateField.vue';
import JobWarnings from '#app/jobs/view/JobWarnings.vue';
import { useJobsStore, type TransferZnodeResult } from '#app/jobs/view/stores/jobs.ts';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import Checkbox from '#app/shared/view/components/base/Checkbox.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import LoadingIndicator from '#app/shared/view/components/base/LoadingIndicator.vue';
import NoticeBar from '#app/shared/view/components/base/NoticeBar.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { toAbsolutePath } from '#core/model/relative-path.ts';
import type { ComparisonSide } from '../compare-sides.ts';
import CompareResult from '../CompareResult.vue';
import { listChangeAuthors, type ChangeAuthors } from '../stores/changes.ts';
import { useComparison } from '../use-comparison.ts';
import { useDifferences } from '../use-differences.ts';
import { isEarlierChange } from './change-facts.ts';
import { formatChangeTime, listChangeColumns } from './change-text.ts';

const { connectionId, path, sinceMs, evidence } = defineProps<{
  connectionId: string;
  path: string;
  sinceMs: number;
  evidence: Evidence;
}>();
const emit = defineEmits<{ unusable: [kind: 'absent' | 'partial' | 'failed'] }>();
const { t, count } = useText();
const jobs = useJobsStore();
const { job, spec, draft, resultKey, isRunning, isOutdated, failure, run } = useComparison(connectionId, undefined);

const { file, below, zxid } = evidence;
const time = computed(() => formatChangeTime(evidence.atMs));
const label =
  zxid === undefined
    ? { snapshot: t('changesSince.snapshotLabel', { time: formatChangeTime(evidence.atMs) }) }
    : { at: zxid };
const a = { kind: 'file', file, below, ...label } as const;
const b = { kind: 'live', connectionId, path } as const;
const sides = computed((): [ComparisonSide, ComparisonSide] => [
  {
    key: 'a',
    source: a,
    name: time.value,
    badgeId: undefined,
    isLabel: true,
    onlyLabel: t('changesSince.kinds.delete'),
  },
  {
    key: 'b',
    source: b,
    name: t('changesSince.now'),
    badgeId: undefined,
    isLabel: true,
    onlyLabel: t('changesSince.kinds.create'),
  },
]);

const showsEarlier = ref<boolean>(false);
const isEarlier = (item: TransferZnodeResult): boolean => evidence.kind === 'point' && isEarlierChange(item, sinceMs);
const differences = useDifferences(
  () => (isRunning.value ? null : (job.value?.jobId ?? null)),
  () => resultKey.value,
  () => sides.value,
  (item) => !showsEarlier.value && isEarlier(item),
);
const earlierCount = computed(() => differences.loaded.value?.items.filter(isEarlier).length ?? 0);

const { result: authors, failure: authorsFailure, load } = useRequest<ChangeAuthors>({ keepsResult: true });
const past = computed(() => ({
  notes: listChangeColumns(authors.value),
  hint: t('changesSince.selectHint'),
  allClear: t('changesSince.none', { time: time.value }),
  allFolded: t('changesSince.allEarlier', { time: formatChangeTime(sinceMs) }),
}));

// The authors are read after the comparison, so that they include every change that it has found.
watch(
  () => differences.loaded.value?.jobId,
  (jobId) => {
    if (jobId === undefined) return;
    if (differences.target.value === null) differences.chooseTarget('b');
    void load((signal) => listChangeAuthors({ connectionId, path, sinceMs: evidence.atMs }, signal));
  },
);

/** A comparison names its znodes from its own root. */
const warnings = computed(() =>
  job.value?.warnings?.map((each) => ({ ...each, paths: each.paths.map((own) => toAbsolutePath(path, own.slice(1))) })),
);

const problem = computed(() => failure.value ?? job.value?.failure ?? null);
watch(problem, (now) => {
  if (now?.code === 'NoNode' || now?.code === 'NotInFile')
    emit('unusable', evidence.lacksUnreadable ? 'partial' : 'absent');
});

function cancel(): void {
  if (job.value && isRunning.value) jobs.control(job.value.jobId, 'cancel').catch(() => undefined);
}

draft.value = { kind: 'compare', a, b, acl: true, ephemerals: false, listsStats: true };
const starting = run();
onBeforeUnmount(() => void starting.then(cancel));
</script>

<template>
  <ErrorNote v-if="problem" class="note" :failure="problem" :title="t('changesSince.failed')">
    <Button size="small" @click="emit('unusable', 'failed')">{{ t('changesSince.useStats') }}</Button>
  </ErrorNote>
  <LoadingIndicator v-else-if="!job" />
  <div v-else-if="isRunning && !differences.loaded.value" class="stack">
    <JobProgress :job="job" />
    <JobRateField :job="job" />
    <div>
      <Button @click="cancel">{{ t('jobs.job.cancel') }}</Button>
    </div>
  </div>
  <template v-else-if="spec">
    <NoticeBar v-if="isOutdated" class="note" severity="warning" :text="t('compare.outdated')" />
    <template v-if="!isRunning">
      <NoticeBar v-if="job.state !== 'done'" class="note" severity="warning" :text="t('compare.partial')" />
      <JobConsistencyNotes v-if="job.changed > 0" class="note" :job="job" />
      <JobWarnings class="note" :warnings="warnings" />
    </template>
    <ErrorNote v-if="authorsFailure" class="note" :failure="authorsFailure" :title="t('changesSince.authorsFailed')" />
    <CompareResult
      :job="job"
      :spec="spec"
      :sides="sides"
      :differences="differences"
      :is-edited="false"
      :refresh="run"
      :past="past"
    >
      <template #filters>
        <Checkbox
          v-if="earlierCount > 0"
          v-model="showsEarlier"
          :label="count('changesSince.showEarlier', earlierCount, { time: formatChangeTime(sinceMs) })"
        />
      </template>
    </CompareResult>
  </template>
</template>
