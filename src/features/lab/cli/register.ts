/** Registers `zooscope lab`. */

import { HELP_GROUPS, type CliCommandRegistration } from '#app/shared/cli/registration.ts';
import { createTerminationSignal } from '#app/shared/cli/run-context.ts';
import { addLabCommand, type LabCommand } from './command.ts';

export const labCli: CliCommandRegistration<LabCommand> = {
  kind: 'lab',
  group: HELP_GROUPS.localServers,
  order: 620,
  define: addLabCommand,
  async run(command, { deps, files }) {
    const { runLabCommand } = await import('./run-lab.ts');
    return runLabCommand({ ...deps, command, files, signal: createTerminationSignal() });
  },
};
