<script setup lang="ts">
/** Warns that a writable connection uses servers that another saved connection marks as production. */
import { TriangleAlert } from '@lucide/vue';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import Banner from '../../shared/view/components/base/Banner.vue';

const { savedAs } = defineProps<{ savedAs: string }>();
const { t } = useText();
</script>

<template>
  <Banner :icon="TriangleAlert" severity="warning">
    <strong
      >{{ t('workbench.productionAliasTitle', { name: escapeForDisplay(savedAs) }) }}{{ t('common.sentences') }}</strong
    >
    {{ t('workbench.productionAliasText') }}
  </Banner>
</template>
