/**
 * A bastion: Debian's sshd on a free loopback port, with keys and configuration of its own in a temporary folder, and an
 * ssh configuration that names nothing else. So no test reads or changes anybody's ~/.ssh.
 */

import { execFileSync, spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir, userInfo } from 'node:os';
import { join } from 'node:path';
import { freePort } from './ports.ts';
import { requireParts } from './requirements.ts';

export const PASSPHRASE = 'correct horse';

/** A name of the ssh configuration, with what is special about it. */
export interface HostEntry {
  /** The key it logs in with: `plain` (any), `locked` (PASSPHRASE), `fenced` (no forwarding), `stranger` (not let in). */
  readonly key?: 'plain' | 'locked' | 'fenced' | 'stranger';
  /** What known_hosts says: the right key, nothing, or another key. */
  readonly known?: 'right' | 'nothing' | 'other';
  readonly port?: number;
  readonly more?: readonly string[];
}

export interface BastionServer {
  readonly folder: string;
  readonly port: number;
  /** For ZOOSCOPE_SSH_CONFIG. */
  readonly configFile: string;
  /** The host key's fingerprint, as ssh-keygen writes it. */
  readonly fingerprint: string;
  /** Adds a host to the configuration. @returns the name */
  host(name: string, entry?: HostEntry): string;
  knownHosts(name: string): string;
  /** How often somebody was let in. */
  logins(): number;
  log(): string;
  stop(): Promise<void>;
}

/** @param more lines of its sshd_config */
export async function startBastion(...more: readonly string[]): Promise<BastionServer> {
  const { sshd } = requireParts('sshd');
  const folder = mkdtempSync(join(tmpdir(), 'bastion-'));
  const keygen = (name: string, passphrase = ''): void =>
    void execFileSync('ssh-keygen', ['-q', '-t', 'ed25519', '-N', passphrase, '-C', name, '-f', join(folder, name)]);
  for (const name of ['host', 'other', 'plain', 'fenced', 'stranger']) keygen(name);
  keygen('locked', PASSPHRASE);
  const publicKey = (name: string): string => readFileSync(join(folder, `${name}.pub`), 'utf8').trim();
  writeFileSync(
    join(folder, 'authorized'),
    `${publicKey('plain')}\n${publicKey('locked')}\nrestrict ${publicKey('fenced')}\n`,
  );
  const port = await freePort();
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
      ...more,
    ].join('\n'),
  );
  // sshd as root wants this folder, which Debian's service makes when it starts.
  if (userInfo().uid === 0) mkdirSync('/run/sshd', { recursive: true, mode: 0o755 });
  const logFile = join(folder, 'log');
  const child = spawn(sshd.command, ['-D', '-f', join(folder, 'sshd_config'), '-E', logFile], { stdio: 'ignore' });
  const gone = new Promise<void>((resolve) => child.once('close', () => resolve()).once('error', () => resolve()));
  const log = (): string => readFileSync(logFile, 'utf8');
  const deadline = Date.now() + 20_000;
  while (!(await accepts(port))) {
    if (Date.now() > deadline || child.exitCode !== null) throw new Error(`sshd does not listen: ${log()}`);
    await new Promise((resolve) => setTimeout(resolve, 30));
  }
  const configFile = join(folder, 'ssh_config');
  writeFileSync(configFile, '');
  const knownHosts = (name: string): string => join(folder, `known-${name}`);
  return {
    folder,
    port,
    configFile,
    knownHosts,
    log,
    fingerprint:
      execFileSync('ssh-keygen', ['-l', '-f', join(folder, 'host.pub')], { encoding: 'utf8' }).split(' ')[1] ?? '',
    host(name, { key = 'plain', known = 'right', port: at = port, more = [] } = {}) {
      const keyOf = known === 'right' ? publicKey('host') : publicKey('other');
      writeFileSync(knownHosts(name), known === 'nothing' ? '' : `[127.0.0.1]:${at} ${keyOf}\n`);
      const lines = [
        ...more,
        'HostName 127.0.0.1',
        `Port ${at}`,
        `IdentityFile ${folder}/${key}`,
        'IdentitiesOnly yes',
        'IdentityAgent none',
        `UserKnownHostsFile ${knownHosts(name)}`,
        'GlobalKnownHostsFile /dev/null',
      ];
      writeFileSync(configFile, `Host ${name}\n${lines.map((line) => `  ${line}\n`).join('')}`, { flag: 'a' });
      return name;
    },
    logins: () => (log().match(/^Accepted publickey/gm) ?? []).length,
    async stop() {
      child.kill();
      await gone;
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

function accepts(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ host: '127.0.0.1', port });
    socket.once('connect', () => resolve(true)).once('error', () => resolve(false));
    socket.once('connect', () => socket.destroy());
  });
}
