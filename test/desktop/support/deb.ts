/** Helpers that inspect, install and remove the .deb package. */

import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { arePrerequisitesMandatory } from '../../support/requirements.ts';

/**
 * The Vendor field of the deb that the tests build. It distinguishes that package from a Zooscope that the developer
 * has installed.
 */
export const TEST_DEB_VENDOR = 'Zooscope tests';

/** Runs dpkg as root, and returns its warnings. */
function runDpkg(...args: readonly string[]): string {
  const [command, ...prefix] = process.getuid?.() === 0 ? ['dpkg'] : ['sudo', '--non-interactive', 'dpkg'];
  const { status, stderr, error } = spawnSync(command!, [...prefix, ...args], { encoding: 'utf8' });
  if (status !== 0) throw new Error(`dpkg ${args.join(' ')} failed: ${error?.message ?? stderr}`);
  return stderr;
}

const queryDpkg = (...args: readonly string[]): string => spawnSync('dpkg-query', args, { encoding: 'utf8' }).stdout;

/** Returns why the deb must not be installed on this machine, or undefined if it may be. */
export function findReasonNotToInstallDeb(): string | undefined {
  if (!arePrerequisitesMandatory() && process.env['ZOOSCOPE_INSTALL_DEB'] !== '1')
    return 'installing the deb changes the system; set ZOOSCOPE_INSTALL_DEB=1 to allow it (needs root or sudo)';
  if (!existsSync('/var/lib/dpkg/status')) return 'this system does not use dpkg';
  // If the installed package is left over from an interrupted test run, it is safe to replace.
  if (queryDpkg('--status', 'zooscope').includes(`\nVendor: ${TEST_DEB_VENDOR}\n`)) return undefined;
  const existing = ['/opt/Zooscope', '/usr/bin/zooscope', '/usr/bin/zooscope-desktop'].find(existsSync);
  return existing === undefined ? undefined : `${existing} exists, and the test does not replace an installed Zooscope`;
}

export const installDeb = (file: string): string => runDpkg('--install', file);
export const purgeDeb = (): string => runDpkg('--purge', 'zooscope');

/** Lists the files and directories of the installed package. */
export const listInstalledDebPaths = (): string[] => queryDpkg('--listfiles', 'zooscope').trim().split('\n');

/** Returns the names in the Depends field, including every alternative. */
export function readDebDependencies(file: string): string[] {
  const field = execFileSync('dpkg-deb', ['--field', file, 'Depends'], { encoding: 'utf8' });
  return field.split(/[,|]/).map((name) => name.trim());
}

/**
 * Finds the system libraries that the binaries below a directory link to. Returns a map from each library to the
 * installed packages that provide it.
 */
export function findLinkedLibraries(directory: string): Map<string, string[]> {
  const files = readdirSync(directory, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name));
  // It is safe to pass all files. For a file that is not a binary, readelf reports an error and continues.
  const { stdout } = spawnSync('readelf', ['--dynamic', ...files], { encoding: 'utf8' });
  const needed = new Set([...stdout.matchAll(/\(NEEDED\).*\[(.+)\]/g)].map(([, name = '']) => name));
  for (const file of files) needed.delete(basename(file));
  const owners = [...queryDpkg('--search', ...[...needed].map((name) => `*/${name}`)).matchAll(/^([^:]+).* (\/.+)$/gm)];
  return new Map(
    [...needed].map((library) => [
      library,
      owners.filter(([, , path = '']) => basename(path) === library).map(([, name = '']) => name),
    ]),
  );
}
