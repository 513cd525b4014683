/** Adds examples to a command's help, and records what its short help shows. */

import { Help, type Command } from 'commander';

/** A sentence without a final period, and a complete shell command line that contains `zooscope`. */
export type HelpExample = readonly [description: string, commandLine: string];

export interface HelpSummary {
  readonly examples: readonly HelpExample[];
  /** The flags that `-h` lists. The default is every option without a heading of its own, except the rare ones. */
  readonly everydayFlags?: readonly string[] | undefined;
}

const summaries = new WeakMap<Command, HelpSummary>();

export const getHelpSummary = (command: Command): HelpSummary => summaries.get(command) ?? { examples: [] };

export const formatHelpExample = ([description, commandLine]: HelpExample): string =>
  `  # ${description}\n  ${commandLine}`;

/**
 * Lists the examples in the command's help, directly after its usage and description.
 *
 * @param everydayFlags A command needs these if its options do not fit on the one screen of `-h`.
 */
export function addHelpExamples(
  command: Command,
  examples: readonly HelpExample[],
  everydayFlags?: readonly string[],
): Command {
  summaries.set(command, { examples, everydayFlags });

  const text = examples.map(formatHelpExample).join('\n\n');
  return command.configureHelp({
    formatHelp(shown, helper) {
      const help = Help.prototype.formatHelp.call(helper, shown, helper);
      // Subcommands inherit this configuration, but not the examples.
      if (shown !== command || text === '') return help;
      return help.split('\n\n').toSpliced(2, 0, `Examples:\n${text}`).join('\n\n');
    },
  });
}
