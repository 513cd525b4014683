/** Adds examples to a command's help. */

import { Help, type Command } from 'commander';

/** A sentence without a final period, and a complete shell command line that contains `zooscope`. */
export type HelpExample = readonly [description: string, commandLine: string];

/** Lists the examples in the command's help, directly after its usage and description. */
export function addHelpExamples(command: Command, examples: readonly HelpExample[]): Command {
  const text = examples.map(([description, commandLine]) => `  # ${description}\n  ${commandLine}\n`).join('\n');
  return command.configureHelp({
    formatHelp(shown, helper) {
      const help = Help.prototype.formatHelp.call(helper, shown, helper);
      // Subcommands inherit this configuration, but not the examples.
      if (shown !== command || text === '') return help;
      return help.split('\n\n').toSpliced(2, 0, `Examples:\n${text.trimEnd()}`).join('\n\n');
    },
  });
}
