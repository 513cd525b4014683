<script setup lang="ts">
/** One kind of watch on a znode, with its description, its event count and a button that adds or removes it. */
import { computed, ref, useId } from 'vue';
import { useFormat } from '../../i18n/use-format.ts';
import { useText } from '../../i18n/use-text.ts';
import { useToastsStore } from '../../stores/toasts.ts';
import { useWatchesStore, type UserWatchKind } from '../../stores/watches.ts';
import Button from '../base/Button.vue';
import GlossaryTerm from '../base/GlossaryTerm.vue';

const { connectionId, path, kind } = defineProps<{ connectionId: string; path: string; kind: UserWatchKind }>();
const { t, count } = useText();
const { time } = useFormat();
const watches = useWatchesStore();
const toasts = useToastsStore();
const nameId = useId();
const busy = ref<boolean>(false);

/**
 * The watch kind if it is `persistent` or `recursive`, or null for a one-shot watch. The UI labels those two kinds by
 * what they do, and not by their names in the protocol.
 */
const persistentKind = computed(() => (kind === 'persistent' || kind === 'recursive' ? kind : null));
const currentWatch = computed(() =>
  watches.of(connectionId).find((watch) => watch.path === path && watch.kind === kind),
);
/**
 * The watch, unless it is a one-shot watch that has already fired. A fired watch is still displayed, but it cannot be
 * removed.
 */
const activeWatch = computed(() => (currentWatch.value?.ended === 'fired' ? undefined : currentWatch.value));
const startLabel = computed(() => t(persistentKind.value === null ? 'node.watch.start' : 'node.watch.startFollowing'));

async function toggle(): Promise<void> {
  const watch = activeWatch.value;
  busy.value = true;
  try {
    if (watch === undefined) await watches.add(connectionId, path, kind);
    else await watches.remove(connectionId, watch.watchId);
  } catch (thrown) {
    toasts.showError(t(watch === undefined ? 'node.watch.failed' : 'node.watch.removeFailed'), thrown, connectionId);
  } finally {
    busy.value = false;
  }
}
</script>

<template>
  <li :class="{ on: activeWatch }">
    <div class="words">
      <p :id="nameId">
        {{ persistentKind ? t(`node.watch.follow.${persistentKind}`) : t(`node.watch.kinds.${kind}`) }}
      </p>
      <p class="text">
        {{ t(`node.watch.texts.${kind}`) }}
        <GlossaryTerm v-if="persistentKind" :word="`${persistentKind}Watch`">{{
          t(`node.watch.kindNames.${persistentKind}`)
        }}</GlossaryTerm>
      </p>
      <p v-if="activeWatch?.unread" class="unread" role="status">
        {{ t(kind === 'recursive' ? 'node.watch.unreadRecursive' : 'node.watch.unread') }}
      </p>
    </div>
    <p v-if="currentWatch" class="state numeric">
      <template v-if="currentWatch.ended === 'fired'">{{
        t('node.watch.fired', { time: time(currentWatch.endedAtMs ?? 0) })
      }}</template>
      <template v-else-if="currentWatch.ended">{{ t('node.watch.ended') }}</template>
      <template v-else>{{ t('node.watch.watching', { time: time(currentWatch.setAtMs) }) }}</template>
      <span>{{ count('node.watch.events', currentWatch.events) }}</span>
    </p>
    <Button
      size="small"
      :busy="busy"
      :aria-describedby="nameId"
      :aria-pressed="activeWatch !== undefined"
      @click="toggle"
      >{{ activeWatch ? t('node.watch.stop') : startLabel }}</Button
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
