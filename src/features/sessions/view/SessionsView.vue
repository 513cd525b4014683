<script setup lang="ts">
/**
 * The Sessions view. The selected session has a pane beside the list or, if a local ensemble records it, a wide one below
 * the list.
 */
import { computed, ref, useTemplateRef, watch } from 'vue';
import Splitter from '#app/shared/view/components/base/Splitter.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import SessionInspector from './recording/SessionInspector.vue';
import { useRecording } from './recording/store.ts';
import SessionDetail from './SessionDetail.vue';
import SessionList from './SessionList.vue';
import { useSessionsStore } from './store.ts';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t } = useText();
const sessions = useSessionsStore();
const { recording, failure } = useRecording(connectionId);
const list = useTemplateRef<{ $el: HTMLElement }>('list');

const inspectorPercent = ref<number>(62);
const selected = computed(() => sessions.of(connectionId).selected);
const selectedAtMs = computed(() => sessions.of(connectionId).selectedAtMs);
const client = computed(
  () => sessions.of(connectionId).report?.sessions.find(({ session }) => session === selected.value) ?? null,
);
const isUnrecorded = computed(() => recording.value === null || (recording.value === undefined && failure.value));
const showsInspector = computed(() => Boolean(recording.value) && selected.value !== null);

const getSelectedRow = () => list.value?.$el.querySelector<HTMLElement>('[data-row][aria-pressed="true"]');

// The inspector must not cover the row that has opened it.
watch(showsInspector, () => requestAnimationFrame(() => getSelectedRow()?.scrollIntoView({ block: 'nearest' })), {
  flush: 'post',
});

function closeInspector(): void {
  getSelectedRow()?.focus();
  void sessions.select(connectionId, null);
}
</script>

<template>
  <Splitter
    v-model="inspectorPercent"
    of="second"
    direction="vertical"
    :label="t('common.resize')"
    :single="!showsInspector"
  >
    <template #first>
      <SessionList ref="list" :connection-id="connectionId" :recording="recording ?? null">
        <template #detail>
          <SessionDetail
            v-if="isUnrecorded && selected !== null"
            :connection-id="connectionId"
            :session="selected"
            :client="client"
          />
        </template>
      </SessionList>
    </template>
    <template #second>
      <SessionInspector
        v-if="recording && selected !== null"
        :key="`${selected} ${selectedAtMs}`"
        :connection-id="connectionId"
        :session="selected"
        :client="client"
        :recording="recording"
        :opens-at-ms="selectedAtMs"
        @close="closeInspector"
        @keydown.esc.stop="closeInspector"
      />
    </template>
  </Splitter>
</template>

<style scoped>
/* In a low window, the list scrolls until the neighbours of the selected session are in view too. */
:deep([data-row][aria-pressed='true']) {
  scroll-margin-block: calc(2 * var(--row-list));
}
</style>
