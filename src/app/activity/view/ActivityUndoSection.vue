<script setup lang="ts">
/** The part of the Activity detail pane that undoes a change, or shows the command that does. */
import { Copy, Undo2 } from '@lucide/vue';
import { computed } from 'vue';
import { formatUndoSummary } from '../../history/view/operation-text.ts';
import type { HistoryOperation } from '../../history/view/stores/history.ts';
import Button from '../../shared/view/components/base/Button.vue';
import { useCopyToClipboard } from '../../shared/view/components/base/use-copy-to-clipboard.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { formatUndoCommand, getUndoVerb, needsUndoCommand, useUndoPreview } from './activity-actions.ts';

/** `operation` is the first of the change's sides that are not undone, which have `nodes` znodes, or 0 if unknown. */
const { operation } = defineProps<{ operation: HistoryOperation; nodes: number }>();
const { t } = useText();
const previewUndo = useUndoPreview();
const copyText = useCopyToClipboard();
const verb = computed(() => getUndoVerb(operation));
const command = computed(() => formatUndoCommand(operation));
</script>

<template>
  <section class="section">
    <h4>{{ t(`history.${verb}`) }}</h4>
    <template v-if="needsUndoCommand(operation)">
      <p class="muted">{{ t('activity.commandOfClosed') }}</p>
      <code class="mono selectable">{{ command }}</code>
      <Button class="undo" :icon="Copy" @click="copyText(command, t('common.copied'))">{{
        t('activity.copyCommand')
      }}</Button>
    </template>
    <template v-else>
      <p v-if="nodes > 0" class="muted">{{ formatUndoSummary(operation, nodes, verb) }}</p>
      <Button class="undo" variant="primary" :icon="Undo2" @click="previewUndo(operation)">{{
        t(`history.${verb}Asks`)
      }}</Button>
    </template>
  </section>
</template>

<style scoped>
.section {
  display: flex;
  flex-direction: column;
  gap: var(--s-1);
  margin-inline: calc(-1 * var(--s-4));
  padding: var(--s-4) var(--s-4) 0;
  border-top: 1px solid var(--line);
}

h4 {
  font-size: var(--text-md);
  font-weight: var(--weight-strong);
}

.undo {
  align-self: flex-start;
  margin-top: var(--s-1);
}
</style>
