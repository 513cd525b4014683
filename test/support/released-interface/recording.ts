/** Reads the recording of the last release's documented interface. test/vectors/README.md describes it. */

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const RECORDING_FOLDER = join(import.meta.dirname, '../../vectors/interface');
const CURRENT_FOLDER = join(import.meta.dirname, '../../../out/interface');

export const readRecording = (name: string): string[] =>
  readFileSync(join(RECORDING_FOLDER, `${name}.txt`), 'utf8')
    .split('\n')
    .filter(Boolean);

/** Saves the interface of this checkout, from which a release takes the lines for its new names. */
export function saveCurrentInterface(name: string, lines: readonly string[]): void {
  mkdirSync(CURRENT_FOLDER, { recursive: true });
  writeFileSync(join(CURRENT_FOLDER, `${name}.txt`), `${lines.join('\n')}\n`);
}

/** Returns the lines of the recording that `current` lacks. */
export function findMissingLines(name: string, current: readonly string[]): string[] {
  saveCurrentInterface(name, current.toSorted());
  return readRecording(name).filter((line) => !current.includes(line));
}

/** Lists the path of every key in a JSON value, and the type of every value that is neither null nor an object. */
export function listJsonShape(value: unknown, path = '$'): string[] {
  if (value === null) return [path];
  if (Array.isArray(value))
    return [path, `${path}: array`, ...value.flatMap((item) => listJsonShape(item, `${path}[]`))];
  if (typeof value !== 'object') return [path, `${path}: ${typeof value}`];
  return [path, ...Object.entries(value).flatMap(([key, item]) => listJsonShape(item, `${path}.${key}`))];
}
