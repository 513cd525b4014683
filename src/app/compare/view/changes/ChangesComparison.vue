<script setup lang="ts">
/** Compares an earlier state of a subtree with the live one, and restores the checked differences. */
import { computed, watch } from 'vue';
import type { Evidence } from '#app/history/contract/evidence.ts';
import JobConsistencyNotes from '#app/jobs/view/JobConsistencyNotes.vue';
import JobProgress from '#app/jobs/view/JobProgress.vue';
import JobRateField from '#app/jobs/view/JobRateField.vue';
import JobWarnings from '#app/jobs/view/JobWarnings.vue';
import Button from '#app/shared/view/components/base/Button.vue';
import Checkbox from '#app/shared/view/components/base/Checkbox.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import LoadingIndicator from '#app/shared/view/components/base/LoadingIndicator.vue';
import NoticeBar from '#app/shared/view/components/base/NoticeBar.vue';
import Spinner from '#app/shared/view/components/base/Spinner.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { toAbsolutePath } from '#core/model/relative-path.ts';
import CompareResult from '../CompareResult.vue';
import { describePastResult, explainRow, formatChangeTime, hasOnlyLostChildren } from './change-text.ts';
import { openHistory } from './open-history.ts';
import { useSubtreeChanges } from './use-subtree-changes.ts';

const question = defineProps<{
  connectionId: string;
  path: string;
  sinceMs: number;
  evidence: Evidence;
}>();
const emit = defineEmits<{ unusable: [kind: 'absent' | 'partial' | 'failed']; addSource: [] }>();
const { t, count } = useText();
const { job, spec, sides, differences, isRunning, isOutdated, failure, run, cancel, ...answer } =
  useSubtreeChanges(question);
const { further, furtherFailure, showsEarlier, earlierCount } = answer;
const past = computed(() =>
  describePastResult(question, further.value, differences.list.znodes.value, earlierCount.value > 0),
);

/** A comparison names its znodes from its own root. */
const warnings = computed(() =>
  job.value?.warnings?.map((each) => ({
    ...each,
    paths: each.paths.map((own) => toAbsolutePath(question.path, own.slice(1))),
  })),
);

const problem = computed(() => failure.value ?? job.value?.failure ?? null);
watch(problem, (now) => {
  const { evidence } = question;
  if (now?.code === 'NoNode' || now?.code === 'NotInFile')
    emit('unusable', evidence.lacksUnreadable || evidence.omits.includes('znodes') ? 'partial' : 'absent');
});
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
    <ErrorNote v-if="furtherFailure" class="note" :failure="furtherFailure" :title="t('changesSince.authorsFailed')" />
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
        <span v-if="isRunning" class="hstack text-note">
          <Spinner />
          <span class="numeric">{{ count('changesSince.live.progress', job.nodes) }}</span>
          <Button size="small" variant="ghost" @click="cancel">{{ t('jobs.job.cancel') }}</Button>
        </span>
      </template>
      <template #row-note="{ row }">
        <NoticeBar v-if="explainRow(row, evidence)" :text="explainRow(row, evidence) ?? ''">
          <Button
            v-if="!hasOnlyLostChildren(row)"
            size="small"
            @click="openHistory(connectionId, toAbsolutePath(path, row.path), 'versions')"
            >{{ t('changesSince.showVersions') }}</Button
          >
          <Button v-else-if="evidence.kind !== 'logs'" size="small" @click="emit('addSource')">{{
            t('changesSince.addSource')
          }}</Button>
        </NoticeBar>
      </template>
    </CompareResult>
  </template>
</template>
