<script setup lang="ts">
/** Shows a server's `conf` or `mntr` output: first the most useful entries, and on request all of them. */
import { Copy } from '@lucide/vue';
import { computed, ref } from 'vue';
import { escapeControlCharacters } from '#core/model/display-escape.ts';
import type { CommandReport } from '../contract/cluster.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import IconButton from '../../shared/view/components/base/IconButton.vue';
import { useCopyToClipboard } from '../../shared/view/components/base/use-copy-to-clipboard.ts';
import FilterField from '../../shared/view/components/patterns/FilterField.vue';
import { useRegionLabel } from '../../shared/view/base/editor-group-context.ts';

const MAIN_KEYS = {
  mntr: /^zk_(server_state|learners|followers|synced_followers|pending_syncs|avg_latency|outstanding_requests|num_alive_connections|znode_count|ephemerals_count|watch_count|open_file_descriptor_count)$/,
  conf: /^(serverId|clientPort|secureClientPort|tickTime|initLimit|syncLimit|maxClientCnxns|dataDir|dataLogDir|server_id|tcp_port|log_storage_path|snapshot_storage_path)$/,
};

const { command, report } = defineProps<{
  command: 'conf' | 'mntr';
  report: CommandReport;
  serverName: string;
  isStale: boolean;
}>();
const { t, count } = useText();
const toRegionLabel = useRegionLabel();
const copy = useCopyToClipboard();
const showsAll = ref<boolean>(false);
const filter = ref<string>('');

const entries = computed(() => {
  const query = filter.value.trim().toLowerCase();
  return report.entries.filter(({ key }) =>
    showsAll.value ? key.toLowerCase().includes(query) : MAIN_KEYS[command].test(key),
  );
});
const copyOutput = (): Promise<boolean> =>
  copy(report.entries.map(({ key, value }) => `${key}${command === 'conf' ? '=' : '\t'}${value}`).join('\n'));
</script>

<template>
  <section class="report" :aria-label="toRegionLabel(t('cluster.report.label', { command, server: serverName }))">
    <div class="heading">
      <h4>{{ command }}</h4>
      <template v-if="report.state === 'ok'">
        <IconButton size="small" :icon="Copy" :label="t('cluster.report.copy', { command })" @click="copyOutput" />
        <button type="button" class="link" :aria-expanded="showsAll" @click="showsAll = !showsAll">
          {{ t(showsAll ? 'cluster.report.showLess' : 'cluster.report.showAll') }}
        </button>
      </template>
    </div>
    <p v-if="report.state === 'unavailable'" class="text-note">{{ t('cluster.report.unavailable', { command }) }}</p>
    <template v-else>
      <FilterField v-if="showsAll" v-model="filter" class="search" :label="t('cluster.report.filter', { command })" />
      <dl v-if="entries.length > 0" class="mono selectable" :class="{ stale: isStale }">
        <div v-for="({ key, value }, index) in entries" :key="index">
          <dt>{{ escapeControlCharacters(key) }}</dt>
          <dd>{{ escapeControlCharacters(value) }}</dd>
        </div>
      </dl>
      <p v-else-if="showsAll" class="text-note">{{ t('common.noMatch') }}</p>
      <p v-if="showsAll && report.omitted > 0" class="text-note">
        {{ count('cluster.report.omitted', report.omitted) }}
      </p>
    </template>
  </section>
</template>

<style scoped>
.heading {
  display: flex;
  align-items: center;
  gap: var(--s-2);
  min-height: var(--control-small);
  font-size: var(--text-sm);
}

h4 {
  flex: 1;
  font-size: var(--text-md);
  font-weight: var(--weight-strong);
}

.report .search {
  width: 100%;
  margin: var(--s-1) 0;
}

dl {
  font-size: var(--text-xs);
}

dl > div {
  display: flex;
  flex-wrap: wrap;
  column-gap: var(--s-3);
  padding: 2px 0;
  line-height: 18px;
  overflow-wrap: anywhere;
}

dt {
  color: var(--text-muted);
}

dd {
  margin-inline-start: auto;
  text-align: end;
}

.stale dd {
  color: var(--text-faint);
}
</style>
