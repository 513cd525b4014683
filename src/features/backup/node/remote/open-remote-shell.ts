/** Opens the shell of an SSH or Kubernetes source with the settings of the command line or of a saved connection. */

import type { RouteSettings } from '#app/shared/service/ports.ts';
import { UsageError } from '#core/model/errors.ts';
import { createKubectlProcessStarter } from '#platform/routes/kubernetes/kubectl-exec.ts';
import { LOGIN_TIMEOUT_MS } from '#platform/routes/login-wait.ts';
import type { RemoteProcessStarter } from '#platform/routes/remote-process.ts';
import { formatSavedSshSecret, parseSavedSshSecret } from '#platform/routes/ssh/saved-secret.ts';
import { SshProcessStarter } from '#platform/routes/ssh/ssh-exec.ts';
import { createLocalSshEnvironment } from '#platform/routes/ssh/ssh-route.ts';
import { backupRemoteErrors as errors } from '../../contract/remote-errors.ts';
import { backupSourceSyntaxErrors } from '../../contract/source-syntax-errors.ts';
import type { BackupSourceAddress } from '../../core/source-address.ts';
import { RemoteShell } from './remote-shell.ts';

export type RemoteFilesAddress = Extract<BackupSourceAddress, { kind: 'ssh' | 'kubectl' }>;

export interface RemoteShellSettings {
  /** An SSH tunnel in these settings is the jump host. The Kubernetes settings select the cluster and namespace. */
  readonly route: RouteSettings;
  readonly sudoUser: string | null;
  readonly container: string | null;
  /** The app's data directory. */
  readonly dataDirectory: string;
}

const SILENCE_TIMEOUT_MS = 20_000;
/** The name reaches the remote login shell without quotes. */
const USER_NAME_PATTERN = /^\w[\w.@-]*$/;

export const describeRemoteHost = (address: RemoteFilesAddress): string =>
  address.kind === 'ssh' ? address.destination : `pod/${address.pod}`;

/**
 * Creates the shell. It connects when it runs its first command.
 *
 * @throws UsageError with code BadOptions if the sudo user is invalid, or if ssh would bypass the route's proxy.
 */
export function createRemoteShell(address: RemoteFilesAddress, settings: RemoteShellSettings): RemoteShell {
  const { sudoUser } = settings;
  if (sudoUser !== null && !USER_NAME_PATTERN.test(sudoUser))
    throw new UsageError('BadOptions', errors.sudoUser({ user: sudoUser }));
  return new RemoteShell({
    starter: address.kind === 'ssh' ? createSshStarter(address, settings) : createKubectlStarter(address, settings),
    host: describeRemoteHost(address),
    sudoUser,
    loginTimeoutMs: LOGIN_TIMEOUT_MS,
    silenceTimeoutMs: SILENCE_TIMEOUT_MS,
    monotonicMs: () => performance.now(),
  });
}

function createSshStarter(
  { destination, port }: Extract<RemoteFilesAddress, { kind: 'ssh' }>,
  { route, dataDirectory }: RemoteShellSettings,
): RemoteProcessStarter {
  if (route.access.proxy !== undefined) throw new UsageError('BadOptions', backupSourceSyntaxErrors.sshThroughProxy());
  const environment = createLocalSshEnvironment(dataDirectory);
  const tunnel = route.access.ssh;
  const consumer = {
    promptUser: route.ask,
    logNotice: route.logNotice,
    keepSecret: undefined,
    secret: route.secrets.ssh,
  };
  if (tunnel === null) return new SshProcessStarter(environment, { destination, port }, null, consumer);
  const namesTunnelHost = [tunnel.destination, tunnel.destination.replace(/^.*@/, '')].includes(destination);
  if (namesTunnelHost && (port === null || port === tunnel.port))
    return new SshProcessStarter(environment, tunnel, null, consumer);
  // The secret belongs to the jump host and must not reach the source's host. As a passphrase, it only unlocks keys.
  const saved = consumer.secret === undefined ? null : parseSavedSshSecret(consumer.secret);
  const secret =
    saved === null || saved.kind === 'password' ? undefined : formatSavedSshSecret(saved.text, 'passphrase');
  return new SshProcessStarter(environment, { destination, port }, tunnel, { ...consumer, secret });
}

function createKubectlStarter(
  { namespace, pod }: Extract<RemoteFilesAddress, { kind: 'kubectl' }>,
  { route, container }: RemoteShellSettings,
): RemoteProcessStarter {
  const access = route.access.kubernetes ?? { context: null, namespace: null, kubeconfig: null };
  return createKubectlProcessStarter({ ...access, namespace: namespace ?? access.namespace }, pod, container, route);
}
