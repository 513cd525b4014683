<script setup lang="ts">
/** Shows when a znode was read, and from which server or file. */
import { computed } from 'vue';
import type { NodeReadResult } from '../../znodes/contract/nodes.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';

const { connectionId, value } = defineProps<{
  connectionId: string;
  value: NodeReadResult;
}>();
const { t } = useText();
const { time, dateTime } = useFormat();
const connections = useConnectionsStore();

const text = computed(() => {
  const { read, newest } = value;
  const { source } = connections.byId.get(connectionId) ?? {};
  if (source !== undefined) return formatFileInfo(source.atMs);
  const params = { time: time(read.atMs), server: read.server };
  return t(newest === true ? 'node.newestInfo' : 'node.readInfo', params);
});

function formatFileInfo(atMs: number | null): string {
  const file = value.read.server;
  if (value.noStat === true || atMs === null) return t('file.readInfoForeign', { file });
  return t('file.readInfo', { time: dateTime(Number(value.stat.mtime)), file });
}
</script>

<template>
  <span class="read-info hstack muted">
    <span class="numeric truncate selectable" :title="text">{{ text }}</span>
  </span>
</template>

<style scoped>
.read-info {
  min-width: 0;
  font-size: var(--text-xs);
}
</style>
