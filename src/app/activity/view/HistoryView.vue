<script setup lang="ts">
/** The History tab of a znode: the recorded operations that affected it, newest first, with their undo. */
import { History as HistoryIcon } from '@lucide/vue';
import { computed, ref } from 'vue';
import { operationAffectsPath } from '../../history/contract/history.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useActivityListStore } from './stores/activity-list.ts';
import EmptyState from '../../shared/view/components/base/EmptyState.vue';
import ErrorNote from '../../shared/view/components/base/ErrorNote.vue';
import LoadingIndicator from '../../shared/view/components/base/LoadingIndicator.vue';
import HistoryOperationDetail from './HistoryOperationDetail.vue';
import HistoryOperationRow from './HistoryOperationRow.vue';
import { isOtherTarget } from '../../connections/contract/target.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';

const MAX_OPERATIONS_SHOWN = 500;

const { of } = defineProps<{ of: { readonly profileId: string; readonly path: string } }>();
const { t } = useText();
const list = useActivityListStore();

const connections = useConnectionsStore();
const target = computed(() => connections.list.find(({ profileId }) => profileId === of.profileId)?.target);

const operations = computed(() =>
  [...list.operations.values()]
    .filter((each) => each.profileId === of.profileId && each.nodes > 0 && operationAffectsPath(each, of.path, false))
    .filter((each) => !isOtherTarget(each.target, target.value))
    .reverse()
    .slice(0, MAX_OPERATIONS_SHOWN),
);
const selectedId = ref<string | null>(null);
const selected = computed(
  () => operations.value.find(({ operationId }) => operationId === selectedId.value) ?? operations.value[0],
);
</script>

<template>
  <ErrorNote v-if="list.failure" class="note" :failure="list.failure" :title="t('history.failed')" />
  <LoadingIndicator v-else-if="!list.isLoaded" />
  <EmptyState
    v-else-if="!selected"
    :icon="HistoryIcon"
    :title="t('history.noneOfNode')"
    :text="t('history.noneText')"
  />
  <div v-else class="history">
    <div class="panes">
      <ul class="list">
        <li v-for="operation in operations" :key="operation.operationId">
          <HistoryOperationRow
            :operation="operation"
            :selected="operation === selected"
            @click="selectedId = operation.operationId"
          />
        </li>
      </ul>
      <HistoryOperationDetail :key="selected.operationId" class="detail" :operation="selected" />
    </div>
  </div>
</template>

<style scoped>
.history {
  height: 100%;
  container: history / inline-size;
}

.panes {
  display: grid;
  grid-template: minmax(0, 1fr) / clamp(200px, 28%, 340px) minmax(0, 1fr);
  height: 100%;
}

.list {
  overflow: auto;
  border-inline-end: 1px solid var(--line);
  background: var(--bg-sunken);
}

.note {
  margin: var(--s-3);
}

.detail {
  min-width: 0;
  min-height: 0;
}

@container history (max-width: 560px) {
  .panes {
    grid-template: fit-content(25%) minmax(0, 1fr) / minmax(0, 1fr);
  }
}
</style>
