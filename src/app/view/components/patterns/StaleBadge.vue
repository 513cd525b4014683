<script setup lang="ts">
/** Marks a view whose content may differ from the server. Show it while a subscription's status is `stale`. */
import { useText } from '../../i18n/use-text.ts';
import Badge from '../base/Badge.vue';

const { t } = useText();
</script>

<template>
  <Badge tone="warning" data-stale :title="t('common.staleHint')">{{ t('common.stale') }}</Badge>
</template>
