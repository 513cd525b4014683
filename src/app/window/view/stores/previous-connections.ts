/** Remembers the open connections in localStorage, and reopens them after a restart. */

import { defineStore } from 'pinia';
import { computed, ref, shallowReactive, watch } from 'vue';
import type { ConnectionProfile } from '#app/connections/contract/connections.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { usePasswordStorageStore } from '#app/secrets/view/stores/password-storage.ts';
import { useProfilesStore } from '#app/connections/view/stores/profiles.ts';
import { useSecretsStore } from '#app/secrets/view/stores/secrets.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { focusTreeOf } from '#app/workbench/view/editor-focus.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { saveVersionedEntry } from '#app/shared/view/base/stored-entries.ts';

interface OpenProfiles {
  readonly profileIds: readonly string[];
  /** The profile that the left editor group showed last. */
  readonly shown: string | null;
}

const STORAGE_KEY = 'zooscope.openConnections';
const VERSION = 1;
const NONE: OpenProfiles = { profileIds: [], shown: null };

export function loadOpenProfiles(storage?: Pick<Storage, 'getItem'>): OpenProfiles {
  try {
    const text = (storage ?? localStorage).getItem(STORAGE_KEY) ?? '{}';
    const { version, profileIds, shown } = JSON.parse(text) as Record<string, unknown>;
    if (version !== VERSION || !Array.isArray(profileIds)) return NONE;
    return {
      profileIds: profileIds.filter((id) => typeof id === 'string'),
      shown: typeof shown === 'string' ? shown : null,
    };
  } catch {
    return NONE;
  }
}

/** Reads the entry again before each change, because all windows share it. */
function updateOpenProfiles(change: (before: OpenProfiles) => Partial<OpenProfiles>): void {
  const before = loadOpenProfiles();
  saveVersionedEntry(STORAGE_KEY, { version: VERSION, ...before, ...change(before) });
}

const forgetProfile = (profileId: string | undefined): void =>
  updateOpenProfiles(({ profileIds }) => ({ profileIds: profileIds.filter((id) => id !== profileId) }));

function recordOpenProfiles(onOpened: (profileId: string) => void): void {
  const connections = useConnectionsStore();
  const workbench = useWorkbenchStore();
  watch(
    () => connections.list.filter(({ source }) => source === undefined).map(({ profileId }) => profileId),
    (now, before = []) => {
      for (const id of now.filter((each) => !before.includes(each))) {
        updateOpenProfiles(({ profileIds }) => ({ profileIds: [...new Set([...profileIds, id])] }));
        onOpened(id);
      }
    },
    { immediate: true },
  );
  watch(
    () => connections.byId.get(workbench.leftId ?? '')?.profileId,
    (shown) => shown !== undefined && updateOpenProfiles(() => ({ shown })),
  );
  // Quitting closes the connections too, so only the user's own request counts.
  connections.$onAction(({ name, args }) => {
    if (name === 'close') forgetProfile(connections.byId.get(args[0])?.profileId);
  });
}

async function mayPrompt({ id, access, auth, keptSecrets }: ConnectionProfile): Promise<boolean> {
  // ssh and kubectl can ask for a second factor or open a login page, and that cannot be known beforehand.
  if (access.ssh !== null || access.kubernetes !== undefined) return true;
  if (auth.length === 0 && keptSecrets.length === 0 && access.sasl === null && access.proxy?.user == null) return false;
  if (await usePasswordStorageStore().isLocked()) return true;
  return (await useSecretsStore().getRequiredSecrets(id)).some(({ answered }) => !answered);
}

export const usePreviousConnectionsStore = defineStore('previousConnections', () => {
  const { t } = useText();
  const connections = useConnectionsStore();
  const profiles = useProfilesStore();
  const toasts = useToastsStore();
  const workbench = useWorkbenchStore();
  const previous = loadOpenProfiles();
  const waitingIds = shallowReactive(new Set<string>());
  const openingIds = shallowReactive(new Set<string>());
  /** The connections that were open before the restart, and are not open yet. */
  const waiting = computed(() => [...waitingIds].flatMap((id) => profiles.byId(id) ?? []));
  /** Whether the connection that was shown before the restart may still reopen. The start page waits for that. */
  const isRestoring = ref<boolean>(previous.profileIds.includes(previous.shown ?? ''));

  function start(): void {
    for (const id of previous.profileIds) waitingIds.add(id);
    recordOpenProfiles((id) => waitingIds.delete(id));
  }

  async function reopen(profile: ConnectionProfile, shouldShow = (): boolean => true): Promise<void> {
    if (openingIds.has(profile.id)) return;
    openingIds.add(profile.id);
    try {
      const state = await connections.open(profile.id);
      workbench.ensureWorkspace(state);
      if (shouldShow()) {
        workbench.showOnLeft(state.connectionId);
        focusTreeOf(state.connectionId);
      }
      if (state.readOnly && !profile.readOnly)
        toasts.show(t('workbench.reopenedReadOnly', { name: profile.name }), 'info');
    } catch (thrown) {
      toasts.showError(t('start.openFailed'), thrown);
    } finally {
      openingIds.delete(profile.id);
    }
  }

  /**
   * Opens a connection that the user has chosen. One that was open before the restart is reopened like all the others.
   *
   * @throws ApiError if the connection cannot be opened.
   */
  async function openChosen(profileId: string): Promise<void> {
    const profile = waiting.value.find(({ id }) => id === profileId);
    await (profile === undefined ? workbench.openProfile(profileId, true) : reopen(profile));
  }

  /** Reopens the connections that need no prompt, in their previous order. */
  async function reopenAll(): Promise<void> {
    for (const profile of waiting.value)
      if (!(await mayPrompt(profile).catch(() => true)) && waitingIds.has(profile.id))
        await reopen(profile, () => profile.id === previous.shown && workbench.shownId === null);
    isRestoring.value = false;
  }

  function dismiss(profileId: string): void {
    waitingIds.delete(profileId);
    forgetProfile(profileId);
  }

  return { waiting, openingIds, isRestoring, start, reopen, openChosen, reopenAll, dismiss };
});
