/** Finds and installs the programs that the tests take from conda-forge. */
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, join } from 'node:path';

export const TOOLS_FOLDER = join(process.env['XDG_CACHE_HOME'] || join(homedir(), '.cache'), 'zooscope-tools');

/** Prepends the tools folder, if it exists, to the PATH of this process and its children. */
export function addToolsToPath() {
  const folder = join(TOOLS_FOLDER, 'bin');
  if (existsSync(folder)) process.env['PATH'] = `${folder}${delimiter}${process.env['PATH'] ?? ''}`;
}

/**
 * Installs the newest versions of programs that only the release check needs.
 * @param {string} name The folder below the tools folder.
 * @param {string[]} packages Specifications such as `nodejs=22`.
 * @returns {string} The folder, which has the programs in `bin`.
 */
export function installFromCondaForge(name, ...packages) {
  const folder = join(TOOLS_FOLDER, name);
  execFileSync('micromamba', ['create', '-q', '-y', '-p', folder, '-c', 'conda-forge', ...packages]);
  return folder;
}
