<script setup lang="ts">
/**
 * Says each change of an ensemble's health once, for whoever hears the window instead of seeing it: the places that
 * show it are silent. What passes by itself within a moment, as an election, is not said.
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
/** By profile: an ensemble that is open and runs here is told of once. */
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

/** What is there for the first time is on screen, and no news. */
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
// Other words for the same are no news.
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
