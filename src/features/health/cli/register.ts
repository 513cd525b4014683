/** Registers `zooscope check`, `monitor` and `rules`. */

import type { CliCommandRegistration } from '#app/shared/cli/registration.ts';
import { createClientCommandDeps, createTerminationSignal } from '#app/shared/cli/run-context.ts';
import { addHealthCommands, type HealthCommand } from './command.ts';

export const healthCli: CliCommandRegistration<HealthCommand> = {
  kind: 'monitoring',
  group: 'Health:',
  order: 400,
  define: addHealthCommands,
  async run(command, context) {
    const { runHealthCommand } = await import('./run-health.ts');
    return runHealthCommand({
      ...createClientCommandDeps(context),
      command,
      stdout: process.stdout,
      signal: createTerminationSignal(),
    });
  },
};
