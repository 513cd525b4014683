<script setup lang="ts">
/** Shows one of the two playground clients: its state, its znode, its session and its available actions. */
import { computed, ref } from 'vue';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { usePlaygroundStore, type PlaygroundRecipe, type PlaygroundClientId } from './store.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import { isPlaygroundClientActive } from './playground-explanation.ts';

const { connectionId, who, recipe, path, canBegin, nowMs } = defineProps<{
  connectionId: string;
  who: PlaygroundClientId;
  recipe: PlaygroundRecipe;
  path: string;
  /** Whether the client can start. It is false while the path is invalid. */
  canBegin: boolean;
  nowMs: number;
}>();
const { t, count } = useText();
const { span, number } = useFormat();
const playground = usePlaygroundStore();
const workbench = useWorkbenchStore();
const toasts = useToastsStore();

const client = computed(() =>
  playground.of(connectionId).clients.find((each) => each.who === who && each.recipe === recipe),
);
const state = computed(() => client.value?.state ?? 'idle');
const active = computed(
  () => client.value !== undefined && isPlaygroundClientActive(client.value) && state.value !== 'crashed',
);
const busy = ref<boolean>(false);
/** The last entry that this client added to the queue. */
const lastEnqueued = ref<string | null>(null);

const statusText = computed(() => {
  const { value: info } = client;
  if (recipe === 'counter')
    return info?.number == null ? t('playground.countsNothing') : t('playground.counted', { n: number(info.number) });
  if (lastEnqueued.value !== null && state.value === 'idle')
    return t('playground.hasPut', { entry: lastEnqueued.value });
  if (info === undefined) return t('playground.state.idle');
  const time = span(Math.max(0, nowMs - info.sinceMs));
  if (info.state === 'has') return t(`playground.has.${recipe}`, { time, entry: escapeForDisplay(info.entry ?? '') });
  if (info.state === 'waits')
    return info.ahead === null
      ? t('playground.state.waitsForEntry', { time })
      : count('playground.state.comesNext', info.ahead, { time });
  if (info.state !== 'crashed') return t(`playground.state.${info.state}`);
  const remainingMs = info.sinceMs + info.sessionTimeoutMs - nowMs;
  return remainingMs > 0
    ? t('playground.state.crashed', { time: span(remainingMs) })
    : t('playground.state.crashedEnds');
});
const formatHex = (id: bigint): string => `0x${BigInt.asUintN(64, id).toString(16)}`;
const session = computed(() => (client.value?.session == null ? null : formatHex(client.value.session)));
const fencingToken = computed(() =>
  client.value?.fence == null || recipe !== 'lock' ? null : formatHex(client.value.fence),
);
/**
 * The znode name, without the GUID prefix of Curator's protected mode. The prefix is hidden because it does not affect
 * the queue order, which depends only on the sequence number at the end.
 */
const nodeName = computed(() => {
  const path = client.value?.node;
  return path == null
    ? null
    : escapeForDisplay(path.slice(path.lastIndexOf('/') + 1).replace(/^_c_[0-9a-f-]{36}-/, '…'));
});

async function run(work: (actions: ReturnType<typeof playground.actions>) => Promise<unknown>): Promise<void> {
  busy.value = true;
  try {
    await work(playground.actions(connectionId, who));
  } catch (thrown) {
    toasts.showError(t('playground.failed'), thrown);
  } finally {
    busy.value = false;
  }
}
const enqueueEntry = (): Promise<void> =>
  run(async (actions) => {
    const entry = t('playground.entry', { n: playground.nextEntryNumber() });
    await actions.put(path, entry);
    lastEnqueued.value = client.value?.failure == null ? entry : null;
  });
</script>

<template>
  <section class="card" :class="[state, { counts: recipe === 'counter' }]" :aria-label="t(`playground.who.${who}`)">
    <p class="head">
      <span class="text-strong">{{ t(`playground.who.${who}`) }}</span><span
        v-if="session"
        class="mono selectable muted"
        >{{ session }}</span
      >
    </p>
    <p class="state numeric" role="status">{{ statusText }}</p>
    <p v-if="nodeName || fencingToken" class="details text-note">
      <span v-if="client?.node" class="truncate"
        >{{ t('playground.node') }}
        <button type="button" class="link mono" @click="workbench.openNode(connectionId, client.node)">
          {{ nodeName }}
        </button></span
      >
      <span v-if="fencingToken"
        >{{ t('playground.fence') }} <span class="mono selectable">{{ fencingToken }}</span></span
      >
    </p>
    <ErrorNote v-if="client?.failure" compact :failure="client.failure" />
    <div class="actions hstack wrap">
      <Button
        v-if="recipe === 'counter'"
        size="small"
        :busy="busy"
        :disabled="!canBegin"
        @click="run((actions) => actions.count(path))"
        >{{ t('playground.add') }}</Button
      >
      <template v-else>
        <Button
          v-if="!active"
          size="small"
          :disabled="!canBegin || busy"
          @click="run((actions) => actions.begin(recipe, path, t(`playground.who.${who}`)))"
          >{{ t(`playground.begin.${recipe}`) }}</Button
        >
        <template v-else>
          <Button size="small" :disabled="busy" @click="run((actions) => actions.end(recipe))">{{
            state === 'has' || state === 'unsure' ? t(`playground.end.${recipe}`) : t('playground.stop')
          }}</Button>
          <Button v-if="client?.node" size="small" :disabled="busy" @click="run((actions) => actions.crash(recipe))">{{
            t('playground.crash')
          }}</Button>
        </template>
        <Button v-if="recipe === 'queue'" size="small" :disabled="!canBegin || busy" @click="enqueueEntry">{{
          t('playground.put')
        }}</Button>
      </template>
    </div>
  </section>
</template>

<style scoped>
.card {
  display: flex;
  flex-direction: column;
  gap: 3px;
  min-width: 0;
  min-height: 111px;
  padding: var(--s-2) var(--s-3);
  border: 1px solid var(--line);
  border-radius: var(--radius-l);
}

.card.has {
  border-color: var(--accent);
  background: linear-gradient(var(--accent-soft), transparent);
}

.head,
.details {
  display: flex;
  gap: var(--s-4);
  min-width: 0;
}

.head {
  justify-content: space-between;
}

.idle .state,
.over .state {
  color: var(--text-muted);
}

.crashed .state,
.deleted .state,
.unsure .state {
  color: var(--danger);
}

.counts .state {
  color: var(--text);
}

.actions {
  margin-top: auto;
  padding-top: var(--s-1);
}
</style>
