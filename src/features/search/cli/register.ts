/** Registers `zooscope find`, `du` and `acl`. */

import { HELP_GROUPS, type CliCommandRegistration } from '#app/shared/cli/registration.ts';
import { createClientCommandDeps, createTerminationSignal } from '#app/shared/cli/run-context.ts';
import { addSearchCommands, type SearchCommand } from './command.ts';

export const searchCli: CliCommandRegistration<SearchCommand> = {
  kind: 'search',
  group: HELP_GROUPS.contents,
  order: 320,
  define: addSearchCommands,
  async run(command, context) {
    const { runSearchCommand } = await import('./run-search.ts');
    return runSearchCommand({
      ...createClientCommandDeps(context),
      command,
      stdout: process.stdout,
      signal: createTerminationSignal(),
    });
  },
};
