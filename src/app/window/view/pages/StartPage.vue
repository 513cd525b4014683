<script setup lang="ts">
/** The start page, which lists the saved connections and the local servers. */
import { FolderOpen, Plus } from '@lucide/vue';
import { computed, ref } from 'vue';
import type { ConnectionProfile } from '#app/connections/contract/connections.ts';
import { listStandaloneViews } from '#app/shared/view/base/views.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import EmptyState from '#app/shared/view/components/base/EmptyState.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import { useCopyToClipboard } from '#app/shared/view/components/base/use-copy-to-clipboard.ts';
import LoadingIndicator from '#app/shared/view/components/base/LoadingIndicator.vue';
import PasswordStorageNote from '#app/secrets/view/PasswordStorageNote.vue';
import { connectionListActions, startPageSections } from '#app/connections/view/start/extensions.ts';
import { groupProfiles } from '#app/connections/view/start/profile-groups.ts';
import ProfileTable from './ProfileTable.vue';
import FilterField from '#app/shared/view/components/patterns/FilterField.vue';
import { localeCollator } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { useCommandsStore } from '#app/shared/view/stores/commands.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { useConnectionListStore } from '#app/connections/view/stores/connection-list.ts';
import { useDialogsStore } from '#app/shared/view/stores/dialogs.ts';
import {
  editProfile,
  toProfileDraft,
  createEmptyProfileDraft,
  useProfilesStore,
} from '#app/connections/view/stores/profiles.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { usePreviousConnectionsStore } from '../stores/previous-connections.ts';
import { isViewer } from '#app/shared/view/base/viewer.ts';

const { t } = useText();
const copyText = useCopyToClipboard();
const app = useAppStore();
const profilesStore = useProfilesStore();
const commands = useCommandsStore();
const dialogs = useDialogsStore();
const previous = usePreviousConnectionsStore();
const toasts = useToastsStore();
const connections = useConnectionsStore();
const list = useConnectionListStore();

const search = ref<string>('');
const busyId = ref<string | null>(null);
const openIds = computed(() => new Set(connections.list.map(({ profileId }) => profileId)));
/** The saved connections, excluding those of local servers, which have their own list. */
const saved = computed(() => profilesStore.profiles.filter(({ labId }) => labId === null));
const sectionRefs = startPageSections.items.map((useSection) => useSection());
const sections = computed(() => sectionRefs.map(({ value }) => value));
/**
 * True if there are no saved connections and no local servers. The page then shows all options for getting started
 * together.
 */
const isEmpty = computed(
  () =>
    profilesStore.loaded &&
    profilesStore.failure === null &&
    saved.value.length === 0 &&
    sections.value.every(({ isEmpty }) => isEmpty),
);
const starting = computed(() => sections.value.find(({ progress }) => progress)?.progress);
const emptyText = computed(
  () => sections.value.find(({ noConnectionsText }) => noConnectionsText)?.noConnectionsText ?? 'start.emptyText',
);
const groups = computed(() =>
  groupProfiles(
    saved.value,
    search.value,
    { recent: t('start.recent'), ungrouped: t('start.ungrouped') },
    localeCollator.value,
    list.layout,
  ),
);

async function open(profile: ConnectionProfile): Promise<void> {
  if (busyId.value !== null) return;
  busyId.value = profile.id;
  try {
    await previous.openChosen(profile.id);
  } catch (error) {
    toasts.showError(t('start.openFailed'), error);
  } finally {
    busyId.value = null;
  }
}

/**
 * Opens the connection dialog with a duplicate of a saved connection. The duplicate has no secrets, because the UI
 * cannot read stored secrets.
 */
function duplicate(profile: ConnectionProfile): void {
  const draft = toProfileDraft(profile);
  const auth = draft.auth.map((entry) => ({ ...entry, id: null }));
  dialogs.open({
    kind: 'connection',
    draft: { ...draft, id: null, name: t('start.copyOf', { name: draft.name }), auth },
    savedAuth: [],
  });
}

function create(): void {
  dialogs.open({ kind: 'connection', draft: createEmptyProfileDraft(), savedAuth: [] });
}

function openFile(): void {
  dialogs.open({ kind: 'openFile', file: null });
}

async function copy(profile: ConnectionProfile): Promise<void> {
  await copyText(profile.connectString);
}
</script>

<template>
  <div class="start">
    <div class="sheet">
      <header>
        <div class="title">
          <h1>{{ t('common.appName') }}</h1>
          <p class="muted">
            {{ t('start.tagline') }}<span v-if="app.info" class="version">{{ app.info.version }}</span>
          </p>
        </div>
        <Button
          v-for="{ command, icon, label } in listStandaloneViews()"
          :key="command"
          :icon="icon"
          @click="commands.run(command)"
          >{{ t(label) }}</Button
        >
        <Button v-if="!isEmpty && !isViewer()" :icon="FolderOpen" @click="openFile">{{ t('file.open') }}</Button>
        <Button v-if="!isEmpty && !isViewer()" variant="primary" :icon="Plus" @click="create">{{
          t('start.newConnection')
        }}</Button>
      </header>
      <div class="columns" :class="{ nothing: isEmpty }">
        <section class="connections" :aria-label="t('start.connections')">
          <ErrorNote v-if="profilesStore.failure" :failure="profilesStore.failure" :title="t('start.loadFailed')">
            <Button size="small" @click="profilesStore.load">{{ t('common.retry') }}</Button>
          </ErrorNote>
          <LoadingIndicator
            v-else-if="!profilesStore.loaded || (app.isStartingUp && saved.length === 0 && !starting)"
          />
          <component
            :is="starting.component"
            v-else-if="saved.length === 0 && starting"
            class="first"
            v-bind="starting.props"
          />
          <EmptyState
            v-else-if="saved.length === 0"
            class="first"
            drawing="empty"
            :title="t('start.emptyTitle')"
            :text="t(isViewer() ? 'start.sharing.none' : emptyText)"
          >
            <template v-if="isEmpty && !isViewer()">
              <Button
                v-for="{ icon, label, isPrimary, run } in sections.flatMap(({ welcomeActions }) => welcomeActions)"
                :key="label"
                :variant="isPrimary ? 'primary' : undefined"
                :icon="icon"
                @click="run"
                >{{ t(label) }}</Button
              >
              <Button :icon="Plus" @click="create">{{ t('start.newConnection') }}</Button>
              <Button :icon="FolderOpen" @click="openFile">{{ t('file.open') }}</Button>
            </template>
          </EmptyState>
          <template v-else>
            <FilterField v-model="search" class="search" :label="t('start.search')" />
            <EmptyState v-if="groups.length === 0" compact :title="t('common.noMatch')" />
            <ProfileTable
              v-else
              :groups="groups"
              :open-ids="openIds"
              :busy-id="busyId"
              :is-filtered="search.trim() !== ''"
              @open="open"
              @edit="(profile) => editProfile(profile)"
              @duplicate="duplicate"
              @copy="copy"
              @remove="(profile) => dialogs.open({ kind: 'removeProfile', profileId: profile.id })"
            />
          </template>
          <p v-if="profilesStore.loaded && !starting" class="sharing" :class="{ alone: saved.length === 0 }">
            <template v-for="{ label, needsConnections, run } in connectionListActions.items" :key="label"
              ><button v-if="!needsConnections || saved.length > 0" type="button" class="link" @click="run">
                {{ t(label) }}
              </button></template
            >
          </p>
        </section>
        <aside v-if="!app.isStartingUp && !isViewer()">
          <template v-if="!isEmpty">
            <component
              :is="content.component"
              v-for="({ content }, index) in sections"
              :key="index"
              v-bind="content.props"
            />
          </template>
          <PasswordStorageNote class="secrets" />
        </aside>
      </div>
    </div>
  </div>
</template>

<style scoped>
.start {
  height: 100%;
  background: var(--bg-sheet);
  overflow: auto;
}

.sheet {
  max-width: 1200px;
  margin: 0 auto;
  padding: var(--s-8) var(--s-6);
}

header {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--s-2);
  margin-bottom: var(--s-6);
}

.title {
  flex: 1;
}

h1 {
  font-size: var(--text-lg);
  font-weight: var(--weight-strong);
  line-height: var(--line-tight);
}

.version {
  margin-inline-start: var(--s-2);
  color: var(--text-faint);
}

.columns {
  display: grid;
  grid-template-columns: minmax(0, 1fr) 300px;
  gap: var(--s-8);
}

.columns.nothing {
  grid-template-columns: minmax(0, 1fr);
}

.nothing aside {
  text-align: center;
}

.first {
  min-height: 380px;
}

.sharing {
  display: flex;
  gap: var(--s-4);
  margin-top: var(--s-3);
}

.sharing.alone {
  justify-content: center;
}

.secrets {
  margin-top: var(--s-4);
}

@media (max-width: 760px) {
  .columns {
    grid-template-columns: minmax(0, 1fr);
  }
}

.search {
  margin-bottom: var(--s-3);
}
</style>
