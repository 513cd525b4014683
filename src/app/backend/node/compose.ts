/**
 * Assembles the app's backend by connecting the services to this machine's files, sockets and processes. Each host
 * program, such as the desktop app or the web server, adds its own channel to the UI. Only one app can run per data
 * directory. `close` closes all sessions, stops all server processes and releases the lock.
 */

import { setMaxListeners } from 'node:events';
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import type { Logger } from '#core/base/logger.ts';
import type { AccessSettings } from '../../connections/contract/access.ts';
import type { ProfileEnvironment } from '../../connections/contract/connections.ts';
import { CancelledError, UsageError } from '#core/model/errors.ts';
import { openManual } from '../../help/node/manual-files.ts';
import { localHomeDirectoryAccess } from '#platform/files/home-folder.ts';
import { createArchivedChanges } from '../../history/node/archived-changes.ts';
import { openCommandHistories, openWindowHistory } from '../../history/node/history-folders.ts';
import { openKnownFilesLog } from '../../history/node/known-files.ts';
import { acquireInstanceLock } from '#platform/files/instance-lock.ts';
import { createNodeJsKerberosAdapter } from '#platform/kerberos/node-kerberos.ts';
import { isInContainer } from '#platform/runtime/container.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { nodeJsMessageDigests } from '#platform/runtime/node-digests.ts';
import { nodeSha1Hasher } from '#platform/runtime/node-hash.ts';
import { cryptoRandomGenerator } from '#platform/runtime/node-random.ts';
import { createSystemDnsResolver } from '#platform/network/node-resolver.ts';
import { createJsonFileStore } from '#platform/files/json-file-store.ts';
import { findEnvironmentProxy } from '#core/model/proxy-url.ts';
import { createNodeTcpTransport } from '#platform/network/node-transport.ts';
import { kubectlContextAndServerLister } from '#platform/routes/kubernetes/lookups.ts';
import { createNodeJsRouteFactory } from '#platform/routes/node-route.ts';
import { createLocalSshEnvironment, createSshTunnelOpener } from '#platform/routes/ssh/ssh-route.ts';
import { Trash } from '#platform/files/trash.ts';
import { createNodeExportFiles } from '#platform/transfer/export-files.ts';
import { createLogFolderOnDisk } from '#platform/transfer/log-folder.ts';
import { nodeJsTransferPlatformUtils } from '#platform/transfer/tools.ts';
import type {
  ConnectionAccessSecrets,
  AppRuntimeInfo,
  ExportFileSystem,
  NativeWindowFunctions,
  PlatformAdapters,
  SecretStore,
} from '../../shared/service/ports.ts';
import type { StartupConnectionOrFile } from '../../shared/service/shell/app-service.ts';
import type { UserNotificationService } from '../../shared/service/shell/notices.ts';
import type { RendererWindowBridge } from '../../shared/service/shell/window-bridge.ts';
import { createServices, type AppServices } from '../service/services.ts';
import { createViewerServices, type ViewerAccess } from '../service/viewer-services.ts';
import type { AppFilePaths } from '../../shared/node/app-files.ts';
import { createFilterRunner } from '../../values/node/filter-runner.ts';
import { createCallDispatcher } from './dispatcher.ts';
import { createEnsembleRequestHandler, type EnsembleRequest } from './ensemble-requests.ts';
import {
  withConfiguredSecrets,
  type ConfiguredProfile,
} from '../../connections/service/profiles/configured-profiles.ts';
import type { DigestLogin } from '../../connections/service/profiles/credentials.ts';
import type { FeatureHostContext, NodeFeatures } from './features.ts';
import type { RendererDispatcherFactory } from '../../shared/node/renderer-session.ts';

export interface ComposeAppOptions {
  readonly host: AppRuntimeInfo['host'];
  readonly features: NodeFeatures;
  readonly files: AppFilePaths;
  readonly dataDirectory: string;
  readonly secrets: SecretStore;
  readonly logger: Logger;
  /**
   * Extra environment variables for local server processes. They make `process.execPath` (Electron) run as plain Node.
   */
  readonly serverEnv?: Readonly<Record<string, string>>;
  /** Shows the system's file dialog. Omitted if the host has none. */
  readonly chooseFile?: ExportFileSystem['choose'];
  readonly window?: NativeWindowFunctions;
  readonly viewerAccess?: ViewerAccess | undefined;
  /** Connections for this run only, beside the saved ones. */
  readonly configured?: readonly ConfiguredProfile[];
}

/** Additional options for what the app opens at startup. */
export interface StartupOptions {
  /** The name of a saved connection to open instead of a connect string. */
  readonly connection?: string;
  readonly access?: AccessSettings;
  /**
   * The environment label, such as production. It is used if the app creates a saved connection for the connect string.
   * If omitted, a default is chosen.
   */
  readonly environment?: ProfileEnvironment;
  /** Called on the first run of the app, before the sample local ensemble is created. */
  readonly onFirstRun?: () => void;
  /** The passwords for the ensemble. They are used for this run only. */
  readonly secrets?: ConnectionAccessSecrets;
  readonly logins?: readonly DigestLogin[];
  /** The absolute path of an export file to open instead of an ensemble. */
  readonly file?: string;
}

/** The arguments of `selectStartupTarget`, in a form that can be passed to another process. */
export interface StartupTarget extends Omit<StartupOptions, 'onFirstRun'> {
  readonly connect: string | null;
}

export interface ComposedApp {
  readonly createDispatcher: RendererDispatcherFactory;
  /** Undefined without `viewerAccess`. */
  readonly createViewerDispatcher: RendererDispatcherFactory | undefined;
  /** Lets viewers open a saved connection during this run. @throws UsageError UnknownProfile or AmbiguousProfile. */
  share(name: string): Promise<void>;
  readonly window: RendererWindowBridge;
  readonly notices: UserNotificationService;
  /** The default folder for exports. */
  readonly exportFolder: string;
  /**
   * Selects what the UI opens at startup. On the first run, this method does not wait for the local servers, so the
   * window can load while they start. Any error that is not listed under `@throws` is only logged, and the UI then
   * starts with nothing open.
   *
   * @param connect The connect string to open. If null, the first run creates a local ensemble with the sample tree.
   * @throws UsageError UnknownProfile or AmbiguousProfile if the name matches no saved connection, or more than one.
   */
  selectStartupTarget(connect: string | null, startup?: StartupOptions): Promise<void>;
  /**
   * Starts to show the ensembles that later `zooscope open` commands name. Earlier requests wait for this call.
   *
   * @param showWindow Is called after each request has been queued for the UI.
   */
  acceptEnsembleRequests(showWindow: () => unknown): void;
  /** Closes all sessions, stops the servers and releases the instance lock. Safe to call twice. */
  close(): Promise<void>;
}

const MAX_SIGNAL_LISTENERS = 1_000;

/**
 * The time allowed for closing the sessions and stopping the servers. Any that remain after this time end when the
 * app's process exits.
 */
const CLOSE_TIMEOUT_MS = 12_000;

/**
 * Takes the lock that allows only one app process per data directory, and then creates the services.
 *
 * @throws UsageError AlreadyRunning if another process is using the data directory.
 * @throws A system error if the directory cannot be created.
 */
export async function composeApp(options: ComposeAppOptions): Promise<ComposedApp> {
  const { dataDirectory, logger, viewerAccess } = options;

  let acceptEnsembleRequests: ComposedApp['acceptEnsembleRequests'] = () => undefined;
  const accepting = new Promise<() => unknown>((accept) => (acceptEnsembleRequests = accept));
  const onRequest = createEnsembleRequestHandler(async (request) => {
    const showWindow = await accepting;
    services.window.queueOpenRequest({ kind: 'connection', profileId: await findRequestedProfile(services, request) });
    await showWindow();
  });

  const lock = await acquireInstanceLock(dataDirectory, undefined, onRequest);
  if (lock === null) {
    throw new UsageError(
      'AlreadyRunning',
      `Zooscope is already running with the data folder ${dataDirectory}. To start another instance, set ZOOSCOPE_HOME to a different folder`,
    );
  }

  // One API call can have hundreds of requests in flight, and each request adds a listener to the call's abort signal.
  // Raise the limit, because by default Node warns about a leak above 10 listeners.
  setMaxListeners(MAX_SIGNAL_LISTENERS);

  const context: FeatureHostContext = { ...options, exportFolder: getExportFolder() };
  const features = Object.entries(options.features).map(([name, { when, load }]) => ({
    name,
    when,
    isBackground: when === 'background',
    load: async () => [(await load()).createBackend(context)].flat(),
  }));
  const initial = await Promise.all(features.filter(({ when }) => when === 'start').map(({ load }) => load()));
  const services = createServices(
    createPorts(options),
    initial.flat(),
    features.filter(({ when }) => when !== 'start'),
  );

  const forViewers = await Promise.all(
    features.filter(({ name }) => viewerAccess?.features.includes(name)).map(({ load }) => load()),
  );
  const openViewerRoute = createRouteFactory(dataDirectory, options.serverEnv);
  const viewers = viewerAccess && createViewerServices(services, viewerAccess, forViewers.flat(), openViewerRoute);

  let closing: Promise<void> | null = null;
  return {
    createDispatcher: () => createCallDispatcher(services),
    createViewerDispatcher: viewers && (() => createCallDispatcher(viewers)),
    share: async (name) => services.graph.sharing.shareForThisRun(await services.getProfileIdByName(name)),
    window: services.window,
    notices: services.notices,
    exportFolder: getExportFolder(),
    selectStartupTarget: (connect, startup = {}) => selectStartupTarget(services, connect, startup, logger),
    acceptEnsembleRequests,
    close() {
      closing ??= waitAtMost(CLOSE_TIMEOUT_MS, Promise.all([services.close(), viewers?.close()]))
        .catch((error: unknown) => logger.log('warn', `error during shutdown: ${String(error)}`))
        .then(() => lock.release());
      return closing;
    },
  };
}

/**
 * Returns whether local servers can keep running after the app exits. They cannot in an AppImage, whose executable is
 * unmounted when the app exits.
 */
const canServersOutliveApp = (env: Readonly<Record<string, string | undefined>>): boolean =>
  (env['APPIMAGE'] ?? '') === '';

/** The routes of one factory share their SSH logins. */
const createRouteFactory = (dataDirectory: string, serverEnv: ComposeAppOptions['serverEnv']) =>
  createNodeJsRouteFactory({
    random: cryptoRandomGenerator,
    openTunnel: createSshTunnelOpener(createLocalSshEnvironment(dataDirectory, serverEnv)),
  });

function createPorts({
  host,
  files,
  dataDirectory,
  secrets,
  logger,
  serverEnv,
  chooseFile,
  window,
  viewerAccess,
  configured = [],
}: ComposeAppOptions): PlatformAdapters {
  return {
    app: {
      version: files.version,
      host,
      platform: process.platform,
      serversMayStay: canServersOutliveApp(process.env),
      ...(viewerAccess && { hasViewers: true }),
    },
    openStore: (name) => createJsonFileStore(join(dataDirectory, `${name}.json`)),
    secrets: withConfiguredSecrets(secrets, configured),
    configuredProfiles: configured.map(({ profile }) => profile),
    transport: createNodeTcpTransport({ random: cryptoRandomGenerator }),
    openRoute: createRouteFactory(dataDirectory, serverEnv),
    kerberos: createNodeJsKerberosAdapter(files.root),
    kubernetes: kubectlContextAndServerLister,
    environmentProxy: findEnvironmentProxy(process.env),
    isInContainer: isInContainer(),
    home: localHomeDirectoryAccess,
    resolver: createSystemDnsResolver(),
    hash: nodeSha1Hasher,
    digests: nodeJsMessageDigests,
    clock: nodeJsClock,
    random: cryptoRandomGenerator,
    logger,
    transfer: {
      tools: nodeJsTransferPlatformUtils,
      files: createNodeExportFiles(getExportFolder(), new Trash(dataDirectory), chooseFile),
      jobs: createLogFolderOnDisk(join(dataDirectory, 'jobs')),
      history: openWindowHistory(dataDirectory),
      knownFiles: openKnownFilesLog(dataDirectory),
      listOtherHistories: () => openCommandHistories(dataDirectory),
      archivedChanges: createArchivedChanges(dataDirectory),
    },
    runFilter: createFilterRunner(files.resources),
    manual: openManual(join(files.root, 'docs')),
    ...(window === undefined ? {} : { window }),
  };
}

/** Returns the default folder for exports, which ZOOSCOPE_EXPORTS can override. */
function getExportFolder(): string {
  const configured = process.env['ZOOSCOPE_EXPORTS'];
  return configured === undefined || configured === '' ? join(homedir(), 'zooscope-exports') : resolve(configured);
}

const findRequestedProfile = (services: AppServices, request: EnsembleRequest): Promise<string> =>
  'connection' in request
    ? services.getProfileIdByName(request.connection)
    : services.findOrCreateProfile(request.connect, request.access, undefined, request.logins);

async function selectStartupTarget(
  services: AppServices,
  connect: string | null,
  { connection, access, environment, onFirstRun, secrets = {}, logins, file }: StartupOptions,
  logger: Logger,
): Promise<void> {
  if (file !== undefined) return services.setStartupTarget({ profileId: null, file });
  const namedProfileId = connection === undefined ? null : await services.getProfileIdByName(connection);
  const choose = async (onServersStarting: () => void): Promise<StartupConnectionOrFile> => {
    try {
      const profileId =
        namedProfileId ??
        (connect === null
          ? await services.createFirstRunEnsemble(onServersStarting)
          : await services.findOrCreateProfile(connect, access, environment, logins));
      if (profileId !== null) services.provideStartupSecrets(profileId, secrets);
      return { profileId, file: null, isFirstRun: profileId !== null && namedProfileId === null && connect === null };
    } catch (error) {
      if (!(error instanceof CancelledError))
        logger.log('error', error instanceof Error ? error.message : String(error));
      return { profileId: null, file: null };
    }
  };
  return new Promise((proceed) => {
    services.setStartupTarget(choose(() => proceed(onFirstRun?.())).finally(proceed));
  });
}

function waitAtMost(ms: number, work: Promise<unknown>): Promise<unknown> {
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise<void>((resolve) => {
    timer = setTimeout(resolve, ms);
  });
  return Promise.race([work, timeout]).finally(() => clearTimeout(timer));
}
