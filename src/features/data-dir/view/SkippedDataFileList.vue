<script setup lang="ts">
/** Lists the files of a data directory that were skipped, each with the reason. */
import { computed, ref } from 'vue';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useDataDirQuery } from './store.ts';
import FindingRow from '#app/shared/view/components/patterns/FindingRow.vue';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t, count } = useText();

const INITIAL_ROW_COUNT = 3;
const ROW_COUNT_STEP = 100;

const request = useDataDirQuery('dataDir.skipped', () => ({ connectionId }));
const skipped = computed(() => request.value ?? []);
const limit = ref<number>(INITIAL_ROW_COUNT);
</script>

<template>
  <section v-if="skipped.length > 0">
    <h3 class="part-title">{{ count('dataDir.skipped.title', skipped.length) }}</h3>
    <ul>
      <FindingRow
        v-for="{ name, reason, other, confidence } in skipped.slice(0, limit)"
        :key="name"
        :severity="reason === 'conflict' ? 'warning' : 'info'"
        :confidence="confidence"
        :title="
          t(`dataDir.skipped.reasons.${reason}`, { name: escapeForDisplay(name), other: escapeForDisplay(other) })
        "
      />
    </ul>
    <button v-if="skipped.length > limit" type="button" class="link" @click="limit += ROW_COUNT_STEP">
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
}
</style>
