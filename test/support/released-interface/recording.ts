/**
 * Compares the public interface of this checkout with a recording of the released one in test/vectors/interface.
 * Commands, flags and exports may be added, but none may be removed.
 */

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

const DIRECTORY = join(import.meta.dirname, '../../vectors/interface/30fd990d');

/**
 * Checks backward compatibility. It compares `entries` with the recorded public interface of the released version, and
 * returns the recorded entries that are now missing. test/vectors/README.md explains how to make the recording.
 */
export function findReleasedApiEntriesNowMissing(name: string, entries: readonly string[]): string[] {
  const file = join(DIRECTORY, `${name}.txt`);
  const current = new Set(entries);
  if (process.env['ZOOSCOPE_RECORD_INTERFACE'] === '1') {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, `${[...current].join('\n')}\n`);
  }
  const released = readFileSync(file, 'utf8').trimEnd().split('\n');
  return released.filter((entry) => !current.has(entry));
}

/**
 * Describes the shape of a JSON value. It lists the path of every key, and the type of every value that is not null.
 */
export function listJsonShapeEntries(value: unknown, path = '$'): string[] {
  if (value === null) return [path];
  if (Array.isArray(value)) {
    return [path, `${path}: array`, ...value.flatMap((item) => listJsonShapeEntries(item, `${path}[]`))];
  }
  if (typeof value !== 'object') return [path, `${path}: ${typeof value}`];
  return [path, ...Object.entries(value).flatMap(([key, item]) => listJsonShapeEntries(item, `${path}.${key}`))];
}
