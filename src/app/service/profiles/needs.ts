/**
 * What a session to a profile has to know and is not stored: one list of named needs, and what people gave for them.
 * Must hold: what is given stays in memory, and ends with its connection unless it is to be kept; a need that nobody
 * answered is refused, never sent as an empty secret.
 */

import { ACCESS_SECRETS, type AccessSecretName } from '../../contract/access.ts';
import type { Need, Profile } from '../../contract/connections.ts';
import { reason } from '../../contract/reasons.ts';
import { UsageError } from '../../../core/model/errors.ts';
import type { AccessSecrets, SecretStore } from '../ports.ts';
import { accessNeedId, accessSecretKey, secretKey, type Credentials, type GivenSecret } from './credentials.ts';

type Entry = Profile['auth'][number];

/** All secrets of a session; `leftOut` names those that a person chose to go without. */
export interface SessionSecrets {
  readonly credentials: Credentials[];
  readonly accessSecrets: AccessSecrets;
  readonly leftOut: readonly string[];
}

export interface Needs {
  /** All that is not stored and has to be, also what was answered meanwhile. A new kind of secret is asked for here. */
  missing(profile: Profile): Promise<Need[]>;
  /** Answers needs by their ids; those that are not there are ignored. */
  give(
    profile: Profile,
    secrets: readonly { readonly id: string; readonly secret: string | null }[],
    keep: boolean,
  ): Promise<void>;
  /** Passwords of the access settings that were handed in when the app was started; they last until it ends. */
  handIn(profileId: string, secrets: AccessSecrets): void;
  /**
   * What a session needs, stored or given.
   *
   * @throws UsageError SecretsMissing while a need has no answer
   */
  secrets(profile: Profile): Promise<SessionSecrets>;
  readonly given: GivenSecret;
  /** A password of its access was wrong: where it was given, it is asked for again when the connection is opened again. */
  refused(profileId: string, names: readonly AccessSecretName[]): void;
  /** The connection is closed: what was not to be kept is forgotten. */
  closed(profileId: string): void;
  /** The profile was changed or removed: what was given for something that is another now is forgotten. */
  changed(before: Profile, now: Profile | null): void;
}

interface Given {
  /** Null: to be left out. */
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
      // ssh asks by itself, and only when it comes to it: an agent may have the key.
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

/** @returns null: it has to be known, and is not stored */
function storedAuth(store: SecretStore) {
  return async ({ id }: Profile, entry: Entry): Promise<string | null> => {
    if (entry.hasSecret) return store.get(secretKey(id, entry.id));
    // Schemes other than digest may need no secret at all (ip, or one that the connection itself proves).
    return entry.scheme === 'digest' ? null : '';
  };
}

function storedAccess(store: SecretStore) {
  return ({ id }: Profile, name: AccessSecretName): Promise<string | null> => store.get(accessSecretKey(id, name));
}

/** The passwords that the access settings need: those that were stored once, and a SASL user's always. */
function accessNames({ access: { tls, sasl, ssh }, keptSecrets }: Profile): readonly AccessSecretName[] {
  return ACCESS_SECRETS.filter((name) => {
    if (name === 'sasl') return sasl !== null;
    return keptSecrets.includes(name) && (name === 'ssh' ? ssh : (tls?.[name] ?? null)) !== null;
  });
}

/** What a need belongs to, to be compared. */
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
