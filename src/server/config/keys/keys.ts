/** Lists every zoo.cfg key and system property that this server or Apache's server knows, in documentation order. */

import { InvariantError } from '../../../core/base/invariant.ts';
import { ADMINISTRATION } from './admin-keys.ts';
import { LIMITS, PLACES } from './client-keys.ts';
import { LOG, NODES } from './data-keys.ts';
import { ENSEMBLES, MEMBERS } from './ensemble-keys.ts';
import type { KeyRow } from './key-row.ts';
import { BETWEEN_MEMBERS } from './member-security-keys.ts';
import { IDENTITIES, TLS } from './security-keys.ts';

/** Each group corresponds to one table in the configuration reference. */
export const KEY_TABLES: readonly (readonly KeyRow[])[] = [
  PLACES,
  LIMITS,
  LOG,
  NODES,
  IDENTITIES,
  TLS,
  ADMINISTRATION,
  ENSEMBLES,
  MEMBERS,
  BETWEEN_MEMBERS,
];

const ROWS: ReadonlyMap<string, KeyRow> = new Map(KEY_TABLES.flat().map((row) => [row.key, row]));

/** Returns whether the name, given without its `zookeeper.` prefix, is a known system property. */
export function isPropertyKey(key: string): boolean {
  const row = ROWS.get(key);
  return row !== undefined && (row.named === undefined || row.named === 'both');
}

/**
 * Returns the definition of a known key.
 *
 * @throws InvariantError if the key is unknown.
 */
export function keyRow(key: string): KeyRow {
  const row = ROWS.get(key);
  if (row === undefined) throw new InvariantError(`${key} has no row among the keys of the configuration`);
  return row;
}
