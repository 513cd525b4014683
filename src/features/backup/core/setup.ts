/** Derives a backup's source and command line from the set-up of a saved connection. */

import type { ConnectionProfile } from '#app/connections/contract/connections.ts';
import { UsageError } from '#core/model/errors.ts';
import { formatAddress, bracketIpv6, isLoopback } from '#core/model/server-address.ts';
import { parseConnectString } from '#core/client/connect-string.ts';
import type { BackupSetup, BackupSetupKind } from '../contract.ts';
import { backupSourceSyntaxErrors } from '../contract/source-syntax-errors.ts';
import { formatBackupSource, parseBackupSource, type BackupSourceAddress } from './source-address.ts';

type Route = Pick<ConnectionProfile, 'connectString' | 'access'>;

const ADMIN_SERVER_PORT = 8080;
const MAX_FOLDER_SUFFIX_LENGTH = 40;
const getFirstHost = ({ connectString }: Route): string => parseConnectString(connectString).servers[0]?.host ?? '';

/** Suggests the server to back up, in the form that `BackupSetup.host` has for a kind of source. */
export function suggestSourceHost(kind: BackupSetupKind, route: Route): string {
  const host = getFirstHost(route);
  const { ssh } = route.access;
  if (kind === 'admin') return `http://${formatAddress({ host, port: ADMIN_SERVER_PORT })}`;
  if (kind === 'kubectl') return host.split('.')[0] ?? '';
  if (kind !== 'ssh') return '';
  // A tunnel to a loopback address ends on the ZooKeeper server itself.
  if (ssh !== null && isLoopback(host)) return ssh.destination + (ssh.port === null ? '' : `:${ssh.port}`);
  return bracketIpv6(host);
}

/** @param localDataDir The data directory of one server, if the connection belongs to a local ensemble. */
export function suggestSetup(route: Route, archive: string, localDataDir: string | null): BackupSetup {
  const { ssh, kubernetes, proxy } = route.access;
  const directKind = ssh === null && isLoopback(getFirstHost(route)) ? 'local' : 'ssh';
  const kind = (proxy && 'export') ?? (kubernetes && 'kubectl') ?? directKind;
  const source = {
    host: suggestSourceHost(kind, route),
    path: localDataDir ?? '',
    logDir: '',
    sudoUser: '',
    container: '',
  };
  return { kind, ...source, intervalMinutes: 60, archive, keepDays: 7, recipient: '', hook: '' };
}

/** Turns the suggested set-up into exports of a subtree. Their folder leaves the usual one free for a whole backup. */
export const toHistorySetup = (suggested: BackupSetup, subtree: string): BackupSetup => ({
  ...suggested,
  kind: 'export',
  subtree,
  archive: `${suggested.archive}${subtree.replace(/[^\p{L}\p{N}]+/gu, '-').slice(0, MAX_FOLDER_SUFFIX_LENGTH)}`.replace(
    /-$/,
    '',
  ),
});

/** Empties the fields that the kind of source does not use, which a form may have retained from another kind. */
export function clearUnusedFields({ subtree = '/', ...setup }: BackupSetup): BackupSetup {
  const keepFor = (text: string, ...kinds: BackupSetupKind[]): string => (kinds.includes(setup.kind) ? text : '');
  return {
    ...setup,
    host: keepFor(setup.host, 'ssh', 'kubectl', 'admin'),
    path: keepFor(setup.path, 'local', 'ssh', 'kubectl'),
    logDir: keepFor(setup.logDir, 'local', 'ssh', 'kubectl'),
    sudoUser: keepFor(setup.sudoUser, 'ssh'),
    container: keepFor(setup.container, 'kubectl'),
    ...(setup.kind === 'export' && subtree !== '/' && { subtree }),
    ...(setup.kind === 'external' && { recipient: '', hook: '' }),
  };
}

/**
 * Returns the source of a set-up, or null if another process writes the archive.
 *
 * @throws UsageError BadOptions if the host or the path is invalid, or if ssh would bypass the connection's proxy.
 */
export function toSourceAddress(
  { kind, host, path }: BackupSetup,
  { connectString, access }: Route,
): BackupSourceAddress | null {
  if (kind === 'external') return null;
  if (kind === 'local') return { kind, path };
  if (kind === 'export') return { kind, connect: connectString };
  if (kind === 'ssh' && access.proxy !== undefined)
    throw new UsageError('BadOptions', backupSourceSyntaxErrors.sshThroughProxy());
  const texts = {
    ssh: `ssh://${host}${path.startsWith('/') ? path : `/~/${path.replace(/^~\//, '')}`}`,
    kubectl: `kubectl://${host}:${path}`,
    admin: host.includes('://') ? host : `http://${host}`,
  };
  const parsed = parseBackupSource(texts[kind]);
  if (!parsed.ok) throw new UsageError('BadOptions', parsed.problem);
  if (parsed.source.kind !== kind)
    throw new UsageError('BadOptions', backupSourceSyntaxErrors.adminUrl({ source: host }));
  return parsed.source;
}

/** Returns the arguments of the `zooscope` command that does what the app does for a set-up. */
export function toRunArguments(
  setup: BackupSetup,
  source: BackupSourceAddress,
  { name, access }: ConnectionProfile,
): string[] {
  const usesConnection = source.kind === 'kubectl' ? access.kubernetes !== undefined : source.kind !== 'local';
  const options = {
    '--to': setup.archive,
    '--keep': `${setup.keepDays}d`,
    '--connection': usesConnection ? name : '',
    '--log-dir': setup.logDir,
    '--sudo': setup.sudoUser,
    '--container': setup.container,
    '--interval': source.kind === 'admin' || source.kind === 'export' ? `${setup.intervalMinutes}m` : '',
    '--subtree': setup.subtree ?? '',
    '--encrypt-to': setup.recipient,
    '--hook': setup.hook,
  };
  return [
    'backup',
    'run',
    ...(source.kind === 'export' ? [] : [formatBackupSource(source)]),
    ...Object.entries(options).flatMap((option) => (option[1] === '' ? [] : option)),
  ];
}
