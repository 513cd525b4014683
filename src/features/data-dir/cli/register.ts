/** Registers `zooscope log` and `inspect`. */

import type { CliCommandRegistration } from '#app/shared/cli/registration.ts';
import { createTerminationSignal } from '#app/shared/cli/run-context.ts';
import { addDataDirCommands, type DataDirCommand } from './command.ts';

export const dataDirCli: CliCommandRegistration<DataDirCommand> = {
  kind: 'dataDir',
  group: 'Snapshots and transaction logs:',
  order: 500,
  define: addDataDirCommands,
  async run(command, { deps }) {
    const { runDataDirCommand } = await import('./run-data-dir.ts');
    return runDataDirCommand({ ...deps, command, stdout: process.stdout, signal: createTerminationSignal() });
  },
};
