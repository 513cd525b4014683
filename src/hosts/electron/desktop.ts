/**
 * Runs the desktop app from Electron's `ready` event onwards: composes the app, starts the IPC server and shows the
 * window. Sessions and local servers are always closed before the process exits.
 */

import { join } from 'node:path';
import {
  app,
  dialog,
  ipcMain,
  Menu,
  nativeTheme,
  powerMonitor,
  protocol,
  safeStorage,
  session,
  shell,
  type BrowserWindow,
} from 'electron';
import type { Logger } from '../../core/base/logger.ts';
import { errorMessage } from '../../core/base/thrown.ts';
import type { Arrival, PageMenu } from '../../app/contract/window.ts';
import { nodeStore } from '../../platform/files/node-store.ts';
import type { WindowDesk } from '../../app/service/shell/window-desk.ts';
import type { AppFiles } from '../../app/node/app-files.ts';
import { openAppSecrets } from '../../app/node/app-secrets.ts';
import { composeApp, type App } from '../../app/node/compose.ts';
import { DESKTOP_FAILED } from '../../app/node/exit-codes.ts';
import { listStaticFiles } from '../../app/node/static-files.ts';
import type { CallDoor } from '../../app/node/view-session.ts';
import { createActivator } from './activation.ts';
import { appSchemeHandler, isOurPage, SCHEME } from './app-scheme.ts';
import { argumentsAfter, arrivalsIn } from './arrivals.ts';
import { createFileDialogs } from './choose-file.ts';
import { careForClosing } from './closing.ts';
import { hostWindow } from './host-window.ts';
import { openIpcDoor } from './ipc-door.ts';
import { showJobSigns } from './job-signs.ts';
import { underWay } from './jobs.ts';
import { lockDownPages, lockDownSession } from './lock-down.ts';
import { menuTemplate } from './menu.ts';
import { followJobs, followSettings } from './own-view.ts';
import { careForPage } from './page-care.ts';
import { formerDesktopSecrets, safeStorageKeychain } from './secrets.ts';
import { textsIn, type Texts } from './texts.ts';
import { offerUpdate } from './updates.ts';
import { attachWindowMenus } from './window-menus.ts';
import { makeWindow, showPage } from './window.ts';
import { BACKEND_FEATURES } from '../features.ts';

export interface DesktopOptions {
  readonly files: AppFiles;
  readonly dataDirectory: string;
  readonly logger: Logger;
  /** The path of the log file. */
  readonly logFile: string;
  /** Sets the receiver for the links and files that the app is asked to open, including those queued since startup. */
  readonly arrivals: (give: (arrival: Arrival) => void) => void;
}

/**
 * Starts the desktop app. Resolves once the window exists, or when startup has failed and the process is about to exit.
 */
export async function startDesktop(options: DesktopOptions): Promise<void> {
  try {
    await show(options);
  } catch (error) {
    const message = errorMessage(error);
    options.logger.log('error', message);
    dialog.showErrorBox('Zooscope', message);
    app.exit(1);
  }
}

async function show(options: DesktopOptions): Promise<void> {
  const { files, dataDirectory, logger } = options;
  logger.log('info', `Zooscope ${files.version} starts`);
  lockDownPages(app, shell, logger);
  lockDownSession(session.defaultSession);
  protocol.handle(SCHEME, appSchemeHandler(await listStaticFiles(files.view)));

  // The callback is safe, because `texts` is assigned long before the renderer can open a file dialog.
  const composed = await compose(options, () => texts());
  const closeDoor = openIpcDoor({ ipcMain, openDoor: composed.openDoor, logger, isOurPage });
  const windowStore = nodeStore(join(dataDirectory, 'window.json'));
  endCleanly(async () => {
    closeDoor();
    await composed.close();
    // A store runs its operations in order, so this waits until the window's position has been saved.
    await windowStore.load();
  });
  const own = composed.openDoor();
  const texts: () => Texts = await speakAsTheApp(own, composed.window);

  await composed.chooseStart(null);
  const window = await makeWindow({
    preload: files.preload,
    icon: join(files.resources, 'icon.png'),
    store: windowStore,
    logger,
  });
  const activate = createActivator(window);
  careForWindow(window, composed, own, { texts, logger, activate });
  options.arrivals((arrival) => {
    composed.window.arrive(arrival);
    activate();
  });
  await showPage(window);
  void offerUpdate(window, { texts, logger });
}

interface WindowDeps {
  readonly texts: () => Texts;
  readonly logger: Logger;
  readonly activate: () => void;
}

function careForWindow(window: BrowserWindow, composed: App, own: CallDoor, deps: WindowDeps): void {
  const { texts, logger, activate } = deps;
  const desk = composed.window;
  desk.onActivate(activate);
  const jobs = followJobs(
    own,
    showJobSigns(window, {
      texts,
      onChosen(jobId) {
        desk.arrive({ kind: 'job', jobId });
        activate();
      },
    }),
  );
  const closing = careForClosing(window, {
    app,
    powerMonitor,
    desk,
    texts,
    activate,
    jobs: () => underWay(jobs()).length,
  });
  careForPage(window, {
    texts,
    logger,
    activate,
    onNeverShown(reason) {
      logger.log('error', `the window could not be shown: ${reason}`);
      void composed.close().finally(() => app.exit(DESKTOP_FAILED));
    },
    onCrashed() {
      if (desk.unsaved > 0) desk.arrive({ kind: 'crash', edits: desk.unsaved });
      desk.pageLost();
    },
    quit: closing.leave,
  });
  attachWindowMenus(window, texts);
  app.on('second-instance', (_event, args, folder) => {
    if (!window.isDestroyed()) return activate();
    // This instance is quitting and the second one has already exited, so a new one must open its links and files.
    app.relaunch({ args: argumentsAfter(process.argv.slice(1), arrivalsIn(args.slice(1), folder)) });
  });
}

function compose({ files, dataDirectory, logger, logFile }: DesktopOptions, texts: () => Texts): Promise<App> {
  const { platform } = process;
  const former = { safeStorage, platform, store: nodeStore(join(dataDirectory, 'secrets.json')), logger };
  const secrets = openAppSecrets({
    dataDirectory,
    logger,
    otherKeychain: safeStorageKeychain({ safeStorage, platform }),
    former: formerDesktopSecrets(former),
  });
  const dialogs = createFileDialogs(texts);
  const window = hostWindow({
    shell,
    logFile,
    version: files.version,
    language: app.getLocale(),
    manualDirectory: join(files.root, 'docs'),
    dialogs,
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
async function speakAsTheApp(own: CallDoor, desk: WindowDesk): Promise<() => Texts> {
  let texts = textsIn('system', app.getPreferredSystemLanguages());
  let menus: readonly PageMenu[] = [];
  const showMenus = (): void =>
    Menu.setApplicationMenu(
      Menu.buildFromTemplate(
        menuTemplate({
          platform: process.platform,
          texts,
          menus,
          choose: (command) => desk.choose(command),
          sendNativeAction: (action) => Menu.sendActionToFirstResponder(action),
        }),
      ),
    );
  desk.onMenus((now) => {
    menus = now;
    showMenus();
  });
  await followSettings(own, ({ language, theme }) => {
    texts = textsIn(language, app.getPreferredSystemLanguages());
    nativeTheme.themeSource = theme;
    showMenus();
  });
  return () => texts;
}

/** Delays quitting until `close` has finished. */
function endCleanly(close: () => Promise<void>): void {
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
