<script setup lang="ts">
/** Shows the queue of one lock: the holders first, then the waiters in order. */
import { Lock } from '@lucide/vue';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { formatZnodePath } from '#core/values/readable-names.ts';
import type { DetectedRecipe, RecipeParticipantDetails } from '../store.ts';
import { getLockTableGroup, getParticipantName } from './lock-rows.ts';

const { lock, nowMs } = defineProps<{ lock: DetectedRecipe; nowMs: number; hasServers: boolean }>();
const emit = defineEmits<{ open: [path: string]; client: [session: bigint] }>();
const { t, count } = useText();
const { span } = useFormat();

const formatElapsed = ({ sinceMs }: RecipeParticipantDetails): string =>
  sinceMs === null ? t('common.unknown') : span(nowMs - sinceMs);
const formatTimeToExpiry = ({ expiresAtMs }: RecipeParticipantDetails): string | null =>
  expiresAtMs === null ? null : span(expiresAtMs - nowMs);
/** Returns the line that is shown below a participant's name. */
const formatAddressAndSession = ({ address, session }: RecipeParticipantDetails): string =>
  [address, session === null ? null : formatHexId(session)].filter((part) => part !== null).join(' · ');

function describeParticipant(participant: RecipeParticipantDetails, at: number, holds: boolean): string {
  const params = { who: escapeForDisplay(getParticipantName(participant)), time: formatElapsed(participant) };
  if (!holds) return t(at === 0 ? 'coordination.locks.detail.next' : 'coordination.locks.detail.waits', params);
  return t(
    getLockTableGroup(lock) === 'others'
      ? 'coordination.locks.detail.member'
      : lock.kind === 'election'
        ? 'coordination.locks.detail.leads'
        : 'coordination.locks.detail.holds',
    params,
  );
}
</script>

<template>
  <ol class="queue">
    <li
      v-for="(participant, at) in [...lock.holders, ...lock.waiting]"
      :key="participant.node"
      :class="{ holds: at < lock.holders.length }"
    >
      <span class="mark numeric"
        ><Lock v-if="at < lock.holders.length" :size="11" aria-hidden="true" /><template v-else>{{
          at - lock.holders.length + 1
        }}</template></span
      >
      <div class="grow">
        <button
          type="button"
          class="name"
          :title="formatZnodePath(participant.node)"
          @click="emit('open', participant.node)"
        >
          {{
            describeParticipant(
              participant,
              at - (at < lock.holders.length ? 0 : lock.holders.length),
              at < lock.holders.length,
            )
          }}
        </button>
        <p v-if="hasServers && participant.session !== null" class="mono text-note">
          <button
            type="button"
            class="client"
            :title="t('sessions.owner')"
            @click="emit('client', participant.session)"
          >
            {{ formatAddressAndSession(participant) }}
          </button>
        </p>
        <p v-else class="mono text-note">{{ formatAddressAndSession(participant) }}</p>
        <p v-if="participant.connected === false" class="gone">
          <span>{{ t('coordination.locks.detail.noConnection') }}</span><strong
            v-if="formatTimeToExpiry(participant)"
            >{{ t('coordination.locks.detail.endsIn', { time: formatTimeToExpiry(participant) ?? '' }) }}</strong
          >
        </p>
        <p
          v-else-if="participant.persistent && lock.product === null && lock.kind !== 'queue' && lock.kind !== 'lease'"
          class="gone"
        >
          {{ t('coordination.locks.detail.persistent') }}
        </p>
        <p
          v-else-if="
            hasServers && participant.session !== null && participant.connected === null && at < lock.holders.length
          "
          class="text-note"
        >
          {{ t('coordination.locks.detail.connectionUnknown') }}
        </p>
        <p v-else-if="participant.connected && at < lock.holders.length" class="text-note">
          {{ t('coordination.locks.detail.connected', { server: participant.server ?? '' }) }}
        </p>
      </div>
    </li>
  </ol>
  <p v-if="lock.waitingTotal > lock.waiting.length" class="muted">
    {{ count('coordination.locks.detail.moreWait', lock.waitingTotal - lock.waiting.length) }}
  </p>
</template>

<style scoped>
li {
  position: relative;
  display: flex;
  gap: var(--s-2);
  padding-bottom: var(--s-3);
}

li:not(:last-child)::before {
  position: absolute;
  top: 18px;
  bottom: 0;
  left: 8px;
  border-inline-start: 1px solid var(--line-strong);
  content: '';
}

.mark {
  display: flex;
  flex: none;
  align-items: center;
  justify-content: center;
  width: 17px;
  height: 17px;
  border: 1px solid var(--line-strong);
  border-radius: 50%;
  font-size: var(--text-xs);
}

.holds .mark {
  border-color: var(--accent);
  background: var(--accent);
  color: var(--text-on-accent);
}

.name {
  overflow-wrap: anywhere;
}

.client {
  color: var(--accent);
}

.client:hover,
.name:hover {
  text-decoration: underline;
}

.holds .name {
  font-weight: var(--weight-strong);
}

.gone {
  display: flex;
  justify-content: space-between;
  color: var(--danger);
  font-size: var(--text-sm);
}
</style>
