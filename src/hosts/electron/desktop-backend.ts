/**
 * Composes the app and connects it to the main window, whose page is already loading. Sessions and local servers are
 * always closed before the process exits.
 */

import { join } from 'node:path';
import { app, BrowserWindow, ipcMain, Menu, nativeTheme, powerMonitor, safeStorage, shell } from 'electron';
import { defineMessages } from '../../core/base/keyed-message.ts';
import type { Logger } from '../../core/base/logger.ts';
import { DESKTOP_TEXTS } from '../../app/shared/contract/desktop-texts.ts';
import type { WindowActivationRequest, NativeMenuDefinition } from '../../app/shared/contract/window.ts';
import { createJsonFileStore } from '../../platform/files/json-file-store.ts';
import { nodeJsClock } from '../../platform/runtime/node-clock.ts';
import type { DocumentStore } from '../../app/shared/service/ports.ts';
import type { RendererWindowBridge } from '../../app/shared/service/shell/window-bridge.ts';
import type { AppFilePaths } from '../../app/shared/node/app-files.ts';
import { openAppSecrets } from '../../app/secrets/node/app-secrets.ts';
import { composeApp, type ComposedApp, type StartupTarget } from '../../app/backend/node/compose.ts';
import { EXIT_DESKTOP_FAILED } from '../../app/shared/node/exit-codes.ts';
import type { RendererDispatcher } from '../../app/shared/node/renderer-session.ts';
import { createWindowFocusCallback } from './activation.ts';
import { createAppMenuUpdater } from './app-menu.ts';
import { isAppPageUrl } from './app-scheme.ts';
import { buildRelaunchArguments, parseLinksAndFilesToOpen } from './open-requests.ts';
import { createFileDialogs } from './choose-file.ts';
import { guardWindowClose } from './close-guard.ts';
import { createHostWindow } from './host-window.ts';
import { startIpcServer } from './ipc-server.ts';
import { attachTaskIndicators, createJobNotifier } from './job-indicators.ts';
import { createAppMenuTemplate } from './menu.ts';
import { readSettings, subscribeToJobs, subscribeToSettings } from './app-subscriptions.ts';
import { installRendererCrashRecovery } from './renderer-recovery.ts';
import { openLegacyDesktopSecrets, createSafeStorageKeychain } from './safe-storage.ts';
import { getMainProcessTexts, type MainProcessTexts } from './texts.ts';
import { isAutomaticCheckEnabled } from './update-policy.ts';
import { createUpdateChecker } from './updates.ts';
import { attachWindowMenus } from './window-menus.ts';
import { BACKEND_FEATURES } from '../features.ts';

export interface StartDesktopOptions {
  readonly files: AppFilePaths;
  readonly dataDirectory: string;
  readonly logger: Logger;
  /** The path of the log file. */
  readonly logFile: string;
  /**
   * Registers the callback for the links and files that the operating system asks the app to open. The callback also
   * receives the requests that arrived earlier during startup.
   */
  readonly onOpenRequest: (deliver: (request: WindowActivationRequest) => void) => void;
  readonly target: StartupTarget;
}

export interface LoadingWindow {
  readonly window: BrowserWindow;
  /** The store for the window's position and size. */
  readonly windowStore: DocumentStore;
  /** The result of `watchFirstLoad`. */
  readonly firstLoad: Promise<string | null>;
}

/**
 * Starts the backend, and then the IPC server.
 *
 * @throws UsageError AlreadyRunning if another process is using the data directory.
 */
export async function startDesktopBackend(
  options: StartDesktopOptions,
  { window, windowStore, firstLoad }: LoadingWindow,
): Promise<void> {
  const { logger } = options;
  // The callbacks refer to `texts`, which is assigned further down. That is safe, because they are called only when a
  // dialog opens, which happens much later.
  const checkForUpdates = createUpdateChecker(window, { texts: () => texts(), logger });
  const composed = await compose(
    options,
    () => texts(),
    () => void checkForUpdates('manual'),
  );
  let stopIpcServer = (): void => undefined;
  closeBeforeQuit(async () => {
    stopIpcServer();
    await composed.close();
    // Wait until the window's position is saved. The store runs its operations in order, so this load finishes after
    // any pending save.
    await windowStore.load();
  });
  // Electron's own copy of the command line has lost this option, although the sandbox stays off.
  if (process.argv.includes('--no-sandbox'))
    composed.notices.add('warning', 'NoSandbox', defineMessages('desktop', DESKTOP_TEXTS).noSandbox());
  const dispatcher = composed.createDispatcher();
  const texts: () => MainProcessTexts = await syncNativeUiWithSettings(dispatcher, composed.window);
  // The window is destroyed if the app was told to quit during startup.
  if (!window.isDestroyed()) await composed.selectStartupTarget(options.target.connect, options.target);
  if (window.isDestroyed()) return;

  const activate = createWindowFocusCallback(window);
  attachWindowHandlers(window, composed, dispatcher, { texts, logger, activate, firstLoad });
  options.onOpenRequest((request) => {
    composed.window.queueOpenRequest(request);
    activate();
  });
  composed.acceptEnsembleRequests(activate);
  stopIpcServer = startIpcServer({
    ipcMain,
    createDispatcher: composed.createDispatcher,
    logger,
    isAppPage: isAppPageUrl,
  });
  void firstLoad.then(async (failure) => {
    if (failure !== null) return;
    const settings = await readSettings(dispatcher);
    if (isAutomaticCheckEnabled(settings.checkForUpdates, process.env['ZOOSCOPE_UPDATE_CHECK']))
      await checkForUpdates('automatic');
  });
}

interface WindowDeps {
  readonly texts: () => MainProcessTexts;
  readonly logger: Logger;
  readonly activate: () => void;
  readonly firstLoad: Promise<string | null>;
}

function attachWindowHandlers(
  window: BrowserWindow,
  composed: ComposedApp,
  dispatcher: RendererDispatcher,
  deps: WindowDeps,
): void {
  const { texts, logger, activate, firstLoad } = deps;
  const bridge = composed.window;
  bridge.onActivate(activate);
  attachTaskIndicators(window, bridge.tasks, nodeJsClock);
  subscribeToJobs(
    dispatcher,
    createJobNotifier(window, texts, (jobId) => {
      bridge.queueOpenRequest({ kind: 'job', jobId });
      activate();
    }),
  );
  const closeGuard = guardWindowClose(window, {
    app,
    powerMonitor,
    windowBridge: bridge,
    texts,
    activate,
    jobs: () => bridge.tasks.listTitles().length,
  });
  installRendererCrashRecovery(window, {
    texts,
    logger,
    activate,
    firstLoad,
    onNeverShown(reason) {
      logger.log('error', `cannot open the window: ${reason}`);
      void composed.close().finally(() => app.exit(EXIT_DESKTOP_FAILED));
    },
    onCrashed() {
      if (bridge.unstored > 0) bridge.queueOpenRequest({ kind: 'crash', edits: bridge.unstored });
      bridge.handleRendererLost();
    },
    quit: closeGuard.forceClose,
  });
  attachWindowMenus(window, texts);
  app.on('second-instance', (_event, args, folder) => {
    if (!window.isDestroyed()) return activate();
    // The user started a second instance while this instance was quitting. The second instance has handed over its
    // arguments and exited. Relaunch the app, so that the links and files in those arguments are still opened.
    app.relaunch({
      args: buildRelaunchArguments(process.argv.slice(1), parseLinksAndFilesToOpen(args.slice(1), folder)),
    });
  });
}

function compose(
  { files, dataDirectory, logger, logFile }: StartDesktopOptions,
  texts: () => MainProcessTexts,
  checkForUpdates: () => void,
): Promise<ComposedApp> {
  const { platform } = process;
  const legacyOptions = {
    safeStorage,
    platform,
    store: createJsonFileStore(join(dataDirectory, 'secrets.json')),
    logger,
  };
  const secrets = openAppSecrets({
    dataDirectory,
    logger,
    otherKeychain: createSafeStorageKeychain({ safeStorage, platform }),
    former: openLegacyDesktopSecrets(legacyOptions),
  });
  const dialogs = createFileDialogs(texts);
  const window = createHostWindow({
    shell,
    logFile,
    version: files.version,
    language: app.getLocale(),
    dialogs,
    checkForUpdates,
    getWindow: () => BrowserWindow.getAllWindows()[0],
  });
  return composeApp({
    chooseFile: dialogs.chooseExportFile,
    window,
    host: 'electron',
    features: BACKEND_FEATURES,
    files,
    dataDirectory,
    secrets,
    logger,
    serverEnv: { ELECTRON_RUN_AS_NODE: '1' },
  });
}

/**
 * Keeps the native menus and dialogs in the app's language, and the window frame in the app's theme.
 *
 * @returns A function that returns the current texts.
 */
async function syncNativeUiWithSettings(
  dispatcher: RendererDispatcher,
  bridge: RendererWindowBridge,
): Promise<() => MainProcessTexts> {
  let texts = getMainProcessTexts();
  let menus: readonly NativeMenuDefinition[] = [];
  const updateMenu = createAppMenuUpdater((template) => {
    const menu = Menu.buildFromTemplate([...template]);
    Menu.setApplicationMenu(menu);
    return menu;
  });
  const showMenus = (): void =>
    updateMenu(
      createAppMenuTemplate({
        platform: process.platform,
        texts,
        menus,
        choose: (command) => bridge.runMenuCommand(command),
        sendNativeAction: (action) => Menu.sendActionToFirstResponder(action),
      }),
    );
  bridge.onMenus((now, translation) => {
    menus = now;
    texts = getMainProcessTexts(translation);
    showMenus();
  });
  await subscribeToSettings(dispatcher, ({ theme }) => {
    nativeTheme.themeSource = theme;
    showMenus();
  });
  return () => texts;
}

/** Delays quitting until `close` has finished. */
function closeBeforeQuit(close: () => Promise<void>): void {
  let closed = false;
  app.on('window-all-closed', () => app.quit());
  for (const name of ['SIGINT', 'SIGTERM'] as const) process.on(name, () => app.quit());
  app.on('will-quit', (event) => {
    if (closed) return;
    event.preventDefault();
    void close().finally(() => {
      closed = true;
      app.quit();
    });
  });
}
