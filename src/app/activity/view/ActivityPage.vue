<script setup lang="ts">
/** Shows Activity, or one of its jobs, while no connection is shown. */
import { ArrowLeft } from '@lucide/vue';
import { defineAsyncComponent } from 'vue';
import Button from '../../shared/view/components/base/Button.vue';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useActivityPageStore } from '../../workbench/view/stores/activity-page.ts';

const ActivityView = defineAsyncComponent(() => import('./ActivityView.vue'));
const ActivityItemTab = defineAsyncComponent(() => import('./ActivityItemTab.vue'));

const { t } = useText();
const page = useActivityPageStore();
</script>

<template>
  <div class="activity-page">
    <nav v-if="page.subject !== null" :aria-label="t('view.activity.name')">
      <Button size="small" variant="ghost" :icon="ArrowLeft" @click="page.show(null)">{{
        t('view.activity.show')
      }}</Button>
    </nav>
    <div class="grow">
      <ActivityItemTab v-if="page.subject !== null" :key="page.subject" :subject="page.subject" />
      <ActivityView v-else />
    </div>
  </div>
</template>

<style scoped>
.activity-page {
  display: flex;
  flex-direction: column;
  height: 100%;
  background: var(--bg-sheet);
  container: group / inline-size;
}

nav {
  padding: var(--s-1) var(--s-4);
  border-bottom: 1px solid var(--line);
}
</style>
