/**
 * Starts the desktop app from the command line. A desktop package has its own Electron; a checkout downloads one.
 * A failure is never an error, because the caller falls back to the browser.
 */

import { existsSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { DESKTOP_FAILED } from '../../app/node/exit-codes.ts';
import type { AppFiles } from '../../app/node/app-files.ts';
import { downloadElectron, type DownloadLimits } from './electron-download.ts';
import { hasDisplay, type Machine } from '../../app/cli/machine.ts';

export type DesktopEnd =
  | { readonly kind: 'ended'; readonly exitCode: number }
  /** One clause for a person: what is missing. */
  | { readonly kind: 'missing'; readonly what: string };

export interface DesktopOptions {
  readonly machine: Machine;
  readonly files: AppFiles;
  /** Says what takes a while. */
  readonly tell: (line: string) => void;
  readonly signal: AbortSignal;
  readonly downloadLimits?: DownloadLimits;
  /** An export to look into; absolute. */
  readonly file?: string | undefined;
}

/** One that ends badly sooner than this never showed a window: no sandbox, a library that is missing. */
const NEVER_RAN_MS = 8_000;
const START_FAILED = 'Electron could not open a window';

const missing = (what: string): DesktopEnd => ({ kind: 'missing', what });

/** Runs the desktop app to its end, or says why it cannot be run. */
export async function runDesktop(options: DesktopOptions): Promise<DesktopEnd> {
  const { machine, files, signal } = options;
  if (!hasDisplay(machine)) return missing('there is no display for a window');
  if (!existsSync(files.desktopEntry)) return missing('the desktop app is not built');
  const isPackaged = basename(files.root) === 'app.asar';
  if (!isPackaged && !existsSync(join(files.root, 'node_modules', 'electron')))
    return missing('the desktop app is not in this package (docs/install.md)');
  const found = isPackaged ? process.execPath : (electronBinary(files, machine.env) ?? (await fetchElectron(options)));
  if (signal.aborted) return { kind: 'ended', exitCode: 0 };
  if (found === null) return missing('Electron is not installed');
  // The file is passed as a URL, because the app accepts a plain path only if it has the extension of an export.
  const fileArgs = options.file === undefined ? [] : [pathToFileURL(options.file).href];
  const args = isPackaged ? fileArgs : [files.desktopEntry, ...fileArgs];
  // On Windows, the command of an installed app returns to the prompt immediately.
  if (isPackaged && machine.platform === 'win32')
    return (await machine.start(found, args)) ? { kind: 'ended', exitCode: 0 } : missing(START_FAILED);
  // Terminals inside of other Electron apps hand it on: then this would be a plain Node.
  const end = await machine.run(found, args, { output: 'shared', signal, without: ['ELECTRON_RUN_AS_NODE'] });
  if (signal.aborted) return { kind: 'ended', exitCode: 0 };
  const neverRan = end.code === DESKTOP_FAILED || (end.code !== 0 && end.ranMs < NEVER_RAN_MS);
  return neverRan ? missing(START_FAILED) : { kind: 'ended', exitCode: end.code ?? 1 };
}

/**
 * The binary that the `electron` package keeps, when it is there whole: path.txt names it and is written last, and
 * `version` beside it is the package's, as its own install.js tests.
 */
function electronBinary({ root }: AppFiles, env: Machine['env']): string | null {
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
async function fetchElectron({ machine, files, tell, signal, downloadLimits }: DesktopOptions): Promise<string | null> {
  const installer = join(files.root, 'node_modules', 'electron', 'install.js');
  const skipped = (machine.env['ELECTRON_SKIP_BINARY_DOWNLOAD'] ?? '') !== '';
  if (skipped || !existsSync(installer)) return null;
  await downloadElectron({ machine, installer, print: tell, signal, limits: downloadLimits });
  return electronBinary(files, machine.env);
}
