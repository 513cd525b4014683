/** The entry point of the `zooscope` command. It imports little, so that the code cache covers everything else. */

import { homedir } from 'node:os';
import { join } from 'node:path';
import { locateAppFiles } from '../../app/shared/node/app-files.ts';
import { resolveAppDataDirectory } from '../../platform/files/data-directory.ts';
import { enableCodeCache } from '../../platform/processes/code-cache.ts';
import { BASIC_COMMAND_USAGES } from '../../features/console/service/commands/basic-usages.ts';

/**
 * Returns the name of the code cache for a command that users run many times in a row, or else null. Each kind of command
 * has its own file, because a file is read whole.
 */
function chooseCodeCache(argv: readonly string[]): string | null {
  const [name = ''] = argv;
  if (argv.includes('--help') || argv.includes('-h')) return null;
  if (name === 'completion' && argv.includes('--suggest')) return 'completion-code-cache';
  if (name === 'find' || name === 'du') return 'search-code-cache';
  if (['export', 'import', 'copy', 'move', 'delete', 'diff'].includes(name)) return 'transfer-code-cache';
  return name === 'sh' || Object.hasOwn(BASIC_COMMAND_USAGES, name) ? 'code-cache' : null;
}

const files = locateAppFiles(import.meta.dirname);
const cacheName = chooseCodeCache(process.argv.slice(2));
if (cacheName !== null) {
  const dataDirectory = resolveAppDataDirectory({ env: process.env, platform: process.platform, home: homedir() });
  enableCodeCache(files.chunks, join(dataDirectory, 'console', cacheName));
}
void import('./start.ts').then(({ startCli }) => startCli(files));
