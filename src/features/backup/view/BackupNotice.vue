<script setup lang="ts">
/** A boxed notice with a bold title, followed by the default slot. */
import { CircleAlert, Info, TriangleAlert } from '@lucide/vue';
import type { Severity } from '#core/model/severity.ts';
import Banner from '#app/shared/view/components/base/Banner.vue';

const ICONS = { info: Info, warning: TriangleAlert, error: CircleAlert } as const;

const { title = undefined } = defineProps<{ severity: Severity; title?: string | undefined }>();
</script>

<template>
  <Banner class="notice" :icon="ICONS[severity]" :severity="severity">
    <strong v-if="title">{{ title }}</strong><slot />
    <template #actions><slot name="actions" /></template>
  </Banner>
</template>

<style scoped>
.notice.banner {
  padding-block: 6px;
  border: 1px solid var(--line);
  border-radius: var(--radius-l);
}

strong {
  margin-inline-end: 0.4em;
}
</style>
