/** Defines the subcommands and options of `zooscope connections`. */

import type { Command } from 'commander';

export interface ConnectionImportArguments {
  readonly verb: 'import';
  /**
   * The file to import, or `-` for standard input. If null, the connection files that other ZooKeeper tools keep in the
   * home directory are imported.
   */
  readonly file: string | null;
  readonly dryRun: boolean;
  readonly passwords: boolean;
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
    { readonly verb: 'list'; readonly json: boolean } | ConnectionImportArguments | ConnectionExportArguments;
}

export function addConnectionsCommand(
  program: Command,
  onParsed: (command: ParsedConnectionsCliCommand) => void,
): void {
  const run = (task: ParsedConnectionsCliCommand['task']): void => onParsed({ kind: 'connections', task });
  const connections = program
    .command('connections')
    .description('list, import and export the saved connections')
    .helpCommand(false);
  connections.addHelpText('afterAll', '\nMore in docs/sharing-connections.md.');
  connections
    .command('list')
    .description('the saved connections, one a line')
    .option('--json', 'print JSON, one object a line')
    .action(({ json = false }: { json?: boolean }) => run({ verb: 'list', json }));
  connections
    .command('import')
    .description('add those of ZooInspector, PrettyZoo, ZooNavigator, or of an export')
    .argument('[file]', '- for standard input; otherwise what PrettyZoo and ZooInspector keep in your home directory')
    .option('--dry-run', 'show what would be added, and save nothing')
    .option('--no-passwords', 'leave the passwords of the file out')
    .action((file: string | undefined, { dryRun = false, passwords }: { dryRun?: boolean; passwords: boolean }) => {
      run({ verb: 'import', file: file ?? null, dryRun, passwords });
    });
  connections
    .command('export')
    .description('write them for a team, without secrets')
    .argument('[names...]', 'connections or groups; otherwise all')
    .option('-o, --output <file>', 'otherwise standard output')
    .option('--overwrite-file', 'replace the file if it is there')
    .action(
      (names: string[], { output = '-', overwriteFile = false }: { output?: string; overwriteFile?: boolean }) => {
        run({ verb: 'export', names, output: output === '-' ? null : output, overwriteFile });
      },
    );
}
