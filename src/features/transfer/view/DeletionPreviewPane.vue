<script setup lang="ts">
/** Previews a deletion. It shows the counts, the affected znodes, and the data of the selected znode. */
import { computed, ref } from 'vue';
import { limitsUndo } from '#core/model/hazards.ts';
import { joinText } from '#app/shared/view/i18n/join-text.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { isJobActive, type TransferAction, type TransferJob } from '#app/jobs/view/stores/jobs.ts';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import Spinner from '#app/shared/view/components/base/Spinner.vue';
import JobItemList from '#app/jobs/view/JobItemList.vue';
import JobConsistencyNotes from '#app/jobs/view/JobConsistencyNotes.vue';
import JobCounts from '#app/jobs/view/JobCounts.vue';
import JobItemDiff from '#app/jobs/view/JobItemDiff.vue';
import JobWarnings from '#app/jobs/view/JobWarnings.vue';
import FilterPreviewNotes from '#app/shared/view/components/patterns/FilterPreviewNotes.vue';
import ListWithDiff from '#app/shared/view/components/patterns/ListWithDiff.vue';
import { getVirtualTablePx } from '#app/shared/view/components/patterns/table-rows.ts';
import HistorySpaceWarning from '#app/history/view/HistorySpaceWarning.vue';

const { job, noArchive } = defineProps<{ job: TransferJob; noArchive: boolean }>();
const { t, count } = useText();
const filter = ref<TransferAction | null>(null);
const selectedPath = ref<string | null>(null);
const isSelectedKept = ref<boolean>(false);
const isBuilding = computed(() => isJobActive(job));
const changeCount = computed(() => job.counts.remove);
const DEFAULT_ACTIONS: readonly TransferAction[] = ['remove', 'leave', 'fail'];
const actions = computed(() => (filter.value === null ? DEFAULT_ACTIONS : [filter.value]));
const skippedCount = computed(() => job.counts.leave + job.counts.fail);
const hasUndoWarning = computed(() => job.warnings?.some(({ kind }) => limitsUndo(kind)) === true);
const undoNote = computed(() => {
  if (noArchive) return t('transfer.preview.notUndoable');
  return t(hasUndoWarning.value ? 'transfer.preview.partlyUndoable' : 'transfer.preview.undoable');
});
const listPx = computed(() => getVirtualTablePx(changeCount.value + skippedCount.value, 'dense'));
</script>

<template>
  <div class="stack gap-3">
    <div v-if="isBuilding" class="making" role="status">
      <Spinner />
      <span>{{ t('transfer.preview.making') }}</span>
      <span class="numeric text-note">{{ count('jobs.preview.scanned', job.nodes) }}</span>
    </div>
    <template v-else>
      <ErrorNote v-if="job.failure" :failure="job.failure" :title="t('jobReview.failed')" />
      <FilterPreviewNotes v-if="job.filterPreview" :preview="job.filterPreview" source="deletion" />
      <JobWarnings :warnings="job.warnings" :denials="job.denials" />
      <HistorySpaceWarning v-if="!noArchive" :bytes="job.undoBytes ?? 0" />
      <JobCounts v-model:filter="filter" :job="job" words="actions" />
      <p v-if="changeCount === 0 && skippedCount === 0 && !job.failure" class="nothing">
        {{ t('transfer.preview.nothing') }}
      </p>
      <template v-else-if="changeCount + skippedCount > 0 || filter !== null">
        <p v-if="!job.failure" :class="noArchive ? 'text-warning' : 'text-note'">
          {{ joinText(t('transfer.preview.takesNow'), undoNote) }}
        </p>
        <ListWithDiff
          class="panes"
          :class="{ split: selectedPath !== null }"
          :style="{ '--list': `${listPx}px` }"
          :list-px="listPx"
          :diff-share="60"
          :hides-diff="selectedPath === null"
        >
          <template #list>
            <JobItemList
              v-model:selected-path="selectedPath"
              choose-first
              class="list"
              :job-id="job.jobId"
              :actions="actions"
              words="actions"
              @select="isSelectedKept = $event.action !== 'remove'"
            />
          </template>
          <template #diff>
            <JobItemDiff
              v-if="selectedPath !== null"
              class="difference"
              :job-id="job.jobId"
              :path="selectedPath"
              :predict="isSelectedKept ? (_source, target) => target : undefined"
              :label-a="t('transfer.preview.now')"
              :label-b="t('transfer.preview.after')"
            />
          </template>
        </ListWithDiff>
        <JobConsistencyNotes :job="job" />
      </template>
    </template>
  </div>
</template>

<style scoped>
.making {
  display: flex;
  align-items: center;
  gap: var(--s-2);
  min-height: 120px;
  justify-content: center;
}

.panes {
  height: min(52vh, 460px);
  border: 1px solid var(--line);
}

/* A short list is only as tall as its rows and its header. */
.panes.split {
  height: min(clamp(370px, 52vh, 460px), var(--list) + 250px);
}

.list,
.difference {
  height: 100%;
}

.nothing {
  padding: var(--s-6) 0;
  color: var(--text-muted);
  text-align: center;
}
</style>
