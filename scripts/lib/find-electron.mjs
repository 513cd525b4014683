/**
 * Finds the Electron release that scripts/install-electron.sh installs. It is used to run the desktop tests and to
 * build the desktop packages.
 */
import { existsSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';

/**
 * Returns a warning if the Electron in `directory` lacks its graphics libraries. install-electron.sh removes them from
 * the conda-forge build of Electron.
 * @param {string} directory
 * @returns {string | undefined} The warning, or undefined for a complete release.
 */
export function getIncompleteElectronWarning(directory) {
  if (existsSync(join(directory, 'libGLESv2.so'))) return undefined;
  return (
    `WARNING: these packages are for tests only. Do not distribute them. The Electron in ${directory} is a stand-in, ` +
    'such as the one from conda-forge: it lacks libGLESv2.so, so the app prints "Exiting GPU process due to errors". ' +
    'For a release, run `node node_modules/electron/install.js` and build again (docs/install.md).'
  );
}

/** @returns {{ directory: string, executable: string, version: string } | undefined} */
export function findElectron() {
  if (process.platform !== 'linux') return undefined;
  const directory = [
    process.env['ELECTRON_OVERRIDE_DIST_PATH'],
    join(import.meta.dirname, '../../node_modules/electron/dist'),
    join(process.env['XDG_CACHE_HOME'] || join(homedir(), '.cache'), 'zooscope-tools/electron'),
  ].find((candidate) => candidate !== undefined && existsSync(join(candidate, 'electron')));
  if (directory === undefined) return undefined;
  const version = readFileSync(join(directory, 'version'), 'utf8').trim().replace(/^v/, '');
  return { directory, executable: join(directory, 'electron'), version };
}
