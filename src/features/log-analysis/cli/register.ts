/** Registers `zooscope diagnose`. */

import type { CliCommandRegistration } from '#app/shared/cli/registration.ts';
import { addDiagnoseCommand, type DiagnoseCommand } from './command.ts';

export const logAnalysisCli: CliCommandRegistration<DiagnoseCommand> = {
  kind: 'diagnose',
  group: 'Health:',
  order: 420,
  define: addDiagnoseCommand,
  run: async (command, context) => (await import('./run-diagnose.ts')).runDiagnoseCommand(command, context),
};
