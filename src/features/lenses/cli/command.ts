/** Defines the command-line syntax of `zooscope lens` and the result of parsing it. */

import { Option, type Command } from 'commander';
import { hasConnectionOption } from '#app/connections/cli/access/access-options.ts';
import { addHelpExamples } from '#app/shared/cli/help-examples.ts';
import { parsePathArgument, SAVED_CONNECTION_PLACEHOLDER } from '#app/shared/cli/arguments.ts';
import type { EnvironmentVariables } from '#app/shared/cli/run-context.ts';
import {
  parseEnsembleConnectionArguments,
  createAllowReadOnlyOption,
  createEnsembleConnectionOptions,
  type EnsembleConnectionArguments,
} from '#app/connections/cli/one-ensemble-options.ts';
import { createIdentityOption } from '#app/shared/cli/server-files/data-dir-arguments.ts';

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
This command is read-only.
Exit codes: 0 success, 1 connection failed, no application detected or incomplete read, 2 usage error,
3 errors or warnings found (with --check), 130 interrupted.
Documentation: docs/lenses.md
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
    .description('diagnose Kafka, ClickHouse, Dubbo, Solr, HDFS, YARN, HBase, Patroni or Helix from their znodes')
    .addOption(
      new Option('--explain', 'explain how the application uses the znode at [path]').conflicts([
        'list',
        'table',
        'check',
      ]),
    )
    .addOption(
      new Option('--list', 'list the detected applications without checking them').conflicts(['table', 'check']),
    )
    .option(
      '--lens <name>',
      'check only this application: kafka, clickhouse, dubbo, solr, hdfs, yarn, hbase, patroni, helix, zookeeper, or a custom lens',
    )
    .option('--table <name>', 'print all rows of one table of the report, such as partitions')
    .option('--all', 'read up to 250,000 znodes per application instead of 5,000')
    .option('--check', 'exit with code 3 if the report has an error or a warning')
    .option('--file <export>', 'read an export file instead of a live ensemble (omit <connect>)')
    .option('--allow-edited', 'accept an export file that was edited manually');
  addHelpExamples(command, [
    ['Check all detected applications', 'zooscope lens zk-1:2181'],
    ['Show the full Kafka report, with tables and suggested fixes', 'zooscope lens zk-1:2181 /kafka'],
    ['Explain the purpose of a znode', 'zooscope lens zk-1:2181 /kafka/controller --explain'],
  ]);
  for (const option of [...createEnsembleConnectionOptions(), createAllowReadOnlyOption(), createIdentityOption()])
    command.addOption(option);
  command.action(() => {
    const [connect = '', path = '/'] = hasNamedSource ? [SAVED_CONNECTION_PLACEHOLDER, ...command.args] : command.args;
    onParsed({
      kind: 'lens',
      at: parseEnsembleConnectionArguments(connect, command.opts(), env),
      path: parsePathArgument(path),
      options: command.opts<LensOptions>(),
    });
  });
}
