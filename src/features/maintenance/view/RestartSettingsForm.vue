<script setup lang="ts">
/** The fields with which the user starts or resumes a rolling restart. */
import { computed } from 'vue';
import Checkbox from '#app/shared/view/components/base/Checkbox.vue';
import SegmentedField from '#app/shared/view/components/base/SegmentedField.vue';
import TextField from '#app/shared/view/components/base/TextField.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { isInRange, SETTLE_SECONDS, TIMEOUT_MINUTES, type RestartForm } from './use-restart-form.ts';

const EXAMPLE_COMMAND = 'ssh {host} sudo systemctl restart zookeeper';
const PLACEHOLDERS = '{host} {port} {id} {pod}';

const { isLocal } = defineProps<{ isLocal: boolean }>();
const form = defineModel<RestartForm>({ required: true });
const { t } = useText();
const methods = computed(() =>
  (['local', 'command', 'manual'] as const)
    .filter((value) => value !== 'local' || isLocal || form.value.method === value)
    .map((value) => ({ value, label: t(`maintenance.settings.methods.${value}`) })),
);
const describeProblem = (text: string, range: typeof TIMEOUT_MINUTES): string | undefined =>
  isInRange(text, range) ? undefined : t('maintenance.settings.badNumber', range);
</script>

<template>
  <div class="stack gap-3">
    <SegmentedField
      v-model="form.method"
      :label="t('maintenance.settings.method')"
      :options="methods"
      :hint="t(`maintenance.settings.methodHints.${form.method}`)"
    />
    <TextField
      v-if="form.method === 'command'"
      v-model="form.command"
      mono
      :rows="3"
      :label="t('maintenance.settings.command')"
      :placeholder="EXAMPLE_COMMAND"
      :hint="t('maintenance.settings.commandHint', { placeholders: PLACEHOLDERS })"
    />
    <TextField
      v-model="form.timeoutMinutes"
      :label="t('maintenance.settings.timeout')"
      :problem="describeProblem(form.timeoutMinutes, TIMEOUT_MINUTES)"
    />
    <TextField
      v-model="form.settleSeconds"
      :label="t('maintenance.settings.settle')"
      :problem="describeProblem(form.settleSeconds, SETTLE_SECONDS)"
    />
    <Checkbox v-model="form.confirmLeader" :label="t('maintenance.settings.confirmLeader')" />
    <Checkbox v-model="form.skipOfflineObservers" :label="t('maintenance.settings.skipOfflineObservers')" />
    <slot />
  </div>
</template>
