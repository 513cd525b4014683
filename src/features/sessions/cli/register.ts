/** Registers `zooscope sessions` and `who`. */

import { HELP_GROUPS, type CliRegistration } from '../../../app/cli/registration.ts';
import { createClientDeps, endSignal } from '../../../app/cli/run-context.ts';
import { addLookCommands, LOOK_VERBS, type LookCommand } from './command.ts';

export const sessionsCli: CliRegistration<LookCommand> = {
  kind: 'look',
  names: LOOK_VERBS,
  group: HELP_GROUPS.contents,
  order: 300,
  define: addLookCommands,
  async run(command, context) {
    const { runLook } = await import('./run-look.ts');
    return runLook({ ...createClientDeps(context), command, signal: endSignal() });
  },
};
