/** The saved connections. The store mirrors the host's list, and is updated by the `profiles.changed` event. */

import { defineStore } from 'pinia';
import { computed, shallowRef } from 'vue';
import {
  PROFILE_DEFAULTS,
  type ConnectionProfile,
  type ConnectionState,
  type ProfileDraft,
  type ConnectionTestStep,
} from '../../contract/connections.ts';
import type { Failure } from '#app/shared/contract/shapes.ts';
import { randomId } from '#app/shared/view/base/random-id.ts';
import { withTranslatedLocalName } from '#app/shared/view/i18n/default-local-names.ts';
import { getQualifiedProfileName } from '../../contract/profile-name.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { getBackend, toUiFailure } from '#app/shared/view/stores/backend.ts';
import { useDialogsStore, type Dialogs } from '#app/shared/view/stores/dialogs.ts';

/**
 * Converts a profile to a draft for the connection dialog. The draft has no secrets, because the UI can never read
 * them.
 */
export function toProfileDraft(profile: ConnectionProfile): ProfileDraft {
  const { id, name, group, colour, environment, readOnly, connectString } = profile;
  const { sessionTimeoutMs, connectTimeoutMs, canBeReadOnly, juteMaxBuffer, access } = profile;
  return {
    id,
    name,
    group,
    colour,
    environment,
    readOnly,
    connectString,
    sessionTimeoutMs,
    connectTimeoutMs,
    canBeReadOnly,
    juteMaxBuffer,
    access,
    auth: profile.auth.map((entry) => ({ id: entry.id, scheme: entry.scheme, user: entry.user })),
  };
}

/** Creates the draft for a new connection, with default settings. */
export function createEmptyProfileDraft(): ProfileDraft {
  return { ...PROFILE_DEFAULTS, id: null, auth: [] };
}

/**
 * Opens the connection dialog for a saved connection.
 *
 * @param overrides Values to show instead of the saved ones.
 */
export function editProfile(
  profile: ConnectionProfile,
  overrides: Partial<ProfileDraft> = {},
  atAddresses?: boolean,
  saslSwitch?: Dialogs['connection']['saslSwitch'],
): void {
  const savedAuth = profile.auth.filter(({ hasSecret }) => hasSecret).map(({ id }) => id);
  useDialogsStore().open({
    kind: 'connection',
    draft: { ...toProfileDraft(profile), ...overrides },
    savedAuth,
    atAddresses,
    saslSwitch,
  });
}

/**
 * Runs the connection test for a draft.
 *
 * @param onStep Receives each step as it progresses.
 * @throws ApiError if the test cannot be run.
 */
async function testConnection(
  draft: ProfileDraft,
  onStep: (index: number, step: ConnectionTestStep) => void,
  signal: AbortSignal,
): Promise<ConnectionTestStep[]> {
  const testId = randomId();
  const stop = getBackend().on('profiles.testStep', (event) => {
    if (event.testId === testId) onStep(event.index, event.step);
  });
  try {
    return await getBackend().call('profiles.test', { testId, draft }, { signal });
  } finally {
    stop();
  }
}

/** Returns the connection that a link names by its ID, or by a name that no other connection has. */
function findLinkedProfile(profiles: readonly ConnectionProfile[], linkName: string): ConnectionProfile | undefined {
  const [named, another] = profiles.filter((profile) => getQualifiedProfileName(profile) === linkName);
  return profiles.find(({ id }) => id === linkName) ?? (another === undefined ? named : undefined);
}

/**
 * Returns how a link names a connection. A team keeps its links for longer than a container keeps its random IDs, so
 * the name is used if there are viewers.
 */
function getLinkName(profiles: readonly ConnectionProfile[], profileId: string): string {
  const profile = profiles.find(({ id }) => id === profileId);
  if (profile === undefined || useAppStore().info?.hasViewers !== true) return profileId;
  const name = getQualifiedProfileName(profile);
  return findLinkedProfile(profiles, name) === profile ? name : profileId;
}

const listGroups = (profiles: readonly ConnectionProfile[]): string[] =>
  [...new Set(profiles.flatMap(({ group }) => (group === null ? [] : [group])))].sort((a, b) => a.localeCompare(b));

export const useProfilesStore = defineStore('profiles', () => {
  const storedProfiles = shallowRef<readonly ConnectionProfile[]>([]);
  const profiles = computed<readonly ConnectionProfile[]>(() => storedProfiles.value.map(withTranslatedLocalName));
  const loaded = shallowRef<boolean>(false);
  const failure = shallowRef<Failure | null>(null);

  const groups = computed(() => listGroups(profiles.value));

  function setProfiles(next: readonly ConnectionProfile[]): void {
    storedProfiles.value = next;
    loaded.value = true;
    failure.value = null;
  }

  async function load(): Promise<void> {
    try {
      setProfiles(await getBackend().call('profiles.list', {}));
    } catch (error) {
      failure.value = toUiFailure(error);
    }
  }

  async function start(): Promise<void> {
    getBackend().on('profiles.changed', setProfiles);
    await load();
  }

  /** Saves a draft as a new or updated profile. @throws ApiError if the profile cannot be saved. */
  async function save(draft: ProfileDraft): Promise<ConnectionProfile> {
    const saved = await getBackend().call('profiles.save', draft);
    const others = storedProfiles.value.filter(({ id }) => id !== saved.id);
    setProfiles([...others, saved]);
    return saved;
  }

  /** Deletes a saved connection. @throws ApiError if the profile cannot be removed. */
  async function remove(id: string): Promise<void> {
    await getBackend().call('profiles.remove', { id });
    setProfiles(storedProfiles.value.filter((profile) => profile.id !== id));
  }

  const byId = (id: string): ConnectionProfile | undefined => profiles.value.find((profile) => profile.id === id);

  /** Returns the saved settings of an open connection, unless they now describe another target. */
  const ofConnection = (connection: ConnectionState | undefined): ConnectionProfile | undefined =>
    connection === undefined || connection.retargeted === true ? undefined : byId(connection.profileId);

  /** Returns a connect string that leads to the target of an open connection. */
  const getConnectString = (connection: ConnectionState): string =>
    ofConnection(connection)?.connectString ?? connection.servers.join(',') + connection.chroot;

  return {
    profiles,
    loaded,
    failure,
    groups,
    start,
    load,
    save,
    remove,
    renameGroup: (from: string, to: string) => getBackend().call('profiles.renameGroup', { from, to }),
    test: testConnection,
    byId,
    // A link must not depend on the language, so these use the untranslated names.
    findLinkedId: (linkName: string) => findLinkedProfile(storedProfiles.value, linkName)?.id,
    getLinkName: (profileId: string) => getLinkName(storedProfiles.value, profileId),
    ofConnection,
    getConnectString,
  };
});
