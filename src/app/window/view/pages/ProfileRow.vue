<script setup lang="ts">
/** One saved connection on the start page. A click opens it, and its menu has the other actions. */
import { Copy, Ellipsis, FilePen, FolderOpen, Link2, Lock, Trash2, Users } from '@lucide/vue';
import { computed, ref } from 'vue';
import type { ConnectionProfile } from '#app/connections/contract/connections.ts';
import { abbreviateConnectString } from '#app/connections/view/connect-string.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { useEnsembleStatusStore } from '#app/ensemble/view/stores/status-store.ts';
import ColourDot from '#app/shared/view/components/base/ColourDot.vue';
import { useSharingStore } from '#app/connections/view/stores/sharing.ts';
import ConfirmDialog from '#app/shared/view/components/base/ConfirmDialog.vue';
import ContextMenu from '#app/shared/view/components/base/ContextMenu.vue';
import EnvironmentBadge from '#app/shared/view/components/base/EnvironmentBadge.vue';
import IconButton from '#app/shared/view/components/base/IconButton.vue';
import DropdownMenu from '#app/shared/view/components/base/DropdownMenu.vue';
import Spinner from '#app/shared/view/components/base/Spinner.vue';
import type { MenuItem } from '#app/shared/view/components/base/menu-item.ts';
import type { CellClasses } from '#app/shared/view/components/columns/column.ts';
import HealthSummaryLine from '#app/ensemble/view/status/HealthSummaryLine.vue';
import { isViewer } from '#app/shared/view/base/viewer.ts';
import type { RowMoves } from './use-row-moves.ts';

const { profile, moves } = defineProps<{
  cells: CellClasses;
  moves: RowMoves;
  profile: ConnectionProfile;
  /** The group name to show in the row. It is null if the row is already listed under its group. */
  group: string | null;
  isOpen: boolean;
  busy: boolean;
}>();
const emit = defineEmits<{ open: []; edit: []; duplicate: []; remove: []; copy: [] }>();
const { t } = useText();
const { ago, dateTime } = useFormat();
const app = useAppStore();
const healthStore = useEnsembleStatusStore();

const lastOpenedText = computed(() =>
  profile.lastOpenedMs === null ? t('start.never') : ago(profile.lastOpenedMs, app.nowMs),
);
/**
 * The ensemble's health. It is available only for an open connection, because the app never connects unless the user
 * asks it to.
 */
const ensemble = computed(() => healthStore.ofProfile(profile.id));
const openedAt = computed(() => (profile.lastOpenedMs === null ? undefined : dateTime(profile.lastOpenedMs)));
const sharing = useSharingStore();
const isShared = computed(() => sharing.isAvailable && sharing.profileIds.includes(profile.id));
const isConfirming = ref<boolean>(false);
function setShared(shared: boolean): void {
  isConfirming.value = false;
  sharing.set(profile.id, shared);
}
const shareItem = computed(() => ({
  id: 'share',
  label: t(isShared.value ? 'start.sharing.stop' : 'start.sharing.offer'),
  icon: Users,
  run: () => (isShared.value ? setShared(false) : (isConfirming.value = true)),
}));
const VIEWER_ITEMS = ['open', 'copy', 'moveUp', 'moveDown'];
const menu = computed(() => ownerMenu.value.filter(({ id }) => !isViewer() || VIEWER_ITEMS.includes(id)));
const ownerMenu = computed<MenuItem[]>(() => [
  { id: 'open', label: t('start.open'), icon: FolderOpen, run: () => emit('open') },
  { kind: 'separator', id: 's1' },
  { id: 'edit', label: t('start.edit'), icon: FilePen, run: () => emit('edit') },
  { id: 'duplicate', label: t('start.duplicate'), icon: Copy, run: () => emit('duplicate') },
  { id: 'copy', label: t('start.copyConnectString'), icon: Link2, run: () => emit('copy') },
  ...(sharing.isAvailable ? [shareItem.value] : []),
  ...moves.menu,
  { kind: 'separator', id: 's2' },
  {
    id: 'remove',
    label: t('start.remove'),
    icon: Trash2,
    danger: true,
    disabled: profile.isConfigured === true,
    run: () => emit('remove'),
  },
]);
</script>

<template>
  <ContextMenu :items="menu">
    <div
      class="table-row profile"
      role="row"
      v-bind="moves.attributes"
      @contextmenu.stop
      @dblclick.prevent
      @click="emit('open')"
    >
      <div role="cell" :class="cells['name']">
        <div class="hstack gap-1">
          <button type="button" class="open" @click.stop="emit('open')">
            <Spinner v-if="busy" :size="10" />
            <ColourDot v-else :colour="profile.colour" :size="9" />
            <span class="truncate" :title="profile.name">{{ profile.name }}</span>
            <span v-if="group" class="of truncate">{{ group }}</span>
          </button>
          <span v-if="isShared" class="is-open">{{ t('start.sharing.shared') }}</span>
          <span v-if="isOpen" class="is-open">{{ t('start.opened') }}</span>
        </div>
      </div>
      <div role="cell" class="servers" :class="cells['servers']">
        <span class="mono truncate" :title="profile.connectString">{{
          abbreviateConnectString(profile.connectString)
        }}</span>
        <HealthSummaryLine v-if="ensemble" class="ensemble" :view="ensemble" />
      </div>
      <div role="cell" class="environment" :class="cells['environment']">
        <EnvironmentBadge :environment="profile.environment" />
        <Lock v-if="profile.readOnly" :size="12" :aria-label="t('common.readOnly')" />
      </div>
      <div role="cell" class="text-note" :class="cells['lastOpened']" :title="openedAt">{{ lastOpenedText }}</div>
      <div role="cell" :class="cells['more']" @click.stop>
        <DropdownMenu :items="menu" align="end">
          <IconButton size="small" :icon="Ellipsis" :label="t('common.more')" />
        </DropdownMenu>
        <ConfirmDialog
          v-if="isConfirming"
          v-model:open="isConfirming"
          :title="t('start.sharing.title', { name: profile.name })"
          :text="t('start.sharing.text')"
          :confirm="t('start.sharing.confirm')"
          @confirm="setShared(true)"
        />
      </div>
    </div>
  </ContextMenu>
</template>

<style scoped>
.profile:hover {
  background: var(--bg-hover);
}

.open {
  display: inline-flex;
  align-items: center;
  gap: var(--s-2);
  min-width: 0;
  height: 24px;
  padding: 0 var(--s-1);
  border-radius: var(--radius-s);
  font-weight: var(--weight-medium);
  outline-offset: -2px;
}

.of {
  color: var(--text-muted);
  font-size: var(--text-sm);
  font-weight: normal;
}

.is-open {
  flex: none;
  color: var(--success);
  font-size: var(--text-xs);
  white-space: nowrap;
}

.servers {
  color: var(--text-muted);
}

.servers .truncate {
  display: block;
}

.ensemble {
  display: flex;
  font-size: var(--text-sm);
}

.environment svg {
  display: inline-block;
  margin-inline-start: 6px;
  color: var(--text-muted);
  vertical-align: -2px;
}
</style>
