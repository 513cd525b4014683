/** Registers `zooscope locks`. */

import { HELP_GROUPS, type CliCommandRegistration } from '#app/shared/cli/registration.ts';
import { createClientCommandDeps, createTerminationSignal } from '#app/shared/cli/run-context.ts';
import { addLocksCommand, type LocksCommand } from './command.ts';

export const coordinationCli: CliCommandRegistration<LocksCommand> = {
  kind: 'locks',
  group: HELP_GROUPS.contents,
  order: 310,
  define: addLocksCommand,
  async run(command, context) {
    const { runLocksCommand } = await import('./locks.ts');
    return runLocksCommand({ ...createClientCommandDeps(context), command, signal: createTerminationSignal() });
  },
};
