<script setup lang="ts">
/** The environment of a connection, in its colour; production is solid red. */
import type { Profile } from '../../../contract/connections.ts';
import { useText } from '../../i18n/use-text.ts';
import Badge from './Badge.vue';

defineProps<{ environment: Profile['environment'] }>();
const { t } = useText();
</script>

<template>
  <Badge :tone="environment">{{ t(`connection.environments.${environment}`) }}</Badge>
</template>
