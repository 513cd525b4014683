<script setup lang="ts">
/** A diamond for an unread change, hollow if the change is below the row. A znode that changes often has a wave. */
import { useText } from '../../shared/view/i18n/use-text.ts';
import type { UnreadMarkKind } from './stores/unread.ts';

defineProps<{ kind: UnreadMarkKind }>();
const { t } = useText();
</script>

<template>
  <span class="unread-mark" :class="kind" :data-unread="kind" :title="t(`unread.mark.${kind}`)" aria-hidden="true">
    <svg viewBox="0 0 14 14">
      <path :d="kind === 'often' ? 'M1.5 7h2l2-3.5 3 7 2-3.5h2' : 'M7 2.5 11.5 7 7 11.5 2.5 7z'" />
    </svg>
  </span>
</template>

<style scoped>
.unread-mark {
  display: flex;
  flex: none;
  color: var(--accent);
}

svg {
  width: 14px;
  height: 14px;
  fill: currentColor;
  stroke: currentColor;
  stroke-width: 1.25;
  stroke-linecap: round;
  stroke-linejoin: round;
}

.below svg,
.childDeleted svg,
.often svg {
  fill: none;
}

.often {
  color: var(--text-faint);
}
</style>
