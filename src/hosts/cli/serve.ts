/** Runs `zooscope serve`: composes the app, serves it with the web host, prints its address and shuts down cleanly. */

import { join } from 'node:path';
import { isLoopback } from '../../core/model/server-address.ts';
import { getErrorMessage, getSystemErrorCode } from '../../core/base/error-info.ts';
import { getRunAsNodeEnv } from '../../platform/processes/run-as-node.ts';
import { isInContainer } from '../../platform/runtime/container.ts';
import { waitForAbort } from '../../core/tasks/cancel.ts';
import type { PublicUrl } from '../web/public-url.ts';
import { VIEWER_ACCESS } from '../web/viewer-access.ts';
import { startWebHost, type WebHost } from '../web/web-host.ts';
import { resolveStartupTarget } from './startup-target.ts';
import type { EnvironmentVariables } from '../../app/shared/cli/run-context.ts';
import type { ConnectionAccessArguments } from '../../app/connections/cli/access/access-options.ts';
import { writeWebAppAddressFile } from './served-address.ts';
import { openAppSecrets } from '../../app/secrets/node/app-secrets.ts';
import { composeApp, type ComposedApp, type StartupTarget } from '../../app/backend/node/compose.ts';
import type { AppFilePaths } from '../../app/shared/node/app-files.ts';
import type { ProfileEnvironment } from '../../app/connections/contract/connections.ts';
import type { Logger } from '../../core/base/logger.ts';
import { BACKEND_FEATURES } from '../features.ts';

export interface ServeCommandOptions {
  readonly files: AppFilePaths;
  readonly dataDirectory: string;
  readonly logger: Logger;
  readonly host: string;
  /** The port to listen on. If null, the default port is used, or any free port if the default port is taken. */
  readonly port: number | null;
  /** The URL of a reverse proxy through which browsers reach the app. */
  readonly publicUrl?: PublicUrl;
  /** The access token that an administrator supplied. */
  readonly token?: string | undefined;
  readonly viewerToken?: string | undefined;
  /** The names of the saved connections that viewers can open during this run. */
  readonly share?: readonly string[];
  /** Whether to add the connections that the `CONNECTION_*` variables in `env` define. */
  readonly connectionsFromEnv?: boolean;
  readonly connect: string | null;
  /** The environment of the saved connection for `connect`. */
  readonly environment?: ProfileEnvironment;
  /** What to open, if the caller has already resolved it. It replaces `connect`, `environment` and `access`. */
  readonly target?: StartupTarget;
  /**
   * The TLS, SASL and tunnel options for the ensemble in `connect`. Alternatively, these arguments name a saved
   * connection to open.
   */
  readonly access?: ConnectionAccessArguments;
  /** The environment variables that may contain passwords. The UI prompts for any that are missing. */
  readonly env?: EnvironmentVariables;
  readonly stdout: (line: string) => void;
  readonly stderr: (line: string) => void;
  /** Stops the server. */
  readonly signal: AbortSignal;
  /** Called when the server is ready for use. */
  readonly ready?: (host: WebHost) => Promise<void>;
  /** Called when a later `zooscope open` has passed an ensemble to this process. */
  readonly onEnsembleRequest?: (host: WebHost) => Promise<void>;
}

/**
 * The default port of `zooscope serve`. A fixed port keeps the page's origin the same across runs, so the browser
 * retains the app's local storage.
 */
export const DEFAULT_WEB_PORT = 7181;

const FIRST_RUN_MESSAGE =
  'zooscope: first run: starting a local ensemble of three servers with sample data. The ensemble stops when Zooscope exits. To start the ensemble again, open it in the app\n';

const LISTEN_ERROR_MESSAGES: Readonly<Record<string, string>> = {
  EADDRINUSE: 'the port is already in use (EADDRINUSE). Choose another port with --port',
  EACCES: 'permission denied (EACCES). Choose a port above 1023',
  EADDRNOTAVAIL: 'the address does not belong to this machine (EADDRNOTAVAIL)',
  ENOTFOUND: 'host name not found (ENOTFOUND)',
};

/**
 * Serves the app until the signal is aborted.
 *
 * @returns The exit code.
 * @throws UsageError AlreadyRunning if another process is using the data directory.
 */
export async function runServeCommand(options: ServeCommandOptions): Promise<number> {
  const target = options.target ?? (await resolveStartupTarget(options));
  const { files, dataDirectory, logger, signal } = options;
  const app = await composeApp({
    host: 'web',
    features: BACKEND_FEATURES,
    files,
    dataDirectory,
    secrets: openAppSecrets({ dataDirectory, logger }),
    logger,
    serverEnv: getRunAsNodeEnv(),
    viewerAccess: options.viewerToken === undefined ? undefined : VIEWER_ACCESS,
    configured: options.connectionsFromEnv === true ? await readConnectionsFromEnv(options) : [],
  });
  try {
    const host = await listen(options, app);
    if (host === null) return 1;
    try {
      describeExposure(options, host);
      // Wait until the initial connection or file has been selected, but stop waiting if a shutdown is requested.
      await Promise.race([
        app.selectStartupTarget(target.connect, {
          ...target,
          onFirstRun: () => options.stderr(FIRST_RUN_MESSAGE),
        }),
        waitForAbort(signal),
      ]);
      if (!signal.aborted) {
        for (const name of options.share ?? []) await app.share(name);
        const removeAddress = await writeWebAppAddressFile(dataDirectory, host);
        options.stdout(`Zooscope: ${host.url}\n`);
        await options.ready?.(host);
        app.acceptEnsembleRequests(() => options.onEnsembleRequest?.(host));
        await waitForAbort(signal);
        await removeAddress();
      }
    } finally {
      await host.close();
    }
  } finally {
    await app.close();
  }
  return 0;
}

async function readConnectionsFromEnv({ env = {}, dataDirectory, stderr }: ServeCommandOptions) {
  const { readConfiguredConnections } = await import('#features/connection-files/cli/configured-connections.ts');
  return readConfiguredConnections(env, dataDirectory, stderr);
}

/** Prints who can reach the app, if that is more than this machine, and what the printed URL lacks. */
function describeExposure(
  { host, publicUrl, token, viewerToken, stderr }: ServeCommandOptions,
  { origin }: WebHost,
): void {
  if (!isLoopback(host))
    stderr(`zooscope: warning: ${host} is reachable from other machines, and the traffic is not encrypted\n`);
  if (token !== undefined) stderr('zooscope: to sign in, add ?token= and your token to the URL below\n');
  if (viewerToken !== undefined)
    stderr(
      'zooscope: the view-only token can read everything that the saved credentials of a shared connection can. Masks are not access control\n',
    );
  if (!isLoopback(host) && publicUrl === undefined && isInContainer())
    stderr('zooscope: this is a container. In the URL below, use localhost and the port that you published\n');
  if (publicUrl === undefined) return;
  stderr(
    `zooscope: listening on ${origin} for the reverse proxy. Anyone with the owner's token can run commands as this user\n`,
  );
  if (publicUrl.origin.startsWith('http:'))
    stderr(`zooscope: warning: the traffic to ${publicUrl.origin} is not encrypted. Use an https URL\n`);
}

async function listen(
  options: ServeCommandOptions,
  { createDispatcher, createViewerDispatcher, exportFolder }: ComposedApp,
): Promise<WebHost | null> {
  const { files, host, publicUrl, token, viewerToken, logger } = options;
  const icon = join(files.resources, 'icon.png');
  // A reverse proxy is configured with one port, so the app must not fall back to another.
  const fixedPort = options.port ?? (publicUrl === undefined ? null : DEFAULT_WEB_PORT);
  const start = (port: number): Promise<WebHost> =>
    startWebHost({
      createDispatcher,
      folder: files.view,
      exports: exportFolder,
      icon,
      host,
      port,
      publicUrl,
      token,
      viewers:
        viewerToken !== undefined && createViewerDispatcher
          ? { token: viewerToken, createDispatcher: createViewerDispatcher }
          : undefined,
      logger,
    });
  try {
    if (fixedPort !== null) return await start(fixedPort);
    return await start(DEFAULT_WEB_PORT).catch((error: unknown) => {
      if (getSystemErrorCode(error) === 'EADDRINUSE') return start(0);
      throw error;
    });
  } catch (error) {
    const reason = LISTEN_ERROR_MESSAGES[getSystemErrorCode(error)] ?? getErrorMessage(error);
    options.stderr(`zooscope: cannot listen on ${host}${fixedPort === null ? '' : `, port ${fixedPort}`}: ${reason}\n`);
    return null;
  }
}
