<script setup lang="ts">
/** One row of the request log. `RequestsPanel` defines the columns. */
import { computed } from 'vue';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import type { RequestLogEntry } from './stores/requests.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import NodeName from '../../shared/view/components/base/NodeName.vue';
import type { CellClasses } from '../../shared/view/components/columns/column.ts';

const { entry } = defineProps<{ entry: RequestLogEntry; cells: CellClasses }>();
const { t, tryTranslate } = useText();
const { time, dateTime, bytes, duration } = useFormat();
const workbench = useWorkbenchStore();

const SLOW_MS = 500;
const ok = computed(() => entry.result === 'Ok');
const ms = computed(() => String(entry.atMs % 1000).padStart(3, '0'));
</script>

<template>
  <div class="request-line table-row" :class="{ failed: !ok }">
    <time class="numeric muted" :class="cells['time']" :title="dateTime(entry.atMs)"
      >{{ time(entry.atMs) }}<span class="ms">.{{ ms }}</span></time
    >
    <span :class="cells['operation']">{{ entry.operation }}</span>
    <span :class="cells['path']">
      <button
        v-if="entry.path"
        type="button"
        tabindex="-1"
        class="path"
        :title="t('panels.requestsPanel.open', { path: entry.path })"
        @click="workbench.openNode(entry.connectionId, entry.path)"
      >
        <NodeName :path="entry.path" />
      </button>
    </span>
    <span :class="cells['purpose']">{{ entry.purpose && t(`panels.requestsPanel.purposes.${entry.purpose}`) }}</span>
    <span class="result" :class="cells['result']" :title="tryTranslate(`error.${entry.result}`)">{{
      entry.result
    }}</span>
    <span :class="[cells['latency'], { slow: (entry.latencyMs ?? 0) >= SLOW_MS }]">
      {{ entry.latencyMs === null ? t('panels.requestsPanel.unanswered') : duration(entry.latencyMs) }}
    </span>
    <span :class="cells['out']">{{ bytes(entry.bytesOut) }}</span>
    <span :class="cells['in']">{{ bytes(entry.bytesIn) }}</span>
    <span :class="cells['server']">{{ entry.server }}</span>
  </div>
</template>

<style scoped>
.request-line {
  height: 22px;
  border: 0;
  font-size: var(--text-sm);
}

.path {
  display: block;
  width: 100%;
  line-height: 22px;
}

.ms {
  color: var(--text-faint);
  font-size: var(--text-xs);
}

.path:hover {
  color: var(--accent);
  text-decoration: underline;
}

.result {
  color: var(--text-faint);
}

.failed .result {
  color: var(--danger);
}

.slow {
  color: var(--warning);
}
</style>
