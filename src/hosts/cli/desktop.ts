/**
 * Starts the desktop app from the command line. A desktop package has its own Electron; a checkout downloads one.
 * A failure is never an error, because the caller falls back to the browser.
 */

import { existsSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { EXIT_DESKTOP_FAILED } from '../../app/node/exit-codes.ts';
import type { AppFilePaths } from '../../app/node/app-files.ts';
import { downloadElectron, type ElectronDownloadLimits } from './electron-download.ts';
import { hasDisplay, type HostSystem } from '../../app/cli/host-system.ts';

export type DesktopLaunchResult =
  | { readonly kind: 'ended'; readonly exitCode: number }
  /** The desktop app is unavailable. `what` gives the reason, as a clause of a message to the user. */
  | { readonly kind: 'missing'; readonly what: string };

export interface DesktopLaunchOptions {
  readonly machine: HostSystem;
  readonly files: AppFilePaths;
  /** Prints progress messages for slow steps. */
  readonly print: (line: string) => void;
  readonly signal: AbortSignal;
  readonly downloadLimits?: ElectronDownloadLimits;
  /** The absolute path of an export file to open. */
  readonly file?: string | undefined;
}

/**
 * If the app fails within this time, assume that it never showed a window, for example because the sandbox or a library
 * is missing.
 */
const STARTUP_FAILURE_WINDOW_MS = 8_000;
const START_FAILED = 'Electron could not open a window';

const unavailable = (what: string): DesktopLaunchResult => ({ kind: 'missing', what });

/** Runs the desktop app until it exits, or returns why it cannot be run. */
export async function runDesktopApp(options: DesktopLaunchOptions): Promise<DesktopLaunchResult> {
  const { machine, files, signal } = options;
  if (!hasDisplay(machine)) return unavailable('there is no display for a window');
  if (!existsSync(files.desktopEntry)) return unavailable('the desktop app is not built');
  const isPackaged = basename(files.root) === 'app.asar';
  if (!isPackaged && !existsSync(join(files.root, 'node_modules', 'electron')))
    return unavailable('the desktop app is not in this package (docs/install.md)');
  const executable = isPackaged
    ? process.execPath
    : (findElectronBinary(files, machine.env) ?? (await fetchElectron(options)));
  if (signal.aborted) return { kind: 'ended', exitCode: 0 };
  if (executable === null) return unavailable('Electron is not installed');
  // The file is passed as a URL, because the app accepts a plain path only if it has the extension of an export.
  const fileArgs = options.file === undefined ? [] : [pathToFileURL(options.file).href];
  const args = isPackaged ? fileArgs : [files.desktopEntry, ...fileArgs];
  // On Windows, start the installed app without waiting, so that the command returns immediately.
  if (isPackaged && machine.platform === 'win32')
    return (await machine.start(executable, args)) ? { kind: 'ended', exitCode: 0 } : unavailable(START_FAILED);
  // Terminals inside other Electron apps pass on ELECTRON_RUN_AS_NODE, which would make Electron run as plain Node.
  const end = await machine.run(executable, args, { output: 'shared', signal, without: ['ELECTRON_RUN_AS_NODE'] });
  if (signal.aborted) return { kind: 'ended', exitCode: 0 };
  const failedToStart = end.code === EXIT_DESKTOP_FAILED || (end.code !== 0 && end.ranMs < STARTUP_FAILURE_WINDOW_MS);
  return failedToStart ? unavailable(START_FAILED) : { kind: 'ended', exitCode: end.code ?? 1 };
}

/**
 * Returns the executable of the `electron` package if it is completely installed. Like the package's install.js, this
 * checks that the `version` file matches the package, and reads the name from path.txt, which is written last.
 */
function findElectronBinary({ root }: AppFilePaths, env: HostSystem['env']): string | null {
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
      : 'electron';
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
  return findElectronBinary(files, machine.env);
}
