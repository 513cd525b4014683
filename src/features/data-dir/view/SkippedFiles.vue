<script setup lang="ts">
/** Lists the files of a data directory that were skipped, each with the reason. */
import { computed, ref } from 'vue';
import { visible } from '../../../core/model/visible-text.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { useAsked } from './store.ts';
import FindingRow from '../../../app/view/components/patterns/FindingRow.vue';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t, count } = useText();

const FIRST_ROWS = 3;
const MORE_ROWS = 100;

const request = useAsked('dataDir.skipped', () => ({ connectionId }));
const skipped = computed(() => request.value ?? []);
const limit = ref<number>(FIRST_ROWS);
</script>

<template>
  <section v-if="skipped.length > 0">
    <h3 class="part-title">{{ count('dataDir.skipped.title', skipped.length) }}</h3>
    <ul>
      <FindingRow
        v-for="{ name, reason, other, confidence } in skipped.slice(0, limit)"
        :key="name"
        :tone="reason === 'conflict' ? 'risky' : 'note'"
        :confidence="confidence"
        :title="t(`dataDir.skipped.reasons.${reason}`, { name: visible(name), other: visible(other) })"
      />
    </ul>
    <button v-if="skipped.length > limit" type="button" class="link" @click="limit += MORE_ROWS">
      {{ count('common.moreRows', skipped.length - limit) }}
    </button>
  </section>
</template>

<style scoped>
section {
  margin-bottom: var(--s-6);
}

ul {
  margin: var(--s-2) 0;
  padding: 0;
}
</style>
