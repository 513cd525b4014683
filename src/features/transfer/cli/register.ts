/** Registers `zooscope export`, `import`, `copy`, `move`, `delete` and `diff`. */

import { createPasswordMasker } from '#app/shared/cli/mask-arguments.ts';
import type { CliCommandRegistration } from '#app/shared/cli/registration.ts';
import { rawOutputWriters } from '#app/shared/cli/run-context.ts';
import { addTransferCommands } from './commands.ts';
import type { TransferCommand } from './parsed-command.ts';

export const transferCli: CliCommandRegistration<TransferCommand> = {
  kind: 'transfer',
  group: 'Backup and transfer:',
  order: 200,
  define: addTransferCommands,
  async run(command, { deps, env }) {
    const { runTransferCommand } = await import('./run-transfer-command.ts');
    // Error messages in the JSON report may quote the command line, so mask the command line's secrets in the report.
    // Exported data is written separately and is not masked.
    const mask = createPasswordMasker(process.argv.slice(2));
    const report = { ...rawOutputWriters, stdout: (text: string) => rawOutputWriters.stdout(mask(text)) };
    return runTransferCommand({ ...deps, ...report, command, env });
  },
};
