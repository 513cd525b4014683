<script setup lang="ts">
/**
 * Replaces the tab `configuration` with the key/value table that was shown last. Saved layouts can contain this tab.
 * If no subtree is known, it offers the detected ones.
 */
import Button from '#app/shared/view/components/base/Button.vue';
import EmptyState from '#app/shared/view/components/base/EmptyState.vue';
import { runWhileOnScreen } from '#app/shared/view/components/base/use-is-on-screen.ts';
import ViewPage from '#app/shared/view/components/patterns/ViewPage.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { formatZnodePath } from '#core/values/readable-names.ts';
import { useConfigurationStore } from './store.ts';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t } = useText();
const store = useConfigurationStore();
const workbench = useWorkbenchStore();

function redirect(path: string | null): void {
  if (path === null) return;
  store.show(connectionId, path);
  workbench.closeTab(connectionId, 'configuration');
}

runWhileOnScreen(
  () => redirect(store.getInitialRoot(connectionId)),
  () => undefined,
);
</script>

<template>
  <ViewPage :label="t('configuration.view.configuration.name')">
    <EmptyState compact drawing="empty" :text="t('configuration.none')">
      <Button v-for="path in store.getConfigRoots(connectionId)" :key="path" size="small" @click="redirect(path)">
        {{ formatZnodePath(path) }}
      </Button>
    </EmptyState>
  </ViewPage>
</template>
