/**
 * Composes the app's backend: the services, wired to this machine's files, sockets and processes. Each host adds its
 * own channel to the UI. Only one app can run per data directory, and `close` leaves no session, server process or lock
 * behind.
 */

import { setMaxListeners } from 'node:events';
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import type { Logger } from '../../core/base/logger.ts';
import type { Access } from '../contract/access.ts';
import type { ProfileEnvironment } from '../contract/connections.ts';
import { CancelledError, UsageError } from '../../core/model/errors.ts';
import { homeFolder } from '../../platform/files/home-folder.ts';
import { takeInstanceLock } from '../../platform/files/instance-lock.ts';
import { nodeKerberos } from '../../platform/kerberos/node-kerberos.ts';
import { nodeClock } from '../../platform/runtime/node-clock.ts';
import { nodeDigests } from '../../platform/runtime/node-digests.ts';
import { nodeHash } from '../../platform/runtime/node-hash.ts';
import { nodeRandom } from '../../platform/runtime/node-random.ts';
import { nodeResolver } from '../../platform/network/node-resolver.ts';
import { nodeStore } from '../../platform/files/node-store.ts';
import { installNodeText } from '../../platform/runtime/node-text.ts';
import { nodeTransport } from '../../platform/network/node-transport.ts';
import { kubectlLookups } from '../../platform/routes/kubernetes/lookups.ts';
import { nodeWays } from '../../platform/routes/node-way.ts';
import { sshHost, sshTunnels } from '../../platform/routes/ssh/ssh-route.ts';
import { nodeExportFiles } from '../../platform/transfer/export-files.ts';
import { nodeLogFolder } from '../../platform/transfer/log-folder.ts';
import { hasZstd } from '../../platform/transfer/zstd-members.ts';
import { nodeTransferTools } from '../../platform/transfer/tools.ts';
import type { AccessSecrets, AppFacts, ExportFiles, HostWindow, Ports, SecretStore } from '../service/ports.ts';
import type { StartChoice } from '../service/shell/app-service.ts';
import type { WindowDesk } from '../service/shell/window-desk.ts';
import { createServices, type Services } from '../service/services.ts';
import type { AppFiles } from './app-files.ts';
import { createDispatcher } from './dispatcher.ts';
import type { NodeContext, NodeFeature } from './features.ts';
import type { OpenDoor } from './view-session.ts';

export interface AppOptions {
  readonly host: AppFacts['host'];
  readonly features: readonly NodeFeature[];
  readonly files: AppFiles;
  readonly dataDirectory: string;
  readonly secrets: SecretStore;
  readonly logger: Logger;
  /** The environment variables that make `process.execPath` run as plain Node for server processes. */
  readonly serverEnv?: Readonly<Record<string, string>>;
  /** Shows the system's file dialog. Omitted if the host has none. */
  readonly chooseFile?: ExportFiles['choose'];
  readonly window?: HostWindow;
}

/** Additional options for what the app opens at startup. */
export interface StartWay {
  /** The name of a saved connection to open instead of a connect string. */
  readonly connection?: string;
  readonly access?: Access;
  /**
   * The environment to assign if the connect string has no saved connection yet. If omitted, the services choose the
   * default.
   */
  readonly environment?: ProfileEnvironment;
  /** Called on the first run of the app, before the sample local ensemble is created. */
  readonly onFirstRun?: () => void;
  /** The passwords for the ensemble. They are used for this run only. */
  readonly secrets?: AccessSecrets;
  /** The absolute path of an export file to open instead of an ensemble. */
  readonly file?: string;
}

export interface App {
  readonly openDoor: OpenDoor;
  readonly window: WindowDesk;
  /** The default folder for exports. */
  readonly exportFolder: string;
  /**
   * Selects what the UI opens at startup. Other failures than those listed are logged, and the UI then starts empty. On
   * the first run this does not wait for the local servers, so the window loads while they start.
   *
   * @param connect The connect string to open. If null, the first run creates a local ensemble with the sample tree.
   * @throws UsageError UnknownProfile or AmbiguousProfile if the named connection cannot be identified.
   */
  chooseStart(connect: string | null, way?: StartWay): Promise<void>;
  /** Closes all sessions, stops the servers and releases the instance lock. Safe to call twice. */
  close(): Promise<void>;
}

const SIGNAL_LISTENERS_MAX = 1_000;

/** The time allowed for sessions to close and servers to stop. After that, the exit of the process ends them. */
const CLOSE_WITHIN_MS = 12_000;

/**
 * Takes the instance lock and creates the services.
 *
 * @throws UsageError AlreadyRunning if another process is using the data directory.
 * @throws A system error if the directory cannot be created.
 */
export async function composeApp(options: AppOptions): Promise<App> {
  const { dataDirectory, logger } = options;
  const lock = await takeInstanceLock(dataDirectory);
  if (lock === null) {
    throw new UsageError(
      'AlreadyRunning',
      `Zooscope is already running on ${dataDirectory} (ZOOSCOPE_HOME names another directory)`,
    );
  }
  installNodeText();
  // One call can have hundreds of requests in flight that all listen to its signal. By default Node warns about a leak
  // above 10 listeners.
  setMaxListeners(SIGNAL_LISTENERS_MAX);
  const context: NodeContext = { ...options, exportFolder: exportFolder() };
  const services = createServices(
    portsOf(options),
    options.features.map((createFeature) => createFeature(context)),
  );
  let closing: Promise<void> | null = null;
  return {
    openDoor: () => createDispatcher(services),
    window: services.window,
    exportFolder: exportFolder(),
    chooseStart: (connect, way = {}) => chooseStart(services, connect, way, logger),
    close() {
      closing ??= within(CLOSE_WITHIN_MS, services.close())
        .catch((error: unknown) => logger.log('warn', `closing did not go well: ${String(error)}`))
        .then(() => lock.release());
      return closing;
    },
  };
}

/**
 * Local servers cannot outlive an AppImage, because its executable is on a file system that is unmounted when the app
 * exits.
 */
const mayStay = (env: Readonly<Record<string, string | undefined>>): boolean => (env['APPIMAGE'] ?? '') === '';

function portsOf({ host, files, dataDirectory, secrets, logger, serverEnv, chooseFile, window }: AppOptions): Ports {
  return {
    app: {
      version: files.version,
      host,
      platform: process.platform,
      serversMayStay: mayStay(process.env),
      zstd: hasZstd,
    },
    openStore: (name) => nodeStore(join(dataDirectory, `${name}.json`)),
    secrets,
    transport: nodeTransport({ random: nodeRandom }),
    openWay: nodeWays({ random: nodeRandom, openTunnel: sshTunnels(sshHost(dataDirectory, serverEnv)) }),
    kerberos: nodeKerberos(files.root),
    kubernetes: kubectlLookups,
    home: homeFolder,
    resolver: nodeResolver(),
    hash: nodeHash,
    digests: nodeDigests,
    clock: nodeClock,
    random: nodeRandom,
    logger,
    transfer: {
      tools: nodeTransferTools,
      files: nodeExportFiles(exportFolder(), chooseFile),
      jobs: nodeLogFolder(join(dataDirectory, 'jobs')),
      history: nodeLogFolder(join(dataDirectory, 'history')),
    },
    ...(window === undefined ? {} : { window }),
  };
}

/** Returns the default folder for exports, which ZOOSCOPE_EXPORTS can override. */
function exportFolder(): string {
  const own = process.env['ZOOSCOPE_EXPORTS'];
  return own === undefined || own === '' ? join(homedir(), 'zooscope-exports') : resolve(own);
}

async function chooseStart(
  services: Services,
  connect: string | null,
  { connection, access, environment, onFirstRun, secrets = {}, file }: StartWay,
  logger: Logger,
): Promise<void> {
  if (file !== undefined) return services.setStart({ profileId: null, file });
  const named = connection === undefined ? null : await services.profileNamed(connection);
  const choose = async (begins: () => void): Promise<StartChoice> => {
    try {
      const profileId =
        named ??
        (connect === null ? await services.firstRun(begins) : await services.profileFor(connect, access, environment));
      if (profileId !== null) services.handIn(profileId, secrets);
      return { profileId, file: null };
    } catch (error) {
      if (!(error instanceof CancelledError))
        logger.log('error', error instanceof Error ? error.message : String(error));
      return { profileId: null, file: null };
    }
  };
  return new Promise((goOn) => {
    services.setStart(choose(() => goOn(onFirstRun?.())).finally(goOn));
  });
}

function within(ms: number, work: Promise<void>): Promise<void> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<void>((resolve) => {
    timer = setTimeout(resolve, ms);
  });
  return Promise.race([work, late]).finally(() => clearTimeout(timer));
}
