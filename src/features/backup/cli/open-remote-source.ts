/** Creates every backup source except a local directory, from settings whose secrets are already known. */

import type { AuthArgument } from '#app/shared/cli/arguments.ts';
import { createCliSessionProvider } from '#app/connections/cli/ensemble-source.ts';
import type { RouteSettings } from '#app/shared/service/ports.ts';
import type { MessageText } from '#core/base/keyed-message.ts';
import type { Logger } from '#core/base/logger.ts';
import { DEFAULT_JUTE_MAX_BUFFER } from '#core/wire/framing.ts';
import { createNodeJsRouteFactory } from '#platform/routes/node-route.ts';
import { createLocalSshEnvironment, createSshTunnelOpener } from '#platform/routes/ssh/ssh-route.ts';
import { cryptoRandomGenerator } from '#platform/runtime/node-random.ts';
import type { BackupSourceAddress } from '../core/source-address.ts';
import type { BackupSource } from '../core/source.ts';
import { createAdminSource } from '../node/remote/admin-source.ts';
import { createExportSource } from '../node/remote/export-source.ts';
import { createRemoteFileSource } from '../node/remote/remote-file-source.ts';

export interface RemoteSourceSettings {
  /** For files, an SSH tunnel in these settings is the jump host, and the Kubernetes settings select the cluster. */
  readonly route: RouteSettings;
  readonly auth: readonly AuthArgument[];
  readonly logDir: string | null;
  readonly sudoUser: string | null;
  readonly container: string | null;
  /** The time between two snapshots from the AdminServer, or two exports. */
  readonly intervalMs: number;
  /** The path to which exports are limited. */
  readonly subtree?: string | undefined;
  /** How long an export waits for an unreachable ensemble. */
  readonly timeoutMs?: number;
  /** The servers' jute.maxbuffer. */
  readonly juteMaxBuffer?: number | undefined;
  /** The folder of the archive. */
  readonly archive: string;
  /** The app's data directory. */
  readonly dataDirectory: string;
  readonly logger: Logger;
  readonly onWarning: (message: MessageText) => void;
}

const SESSION_TIMEOUT_MS = 30_000;

/**
 * Creates the source without connecting.
 *
 * @throws UsageError with code BadOptions if the settings cannot work.
 */
export function openRemoteSource(
  address: Exclude<BackupSourceAddress, { kind: 'local' }>,
  settings: RemoteSourceSettings,
): BackupSource {
  if (address.kind === 'ssh' || address.kind === 'kubectl')
    return createRemoteFileSource(address, settings.logDir, settings);
  const { route, auth, timeoutMs = SESSION_TIMEOUT_MS, juteMaxBuffer = DEFAULT_JUTE_MAX_BUFFER } = settings;
  const routeOptions = {
    random: cryptoRandomGenerator,
    openTunnel: createSshTunnelOpener(createLocalSshEnvironment(settings.dataDirectory)),
  };
  if (address.kind === 'admin') return createAdminSource(address, { ...settings, routeOptions });
  const { connect } = address;
  const openRoute = createNodeJsRouteFactory(routeOptions)(route);
  const limits = { sessionTimeoutMs: SESSION_TIMEOUT_MS, waitMs: timeoutMs, juteMaxBuffer };
  const sessionOptions = { connect, auth, route: openRoute, settings: route, isFromCommandLine: true, ...limits };
  return createExportSource({
    ...settings,
    connect,
    timeoutMs,
    createSessions: (scheduler) => createCliSessionProvider({ ...sessionOptions, scheduler }, settings.logger),
    closeRoute: () => openRoute.close(),
  });
}
