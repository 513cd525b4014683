/** Folders that give names: tables from names to addresses, and numbers handed out by sequential nodes. No library has a rule for them. */

import { decodeUtf8 } from '../base/text.ts';
import { isLasting, placeOf } from './line.ts';
import { readName } from './names.ts';
import { NOBODY, type Folder, type Recipe, type RecipeNode } from './node.ts';
import { inOrder } from './order.ts';

/** What people call such folders. */
export const NAME_TABLE_FOLDERS = ['dns', 'DNS', 'ddns', 'DDNS', 'names', 'naming'] as const;
export const SEQUENCE_FOLDERS = ['ids', 'sequence', 'sequences'] as const;

const BELOW_NAMING = new RegExp(`/(?:${[...NAME_TABLE_FOLDERS, ...SEQUENCE_FOLDERS].join('|')})/`);
/** At the root alone: Kafka's `brokers/ids` is none. */
const OF_SEQUENCES = new RegExp(`^/(?:${SEQUENCE_FOLDERS.join('|')})(?:/|$)`);
const ADDRESSES_BYTES_MAX = 4_096;
/** A host's name needs a port, to be told from any other word. */
const ADDRESS =
  /^(?:(?:\d{1,3}(?:\.\d{1,3}){3}|\[[\da-f:.]+\])(?::\d{1,5})?|[a-z][\w.-]*:\d{1,5}|(?:[\da-f]{1,4}:){7}[\da-f]{1,4}|(?=.*::)[\da-f:]{3,39})$/i;

/** Whether a node stands below a folder of such a name. */
export const isBelowNaming = (path: string): boolean => BELOW_NAMING.test(path);

/** The addresses of a value, apart by commas, semicolons or white space; null where it has anything else. */
export function readAddresses(value: Uint8Array | null | undefined): string[] | null {
  if (value == null || value.length > ADDRESSES_BYTES_MAX) return null;
  const words = decodeUtf8(value)
    .split(/[\s,;]+/)
    .filter((word) => word !== '');
  return words.length > 0 && words.every((word) => ADDRESS.test(word)) ? words : null;
}

/** As far as they were read, and one was. */
const areLastingLeaves = (nodes: readonly RecipeNode[]): boolean =>
  nodes.some(isLasting) &&
  nodes.every(({ stat }) => stat === undefined || (stat.ephemeralOwner === 0n && stat.numChildren === 0));

/** Persistent nodes whose values are addresses, by their names. */
export function recogniseNameTable({ children }: Folder): Recipe | null {
  const filled = children.filter(({ value }) => value != null && value.length > 0);
  if (filled.length === 0 || !areLastingLeaves(children) || filled.some(({ value }) => readAddresses(value) === null))
    return null;
  return {
    ...NOBODY,
    kind: 'nameTable',
    ephemeral: false,
    holders: children.toSorted((a, b) => (a.name < b.name ? -1 : 1)).map((node) => placeOf(node)),
  };
}

/**
 * Persistent sequential nodes of no library, the newest first; a queue where the folder is called so. Many delete a node
 * once they have its number: then the folder's place and its counter tell.
 */
export function recogniseSequence({ path, stat, children }: Folder): Recipe | null {
  const base = { ...NOBODY, kind: 'sequence', ephemeral: false } as const;
  if (children.length === 0) return OF_SEQUENCES.test(path) && (stat?.cversion ?? 0) !== 0 ? base : null;
  if (!areLastingLeaves(children)) return null;
  const numbered = children.flatMap((node) => {
    const reading = readName(node.name);
    return reading?.sequence == null || reading.row !== null ? [] : [{ ...node, sequence: reading.sequence }];
  });
  if (numbered.length < children.length) return null;
  const places = inOrder(numbered).map((node) => placeOf(node));
  return /queue/i.test(path) ? { ...base, kind: 'queue', waiting: places } : { ...base, holders: places.reverse() };
}
