<script setup lang="ts">
/** The Children tab. It shows the list of children, or a mode that a feature has added, such as the key/value table. */
import { computed } from 'vue';
import { isEphemeralStat } from '#core/model/stat.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useDialogsStore } from '../../shared/view/stores/dialogs.ts';
import { getServerValue, type NodeEditorState } from '../../znodes/view/stores/node.ts';
import Button from '../../shared/view/components/base/Button.vue';
import EmptyState from '../../shared/view/components/base/EmptyState.vue';
import { useCommandHandler } from '../../shared/view/components/base/use-command-handler.ts';
import SegmentedSwitch from '../../shared/view/components/base/SegmentedSwitch.vue';
import ChildrenTab from './ChildrenTab.vue';
import { childrenModeExtensions } from '../../znodes/view/extensions.ts';
import NodeTabToolbar from '../../znodes/view/NodeTabToolbar.vue';
import type { ZnodeEditRestrictions } from '../../znodes/view/use-znode-edit-restrictions.ts';

const { doc } = defineProps<{
  doc: NodeEditorState;
  access: ZnodeEditRestrictions;
  /** A counter that increases whenever the user requests a refresh. */
  refreshed: number;
}>();
const mode = defineModel<string>('mode', { required: true });
const { t } = useText();
const dialogs = useDialogsStore();

const stat = computed(() => getServerValue(doc)?.stat);
const options = computed(() => [
  { value: 'list', label: t('node.children.list') },
  ...childrenModeExtensions.items.map(({ id, label }) => ({ value: id, label: t(label) })),
]);
const addedMode = computed(() => childrenModeExtensions.items.find(({ id }) => id === mode.value));

function switchMode(): void {
  const modes = options.value.map(({ value }) => value);
  mode.value = modes[(modes.indexOf(mode.value) + 1) % modes.length] ?? mode.value;
}

useCommandHandler('switchChildrenMode', switchMode, () => options.value.length > 1);
</script>

<template>
  <div class="children-modes">
    <NodeTabToolbar>
      <SegmentedSwitch
        v-if="options.length > 1"
        v-model="mode"
        :label="t('node.children.mode')"
        :options="options"
        data-command="switchChildrenMode"
      />
    </NodeTabToolbar>
    <component
      :is="addedMode.component"
      v-if="addedMode"
      :connection-id="doc.connectionId"
      :path="doc.path"
      :refreshed="refreshed"
    />
    <EmptyState v-else-if="doc.gone || stat?.numChildren === 0" drawing="empty" :title="t('tree.empty')">
      <Button
        v-if="access.canEdit && !doc.gone && stat && !isEphemeralStat(stat)"
        @click="dialogs.open({ kind: 'createNode', connectionId: doc.connectionId, parent: doc.path })"
      >
        {{ t('tree.menu.createChild') }}
      </Button>
    </EmptyState>
    <!-- An empty list stays mounted, so that it keeps its watch, filter and order. -->
    <ChildrenTab
      v-if="!addedMode && !doc.gone"
      v-show="stat?.numChildren !== 0"
      :connection-id="doc.connectionId"
      :path="doc.path"
      :refreshed="refreshed"
    />
  </div>
</template>

<style scoped>
.children-modes {
  display: grid;
  grid-template: minmax(0, 1fr) / minmax(0, 1fr);
}
</style>
