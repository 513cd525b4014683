<script setup lang="ts">
/**
 * Lists all detected applications and the user's custom lenses, and offers a search for applications at non-default
 * paths.
 */
import { computed, onMounted, ref } from 'vue';
import type { Product } from '../contract.ts';
import { readVisible, visible } from '../../../core/model/visible-text.ts';
import { usePathProblem } from '../../../app/view/i18n/use-path-problem.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { placeOf, subjectOf, useLensesStore } from './store.ts';
import Button from '../../../app/view/components/base/Button.vue';
import TextField from '../../../app/view/components/base/TextField.vue';
import DataTable from '../../../app/view/components/patterns/DataTable.vue';
import FindingRow from '../../../app/view/components/patterns/FindingRow.vue';
import type { Column } from '../../../app/view/components/patterns/table-rows.ts';
import ViewPage from '../../../app/view/components/patterns/ViewPage.vue';
import CheckAll from './CheckAll.vue';
import { productName, worded } from './lens-text.ts';
import { useProductStatus } from './use-product-status.ts';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t, count } = useText();
const lenses = useLensesStore();
const describeStatus = useProductStatus();
const problemOf = usePathProblem();

const found = computed(() => lenses.of(connectionId));
const own = computed(() => found.value.search?.own);
const typed = ref<string>('/');
const below = computed(() => readVisible(typed.value.trim()).replace(/(.)\/$/, '$1'));
const problem = computed(() => problemOf(below.value) ?? undefined);

const columns = computed<Column<Product>[]>(() => [
  { key: 'name', label: t('lenses.product'), width: 'minmax(0, 2fr)', text: productName },
  { key: 'root', label: t('common.path'), width: 'minmax(0, 3fr)', mono: true, text: ({ root }) => visible(root) },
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
    :title="found.search ? count('lenses.recognised', found.products.length) : t('lenses.view.products.name')"
    :waiting="!found.search && found.busy"
    :failure="found.failure"
    :failed="t('lenses.livesFailed')"
    :refresh="() => lenses.find(connectionId)"
  >
    <template #tools><CheckAll :connection-id="connectionId" /></template>
    <template #about>
      <span v-if="found.search">{{
        count(found.search.below === null ? 'lenses.lookedUsual' : 'lenses.lookedBelow', found.search.requests, {
          path: found.search.below ?? '',
        })
      }}</span>
      <span
        ><button type="button" class="link" @click="lenses.find(connectionId)">
          {{ t('common.readAgain') }}
        </button></span
      >
    </template>
    <DataTable
      v-if="found.products.length > 0"
      :label="t('lenses.view.products.name')"
      :columns="columns"
      :rows="found.products"
      :key-of="subjectOf"
      :selected="null"
      @update:selected="$event && lenses.show(connectionId, placeOf($event))"
    />
    <ul v-if="found.search?.more">
      <FindingRow tone="note" :title="t('lenses.notEverywhere')" :text="t('lenses.notEverywhereText')" />
    </ul>

    <h3 class="part-title">{{ t('lenses.missing') }}</h3>
    <p>{{ t('lenses.missingText') }}</p>
    <form @submit.prevent="problem || lenses.find(connectionId, below)">
      <TextField v-model="typed" mono hide-label :label="t('lenses.below')" :problem="problem" />
      <Button type="submit" :busy="found.busy" :disabled="problem !== undefined">{{ t('lenses.search') }}</Button>
    </form>

    <template v-if="own">
      <h3 class="part-title">{{ t('lenses.own') }}</h3>
      <p class="selectable">{{ t('lenses.ownText', { path: own.folder }) }}</p>
      <p v-if="own.names.length > 0">{{ t('lenses.loaded', { names: own.names.join(t('common.list')) }) }}</p>
      <ul>
        <FindingRow
          v-for="each in own.problems"
          :key="each.file"
          tone="wrong"
          :title="t('lenses.notLoaded', { path: each.file })"
          :text="worded(each.problem)"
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
