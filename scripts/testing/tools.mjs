/** Finds the programs that scripts/install-prerequisites.sh installs from conda-forge. */
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, join } from 'node:path';

/** Prepends the tools folder, if it exists, to the PATH of this process and its children. */
export function addToolsToPath() {
  const folder = join(process.env['XDG_CACHE_HOME'] || join(homedir(), '.cache'), 'zooscope-tools', 'bin');
  if (existsSync(folder)) process.env['PATH'] = `${folder}${delimiter}${process.env['PATH'] ?? ''}`;
}
