/** Registers `zooscope find`, `du` and `acl`. */

import { HELP_GROUPS, type CliCommandRegistration } from '#app/shared/cli/registration.ts';
import { createClientCommandDeps, createTerminationSignal } from '#app/shared/cli/run-context.ts';
import { addSearchCommands, type SearchCommand } from './command.ts';

/** @param loadSecretPathTest Belongs to the lenses, which depend on this feature, so the host passes it in. */
export const createSearchCli = (
  loadSecretPathTest: (dataDirectory: string) => Promise<(path: string) => boolean>,
): CliCommandRegistration<SearchCommand> => ({
  kind: 'search',
  group: HELP_GROUPS.contents,
  order: 320,
  define: addSearchCommands,
  async run(command, context) {
    const { runSearchCommand } = await import('./run-search.ts');
    const deps = createClientCommandDeps(context);
    return runSearchCommand({
      ...deps,
      loadSecretRules: async () => ({ isSecretZnode: await loadSecretPathTest(deps.dataDirectory) }),
      command,
      stdout: process.stdout,
      signal: createTerminationSignal(),
    });
  },
});
