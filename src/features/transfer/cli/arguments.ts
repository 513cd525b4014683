/**
 * Parses the arguments that only transfer commands have: the source and target, a subtree inside an export file, and
 * the conflict policy.
 */

import { InvalidArgumentError } from 'commander';
import { CONFLICT_POLICIES, type ConflictPolicy } from '../../../core/transfer/api.ts';
import { parsePathArgument, parseSourceArgument } from '../../../app/cli/arguments.ts';
import { looksLikeDataDirPath } from '../../../app/cli/server-files/data-dir-arguments.ts';
import type { FileSideArgument, LiveSideArgument, TransferSideArgument } from './parsed-command.ts';

/**
 * Parses the connect string and path that identify a subtree of an ensemble. The connect string may be the placeholder
 * for a saved connection.
 *
 * @throws InvalidArgumentError if the connect string or the path is invalid.
 */
export function readLive(connect: string, path: string): LiveSideArgument {
  return { kind: 'live', connect: parseSourceArgument(connect), path: parsePathArgument(path) };
}

/**
 * Parses the path of a subtree inside an export file. The leading slash is optional.
 *
 * @returns The path without a leading slash.
 * @throws InvalidArgumentError if the path is invalid.
 */
export function readPart(text: string): string {
  const path = parsePathArgument(text.startsWith('/') ? text : `/${text}`);
  return path.slice(1);
}

/**
 * Parses the value of `--policy`.
 *
 * @throws InvalidArgumentError if the text is not the name of a conflict policy.
 */
export function readPolicy(text: string): ConflictPolicy {
  const policy = CONFLICT_POLICIES.find((each) => each === text);
  if (policy === undefined) throw new InvalidArgumentError(`It must be one of ${CONFLICT_POLICIES.join(', ')}.`);
  return policy;
}

/**
 * Creates the argument that names an export file as the source of an import or as one side of a diff.
 *
 * @param edited Whether the user has deliberately edited the file.
 */
export const fileText = (file: string, part: string, edited: boolean): FileSideArgument => ({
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
export function readSides(
  words: readonly string[],
  part: string,
  edited = false,
): readonly [TransferSideArgument, TransferSideArgument] {
  const [first = '', second = '', third = '', fourth = ''] = words;
  const file = (name: string): TransferSideArgument => fileText(name, part, edited);
  if (words.length === 2) return [file(first), file(second)];
  if (words.length === 4) return [readLive(first, second), readLive(third, fourth)];
  if (words.length !== 3) throw new InvalidArgumentError('Two sides are needed, each a FILE or a <connect> <path>.');
  const beginsWithExport = /\.(?:jsonl?|txt)(?:\.gz|\.zst)?$/i.test(first) && looksLikeDataDirPath(second);
  return second.startsWith('/') && !beginsWithExport
    ? [readLive(first, second), file(third)]
    : [file(first), readLive(second, third)];
}
