<script setup lang="ts">
/** The options for deleting the matches of a search. */
import Checkbox from '#app/shared/view/components/base/Checkbox.vue';
import TextField from '#app/shared/view/components/base/TextField.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { parseKeepNewest, type TransferForm } from './transfer-form.ts';

defineProps<{ path: string }>();
const form = defineModel<TransferForm>({ required: true });
const { t } = useText();
</script>

<template>
  <p class="muted break-anywhere">{{ t('transfer.matches.intro', { path }) }}</p>
  <TextField
    v-model="form.keepNewest"
    class="count"
    :label="t('transfer.matches.keepNewest')"
    :hint="t('transfer.matches.keepNewestHint')"
    :problem="parseKeepNewest(form.keepNewest) === null ? t('transfer.matches.keepNewestInvalid') : undefined"
  />
  <Checkbox v-model="form.ephemerals" :label="t('transfer.matches.ephemerals')" />
</template>

<style scoped>
.count :deep(input) {
  max-width: 160px;
}
</style>
