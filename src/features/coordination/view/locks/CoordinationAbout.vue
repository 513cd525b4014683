<script setup lang="ts">
/**
 * The status line below the title of the Locks and Services views. It shows which paths were scanned, the number of
 * requests, what was skipped, and a link to scan more paths.
 */
import { computed } from 'vue';
import { visible } from '../../../../core/model/visible-text.ts';
import { useFormat } from '../../../../app/view/i18n/use-format.ts';
import { useText } from '../../../../app/view/i18n/use-text.ts';
import { useConnectionsStore } from '../../../../app/view/stores/connections.ts';
import { useCoordinationStore } from '../store.ts';

/** Longer lists of scanned paths are cut off with an ellipsis. */
const PLACES_SHOWN = 4;

const { connectionId } = defineProps<{ connectionId: string }>();
const emit = defineEmits<{ further: [] }>();
const { t, count } = useText();
const { number, time } = useFormat();
const store = useCoordinationStore();
const connections = useConnectionsStore();

const facts = computed(() => store.of(connectionId));
const isLive = computed(
  () =>
    connections.byId.get(connectionId)?.state === 'connected' &&
    facts.value.searched === null &&
    facts.value.failure === null,
);
const places = computed(() => {
  const all = facts.value.report?.places ?? [];
  return [...all.slice(0, PLACES_SHOWN).map(visible), ...(all.length > PLACES_SHOWN ? ['…'] : [])].join(
    t('common.list'),
  );
});
</script>

<template>
  <template v-if="facts.search">
    <span>{{ t('coordination.locks.below', { path: facts.search.path }) }}</span>
    <span>{{
      t('coordination.locks.searching', { nodes: number(facts.search.nodes), found: number(facts.search.found) })
    }}</span>
    <button type="button" class="link" @click="store.stopSearch(connectionId)">
      {{ t('coordination.locks.stop') }}
    </button>
  </template>
  <template v-else-if="facts.report">
    <span>{{
      isLive ? t('coordination.locks.live') : t('coordination.locks.asOf', { time: time(facts.report.atMs) })
    }}</span>
    <span v-if="facts.searched !== null">{{ t('coordination.locks.searched', { path: facts.searched }) }}</span>
    <span v-else-if="facts.report.coverage === 'tree'">{{
      count('coordination.locks.wholeTree', facts.report.requests)
    }}</span>
    <span v-else-if="places === ''">{{ t('coordination.locks.noPlaces') }}</span>
    <span v-else>{{ count('coordination.locks.places', facts.report.requests, { places }) }}</span>
    <span v-if="facts.report.unreadableTotal > 0" :title="facts.report.unreadable.map(visible).join('\n')">{{
      count('coordination.locks.unreadable', facts.report.unreadableTotal)
    }}</span>
    <span v-if="facts.report.coverage === 'ephemerals'">{{ t('coordination.locks.allEphemerals') }}</span>
    <span v-else-if="facts.report.more || facts.report.coverage === 'partial'">{{ t('coordination.locks.more') }}</span>
    <button v-if="facts.searched !== null" type="button" class="link" @click="store.leaveSearch(connectionId)">
      {{ t('coordination.locks.back') }}
    </button>
    <button type="button" class="link" @click="emit('further')">{{ t('coordination.locks.further') }}</button>
  </template>
</template>
