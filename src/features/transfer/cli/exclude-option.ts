/** Defines the syntax of `--exclude` and `--skip-ignored`. */

import { InvalidArgumentError, Option } from 'commander';
import { addRelativePatterns, isValidExcludePattern } from '#core/transfer/exclusions.ts';
import { pickExclusionOptions, type ExclusionOptions } from '#core/transfer/options.ts';
import type { SubtreeOrExportFileArgument } from './parsed-command.ts';
import type { RawTransferOptions } from './raw-options.ts';

export const createExcludeOption = (): Option =>
  new Option(
    '--exclude <pattern>',
    "skip the znodes that match this glob, with their descendants, and never delete them. '*.tmp' matches at any depth, and /locks only directly below the subtree's root (repeatable)",
  ).argParser((pattern: string, previous: readonly string[] = []) => {
    if (!isValidExcludePattern(pattern))
      throw new InvalidArgumentError("expected a name, a path or a glob, such as locks, /config/secrets or '*.tmp'");
    return [...previous, pattern];
  });

export const createSkipIgnoredOption = (): Option =>
  new Option(
    '--skip-ignored',
    "skip a folder's files that git ignores, and those of editors and systems, unless their znodes exist. A znode whose file would be ignored is never deleted",
  );

export const createNoSkipIgnoredOption = (): Option =>
  new Option('--no-skip-ignored', 'upload those files. If there are any, a script needs one of these two options');

export function parseExclusionOptions(
  options: RawTransferOptions,
  ...sides: readonly SubtreeOrExportFileArgument[]
): ExclusionOptions {
  const roots = sides.flatMap((side) => (side.kind === 'live' ? [side.path] : []));
  return pickExclusionOptions({ ...options, exclude: options.exclude && addRelativePatterns(options.exclude, roots) });
}
