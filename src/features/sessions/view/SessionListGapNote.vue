<script setup lang="ts">
/** Explains why a session that no server lists may still be connected. */
import type { IncompleteConnectionListReason } from '../contract.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import FindingRow from '../../../app/view/components/patterns/FindingRow.vue';

defineProps<{ gap: IncompleteConnectionListReason }>();
const { t } = useText();
</script>

<template>
  <ul class="notes">
    <FindingRow tone="note" confidence="unknown" :title="t('sessions.gap.title')" :text="t(`sessions.gap.${gap}`)" />
  </ul>
</template>

<style scoped>
.notes {
  margin-bottom: var(--s-5);
}
</style>
