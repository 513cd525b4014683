<script setup lang="ts">
/**
 * Announces each change in an ensemble's health to screen readers. The visible health indicators are not ARIA live
 * regions, so each change is announced only once, by this component. States that last only briefly, such as a leader
 * election, are not announced.
 */
import { useTimeoutFn } from '@vueuse/core';
import { computed, ref, watch } from 'vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { useEnsembleStatusStore } from '../stores/status-store.ts';
import { listLocalEnsembles } from '../stores/local-servers.ts';
import { useHealthTextFormatter } from './use-health-text-formatter.ts';

const ANNOUNCE_DEBOUNCE_MS = 1_500;

const { t, language } = useText();
const { formatLine } = useHealthTextFormatter();
const connections = useConnectionsStore();
const ensembleStatus = useEnsembleStatusStore();

const announcement = ref<string>('');
/**
 * The health text of each ensemble, keyed by profile ID. A local ensemble and the connection to it have the same
 * profile ID, so their health is announced only once.
 */
const currentTexts = computed<ReadonlyMap<string, string>>(() => {
  const texts = new Map<string, string>();
  for (const ensemble of listLocalEnsembles()) {
    const view = ensembleStatus.ofLocalEnsemble(ensemble);
    if (view !== null)
      texts.set(ensemble.profileId, t('status.announcement', { name: ensemble.name, text: formatLine(view) }));
  }
  for (const { connectionId, profileId, name } of connections.list) {
    const view = ensembleStatus.of(connectionId);
    if (view !== null)
      texts.set(profileId, t('status.announcement', { name, text: formatLine({ ...view, oldSinceMs: null }) }));
  }
  return texts;
});
let announcedTexts = new Map<string, string>();

/**
 * Announces each changed health status to screen readers. The first status of an ensemble is not announced, because it
 * is already on the screen.
 */
function announceChanges(): void {
  const changed = [...currentTexts.value].filter(
    ([id, text]) => announcedTexts.has(id) && announcedTexts.get(id) !== text,
  );
  announcedTexts = new Map([...announcedTexts, ...currentTexts.value]);
  if (changed.length > 0) announcement.value = changed.map(([, text]) => text).join(t('common.sentences'));
}

const timer = useTimeoutFn(announceChanges, ANNOUNCE_DEBOUNCE_MS);
watch(
  () => [...currentTexts.value.values()].join('\n'),
  () => timer.start(),
);
// A change of language changes the texts but not the health, so it is not announced.
watch(
  language,
  () => {
    announcedTexts = new Map(currentTexts.value);
  },
  { flush: 'post' },
);
</script>

<template>
  <p class="sr-only" role="status" data-health-announcement>{{ announcement }}</p>
</template>
