/** Turns the connection options of `zooscope open` and `zooscope serve` into what the app shows at startup. */

import type { StartupTarget } from '#app/backend/node/compose.ts';
import { mergeConfigFiles } from '#app/connections/cli/access/config-files.ts';
import { readPasswordsFromEnv } from '#app/connections/cli/access/passwords.ts';
import { toAccessSettings } from '#app/connections/cli/access/resolve-access.ts';
import { createProcessTerminal } from '#app/shared/cli/terminal.ts';
import type { ConnectionAccessArguments } from '#app/connections/cli/access/access-options.ts';
import type { EnvironmentVariables } from '#app/shared/cli/run-context.ts';

interface TargetOptions extends Pick<StartupTarget, 'connect' | 'environment'> {
  readonly logins?: StartupTarget['logins'];
  readonly access?: ConnectionAccessArguments;
  readonly env?: EnvironmentVariables;
  readonly stderr: (line: string) => void;
}

/** Reads the files of `--app-config` and `--client-config`, and the passwords in the environment. */
export async function resolveStartupTarget(options: TargetOptions): Promise<StartupTarget> {
  const { connect, environment, access, env = {}, stderr } = options;
  const hasUnusedAuth = options.logins === undefined && Boolean(env['ZOOSCOPE_AUTH'] || env['ZOOSCOPE_AUTH_FILE']);
  if (hasUnusedAuth && (connect !== null || access !== undefined))
    stderr(
      'zooscope: warning: ZOOSCOPE_AUTH is not used here. In the app, edit the connection and add a digest login\n',
    );
  const environmentField = environment === undefined ? {} : { environment };
  if (access === undefined) return { connect, ...environmentField };
  if (access.connection !== null) return { connect, connection: access.connection, secrets: readPasswordsFromEnv(env) };
  const merged = await mergeConfigFiles(access, { env, terminal: createProcessTerminal(), isForApp: true });
  if (merged.digest !== null)
    stderr(
      'zooscope: warning: the digest credentials in the file are not used. Drop the file on the connection dialog to add them\n',
    );
  return {
    connect: connect ?? merged.connectString,
    ...environmentField,
    access: toAccessSettings(merged.args),
    secrets: { ...merged.secrets, ...readPasswordsFromEnv(env) },
  };
}
