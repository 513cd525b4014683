/** Lets a new ensemble take a seed whose znodes only a SASL user may change. */

import { createHash, randomBytes } from 'node:crypto';
import { readFile, writeFile } from 'node:fs/promises';
import { SASL_PROVIDER_CLASS } from '#server/config/provider-classes.ts';

const SUPER_DIGEST_KEY = 'DigestAuthenticationProvider.superDigest';
const SUPER_USER = 'zooscope-seed';

export interface SeedAccess {
  /** The credentials of the import, in the form of `ZOOSCOPE_AUTH`, or null if it needs none. */
  readonly auth: string | null;
  /** Removes the superuser from zoo.cfg. The running servers keep it, but its password is stored nowhere. */
  close(): Promise<void>;
}

export const NO_SEED_ACCESS: SeedAccess = { auth: null, close: () => Promise.resolve() };

async function editConfigFiles(files: readonly string[], listAdditions: (text: string) => string[]): Promise<void> {
  for (const file of files) {
    const text = await readFile(file, 'latin1');
    const kept = text.split('\n').filter((line) => !line.startsWith(`${SUPER_DIGEST_KEY}=${SUPER_USER}:`));
    await writeFile(file, `${[kept.join('\n').trimEnd(), ...listAdditions(text)].join('\n')}\n`, 'latin1');
  }
}

/**
 * Adds the provider without which a server rejects a `sasl` ACL. Call it before the servers start.
 *
 * @param addsSuperuser Whether the import gets a superuser, which can raise a version after the znode has its ACL.
 */
export async function openSeedAccess(configFiles: readonly string[], addsSuperuser: boolean): Promise<SeedAccess> {
  const login = `${SUPER_USER}:${randomBytes(24).toString('hex')}`;
  const digest = createHash('sha1').update(login).digest('base64');
  await editConfigFiles(configFiles, (text) => [
    ...(text.includes(SASL_PROVIDER_CLASS) ? [] : [`authProvider.sasl=${SASL_PROVIDER_CLASS}`]),
    ...(addsSuperuser ? [`${SUPER_DIGEST_KEY}=${SUPER_USER}:${digest}`] : []),
  ]);
  return { auth: addsSuperuser ? `digest:${login}` : null, close: () => editConfigFiles(configFiles, () => []) };
}
