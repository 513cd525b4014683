<script setup lang="ts">
/** The data watches of one session, as of the last time that the user listed them. */
import { computed } from 'vue';
import type { ClientSession } from '../contract.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import DetailSection from '#app/shared/view/components/patterns/DetailSection.vue';
import IncompleteNote from '#app/shared/view/components/patterns/IncompleteNote.vue';
import SessionPathList from './SessionPathList.vue';
import { useSessionsStore } from './store.ts';

/** A server lists fewer watches within a few milliseconds. */
const MIN_SLOW_WATCHES = 10_000;

const { connectionId, client } = defineProps<{ connectionId: string; client: ClientSession }>();
const { t, count } = useText();
const { number, dateTime } = useFormat();
const sessions = useSessionsStore();

const state = computed(() => sessions.of(connectionId));
const listedAtMs = computed(() => state.value.report?.watchesAtMs ?? null);
const watched = computed(() => state.value.paths?.watched ?? null);
const subtrees = computed(() =>
  (state.value.paths?.watchedSubtrees ?? []).map(({ path, watches }) => ({
    path,
    note: `${client.watches === null ? '≥ ' : ''}${number(watches)}`,
  })),
);
const cost = computed(() => {
  const counts = state.value.report?.servers.map(({ watches }) => watches) ?? [];
  const known = counts.filter((watches) => watches !== null);
  const warn = (size: string): string => t('sessions.detail.warning', { cost: size });
  if (known.length === 0) return warn(t('sessions.detail.costUnknown'));
  const total = known.reduce((sum, watches) => sum + watches);
  if (known.length < counts.length) return warn(count('sessions.detail.costAtLeast', total));
  const size = count('sessions.detail.cost', total);
  return total < MIN_SLOW_WATCHES ? size : warn(size);
});
</script>

<template>
  <DetailSection
    :title="t('sessions.detail.watches')"
    :note="client.watches === null ? t('common.unknown') : number(client.watches)"
  >
    <p v-if="listedAtMs !== null && state.paths" class="text-note">
      {{ t(watched ? 'sessions.detail.listedAt' : 'sessions.detail.notInList', { time: dateTime(listedAtMs) }) }}
    </p>
    <p class="text-note">{{ cost }}</p>
    <Button size="small" class="list" :busy="state.busy === 'watches'" @click="sessions.listWatches(connectionId)">{{
      t('sessions.detail.list')
    }}</Button>
    <IncompleteNote :reasons="state.watchesIncomplete" />
    <ErrorNote
      v-if="state.watchesFailure"
      compact
      :failure="state.watchesFailure"
      :title="t('sessions.detail.listFailed')"
    />
  </DetailSection>
  <DetailSection v-if="subtrees.length > 0" :title="t('sessions.detail.watchedSubtrees')">
    <SessionPathList :connection-id="connectionId" :rows="subtrees" />
  </DetailSection>
  <DetailSection v-if="watched?.length" :title="t('sessions.detail.watchedPaths')">
    <SessionPathList :connection-id="connectionId" :rows="watched.map((path) => ({ path }))" />
    <p v-if="(client.watches ?? 0) > watched.length" class="text-note">
      {{ count('common.andMore', (client.watches ?? 0) - watched.length) }}
    </p>
  </DetailSection>
</template>

<style scoped>
.list {
  margin-top: var(--s-2);
}
</style>
