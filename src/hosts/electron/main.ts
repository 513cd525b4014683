/** The entry point of Electron's main process. It applies the settings that must be set before the app is ready. */

import { homedir } from 'node:os';
import { join } from 'node:path';
import { app, protocol } from 'electron';
import type { Logger } from '../../core/base/logger.ts';
import { resolveAppDataDirectory } from '../../platform/files/data-directory.ts';
import { startImportingLoginEnvironment } from '../../platform/processes/login-environment.ts';
import { locateAppFiles } from '../../app/shared/node/app-files.ts';
import { parseLogLevel, createStreamLogger } from '../../app/shared/node/stream-logger.ts';
import { STARTUP_TARGET_VARIABLE } from '#app/shared/node/startup-variable.ts';
import type { StartupTarget } from '#app/backend/node/compose.ts';
import { APP_SCHEME } from './app-scheme.ts';
import { parseLinksAndFilesToOpen, collectOpenRequests } from './open-requests.ts';
import { startDesktopApp } from './desktop.ts';
import { disableGtkOpenGl } from './gtk-opengl.ts';
import { applyGtkTheme } from './gtk-theme.ts';
import { createLogFileWriter } from './log-file.ts';

const { env, platform } = process;
const directory = resolveAppDataDirectory({ env, platform, home: homedir() });
const target = JSON.parse(env[STARTUP_TARGET_VARIABLE] ?? '{"connect":null}') as StartupTarget;
// The target can contain passwords, and applies only to this launch.
delete env[STARTUP_TARGET_VARIABLE];

app.setName('Zooscope');
// This must match the installed shortcut (appId in build/electron-builder.yml), or Windows shows no notifications.
// A checkout has no shortcut, and must not share the installed app's taskbar entry.
if (platform === 'win32') app.setAppUserModelId(app.isPackaged ? 'example.zooscope.Zooscope' : process.execPath);
// Put Chromium's files in the data directory, so that everything is in one place and ZOOSCOPE_HOME moves all of it.
app.setPath('userData', join(directory, 'desktop'));
app.enableSandbox();
// The window loads nothing from the network, so a separate process for Chromium's network service would waste 15 MB.
app.commandLine.appendSwitch(
  'enable-features',
  [app.commandLine.getSwitchValue('enable-features'), 'NetworkServiceInProcess2'].filter(Boolean).join(),
);
applyGtkTheme(platform, env, directory);
app.once('ready', disableGtkOpenGl(platform, env));
protocol.registerSchemesAsPrivileged([APP_SCHEME]);
// Ignore write errors on stderr. Otherwise the app would crash after the terminal that started it is closed.
process.stderr.on('error', () => undefined);

if (app.requestSingleInstanceLock()) {
  const file = join(directory, 'logs', 'zooscope.log');
  const toFile = createStreamLogger(
    createLogFileWriter(file, () => new Date()),
    'info',
  );
  const toTerminal = createStreamLogger((line) => void process.stderr.write(line), parseLogLevel(env['ZOOSCOPE_LOG']));
  const logger: Logger = {
    log(...report) {
      toFile.log(...report);
      toTerminal.log(...report);
    },
  };
  startImportingLoginEnvironment({ platform, env, logger });
  const files = locateAppFiles(import.meta.dirname);
  const openRequests = collectOpenRequests(app, parseLinksAndFilesToOpen(process.argv.slice(1), process.cwd()));
  // Not awaited: the app becomes ready only after this module has been evaluated (electron/electron#40719).
  void app
    .whenReady()
    .then(() =>
      startDesktopApp({ files, dataDirectory: directory, logger, logFile: file, target, onOpenRequest: openRequests }),
    );
} else {
  // Another instance of the app is already running. That instance receives this process's arguments and brings its
  // window to the front.
  app.quit();
}
