/** The entry of Electron's main process: what has to be said before the app is ready. */

import { homedir } from 'node:os';
import { join } from 'node:path';
import { app, protocol } from 'electron';
import type { Logger } from '../../core/base/logger.ts';
import { dataDirectory } from '../../platform/files/data-directory.ts';
import { importLoginPath } from '../../platform/processes/login-path.ts';
import { appFiles } from '../../app/node/app-files.ts';
import { logLevelOf, streamLogger } from '../../app/node/stream-logger.ts';
import { APP_SCHEME } from './app-scheme.ts';
import { arrivalsIn, collectArrivals } from './arrivals.ts';
import { startDesktop } from './desktop.ts';
import { applyGtkTheme } from './gtk-theme.ts';
import { logFile } from './log-file.ts';

const { env, platform } = process;
const directory = dataDirectory({ env, platform, home: homedir() });

app.setName('Zooscope');
// That of the installed shortcut (appId of build/electron-builder.yml): Windows shows no notification of a program without one.
if (platform === 'win32') app.setAppUserModelId('example.zooscope.Zooscope');
// Chromium's own files beside ours, so that one directory holds all, and ZOOSCOPE_HOME moves all.
app.setPath('userData', join(directory, 'desktop'));
app.enableSandbox();
applyGtkTheme(platform, env, directory);
protocol.registerSchemesAsPrivileged([APP_SCHEME]);
// The terminal that the app was started from may be gone: that is no reason to end.
process.stderr.on('error', () => undefined);

if (app.requestSingleInstanceLock()) {
  const file = join(directory, 'logs', 'zooscope.log');
  const toFile = streamLogger(
    logFile(file, () => new Date()),
    'info',
  );
  const toTerminal = streamLogger((line) => void process.stderr.write(line), logLevelOf(env['ZOOSCOPE_LOG']));
  const logger: Logger = {
    log(...report) {
      toFile.log(...report);
      toTerminal.log(...report);
    },
  };
  importLoginPath({ platform, env, logger });
  const files = appFiles(import.meta.dirname);
  const arrivals = collectArrivals(app, arrivalsIn(process.argv.slice(1), process.cwd()));
  // Not awaited: the app becomes ready only after this module has been evaluated (electron/electron#40719).
  void app.whenReady().then(() => startDesktop({ files, dataDirectory: directory, logger, logFile: file, arrivals }));
} else {
  // The first one comes to the front, and takes what this one was given.
  app.quit();
}
