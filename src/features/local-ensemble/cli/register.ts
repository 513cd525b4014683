/** Registers `zooscope ensemble` and `demo`. */

import { HELP_GROUPS, type CliCommandRegistration } from '#app/shared/cli/registration.ts';
import { createTerminationSignal } from '#app/shared/cli/run-context.ts';
import { addEnsembleCommand, type EnsembleCommand } from './command.ts';
import { addDemoCommand, type DemoCommand } from './demo/command.ts';

export const localEnsembleCli: CliCommandRegistration<EnsembleCommand> = {
  kind: 'ensemble',
  group: HELP_GROUPS.localServers,
  order: 600,
  define: addEnsembleCommand,
  async run(command, { deps, files, env }) {
    const { runEnsembleCommand } = await import('./run-ensemble-command.ts');
    return runEnsembleCommand({ ...deps, command, files, env, signal: createTerminationSignal() });
  },
};

export const demoCli: CliCommandRegistration<DemoCommand> = {
  kind: 'demo',
  group: HELP_GROUPS.localServers,
  order: 610,
  define: addDemoCommand,
  async run(command, { deps }) {
    const { runDemoCommand } = await import('./demo/run-demo.ts');
    return runDemoCommand({ ...deps, command, signal: createTerminationSignal() });
  },
};
