<script setup lang="ts">
/** Says why one side of a key/value table is incomplete, and offers to raise the limit if that would help. */
import { computed } from 'vue';
import type { IncompleteReasons, LimitUnit } from '#core/model/completeness.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import IncompleteNote from '#app/shared/view/components/patterns/IncompleteNote.vue';
import { getConfigReadLimits } from '../core/limits.ts';
import { MAX_CONFIG_ZNODE_READ_LIMIT } from './configuration-state.ts';

const { reasons } = defineProps<{ reasons: IncompleteReasons; path: string }>();
const emit = defineEmits<{ raiseLimit: [] }>();
const { t, count } = useText();
const limit = computed(
  () => reasons.flatMap((each) => (each.kind === 'limit' && each.unit === 'znodes' ? each.max : []))[0],
);
const highest: Partial<Record<LimitUnit, number>> = {
  ...getConfigReadLimits(MAX_CONFIG_ZNODE_READ_LIMIT),
  znodes: MAX_CONFIG_ZNODE_READ_LIMIT,
};
const canRaise = computed(() => reasons.some((each) => each.kind === 'limit' && each.max < (highest[each.unit] ?? 0)));
</script>

<template>
  <IncompleteNote
    :reasons="reasons"
    :text="limit === undefined ? undefined : t('configuration.more', { path })"
    :action="canRaise ? count('configuration.further', MAX_CONFIG_ZNODE_READ_LIMIT) : undefined"
    @action="emit('raiseLimit')"
  />
</template>
