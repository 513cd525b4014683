<script setup lang="ts">
/** The navigation bar, with the path of the open znode and buttons for back, forward, parent, favourite and copy. */
import { ArrowLeft, ArrowRight, ArrowUp, Copy, Star } from '@lucide/vue';
import { computed } from 'vue';
import { parentPath } from '../../../../core/model/zpath.ts';
import { useText } from '../../i18n/use-text.ts';
import { useCommandsStore } from '../../stores/commands.ts';
import { useTreeStore } from '../../stores/tree.ts';
import { useWorkbenchStore } from '../../stores/workbench.ts';
import IconButton from '../base/IconButton.vue';
import { useCommand } from '../base/use-command.ts';
import { useCopy } from '../base/use-copy.ts';
import PathField from './PathField.vue';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t } = useText();
const copyText = useCopy();
const workbench = useWorkbenchStore();
const tree = useTreeStore();
const commands = useCommandsStore();

const path = computed(() => workbench.activePath(connectionId));
const canBack = computed(() => workbench.canGo(connectionId, -1));
const canForward = computed(() => workbench.canGo(connectionId, 1));
const parent = computed(() => (path.value === null ? null : parentPath(path.value)));
const recent = computed(() => workbench.desk(connectionId)?.recent.slice(0, 12) ?? []);

const isFavourite = computed(
  () => path.value !== null && workbench.desk(connectionId)?.favourites.includes(path.value) === true,
);

function toggleFavourite(): void {
  const desk = workbench.desk(connectionId);
  if (desk === undefined || path.value === null) return;
  desk.favourites = isFavourite.value
    ? desk.favourites.filter((other) => other !== path.value)
    : [path.value, ...desk.favourites];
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

useCommand(
  'back',
  () => workbench.go(connectionId, -1),
  () => canBack.value,
);
useCommand(
  'forward',
  () => workbench.go(connectionId, 1),
  () => canForward.value,
);
useCommand('goToParent', goUp, () => parent.value !== null);
useCommand('toggleFavourite', toggleFavourite, () => path.value !== null);
useCommand(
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
      :keys="commands.keysShown('back')"
      :disabled="!canBack"
      @click="workbench.go(connectionId, -1)"
    />
    <IconButton
      :icon="ArrowRight"
      :label="t('workbench.forward')"
      :keys="commands.keysShown('forward')"
      :disabled="!canForward"
      @click="workbench.go(connectionId, 1)"
    />
    <IconButton
      :icon="ArrowUp"
      :label="t('command.goToParent')"
      :keys="commands.keysShown('goToParent')"
      :disabled="parent === null"
      @click="goUp"
    />
    <PathField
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
      :keys="commands.keysShown('copyPath')"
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
