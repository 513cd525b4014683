/** Every key of zoo.cfg and every property that this server or Apache's knows, in the order of docs/server-configuration.md. */

import { InvariantError } from '../../../core/base/invariant.ts';
import { ADMINISTRATION } from './admin-keys.ts';
import { LIMITS, PLACES } from './client-keys.ts';
import { LOG, NODES } from './data-keys.ts';
import { ENSEMBLES, MEMBERS } from './ensemble-keys.ts';
import type { KeyRow } from './key-row.ts';
import { BETWEEN_MEMBERS } from './member-security-keys.ts';
import { IDENTITIES, TLS } from './security-keys.ts';

/** One for each table of the page. */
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

/** Whether a property of this name, without its `zookeeper.`, means something to somebody. */
export function isPropertyKey(key: string): boolean {
  const row = ROWS.get(key);
  return row !== undefined && (row.named === undefined || row.named === 'both');
}

/** The row of a key that there is. */
export function keyRow(key: string): KeyRow {
  const row = ROWS.get(key);
  if (row === undefined) throw new InvariantError(`${key} has no row among the keys of the configuration`);
  return row;
}
