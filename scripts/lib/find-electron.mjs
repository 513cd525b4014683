/** Finds the Electron release that scripts/install-electron.sh provides. The desktop tests and packages use it. */
import { existsSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';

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
