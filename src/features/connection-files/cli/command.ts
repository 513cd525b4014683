/** Defines the subcommands and options of `zooscope connections`. */

import { Option, type Command } from 'commander';
import { addHelpExamples } from '#app/shared/cli/help-examples.ts';

export interface ConnectionImportArguments {
  readonly verb: 'import';
  /**
   * The file to import, or `-` for standard input. If null, the connection files that other ZooKeeper tools keep in the
   * home directory are imported.
   */
  readonly file: string | null;
  readonly dryRun: boolean;
  readonly passwords: boolean;
  /** Whether the file's credentials replace those of a connection that is already saved. */
  readonly replace?: boolean;
}

export interface ConnectionRemoveArguments {
  readonly verb: 'remove';
  readonly names: readonly string[];
}

export interface ConnectionExportArguments {
  readonly verb: 'export';
  /** The connections or groups to export. An empty list exports all connections. */
  readonly names: readonly string[];
  readonly output: string | null;
  readonly overwriteFile: boolean;
}

export interface ParsedConnectionsCliCommand {
  readonly kind: 'connections';
  readonly task:
    | { readonly verb: 'list'; readonly json: boolean }
    | ConnectionImportArguments
    | ConnectionExportArguments
    | ConnectionRemoveArguments;
}

interface RawImportOptions {
  readonly dryRun?: boolean;
  readonly passwords: boolean;
  readonly replace?: boolean;
}

export function addConnectionsCommand(
  program: Command,
  onParsed: (command: ParsedConnectionsCliCommand) => void,
): void {
  const run = (task: ParsedConnectionsCliCommand['task']): void => onParsed({ kind: 'connections', task });

  const connections = program
    .command('connections')
    .description('list, import, export and remove saved connections')
    .helpCommand(false);
  connections.addHelpText('afterAll', '\nDocumentation: docs/saved-connections.md');

  const list = connections
    .command('list')
    .description('list the saved connections')
    .option('--json', 'print one JSON object per line')
    .action(({ json = false }: { json?: boolean }) => run({ verb: 'list', json }));

  const importCommand = connections
    .command('import')
    .description('import connections from ZooInspector, PrettyZoo, ZooNavigator or a Zooscope export')
    .argument(
      '[file]',
      'the file to import, or - for standard input (default: the PrettyZoo and ZooInspector files in your home directory)',
    )
    .option('--dry-run', 'show which connections would be imported, without saving them')
    .option('--no-passwords', 'do not import passwords')
    .addOption(
      new Option(
        '--replace',
        'give a connection that is already saved the credentials in the file, and change nothing else',
      ).conflicts('passwords'),
    )
    .action((file: string | undefined, { dryRun = false, passwords, replace }: RawImportOptions) => {
      run({ verb: 'import', file: file ?? null, dryRun, passwords, ...(replace && { replace }) });
    });

  const exportCommand = connections
    .command('export')
    .description('export connections to share with a team, without passwords or keys')
    .argument('[names...]', 'the connections or groups to export (default: all)')
    .option('-o, --output <file>', 'write to this file (default: standard output)')
    .option('--overwrite-file', 'overwrite the output file if it exists')
    .action(
      (names: string[], { output = '-', overwriteFile = false }: { output?: string; overwriteFile?: boolean }) => {
        run({ verb: 'export', names, output: output === '-' ? null : output, overwriteFile });
      },
    );

  const remove = connections
    .command('remove')
    .description('remove saved connections and their passwords, which cannot be undone')
    .argument('<names...>', 'the connections to remove, each as NAME or GROUP/NAME')
    .action((names: string[]) => run({ verb: 'remove', names }));

  addHelpExamples(remove, [['Remove a saved connection', 'zooscope connections remove orders-prod']]);
  addHelpExamples(connections, [['List the saved connections', 'zooscope connections list']]);
  addHelpExamples(list, [['List the saved connections as JSON', 'zooscope connections list --json']]);
  addHelpExamples(importCommand, [
    ['Preview an import from PrettyZoo and ZooInspector', 'zooscope connections import --dry-run'],
    ["Import a colleague's export", 'zooscope connections import team.json'],
  ]);
  addHelpExamples(exportCommand, [['Export all connections to a file', 'zooscope connections export -o team.json']]);
}
