/** Where a saved connection stands for a connect string: the words of a command as they are without one. */

import { statSync } from 'node:fs';
import { InvalidArgumentError } from 'commander';
import { SAVED } from '../../../app/cli/arguments.ts';
import type { TransferSettings } from './typed-command.ts';

type Sides = Pick<TransferSettings, 'accessFrom' | 'accessTo'>;

/**
 * Puts `SAVED` where a connect string was left out: a path begins with a slash, and a connect string never does.
 *
 * @param usage of the command, with its words
 * @throws InvalidArgumentError for too few words or too many, and for a connect string beside the connection
 */
export function missingWords(
  usage: string,
  typed: readonly string[],
  { accessFrom, accessTo }: Sides,
): readonly string[] {
  const [verb = '', ...wanted] = usage.split(' ');
  const saved = [accessFrom, accessTo].map((access) => typeof access?.connection === 'string');
  const words = [...typed];
  if (verb === 'diff') return diffWords(words, saved);
  const first = verb === 'import' ? 1 : 0;
  const connects: number[] = [];
  for (let at = first; at < wanted.length; at += 2) {
    if (saved[connects.length] === true && isSlashed(words[at])) words.splice(at, 0, SAVED);
    connects.push(at);
  }
  const missing = wanted[words.length];
  if (missing !== undefined)
    throw new InvalidArgumentError(`missing required argument '${missing.replace(/[<>]/g, '')}'`);
  if (words.length > wanted.length) throw new InvalidArgumentError(`too many arguments for '${verb}'.`);
  refuseBoth(
    connects.map((at) => words[at]),
    saved,
    connects.length > 1,
  );
  return words;
}

/** Each side is a file, a path of a saved connection, or a connect string and a path. */
function diffWords(words: string[], saved: readonly boolean[]): readonly string[] {
  const [from = false, to = false] = saved;
  const isPath = (at: number): boolean => isSlashed(words[at]) && !isExport(words[at] ?? '');
  if (from && isPath(0)) words.splice(0, 0, SAVED);
  // Behind a connect string there is always a path.
  const second = isSlashed(words[1]) && words.length > 2 ? 2 : 1;
  if (to && isPath(second) && words.length === second + 1) words.splice(second, 0, SAVED);
  const isLive = [
    words.length === 4 || (words.length === 3 && second === 2),
    words.length === 4 || (words.length === 3 && second === 1),
  ];
  refuseBoth([isLive[0] === true ? words[0] : undefined, isLive[1] === true ? words[second] : undefined], saved, true);
  return words;
}

const isSlashed = (word: string | undefined): boolean => word?.startsWith('/') === true;

/** Whether a word that may be a node's path names an export on this machine. */
function isExport(word: string): boolean {
  if (!/\.(?:jsonl?|gz|zst)$/.test(word)) return false;
  try {
    return statSync(word).isFile();
  } catch {
    return false;
  }
}

/**
 * The logins of a connection are for its own servers, not for others that were typed.
 *
 * @param connects the connect string of each side; undefined for a file
 * @throws InvalidArgumentError
 */
function refuseBoth(connects: readonly (string | undefined)[], saved: readonly boolean[], two: boolean): void {
  const typed = connects.find(
    (connect, side) => saved[side] === true && connect !== undefined && connect !== SAVED && !isSlashed(connect),
  );
  if (typed === undefined) return;
  const one = two ? ' (--connection-from and --connection-to are for one ensemble of two)' : '';
  throw new InvalidArgumentError(
    `--connection stands in place of the connect string '${typed}': leave one of them out${one}.`,
  );
}
