/** Registers `zooscope log` and `inspect`. */

import type { CliRegistration } from '../../../app/cli/registration.ts';
import { endSignal } from '../../../app/cli/run-context.ts';
import { addDataDirCommands, DATA_DIR_VERBS, type DataDirCommand } from './command.ts';

export const dataDirCli: CliRegistration<DataDirCommand> = {
  kind: 'dataDir',
  names: DATA_DIR_VERBS,
  group: "A server's files:",
  order: 500,
  define: addDataDirCommands,
  async run(command, { deps }) {
    const { runDataDir } = await import('./run-data-dir.ts');
    return runDataDir({ ...deps, command, stdout: process.stdout, signal: endSignal() });
  },
};
