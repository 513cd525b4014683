/** Defines the command-line syntax of `export`. */

import { InvalidArgumentError, Option } from 'commander';
import { createFormatOption } from './config-options.ts';
import { isDataDirConnectArgument } from '#app/shared/cli/server-files/data-dir-arguments.ts';
import { createYesOption } from '#app/shared/cli/yes-option.ts';
import { parseEnsembleSubtreeArguments, selectExportCompression } from './arguments.ts';
import type { AddTransferCommand } from './command-spec.ts';
import { createExcludeOption, parseExclusionOptions } from './exclude-option.ts';
import type { RawTransferOptions } from './raw-options.ts';

export function addExportCommand(add: AddTransferCommand, dataDirOptions: readonly Option[]): void {
  add(
    {
      usage: 'export <connect> <path>',
      description: 'export a subtree to a file or a folder',
      hasTwoEnsembles: false,
      isResumable: true,
      options: [
        new Option(
          '-o, --output <file>',
          'write the export to this file (use - for standard output)',
        ).makeOptionMandatory(),
        new Option(
          '--consistent',
          'write no file unless it shows the subtree at one zxid (requires ZooKeeper 3.6 or later). By default, such a file is kept, with exit code 1 if the subtree changed',
        ),
        new Option(
          '--no-consistent',
          'read the znodes one after another, and exit with 0 even if they change meanwhile',
        ),
        new Option('--gzip', 'compress with gzip (default if the file name ends with .gz)'),
        new Option('--zstd', 'compress with zstd (default if the file name ends with .zst)').conflicts('gzip'),
        createFormatOption(
          'dir writes a folder with a file for each znode, zkui writes path=name=value lines, and the others write a configuration file with a key for each znode. None keeps ACLs or create modes, and only dir keeps binary data',
          ['dir', 'zkui'],
        ),
        new Option(
          '--redact',
          'replace recognised secrets with a placeholder, empty binary values and leave out ACLs. The file can only be imported at a path that does not exist',
        ),
        new Option(
          '--overwrite-file',
          'overwrite the output file if it exists, or the files in the output folder. The previous content goes to the trash in the data folder',
        ),
        new Option(
          '--remove-extra',
          'with --format dir and --overwrite-file, move the files that have no znode to the trash, except those that git ignores',
        ),
        createYesOption('do not ask before --remove-extra deletes most of the folder'),
        createExcludeOption(),
        new Option('--ephemerals', 'include ephemeral znodes'),
        ...dataDirOptions,
      ],
    },
    ([connect = '', path = ''], options) => {
      const { output = '', gzip, zstd, overwriteFile, format, consistent, removeExtra } = options;
      const from = parseEnsembleSubtreeArguments(connect, path);
      const conflict = findOptionConflict(options, from.connect);
      if (conflict !== null) throw new InvalidArgumentError(conflict);
      return {
        verb: 'export',
        from,
        file: output,
        compression: selectExportCompression(output, gzip === true, zstd === true),
        overwriteFile: overwriteFile === true,
        ...(format === undefined ? {} : { format }),
        ...(consistent !== undefined && { consistent }),
        ...(options.redact && { redact: true }),
        ...(removeExtra && { removeExtra }),
        ...(options.yes && { yes: true }),
        ...parseExclusionOptions(options, from),
      };
    },
  );
}

function findOptionConflict(options: RawTransferOptions, connect: string): string | null {
  const { output, json, format, gzip, zstd, consistent, removeExtra, overwriteFile } = options;
  if (output === '-' && json)
    return '--json cannot be used with -o -, because the export is written to standard output';
  if (options.redact && format !== undefined)
    return '--redact cannot be used with --format, because only the default format marks its placeholders';
  if (options.redact && options.resume)
    return '--redact cannot be used with --resume, because such an export always starts over';
  if (format === 'dir' && (output === '-' || output === '' || gzip || zstd))
    return '--format dir requires a folder for -o, and cannot be compressed';
  if (removeExtra && !(format === 'dir' && overwriteFile))
    return '--remove-extra requires --format dir and --overwrite-file';
  if (consistent && format !== undefined && format !== 'dir')
    return `--consistent cannot be used with --format ${format}`;
  return consistent && isDataDirConnectArgument(connect)
    ? '--consistent requires a running ensemble. A data directory is always read at one zxid'
    : null;
}
