/** Registers `zooscope sh`, and the console commands that also run without it. */

import { HELP_GROUPS, type CliCommandRegistration } from '#app/shared/cli/registration.ts';
import { createClientCommandDeps, type CliRunContext } from '#app/shared/cli/run-context.ts';
import {
  addShellSubcommand,
  normalizeShellSubcommandArguments,
  suggestShellForZkCliCommand,
  type ParsedConsoleCommand,
  type ParsedShellSubcommand,
} from './command.ts';
import { addBasicCommands, separateBasicCommandOptions, type ParsedBasicCommand } from './basic-commands.ts';

export const consoleCli: CliCommandRegistration<ParsedShellSubcommand> = {
  kind: 'sh',
  group: HELP_GROUPS.app,
  order: 120,
  define: addShellSubcommand,
  rewriteArguments: normalizeShellSubcommandArguments,
  suggestAlternative: suggestShellForZkCliCommand,
  async suggestValues({ name, isRepeated }) {
    if (name !== 'command' || isRepeated) return [];
    const { CONSOLE_COMMAND_NAMES } = await import('../service/commands/registry.ts');
    return CONSOLE_COMMAND_NAMES.map((value) => ({ value }));
  },
  run: runInConsole,
};

export const basicCommandsCli: CliCommandRegistration<ParsedBasicCommand> = {
  kind: 'basic',
  group: 'Znodes:',
  order: 190,
  define: addBasicCommands,
  rewriteArguments: separateBasicCommandOptions,
  run: runInConsole,
};

async function runInConsole(command: ParsedConsoleCommand, context: CliRunContext): Promise<number> {
  const { runShCommand } = await import('./run-sh.ts');
  return runShCommand({ ...createClientCommandDeps(context), command, version: context.files.version });
}
