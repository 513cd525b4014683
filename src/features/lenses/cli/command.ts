/** `zooscope lens`: what was asked for, and how it is written. */

import { InvalidArgumentError, Option, type Command } from 'commander';
import { namesConnection } from '../../../app/cli/access/access-options.ts';
import { readPath, SAVED } from '../../../app/cli/arguments.ts';
import type { Environment } from '../../../app/cli/access/passwords.ts';
import { lookTextOf, sharedOptions, type LookText } from '../../../app/cli/one-ensemble-options.ts';

interface LensOptions {
  /** An export, in place of an ensemble. */
  readonly file?: string;
  readonly edited?: true;
  readonly lens?: string;
  readonly table?: string;
  readonly list?: true;
  readonly explain?: true;
  readonly all?: true;
  readonly check?: true;
}

export interface LensCommand {
  readonly kind: 'lens';
  readonly at: LookText;
  readonly path: string;
  readonly options: LensOptions;
}

const MORE = `
Examples:
  zooscope lens zk1:2181                                 every product, and what is odd in it
  zooscope lens zk1:2181 /kafka                          one, with its tables and the ways out
  zooscope lens zk1:2181 /kafka/controller --explain     what this node is

Nothing is changed. Exit codes: 0 told, 1 not reached, not recognised or not all read, 2 wrong use,
3 with --check: something is wrong or risky, 130 interrupted. More in docs/lenses.md and docs/writing-a-lens.md.
`;

/** Adds it to a program. @param argv a saved connection or a file in it stands for the connect string */
export function addLensCommand(
  program: Command,
  choose: (command: LensCommand) => void,
  argv: readonly string[],
  env: Environment,
): void {
  const named = namesConnection(argv) || argv.some((word) => /^--file(?:=|$)/.test(word));
  const command = program
    .command(`lens ${named ? '' : '<connect> '}[path]`)
    .allowExcessArguments(false)
    .addHelpText('after', MORE)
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
    .option('--edited', 'the export was changed on purpose');
  for (const option of sharedOptions()) command.addOption(option);
  command.action(() => {
    const [connect = '', path = '/'] = named ? [SAVED, ...command.args] : command.args;
    try {
      choose({
        kind: 'lens',
        at: lookTextOf(connect, command.opts(), env),
        path: readPath(path),
        options: command.opts<LensOptions>(),
      });
    } catch (error) {
      if (error instanceof InvalidArgumentError) command.error(`error: ${error.message}`);
      throw error;
    }
  });
}
