<script setup lang="ts">
/**
 * The status line below the title of the Locks and Services views. It shows what was scanned,
 * and a link to scan more paths.
 */
import { computed } from 'vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import StaleBadge from '#app/shared/view/components/patterns/StaleBadge.vue';
import { useCoordinationStore } from '../store.ts';

const { connectionId, isStale } = defineProps<{ connectionId: string; isStale: boolean; isDelayed: boolean }>();
const emit = defineEmits<{ further: [] }>();
const { t } = useText();
const { number, time } = useFormat();
const store = useCoordinationStore();
const connections = useConnectionsStore();

const state = computed(() => store.of(connectionId));
const isFrozen = computed(() => state.value.searched !== null && !connections.byId.get(connectionId)?.source);
</script>

<template>
  <StaleBadge v-if="state.report && (isStale || isFrozen)" :read-at-ms="state.report.atMs" />
  <StaleBadge v-else-if="isDelayed" delayed />
  <template v-if="state.search">
    <span>{{ t('coordination.locks.below', { path: state.search.path }) }}</span>
    <span>{{
      t('coordination.locks.searching', { nodes: number(state.search.nodes), found: number(state.search.found) })
    }}</span>
    <button type="button" class="link" @click="store.stopSearch(connectionId)">
      {{ t('coordination.locks.stop') }}
    </button>
  </template>
  <template v-else-if="state.report">
    <span v-if="isFrozen">{{ t('coordination.locks.frozen', { time: time(state.report.atMs) }) }}</span>
    <span v-if="state.searched !== null">{{ t('coordination.locks.searched', { path: state.searched }) }}</span>
    <span v-else-if="state.report.coverage === 'tree'">{{ t('coordination.locks.wholeTree') }}</span>
    <button v-if="state.searched !== null" type="button" class="link" @click="store.clearSearch(connectionId)">
      {{ t('coordination.locks.back') }}
    </button>
    <button type="button" class="link" @click="emit('further')">{{ t('coordination.locks.further') }}</button>
  </template>
</template>
