<script setup lang="ts">
/** Back, Forward, and the field that opens a path or a connection, runs a command or follows a `zk://` link. */
import { ArrowLeft, ArrowRight, Search } from '@lucide/vue';
import { computed, useTemplateRef, watch } from 'vue';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useCommandsStore } from '../../shared/view/stores/commands.ts';
import { forgetDeletedRecentPaths, forgetIfMissing } from '../../tree/view/stores/deleted-paths.ts';
import { usePathListsStore } from '../../tree/view/stores/path-lists.ts';
import { useTreeStore } from '../../tree/view/stores/tree.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import IconButton from '../../shared/view/components/base/IconButton.vue';
import { useCommandHandler } from '../../shared/view/components/base/use-command-handler.ts';
import NodePathField from '../../tree/view/path-field/NodePathField.vue';
import { usePathFieldChoices } from './use-path-field-choices.ts';

const MAX_RECENT_PATHS = 12;
const COMMANDS_TEXT = '>';
const STEPS = [
  { command: 'back', step: -1, icon: ArrowLeft },
  { command: 'forward', step: 1, icon: ArrowRight },
] as const;

const { t } = useText();
const commands = useCommandsStore();
const tree = useTreeStore();
const workbench = useWorkbenchStore();
const { findOffer, prepareOffer } = usePathFieldChoices();
const field = useTemplateRef<InstanceType<typeof NodePathField>>('field');
const recent = computed(() => workbench.getWorkspace(workbench.shownId ?? '')?.recent.slice(0, MAX_RECENT_PATHS) ?? []);
const label = computed(() => t(workbench.shownId === null ? 'workbench.commandField' : 'workbench.pathField'));

/** The element that had the focus before the field. */
let previousFocus: Element | null = null;

function rememberFocus(): void {
  if (!document.activeElement?.closest('.navigation')) previousFocus = document.activeElement;
}

function navigate(step: -1 | 1): void {
  workbench.go(step);
  commands.run('focusNode');
}

function focusField(): void {
  rememberFocus();
  void field.value?.focus(workbench.activePath(workbench.shownId ?? '') ?? '');
}

/** The list of commands has no paths, so it checks none. */
function onFocus({ target }: FocusEvent): void {
  if ((target as HTMLInputElement).value !== COMMANDS_TEXT) checkRecentPaths();
}

function showCommands(): void {
  rememberFocus();
  void field.value?.startWith(COMMANDS_TEXT);
}

function checkRecentPaths(): void {
  if (workbench.shownId !== null) void forgetDeletedRecentPaths(workbench.shownId);
}

function go(path: string): void {
  if (workbench.shownId !== null) {
    void tree.goTo(workbench.shownId, path);
    void forgetIfMissing(workbench.shownId, path);
  }
  commands.run(workbench.isTreeHidden ? 'focusNode' : 'focusTree');
  previousFocus = null;
}

function restoreFocus(): void {
  if (previousFocus instanceof HTMLElement) previousFocus.focus();
  previousFocus = null;
}

useCommandHandler('goToPath', focusField);
useCommandHandler('showPalette', showCommands);
// A new list of paths may show that a recent znode is gone.
watch(() => usePathListsStore().getReadTime(workbench.shownId ?? ''), checkRecentPaths);
</script>

<template>
  <nav class="navigation" :aria-label="t('workbench.pathBar')" @pointerdown="rememberFocus">
    <IconButton
      v-for="{ command, step, icon } in STEPS"
      :key="command"
      :icon="icon"
      :label="t(`command.${command}`)"
      :keys="commands.getShortcutLabel(command)"
      :disabled="!workbench.canGo(step)"
      :data-command="command"
      @click="navigate(step)"
    />
    <NodePathField
      ref="field"
      class="field"
      path=""
      :connection-id="workbench.shownId"
      :label="label"
      :placeholder="label"
      :recent="recent"
      :find-offer="findOffer"
      @focusin="onFocus"
      @query="prepareOffer"
      @go="go"
      @leave="restoreFocus"
    >
      <template #start><Search class="hint" :size="14" aria-hidden="true" /></template>
      <template #end
        ><kbd class="hint" aria-hidden="true">{{ commands.getShortcutLabel('goToPath') }}</kbd></template
      >
    </NodePathField>
  </nav>
</template>

<style scoped>
.navigation {
  display: flex;
  flex: 0 10000 clamp(420px, 28vw, 640px);
  align-items: center;
  gap: 2px;
  min-width: 188px;
  margin-inline: var(--s-2);
}

.field {
  margin-inline-start: var(--s-1);
}

.field :deep(.box) {
  gap: 6px;
  height: var(--control-small);
}

.field :deep(input) {
  font-size: var(--text-sm);
  text-overflow: ellipsis;
}

.field :deep(input::placeholder) {
  font-family: var(--font-ui);
}

.field :deep(.popup) {
  left: auto;
  width: max(100%, min(560px, 70vw));
  max-height: min(420px, 70vh);
}

.hint {
  flex: none;
  color: var(--text-faint);
  font: inherit;
  font-size: var(--text-xs);
}
</style>
