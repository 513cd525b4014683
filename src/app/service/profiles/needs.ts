/**
 * Tracks the secrets that a profile requires but that are not stored, and the values that the user has provided for
 * them. Provided values stay in memory, and are dropped when the connection closes unless the user chose to retain
 * them. A missing secret causes an error and is never sent as an empty string.
 */

import { ACCESS_SECRETS, type AccessSecretName } from '../../contract/access.ts';
import type { Need, Profile } from '../../contract/connections.ts';
import { reason } from '../../contract/reasons.ts';
import { UsageError } from '../../../core/model/errors.ts';
import type { AccessSecrets, SecretStore } from '../ports.ts';
import { accessNeedId, accessSecretKey, secretKey, type Credentials, type GivenSecret } from './credentials.ts';

type Entry = Profile['auth'][number];

/** All secrets for a session. `leftOut` names the secrets that the user chose to connect without. */
export interface SessionSecrets {
  readonly credentials: Credentials[];
  readonly accessSecrets: AccessSecrets;
  readonly leftOut: readonly string[];
}

export interface Needs {
  /**
   * Lists the required secrets that are not stored, including those already provided. Add any new kind of secret here.
   */
  missing(profile: Profile): Promise<Need[]>;
  /** Provides values for required secrets by id. Unknown ids are ignored. */
  give(
    profile: Profile,
    secrets: readonly { readonly id: string; readonly secret: string | null }[],
    keep: boolean,
  ): Promise<void>;
  /** Provides the access passwords that were passed when the app started. They are retained until it exits. */
  handIn(profileId: string, secrets: AccessSecrets): void;
  /**
   * Returns the stored and provided secrets for a session.
   *
   * @throws UsageError SecretsMissing if a required secret has not been provided.
   */
  secrets(profile: Profile): Promise<SessionSecrets>;
  readonly given: GivenSecret;
  /**
   * Drops provided access passwords that were rejected, so that the user is prompted again when the connection is
   * reopened.
   */
  refused(profileId: string, names: readonly AccessSecretName[]): void;
  /** Drops a profile's provided secrets, except those that the user chose to retain. */
  closed(profileId: string): void;
  /** Drops the provided secrets whose settings have changed, or all of them if the profile was removed. */
  changed(before: Profile, now: Profile | null): void;
}

interface Given {
  /** Null if the user chose to connect without this secret. */
  readonly secret: string | null;
  readonly keep: boolean;
}

export function createNeeds(store: SecretStore): Needs {
  const answers = new Map<string, Map<string, Given>>();
  const given: GivenSecret = (profileId, needId) => answers.get(profileId)?.get(needId)?.secret;
  const forget = (profileId: string, which: (needId: string, answer: Given) => boolean): void => {
    const own = answers.get(profileId);
    for (const [id, answer] of own ?? []) if (which(id, answer)) own?.delete(id);
  };
  const stored = { auth: storedAuth(store), access: storedAccess(store) };

  async function missing(profile: Profile): Promise<Need[]> {
    const needs: Omit<Need, 'answered'>[] = [];
    for (const entry of profile.auth) {
      const { id, scheme, user } = entry;
      if ((await stored.auth(profile, entry)) === null) needs.push({ id, kind: 'auth', scheme, user });
    }
    for (const kind of accessNames(profile)) {
      // ssh prompts for its own password only when it needs one, because an agent may have the key.
      if (kind === 'ssh') continue;
      const user = kind === 'sasl' ? (profile.access.sasl?.user ?? '') : '';
      if ((await stored.access(profile, kind)) === null) needs.push({ id: accessNeedId(kind), kind, scheme: '', user });
    }
    return needs.map((need) => ({ ...need, answered: given(profile.id, need.id) !== undefined }));
  }

  return {
    missing,
    given,
    async give(profile, secrets, keep) {
      const needed = new Set((await missing(profile)).map(({ id }) => id));
      const own = answers.get(profile.id) ?? new Map<string, Given>();
      for (const { id, secret } of secrets) if (needed.has(id)) own.set(id, { secret, keep: keep && secret !== null });
      answers.set(profile.id, own);
    },
    handIn(profileId, secrets) {
      const own = answers.get(profileId) ?? new Map<string, Given>();
      for (const name of ACCESS_SECRETS) {
        const secret = secrets[name];
        if (secret !== undefined) own.set(accessNeedId(name), { secret, keep: true });
      }
      answers.set(profileId, own);
    },
    async secrets(profile) {
      const needs = await missing(profile);
      const open = needs.filter(({ answered }) => !answered);
      if (open.length > 0) throw secretsMissing(profile, open);
      const credentials: Credentials[] = [];
      for (const entry of profile.auth) {
        const secret = (await stored.auth(profile, entry)) ?? given(profile.id, entry.id) ?? null;
        if (secret !== null) credentials.push({ scheme: entry.scheme, user: entry.user, secret });
      }
      const accessSecrets: Partial<Record<AccessSecretName, string>> = {};
      const handedIn = ACCESS_SECRETS.filter((name) => typeof given(profile.id, accessNeedId(name)) === 'string');
      for (const name of new Set([...accessNames(profile), ...handedIn])) {
        const secret = (await stored.access(profile, name)) ?? given(profile.id, accessNeedId(name)) ?? null;
        if (secret !== null) accessSecrets[name] = secret;
      }
      const leftOut = needs.filter(({ id }) => given(profile.id, id) === null).map(nameOf);
      return { credentials, accessSecrets, leftOut };
    },
    refused: (profileId, names) => forget(profileId, (id) => names.some((name) => accessNeedId(name) === id)),
    closed: (profileId) => forget(profileId, (_id, { keep }) => !keep),
    changed(before, now) {
      if (now === null) answers.delete(before.id);
      else forget(before.id, (id) => partOf(before, id) !== partOf(now, id));
    },
  };
}

/**
 * Returns a function that reads the stored secret of an auth entry. That function returns null if a secret is required
 * but not stored.
 */
function storedAuth(store: SecretStore) {
  return async ({ id }: Profile, entry: Entry): Promise<string | null> => {
    if (entry.hasSecret) return store.get(secretKey(id, entry.id));
    // Schemes other than digest may need no secret, for example `ip` or a scheme that authenticates the connection
    // itself.
    return entry.scheme === 'digest' ? null : '';
  };
}

function storedAccess(store: SecretStore) {
  return ({ id }: Profile, name: AccessSecretName): Promise<string | null> => store.get(accessSecretKey(id, name));
}

/** Lists the passwords that the access settings require: the SASL password, and any other that was saved before. */
function accessNames({ access: { tls, sasl, ssh }, keptSecrets }: Profile): readonly AccessSecretName[] {
  return ACCESS_SECRETS.filter((name) => {
    if (name === 'sasl') return sasl !== null;
    return keptSecrets.includes(name) && (name === 'ssh' ? ssh : (tls?.[name] ?? null)) !== null;
  });
}

/** Serializes the settings that a required secret belongs to, so that changes to them can be detected. */
function partOf({ auth, access, keptSecrets }: Profile, needId: string): string {
  return JSON.stringify(auth.find(({ id }) => id === needId) ?? [access, keptSecrets]);
}

function nameOf({ kind, scheme, user }: Omit<Need, 'answered'>): string {
  return [kind === 'auth' ? scheme : kind, user].filter((part) => part !== '').join(':');
}

function secretsMissing({ id, name }: Profile, needs: readonly Need[]): UsageError {
  const what = needs.map(nameOf).join(', ');
  return new UsageError(
    'SecretsMissing',
    `${name} cannot be opened before its secrets are known: ${what}`,
    reason('secretsMissing', { profileId: id, name, what }),
  );
}
