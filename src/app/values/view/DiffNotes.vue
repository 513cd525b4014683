<script setup lang="ts">
/** Says what the lines of a diff do not show. */
import HiddenSecretsNotice from './HiddenSecretsNotice.vue';
import type { ValueDiffModel } from './use-value-diff.ts';

defineProps<{ diff: ValueDiffModel }>();
</script>

<template>
  <HiddenSecretsNotice :secrets="diff.secrets" :has-changed="diff.hasChangedSecret.value" />
  <p v-if="diff.remark.value" class="text-note">{{ diff.remark.value }}</p>
</template>

<style scoped>
p {
  padding: var(--s-1) var(--s-3);
}
</style>
