/**
 * The command lines of `ssh`. In: where it goes. Out: arguments and environment.
 * Must hold: a destination can never be an option; no shell, no remote command, no forwarding of the person's own
 * configuration, no port that others could use; everything else is as the person has configured it.
 */

import type { ServerAddress } from '../../../core/client/transport.ts';
import { formatAddress } from '../../../core/model/server-names.ts';

export interface SshProgram {
  /** A name to be found in PATH, or a path. */
  readonly program: string;
  /** In the place of ~/.ssh/config and the system's; null: those. */
  readonly configFile: string | null;
}

export interface Destination {
  /** `[user@]host`, a name of ~/.ssh/config, or `ssh://[user@]host[:port]`. */
  readonly destination: string;
  readonly port: number | null;
}

/** A bastion that keeps silent is given up after this long, s. */
const CONNECT_WITHIN_S = 10;
/** One that fell silent later is noticed after three times this, s. */
const ALIVE_EVERY_S = 5;
const ALIVE_MISSED_MAX = 3;

/** What the person's configuration may ask for that has no place here. */
const NOTHING_ELSE = [
  'ClearAllForwardings=yes',
  'PermitLocalCommand=no',
  'Tunnel=no',
  'RemoteCommand=none',
  'RequestTTY=no',
];

/** ZOOSCOPE_SSH names another program, ZOOSCOPE_SSH_CONFIG another configuration file. */
export function sshProgram(env: Readonly<Record<string, string | undefined>>): SshProgram {
  const own = (name: string): string | null => (env[name] === undefined || env[name] === '' ? null : env[name]);
  return { program: own('ZOOSCOPE_SSH') ?? 'ssh', configFile: own('ZOOSCOPE_SSH_CONFIG') };
}

/**
 * Why a destination is not handed to ssh, or null. What newer releases of ssh refuse as well (9.6): in a ProxyCommand
 * or `Match exec` of the person's configuration these characters would be read by a shell.
 */
export function destinationProblem(destination: string): string | null {
  if (destination === '' || destination.startsWith('-')) return 'it is not a host';
  if (/[\s\p{Cc}'`";&<>|(){}]/u.test(destination)) return 'it has characters that no host and no user has';
  const host = destination.slice(destination.lastIndexOf('@') + 1);
  return host === '' || host.startsWith('-') || /[$\\]/.test(host) ? 'it has characters that no host has' : null;
}

/** Prints the configuration that applies to a destination. Without -N, ssh rejects ForkAfterAuthentication here. */
export function printConfigArgs({ configFile }: SshProgram, to: Destination): string[] {
  return ['-G', '-N', ...configArgs(configFile), ...destinationArgs(to)];
}

/**
 * Keeps ssh in the foreground, where Zooscope can end it. Releases before 8.7 reject the option, so it is passed only
 * if the user's configuration turns it on.
 */
export const FOREGROUND_ARGS: readonly string[] = ['-o', 'ForkAfterAuthentication=no'];

/** One login that serves all streams, which come in through a socket of our own. */
export function masterArgs({ configFile }: SshProgram, to: Destination, controlPath: string): string[] {
  return [
    '-v',
    '-N',
    '-T',
    '-x',
    '-a',
    ...configArgs(configFile),
    ...optionArgs([
      'ControlMaster=yes',
      `ControlPath=${controlPath}`,
      'ControlPersist=no',
      ...NOTHING_ELSE,
      ...limits(),
    ]),
    ...destinationArgs(to),
  ];
}

/** A stream through that login. Should it be gone, this must not begin another one: hence a proxy that fails. */
export function sharedStreamArgs(controlPath: string, server: ServerAddress): string[] {
  return [
    '-v',
    '-F',
    '/dev/null',
    '-T',
    ...optionArgs([`ControlPath=${controlPath}`, 'ControlMaster=no', 'ProxyCommand=false', 'BatchMode=yes']),
    '-W',
    formatAddress(server),
    '--',
    'shared',
  ];
}

/** A stream with a login of its own, for systems whose ssh cannot share one. */
export function ownStreamArgs({ configFile }: SshProgram, to: Destination, server: ServerAddress): string[] {
  return [
    '-v',
    '-v',
    '-T',
    '-x',
    '-a',
    ...configArgs(configFile),
    ...optionArgs(['ControlMaster=no', 'ControlPath=none', ...NOTHING_ELSE, ...limits()]),
    '-W',
    formatAddress(server),
    ...destinationArgs(to),
  ];
}

/** ssh speaks English then, whatever the system's language. */
export const PLAIN_WORDS = { LC_ALL: 'C', LANGUAGE: '' } as const;

/** What to do where there is no ssh, by process.platform. */
export function howToGetSsh(platform: string): string {
  if (platform === 'win32') return 'Windows has it under Settings, System, Optional features: "OpenSSH Client"';
  if (platform === 'darwin') return 'macOS brings it as /usr/bin/ssh: look at PATH';
  return 'install the package openssh-client (Debian, Ubuntu), openssh-clients (Fedora, Red Hat, SUSE) or openssh (Arch, Alpine)';
}

const limits = (): string[] => [
  `ConnectTimeout=${CONNECT_WITHIN_S}`,
  `ServerAliveInterval=${ALIVE_EVERY_S}`,
  `ServerAliveCountMax=${ALIVE_MISSED_MAX}`,
];
const configArgs = (file: string | null): string[] => (file === null ? [] : ['-F', file]);
const optionArgs = (options: readonly string[]): string[] => options.flatMap((option) => ['-o', option]);
const destinationArgs = ({ destination, port }: Destination): string[] => [
  ...(port === null ? [] : ['-p', `${port}`]),
  '--',
  destination,
];
