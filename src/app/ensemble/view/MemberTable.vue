<script setup lang="ts">
/** The table of an ensemble's servers. A server that is not online keeps its last values, with the cause below them. */
import { Clock, Ellipsis, MapPin, TriangleAlert } from '@lucide/vue';
import { useTemplateRef } from 'vue';
import { useText } from '../../shared/view/i18n/use-text.ts';
import DropdownMenu from '../../shared/view/components/base/DropdownMenu.vue';
import IconButton from '../../shared/view/components/base/IconButton.vue';
import Tooltip from '../../shared/view/components/base/Tooltip.vue';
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
  type ServerValueField,
} from './server-fields.ts';
import { useFittingColumns } from './use-fitting-columns.ts';
import type { DisplayedServer } from './use-displayed-servers.ts';
import { isViewer } from '../../shared/view/base/viewer.ts';

const LEADING_COLUMNS = ['myid', 'server', 'role'] as const;
const COLUMNS = [...LEADING_COLUMNS, ...VALUE_FIELDS] as const;

defineProps<{ connectionId: string; servers: readonly DisplayedServer[]; label: string; selected: string | null }>();
const emit = defineEmits<{ select: [address: string]; enterAddress: [server: DisplayedServer] }>();
const { t } = useText();
const hiddenFields = useFittingColumns(useTemplateRef<HTMLElement>('table'), OPTIONAL_FIELDS);

const getColumnClasses = (column: (typeof COLUMNS)[number]): Record<string, boolean> => ({
  [column]: true,
  number: !['myid', 'server', 'role', 'zxid', 'version'].includes(column),
  secondary: SECONDARY_FIELDS.includes(column as ServerValueField),
  omitted: hiddenFields.value.includes(column as ServerValueField),
});
const describeOutliers = ({ outliers }: DisplayedServer): string =>
  [...outliers].map((kind) => t(`cluster.outlier.${kind}`)).join(t('common.sentences'));

function moveFocus(event: KeyboardEvent, step: number): void {
  const button = event.currentTarget as HTMLElement;
  const buttons = [...(button.closest('table')?.querySelectorAll<HTMLElement>('.name') ?? [])];
  buttons[buttons.indexOf(button) + step]?.focus();
}
</script>

<template>
  <div class="frame">
    <table ref="table" class="plain-table numeric" :aria-label="label">
      <thead class="table-head">
        <tr>
          <th v-for="column in LEADING_COLUMNS" :key="column" scope="col" :class="getColumnClasses(column)">
            <Tooltip side="top" :text="t(`cluster.help.${column}`)">
              <span tabindex="0">{{ t(`cluster.field.${column}`) }}</span>
            </Tooltip>
          </th>
          <th v-for="{ title, help } in memberColumnProviders.items" :key="title" scope="col" class="added">
            <Tooltip side="top" :text="t(help)">
              <span tabindex="0">{{ t(title) }}</span>
            </Tooltip>
          </th>
          <th v-for="column in VALUE_FIELDS" :key="column" scope="col" :class="getColumnClasses(column)">
            <Tooltip side="top" :text="t(`cluster.help.${column}`)">
              <span tabindex="0">{{ t(`cluster.field.${column}`) }}</span>
            </Tooltip>
          </th>
        </tr>
      </thead>
      <tbody
        v-for="server in servers"
        :key="server.address"
        :class="{ stale: !server.isLive, selected: server.address === selected }"
        :data-server="server.address"
        @click="emit('select', server.address)"
      >
        <tr>
          <td>{{ server.myid ?? NO_VALUE }}</td>
          <th scope="row">
            <span class="server-cell">
              <ServerStateDot :server="server" />
              <button
                type="button"
                class="name truncate"
                :title="server.address"
                :aria-label="server.address"
                :aria-pressed="server.address === selected"
                @keydown.down.prevent="moveFocus($event, 1)"
                @keydown.up.prevent="moveFocus($event, -1)"
              >
                {{ server.name }}
              </button>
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
          </th>
          <td class="role"><ServerRole :server="server" /></td>
          <td v-for="{ title, cell } in memberColumnProviders.items" :key="title" class="added">
            <component :is="cell" :connection-id="connectionId" :address="server.address" />
          </td>
          <td
            v-for="field in VALUE_FIELDS"
            :key="field"
            class="selectable"
            :class="[getColumnClasses(field), { mono: field === 'zxid', outlier: isOutlierField(server, field) }]"
            :title="explainServerField(server, field)"
          >
            {{ formatServerField(server, field) }}
          </td>
        </tr>
        <tr v-if="!server.isLive">
          <td class="cause" />
          <td
            class="cause selectable"
            :class="server.variant"
            :colspan="COLUMNS.length + memberColumnProviders.items.length - 1"
          >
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
              <span v-if="server.lastKnownText" class="last-known"
                ><Clock :size="12" aria-hidden="true" />{{ server.lastKnownText }}</span
              >
            </p>
          </td>
        </tr>
      </tbody>
    </table>
  </div>
</template>

<style scoped>
.frame {
  overflow-x: auto;
  container: members / inline-size;
}

table {
  white-space: nowrap;
}

th,
td {
  height: 36px;
  padding: 0 var(--s-2);
}

thead th {
  height: var(--control);
}

tr > :first-child {
  width: 1%;
  padding-inline-start: var(--s-3);
}

tr > :last-child,
tr > :nth-last-child(1 of :not(.secondary, .omitted)) {
  padding-inline-end: var(--s-3);
}

tbody:hover {
  background: var(--bg-hover);
}

tbody.selected {
  background: var(--bg-selected);
}

.number {
  text-align: end;
}

.version,
.added {
  padding-inline-start: var(--s-4);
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

.cause {
  height: auto;
  padding-bottom: var(--s-2);
}

/* Size containment keeps a long cause from widening the columns. */
.cause p {
  display: flex;
  flex-wrap: wrap;
  column-gap: var(--s-3);
  max-width: calc(100cqi - 80px);
  white-space: normal;
  contain: inline-size;
}

.last-known {
  display: inline-flex;
  align-items: center;
  gap: var(--s-1);
}

.cause strong {
  font-weight: var(--weight-strong);
}

.omitted {
  display: none;
}

@container members (max-width: 1040px) {
  .secondary {
    display: none;
  }
}

@container members (max-width: 860px) {
  th,
  td {
    padding-inline: var(--s-1);
  }

  .version,
  .added {
    padding-inline-start: var(--s-2);
  }
}
</style>
