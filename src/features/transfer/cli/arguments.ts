/**
 * Parses the arguments that only transfer commands have: the source and target, a subtree inside an export file, and
 * the conflict policy.
 */

import { InvalidArgumentError } from 'commander';
import { CONFLICT_POLICIES, type ConflictPolicy } from '../../../core/transfer/api.ts';
import { parsePathArgument, parseSourceArgument } from '../../../app/cli/arguments.ts';
import { looksLikeDataDirPath } from '../../../app/cli/server-files/data-dir-arguments.ts';
import type { ExportFileArgument, EnsembleSubtreeArgument, TransferSideArgument } from './parsed-command.ts';

/**
 * Parses the connect string and path that identify a subtree of an ensemble. The connect string may be the placeholder
 * for a saved connection.
 *
 * @throws InvalidArgumentError if the connect string or the path is invalid.
 */
export function parseLiveSideArguments(connect: string, path: string): EnsembleSubtreeArgument {
  return { kind: 'live', connect: parseSourceArgument(connect), path: parsePathArgument(path) };
}

/**
 * Parses the path of a subtree inside an export file. The leading slash is optional.
 *
 * @returns The path without a leading slash.
 * @throws InvalidArgumentError if the path is invalid.
 */
export function parseExportSubtreePath(text: string): string {
  const path = parsePathArgument(text.startsWith('/') ? text : `/${text}`);
  return path.slice(1);
}

/**
 * Parses the value of `--policy`.
 *
 * @throws InvalidArgumentError if the text is not the name of a conflict policy.
 */
export function parseConflictPolicy(text: string): ConflictPolicy {
  const policy = CONFLICT_POLICIES.find((each) => each === text);
  if (policy === undefined) throw new InvalidArgumentError(`It must be one of ${CONFLICT_POLICIES.join(', ')}.`);
  return policy;
}

/**
 * Creates the argument that names an export file as the source of an import or as one side of a diff.
 *
 * @param edited Whether the user has deliberately edited the file.
 */
export const toFileSideArgument = (file: string, part: string, edited: boolean): ExportFileArgument => ({
  kind: 'file',
  file,
  part,
  ...(edited ? { edited } : {}),
});

/**
 * Parses the two sides of `diff`. A file takes one argument, and a subtree takes two (connect string and path). If
 * there are three arguments and the second starts with a slash, the subtree normally comes first, because a connect
 * string never starts with a slash.
 *
 * @throws InvalidArgumentError if the arguments do not form two valid sides.
 */
export function parseDiffSides(
  args: readonly string[],
  part: string,
  edited = false,
): readonly [TransferSideArgument, TransferSideArgument] {
  const [first = '', second = '', third = '', fourth = ''] = args;
  const file = (name: string): TransferSideArgument => toFileSideArgument(name, part, edited);
  if (args.length === 2) return [file(first), file(second)];
  if (args.length === 4) return [parseLiveSideArguments(first, second), parseLiveSideArguments(third, fourth)];
  if (args.length !== 3) throw new InvalidArgumentError('Two sides are needed, each a FILE or a <connect> <path>.');
  const beginsWithExport = /\.(?:jsonl?|txt)(?:\.gz|\.zst)?$/i.test(first) && looksLikeDataDirPath(second);
  return second.startsWith('/') && !beginsWithExport
    ? [parseLiveSideArguments(first, second), file(third)]
    : [file(first), parseLiveSideArguments(second, third)];
}
