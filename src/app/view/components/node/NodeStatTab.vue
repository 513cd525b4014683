<script setup lang="ts">
/** Shows every field of a znode's Stat, formatted and with an explanation. */
import { Check, Copy } from '@lucide/vue';
import { computed, ref } from 'vue';
import type { Stat } from '../../../../core/model/stat.ts';
import { getZnodeName, splitSequenceSuffix } from '../../../../core/model/znode-path.ts';
import { getZxidCounter, getZxidEpoch, formatHexId } from '../../../../core/model/zxid.ts';
import { useFormat } from '../../i18n/use-format.ts';
import { useText } from '../../i18n/use-text.ts';
import { useConnectionsStore } from '../../stores/connections.ts';
import Badge from '../base/Badge.vue';
import IconButton from '../base/IconButton.vue';
import GlossaryTerm from '../base/GlossaryTerm.vue';
import Tooltip from '../base/Tooltip.vue';
import { useCopyToClipboard } from '../base/use-copy-to-clipboard.ts';
import { ephemeralOwnerLinkExtensions } from './extensions.ts';

const { connectionId, stat, path, sessionId } = defineProps<{
  connectionId: string;
  stat: Stat;
  path: string;
  sessionId: bigint;
}>();
const { t } = useText();
const copyText = useCopyToClipboard();
const { number, bytes, dateTime } = useFormat();
const connections = useConnectionsStore();

type StatField = keyof Stat;
interface StatRow {
  readonly field: StatField;
  readonly value: string;
  readonly detail: string;
  readonly copyText: string;
  readonly mine?: boolean;
  /** The glossary term that explains the value. */
  readonly word?: 'epoch' | 'ephemeral';
}

function buildCountRow(field: 'version' | 'cversion' | 'aversion' | 'numChildren' | 'dataLength'): StatRow {
  const value = stat[field];
  return {
    field,
    value: number(value),
    detail: field === 'dataLength' && value >= 1000 ? bytes(value) : '',
    copyText: String(value),
  };
}

function buildZxidRow(field: 'czxid' | 'mzxid' | 'pzxid'): StatRow {
  const value = stat[field];
  if (connections.byId.get(connectionId)?.product === 'keeper') {
    // In ClickHouse Keeper, a zxid is a plain counter without an epoch.
    return { field, value: formatHexId(value), detail: '', copyText: formatHexId(value) };
  }
  const detail = t('node.stat.zxid', { epoch: getZxidEpoch(value), counter: number(getZxidCounter(value)) });
  return { field, value: formatHexId(value), detail, copyText: formatHexId(value), word: 'epoch' };
}

function buildDateRow(field: 'ctime' | 'mtime'): StatRow {
  const ms = Number(stat[field]);
  // A badly wrong server clock can produce a time outside the range of `Date`.
  const iso = Math.abs(ms) <= 8.64e15 ? new Date(ms).toISOString() : '';
  if (iso === '') return { field, value: String(stat[field]), detail: '', copyText: String(stat[field]) };
  return {
    field,
    value: dateTime(ms),
    detail: t('node.stat.utc', { time: iso.replace('T', ' ').replace('Z', '') }),
    copyText: iso,
  };
}

const ownerRow = computed<StatRow>(() => {
  const value = stat.ephemeralOwner;
  const id = formatHexId(value);
  return {
    field: 'ephemeralOwner',
    value: id,
    detail: value === 0n ? t('node.stat.notEphemeral') : '',
    copyText: id,
    word: 'ephemeral',
    mine: value !== 0n && value === sessionId,
  };
});
/** Whether to link to the session that owns the znode. A file source has no client sessions to link to. */
const hasClient = computed(
  () => stat.ephemeralOwner !== 0n && connections.byId.get(connectionId)?.source?.can.servers !== false,
);
const groups = computed(() => [
  {
    name: 'data' as const,
    rows: [buildCountRow('dataLength'), buildCountRow('version'), buildDateRow('mtime'), buildZxidRow('mzxid')],
  },
  { name: 'children' as const, rows: [buildCountRow('numChildren'), buildCountRow('cversion'), buildZxidRow('pzxid')] },
  { name: 'acl' as const, rows: [buildCountRow('aversion')] },
  { name: 'node' as const, rows: [buildDateRow('ctime'), buildZxidRow('czxid'), ownerRow.value] },
]);
const sequence = computed(() => splitSequenceSuffix(getZnodeName(path))?.sequence);

const ZXID_FIELDS: ReadonlySet<StatField> = new Set(['czxid', 'mzxid', 'pzxid']);
const explainField = (field: StatField): string =>
  `${t(`node.stat.fields.${field}`)}${ZXID_FIELDS.has(field) ? ` ${t('word.zxid')}` : ''}`;

const copied = ref<string>('');
async function copy(field: string, text: string): Promise<void> {
  if (await copyText(text, null)) copied.value = field;
}
</script>

<template>
  <div class="stat" tabindex="0">
    <table :aria-label="t('node.stat.label', { path })">
      <tbody v-for="group in groups" :key="group.name">
        <tr class="group part-title">
          <th colspan="4" scope="rowgroup">{{ t(`node.stat.groups.${group.name}`) }}</th>
        </tr>
        <tr v-for="row in group.rows" :key="row.field">
          <th scope="row" class="field mono">
            <Tooltip side="right" :text="explainField(row.field)"
              ><span tabindex="0">{{ row.field }}</span></Tooltip
            >
          </th>
          <td class="value selectable">
            <span class="mono main">{{ row.value }}</span>
            <Badge v-if="row.mine" tone="accent">{{ t('node.stat.thisSession') }}</Badge>
            <template v-if="row.field === 'ephemeralOwner' && hasClient">
              <button
                v-for="link in ephemeralOwnerLinkExtensions.items"
                :key="link.label"
                type="button"
                class="link"
                @click="link.open(connectionId, stat.ephemeralOwner)"
              >
                {{ t(link.label) }}
              </button>
            </template>
            <span v-if="row.detail" class="also numeric">
              <GlossaryTerm v-if="row.word" :word="row.word">{{ row.detail }}</GlossaryTerm>
              <template v-else>{{ row.detail }}</template>
            </span>
          </td>
          <td class="tool">
            <IconButton
              size="small"
              :icon="copied === row.field ? Check : Copy"
              :label="copied === row.field ? t('common.copied') : t('node.stat.copy', { field: row.field })"
              @click="copy(row.field, row.copyText)"
            />
          </td>
          <td class="explanation">{{ t(`node.stat.fields.${row.field}`) }}</td>
        </tr>
        <tr v-if="group.name === 'node' && sequence !== undefined">
          <th scope="row" class="field">{{ t('node.stat.sequence') }}</th>
          <td class="value selectable">
            <span class="mono main">{{ sequence }}</span>
          </td>
          <td class="tool" />
          <td class="explanation">{{ t('node.stat.sequenceText') }}</td>
        </tr>
      </tbody>
    </table>
  </div>
</template>

<style scoped>
.stat {
  height: 100%;
  padding: var(--s-1) var(--s-4) var(--s-4);
  overflow: auto;
  container-type: inline-size;
}

table {
  width: 100%;
  max-width: 1080px;
}

.group th {
  padding: var(--s-3) 0 2px;
  border-bottom: 1px solid var(--line);
}

tr:not(.group):hover {
  background: var(--bg-hover);
}

.field,
td {
  height: 26px;
  padding: 3px var(--s-2) 3px 0;
  vertical-align: baseline;
}

.field {
  width: 132px;
  padding-left: 2px;
  color: var(--text-muted);
  white-space: nowrap;
}

.value {
  width: 1%;
  white-space: nowrap;
}

.main {
  margin-right: var(--s-2);
}

.also {
  color: var(--text-muted);
  font-size: var(--text-sm);
}

.tool {
  width: 24px;
  padding: 0;
}

.tool :deep(button:not(:focus-visible)) {
  opacity: 0.35;
}

tr:hover .tool :deep(button) {
  opacity: 1;
}

.tool :deep(button) {
  vertical-align: middle;
}

.explanation {
  padding-left: var(--s-4);
  color: var(--text-faint);
  font-size: var(--text-sm);
}

@container (max-width: 780px) {
  .explanation {
    display: none;
  }

  .value {
    width: auto;
  }
}
</style>
