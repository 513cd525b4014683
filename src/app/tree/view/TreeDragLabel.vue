<script setup lang="ts">
/** Follows the pointer while znodes are dragged, and says what a drop would do. It also styles the marked rows. */
import { Ban, CopyPlus, MoveRight } from '@lucide/vue';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { treeDragState as drag } from './tree-drag.ts';

const { count } = useText();
</script>

<template>
  <div
    v-if="drag"
    class="drag-label hstack gap-1 text-sm"
    role="status"
    :style="{ translate: `${drag.x}px ${drag.y}px` }"
  >
    <component
      :is="drag.problem ? Ban : drag.source.kind === 'copy' ? CopyPlus : MoveRight"
      :size="13"
      aria-hidden="true"
    />
    {{ drag.problem ?? count(`tree.drag.${drag.source.kind}`, drag.source.paths.size) }}
  </div>
</template>

<style scoped>
.drag-label {
  position: fixed;
  top: var(--s-4);
  left: var(--s-4);
  z-index: 100;
  padding: var(--s-1) var(--s-2);
  border-radius: var(--radius-m);
  background: var(--bg-raised);
  box-shadow: var(--shadow-raised);
  color: var(--text);
  pointer-events: none;
}

:global([data-connection-tree] :is([data-cut], [data-dragged]) .name) {
  color: var(--text-faint);
  font-style: italic;
}

:global([data-connection-tree] [data-drop-target] > .row) {
  --text-faint: var(--text-muted);

  background-color: var(--accent-soft);
  outline: 1px dashed var(--accent);
  outline-offset: -1px;
}
</style>
