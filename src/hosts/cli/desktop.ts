/**
 * Starts the desktop app from the command line. A packaged app includes Electron. In a source checkout, Electron is
 * downloaded if it is missing. If the app cannot start, this code returns the reason instead of throwing, so that the
 * caller can fall back to the browser.
 */

import { existsSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { EXIT_DESKTOP_FAILED } from '../../app/shared/node/exit-codes.ts';
import type { AppFilePaths } from '../../app/shared/node/app-files.ts';
import { STARTUP_TARGET_VARIABLE } from '#app/shared/node/startup-variable.ts';
import type { StartupTarget } from '#app/backend/node/compose.ts';
import { quoteFileArgument } from '#app/shared/cli/shell-quoting.ts';
import { downloadElectron, type ElectronDownloadLimits } from './electron-download.ts';
import { hasDisplay, type OperatingSystemAdapter } from '../../app/shared/cli/host-system.ts';

export type DesktopLaunchResult =
  | { readonly kind: 'ended'; readonly exitCode: number }
  /**
   * The desktop app is unavailable. `what` is the reason, worded so that it can be inserted into a message for the
   * user.
   */
  | { readonly kind: 'missing'; readonly what: string };

export interface DesktopLaunchOptions {
  readonly machine: OperatingSystemAdapter;
  readonly files: AppFilePaths;
  /** Prints progress messages for slow steps. */
  readonly print: (line: string) => void;
  readonly signal: AbortSignal;
  readonly downloadLimits?: ElectronDownloadLimits;
  /** The absolute path of an export file to open. */
  readonly file?: string | undefined;
  readonly ensemble?: StartupTarget | undefined;
}

/**
 * If the app fails within this time, assume that it never showed a window, for example because the sandbox or a library
 * is missing.
 */
const STARTUP_FAILURE_WINDOW_MS = 8_000;
const START_FAILED = 'Electron could not open a window';
/** The path of the executable in an unpacked Electron release, where it is not `electron`. */
const EXECUTABLE_PATHS: Readonly<Record<string, string>> = {
  darwin: 'Electron.app/Contents/MacOS/Electron',
  win32: 'electron.exe',
};
const SETUID_BIT = 0o4000;

const unavailable = (what: string): DesktopLaunchResult => ({ kind: 'missing', what });

/** Runs the desktop app until it exits, or returns why it cannot be run. */
export async function runDesktopApp(options: DesktopLaunchOptions): Promise<DesktopLaunchResult> {
  const { machine, files, signal } = options;
  const isPackaged = basename(files.root) === 'app.asar';
  const obstacle = findLaunchObstacle(options, isPackaged);
  if (obstacle !== null) return unavailable(obstacle);

  const executable = isPackaged
    ? process.execPath
    : (findElectronBinary(files, machine) ?? (await fetchElectron(options)));
  if (signal.aborted) return { kind: 'ended', exitCode: 0 };
  if (executable === null) return unavailable('Electron is not installed');

  return launchElectron(options, executable, isPackaged);
}

/** Returns why the app cannot run even if Electron is downloaded, or null. */
function findLaunchObstacle({ machine, files }: DesktopLaunchOptions, isPackaged: boolean): string | null {
  if (!hasDisplay(machine)) return 'no display is available';
  if (!existsSync(files.desktopEntry)) return 'the desktop app is not built';
  if (isPackaged) return null;

  if (!existsSync(join(files.root, 'node_modules', 'electron')))
    return 'the desktop app is not included in this package (see docs/install.md)';

  const override = machine.env['ELECTRON_OVERRIDE_DIST_PATH'];
  if (override !== undefined && findElectronBinary(files, machine) === null)
    return `ELECTRON_OVERRIDE_DIST_PATH names "${override}", which is not the folder of an unpacked Electron`;
  return null;
}

async function launchElectron(
  { machine, files, signal, file, ensemble }: DesktopLaunchOptions,
  executable: string,
  isPackaged: boolean,
): Promise<DesktopLaunchResult> {
  // Pass the file as a URL. The app accepts a plain path only if the path ends with the extension of an export file.
  const fileArgs = file === undefined ? [] : [pathToFileURL(file).href];
  const args = isPackaged ? fileArgs : [files.desktopEntry, ...fileArgs];
  const env = ensemble === undefined ? {} : { [STARTUP_TARGET_VARIABLE]: JSON.stringify(ensemble) };

  // On Windows, start the installed app without waiting, so that the command returns immediately.
  if (isPackaged && machine.platform === 'win32')
    return (await machine.start(executable, args, env)) ? { kind: 'ended', exitCode: 0 } : unavailable(START_FAILED);

  // Remove ELECTRON_RUN_AS_NODE, which would make Electron start as plain Node. The variable can be inherited from a
  // terminal inside another Electron app, such as an editor.
  const end = await machine.run(executable, args, { output: 'shared', signal, env, without: ['ELECTRON_RUN_AS_NODE'] });
  if (signal.aborted) return { kind: 'ended', exitCode: 0 };

  const failedToStart = end.code === EXIT_DESKTOP_FAILED || (end.code !== 0 && end.ranMs < STARTUP_FAILURE_WINDOW_MS);
  if (!failedToStart) return { kind: 'ended', exitCode: end.code ?? 1 };

  // Chromium aborts if it gets no sandbox. Any exit code has another cause, such as a missing library.
  const remedy = end.signal === null ? null : await explainRefusedSandbox(machine, executable);
  return unavailable(remedy ?? START_FAILED);
}

/**
 * Chromium's sandbox needs either user namespaces, which Ubuntu 24.04 restricts, or a setuid helper that belongs to
 * root. Returns the remedy if it has neither.
 */
async function explainRefusedSandbox(machine: OperatingSystemAdapter, executable: string): Promise<string | null> {
  const helper = join(dirname(executable), 'chrome-sandbox');
  const stat = statSync(helper, { throwIfNoEntry: false });
  const unshare = machine.find('unshare');
  if (stat === undefined || (stat.uid === 0 && (stat.mode & SETUID_BIT) !== 0) || unshare === null) return null;
  if ((await machine.run(unshare, ['--map-root-user', 'true'], { output: 'quiet' })).code === 0) return null;
  // Chromium splits the helper's path at spaces when it starts it.
  if (/\s/.test(helper))
    return "this system restricts Electron's sandbox, whose helper cannot run from a path with spaces. Move the folder to a path without spaces, and start again";
  const file = quoteFileArgument(helper, machine.platform);
  return `this system restricts Electron's sandbox. To use the desktop app, run \`sudo chown root ${file} && sudo chmod 4755 ${file}\``;
}

/**
 * Returns the executable of the `electron` package, or null if the package is not completely installed. The check is
 * the same as in the package's install.js. The `version` file must match the package's version. The executable's name
 * comes from path.txt, which the installer writes last.
 */
function findElectronBinary({ root }: AppFilePaths, { env, platform }: OperatingSystemAdapter): string | null {
  const folder = join(root, 'node_modules', 'electron');
  const override = env['ELECTRON_OVERRIDE_DIST_PATH'];
  try {
    if (override === undefined) {
      const { version } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as { version: string };
      if (
        readFileSync(join(folder, 'dist', 'version'), 'utf8')
          .trim()
          .replace(/^v/, '') !== version
      )
        return null;
    }
    const name = existsSync(join(folder, 'path.txt'))
      ? readFileSync(join(folder, 'path.txt'), 'utf8').trim()
      : (EXECUTABLE_PATHS[platform] ?? 'electron');
    const file = join(override ?? join(folder, 'dist'), name);
    return existsSync(file) ? file : null;
  } catch {
    return null;
  }
}

/** Returns the path of the downloaded executable, or null if the download failed or is disabled. */
async function fetchElectron({
  machine,
  files,
  print,
  signal,
  downloadLimits,
}: DesktopLaunchOptions): Promise<string | null> {
  const installer = join(files.root, 'node_modules', 'electron', 'install.js');
  const skipped = (machine.env['ELECTRON_SKIP_BINARY_DOWNLOAD'] ?? '') !== '';
  if (skipped || !existsSync(installer)) return null;
  await downloadElectron({ machine, installer, print, signal, limits: downloadLimits });
  return findElectronBinary(files, machine);
}
