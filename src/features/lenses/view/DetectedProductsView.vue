<script setup lang="ts">
/** Lists all detected applications and the user's custom lenses, and offers to scan other paths. */
import { computed, onMounted, ref } from 'vue';
import { unescapeDisplayText } from '#core/model/display-escape.ts';
import { usePathValidator } from '#app/shared/view/i18n/use-path-validator.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { formatZnodePath } from '#core/values/readable-names.ts';
import { useLensesStore } from './store.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import TextField from '#app/shared/view/components/base/TextField.vue';
import DataTable from '#app/shared/view/components/patterns/DataTable.vue';
import FindingRow from '#app/shared/view/components/patterns/FindingRow.vue';
import type { TableColumn } from '#app/shared/view/components/patterns/table-rows.ts';
import ViewPage from '#app/shared/view/components/patterns/ViewPage.vue';
import ConfidenceBadge from '#app/shared/view/components/patterns/ConfidenceBadge.vue';
import IncompleteNote from '#app/shared/view/components/patterns/IncompleteNote.vue';
import RefreshControl from '#app/shared/view/components/patterns/RefreshControl.vue';
import SlotOutlet from '#app/shared/view/components/base/SlotOutlet.vue';
import { openDetectedApplication, useDetectedApplications } from './detected-applications.ts';
import { missingApplicationSlot, type DetectedApplication } from './extensions.ts';
import ScanApplicationsButton from './ScanApplicationsButton.vue';
import { isViewer } from '#app/shared/view/base/viewer.ts';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t, count, translateBackend } = useText();
const lenses = useLensesStore();
const applications = useDetectedApplications(() => connectionId, true);
const getPathProblem = usePathValidator();

const state = computed(() => lenses.of(connectionId));
const customLenses = computed(() => (isViewer() ? undefined : state.value.search?.own));
const title = computed(() => {
  const { search } = state.value;
  if (search === null) return t('lenses.reading');
  if (applications.value.length > 0) return count('lenses.recognised', applications.value.length);
  return t(search.incomplete.length > 0 ? 'lenses.noneInScanned' : 'lenses.noneRecognised');
});
const pathInput = ref<string>('/');
const searchRoot = computed(() => unescapeDisplayText(pathInput.value.trim()).replace(/(.)\/$/, '$1'));
const problem = computed(() => getPathProblem(searchRoot.value) ?? undefined);

const columns = computed<TableColumn<DetectedApplication>[]>(() => [
  { key: 'name', label: t('lenses.product'), text: ({ name }) => name },
  {
    key: 'root',
    label: t('common.path'),
    mono: true,
    text: ({ paths }) => paths.map(formatZnodePath).join(', '),
  },
  {
    key: 'seen',
    spare: true,
    label: t('lenses.seen'),
    text: ({ summary }) => summary,
  },
  {
    key: 'verdict',
    label: t('lenses.findings'),
    text: ({ status }) => status,
  },
]);

function open(id: string | null): void {
  const application = applications.value.find((each) => each.id === id);
  if (application !== undefined) openDetectedApplication(connectionId, application);
}

onMounted(() => void lenses.find(connectionId));
</script>

<template>
  <ViewPage
    :label="t('lenses.view.products.name')"
    :title="title"
    :waiting="!state.search && state.busy"
    :failure="state.failure"
    :failed="t('lenses.livesFailed')"
    :refresh="() => lenses.find(connectionId)"
  >
    <template #tools>
      <RefreshControl
        :at-ms="state.search?.atMs"
        :requests="state.search?.requests"
        @refresh="lenses.find(connectionId)"
      />
      <ScanApplicationsButton :connection-id="connectionId" />
    </template>
    <template #about>
      <span v-if="state.search">{{
        state.search.below === null
          ? t('lenses.scannedCommonPaths')
          : t('lenses.scannedSubtree', { path: state.search.below })
      }}</span>
    </template>
    <DataTable
      v-if="applications.length > 0"
      table-id="applications"
      :label="t('lenses.view.products.name')"
      :columns="columns"
      :rows="applications"
      :key-of="({ id }) => id"
      :selected="null"
      @update:selected="open"
    >
      <template #name="{ row }">{{ row.name }}<ConfidenceBadge :confidence="row.confidence" /></template>
    </DataTable>
    <IncompleteNote :reasons="state.search?.incomplete ?? []" :text="t('lenses.notEverywhereText')" />

    <h3 class="part-title">{{ t('lenses.missing') }}</h3>
    <p>{{ t('lenses.missingText') }}</p>
    <form @submit.prevent="problem || lenses.find(connectionId, searchRoot)">
      <TextField v-model="pathInput" mono hide-label :label="t('lenses.below')" :problem="problem" />
      <Button type="submit" :busy="state.busy" :disabled="problem !== undefined">{{ t('lenses.search') }}</Button>
    </form>
    <SlotOutlet :of="missingApplicationSlot" :props="{ connectionId }" />

    <template v-if="customLenses">
      <h3 class="part-title">{{ t('lenses.own') }}</h3>
      <p class="selectable">{{ t('lenses.ownText', { path: customLenses.folder }) }}</p>
      <p v-if="customLenses.names.length > 0">
        {{ t('lenses.loaded', { names: customLenses.names.join(t('common.list')) }) }}
      </p>
      <ul>
        <FindingRow
          v-for="each in customLenses.problems"
          :key="each.file"
          severity="error"
          :title="t('lenses.notLoaded', { path: each.file })"
          :text="translateBackend(each.problemKeyed ?? each.problem)"
        />
      </ul>
    </template>
  </ViewPage>
</template>

<style scoped>
h3 {
  margin: var(--s-6) 0 var(--s-1);
}

p {
  margin-bottom: var(--s-2);
}

form {
  display: grid;
  grid-template-columns: minmax(0, 320px) max-content;
  gap: var(--s-2);
}
</style>
