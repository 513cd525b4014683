<script setup lang="ts">
/**
 * Lists the sessions that watch a znode. Unless a local ensemble has recorded them, the query puts load on the servers,
 * so it runs only when the user requests it.
 */
import { computed } from 'vue';
import { formatHexId } from '#core/model/zxid.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { formatZnodeLabel } from '#core/values/readable-names.ts';
import { useConfigurationStore } from './store.ts';
import type { ZnodeOwnerAndWatchers } from '../../sessions/contract.ts';
import { useSessionsStore } from '../../sessions/view/store.ts';
import CurrentZnodeWatchers from '../../sessions/view/recording/CurrentZnodeWatchers.vue';
import Button from '#app/shared/view/components/base/Button.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import DataTable from '#app/shared/view/components/patterns/DataTable.vue';
import type { TableColumn } from '#app/shared/view/components/patterns/table-rows.ts';
import DetailSection from '#app/shared/view/components/patterns/DetailSection.vue';

const { connectionId, path } = defineProps<{ connectionId: string; path: string }>();
const { t } = useText();
const store = useConfigurationStore();
const sessions = useSessionsStore();
const { result: nodeSessions, busy, failure, load } = useRequest<ZnodeOwnerAndWatchers>({ keepsResult: true });
const watchers = computed(() => nodeSessions.value?.watchers ?? null);
const loadWatchers = (): Promise<boolean> => load(() => store.fetchWatchers(connectionId, path));

const columns = computed((): TableColumn<NonNullable<typeof watchers.value>[number]>[] => [
  {
    key: 'who',
    label: t('sessions.column.who'),
    text: ({ own, who, session }) => (own ? t('sessions.thisWindow') : formatZnodeLabel(who ?? formatHexId(session))),
  },
  {
    key: 'address',
    kind: 'whole',
    label: t('sessions.column.machine'),
    mono: true,
    text: ({ address }) => address ?? '',
  },
]);
</script>

<template>
  <CurrentZnodeWatchers
    :key="`${connectionId} ${path}`"
    :connection-id="connectionId"
    :path="path"
    :title="t('configuration.detail.watchers')"
  >
    <DetailSection :title="t('configuration.detail.watchers')">
      <p v-if="nodeSessions === null" class="muted">{{ t('configuration.detail.askCost') }}</p>
      <p v-else-if="watchers === null" class="muted">{{ t('configuration.detail.untold') }}</p>
      <p v-else-if="watchers.length === 0 && nodeSessions.listsAllWatchers" class="muted">
        {{ t('configuration.detail.nobody') }}
      </p>
      <DataTable
        v-else-if="watchers.length > 0"
        table-id="entryWatchers"
        class="watchers"
        :selected="null"
        :label="t('configuration.detail.watchers')"
        :columns="columns"
        :rows="watchers"
        :key-of="({ session }) => String(session)"
        @update:selected="$event === null || sessions.show(connectionId, BigInt($event))"
      />
      <p v-if="watchers !== null && !nodeSessions?.listsAllWatchers" class="muted">{{ t('sessions.someWatchers') }}</p>
      <p v-if="nodeSessions?.setting" class="muted selectable">
        {{ t('configuration.detail.setting', { line: nodeSessions.setting }) }}
      </p>
      <p v-if="watchers !== null" class="muted">{{ t('sessions.dataWatchesOnly') }}</p>
      <Button size="small" :busy="busy" @click="loadWatchers">{{ t('configuration.detail.ask') }}</Button>
      <ErrorNote v-if="failure" compact :failure="failure" :title="t('configuration.detail.watchers')" />
    </DetailSection>
  </CurrentZnodeWatchers>
</template>

<style scoped>
p,
.watchers {
  margin-bottom: var(--s-2);
  overflow-wrap: anywhere;
}
</style>
