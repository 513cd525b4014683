/** Finds the programs that scripts/install-prerequisites.sh installs from conda-forge. */
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, join } from 'node:path';

export const TOOLS_FOLDER = join(process.env['XDG_CACHE_HOME'] || join(homedir(), '.cache'), 'zooscope-tools');

/** Prepends the tools folder, if it exists, to the PATH of this process and its children. */
export function addToolsToPath() {
  const folder = join(TOOLS_FOLDER, 'bin');
  if (existsSync(folder)) process.env['PATH'] = `${folder}${delimiter}${process.env['PATH'] ?? ''}`;
}
