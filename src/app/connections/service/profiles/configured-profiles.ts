/** Turns the connections that a host reads from its configuration into profiles, which last for one run. */

import type { SecretStore } from '#app/shared/service/ports.ts';
import { CONNECTION_PASSWORD_NAMES } from '../../contract/access.ts';
import type { ConnectionProfile, ProfileDraft } from '../../contract/connections.ts';
import { isSecretKeyOfProfile, toAccessPasswordStoreKey, toAuthEntrySecretStoreKey } from './credentials.ts';

export interface ConfiguredProfile {
  readonly profile: ConnectionProfile;
  /** Its passwords, by their keys in a `SecretStore`. */
  readonly secrets: ReadonlyMap<string, string>;
}

export function toConfiguredProfile(draft: ProfileDraft, id: string): ConfiguredProfile {
  const { accessSecrets = {}, saslPasswordFrom: _unused, ...settings } = draft;
  const secrets = new Map<string, string>();
  const auth = draft.auth.map(({ scheme, user, secret }, index) => {
    const entry = { id: `configured-${index}`, scheme, user, hasSecret: typeof secret === 'string' };
    if (typeof secret === 'string') secrets.set(toAuthEntrySecretStoreKey(id, entry.id), secret);
    return entry;
  });
  const keptSecrets = CONNECTION_PASSWORD_NAMES.filter((name) => typeof accessSecrets[name] === 'string');
  for (const name of keptSecrets) secrets.set(toAccessPasswordStoreKey(id, name), accessSecrets[name] ?? '');
  return {
    profile: { ...settings, id, auth, keptSecrets, labId: null, lastOpenedMs: null, isConfigured: true },
    secrets,
  };
}

/** Returns a store that also has the configured passwords, in memory. It never reads a saved one for those profiles. */
export function withConfiguredSecrets(store: SecretStore, configured: readonly ConfiguredProfile[]): SecretStore {
  if (configured.length === 0) return store;
  return {
    async get(key, mayPrompt) {
      const owner = configured.find(({ profile }) => isSecretKeyOfProfile(key, profile.id));
      return owner === undefined ? store.get(key, mayPrompt) : (owner.secrets.get(key) ?? null);
    },
    set: (key, secret) => store.set(key, secret),
    remove: (key) => store.remove(key),
    ...(store.storage && { storage: store.storage }),
  };
}
