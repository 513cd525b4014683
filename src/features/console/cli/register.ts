/** Registers `zooscope sh`. */

import { HELP_GROUPS, type CliRegistration } from '../../../app/cli/registration.ts';
import { createClientCommandDeps } from '../../../app/cli/run-context.ts';
import { addShCommand, normalizeShArguments, suggestShCommandForZkCliName, type ParsedShCommand } from './command.ts';

export const consoleCli: CliRegistration<ParsedShCommand> = {
  kind: 'sh',
  names: ['sh'],
  group: HELP_GROUPS.app,
  order: 120,
  define: addShCommand,
  rewriteArguments: normalizeShArguments,
  suggestAlternative: suggestShCommandForZkCliName,
  async run(command, context) {
    const { runShCommand } = await import('./run-sh.ts');
    return runShCommand({ ...createClientCommandDeps(context), command, version: context.files.version });
  },
};
