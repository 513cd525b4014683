<script setup lang="ts">
/**
 * The pane next to a table that shows details of the selected row. Escape closes it. By convention, actions come last.
 */
import { X } from '@lucide/vue';
import { onMounted, useTemplateRef } from 'vue';
import { useText } from '../../i18n/use-text.ts';
import { useDetailPanesStore } from '../../stores/detail-panes.ts';
import { runWhileOnScreen } from '../base/use-is-on-screen.ts';
import IconButton from '../base/IconButton.vue';
import { useRegionLabel } from '../../base/editor-group-context.ts';

const { title, address = undefined } = defineProps<{
  title: string;
  /** Identifies the displayed item, for example by its path, network address or id. It is shown below the title. */
  address?: string | undefined;
}>();
const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const toRegionLabel = useRegionLabel();
const panes = useDetailPanesStore();
runWhileOnScreen(
  () => panes.count++,
  () => panes.count--,
);

// In a narrow group the pane opens below the table, where it must not cover the row that has opened it.
const pane = useTemplateRef<HTMLElement>('pane');
function revealSelectedRow(): void {
  pane.value?.parentElement?.querySelector('[data-row][aria-pressed="true"]')?.scrollIntoView({ block: 'nearest' });
}
// A diff that opens together with the pane has its height only in the next frame.
onMounted(() => requestAnimationFrame(revealSelectedRow));
</script>

<template>
  <aside ref="pane" class="detail" tabindex="-1" :aria-label="toRegionLabel(title)" @keydown.esc.stop="emit('close')">
    <header>
      <h3 class="selectable">{{ title }}</h3>
      <IconButton :icon="X" size="small" :label="t('common.close')" @click="emit('close')" />
    </header>
    <p v-if="address || $slots['address']" class="address">
      <span class="mono selectable">{{ address }}</span><slot name="address" />
    </p>
    <slot />
  </aside>
</template>

<style scoped>
.detail {
  display: flex;
  flex: 0 0 372px;
  flex-direction: column;
  gap: var(--s-5);
  max-width: 45%;
  padding: 18px var(--s-5);
  border-inline-start: 1px solid var(--line);
  overflow: auto;
}

header {
  display: flex;
  align-items: flex-start;
  justify-content: space-between;
  gap: var(--s-2);
}

h3 {
  min-width: 0;
  font-size: var(--text-lg);
  font-weight: var(--weight-strong);
  line-height: 26px;
  overflow-wrap: anywhere;
}

.address :slotted(.link) {
  flex: none;
}

.address {
  display: flex;
  align-items: baseline;
  gap: var(--s-3);
  justify-content: space-between;
  margin-top: calc(-1 * var(--s-4));
  color: var(--text-muted);
  overflow-wrap: anywhere;
}

@container group (max-width: 720px) {
  .detail {
    flex-basis: 40%;
    max-width: none;
    border-top: 1px solid var(--line);
    border-inline-start: 0;
  }
}
</style>
