/** Registers `zooscope top`. */

import { HELP_GROUPS, type CliCommandRegistration } from '#app/shared/cli/registration.ts';
import { createClientCommandDeps, createTerminationSignal } from '#app/shared/cli/run-context.ts';
import { addTopCommand, type TopCommand } from './command.ts';

export const trafficCli: CliCommandRegistration<TopCommand> = {
  kind: 'top',
  group: HELP_GROUPS.contents,
  order: 305,
  define: addTopCommand,
  async run(command, context) {
    const { runTopCommand } = await import('./run-top.ts');
    return runTopCommand(command, { ...createClientCommandDeps(context), signal: createTerminationSignal() });
  },
};
