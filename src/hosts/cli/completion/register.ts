/** Registers `zooscope completion`. */

import { Argument, Option } from 'commander';
import { addHelpExamples } from '#app/shared/cli/help-examples.ts';
import { HELP_GROUPS, type CliCommandRegistration } from '#app/shared/cli/registration.ts';
import { rawOutputWriters } from '#app/shared/cli/run-context.ts';
import { COMPLETION_SCRIPTS, formatSuggestion, LINE_VARIABLE, type CompletionShell } from './scripts.ts';
import { splitTypedLine, suggestCompletions, type SyntaxLoader } from './suggest.ts';

export interface ParsedCompletionCommand {
  readonly kind: 'completion';
  readonly shell: CompletionShell;
  /** Whether the shell's script asks for suggestions. */
  readonly suggest: boolean;
}

export const createCompletionRegistration = (
  loadSyntaxes: SyntaxLoader,
): CliCommandRegistration<ParsedCompletionCommand> => ({
  kind: 'completion',
  group: HELP_GROUPS.app,
  order: 140,
  define(program, onParsed) {
    const command = program
      .command('completion')
      .description('print the script with which a shell completes commands, options and saved connections')
      .addArgument(new Argument('<shell>', 'the shell').choices(Object.keys(COMPLETION_SCRIPTS)))
      .addOption(new Option('--suggest').hideHelp())
      .addHelpText('after', '\nDocumentation: docs/reference/command-line.md#shell-completion')
      .action((shell: CompletionShell, { suggest = false }: { suggest?: boolean }) =>
        onParsed({ kind: 'completion', shell, suggest }),
      );
    addHelpExamples(command, [['Print the script for bash', 'zooscope completion bash']]);
  },
  async run({ shell, suggest }, { deps, env }) {
    if (!suggest) {
      deps.stdout(COMPLETION_SCRIPTS[shell]);
      return 0;
    }
    const words = splitTypedLine(env[LINE_VARIABLE] ?? '', shell === 'powershell' ? '`' : '\\');
    const word = words.pop() ?? { text: '', openQuote: '' };
    const before = words.slice(1).map(({ text }) => text);
    const found = await suggestCompletions(loadSyntaxes, before, word.text, deps.dataDirectory);
    const lines = found === 'files' ? [found] : ['words', ...found.map((each) => formatSuggestion(shell, each, word))];
    rawOutputWriters.stdout(`${lines.join('\n')}\n`);
    return 0;
  },
});
