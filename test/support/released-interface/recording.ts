/**
 * Compares the public interface of this checkout with the recordings of the releases in test/vectors/interface.
 * Commands, flags and exports may be added, but none may be removed.
 */

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

const DIRECTORY = join(import.meta.dirname, '../../vectors/interface');

/** The recorded releases, oldest first. Each recording has only the entries that the earlier ones lack. */
const RELEASES = ['30fd990d', '8cececce', 'bce83a69', '71799958', 'b38d5c57', '31b51295', 'c20a31a3', '6bc0b530'];

const getRecordingFile = (release: string, name: string): string => join(DIRECTORY, release, `${name}.txt`);

const readEntries = (releases: readonly string[], name: string): string[] =>
  releases.flatMap((release) => readFileSync(getRecordingFile(release, name), 'utf8').split('\n').filter(Boolean));

/**
 * Checks backward compatibility. It compares `entries` with the recorded public interface of the releases, and returns
 * the recorded entries that are now missing. test/vectors/README.md explains how to make a recording.
 */
export function findReleasedApiEntriesNowMissing(name: string, entries: readonly string[]): string[] {
  const current = new Set(entries);
  const recordedRelease = process.env['ZOOSCOPE_RECORD_INTERFACE'];
  if (recordedRelease === undefined) return readEntries(RELEASES, name).filter((entry) => !current.has(entry));

  if (!RELEASES.includes(recordedRelease)) throw new Error(`Add ${recordedRelease} to RELEASES before you record it.`);
  const earlier = new Set(readEntries(RELEASES.slice(0, RELEASES.indexOf(recordedRelease)), name));
  const file = getRecordingFile(recordedRelease, name);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, [...current].flatMap((entry) => (earlier.has(entry) ? [] : `${entry}\n`)).join(''));
  return [...earlier].filter((entry) => !current.has(entry));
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
