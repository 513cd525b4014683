/** Registers `zooscope sh`. */

import { HELP_GROUPS, type CliRegistration } from '../../../app/cli/registration.ts';
import { createClientDeps } from '../../../app/cli/run-context.ts';
import { addShCommand, normalizeShArguments, suggestConsole, type ShCommand } from './command.ts';

export const consoleCli: CliRegistration<ShCommand> = {
  kind: 'sh',
  names: ['sh'],
  group: HELP_GROUPS.app,
  order: 120,
  define: addShCommand,
  rewriteArguments: normalizeShArguments,
  suggestAlternative: suggestConsole,
  async run(command, context) {
    const { runShCommand } = await import('./run-sh.ts');
    return runShCommand({ ...createClientDeps(context), command, version: context.files.version });
  },
};
