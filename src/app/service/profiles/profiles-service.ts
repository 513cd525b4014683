/**
 * Saved connections. In: drafts from the dialog. Out: profiles without secrets.
 * Must hold: a profile that is saved has a connect string that the client can read; a secret is never in the document.
 */

import * as v from 'valibot';
import { Emitter, type Event } from '../../../core/base/emitter.ts';
import type { Random } from '../../../core/base/random.ts';
import { errorMessage } from '../../../core/base/thrown.ts';
import { ACCESS_SECRETS, type AccessSecretName } from '../../contract/access.ts';
import { Profile, type ProfileDraft } from '../../contract/connections.ts';
import { plainConnectString } from '../../../core/model/connect-string.ts';
import { UsageError } from '../../../core/model/errors.ts';
import { openDocument, readDocument, type DocumentSpec } from '../shell/documents.ts';
import type { Notices } from '../shell/notices.ts';
import type { HandlersOf, Tell } from '../context.ts';
import type { SecretStore, Store } from '../ports.ts';
import { newId } from '../util/ids.ts';
import { parseConnectString } from '../../../core/client/connect-string.ts';
import { accessSecretKey, secretKey } from './credentials.ts';
import type { Needs } from './needs.ts';

/**
 * 2: with `access`; 3: with Kerberos and Kubernetes in it. What an older release would leave out of it, it must not open:
 * it would send passwords in the clear, or to another server of that name.
 */
const PROFILES_VERSION = 3;
const PROFILES_DOCUMENT: DocumentSpec<{ profiles: Profile[] }> = {
  title: 'connections',
  version: PROFILES_VERSION,
  schema: v.object({ profiles: v.array(Profile) }),
  empty: { profiles: [] },
};

/** Reads the saved connections without ever changing their file. @throws UsageError StoreFailed */
export async function readProfiles(store: Pick<Store, 'load' | 'name'>): Promise<Profile[]> {
  return (await readDocument(store, PROFILES_DOCUMENT)).profiles;
}

export interface ProfilesService {
  list(): Promise<readonly Profile[]>;
  /** @throws UsageError UnknownProfile */
  get(id: string): Promise<Profile>;
  /**
   * @param labId for the profile of a local server
   * @throws UsageError BadConnectString, UnknownProfile, StoreFailed
   */
  save(draft: ProfileDraft, labId?: string): Promise<Profile>;
  /** Saves new ones: all of them, or none. @throws UsageError BadConnectString, StoreFailed, SecretsLocked */
  addAll(drafts: readonly ProfileDraft[]): Promise<Profile[]>;
  /** Removes it with its secrets; one that is not there is ignored. */
  remove(id: string): Promise<void>;
  /**
   * Keeps a password of its access, given while it was opened. Never rejects: what cannot be kept is asked for again. One
   * for a profile that is gone is ignored.
   */
  keepSecret(id: string, name: AccessSecretName, secret: string): Promise<void>;
  /** Notes that it was opened now. */
  touch(id: string, atMs: number): Promise<void>;
  /** One was saved or removed: as it was, null for a new one, and as it is, null for one that is gone. */
  readonly changed: Event<ProfileChange>;
}

export type ProfileChange =
  { readonly before: Profile | null; readonly now: Profile } | { readonly before: Profile; readonly now: null };

/** The saved connections on their document. */
export function createProfiles(
  store: Store,
  secrets: SecretStore,
  random: Random,
  notices: Notices,
  tell: Tell,
): ProfilesService {
  const document = openDocument(store, notices, PROFILES_DOCUMENT);
  const changed = new Emitter<ProfileChange>();
  const change = async (edit: (profiles: readonly Profile[]) => Profile[]): Promise<void> => {
    const next = await document.update((now) => ({ profiles: edit(now.profiles) }));
    tell('profiles.changed', next.profiles);
  };
  const find = async (id: string): Promise<Profile | undefined> =>
    (await document.get()).profiles.find((profile) => profile.id === id);
  const get = async (id: string): Promise<Profile> => {
    const found = await find(id);
    if (found === undefined) throw new UsageError('UnknownProfile', `there is no saved connection ${id}`);
    return found;
  };

  return {
    changed,
    list: async () => (await document.get()).profiles,
    get,
    async save(draft, labId) {
      const before = draft.id === null ? null : await get(draft.id);
      const profile = await withSecrets(secrets, profileOf(draft, before, labId ?? null, random), draft);
      await change((profiles) =>
        before === null ? [...profiles, profile] : profiles.map((entry) => (entry.id === profile.id ? profile : entry)),
      );
      await forgetSecrets(secrets, profile.id, before, profile);
      changed.emit({ before, now: profile });
      return profile;
    },
    async addAll(drafts) {
      const added: Profile[] = [];
      for (const draft of drafts) added.push(await withSecrets(secrets, profileOf(draft, null, null, random), draft));
      if (added.length > 0) await change((profiles) => [...profiles, ...added]);
      for (const now of added) changed.emit({ before: null, now });
      return added;
    },
    async remove(id) {
      const gone = await find(id);
      if (gone === undefined) return;
      await change((profiles) => profiles.filter((profile) => profile.id !== id));
      await forgetSecrets(secrets, id, gone, null);
      changed.emit({ before: gone, now: null });
    },
    async keepSecret(id, name, secret) {
      try {
        if ((await find(id)) === undefined) return;
        await secrets.set(accessSecretKey(id, name), secret);
        const kept = (entry: Profile): Profile => ({
          ...entry,
          keptSecrets: [...new Set([...entry.keptSecrets, name])],
        });
        await change((profiles) => profiles.map((entry) => (entry.id === id ? kept(entry) : entry)));
      } catch (error) {
        notices.add('warning', 'SecretNotKept', `The password could not be kept: ${errorMessage(error)}`);
      }
    },
    touch: (id, atMs) =>
      change((profiles) => profiles.map((entry) => (entry.id === id ? { ...entry, lastOpenedMs: atMs } : entry))),
  };
}

function profileOf(draft: ProfileDraft, before: Profile | null, labId: string | null, random: Random): Profile {
  parseConnectString(draft.connectString);
  const known = new Map((before?.auth ?? []).map((entry) => [entry.id, entry]));
  const auth = draft.auth.map((entry) => {
    // An id that this profile does not know is not taken over: it could name another profile's secret.
    const old = entry.id === null ? undefined : known.get(entry.id);
    return { id: old?.id ?? newId(random), scheme: entry.scheme, user: entry.user, hasSecret: old?.hasSecret ?? false };
  });
  const { accessSecrets: _typed, ...plain } = draft;
  return {
    ...plain,
    // Older releases and other clients read it, too.
    connectString: plainConnectString(draft.connectString),
    id: before?.id ?? newId(random),
    auth,
    keptSecrets: before?.keptSecrets ?? [],
    labId: labId ?? before?.labId ?? null,
    lastOpenedMs: before?.lastOpenedMs ?? null,
  };
}

/** Secrets first: a profile that claims a secret which is not there is worse than a secret nobody refers to. */
async function withSecrets(secrets: SecretStore, profile: Profile, draft: ProfileDraft): Promise<Profile> {
  const auth = await storeSecrets(secrets, profile, draft);
  return { ...profile, auth, keptSecrets: await storeAccessSecrets(secrets, profile, draft) };
}

/** Stores what the draft brings. @returns the entries, each saying whether there is a secret now */
async function storeSecrets(secrets: SecretStore, profile: Profile, draft: ProfileDraft): Promise<Profile['auth']> {
  const out: Profile['auth'] = [];
  for (const [index, entry] of profile.auth.entries()) {
    const secret = draft.auth[index]?.secret;
    if (typeof secret === 'string') await secrets.set(secretKey(profile.id, entry.id), secret);
    out.push(secret === undefined ? entry : { ...entry, hasSecret: secret !== null });
  }
  return out;
}

/** Stores the passwords of the access settings that the draft brings. @returns those that are kept now */
async function storeAccessSecrets(
  secrets: SecretStore,
  { id, keptSecrets }: Profile,
  draft: ProfileDraft,
): Promise<AccessSecretName[]> {
  const kept = new Set(keptSecrets);
  for (const name of ACCESS_SECRETS) {
    const secret = draft.accessSecrets?.[name];
    if (typeof secret === 'string') {
      await secrets.set(accessSecretKey(id, name), secret);
      kept.add(name);
    } else if (secret === null) kept.delete(name);
  }
  return [...kept];
}

/** Forgets the secrets that were there before and are no longer referred to. */
async function forgetSecrets(
  secrets: SecretStore,
  profileId: string,
  before: Profile | null,
  now: Profile | null,
): Promise<void> {
  const kept = new Set((now?.auth ?? []).filter((entry) => entry.hasSecret).map((entry) => entry.id));
  for (const entry of before?.auth ?? []) {
    if (!kept.has(entry.id)) await secrets.remove(secretKey(profileId, entry.id));
  }
  for (const name of before?.keptSecrets ?? []) {
    if (now?.keptSecrets.includes(name) !== true) await secrets.remove(accessSecretKey(profileId, name));
  }
}

/** The handlers of `profiles.*`, but for the test, and of what a profile needs to be opened. */
export function profileHandlers(
  profiles: ProfilesService,
  needs: Needs,
): HandlersOf<'profiles.list' | 'profiles.save' | 'profiles.remove' | 'connections.needs' | 'connections.give'> {
  return {
    'profiles.list': async () => [...(await profiles.list())],
    'profiles.save': ({ ...draft }) => profiles.save(draft),
    'profiles.remove': async ({ id }) => {
      await profiles.remove(id);
      return null;
    },
    'connections.needs': async ({ profileId }) => needs.missing(await profiles.get(profileId)),
    'connections.give': async ({ profileId, secrets, keep }) => {
      await needs.give(await profiles.get(profileId), secrets, keep);
      return null;
    },
  };
}
