/**
 * An app that is started from the Dock or a launcher lacks what the user's shell profile sets. This imports PATH and
 * the variables that kubectl, its credential plugins, ssh and Kerberos read.
 */

import { spawn } from 'node:child_process';
import { statSync } from 'node:fs';
import { basename } from 'node:path';
import type { Logger } from '../../core/base/logger.ts';
import { getErrorMessage } from '../../core/base/error-info.ts';

export interface LoginEnvironmentOptions {
  readonly platform: string;
  /** The environment that is changed. */
  readonly env: Record<string, string | undefined>;
  readonly logger: Logger;
  readonly timeoutMs?: number;
}

type ShellResult = { readonly variables: Readonly<Record<string, string>> } | { readonly problem: string };

const TIMEOUT_MS = 5_000;
const MAX_OUTPUT_LENGTH = 1_048_576;
/** Homebrew's directories on Apple silicon and on Intel. They are used if the shell does not report its PATH. */
const FALLBACK_PATH = '/opt/homebrew/bin:/usr/local/bin';
/** The shell prints this marker around its environment, because its startup files may print other text. */
const MARKER = 'zooscope-login-environment';
const OUTPUT_PATTERN = new RegExp(`${MARKER}\\n([^]*[\\n\\0])${MARKER}\\n`);
/** A value can have several lines, so `-0` is preferred. Not every login shell has `||`. */
const PRINT_COMMAND = `echo ${MARKER}; /bin/sh -c '/usr/bin/env -0 || /usr/bin/env'; echo ${MARKER}`;
/** Other variables are not imported, because some would change the app itself, such as NODE_OPTIONS. */
const IMPORTED_NAME =
  /^(?:PATH|SSH_AUTH_SOCK|(?:KUBE|KRB5|AWS_|AZURE_|AAD_|GOOGLE_|CLOUDSDK_|USE_GKE_|OCI_|ALIBABA_CLOUD_|TENCENTCLOUD_|DIGITALOCEAN_|TELEPORT_|VAULT_|SSL_CERT_|ASDF_|MISE_)\w*|REQUESTS_CA_BUNDLE|(?:HTTPS?|NO)_PROXY|(?:https?|no)_proxy|ZOOSCOPE_(?:KUBECTL|SSH|SSH_CONFIG))$/;

/** These describe the shell that printed them. */
const SHELL_STATE = new Set(['PWD', 'OLDPWD', 'SHLVL', '_']);
/** No child process may inherit Zooscope's own passwords. */
const OWN_SECRET_NAME = /^ZOOSCOPE_(?:PASSPHRASE|AUTH|\w+_PASSWORD)(?:_FROM|_TO)?$/;

/** Merges the imported variables into `env`, and returns all those that it lacked. Never rejects. */
export function importLoginEnvironment({
  platform,
  env,
  logger,
  timeoutMs = TIMEOUT_MS,
}: LoginEnvironmentOptions): Promise<Record<string, string>> {
  const isMac = platform === 'darwin';
  const shell = env['SHELL'] || (isMac ? '/bin/zsh' : '/bin/sh');
  const startedMs = Date.now();
  return readLoginVariables(shell, env, timeoutMs).then((result) => {
    const own = env['PATH'];
    if ('problem' in result) {
      if (isMac) env['PATH'] = mergePaths(own, FALLBACK_PATH);
      logger.log('warn', `cannot read the environment of the login shell ${shell}: ${result.problem}`);
      return {};
    }
    const { PATH: path = '', SSH_AUTH_SOCK: agent, ...others } = result.variables;
    // On Linux, the session has its own PATH, whose order is kept.
    const added = path.split(':').filter((entry) => isMac || own?.split(':').includes(entry) !== true);
    // A variable that the app was started with, such as the KUBECONFIG of one launcher, is more specific than the profile.
    const ownNames = new Set(Object.keys(env).flatMap((name) => (env[name] ? [name.toUpperCase()] : [])));
    const missing = Object.entries(others).filter(([name]) => !ownNames.has(name.toUpperCase()));
    const imported = missing.filter(([name]) => IMPORTED_NAME.test(name));
    Object.assign(env, Object.fromEntries(imported), { PATH: mergePaths(...added, own) });
    // An agent that this shell has just started holds no keys, unlike that of the session.
    if (agent !== undefined && (env['SSH_AUTH_SOCK'] === undefined || !isCreatedSince(agent, startedMs)))
      env['SSH_AUTH_SOCK'] = agent;
    return Object.fromEntries(missing.filter(([name]) => !OWN_SECRET_NAME.test(name)));
  });
}

function isCreatedSince(file: string, timeMs: number): boolean {
  try {
    return statSync(file).mtimeMs >= timeMs;
  } catch {
    return false;
  }
}

function parseVariables(text: string): Record<string, string> {
  const entries = text.split(text.includes('\0') ? '\0' : '\n').map((entry) => {
    const [, name = '', value = ''] = /^(\w+)=(.*)$/s.exec(entry) ?? [];
    return [name, value] as const;
  });
  return Object.fromEntries(entries.filter(([name]) => name !== '' && !SHELL_STATE.has(name)));
}

/**
 * Joins PATH values and removes duplicates. Relative entries are dropped, because they would depend on the app's
 * working directory, which the user did not choose.
 */
function mergePaths(...paths: readonly (string | undefined)[]): string {
  const directories = paths.flatMap((path = '') => path.split(':')).filter((entry) => entry.startsWith('/'));
  return [...new Set(directories)].join(':');
}

function readLoginVariables(
  shell: string,
  env: LoginEnvironmentOptions['env'],
  timeoutMs: number,
): Promise<ShellResult> {
  return new Promise<ShellResult>((resolve) => {
    // Use an interactive shell (-i), because many users set PATH in .zshrc, which only an interactive shell reads. Omit
    // -l for csh, which does not allow -l together with other options.
    const flags = basename(shell).endsWith('csh') ? ['-i'] : ['-i', '-l'];
    const child = spawn(shell, [...flags, '-c', PRINT_COMMAND], {
      env,
      stdio: ['ignore', 'pipe', 'ignore'],
      detached: true,
    });
    const timer = setTimeout(() => {
      resolve({ problem: `no response within ${timeoutMs} ms` });
      child.stdout.destroy();
      killProcessGroup(child.pid);
    }, timeoutMs);
    let output = '';
    child.stdout.setEncoding('utf8').on('data', (text: string) => {
      output = (output + text).slice(-MAX_OUTPUT_LENGTH);
      const listing = OUTPUT_PATTERN.exec(output)?.[1];
      if (listing === undefined) return;
      resolve({ variables: parseVariables(listing) });
      // Close the pipe now. The shell's startup files may have started a daemon, such as ssh-agent, that would keep the
      // pipe open.
      child.stdout.destroy();
    });
    child.once('error', (error) => resolve({ problem: error.message }));
    child.once('close', (code) => {
      clearTimeout(timer);
      resolve({ problem: `the shell exited with code ${code}` });
    });
  }).catch((error: unknown) => ({ problem: getErrorMessage(error) }));
}

function killProcessGroup(pid: number | undefined): void {
  try {
    if (pid !== undefined) process.kill(-pid, 'SIGKILL');
  } catch {
    // The shell and its children have already exited.
  }
}
