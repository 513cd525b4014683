<script setup lang="ts">
/** The pane beside the member table, with the details and the `mntr` and `conf` output of one server. */
import { X } from '@lucide/vue';
import { computed } from 'vue';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import Badge from '../../shared/view/components/base/Badge.vue';
import ErrorNote from '../../shared/view/components/base/ErrorNote.vue';
import IconButton from '../../shared/view/components/base/IconButton.vue';
import LoadingIndicator from '../../shared/view/components/base/LoadingIndicator.vue';
import { useRegionLabel } from '../../shared/view/base/editor-group-context.ts';
import CommandReportSection from './CommandReportSection.vue';
import EnableCommandHint from './EnableCommandHint.vue';
import ServerRole from './ServerRole.vue';
import {
  OPTIONAL_FIELDS,
  SECONDARY_FIELDS,
  explainServerField,
  formatLatencyRange,
  formatServerField,
  formatZxidParts,
  isOutlierField,
} from './server-fields.ts';
import { useServerReports } from './use-server-reports.ts';
import type { DisplayedServer } from './use-displayed-servers.ts';

const COMMANDS = ['mntr', 'conf'] as const;

const { connectionId, server, refreshCount } = defineProps<{
  connectionId: string;
  /** Its address must not change. Use the address as the component's key. */
  server: DisplayedServer;
  isKeeper: boolean;
  /** Whether the view already shows how to enable commands. */
  hasHint: boolean;
  /** The number of manual refreshes. A change reloads the reports. */
  refreshCount: number;
}>();
const emit = defineEmits<{ close: [] }>();
const { t, count } = useText();
const toRegionLabel = useRegionLabel();
const { time } = useFormat();
const { reports, isStale, failure } = useServerReports(
  connectionId,
  () => server,
  () => refreshCount,
);
const disabled = computed(() => COMMANDS.filter((command) => reports.value?.[command].state === 'disabled'));
const enabled = computed(() => COMMANDS.filter((command) => !disabled.value.includes(command)));
const readTimeText = computed(() =>
  t(isStale.value ? 'cluster.lastKnown' : 'cluster.report.readAt', { time: time(reports.value?.atMs ?? 0) }),
);
</script>

<template>
  <aside class="inspector" tabindex="0" :aria-label="toRegionLabel(server.address)" @keydown.esc.stop="emit('close')">
    <div class="block">
      <div class="hstack">
        <h3 class="truncate selectable">{{ server.name }}</h3>
        <ServerRole v-if="server.isLive" :server="server" />
        <Badge v-else :variant="server.variant">{{ server.stateLabel }}</Badge>
        <span class="close"
          ><IconButton :icon="X" size="small" :label="t('common.close')" @click="emit('close')"
        /></span>
      </div>
      <dl class="selectable numeric" :class="{ stale: !server.isLive }">
        <dt>{{ t('cluster.field.address') }}</dt>
        <dd class="mono">{{ server.address }}</dd>
        <dt>{{ t('cluster.field.zxid') }}</dt>
        <dd class="mono">
          <span class="muted">{{ formatZxidParts(server) }}</span> {{ formatServerField(server, 'zxid') }}
        </dd>
        <template v-for="field in [...OPTIONAL_FIELDS, ...SECONDARY_FIELDS]" :key="field">
          <dt>{{ t(`cluster.field.${field}`) }}</dt>
          <dd :class="{ 'text-warning': isOutlierField(server, field) }" :title="explainServerField(server, field)">
            {{ formatServerField(server, field) }}
          </dd>
          <template v-if="field === 'latency'">
            <dt>{{ t('cluster.field.latencyRange') }}</dt>
            <dd>{{ formatLatencyRange(server) }}</dd>
          </template>
        </template>
      </dl>
      <p v-if="server.lastKnownText" class="text-warning">{{ server.lastKnownText }}</p>
      <p v-for="kind in server.outliers" :key="kind" class="text-warning">{{ t(`cluster.outlier.${kind}`) }}</p>
    </div>
    <div v-if="failure" class="block"><ErrorNote compact :failure="failure" :title="t('cluster.report.failed')" /></div>
    <template v-if="reports">
      <CommandReportSection
        v-for="command in enabled"
        :key="command"
        class="block"
        :command="command"
        :report="reports[command]"
        :server-name="server.name"
        :is-stale="isStale || !server.isLive"
      />
      <EnableCommandHint
        v-if="disabled.length > 0 && !hasHint"
        class="block"
        :is-keeper="isKeeper"
        :title="
          count('cluster.disabled.title', disabled.length, {
            command: disabled.join(t('common.list')),
            servers: server.name,
          })
        "
      />
      <p v-if="enabled.length > 0" class="block" :class="isStale ? 'text-warning' : 'muted'">{{ readTimeText }}</p>
    </template>
    <div v-else-if="!failure" class="block"><LoadingIndicator /></div>
  </aside>
</template>

<style scoped>
.inspector {
  flex: 0 0 304px;
  min-width: 0;
  border-inline-start: 1px solid var(--line);
  background: var(--bg-sunken);
  font-size: var(--text-sm);
  overflow: auto;
}

.inspector:focus-visible {
  outline-offset: -2px;
}

.block {
  padding: 10px var(--s-4);
}

.block + .block {
  border-top: 1px solid var(--line);
}

h3 {
  font-size: var(--text-md);
  font-weight: var(--weight-strong);
}

.close {
  display: flex;
  margin-inline-start: auto;
}

dl {
  display: grid;
  grid-template-columns: auto 1fr;
  column-gap: var(--s-2);
  margin-top: var(--s-1);
  line-height: var(--row);
}

dt {
  color: var(--text-muted);
}

dd {
  min-width: 0;
  text-align: end;
  overflow-wrap: anywhere;
}

.stale dd {
  color: var(--text-faint);
}

/* In a wide group, the pane stays next to the table, so it does not reach the window's edge. */
@container group (min-width: 1640px) {
  .inspector {
    flex-basis: 420px;
    border-inline-end: 1px solid var(--line);
  }
}

@container group (max-width: 720px) {
  .inspector {
    flex-basis: 40%;
    border-inline-start: 0;
    border-top: 1px solid var(--line);
  }
}
</style>
