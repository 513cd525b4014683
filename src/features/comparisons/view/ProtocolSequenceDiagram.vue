<script setup lang="ts">
/**
 * A sequence diagram of the messages and events of three machines. The grid has six columns, two per machine, and each
 * machine's lifeline runs between its two columns.
 */
import type { ProtocolSimulationStep } from '../contract.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';

defineProps<{ steps: readonly ProtocolSimulationStep[] }>();
const { t } = useText();
</script>

<template>
  <div>
    <div class="heads" aria-hidden="true">
      <span v-for="n in 3" :key="n">{{ t('comparisons.machine', { n }) }}</span>
    </div>
    <ol>
      <li v-for="(step, at) in steps" :key="at">
        <span
          v-if="step.kind === 'message'"
          role="img"
          class="message mono"
          :class="{ lost: step.lost, leftwards: step.to < step.from }"
          :style="{ gridColumn: `${2 * Math.min(step.from, step.to)} / ${2 * Math.max(step.from, step.to)}` }"
          :aria-label="
            t(step.lost ? 'comparisons.lost' : 'comparisons.sent', { from: step.from, to: step.to, label: step.label })
          "
          ><span>{{ step.label }}</span></span
        >
        <span v-else class="happening" :class="step.what" :style="{ gridColumn: `${2 * step.machine - 1} / span 2` }">
          <span class="sr-only">{{ t('comparisons.machine', { n: step.machine }) }}</span>
          {{ t(`comparisons.happenings.${step.what}`) }}
        </span>
      </li>
    </ol>
  </div>
</template>

<style scoped>
.heads {
  position: sticky;
  top: -18px;
  z-index: 1;
  display: grid;
  grid-template-columns: repeat(3, 1fr);
  padding: var(--s-1) 0;
  background: var(--bg-sheet);
  color: var(--text-muted);
  font-size: var(--text-sm);
  text-align: center;
}

ol {
  padding: var(--s-1) 0 var(--s-2);
}

li {
  position: relative;
  display: grid;
  grid-template-columns: repeat(6, minmax(0, 1fr));
  padding-bottom: 4px;
  font-size: var(--text-xs);
  line-height: 16px;
  white-space: nowrap;
}

/* Draws the three lifelines. */
li::before {
  content: '';
  position: absolute;
  inset: 0 calc(100% / 6);
  border-inline: 1px solid var(--line-strong);
  background: linear-gradient(var(--line-strong), var(--line-strong)) center / 1px 100% no-repeat;
}

.message {
  position: relative;
  display: flex;
  justify-content: center;
  border-bottom: 1px solid;
  color: var(--text-muted);
  font-size: inherit;
}

.message > span {
  background: var(--bg-sheet);
}

.message::after {
  content: '';
  position: absolute;
  right: 0;
  bottom: -4px;
  width: 7px;
  height: 7px;
  background: currentcolor;
  clip-path: polygon(0 0, 100% 50%, 0 100%);
}

.leftwards::after {
  right: auto;
  left: 0;
  scale: -1 1;
}

.lost {
  border-bottom-style: dashed;
  color: var(--text-faint);
}

.lost::after {
  background: var(--danger);
  clip-path: polygon(
    20% 0,
    50% 30%,
    80% 0,
    100% 20%,
    70% 50%,
    100% 80%,
    80% 100%,
    50% 70%,
    20% 100%,
    0 80%,
    30% 50%,
    0 20%
  );
}

.happening {
  position: relative;
  justify-self: center;
  padding: 0 var(--s-1);
  border: 1px solid var(--line-strong);
  border-radius: var(--radius-s);
  background: var(--bg-sheet);
}

.commit,
.abort,
.killed,
.cut,
.back {
  border-color: currentcolor;
  font-weight: var(--weight-strong);
}

.commit {
  color: var(--success);
}

.abort {
  color: var(--warning);
}

.killed,
.cut {
  color: var(--danger);
}
</style>
