/** Creates the source that the command line names, and asks for the passwords that it needs. */

import { createPasswordProviders } from '#app/connections/cli/access/passwords.ts';
import { resolveEnsembleTarget, type OpenEnsembleDeps } from '#app/ensemble/cli/ensemble-connection.ts';
import type { MessageText } from '#core/base/keyed-message.ts';
import { UsageError } from '#core/model/errors.ts';
import type { BackupSource } from '../core/source.ts';
import { createLocalSource } from '../node/local-source.ts';
import type { SourceArguments } from './source-options.ts';

/** @throws UsageError if the options, the saved connection or a password cannot be used. */
export async function openSourceFromArguments(
  { address, connection, ...sourceOptions }: SourceArguments,
  archive: string,
  deps: OpenEnsembleDeps,
  onWarning: (message: MessageText) => void,
): Promise<BackupSource> {
  if (address?.kind === 'local') return createLocalSource(address.path, sourceOptions.logDir);
  const isRouteOnly = address?.kind === 'ssh' || address?.kind === 'kubectl';
  const { connect, profile, options } = await resolveEnsembleTarget(connection, deps, { isRouteOnly });
  const { settings, auth, juteMaxBuffer } = options;
  options.route.close();
  if (address?.kind === 'kubectl' && profile !== undefined && settings.access.kubernetes === undefined)
    throw new UsageError(
      'BadOptions',
      `the connection '${profile.name}' does not use Kubernetes. Select the cluster with --kube-context instead`,
    );
  const sshSecret = settings.secrets.ssh ?? createPasswordProviders(deps.env, deps.terminal)('FROM').readFromEnv('ssh');
  const { openRemoteSource } = await import('./open-remote-source.ts');
  return openRemoteSource(address ?? { kind: 'export', connect }, {
    ...sourceOptions,
    ...deps,
    archive,
    route: { ...settings, secrets: { ...settings.secrets, ...(sshSecret === null ? {} : { ssh: sshSecret }) } },
    auth,
    juteMaxBuffer,
    timeoutMs: connection.timeoutMs,
    onWarning,
  });
}
