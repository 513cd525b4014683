/**
 * Normalizes the arguments of a command in which `--connection` replaces a connect string, so that they can be parsed
 * like those of any other command.
 */

import { statSync } from 'node:fs';
import { InvalidArgumentError } from 'commander';
import { SAVED } from '../../../app/cli/arguments.ts';
import type { TransferSettings } from './typed-command.ts';

type Sides = Pick<TransferSettings, 'accessFrom' | 'accessTo'>;

/**
 * Inserts the saved-connection placeholder wherever a connect string was omitted. The omission can be detected because
 * a path starts with a slash and a connect string never does.
 *
 * @param usage The command's name followed by the names of its arguments.
 * @throws InvalidArgumentError if there are too few or too many arguments, or if a side has both a connect string and a
 *   saved connection.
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

/** Handles `diff`, where each side is a file, a path in a saved connection, or a connect string followed by a path. */
function diffWords(words: string[], saved: readonly boolean[]): readonly string[] {
  const [from = false, to = false] = saved;
  const isPath = (at: number): boolean => isSlashed(words[at]) && !isExport(words[at] ?? '');
  if (from && isPath(0)) words.splice(0, 0, SAVED);
  // A connect string is always followed by a path.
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

/** Whether an argument that looks like a znode path is really a local export file. */
function isExport(word: string): boolean {
  if (!/\.(?:jsonl?|gz|zst)$/.test(word)) return false;
  try {
    return statSync(word).isFile();
  } catch {
    return false;
  }
}

/**
 * Rejects a connect string that is given together with a saved connection. The connection's credentials must only be
 * sent to its own servers.
 *
 * @param connects The connect string of each side, or undefined for a file.
 * @throws InvalidArgumentError if a side has both.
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
