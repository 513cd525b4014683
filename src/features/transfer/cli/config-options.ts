/** Defines the options with which `import` and `diff` read a configuration file. */

import { statSync } from 'node:fs';
import { InvalidArgumentError, Option } from 'commander';
import { createIntegerParser } from '#app/shared/cli/arguments.ts';
import { CONFIG_FORMATS, isConfigFormat, KEY_LAYOUTS, suggestConfigFormat } from '#core/model/config-formats.ts';
import type { SubtreeOrExportFileArgument } from './parsed-command.ts';
import type { RawTransferOptions } from './raw-options.ts';

/** Also accepts `yml` for `yaml`. */
export function createFormatOption(description: string, others: readonly string[] = []): Option {
  const option = new Option('--format <format>', description).choices([...others, ...CONFIG_FORMATS]);
  const parseChoice = option.parseArg?.bind(option);
  return option.argParser((text) => parseChoice?.(text === 'yml' ? 'yaml' : text, ''));
}

export const createConfigImportOptions = (): Option[] => [
  new Option(
    '--keys <layout>',
    'store a new key of a configuration file as a.b or as a/b. The default is nested, unless the target is flat',
  ).choices(KEY_LAYOUTS),
  new Option(
    '--trim-lists',
    'delete the items that the lists of a configuration file no longer have (the default with --policy overwrite)',
  ),
  new Option('--no-trim-lists', 'keep those items'),
];

export const createConfigFileOptions = (): Option[] => [
  createFormatOption(
    'read a configuration file, with one znode for each key. It is inferred from .yml, .yaml and .properties',
  ),
  new Option('--document <number>', 'read only this document of a configuration file').argParser(
    createIntegerParser(1),
  ),
];

function isFolder(path: string): boolean {
  try {
    return statSync(path).isDirectory();
  } catch {
    // The job reports why it cannot read the file.
    return false;
  }
}

/** Applies `--format` to the files. Of two operands, one may be a folder, or an export, which its name shows. */
export function applyConfigFileOptions<const Sides extends readonly SubtreeOrExportFileArgument[]>(
  sides: Sides,
  { format, document, keys, trimLists }: RawTransferOptions,
): Sides {
  const flag = (document && '--document') || (keys && '--keys') || (trimLists && '--trim-lists');
  if (format === undefined && !flag) return sides;
  const applied = sides.map((side) => {
    if (side.kind !== 'file' || /\.jsonl(?:\.gz|\.zst)?$/i.test(side.file) || isFolder(side.file)) return side;
    const chosen = isConfigFormat(format) ? format : suggestConfigFormat(side.file);
    return chosen
      ? { ...side, config: { format: chosen, ...(document && { document }), ...(keys && { keys }) } }
      : side;
  });
  if (applied.some((side) => 'config' in side)) return applied as readonly unknown[] as Sides;
  throw new InvalidArgumentError(
    format === undefined
      ? `${flag} requires --format`
      : '--format requires a configuration file. An export or a folder needs no --format',
  );
}
