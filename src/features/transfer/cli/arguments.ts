/** Parsers for the arguments that only transfer commands have: sides, parts of a file and policies. */

import { InvalidArgumentError } from 'commander';
import { POLICIES, type Policy } from '../../../core/transfer/api.ts';
import { readPath, readSource } from '../../../app/cli/arguments.ts';
import { namesFiles } from '../../../app/cli/server-files/words.ts';
import type { FileText, LiveText, SideText } from './typed-command.ts';

/** A subtree of an ensemble, which may be that of a saved connection. @throws InvalidArgumentError */
export function readLive(connect: string, path: string): LiveText {
  return { kind: 'live', connect: readSource(connect), path: readPath(path) };
}

/** A part of a file, relative or with a slash before it. @returns relative @throws InvalidArgumentError */
export function readPart(text: string): string {
  const path = readPath(text.startsWith('/') ? text : `/${text}`);
  return path.slice(1);
}

/** @throws InvalidArgumentError */
export function readPolicy(text: string): Policy {
  const policy = POLICIES.find((each) => each === text);
  if (policy === undefined) throw new InvalidArgumentError(`It must be one of ${POLICIES.join(', ')}.`);
  return policy;
}

/** A file as a side. @param edited whether it was changed on purpose */
export const fileText = (file: string, part: string, edited: boolean): FileText => ({
  kind: 'file',
  file,
  part,
  ...(edited ? { edited } : {}),
});

/**
 * The two sides of `diff`: a file is one word, a subtree two (connect string and path). A connect string never begins
 * with a slash, so that three words are told apart by the second.
 *
 * @throws InvalidArgumentError
 */
export function readSides(words: readonly string[], part: string, edited = false): readonly [SideText, SideText] {
  const [first = '', second = '', third = '', fourth = ''] = words;
  const file = (name: string): SideText => fileText(name, part, edited);
  if (words.length === 2) return [file(first), file(second)];
  if (words.length === 4) return [readLive(first, second), readLive(third, fourth)];
  if (words.length !== 3) throw new InvalidArgumentError('Two sides are needed, each a FILE or a <connect> <path>.');
  const beginsWithExport = /\.(?:jsonl?|txt)(?:\.gz|\.zst)?$/i.test(first) && namesFiles(second);
  return second.startsWith('/') && !beginsWithExport
    ? [readLive(first, second), file(third)]
    : [file(first), readLive(second, third)];
}
