/** Registers `zooscope sessions` and `who`. */

import { HELP_GROUPS, type CliRegistration } from '../../../app/cli/registration.ts';
import { createClientDeps, endSignal } from '../../../app/cli/run-context.ts';
import { addEnsembleQueryCommands, ENSEMBLE_QUERY_COMMAND_NAMES, type EnsembleQueryCommand } from './command.ts';

export const sessionsCli: CliRegistration<EnsembleQueryCommand> = {
  kind: 'look',
  names: ENSEMBLE_QUERY_COMMAND_NAMES,
  group: HELP_GROUPS.contents,
  order: 300,
  define: addEnsembleQueryCommands,
  async run(command, context) {
    const { runEnsembleQueryCommand } = await import('./run-query.ts');
    return runEnsembleQueryCommand({ ...createClientDeps(context), command, signal: endSignal() });
  },
};
