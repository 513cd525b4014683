<script setup lang="ts">
/** One kind of watch on a znode, with its description, its event count and a button that adds or removes it. */
import { computed, ref, useId } from 'vue';
import { useFormat } from '../../i18n/use-format.ts';
import { useText } from '../../i18n/use-text.ts';
import { useToastsStore } from '../../stores/toasts.ts';
import { useWatchesStore, type WatchKind } from '../../stores/watches.ts';
import Button from '../base/Button.vue';
import Term from '../base/Term.vue';

const { connectionId, path, kind } = defineProps<{ connectionId: string; path: string; kind: WatchKind }>();
const { t, count } = useText();
const { time } = useFormat();
const watches = useWatchesStore();
const toasts = useToastsStore();
const nameId = useId();
const busy = ref<boolean>(false);

/**
 * The kind if the watch is persistent, otherwise null. Persistent watches are labelled by their purpose instead of
 * their protocol name.
 */
const followed = computed(() => (kind === 'persistent' || kind === 'recursive' ? kind : null));
const found = computed(() => watches.of(connectionId).find((watch) => watch.path === path && watch.kind === kind));
/** A one-shot watch that has fired is still shown, but it is no longer active and cannot be removed. */
const standing = computed(() => (found.value?.ended === 'fired' ? undefined : found.value));
const startWord = computed(() => t(followed.value === null ? 'node.watch.start' : 'node.watch.startFollowing'));

async function toggle(): Promise<void> {
  const watch = standing.value;
  busy.value = true;
  try {
    if (watch === undefined) await watches.add(connectionId, path, kind);
    else await watches.remove(connectionId, watch.watchId);
  } catch (thrown) {
    toasts.fail(t(watch === undefined ? 'node.watch.failed' : 'node.watch.removeFailed'), thrown, connectionId);
  } finally {
    busy.value = false;
  }
}
</script>

<template>
  <li :class="{ on: standing }">
    <div class="words">
      <p :id="nameId">{{ followed ? t(`node.watch.follow.${followed}`) : t(`node.watch.kinds.${kind}`) }}</p>
      <p class="text">
        {{ t(`node.watch.texts.${kind}`) }}
        <Term v-if="followed" :word="`${followed}Watch`">{{ t(`node.watch.kindNames.${followed}`) }}</Term>
      </p>
      <p v-if="standing?.unread" class="unread" role="status">
        {{ t(kind === 'recursive' ? 'node.watch.unreadRecursive' : 'node.watch.unread') }}
      </p>
    </div>
    <p v-if="found" class="state numeric">
      <template v-if="found.ended === 'fired'">{{
        t('node.watch.fired', { time: time(found.endedAtMs ?? 0) })
      }}</template>
      <template v-else-if="found.ended">{{ t('node.watch.ended') }}</template>
      <template v-else>{{ t('node.watch.watching', { time: time(found.setAtMs) }) }}</template>
      <span>{{ count('node.watch.events', found.events) }}</span>
    </p>
    <Button
      size="small"
      :busy="busy"
      :aria-describedby="nameId"
      :aria-pressed="standing !== undefined"
      @click="toggle"
      >{{ standing ? t('node.watch.stop') : startWord }}</Button
    >
  </li>
</template>

<style scoped>
li {
  display: flex;
  align-items: center;
  gap: var(--s-3);
  padding: 5px var(--s-1) 5px var(--s-2);
  border-bottom: 1px solid var(--line);
  border-left: 2px solid transparent;
}

.on {
  border-left-color: var(--accent);
}

.words {
  flex: 1;
  min-width: 0;
}

.text {
  color: var(--text-faint);
  font-size: var(--text-sm);
  line-height: var(--line-tight);
}

.unread {
  color: var(--warning);
  font-size: var(--text-sm);
  line-height: var(--line-tight);
}

.state {
  display: flex;
  flex-direction: column;
  align-items: flex-end;
  color: var(--text-muted);
  font-size: var(--text-xs);
  line-height: var(--line-tight);
  white-space: nowrap;
}
</style>
