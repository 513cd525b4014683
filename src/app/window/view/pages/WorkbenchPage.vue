<script setup lang="ts">
/**
 * The page for the open connections. The sidebar and the bottom panel show the connection of the
 * focused editor group.
 */
import { useWindowSize } from '@vueuse/core';
import { computed, provide, ref, useTemplateRef, watch } from 'vue';
import type { ConnectionState } from '#app/connections/contract/connections.ts';
import Splitter from '#app/shared/view/components/base/Splitter.vue';
import BottomPanel from '../BottomPanel.vue';
import EditorArea from '../EditorArea.vue';
import { PANEL_AUTOFOCUS_KEY } from '#app/workbench/view/panel-actions.ts';
import WorkbenchSidebar from '../WorkbenchSidebar.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useDetailPanesStore } from '#app/shared/view/stores/detail-panes.ts';
import { choosePanelShare, chooseTreeWidth, TREE_WIDTH_LIMITS_PX } from '#app/workbench/view/stores/layout.ts';
import { useWorkbenchStore, type ConnectionWorkspace } from '#app/workbench/view/stores/workbench.ts';
import ViewRail from '../ViewRail.vue';
import { useCachedConnectionIds } from '../use-cached-connection-ids.ts';

const { t } = useText();
const workbench = useWorkbenchStore();
const main = useTemplateRef<HTMLElement>('main');
const cachedIds = useCachedConnectionIds(() => workbench.shownId);

// Both values are retained while the start page is shown, so that the cached components below stay alive.
const connection = computed<ConnectionState | undefined>((previous) => workbench.shown ?? previous);
const workspace = computed<ConnectionWorkspace | undefined>(
  (previous) => workbench.getWorkspace(workbench.shownId ?? '') ?? previous,
);
/** Only a live ensemble has a session for the bottom panel to show. */
const isPanelOpen = computed(() => connection.value?.source === undefined && workspace.value?.panelOpen === true);

const { width: windowPx } = useWindowSize();
const detailPanes = useDetailPanesStore();
const treePx = computed(
  () => workspace.value?.treePx ?? chooseTreeWidth(windowPx.value, workbench.rightId !== null || detailPanes.count > 0),
);

const panelAutofocus = ref<boolean>(true);
provide(PANEL_AUTOFOCUS_KEY, panelAutofocus);
watch([() => workbench.shownId, () => workspace.value?.panel, isPanelOpen], ([id], [previousId]) => {
  panelAutofocus.value = id === previousId;
});

// Collapsing or expanding the panel replaces its element, so the keyboard focus must be moved to the new one.
let hadPanelFocus = false;
watch(isPanelOpen, () => (hadPanelFocus = document.activeElement?.closest('.panel-area') != null), { flush: 'sync' });
watch(
  isPanelOpen,
  () => {
    if (hadPanelFocus && document.activeElement === document.body)
      main.value?.querySelector<HTMLElement>('.panel-area [role="tab"][tabindex="0"]')?.focus();
  },
  { flush: 'post' },
);
</script>

<template>
  <div v-if="connection && workspace" class="workbench">
    <div class="fill columns">
      <KeepAlive v-for="id in cachedIds" :key="id">
        <ViewRail v-if="workbench.shownId === id" :connection="connection" />
      </KeepAlive>
      <Splitter
        :model-value="treePx"
        class="grow"
        direction="horizontal"
        unit="px"
        :hides-first="workspace.isTreeHidden"
        :label="t('workbench.resize.sidebar')"
        :min="TREE_WIDTH_LIMITS_PX.min"
        :max="TREE_WIDTH_LIMITS_PX.max"
        @choose="workspace.treePx = $event"
      >
        <template #first>
          <KeepAlive v-for="id in cachedIds" :key="id">
            <WorkbenchSidebar v-if="workbench.shownId === id" :connection="connection" />
          </KeepAlive>
        </template>
        <template #second>
          <div ref="main" class="workbench">
            <Splitter
              :model-value="workspace.panelShare ?? choosePanelShare(workspace.panel)"
              class="fill"
              direction="vertical"
              of="second"
              :label="t('workbench.resize.panel')"
              :min="12"
              :max="80"
              :single="!isPanelOpen"
              @choose="workspace.panelShare = $event"
            >
              <template #first><EditorArea v-model:right-share="workspace.rightShare" /></template>
              <template #second>
                <BottomPanel
                  v-if="workbench.shown"
                  :key="connection.connectionId"
                  :connection-id="connection.connectionId"
                />
              </template>
            </Splitter>
            <BottomPanel v-if="!connection.source && !isPanelOpen" :connection-id="connection.connectionId" collapsed />
          </div>
        </template>
      </Splitter>
    </div>
  </div>
</template>

<style scoped>
.workbench {
  display: flex;
  flex-direction: column;
  height: 100%;
}

.workbench > .fill {
  flex: 1;
  height: auto;
  min-height: 0;
}

.columns {
  display: flex;
}
</style>
