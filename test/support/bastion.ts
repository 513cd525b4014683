/**
 * An SSH bastion for tests: Debian's sshd on a free loopback port, with its own keys and configuration in a temporary
 * folder. The client configuration refers only to that folder, so no test reads or changes the user's ~/.ssh.
 */

import { execFileSync, spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir, userInfo } from 'node:os';
import { join } from 'node:path';
import { pickFreePort } from './ports.ts';
import { requirePrerequisites } from './requirements.ts';

export const BASTION_KEY_PASSPHRASE = 'correct horse';

/** The settings of one Host entry in the ssh client configuration. */
export interface SshHostEntry {
  /**
   * The key to log in with: `plain` has no restrictions, `locked` needs BASTION_KEY_PASSPHRASE, `fenced` may not
   * forward ports, and `stranger` is not authorized.
   */
  readonly key?: 'plain' | 'locked' | 'fenced' | 'stranger';
  /** What known_hosts contains for this host: the correct key, no key, or a different key. */
  readonly known?: 'right' | 'nothing' | 'other';
  readonly port?: number;
  readonly more?: readonly string[];
}

export interface BastionServer {
  readonly folder: string;
  readonly port: number;
  /** The path of the ssh client configuration, for use as ZOOSCOPE_SSH_CONFIG. */
  readonly configFile: string;
  /** The fingerprint of the host key, as ssh-keygen prints it. */
  readonly fingerprint: string;
  /** Adds a Host entry to the ssh client configuration, and returns its name. */
  addHost(name: string, entry?: SshHostEntry): string;
  getKnownHostsFile(name: string): string;
  /** Returns the number of successful logins so far. */
  countLogins(): number;
  log(): string;
  stop(): Promise<void>;
}

/**
 * Starts sshd on a free loopback port.
 *
 * @param extraLines Additional lines for sshd_config.
 */
export async function startBastion(...extraLines: readonly string[]): Promise<BastionServer> {
  const { sshd } = requirePrerequisites('sshd');
  const folder = mkdtempSync(join(tmpdir(), 'bastion-'));
  // One round of key derivation, instead of 16, makes each use of the passphrase cheap.
  const keygen = (name: string, passphrase = ''): void =>
    void execFileSync('ssh-keygen', [
      '-q',
      '-a',
      '1',
      '-t',
      'ed25519',
      '-N',
      passphrase,
      '-C',
      name,
      '-f',
      join(folder, name),
    ]);
  for (const name of ['host', 'other', 'plain', 'fenced', 'stranger']) keygen(name);
  keygen('locked', BASTION_KEY_PASSPHRASE);
  const publicKey = (name: string): string => readFileSync(join(folder, `${name}.pub`), 'utf8').trim();
  writeFileSync(
    join(folder, 'authorized'),
    `${publicKey('plain')}\n${publicKey('locked')}\nrestrict ${publicKey('fenced')}\n`,
  );
  const port = await pickFreePort();
  writeFileSync(
    join(folder, 'sshd_config'),
    [
      `Port ${port}`,
      'ListenAddress 127.0.0.1',
      `HostKey ${folder}/host`,
      `AuthorizedKeysFile ${folder}/authorized`,
      'PidFile none',
      'UsePAM no',
      'StrictModes no',
      'PasswordAuthentication no',
      'KbdInteractiveAuthentication no',
      'LogLevel VERBOSE',
      'MaxStartups 100',
      // The default post-quantum key exchange takes most of the CPU time of a login.
      'KexAlgorithms curve25519-sha256',
      ...extraLines,
    ].join('\n'),
  );
  // When run as root, sshd requires this directory. Debian's service normally creates it at startup.
  if (userInfo().uid === 0) mkdirSync('/run/sshd', { recursive: true, mode: 0o755 });
  const logFile = join(folder, 'log');
  const child = spawn(sshd.command, ['-D', '-f', join(folder, 'sshd_config'), '-E', logFile], { stdio: 'ignore' });
  const exited = new Promise<void>((resolve) => child.once('close', () => resolve()).once('error', () => resolve()));
  const log = (): string => readFileSync(logFile, 'utf8');
  const deadline = Date.now() + 20_000;
  while (!(await isListening(port))) {
    if (Date.now() > deadline || child.exitCode !== null) throw new Error(`sshd does not listen: ${log()}`);
    await new Promise((resolve) => setTimeout(resolve, 30));
  }
  const configFile = join(folder, 'ssh_config');
  writeFileSync(configFile, '');
  const getKnownHostsFile = (name: string): string => join(folder, `known-${name}`);
  return {
    folder,
    port,
    configFile,
    getKnownHostsFile,
    log,
    fingerprint:
      execFileSync('ssh-keygen', ['-l', '-f', join(folder, 'host.pub')], { encoding: 'utf8' }).split(' ')[1] ?? '',
    addHost(name, { key = 'plain', known = 'right', port: at = port, more: extraLines = [] } = {}) {
      const knownKey = known === 'right' ? publicKey('host') : publicKey('other');
      writeFileSync(getKnownHostsFile(name), known === 'nothing' ? '' : `[127.0.0.1]:${at} ${knownKey}\n`);
      const lines = [
        ...extraLines,
        'HostName 127.0.0.1',
        `Port ${at}`,
        `IdentityFile ${folder}/${key}`,
        'IdentitiesOnly yes',
        'IdentityAgent none',
        `UserKnownHostsFile ${getKnownHostsFile(name)}`,
        'GlobalKnownHostsFile /dev/null',
      ];
      writeFileSync(configFile, `Host ${name}\n${lines.map((line) => `  ${line}\n`).join('')}`, { flag: 'a' });
      return name;
    },
    countLogins: () => (log().match(/^Accepted publickey/gm) ?? []).length,
    async stop() {
      child.kill();
      await exited;
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

function isListening(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ host: '127.0.0.1', port });
    socket.once('connect', () => resolve(true)).once('error', () => resolve(false));
    socket.once('connect', () => socket.destroy());
  });
}
