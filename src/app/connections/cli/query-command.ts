/** Declares query commands. A query command reads from one ensemble, prints the result and changes nothing. */

import { InvalidArgumentError, type Command, type Option } from 'commander';
import { hasConnectionOption } from './access/access-options.ts';
import type { EnvironmentVariables } from '../../shared/cli/run-context.ts';
import { SAVED_CONNECTION_PLACEHOLDER } from '../../shared/cli/arguments.ts';
import { addHelpExamples, type HelpExample } from '../../shared/cli/help-examples.ts';
import {
  parseEnsembleConnectionArguments,
  createAllowReadOnlyOption,
  createEnsembleConnectionOptions,
  type EnsembleConnectionArguments,
  type RawEnsembleConnectionOptions,
} from './one-ensemble-options.ts';
import { createIdentityOption, looksLikeDataDirPath } from '../../shared/cli/server-files/data-dir-arguments.ts';

const HELP_FOOTER =
  'Exit codes: 0 success, 1 not found or query failed, 2 usage error, 130 interrupted.\nDocumentation: docs/';

export interface ReadOnlySubcommandDefinition<Options, Task> {
  readonly name: string;
  /** The argument after `<connect>`, such as `[path]`. */
  readonly argument?: string;
  readonly description: string;
  /** The page in docs/ that the help refers to. */
  readonly page: string;
  /** Replaces the help's statement that the command is read-only, if some of its options change something. */
  readonly effects?: string;
  readonly examples?: readonly HelpExample[];
  readonly options: readonly Option[];
  /** Whether the user may pass the path of a server's data directory instead of a connect string. */
  readonly acceptsFiles?: boolean;
  /**
   * Converts the argument and options to the task that the command runs.
   *
   * @param argument The argument after `<connect>`, or an empty string if it was omitted.
   * @throws InvalidArgumentError if a value is invalid.
   */
  readTask(argument: string, options: Options): Task;
}

/**
 * Adds a query command to the program.
 *
 * @param argv All arguments. If they contain `--connection`, the command takes no `<connect>` argument.
 */
export function addReadOnlySubcommand<Options extends RawEnsembleConnectionOptions, Task>(
  program: Command,
  onParsed: (task: Task, target: EnsembleConnectionArguments) => void,
  argv: readonly string[],
  env: EnvironmentVariables,
  query: ReadOnlySubcommandDefinition<Options, Task>,
): void {
  const { name, argument = '', acceptsFiles = false, effects = 'This command is read-only.' } = query;
  const usesSavedConnection = hasConnectionOption(argv);
  const command = program
    .command(`${name} ${usesSavedConnection ? '' : '<connect> '}${argument}`.trim())
    .description(query.description)
    .allowExcessArguments(false)
    .addHelpText('after', `\n${effects}\n${HELP_FOOTER}${query.page}\n`);
  addHelpExamples(command, query.examples ?? []);
  for (const option of [...query.options, ...createEnsembleConnectionOptions(), createAllowReadOnlyOption()])
    if (acceptsFiles || option.long !== '--at') command.addOption(option);
  if (acceptsFiles) command.addOption(createIdentityOption());
  command.action(() => {
    const options = command.opts<Options>();
    const [connect = '', argumentText = ''] = usesSavedConnection
      ? [SAVED_CONNECTION_PLACEHOLDER, ...command.args]
      : command.args;
    if (!acceptsFiles && looksLikeDataDirPath(connect))
      throw new InvalidArgumentError(
        `${name} requires a running ensemble. To see session activity in a data directory, use "zooscope log".`,
      );
    onParsed(query.readTask(argumentText, options), parseEnsembleConnectionArguments(connect, options, env));
  });
}
