/** Defines the command-line syntax of `zooscope lens` and the result of parsing it. */

import { InvalidArgumentError, Option, type Command } from 'commander';
import { hasConnectionOption } from '../../../app/cli/access/access-options.ts';
import { parsePathArgument, SAVED_CONNECTION_PLACEHOLDER } from '../../../app/cli/arguments.ts';
import type { EnvironmentVariables } from '../../../app/cli/access/passwords.ts';
import {
  parseEnsembleConnectionArguments,
  createEnsembleConnectionOptions,
  type EnsembleConnectionArguments,
} from '../../../app/cli/one-ensemble-options.ts';

interface LensOptions {
  /** An export file to read instead of a live ensemble. */
  readonly file?: string;
  readonly allowEdited?: true;
  readonly lens?: string;
  readonly table?: string;
  readonly list?: true;
  readonly explain?: true;
  readonly all?: true;
  readonly check?: true;
}

export interface LensCommand {
  readonly kind: 'lens';
  readonly at: EnsembleConnectionArguments;
  readonly path: string;
  readonly options: LensOptions;
}

const HELP_FOOTER = `
Examples:
  zooscope lens zk1:2181                                 every product, and what is odd in it
  zooscope lens zk1:2181 /kafka                          one, with its tables and the ways out
  zooscope lens zk1:2181 /kafka/controller --explain     what this node is

Nothing is changed. Exit codes: 0 told, 1 not reached, not recognised or not all read, 2 wrong use,
3 with --check: something is wrong or risky, 130 interrupted. More in docs/lenses.md and docs/writing-a-lens.md.
`;

/**
 * Registers the `lens` command with the commander program.
 *
 * @param argv The command-line arguments. If they name a saved connection or a file, no connect string is expected.
 */
export function addLensCommand(
  program: Command,
  onParsed: (command: LensCommand) => void,
  argv: readonly string[],
  env: EnvironmentVariables,
): void {
  const hasNamedSource = hasConnectionOption(argv) || argv.some((argument) => /^--file(?:=|$)/.test(argument));
  const command = program
    .command(`lens ${hasNamedSource ? '' : '<connect> '}[path]`)
    .allowExcessArguments(false)
    .addHelpText('after', HELP_FOOTER)
    .description(
      'tell how Kafka, ClickHouse, Dubbo, Solr, HDFS, YARN, HBase, Patroni or Helix are, by their nodes; or what one node is',
    )
    .addOption(
      new Option('--explain', 'say what the node at the path is to its product').conflicts(['list', 'table', 'check']),
    )
    .addOption(new Option('--list', 'only name the products').conflicts(['table', 'check']))
    .option(
      '--lens <name>',
      'only this one: kafka, clickhouse, dubbo, solr, hdfs, yarn, hbase, patroni, helix, zookeeper, or one of your own',
    )
    .option('--table <name>', 'print only this table, with all its rows')
    .option('--all', 'read up to 250,000 nodes of a product in place of 5,000')
    .option('--check', 'end with 3 where something is wrong or risky')
    .option('--file <export>', 'read an export; it stands in place of <connect>')
    .option('--allow-edited', 'the export was changed on purpose');
  for (const option of createEnsembleConnectionOptions()) command.addOption(option);
  command.action(() => {
    const [connect = '', path = '/'] = hasNamedSource ? [SAVED_CONNECTION_PLACEHOLDER, ...command.args] : command.args;
    try {
      onParsed({
        kind: 'lens',
        at: parseEnsembleConnectionArguments(connect, command.opts(), env),
        path: parsePathArgument(path),
        options: command.opts<LensOptions>(),
      });
    } catch (error) {
      if (error instanceof InvalidArgumentError) command.error(`error: ${error.message}`);
      throw error;
    }
  });
}
