<script setup lang="ts">
/**
 * Shows links to the znodes that a lens's table row or finding is based on. If a session owns the first of these
 * znodes, a link to that session is also shown.
 */
import { formatHexId } from '#core/model/zxid.ts';
import { isViewer } from '#app/shared/view/base/viewer.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { formatZnodeLabel } from '#core/values/readable-names.ts';
import { useLensesStore } from './store.ts';
import { useSessionsStore } from '../../sessions/view/store.ts';
import DetailSection from '#app/shared/view/components/patterns/DetailSection.vue';

defineProps<{ connectionId: string; paths: readonly string[]; session: bigint | null }>();
const { t, count } = useText();
const connections = useConnectionsStore();
const sessions = useSessionsStore();
const lenses = useLensesStore();
</script>

<template>
  <DetailSection v-if="session !== null && !connections.byId.get(connectionId)?.source" :title="t('lenses.session')">
    <span v-if="isViewer()" class="mono selectable">{{ formatHexId(session) }}</span>
    <button v-else type="button" class="link mono" @click="sessions.show(connectionId, session)">
      {{ formatHexId(session) }}
    </button>
  </DetailSection>
  <DetailSection v-if="paths.length > 0" :title="count('lenses.nodes', paths.length)">
    <button
      v-for="path in paths"
      :key="path"
      type="button"
      class="link mono"
      @click="lenses.showNode(connectionId, path)"
    >
      {{ formatZnodeLabel(path) }}
    </button>
  </DetailSection>
</template>

<style scoped>
.link {
  display: block;
  padding: var(--s-1) 0;
  font-weight: normal;
  white-space: normal;
  overflow-wrap: anywhere;
}
</style>
