/** Selects the logins for the child processes of `zooscope ensemble` that connect to its servers. */

import type { EnvironmentVariables } from '#app/shared/cli/run-context.ts';
import { readPropertiesFile } from '#platform/files/text-files.ts';
import { ConfigError } from '#server/config/config-error.ts';
import { readJaasUsers } from '#server/config/jaas-file.ts';
import { ConfigKeyReader } from '#server/config/keys/key-reader.ts';
import { readSecuritySettings } from '#server/config/security-settings.ts';
import type { ServerProperties } from '../node/server-properties.ts';

const LOGIN_VARIABLE = /^ZOOSCOPE_(?:AUTH|SASL_PASSWORD)(?:_FROM|_TO)?$/;

export interface SaslLogin {
  readonly user: string;
  readonly password: string;
}

/**
 * Returns the variables with the user's logins. They were removed from this process's environment, so that a child
 * process gets them only on purpose.
 *
 * @param env The environment with which Zooscope was started.
 */
export function pickLoginVariables(env: EnvironmentVariables): Record<string, string> {
  return Object.fromEntries(
    Object.entries(env).flatMap(([name, value = '']) => (LOGIN_VARIABLE.test(name) ? [[name, value]] : [])),
  );
}

/** Returns the first user of the servers' JAAS file if the properties require SASL, and otherwise null. */
export async function findRequiredSaslLogin(properties: ServerProperties): Promise<SaslLogin | null> {
  const values = new Map(properties);
  const keys = new ConfigKeyReader(values);
  const jaasFile = keys.text('java.security.auth.login.config');
  if (jaasFile === null) return null;

  try {
    if (readSecuritySettings(values).enforcedSchemes?.has('sasl') !== true) return null;
    const users = readJaasUsers(
      await readPropertiesFile(jaasFile),
      keys.text('sasl.serverconfig') ?? '',
      keys.text('SASLAuthenticationProvider.superPassword'),
    );
    const [first] = users ?? [];
    return first === undefined ? null : { user: first[0], password: first[1] };
  } catch (error) {
    // Apache's servers accept more than ours, such as a Kerberos login module, which has no passwords.
    if (error instanceof ConfigError) return null;
    throw error;
  }
}
