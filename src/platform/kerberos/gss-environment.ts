/**
 * Converts a connection's Kerberos settings to environment variables for the child process that performs the login. A
 * login with a keytab neither reads nor changes the user's ticket cache.
 */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { getErrorText, type MessageText } from '../../core/base/keyed-message.ts';
import { kerberosMessages } from '../../core/messages/kerberos.ts';
import { UsageError } from '../../core/model/errors.ts';
import { explainFileConversion } from '../../core/values/file-conversion.ts';
import type { KerberosLoginSettings } from '../../app/shared/service/access-ports.ts';
import { localHomeDirectoryAccess } from '../files/home-folder.ts';
import { listKeytabPrincipals } from './keytab.ts';
import { waitForLoginEnvironment } from '../processes/login-environment.ts';

const MAX_FILE_BYTES = 1024 * 1024;
const MAX_PRINCIPALS_IN_MESSAGE = 5;

export interface KerberosLoginEnvironment {
  readonly env: NodeJS.ProcessEnv;
  /**
   * The first entry is the principal to log in as, and the rest are the other principals in the keytab. If the list is
   * empty, the login uses the default principal of the ticket cache.
   */
  readonly principals: string[];
}

const createKerberosError = (message: MessageText): UsageError => new UsageError('KerberosFailed', message);

/**
 * Builds the environment for a login. The keytab and krb5.conf are read here first, because the Kerberos library
 * silently ignores files that it cannot read.
 *
 * @throws UsageError with code KerberosFailed if a file or the principal is invalid.
 */
export async function prepareKerberosEnvironment({
  principal,
  keytab,
  configFile,
}: KerberosLoginSettings): Promise<KerberosLoginEnvironment> {
  if (process.platform === 'win32' && (principal ?? keytab ?? configFile) !== null) {
    throw createKerberosError(kerberosMessages.windowsSettings());
  }
  await waitForLoginEnvironment();
  const env: NodeJS.ProcessEnv = { ...process.env, LC_ALL: 'C' };
  if (configFile !== null) {
    await readKerberosFile(configFile, (cause) => kerberosMessages.unreadableConfig({ file: configFile, cause }));
    env['KRB5_CONFIG'] = localHomeDirectoryAccess.expand(configFile);
  }
  if (keytab === null) return { env, principals: principal === null ? [] : [principal] };
  const availablePrincipals = await readKeytabPrincipals(keytab);
  const selected = availablePrincipals.find(
    (each) => principal === null || each === principal || each.startsWith(`${principal}@`),
  );
  if (selected === undefined)
    throw createKerberosError(
      kerberosMessages.principalNotInKeytab({
        principal: principal ?? '',
        others: availablePrincipals.slice(0, MAX_PRINCIPALS_IN_MESSAGE).join(', '),
      }),
    );
  return {
    env: {
      ...env,
      KRB5_CLIENT_KTNAME: `FILE:${localHomeDirectoryAccess.expand(keytab)}`,
      KRB5CCNAME: 'MEMORY:zooscope',
    },
    principals: [...new Set([selected, ...availablePrincipals])],
  };
}

async function readKeytabPrincipals(file: string): Promise<string[]> {
  const describe = (cause: MessageText): MessageText => kerberosMessages.unreadableKeytab({ file, cause });
  const bytes = await readKerberosFile(file, describe);
  const conversion = explainFileConversion(bytes);
  if (conversion !== null) throw createKerberosError(describe(conversion));
  const principals = listKeytabPrincipals(bytes) ?? [];
  if (principals.length === 0) throw createKerberosError(kerberosMessages.invalidKeytab({ file }));
  return principals;
}

function readKerberosFile(file: string, formatMessage: (cause: MessageText) => MessageText): Promise<Uint8Array> {
  return localHomeDirectoryAccess.read(file, MAX_FILE_BYTES).catch((error: unknown) => {
    throw createKerberosError(formatMessage(getErrorText(error)));
  });
}

/**
 * Disables DNS canonicalization of the host name, and maps the host to the given realm. The Kerberos library has no
 * options for this, because it accepts only `service@host`. The settings are therefore written to a temporary
 * krb5.conf, which overrides the user's configuration.
 *
 * @throws The file system's error if the temporary file cannot be written.
 */
export function pinKerberosHostName(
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
