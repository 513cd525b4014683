/** The favourites and saved watches of each connection. All windows share them through the backend. */

import { defineStore } from 'pinia';
import { shallowReactive, watch } from 'vue';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { useProfilesStore } from '#app/connections/view/stores/profiles.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { getBackend, onHostReconnect } from '#app/shared/view/stores/backend.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { applyBookmarksChange, NO_BOOKMARKS, type Bookmarks, type BookmarksChange } from '../../core/bookmarks.ts';
import { loadLegacyBookmarks, removeLegacyBookmarks } from './legacy-bookmarks.ts';
import { isViewer } from '#app/shared/view/base/viewer.ts';

/** Moves a profile's entries from localStorage to the backend. After a failure they stay, for the next start. */
async function migrateBookmarks(profileId: string): Promise<void> {
  const add = loadLegacyBookmarks(profileId);
  if (add === null) return;
  await getBackend().call('bookmarks.change', { profileId, add });
  removeLegacyBookmarks(profileId);
}

export const useBookmarksStore = defineStore('bookmarks', () => {
  const connections = useConnectionsStore();
  const byProfile = shallowReactive(new Map<string, Bookmarks>());
  const migrations = new Map<string, Promise<void>>();
  let loading = Promise.resolve();

  const getProfileId = (connectionId: string): string => connections.byId.get(connectionId)?.profileId ?? '';
  const of = (connectionId: string): Bookmarks => byProfile.get(getProfileId(connectionId)) ?? NO_BOOKMARKS;
  const showError = (error: unknown): void =>
    useToastsStore().showError(useText().t('workbench.bookmarksFailed'), error);

  async function load(): Promise<void> {
    const all = await getBackend().call('bookmarks.list', {});
    byProfile.clear();
    for (const entry of all) byProfile.set(entry.profileId, entry);
  }

  function migrate(profileId: string): Promise<void> {
    const migration = migrations.get(profileId) ?? loading.then(() => migrateBookmarks(profileId)).catch(showError);
    migrations.set(profileId, migration);
    return migration;
  }

  function start(): void {
    const profiles = useProfilesStore();
    getBackend().on('bookmarks.changed', (entry) => void byProfile.set(entry.profileId, entry));
    onHostReconnect(() => void load().catch(showError));
    loading = load().catch(showError);
    // Another data folder may have used the same port, so only this folder's connections are migrated.
    watch(
      () => [...profiles.profiles.map(({ id }) => id), ...connections.list.map(({ profileId }) => profileId)],
      (profileIds) => profileIds.forEach((profileId) => void migrate(profileId)),
      { immediate: true },
    );
  }

  /** Shows a change immediately, and reverts it if it cannot be stored. */
  function change(connectionId: string, step: BookmarksChange): void {
    const profileId = getProfileId(connectionId);
    if (profileId === '' || isViewer()) return;
    byProfile.set(profileId, applyBookmarksChange(of(connectionId), step));
    getBackend()
      .call('bookmarks.change', { profileId, ...step })
      .catch((error: unknown) => (showError(error), load()))
      .catch(() => undefined);
  }

  function toggleFavourite(connectionId: string, path: string): void {
    const entry = { favourites: [path] };
    change(connectionId, of(connectionId).favourites.includes(path) ? { remove: entry } : { add: entry });
  }

  const getLabel = (connectionId: string, path: string): string | undefined => of(connectionId).labels?.[path];

  /** Makes the znode a favourite if it is none. An empty text removes the label, and keeps the favourite. */
  function setLabel(connectionId: string, path: string, text: string): void {
    change(connectionId, { add: { favourites: [path] }, label: { path, text } });
  }

  /** Resolves when `of` has everything that is stored for a connection. */
  const waitUntilLoaded = (connectionId: string): Promise<void> => migrate(getProfileId(connectionId));

  return { of, start, change, toggleFavourite, getLabel, setLabel, waitUntilLoaded };
});
