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
import DetailSection from '#app/shared/view/components/patterns/DetailSection.vue';

const { connectionId, path } = defineProps<{ connectionId: string; path: string }>();
const { t } = useText();
const store = useConfigurationStore();
const sessions = useSessionsStore();
const { result: nodeSessions, busy, failure, load } = useRequest<ZnodeOwnerAndWatchers>({ keepsResult: true });
const watchers = computed(() => nodeSessions.value?.watchers ?? null);
const loadWatchers = (): Promise<boolean> => load(() => store.fetchWatchers(connectionId, path));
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
      <ul v-else-if="watchers.length > 0">
        <li v-for="{ session, who, address, own } in watchers" :key="String(session)">
          <button
            type="button"
            class="link truncate"
            :title="t('sessions.owner')"
            @click="sessions.show(connectionId, session)"
          >
            {{ own ? t('sessions.thisWindow') : formatZnodeLabel(who ?? formatHexId(session)) }}
          </button>
          <span class="mono muted address">{{ address }}</span>
        </li>
      </ul>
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
p {
  margin-bottom: var(--s-2);
  overflow-wrap: anywhere;
}

li {
  display: flex;
  gap: var(--s-3);
  justify-content: space-between;
  line-height: 26px;
}

.address {
  flex: none;
}
</style>
