<script setup lang="ts">
/** One row of the request log. Its cells align with the CSS grid columns that RequestsPanel defines. */
import { computed } from 'vue';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import type { RequestLogEntry } from './stores/requests.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import NodeName from '../../shared/view/components/base/NodeName.vue';

const { entry } = defineProps<{ entry: RequestLogEntry }>();
const { t, tryTranslate } = useText();
const { time, dateTime, bytes, duration } = useFormat();
const workbench = useWorkbenchStore();

const SLOW_MS = 500;
const ok = computed(() => entry.result === 'Ok');
const ms = computed(() => String(entry.atMs % 1000).padStart(3, '0'));
</script>

<template>
  <div class="request-line request-grid" :class="{ failed: !ok }">
    <time class="numeric" :title="dateTime(entry.atMs)"
      >{{ time(entry.atMs) }}<span class="ms">.{{ ms }}</span></time
    >
    <span class="mono truncate">{{ entry.operation }}</span>
    <button
      v-if="entry.path"
      type="button"
      tabindex="-1"
      class="path truncate"
      :title="t('panels.requestsPanel.open', { path: entry.path })"
      @click="workbench.openNode(entry.connectionId, entry.path)"
    >
      <NodeName :path="entry.path" />
    </button>
    <span v-else />
    <span class="muted truncate">{{ entry.purpose && t(`panels.requestsPanel.purposes.${entry.purpose}`) }}</span>
    <span class="result truncate" :title="tryTranslate(`error.${entry.result}`)">{{ entry.result }}</span>
    <span class="latency numeric" :class="{ slow: (entry.latencyMs ?? 0) >= SLOW_MS }">
      {{ entry.latencyMs === null ? t('panels.requestsPanel.unanswered') : duration(entry.latencyMs) }}
    </span>
    <span class="out numeric">{{ bytes(entry.bytesOut) }}</span>
    <span class="in numeric">{{ bytes(entry.bytesIn) }}</span>
    <span class="server mono truncate">{{ entry.server }}</span>
  </div>
</template>

<style scoped>
.request-line {
  height: 22px;
  font-size: var(--text-sm);
  line-height: 22px;
  white-space: nowrap;
}

.request-line .mono {
  line-height: 22px;
}

time,
.out,
.in,
.server {
  color: var(--text-muted);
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
