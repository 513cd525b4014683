/** Registers `zooscope lens`. */

import { HELP_GROUPS, type CliCommandRegistration } from '#app/shared/cli/registration.ts';
import { createClientCommandDeps, createTerminationSignal } from '#app/shared/cli/run-context.ts';
import { addLensCommand, type LensCommand } from './command.ts';

export const lensesCli: CliCommandRegistration<LensCommand> = {
  kind: 'lens',
  group: HELP_GROUPS.contents,
  order: 330,
  define: addLensCommand,
  async run(command, context) {
    const { runLensCommand } = await import('./run-lens.ts');
    return runLensCommand({ ...createClientCommandDeps(context), command, signal: createTerminationSignal() });
  },
};
