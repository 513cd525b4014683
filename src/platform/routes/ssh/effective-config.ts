/** Asks `ssh -G` how the user's configuration applies to a destination. No connection is made. */

import { execFile } from 'node:child_process';
import { homedir } from 'node:os';
import { PLAIN_WORDS, printConfigArgs, type Destination, type SshProgram } from './ssh-command.ts';

const TIMEOUT_MS = 10_000;

export interface EffectiveConfig {
  /** The destination as `user@host:port`, in the form of `SshReport.hop`. */
  readonly hop: string;
  /** The destination as ssh names it in a password prompt. */
  readonly promptName: string;
  readonly forksAfterAuthentication: boolean;
  /** The private keys that ssh may use for the destination, whether or not they exist. */
  readonly keyFiles: readonly string[];
}

/** @returns null if the output does not name a user, a host and a port */
export function parseEffectiveConfig(output: string, home = homedir()): EffectiveConfig | null {
  const valueOf = (key: string): string | undefined => new RegExp(`^${key} (.+?)\\r?$`, 'm').exec(output)?.[1];
  const [user, host, port] = ['user', 'hostname', 'port'].map(valueOf);
  if (user === undefined || host === undefined || port === undefined) return null;
  const tokens: Readonly<Record<string, string>> = { '~': home, '%d': home, '%h': host, '%r': user, '%p': port };
  const usesKeys = !['no', 'false'].includes(valueOf('pubkeyauthentication') ?? '');
  const keyFiles = [...output.matchAll(/^identityfile (.+?)(?:\.pub)?\r?$/gm)].map(([, file = '']) =>
    file.replace(/^~(?=[/\\])|%[dhrp]/g, (token) => tokens[token] ?? token),
  );
  return {
    keyFiles: usesKeys ? keyFiles : [],
    hop: `${user}@${host}:${port}`,
    promptName: `${user}@${valueOf('hostkeyalias') ?? host}`,
    forksAfterAuthentication: valueOf('forkafterauthentication') === 'yes',
  };
}

/** @returns null if ssh fails. The login that follows then fails too, and reports the reason. */
export function readEffectiveConfig(ssh: SshProgram, to: Destination): Promise<EffectiveConfig | null> {
  const options = { env: { ...process.env, ...PLAIN_WORDS }, timeout: TIMEOUT_MS, windowsHide: true };
  return new Promise((resolve) => {
    execFile(ssh.program, printConfigArgs(ssh, to), options, (error, output) =>
      resolve(error === null ? parseEffectiveConfig(output) : null),
    ).stdin?.end();
  });
}
