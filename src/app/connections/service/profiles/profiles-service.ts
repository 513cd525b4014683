/**
 * Stores the saved connections (profiles). Every saved profile has a valid connect string, and secrets are never
 * written to the profiles document.
 */

import * as v from 'valibot';
import { getErrorText, type KeyedMessage, type MessageText } from '#core/base/keyed-message.ts';
import { secretMessages } from '#core/messages/secrets.ts';
import { serviceMessages } from '#core/messages/service.ts';
import { storedFileMessages } from '#core/messages/stored-files.ts';
import { Emitter, type Event } from '#core/base/emitter.ts';
import type { Random } from '#core/base/random.ts';
import { CONNECTION_PASSWORD_NAMES, type ConnectionPasswordName } from '../../contract/access.ts';
import { ConnectionProfile, type ProfileDraft } from '../../contract/connections.ts';
import { normalizeConnectString } from '#core/model/connect-string.ts';
import { UsageError } from '#core/model/errors.ts';
import { describeNewerFile } from '#core/model/stored-version.ts';
import {
  openStoredDocument,
  readStoredDocument,
  type StoredDocumentSpec,
} from '#app/shared/service/shell/documents.ts';
import type { UserNotificationService } from '#app/shared/service/shell/notices.ts';
import type { CommandHandlersFor, ServiceEventEmitFn } from '#app/shared/service/context.ts';
import type { SecretStore, DocumentStore } from '#app/shared/service/ports.ts';
import { createRandomId } from '#app/shared/service/util/ids.ts';
import { parseConnectString } from '#core/client/connect-string.ts';
import { getDraftAccessSecret, toAccessPasswordStoreKey, toAuthEntrySecretStoreKey } from './credentials.ts';
import type { ConnectionSecretsProvider } from './required-secrets.ts';

/** Version 2 added `access`, version 3 its Kerberos and Kubernetes settings, and version 4 the proxy. */
const PROFILES_VERSION = 4;
const PROFILES_DOCUMENT: StoredDocumentSpec<{ profiles: ConnectionProfile[] }> = {
  title: storedFileMessages.connections(),
  version: PROFILES_VERSION,
  schema: v.object({ profiles: v.array(ConnectionProfile) }),
  empty: { profiles: [] },
};

/** Returns the message for a profiles document of a newer release, and otherwise null. */
export const describeNewerProfiles = (file: MessageText, schema: unknown): KeyedMessage | null =>
  describeNewerFile(file, schema, PROFILES_VERSION);

/**
 * Reads the saved connections without ever changing their file.
 *
 * @throws UsageError StoreFailed if the file is damaged or too new.
 */
export async function readProfiles(store: Pick<DocumentStore, 'load' | 'name'>): Promise<ConnectionProfile[]> {
  return (await readStoredDocument(store, PROFILES_DOCUMENT)).profiles;
}

export interface ProfilesService {
  list(): Promise<readonly ConnectionProfile[]>;
  /** @throws UsageError UnknownProfile if there is no profile with this id. */
  get(id: string): Promise<ConnectionProfile>;
  /** @throws UsageError StoreFailed if the file is from a newer release. The list is then empty. */
  checkWritable(): Promise<void>;
  /**
   * Creates or updates a profile.
   *
   * @param ensembleId The id of the local ensemble, if the profile belongs to one.
   * @throws UsageError BadConnectString, UnknownProfile or StoreFailed.
   */
  save(draft: ProfileDraft, ensembleId?: string): Promise<ConnectionProfile>;
  /**
   * Saves several new profiles, either all or none.
   *
   * @throws UsageError BadConnectString, StoreFailed or SecretsLocked.
   */
  addAll(drafts: readonly ProfileDraft[]): Promise<ConnectionProfile[]>;
  /**
   * Adds profiles that keep their IDs, and so their passwords. An ID that is already saved is skipped.
   *
   * @throws UsageError StoreFailed.
   */
  addWithIds(profiles: readonly ConnectionProfile[]): Promise<ConnectionProfile[]>;
  /** Moves all stored profiles of a group to another, in one write. @throws UsageError StoreFailed. */
  renameGroup(from: string, to: string): Promise<void>;
  /** Removes a profile and its secrets. An unknown id is ignored. */
  remove(id: string): Promise<void>;
  /**
   * Saves an access password that the user entered while connecting. The promise never rejects, because a password that
   * cannot be saved is simply prompted for again. An unknown profile is ignored.
   */
  saveAccessSecret(id: string, name: ConnectionPasswordName, secret: string): Promise<void>;
  /** Records the time at which the profile was last opened. */
  touch(id: string, atMs: number): Promise<void>;
  /**
   * Fires when a profile is saved or removed. `before` is null for a new profile, and `now` is null for a removed one.
   */
  readonly changed: Event<ProfileChangeEvent>;
}

export type ProfileChangeEvent =
  | { readonly before: ConnectionProfile | null; readonly now: ConnectionProfile }
  | { readonly before: ConnectionProfile; readonly now: null };

/** @param configuredProfiles Profiles that are never stored. Each hides the stored profile that has its ID. */
export function createProfilesService(
  store: DocumentStore,
  secrets: SecretStore,
  random: Random,
  notices: UserNotificationService,
  emit: ServiceEventEmitFn,
  configuredProfiles: readonly ConnectionProfile[] = [],
): ProfilesService {
  let configured = configuredProfiles;
  const document = openStoredDocument(store, notices, PROFILES_DOCUMENT);
  const changed = new Emitter<ProfileChangeEvent>();
  const list = async () => withConfigured((await document.get()).profiles, configured);
  const change = async (edit: (profiles: readonly ConnectionProfile[]) => ConnectionProfile[]): Promise<void> => {
    const next = await document.update((now) => ({ profiles: edit(now.profiles) }));
    emit('profiles.changed', withConfigured(next.profiles, configured));
  };
  const find = async (id: string) => (await list()).find((profile) => profile.id === id);
  const get = async (id: string): Promise<ConnectionProfile> => (await find(id)) ?? throwUnknownProfile(id);
  const addWithIds = async (candidates: readonly ConnectionProfile[]): Promise<ConnectionProfile[]> => {
    let added: ConnectionProfile[] = [];
    if (candidates.length > 0)
      await change((all) => [...all, ...(added = candidates.filter(({ id }) => !all.some((each) => each.id === id)))]);
    for (const now of added) changed.emit({ before: null, now });
    return added;
  };

  return {
    changed,
    addWithIds,
    list,
    get,
    checkWritable: () => document.checkWritable(),
    async save(draft, ensembleId: string | null = null) {
      await document.checkWritable();
      const before = draft.id === null ? null : checkNotConfigured(await get(draft.id));
      const profile = await storeDraftSecrets(secrets, draftToProfile(draft, before, ensembleId, random), draft);
      await change((profiles) =>
        before === null ? [...profiles, profile] : profiles.map((entry) => (entry.id === profile.id ? profile : entry)),
      );
      changed.emit({ before, now: profile });
      await removeUnusedSecrets(secrets, profile.id, before, profile);
      return profile;
    },
    async addAll(drafts) {
      await document.checkWritable();
      return addWithIds(await createNewProfiles(drafts, secrets, random));
    },
    renameGroup: async (from, to) => (await moveGroup(change, from, to)).forEach((event) => changed.emit(event)),
    async remove(id) {
      const removed = await find(id);
      if (removed === undefined) return;
      checkNotConfigured(removed);
      await change((profiles) => profiles.filter((profile) => profile.id !== id));
      changed.emit({ before: removed, now: null });
      await removeUnusedSecrets(secrets, id, removed, null);
    },
    async saveAccessSecret(id, name, secret) {
      try {
        if ((await find(id)) === undefined) return;
        await secrets.set(toAccessPasswordStoreKey(id, name), secret);
        await change((profiles) => profiles.map((entry) => (entry.id === id ? withStoredSecret(entry, name) : entry)));
      } catch (error) {
        notices.add('warning', 'SecretNotKept', secretMessages.notSaved({ cause: getErrorText(error) }));
      }
    },
    touch(id, atMs) {
      configured = withLastOpened(configured, id, atMs);
      return change((profiles) => withLastOpened(profiles, id, atMs));
    },
  };
}

async function moveGroup(
  change: (edit: (profiles: readonly ConnectionProfile[]) => ConnectionProfile[]) => Promise<void>,
  from: string,
  to: string,
): Promise<ProfileChangeEvent[]> {
  const move = (profile: ConnectionProfile) => (profile.group === from ? { ...profile, group: to } : profile);
  let members: ConnectionProfile[] = [];
  await change((profiles) => {
    members = profiles.filter(({ group }) => group === from);
    return profiles.map(move);
  });
  return members.map((before) => ({ before, now: move(before) }));
}

async function createNewProfiles(drafts: readonly ProfileDraft[], secrets: SecretStore, random: Random) {
  const created: ConnectionProfile[] = [];
  for (const draft of drafts)
    created.push(await storeDraftSecrets(secrets, draftToProfile(draft, null, null, random), draft));
  return created;
}

const withConfigured = (stored: readonly ConnectionProfile[], configured: readonly ConnectionProfile[]) => [
  ...configured,
  ...stored.filter(({ id }) => !configured.some((profile) => profile.id === id)),
];

const withLastOpened = (profiles: readonly ConnectionProfile[], id: string, atMs: number): ConnectionProfile[] =>
  profiles.map((entry) => (entry.id === id ? { ...entry, lastOpenedMs: atMs } : entry));

function checkNotConfigured(profile: ConnectionProfile): ConnectionProfile {
  if (profile.isConfigured !== true) return profile;
  throw new UsageError('BadOptions', serviceMessages.configuredProfile({ name: profile.name }));
}

function throwUnknownProfile(id: string): never {
  throw new UsageError('UnknownProfile', serviceMessages.unknownProfile({ id }));
}

const withStoredSecret = (profile: ConnectionProfile, name: ConnectionPasswordName): ConnectionProfile => ({
  ...profile,
  keptSecrets: [...new Set([...profile.keptSecrets, name])],
});

function draftToProfile(
  draft: ProfileDraft,
  before: ConnectionProfile | null,
  ensembleId: string | null,
  random: Random,
): ConnectionProfile {
  parseConnectString(draft.connectString);
  const known = new Map((before?.auth ?? []).map((entry) => [entry.id, entry]));
  const auth = draft.auth.map((entry) => {
    // Keep an entry's id only if the saved profile already has that id. Any other id could refer to another profile's
    // password.
    const old = entry.id === null ? undefined : known.get(entry.id);
    return {
      id: old?.id ?? createRandomId(random),
      scheme: entry.scheme,
      user: entry.user,
      hasSecret: old?.hasSecret ?? false,
    };
  });
  const { accessSecrets: _typed, saslPasswordFrom: _moved, ...plain } = draft;
  return {
    ...plain,
    // Store the standard form, which other clients can also parse.
    connectString: normalizeConnectString(draft.connectString),
    id: before?.id ?? createRandomId(random),
    auth,
    keptSecrets: before?.keptSecrets ?? [],
    labId: ensembleId ?? before?.labId ?? null,
    lastOpenedMs: before?.lastOpenedMs ?? null,
  };
}

/**
 * Stores the passwords of an edited profile. Call this before saving the profile. If a failure occurs between the two
 * steps, an unused password is less harmful than a profile whose password is missing.
 */
async function storeDraftSecrets(
  secrets: SecretStore,
  profile: ConnectionProfile,
  draft: ProfileDraft,
): Promise<ConnectionProfile> {
  const auth = await storeAuthSecrets(secrets, profile, draft);
  return { ...profile, auth, keptSecrets: await storeAccessSecrets(secrets, profile, draft) };
}

/**
 * Stores the passwords of an edited profile's addAuth credentials.
 *
 * @returns The credentials, with `hasSecret` updated.
 */
async function storeAuthSecrets(
  secrets: SecretStore,
  profile: ConnectionProfile,
  draft: ProfileDraft,
): Promise<ConnectionProfile['auth']> {
  const entries: ConnectionProfile['auth'] = [];
  for (const [index, entry] of profile.auth.entries()) {
    const secret = draft.auth[index]?.secret;
    if (typeof secret === 'string') await secrets.set(toAuthEntrySecretStoreKey(profile.id, entry.id), secret);
    entries.push(secret === undefined ? entry : { ...entry, hasSecret: secret !== null });
  }
  return entries;
}

/**
 * Stores the TLS, SASL and SSH passwords of an edited profile.
 *
 * @returns The names of all such passwords that are now stored for the profile.
 */
async function storeAccessSecrets(
  secrets: SecretStore,
  { id, keptSecrets }: ConnectionProfile,
  draft: ProfileDraft,
): Promise<ConnectionPasswordName[]> {
  const storedIds = new Set(keptSecrets);
  for (const name of CONNECTION_PASSWORD_NAMES) {
    const secret = await getDraftAccessSecret(secrets, draft, name);
    if (typeof secret === 'string') {
      await secrets.set(toAccessPasswordStoreKey(id, name), secret);
      storedIds.add(name);
    } else if (secret === null) storedIds.delete(name);
  }
  return [...storedIds];
}

/** Deletes the stored secrets that the profile no longer refers to. */
async function removeUnusedSecrets(
  secrets: SecretStore,
  profileId: string,
  before: ConnectionProfile | null,
  now: ConnectionProfile | null,
): Promise<void> {
  const storedIds = new Set((now?.auth ?? []).filter((entry) => entry.hasSecret).map((entry) => entry.id));
  for (const entry of before?.auth ?? []) {
    if (!storedIds.has(entry.id)) await secrets.remove(toAuthEntrySecretStoreKey(profileId, entry.id));
  }
  for (const name of before?.keptSecrets ?? []) {
    if (now?.keptSecrets.includes(name) !== true) await secrets.remove(toAccessPasswordStoreKey(profileId, name));
  }
}

/**
 * Creates the handlers that list, save and remove profiles, and those that request and provide their missing secrets.
 */
export function createProfileHandlers(
  profiles: ProfilesService,
  needs: ConnectionSecretsProvider,
): CommandHandlersFor<
  | 'profiles.list'
  | 'profiles.save'
  | 'profiles.renameGroup'
  | 'profiles.remove'
  | 'connections.requiredSecrets'
  | 'connections.provideSecrets'
> {
  return {
    'profiles.list': async () => [...(await profiles.list())],
    'profiles.save': ({ ...draft }) => profiles.save(draft),
    'profiles.renameGroup': async ({ from, to }) => {
      await profiles.renameGroup(from, to);
      return null;
    },
    'profiles.remove': async ({ id }) => {
      await profiles.remove(id);
      return null;
    },
    'connections.requiredSecrets': async ({ profileId }) => needs.missing(await profiles.get(profileId)),
    'connections.provideSecrets': async ({ profileId, secrets, keep }) => {
      await needs.provide(await profiles.get(profileId), secrets, keep);
      return null;
    },
  };
}
