/** Declares the subcommands of `zooscope cluster`, which all take the same connection options. */

import { InvalidArgumentError, Option, type Command } from 'commander';
import { hasConnectionOption } from '#app/connections/cli/access/access-options.ts';
import type { EnvironmentVariables } from '#app/shared/cli/run-context.ts';
import { SAVED_CONNECTION_PLACEHOLDER } from '#app/shared/cli/arguments.ts';
import { addHelpExamples, type HelpExample } from '#app/shared/cli/help-examples.ts';
import {
  createEnsembleConnectionOptions,
  parseEnsembleConnectionArguments,
  type EnsembleConnectionArguments,
  type RawEnsembleConnectionOptions,
} from '#app/connections/cli/one-ensemble-options.ts';
import { looksLikeDataDirPath } from '#app/shared/cli/server-files/data-dir-arguments.ts';
import type { ClusterCommandContext } from './run-cluster.ts';

export interface ClusterSubcommand<Options = never> {
  readonly name: string;
  readonly description: string;
  /** The text after the examples in the help. It lists the exit codes. */
  readonly footer: string;
  readonly examples: readonly HelpExample[];
  createOptions(): Option[];
  /** @throws InvalidArgumentError if the options conflict. */
  validate?(options: Options): void;
  /** Loads the implementation with `import()`, runs it and returns the exit code. */
  run(options: Options, context: ClusterCommandContext): Promise<number>;
}

export interface ParsedClusterCommand {
  readonly kind: 'cluster';
  readonly subcommand: ClusterSubcommand;
  /** The values of the subcommand's options. `zooCfg` is present if it uses `createZooCfgOption`. */
  readonly options: { readonly zooCfg?: string };
  readonly target: EnsembleConnectionArguments;
}

export function addClusterSubcommand(
  parent: Command,
  subcommand: ClusterSubcommand,
  onParsed: (command: ParsedClusterCommand) => void,
  argv: readonly string[],
  env: EnvironmentVariables,
): void {
  const command = parent
    .command(hasConnectionOption(argv) ? subcommand.name : `${subcommand.name} <connect>`)
    .description(subcommand.description)
    .allowExcessArguments(false)
    .addHelpText('after', `\n${subcommand.footer}`);
  addHelpExamples(command, subcommand.examples);
  for (const option of [...subcommand.createOptions(), ...createEnsembleConnectionOptions()])
    if (option.long !== '--at') command.addOption(option);
  command.action(() => {
    const options = command.opts<RawEnsembleConnectionOptions & ParsedClusterCommand['options']>();
    const [connect = SAVED_CONNECTION_PLACEHOLDER] = command.args;
    if (looksLikeDataDirPath(connect))
      throw new InvalidArgumentError(`cluster ${subcommand.name} requires a running ensemble, not a data directory.`);
    subcommand.validate?.(options as never);
    onParsed({
      kind: 'cluster',
      subcommand,
      options,
      target: parseEnsembleConnectionArguments(connect, options, env),
    });
  });
}

export const createZooCfgOption = (): Option =>
  new Option('--zoo-cfg <file>', 'take the members from this file if the servers do not report them (ZooKeeper 3.4)');

/** @throws InvalidArgumentError if the text is not a myid. */
export function parseServerIdArgument(text: string): bigint {
  if (!/^\d{1,18}$/.test(text)) throw new InvalidArgumentError("The ID must be a server's myid, such as 2.");
  return BigInt(text);
}
