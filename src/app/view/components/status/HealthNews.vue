<script setup lang="ts">
/**
 * Announces each change of an ensemble's health to screen readers once. The visible health indicators are not live
 * regions. Short transient states, such as a leader election, are not announced.
 */
import { computed, onBeforeUnmount, ref, watch } from 'vue';
import { useText } from '../../i18n/use-text.ts';
import { useConnectionsStore } from '../../stores/connections.ts';
import { useHealthStore } from '../../stores/status-store.ts';
import { listLocalEnsembles } from '../../stores/local-servers.ts';
import { useHealthText } from './use-health-text.ts';

const SETTLED_AFTER_MS = 1_500;

const { t, language } = useText();
const { line } = useHealthText();
const connections = useConnectionsStore();
const health = useHealthStore();

const news = ref<string>('');
/**
 * The status texts are keyed by profile ID, so that a local ensemble with an open connection is announced only once.
 */
const now = computed<ReadonlyMap<string, string>>(() => {
  const out = new Map<string, string>();
  for (const lab of listLocalEnsembles()) {
    const view = health.ofLab(lab);
    if (view !== null) out.set(lab.profileId, t('status.news', { name: lab.name, text: line(view) }));
  }
  for (const { connectionId, profileId, name } of connections.list) {
    const view = health.of(connectionId);
    if (view !== null) out.set(profileId, t('status.news', { name, text: line({ ...view, oldSinceMs: null }) }));
  }
  return out;
});
let said = new Map<string, string>();
let timer: ReturnType<typeof setTimeout> | undefined;

/** Announces only changes. The first status of an ensemble is not announced, because it is already on the screen. */
function tell(): void {
  const changed = [...now.value].filter(([id, text]) => said.has(id) && said.get(id) !== text);
  said = new Map([...said, ...now.value]);
  if (changed.length > 0) news.value = changed.map(([, text]) => text).join(t('common.sentences'));
}

watch(
  () => [...now.value.values()].join('\n'),
  () => {
    clearTimeout(timer);
    timer = setTimeout(tell, SETTLED_AFTER_MS);
  },
  { immediate: true },
);
// A change of language changes the texts but not the health, so it is not announced.
watch(
  language,
  () => {
    said = new Map(now.value);
  },
  { flush: 'post' },
);
onBeforeUnmount(() => clearTimeout(timer));
</script>

<template>
  <p class="sr-only" role="status" data-health-news>{{ news }}</p>
</template>
