<script setup lang="ts">
/**
 * Shows one local ensemble with its servers. Clicking the name opens a connection, and the menu has the other actions.
 */
import { Cog, Ellipsis, FolderOpen, FolderSearch, Link2, Pin, Play, Square, Trash2, X } from '@lucide/vue';
import { computed } from 'vue';
import type { LocalEnsembleStatus } from '../contract.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { useEnsembleStatusStore } from '#app/ensemble/view/stores/status-store.ts';
import IconButton from '#app/shared/view/components/base/IconButton.vue';
import DropdownMenu from '#app/shared/view/components/base/DropdownMenu.vue';
import Spinner from '#app/shared/view/components/base/Spinner.vue';
import type { MenuItem } from '#app/shared/view/components/base/menu-item.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import HealthSummaryLine from '#app/ensemble/view/status/HealthSummaryLine.vue';
import LocalServerFailureNote from './LocalServerFailureNote.vue';
import LocalServerRow from './LocalServerRow.vue';

const { ensemble } = defineProps<{ ensemble: LocalEnsembleStatus }>();
const emit = defineEmits<{
  open: [];
  start: [];
  stop: [];
  cancel: [];
  remove: [];
  engine: [];
  stays: [stays: boolean];
  copy: [text: string];
}>();
const { t } = useText();
const app = useAppStore();
const ensembleStatus = useEnsembleStatusStore();

const starting = computed(() => ensemble.state === 'starting');
/**
 * Whether the user can cancel the start. This is possible when the whole ensemble is starting, but not when a single
 * server is.
 */
const cancellable = computed(() => starting.value && ensemble.phase !== null);
const hasLiveServer = computed(() =>
  ensemble.servers.some(({ state }) => state === 'running' || state === 'paused' || state === 'starting'),
);
const hasInactiveServer = computed(() =>
  ensemble.servers.some(({ state }) => state !== 'running' && state !== 'starting'),
);
/** The quorum health. It is null for a standalone server and during startup. */
const healthSummary = computed(() =>
  ensemble.servers.length > 1 && ensemble.phase === null ? ensembleStatus.ofLocalEnsemble(ensemble) : null,
);
/**
 * The state to display. `noQuorum` is shown as `running`, because the card's health summary already reports the lost
 * quorum.
 */
const state = computed(() =>
  healthSummary.value !== null && ensemble.state === 'noQuorum' ? 'running' : ensemble.state,
);
const statusText = computed(() =>
  ensemble.phase === null ? t(`localEnsemble.state.${state.value}`) : t(`localEnsemble.phase.${ensemble.phase}`),
);
const menu = computed<MenuItem[]>(() => {
  const { connectString, dataDir } = ensemble;
  return [
    { id: 'open', label: t('localEnsemble.open'), icon: FolderOpen, disabled: starting.value, run: () => emit('open') },
    { kind: 'separator', id: 's1' },
    {
      id: 'start',
      label: hasLiveServer.value ? t('localEnsemble.startAll') : t('localEnsemble.start'),
      icon: Play,
      disabled: starting.value || !hasInactiveServer.value,
      run: () => emit('start'),
    },
    {
      id: 'stop',
      label: t('localEnsemble.stop'),
      icon: Square,
      disabled: !hasLiveServer.value || cancellable.value,
      run: () => emit('stop'),
    },
    { kind: 'separator', id: 's2' },
    ...(app.info?.serversMayStay === false
      ? []
      : [
          {
            id: 'stays',
            label: t('localEnsemble.staysAction'),
            checked: ensemble.stays,
            icon: Pin,
            run: () => emit('stays', !ensemble.stays),
          },
        ]),
    {
      id: 'engine',
      label: t('localEnsemble.engineAction'),
      icon: Cog,
      disabled: hasLiveServer.value || starting.value,
      run: () => emit('engine'),
    },
    { kind: 'separator', id: 's4' },
    {
      id: 'copy',
      label: t('localEnsemble.copyConnectString'),
      icon: Link2,
      disabled: connectString === null,
      run: () => emit('copy', connectString ?? ''),
    },
    { id: 'directory', label: t('localEnsemble.copyDirectory'), icon: FolderSearch, run: () => emit('copy', dataDir) },
    { kind: 'separator', id: 's3' },
    {
      id: 'remove',
      label: t('localEnsemble.delete'),
      icon: Trash2,
      danger: true,
      disabled: starting.value,
      run: () => emit('remove'),
    },
  ];
});
</script>

<template>
  <li class="lab" :aria-label="ensemble.name">
    <div class="line hstack">
      <Spinner v-if="starting" class="spinner" :size="10" />
      <span v-else class="state" :class="ensemble.state" aria-hidden="true" />
      <button type="button" class="name truncate" :title="ensemble.name" :disabled="starting" @click="emit('open')">
        {{ ensemble.name }}
      </button>
      <span class="what" :class="state" role="status">{{ statusText }}</span>
      <Button
        v-if="!starting && !hasLiveServer"
        size="small"
        :icon="Play"
        :aria-label="t('localEnsemble.startOne', { name: ensemble.name })"
        @click="emit('start')"
        >{{ t('localEnsemble.start') }}</Button
      >
      <IconButton
        v-if="cancellable"
        size="small"
        :icon="X"
        :label="t('localEnsemble.cancelStart', { name: ensemble.name })"
        @click="emit('cancel')"
      />
      <DropdownMenu :items="menu" align="end">
        <IconButton size="small" :icon="Ellipsis" :label="t('localEnsemble.actionsOf', { name: ensemble.name })" />
      </DropdownMenu>
    </div>
    <p class="how">
      <span>{{ t(`localEnsemble.engines.${ensemble.engine}`) }}</span><span aria-hidden="true">·</span>
      <span :class="{ stays: ensemble.stays }"
        ><Pin v-if="ensemble.stays" :size="11" aria-hidden="true" />{{
          t(ensemble.stays ? 'localEnsemble.stays' : 'localEnsemble.ends')
        }}</span
      >
    </p>
    <HealthSummaryLine v-if="healthSummary" class="ensemble" :view="healthSummary" />
    <LocalServerFailureNote v-if="ensemble.failure" :ensemble-id="ensemble.ensembleId" :failure="ensemble.failure" />
    <ul>
      <LocalServerRow v-for="server in ensemble.servers" :key="server.id" :ensemble="ensemble" :server="server" />
    </ul>
  </li>
</template>

<style scoped>
.lab {
  padding: 6px 0;
  border-bottom: 1px solid var(--line);
}

.line {
  min-height: 24px;
}

/* Makes the spinner as wide as the status dot that it replaces. */
.spinner {
  margin-inline: -1px;
}

.state {
  flex: none;
  width: 8px;
  height: 8px;
  border: 1.5px solid var(--text-faint);
  border-radius: 50%;
}

.state.running {
  border-color: var(--success);
  background: var(--success);
}

.state.noQuorum {
  border-color: var(--warning);
  background: var(--warning);
}

.state.failed {
  border-color: var(--danger);
  background: var(--danger);
}

.name {
  flex: 0 1 auto;
  min-width: 0;
  border-radius: var(--radius-s);
  font-weight: var(--weight-medium);
}

.name:hover:not(:disabled) {
  color: var(--accent);
}

.what {
  flex: 1;
  color: var(--text-muted);
  font-size: var(--text-sm);
  white-space: nowrap;
}

.how {
  display: flex;
  flex-wrap: wrap;
  gap: 0 5px;
  padding-inline-start: 16px;
  color: var(--text-faint);
  font-size: var(--text-xs);
}

.ensemble {
  padding-inline-start: 14px;
  font-size: var(--text-sm);
}

.stays {
  display: inline-flex;
  align-items: center;
  gap: 3px;
  color: var(--accent);
}

.what.noQuorum {
  color: var(--warning);
}

.what.failed {
  color: var(--danger);
}
</style>
