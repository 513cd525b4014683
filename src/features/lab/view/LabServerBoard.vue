<script setup lang="ts">
/**
 * Shows each server as a card with its buttons and its clients, and draws the network links between the servers. Each
 * button emits the Lab script line that performs its action.
 */
import { Scissors } from '@lucide/vue';
import { computed, ref } from 'vue';
import type { LabServerState, LabSessionState } from '../contract.ts';
import { findLastLoggedZxid } from '../core/timeline/server-history.ts';
import { isZxidLowerOnlyDueToNewEpoch, countTransactionsBehind, isServerIsolated } from '../core/cluster-state.ts';
import type { LabEvent } from '#core/model/server-events.ts';
import { getZxidCounter, getZxidEpoch, formatHexId } from '#core/model/zxid.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import ConfirmDialog from '#app/shared/view/components/base/ConfirmDialog.vue';
import DropdownMenu from '#app/shared/view/components/base/DropdownMenu.vue';
import type { MenuItem } from '#app/shared/view/components/base/menu-item.ts';
import { formatLabServerRole } from './role-text.ts';

const ARC_LEVEL_HEIGHT_PX = 26;
const { state, session, events } = defineProps<{
  state: LabSessionState;
  events: readonly LabEvent[];
  session: string;
  disabled: boolean;
}>();
const emit = defineEmits<{ line: [line: string]; write: [id: number] }>();
const { t } = useText();
const { milliseconds } = useFormat();
const app = useAppStore();
const serverIdToRemove = ref<number | null>(null);

/** The network links, drawn as arcs above the cards. Shorter arcs are drawn lower. */
const linkArcs = computed(() => {
  const { servers, lines } = state;
  const pairs = servers
    .flatMap((a, from) => servers.map((b, to) => ({ a, b, from, to })))
    .filter(({ a, b, from, to }) => from < to && !(a.observer && b.observer));
  const levels: (typeof pairs)[] = [];
  return pairs
    .sort((x, y) => x.to - x.from - (y.to - y.from))
    .map((pair) => {
      const {
        a: { id: a },
        b: { id: b },
        from,
        to,
      } = pair;
      const free = levels.findIndex((taken) => taken.every((other) => other.to <= from || other.from >= to));
      const level = free < 0 ? levels.push([]) - 1 : free;
      levels[level]?.push(pair);
      const {
        cut = false,
        delayMs = 0,
        lossPercent = 0,
      } = lines.find((line) => [line.a, line.b].every((end) => Number(end) === a || Number(end) === b)) ?? {};
      const inset = 0.3 / (to - from);
      const height = (level + 0.6) * ARC_LEVEL_HEIGHT_PX;
      const toPercent = (columns: number): string => `${(100 * columns) / servers.length}%`;
      const note = [delayMs > 0 && milliseconds(delayMs), lossPercent > 0 && `${lossPercent}%`]
        .filter(Boolean)
        .join(' ');
      const label = t(cut ? 'lab.healLink' : 'lab.cutLine', { a, b });
      return {
        ends: `${a} ${b}`,
        cut,
        note,
        label,
        height,
        style: { left: toPercent(from + 0.5 + inset), width: toPercent(to - from - 2 * inset), height: `${height}px` },
      };
    });
});

const formatRole = (server: LabServerState): string =>
  isServerIsolated(state, server.id)
    ? t('lab.cutOff', { role: formatLabServerRole(server) })
    : formatLabServerRole(server);
const addressOf = ({ clientPort }: LabServerState): string => `127.0.0.1:${clientPort}`;
function getAvailableActions(server: LabServerState): ('kill' | 'pause' | 'resume' | 'start')[] {
  if (server.state === 'paused') return ['kill', 'resume'];
  if (server.state !== 'running') return ['start'];
  // Windows has no signal that pauses a process.
  return app.info?.platform === 'win32' ? ['kill'] : ['kill', 'pause'];
}

/**
 * If a server has logged transactions that it has not applied, returns its last applied and last logged zxids. This is
 * checked only for isolated servers and servers in an election. On other servers, the two zxids differ for only
 * milliseconds.
 */
function getUnappliedZxids({
  id,
  zxid,
  role,
  state: processState,
}: LabServerState): { applied: string; logged: string } | null {
  const logged =
    processState === 'running' && (role === 'looking' || isServerIsolated(state, id))
      ? findLastLoggedZxid(events, id)
      : null;
  if (zxid === null || logged === null || logged <= zxid) return null;
  const text = (each: bigint): string =>
    getZxidEpoch(zxid) === getZxidEpoch(logged) ? `…${getZxidCounter(each).toString(16)}` : formatHexId(each);
  return { applied: text(zxid), logged: text(logged) };
}

function formatClients({ id, sessions }: LabServerState): string {
  const n = sessions.filter((each) => each !== session && state.sessions[each] === undefined).length;
  const named = state.clients.filter(({ server }) => server === id).map(({ name }) => name);
  return [...named, sessions.includes(session) && t('lab.you'), n > 0 && t('lab.unnamed', { n })]
    .filter(Boolean)
    .join(t('common.list'));
}

function buildServerMenu({ id }: LabServerState): MenuItem[] {
  const item = (line: string, label: string): MenuItem => ({ id: line, label, run: () => emit('line', line) });
  return [
    ...[200, 2_000].map((ms) => item(`slow ${id} ${ms}ms`, t('lab.slow', { ms }))),
    item(`lose ${id} 20%`, t('lab.lose')),
    item(`cut ${id}`, t('lab.isolate')),
    item(`heal ${id}`, t('lab.heal')),
    item(`stop ${id}`, t('lab.stop')),
    { id: 'remove', label: t('lab.remove'), danger: true, run: () => (serverIdToRemove.value = id) },
  ];
}

function remove(): void {
  emit('line', `remove ${String(serverIdToRemove.value)}`);
  serverIdToRemove.value = null;
}
</script>

<template>
  <div class="board">
    <div class="grid" :style="{ gridTemplateColumns: `repeat(${state.servers.length}, minmax(112px, 1fr))` }">
      <div
        class="arches"
        :style="{ height: `${Math.max(...linkArcs.map(({ height }) => height)) + ARC_LEVEL_HEIGHT_PX / 2}px` }"
      >
        <div
          v-for="{ ends, cut, note, label, style } in linkArcs"
          :key="ends"
          class="arch"
          :class="{ cut, faulty: note }"
          :style="style"
        >
          <button
            type="button"
            :disabled="disabled"
            :aria-label="label"
            :title="label"
            @click="emit('line', `${cut ? 'heal' : 'cut'} ${ends}`)"
          >
            <Scissors :size="12" aria-hidden="true" />{{ note }}
          </button>
        </div>
      </div>
      <div
        v-for="server in state.servers"
        :key="server.id"
        role="group"
        :aria-label="t('lab.server', { id: server.id })"
      >
        <div class="card" :class="[server.role, { apart: isServerIsolated(state, server.id) }]">
          <p>
            <strong>{{ t('lab.server', { id: server.id }) }}</strong><span class="role">{{ formatRole(server) }}</span>
          </p>
          <p class="text-note">
            <span class="mono selectable">{{ addressOf(server) }}</span>
            <span v-if="server.epoch !== null">{{ t('lab.epoch', { n: server.epoch }) }}</span>
          </p>
          <p v-if="getUnappliedZxids(server)" class="text-note" :title="t('lab.unappliedAbout')">
            {{ t('lab.unapplied', getUnappliedZxids(server) ?? {}) }}
          </p>
          <p v-else class="text-note">
            <span v-if="server.zxid !== null" :title="t('lab.term.zxid')"
              >{{ t('lab.zxid') }} <span class="mono">{{ formatHexId(server.zxid) }}</span></span
            >
            <span v-if="countTransactionsBehind(state, server) > 0">{{
              t('lab.behind', { n: countTransactionsBehind(state, server) })
            }}</span>
            <span v-else-if="isZxidLowerOnlyDueToNewEpoch(state, server)">{{ t('lab.current') }}</span>
          </p>
          <Button
            v-for="verb in getAvailableActions(server)"
            :key="verb"
            size="small"
            variant="ghost"
            :disabled="disabled"
            @click="emit('line', `${verb} ${server.id}`)"
            >{{ t(`lab.${verb}`) }}</Button
          >
          <Button
            size="small"
            variant="ghost"
            :disabled="disabled || server.role === 'looking'"
            :title="t('lab.writeAbout', { id: server.id })"
            @click="emit('write', server.id)"
            >{{ t('lab.write') }}</Button
          >
          <DropdownMenu :items="buildServerMenu(server)"
            ><Button size="small" variant="ghost" :disabled="disabled">{{ t('lab.more') }}</Button></DropdownMenu
          >
        </div>
        <p class="clients text-note" :class="{ some: formatClients(server) }">{{ formatClients(server) }}</p>
      </div>
    </div>
    <ConfirmDialog
      :open="serverIdToRemove !== null"
      :title="t('lab.removeTitle', { id: serverIdToRemove ?? 0 })"
      :text="t('lab.removeText')"
      :confirm="t('lab.remove')"
      @update:open="serverIdToRemove = null"
      @confirm="remove"
    />
  </div>
</template>

<style scoped>
.board {
  overflow-x: auto;
}

.grid {
  display: grid;
  column-gap: var(--s-3);
}

.arches {
  position: relative;
  grid-column: 1 / -1;
}

.arch {
  position: absolute;
  bottom: 0;
  border: 1px solid;
  border-bottom: 0;
  border-radius: var(--radius-m) var(--radius-m) 0 0;
  color: var(--text-faint);
}

.arch.faulty {
  color: var(--warning);
}

.arch.cut {
  border-style: dashed;
  color: var(--danger);
}

.arch button {
  position: absolute;
  z-index: 1;
  left: 50%;
  display: flex;
  align-items: center;
  gap: var(--s-1);
  height: 24px;
  padding: 0 5px;
  border: 1px solid;
  border-radius: 12px;
  background: var(--bg-sheet);
  color: inherit;
  font-size: var(--text-xs);
  white-space: nowrap;
  translate: -50% -50%;
}

.card {
  padding: var(--s-2) var(--s-1) var(--s-1);
  border: 1px solid var(--line-strong);
  border-radius: var(--radius-l);
}

.card p {
  display: flex;
  justify-content: space-between;
  align-items: baseline;
  flex-wrap: wrap;
  column-gap: var(--s-1);
  min-height: 18px;
  overflow-wrap: anywhere;
  padding: 0 var(--s-2);
}

.board .card :deep(button) {
  padding: 0 5px;
}

.card.leader {
  border-color: var(--accent);
  background: linear-gradient(var(--accent-soft), transparent);
}

.leader .role {
  color: var(--accent);
}

.looking .role,
.apart .role {
  color: var(--danger);
}

.clients {
  min-height: 32px;
  text-align: center;
}

.some::before {
  display: block;
  width: 1px;
  height: 10px;
  margin: auto;
  background: var(--text-faint);
  content: '';
}
</style>
