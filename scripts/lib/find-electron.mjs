/**
 * Finds the Electron release that scripts/install-electron.sh installs. It is used to run the desktop tests and to
 * build the desktop packages.
 */
import { existsSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';

const getFallbackDirectory = () =>
  join(process.env['XDG_CACHE_HOME'] || join(homedir(), '.cache'), 'zooscope-tools/electron');

/**
 * Returns a warning if `directory` holds the conda-forge build of Electron, from which install-electron.sh removes the
 * graphics libraries. A missing library proves nothing, because the official releases differ in which ones they have.
 * @param {string} directory
 * @returns {string | undefined}
 */
export function getIncompleteElectronWarning(directory) {
  if (resolve(directory) !== resolve(getFallbackDirectory())) return undefined;
  return (
    `WARNING: these packages are for tests only. Do not distribute them. The Electron in ${directory} is from ` +
    'conda-forge and lacks its graphics libraries, so the app prints "Exiting GPU process due to errors". ' +
    'For a release, run `node node_modules/electron/install.js` and build again (docs/install.md).'
  );
}

/** @returns {{ directory: string, executable: string, version: string } | undefined} */
export function findElectron() {
  if (process.platform !== 'linux') return undefined;
  const directory = [
    process.env['ELECTRON_OVERRIDE_DIST_PATH'],
    join(import.meta.dirname, '../../node_modules/electron/dist'),
    getFallbackDirectory(),
  ].find((candidate) => candidate !== undefined && existsSync(join(candidate, 'electron')));
  if (directory === undefined) return undefined;
  const version = readFileSync(join(directory, 'version'), 'utf8').trim().replace(/^v/, '');
  return { directory, executable: join(directory, 'electron'), version };
}
