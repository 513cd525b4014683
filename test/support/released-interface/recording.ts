/**
 * Compares this checkout with a recording of the released interface in test/vectors/interface.
 * The interface may gain facts, but it must not lose any.
 */

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

const DIRECTORY = join(import.meta.dirname, '../../vectors/interface/30fd990d');

/** Returns the released facts that are no longer true. test/vectors/README.md explains how to record. */
export function findMissingFacts(name: string, facts: readonly string[]): string[] {
  const file = join(DIRECTORY, `${name}.txt`);
  const current = new Set(facts);
  if (process.env['ZOOSCOPE_RECORD_INTERFACE'] === '1') {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, `${[...current].join('\n')}\n`);
  }
  const released = readFileSync(file, 'utf8').trimEnd().split('\n');
  return released.filter((fact) => !current.has(fact));
}

/** Lists every key of a JSON value as a path, and each value's type unless it is null. */
export function listJsonFacts(value: unknown, path = '$'): string[] {
  if (value === null) return [path];
  if (Array.isArray(value)) {
    return [path, `${path}: array`, ...value.flatMap((item) => listJsonFacts(item, `${path}[]`))];
  }
  if (typeof value !== 'object') return [path, `${path}: ${typeof value}`];
  return [path, ...Object.entries(value).flatMap(([key, item]) => listJsonFacts(item, `${path}.${key}`))];
}
