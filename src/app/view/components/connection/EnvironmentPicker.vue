<script setup lang="ts">
/** Lets the user select the environment of a connection. For production, a hint explains the consequences. */
import type { ConnectionProfile } from '../../../contract/connections.ts';
import { useText } from '../../i18n/use-text.ts';
import SegmentedField from '../base/SegmentedField.vue';

const ENVIRONMENTS = ['production', 'staging', 'development', 'local'] as const;

const model = defineModel<ConnectionProfile['environment']>({ required: true });
const { t } = useText();
</script>

<template>
  <SegmentedField
    v-model="model"
    :class="model"
    :label="t('connection.environment')"
    :hint="model === 'production' ? t('connection.productionHint') : undefined"
    :options="ENVIRONMENTS.map((value) => ({ value, label: t(`connection.environments.${value}`) }))"
  />
</template>

<style scoped>
.production {
  --chosen-ground: var(--env-production-solid);
  --chosen-text: white;
}

.staging {
  --chosen-ground: var(--env-staging-soft);
  --chosen-text: var(--env-staging);
}

.development {
  --chosen-ground: var(--env-development-soft);
  --chosen-text: var(--env-development);
}

.local {
  --chosen-ground: var(--env-local-soft);
}
</style>
