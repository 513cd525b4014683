<script setup lang="ts">
/** The table of an ensemble's servers. A server that is not online keeps its last values, with the cause below them. */
import { Clock, Ellipsis, MapPin, TriangleAlert } from '@lucide/vue';
import { computed } from 'vue';
import { useText } from '../../shared/view/i18n/use-text.ts';
import DropdownMenu from '../../shared/view/components/base/DropdownMenu.vue';
import IconButton from '../../shared/view/components/base/IconButton.vue';
import Tooltip from '../../shared/view/components/base/Tooltip.vue';
import type { Column } from '../../shared/view/components/columns/column.ts';
import TableFrame from '../../shared/view/components/columns/TableFrame.vue';
import ServerRole from './ServerRole.vue';
import ServerStateDot from './ServerStateDot.vue';
import { memberColumnProviders } from './extensions.ts';
import {
  NO_VALUE,
  OPTIONAL_FIELDS,
  SECONDARY_FIELDS,
  VALUE_FIELDS,
  explainServerField,
  formatServerField,
  isOutlierField,
} from './server-fields.ts';
import type { DisplayedServer } from './use-displayed-servers.ts';
import { isViewer } from '../../shared/view/base/viewer.ts';

const LEADING_COLUMNS = ['myid', 'server', 'role'] as const;
const SPARE_FIELDS: readonly string[] = [...SECONDARY_FIELDS.toReversed(), ...OPTIONAL_FIELDS];

defineProps<{ connectionId: string; servers: readonly DisplayedServer[]; label: string; selected: string | null }>();
const emit = defineEmits<{ select: [address: string]; enterAddress: [server: DisplayedServer] }>();
const { t } = useText();

const createColumn = (key: (typeof LEADING_COLUMNS | typeof VALUE_FIELDS)[number]) =>
  ({
    key,
    label: t(`cluster.field.${key}`),
    help: t(`cluster.help.${key}`),
    kind: 'whole',
    numeric: !['myid', 'server', 'role', 'zxid', 'version'].includes(key),
    mono: key === 'zxid',
    spare: SPARE_FIELDS.includes(key),
    importance: SPARE_FIELDS.indexOf(key),
  }) as const;
const columns = computed((): (Column<never> & { help: string })[] => [
  ...LEADING_COLUMNS.map(createColumn),
  ...memberColumnProviders.items.map(({ title, help }) => ({
    key: title,
    label: t(title),
    help: t(help),
    kind: 'whole' as const,
  })),
  ...VALUE_FIELDS.map(createColumn),
]);
const describeOutliers = ({ outliers }: DisplayedServer): string =>
  [...outliers].map((kind) => t(`cluster.outlier.${kind}`)).join(t('common.sentences'));

function moveFocus(event: KeyboardEvent, step: number): void {
  const button = event.currentTarget as HTMLElement;
  const buttons = [...(button.closest('[role=table]')?.querySelectorAll<HTMLElement>('.name') ?? [])];
  buttons[buttons.indexOf(button) + step]?.focus();
}

/** The button disappears once the server runs, so the server's name takes the focus. */
function recover(event: Event, { controls }: DisplayedServer): void {
  const button = event.currentTarget as HTMLElement;
  button.closest('.server')?.querySelector<HTMLElement>('.name')?.focus();
  void controls?.recovery?.run();
}
</script>

<template>
  <TableFrame table-id="members" class="members numeric text-sm" boxed :label="label" :columns="columns">
    <template v-for="column in columns" :key="column.key" #[`head-${column.key}`]>
      <Tooltip side="top" :text="column.help"
        ><span tabindex="0">{{ column.label }}</span></Tooltip
      >
    </template>
    <template #default="{ cells }">
      <div
        v-for="server in servers"
        :key="server.address"
        class="server"
        role="rowgroup"
        :class="{ stale: !server.isLive, selected: server.address === selected }"
        :data-server="server.address"
        @click="emit('select', server.address)"
      >
        <div class="table-row" role="row">
          <span role="cell" :class="cells['myid']">{{ server.myid ?? NO_VALUE }}</span>
          <span role="rowheader" :class="cells['server']">
            <span class="server-cell">
              <ServerStateDot :server="server" />
              <button
                type="button"
                class="name truncate"
                :title="server.address"
                :aria-label="server.label"
                :aria-pressed="server.address === selected"
                @keydown.down.prevent="moveFocus($event, 1)"
                @keydown.up.prevent="moveFocus($event, -1)"
              >
                {{ server.name }}
              </button>
              <span v-if="server.isNamedById && !server.unreached" class="address muted selectable">{{
                server.address
              }}</span>
              <span v-if="server.isLive && server.latest.current" class="current" :title="t('cluster.connectedHelp')">
                <MapPin :size="13" role="img" :aria-label="t('cluster.connectedHelp')" />
              </span>
              <span v-if="server.outliers.size > 0" class="warning" :title="describeOutliers(server)">
                <TriangleAlert :size="13" role="img" :aria-label="describeOutliers(server)" />
              </span>
              <span v-if="server.controls" class="controls" @click.stop>
                <DropdownMenu :items="server.controls.menu">
                  <IconButton size="small" :icon="Ellipsis" :label="server.controls.menuLabel" />
                </DropdownMenu>
              </span>
            </span>
          </span>
          <span role="cell" :class="cells['role']"><ServerRole :server="server" /></span>
          <span v-for="{ title, cell } in memberColumnProviders.items" :key="title" role="cell" :class="cells[title]">
            <component :is="cell" :connection-id="connectionId" :address="server.address" />
          </span>
          <span
            v-for="field in VALUE_FIELDS"
            :key="field"
            class="selectable"
            role="cell"
            :class="[cells[field], { outlier: isOutlierField(server, field) }]"
            :title="explainServerField(server, field)"
          >
            {{ formatServerField(server, field) }}
          </span>
        </div>
        <div v-if="!server.isLive" class="table-note" role="row">
          <div class="cause selectable" role="cell" :class="server.variant">
            <p>
              <strong>{{ server.stateLabel }}</strong>
              <span v-if="server.reason">{{ server.reason }}</span>
              <button
                v-if="server.unreached && !isViewer()"
                type="button"
                class="link"
                @click.stop="emit('enterAddress', server)"
              >
                {{ t('cluster.unreached.enter') }}
              </button>
              <button v-if="server.controls?.recovery" type="button" class="link" @click.stop="recover($event, server)">
                {{ server.controls.recovery.label }}
              </button>
              <span v-if="server.lastKnownText" class="last-known"
                ><Clock :size="12" aria-hidden="true" />{{ server.lastKnownText }}</span
              >
            </p>
          </div>
        </div>
      </div>
    </template>
  </TableFrame>
</template>

<style scoped>
.members {
  --table-row-height: 36px;
}

.server {
  min-width: calc(var(--table-width) + var(--table-end));
}

.server + .server {
  border-top: 1px solid var(--line);
}

.server .table-row {
  border-bottom: 0;
}

.server:hover {
  background: var(--bg-hover);
}

.server.selected {
  background: var(--bg-selected);
}

.server-cell {
  display: flex;
  align-items: center;
  gap: 6px;
}

.name {
  max-width: 220px;
  font-weight: var(--weight-strong);
  line-height: var(--control-small);
}

.address {
  font-size: var(--text-xs);
}

.controls {
  display: flex;
  margin-inline-start: auto;
}

.current {
  color: var(--accent);
}

.stale {
  color: var(--text-faint);
}

/* The faint colour has too little contrast on the selection's background. */
.stale.selected {
  color: var(--text-muted);
}

.outlier,
.warning {
  color: var(--warning);
}

.outlier {
  font-weight: var(--weight-strong);
}

.danger {
  color: var(--danger);
}

.table-note {
  max-width: var(--table-room);
  padding-block: 0 var(--s-2);
}

.cause p {
  display: flex;
  flex-wrap: wrap;
  column-gap: var(--s-3);
}

.last-known {
  display: inline-flex;
  align-items: center;
  gap: var(--s-1);
}

.cause strong {
  font-weight: var(--weight-strong);
}
</style>
