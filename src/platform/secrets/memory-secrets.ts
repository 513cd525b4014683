/** Secrets that end with the process. */

import type { SecretStore } from '../../app/service/ports.ts';

/** Keeps secrets in memory only, whatever the machine has. */
export function memorySecrets(): SecretStore {
  const secrets = new Map<string, string>();
  return {
    get: (key) => Promise.resolve(secrets.get(key) ?? null),
    set: (key, secret) => {
      secrets.set(key, secret);
      return Promise.resolve();
    },
    remove: (key) => {
      secrets.delete(key);
      return Promise.resolve();
    },
  };
}
