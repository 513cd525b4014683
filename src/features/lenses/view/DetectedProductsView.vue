<script setup lang="ts">
/**
 * Lists all detected products, such as Kafka, and the user's custom lenses. It also offers a search for products at
 * non-default paths.
 */
import { computed, onMounted, ref } from 'vue';
import type { DetectedProduct } from '../contract.ts';
import { unescapeDisplayText, escapeForDisplay } from '../../../core/model/display-escape.ts';
import { usePathValidator } from '../../../app/view/i18n/use-path-problem.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { parseProductTabId, toProductTabId, useLensesStore } from './store.ts';
import Button from '../../../app/view/components/base/Button.vue';
import TextField from '../../../app/view/components/base/TextField.vue';
import DataTable from '../../../app/view/components/patterns/DataTable.vue';
import FindingRow from '../../../app/view/components/patterns/FindingRow.vue';
import type { TableColumn } from '../../../app/view/components/patterns/table-rows.ts';
import ViewPage from '../../../app/view/components/patterns/ViewPage.vue';
import CheckAllProductsButton from './CheckAllProductsButton.vue';
import { formatProductName, localizeLensText } from './lens-text.ts';
import { useDetectedProductStatus } from './use-product-status.ts';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t, count } = useText();
const lenses = useLensesStore();
const describeStatus = useDetectedProductStatus();
const getPathProblem = usePathValidator();

const state = computed(() => lenses.of(connectionId));
const customLenses = computed(() => state.value.search?.own);
const pathInput = ref<string>('/');
const searchRoot = computed(() => unescapeDisplayText(pathInput.value.trim()).replace(/(.)\/$/, '$1'));
const problem = computed(() => getPathProblem(searchRoot.value) ?? undefined);

const columns = computed<TableColumn<DetectedProduct>[]>(() => [
  { key: 'name', label: t('lenses.product'), width: 'minmax(0, 2fr)', text: formatProductName },
  {
    key: 'root',
    label: t('common.path'),
    width: 'minmax(0, 3fr)',
    mono: true,
    text: ({ root }) => escapeForDisplay(root),
  },
  {
    key: 'seen',
    label: t('lenses.seen'),
    width: 'minmax(0, 4fr)',
    text: (product) => describeStatus(connectionId, product).summary,
  },
  {
    key: 'verdict',
    label: t('lenses.findings'),
    width: 'minmax(190px, 3fr)',
    text: (product) => describeStatus(connectionId, product).verdict,
  },
]);

onMounted(() => void lenses.find(connectionId));
</script>

<template>
  <ViewPage
    :label="t('lenses.view.products.name')"
    :title="state.search ? count('lenses.recognised', state.products.length) : t('lenses.view.products.name')"
    :waiting="!state.search && state.busy"
    :failure="state.failure"
    :failed="t('lenses.livesFailed')"
    :refresh="() => lenses.find(connectionId)"
  >
    <template #tools><CheckAllProductsButton :connection-id="connectionId" /></template>
    <template #about>
      <span v-if="state.search">{{
        count(state.search.below === null ? 'lenses.lookedUsual' : 'lenses.lookedBelow', state.search.requests, {
          path: state.search.below ?? '',
        })
      }}</span>
      <span
        ><button type="button" class="link" @click="lenses.find(connectionId)">
          {{ t('common.readAgain') }}
        </button></span
      >
    </template>
    <DataTable
      v-if="state.products.length > 0"
      :label="t('lenses.view.products.name')"
      :columns="columns"
      :rows="state.products"
      :key-of="toProductTabId"
      :selected="null"
      @update:selected="$event && lenses.show(connectionId, parseProductTabId($event))"
    />
    <ul v-if="state.search?.more">
      <FindingRow tone="note" :title="t('lenses.notEverywhere')" :text="t('lenses.notEverywhereText')" />
    </ul>

    <h3 class="part-title">{{ t('lenses.missing') }}</h3>
    <p>{{ t('lenses.missingText') }}</p>
    <form @submit.prevent="problem || lenses.find(connectionId, searchRoot)">
      <TextField v-model="pathInput" mono hide-label :label="t('lenses.below')" :problem="problem" />
      <Button type="submit" :busy="state.busy" :disabled="problem !== undefined">{{ t('lenses.search') }}</Button>
    </form>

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
          tone="wrong"
          :title="t('lenses.notLoaded', { path: each.file })"
          :text="localizeLensText(each.problem)"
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
