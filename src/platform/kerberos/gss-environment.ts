/** The settings of a connection as the environment of its login. Must hold: a keytab never touches the person's ticket cache. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { UsageError } from '../../core/model/errors.ts';
import type { KerberosAccess } from '../../app/service/access-ports.ts';
import { homeFolder } from '../files/home-folder.ts';
import { keytabPrincipals } from './keytab.ts';

const FILE_BYTES_MAX = 1024 * 1024;
const NAMED_MAX = 5;

export interface Credentials {
  readonly env: NodeJS.ProcessEnv;
  /** Who logs in, then the others of a keytab. Empty: whose ticket it is. */
  readonly principals: string[];
}

const failure = (message: string): UsageError => new UsageError('KerberosFailed', message);

/** Looks at the files first: the library passes over those that it cannot read. @throws UsageError KerberosFailed */
export async function credentialsOf({ principal, keytab, configFile }: KerberosAccess): Promise<Credentials> {
  if (process.platform === 'win32' && (principal ?? keytab ?? configFile) !== null) {
    throw failure('on Windows the login is that of the Windows user: leave principal, keytab and krb5.conf empty');
  }
  const env: NodeJS.ProcessEnv = { ...process.env, LC_ALL: 'C' };
  if (configFile !== null) {
    await read(configFile, (cause) => `the Kerberos configuration ${configFile} cannot be read: ${cause}`);
    env['KRB5_CONFIG'] = homeFolder.expand(configFile);
  }
  if (keytab === null) return { env, principals: principal === null ? [] : [principal] };
  const all = keytabPrincipals(await read(keytab, (cause) => `the keytab ${keytab} cannot be read: ${cause}`)) ?? [];
  if (all.length === 0) throw failure(`${keytab} is no keytab, or is damaged: copy it again, as a binary file`);
  const chosen = all.find((each) => principal === null || each === principal || each.startsWith(`${principal}@`));
  if (chosen === undefined)
    throw failure(`the keytab has no key for ${principal ?? ''}, only for ${all.slice(0, NAMED_MAX).join(', ')}`);
  return {
    env: { ...env, KRB5_CLIENT_KTNAME: `FILE:${homeFolder.expand(keytab)}`, KRB5CCNAME: 'MEMORY:zooscope' },
    principals: [...new Set([chosen, ...all])],
  };
}

function read(file: string, explain: (cause: string) => string): Promise<Uint8Array> {
  return homeFolder.read(file, FILE_BYTES_MAX).catch((error: unknown) => {
    throw failure(explain((error as Error).message));
  });
}

/**
 * Makes a host's name count as it is, and in this realm. The library takes `service@host` only, so that is said by a
 * krb5.conf in front of the others.
 *
 * @throws the system's error
 */
export function pinHost(
  env: NodeJS.ProcessEnv,
  host: string,
  realm: string | null,
): { readonly env: NodeJS.ProcessEnv; readonly remove: () => void } {
  const folder = mkdtempSync(join(tmpdir(), 'zooscope-krb5-'));
  const file = join(folder, 'krb5.conf');
  const mapping = realm === null ? '' : `[domain_realm]\n${host} = ${realm}\n`;
  writeFileSync(
    file,
    `[libdefaults]\ndns_canonicalize_hostname = false\nrdns = false\nqualify_shortname = ""\n${mapping}`,
  );
  return {
    env: { ...env, KRB5_CONFIG: `${file}:${env['KRB5_CONFIG'] ?? '/etc/krb5.conf'}` },
    remove: () => rmSync(folder, { recursive: true, force: true }),
  };
}
