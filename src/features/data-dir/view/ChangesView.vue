<script setup lang="ts">
/**
 * Searches the transaction logs of a data directory by path, time, session and operation type. The newest changes come
 * first.
 */
import { computed, reactive, ref, shallowRef, watch } from 'vue';
import type { ChangeQuery, LoggedChange, PutBackWish } from '../contract.ts';
import { readVisible, visible } from '../../../core/model/visible-text.ts';
import { pathProblem } from '../../../core/model/zpath.ts';
import { formatId, parseId } from '../../../core/model/zxid.ts';
import { useFormat } from '../../../app/view/i18n/use-format.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { CHANGE_KINDS, useAsked, useDataDirStore } from './store.ts';
import { useTreeStore } from '../../../app/view/stores/tree.ts';
import Button from '../../../app/view/components/base/Button.vue';
import EmptyState from '../../../app/view/components/base/EmptyState.vue';
import ErrorNote from '../../../app/view/components/base/ErrorNote.vue';
import Select from '../../../app/view/components/base/Select.vue';
import TextField from '../../../app/view/components/base/TextField.vue';
import { rememberPart } from '../../../app/view/components/node/last-part.ts';
import NodeSides from '../../../app/view/components/jobs/NodeSides.vue';
import DataTable from '../../../app/view/components/patterns/DataTable.vue';
import DetailPart from '../../../app/view/components/patterns/DetailPart.vue';
import SideDetail from '../../../app/view/components/patterns/SideDetail.vue';
import ViewPage from '../../../app/view/components/patterns/ViewPage.vue';
import type { Column } from '../../../app/view/components/patterns/table-rows.ts';
import PutBack from './PutBack.vue';
import SessionName from './SessionName.vue';
import { wishOfSession } from './put-back-wishes.ts';
import { typedMoment } from './typed-moment.ts';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t, count } = useText();
const { dateTime } = useFormat();
const dataDirs = useDataDirStore();
const trees = useTreeStore();
const desk = dataDirs.of(connectionId);

const form = reactive({ path: '', session: '', since: '', until: '', kind: 'all' });
const query = shallowRef<ChangeQuery>({});
const problems = shallowRef<Partial<Record<keyof typeof form, string>>>({});
const olderThan = ref<bigint | null>(null);
const selected = ref<string | null>(null);
const found = useAsked('dataDir.changes', () => ({
  connectionId,
  query: { ...query.value, ...(olderThan.value !== null && { lastZxid: olderThan.value - 1n }) },
}));
const rows = computed(() => found.value?.changes ?? []);
const chosen = computed(() => rows.value.find(({ zxid }) => String(zxid) === selected.value));
/** The path that the selected transaction changed, or null unless it has exactly one operation. */
const changed = computed(() => (chosen.value?.partsTotal === 1 ? (chosen.value.parts[0]?.path ?? null) : null));
const sides = useAsked('dataDir.difference', () =>
  chosen.value === undefined || changed.value === null
    ? null
    : { connectionId, path: changed.value, zxid: chosen.value.zxid },
);
const undoText = computed(
  () =>
    `${t('dataDir.putBack.sessionText')} ${query.value.path === undefined ? '' : t('dataDir.putBack.within', { path: query.value.path })}`,
);
const kinds = computed(() =>
  (['all', ...CHANGE_KINDS] as const).map((value) => ({ value, label: t(`dataDir.kinds.${value}`) })),
);

function search(): void {
  const path =
    readVisible(form.path.trim())
      .replace(/(.)\/$/, '$1')
      .replace(/^[^/]/, '/$&') || undefined;
  const session = form.session.trim() === '' ? undefined : parseId(form.session.trim().toLowerCase());
  const [since, until] = [form.since, form.until].map((text) => (text.trim() === '' ? undefined : typedMoment(text)));
  problems.value = {
    ...(path !== undefined && pathProblem(path) !== null && { path: t('dataDir.changes.badPath') }),
    ...(session === null && { session: t('dataDir.changes.badSession') }),
    ...(since === null && { since: t('dataDir.time.forms') }),
    ...(until === null && { until: t('dataDir.time.forms') }),
  };
  if (Object.keys(problems.value).length > 0) return;
  olderThan.value = null;
  query.value = {
    path,
    session: session ?? undefined,
    kinds: CHANGE_KINDS.filter((kind) => form.kind === 'all' || form.kind === kind),
    ...(since && (since.to === 'zxid' ? { firstZxid: since.zxid } : { sinceMs: since.atMs })),
    ...(until && (until.to === 'zxid' ? { lastZxid: until.zxid } : { untilMs: until.atMs })),
  };
}
watch(() => form.kind, search);
watch(
  () => desk.sought,
  ({ path = '', session, firstZxid, lastZxid, kinds: [kind = 'all'] = [] }) => {
    const id = (value?: bigint): string => (value === undefined ? '' : formatId(value));
    Object.assign(form, { path, kind, session: id(session), since: id(firstZxid), until: id(lastZxid) });
    search();
  },
  { immediate: true },
);

const kindOf = ({ multi, parts: [first], partsTotal }: LoggedChange): string =>
  multi && partsTotal > 1 ? count('dataDir.changes.multi', partsTotal) : t(`dataDir.kinds.${first?.kind ?? 'error'}`);
const columns = computed<Column<LoggedChange>[]>(() => [
  { key: 'when', label: t('dataDir.columns.when'), width: '176px', text: ({ atMs }) => dateTime(atMs) },
  { key: 'kind', label: t('dataDir.columns.kind'), width: '120px', text: kindOf },
  {
    key: 'path',
    label: t('dataDir.columns.path'),
    width: 'minmax(110px, 2fr)',
    mono: true,
    text: ({ parts }) => visible(parts[0]?.path ?? ''),
  },
  { key: 'who', label: t('dataDir.who.title'), width: 'minmax(110px, 1fr)', spare: true },
  { key: 'zxid', label: 'zxid', width: '100px', mono: true, spare: true, text: ({ zxid }) => formatId(zxid) },
]);
const title = computed(() =>
  found.busy
    ? t('dataDir.searching')
    : count(found.value?.more === true ? 'dataDir.changes.more' : 'dataDir.changes.found', rows.value.length),
);

const offersOf = ({ session, zxid }: LoggedChange): { label: string; wish: PutBackWish }[] => [
  { label: t('dataDir.putBack.change'), wish: wishOfSession(session, query.value.path, zxid, zxid) },
  { label: t('dataDir.putBack.sessionSince'), wish: wishOfSession(session, query.value.path, zxid) },
  { label: t('dataDir.putBack.session'), wish: wishOfSession(session, query.value.path) },
];

function openLife(path: string): void {
  rememberPart(connectionId, 'life');
  void trees.goTo(connectionId, path);
}
</script>

<template>
  <ViewPage :label="t('dataDir.view.changes.name')" :title="title" :waiting="found.busy">
    <template #about>
      <span>{{ t('dataDir.changes.about') }}</span>
      <button v-if="olderThan !== null" type="button" class="link" @click="olderThan = null">
        {{ t('dataDir.newest') }}
      </button>
      <button v-if="found.value?.more" type="button" class="link" @click="olderThan = rows.at(-1)?.zxid ?? null">
        {{ t('dataDir.older') }}
      </button>
    </template>
    <form @submit.prevent="search">
      <TextField v-model="form.path" mono :label="t('dataDir.columns.below')" :problem="problems.path" />
      <TextField
        v-model="form.since"
        :label="t('dataDir.changes.since')"
        :placeholder="t('dataDir.changes.sinceExample')"
        :problem="problems.since"
      />
      <TextField v-model="form.until" :label="t('dataDir.changes.until')" :problem="problems.until" />
      <TextField v-model="form.session" mono :label="t('dataDir.who.session')" :problem="problems.session" />
      <Select v-model="form.kind" :label="t('dataDir.columns.kind')" :options="kinds" />
      <Button type="submit" class="go">{{ t('dataDir.changes.search') }}</Button>
    </form>
    <ErrorNote v-if="found.failure" :failure="found.failure" :title="t('dataDir.failed')" />
    <DataTable
      v-else-if="rows.length > 0"
      v-model:selected="selected"
      :label="t('dataDir.view.changes.name')"
      :columns="columns"
      :rows="rows"
      :key-of="(row) => String(row.zxid)"
    >
      <template #who="{ row }"><SessionName :connection-id="connectionId" :session="row.session" /></template>
    </DataTable>
    <EmptyState v-else-if="!found.busy" compact drawing="empty" :title="t('dataDir.changes.none')" />
    <div v-if="changed && sides.value && !sides.busy" class="difference">
      <NodeSides
        :path="changed"
        :a="sides.value.before"
        :b="sides.value.after"
        :label-a="t('dataDir.life.before')"
        :label-b="t('dataDir.life.after')"
      />
    </div>
    <template #detail>
      <SideDetail
        v-if="chosen"
        :key="String(chosen.zxid)"
        :title="kindOf(chosen)"
        :address="formatId(chosen.zxid)"
        @close="selected = null"
      >
        <DetailPart :title="dateTime(chosen.atMs)">
          <div class="parts">
            <p v-for="({ path, kind }, at) in chosen.parts" :key="at">
              {{ t(`dataDir.kinds.${kind}`) }}
              <button v-if="path" type="button" class="link mono" @click="openLife(path)">{{ visible(path) }}</button>
            </p>
          </div>
          <p v-if="chosen.partsTotal > chosen.parts.length">
            {{ count('common.andMore', chosen.partsTotal - chosen.parts.length) }}
          </p>
          <p>
            <button
              type="button"
              class="link"
              @click="dataDirs.move(connectionId, { to: 'zxid', zxid: chosen.zxid - 1n })"
            >
              {{ t('dataDir.treeBefore') }}
            </button>
          </p>
        </DetailPart>
        <PutBack :connection-id="connectionId" :text="undoText" :offers="offersOf(chosen)" />
        <SessionName whole :connection-id="connectionId" :session="chosen.session" />
      </SideDetail>
    </template>
  </ViewPage>
</template>

<style scoped>
form {
  display: grid;
  grid-template-columns: repeat(5, minmax(0, 1fr)) max-content;
  align-items: start;
  gap: var(--s-2);
  margin-bottom: var(--s-4);
}

.difference {
  position: sticky;
  bottom: calc(-1 * var(--s-6));
  display: grid;
  grid-template: minmax(0, 1fr) / minmax(0, 1fr);
  height: clamp(190px, 28vh, 360px);
  margin-inline: calc(-1 * var(--s-2));
  padding: var(--s-2);
  background: var(--bg-sheet);
}

.parts {
  max-height: 130px;
  margin-bottom: var(--s-2);
  overflow: auto;
  white-space: nowrap;
}

.go {
  justify-self: start;
  margin-top: 21px;
}
</style>
