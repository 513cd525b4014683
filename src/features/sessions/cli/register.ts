/** Registers `zooscope sessions` and `who`. */

import { HELP_GROUPS, type CliCommandRegistration } from '#app/shared/cli/registration.ts';
import { createClientCommandDeps, createTerminationSignal } from '#app/shared/cli/run-context.ts';
import { addSessionsCommands, type SessionsCommand } from './command.ts';

export const sessionsCli: CliCommandRegistration<SessionsCommand> = {
  kind: 'look',
  group: HELP_GROUPS.contents,
  order: 300,
  define: addSessionsCommands,
  async run(command, context) {
    const { runSessionsCommand } = await import('./run-query.ts');
    return runSessionsCommand({ ...createClientCommandDeps(context), command, signal: createTerminationSignal() });
  },
};
