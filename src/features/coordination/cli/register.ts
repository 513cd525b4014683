/** Registers `zooscope locks`. */

import { HELP_GROUPS, type CliRegistration } from '../../../app/cli/registration.ts';
import { createClientDeps, endSignal } from '../../../app/cli/run-context.ts';
import { addLocksCommand, type LocksCommand } from './command.ts';

export const coordinationCli: CliRegistration<LocksCommand> = {
  kind: 'locks',
  names: ['locks'],
  group: HELP_GROUPS.contents,
  order: 310,
  define: addLocksCommand,
  async run(command, context) {
    const { runLocks } = await import('./locks.ts');
    return runLocks({ ...createClientDeps(context), command, signal: endSignal() });
  },
};
