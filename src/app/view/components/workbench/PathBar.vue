<script setup lang="ts">
/** The navigation bar, with the path of the open znode and buttons for back, forward, parent, favourite and copy. */
import { ArrowLeft, ArrowRight, ArrowUp, Copy, Star } from '@lucide/vue';
import { computed } from 'vue';
import { getParentPath } from '../../../../core/model/znode-path.ts';
import { useText } from '../../i18n/use-text.ts';
import { useCommandsStore } from '../../stores/commands.ts';
import { useTreeStore } from '../../stores/tree.ts';
import { useWorkbenchStore } from '../../stores/workbench.ts';
import IconButton from '../base/IconButton.vue';
import { useCommandHandler } from '../base/use-command.ts';
import { useCopyToClipboard } from '../base/use-copy-to-clipboard.ts';
import NodePathField from './NodePathField.vue';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t } = useText();
const copyText = useCopyToClipboard();
const workbench = useWorkbenchStore();
const tree = useTreeStore();
const commands = useCommandsStore();

const path = computed(() => workbench.activePath(connectionId));
const canGoBack = computed(() => workbench.canGo(connectionId, -1));
const canGoForward = computed(() => workbench.canGo(connectionId, 1));
const parent = computed(() => (path.value === null ? null : getParentPath(path.value)));
const recent = computed(() => workbench.getWorkspace(connectionId)?.recent.slice(0, 12) ?? []);

const isFavourite = computed(
  () => path.value !== null && workbench.getWorkspace(connectionId)?.favourites.includes(path.value) === true,
);

function toggleFavourite(): void {
  const workspace = workbench.getWorkspace(connectionId);
  if (workspace === undefined || path.value === null) return;
  workspace.favourites = isFavourite.value
    ? workspace.favourites.filter((other) => other !== path.value)
    : [path.value, ...workspace.favourites];
}

function go(to: string): void {
  void tree.goTo(connectionId, to);
}

function goUp(): void {
  if (parent.value !== null) go(parent.value);
}

async function copy(): Promise<void> {
  if (path.value === null) return;
  await copyText(path.value);
}

useCommandHandler(
  'back',
  () => workbench.go(connectionId, -1),
  () => canGoBack.value,
);
useCommandHandler(
  'forward',
  () => workbench.go(connectionId, 1),
  () => canGoForward.value,
);
useCommandHandler('goToParent', goUp, () => parent.value !== null);
useCommandHandler('toggleFavourite', toggleFavourite, () => path.value !== null);
useCommandHandler(
  'copyPath',
  () => void copy(),
  () => path.value !== null,
);
</script>

<template>
  <nav class="path-bar" :aria-label="t('workbench.pathBar')">
    <IconButton
      :icon="ArrowLeft"
      :label="t('workbench.back')"
      :keys="commands.getShortcutLabel('back')"
      :disabled="!canGoBack"
      @click="workbench.go(connectionId, -1)"
    />
    <IconButton
      :icon="ArrowRight"
      :label="t('workbench.forward')"
      :keys="commands.getShortcutLabel('forward')"
      :disabled="!canGoForward"
      @click="workbench.go(connectionId, 1)"
    />
    <IconButton
      :icon="ArrowUp"
      :label="t('command.goToParent')"
      :keys="commands.getShortcutLabel('goToParent')"
      :disabled="parent === null"
      @click="goUp"
    />
    <NodePathField
      :connection-id="connectionId"
      :path="path ?? ''"
      :label="t('workbench.pathBar')"
      :recent="recent"
      @go="go"
    />
    <IconButton
      :icon="Star"
      :label="t('workbench.favourite')"
      :pressed="isFavourite"
      :disabled="path === null"
      @click="toggleFavourite"
    />
    <IconButton
      :icon="Copy"
      :label="t('workbench.copyPath')"
      :keys="commands.getShortcutLabel('copyPath')"
      :disabled="path === null"
      @click="copy"
    />
  </nav>
</template>

<style scoped>
.path-bar {
  display: flex;
  flex: none;
  align-items: center;
  gap: 2px;
  height: var(--bar);
  padding: 0 var(--s-2);
  border-bottom: 1px solid var(--line);
  background: var(--bg-chrome);
}

.path-bar > :deep(.path-field) {
  margin: 0 var(--s-1);
}
</style>
