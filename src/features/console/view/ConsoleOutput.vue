<script setup lang="ts">
/**
 * Shows the console output. Clicking a path opens its znode. The links are not tab stops, because there can be
 * thousands of them.
 */
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { ConsoleLineWithRenderKey } from './store.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';

const { connectionId, lines } = defineProps<{ connectionId: string; lines: readonly ConsoleLineWithRenderKey[] }>();
const { t, translateBackend } = useText();
const workbench = useWorkbenchStore();
</script>

<template>
  <div role="log" :aria-label="t('console.output')">
    <div v-for="line in lines" :key="line.key" v-memo="[line]" class="line" :class="line.kind">
      <template v-for="({ text, textKeyed, path, strong }, at) in line.parts" :key="at">
        <span v-if="path" role="link" class="link" @click="workbench.openNode(connectionId, path)">{{ text }}</span>
        <span v-else :class="{ strong }">{{ textKeyed ? translateBackend(textKeyed) : text }}</span>
      </template>
    </div>
  </div>
</template>

<style scoped>
.line {
  min-height: 1lh;
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}

.typed:not(:first-child) {
  margin-top: var(--s-2);
}

.typed > :first-child,
.event,
.link:hover {
  color: var(--accent);
}

.note {
  color: var(--text-muted);
}

.error {
  color: var(--danger);
}

.removed,
.added {
  width: fit-content;
  background: var(--danger-soft);
}

.added {
  background: var(--success-soft);
}

.strong {
  color: var(--text);
  font-weight: var(--weight-strong);
}

.link {
  text-decoration: underline var(--line-field);
  text-underline-offset: 3px;
  cursor: pointer;
}
</style>
