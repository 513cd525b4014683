/**
 * Recognizes naming services: tables that map names to addresses, and id generators built on sequential znodes. No
 * library defines a convention for these.
 */

import { decodeUtf8 } from '../base/text.ts';
import { isLasting, placeOf } from './line.ts';
import { readName } from './names.ts';
import { NOBODY, type Folder, type Recipe, type RecipeNode } from './node.ts';
import { inOrder } from './order.ts';

/** The names that are commonly used for the parent znode of a name table. */
export const NAME_TABLE_FOLDERS = ['dns', 'DNS', 'ddns', 'DDNS', 'names', 'naming'] as const;
export const SEQUENCE_FOLDERS = ['ids', 'sequence', 'sequences'] as const;

const BELOW_NAMING = new RegExp(`/(?:${[...NAME_TABLE_FOLDERS, ...SEQUENCE_FOLDERS].join('|')})/`);
/** Matches only at the top level, because Kafka's `brokers/ids` is not an id generator. */
const OF_SEQUENCES = new RegExp(`^/(?:${SEQUENCE_FOLDERS.join('|')})(?:/|$)`);
const ADDRESSES_BYTES_MAX = 4_096;
/** A host name must have a port, because it could otherwise be any word. */
const ADDRESS =
  /^(?:(?:\d{1,3}(?:\.\d{1,3}){3}|\[[\da-f:.]+\])(?::\d{1,5})?|[a-z][\w.-]*:\d{1,5}|(?:[\da-f]{1,4}:){7}[\da-f]{1,4}|(?=.*::)[\da-f:]{3,39})$/i;

/** Whether an ancestor of the path has a name that is typical of a name table or an id generator. */
export const isBelowNaming = (path: string): boolean => BELOW_NAMING.test(path);

/**
 * Parses a value as addresses separated by commas, semicolons or whitespace. Returns null if it contains anything else.
 */
export function readAddresses(value: Uint8Array | null | undefined): string[] | null {
  if (value == null || value.length > ADDRESSES_BYTES_MAX) return null;
  const words = decodeUtf8(value)
    .split(/[\s,;]+/)
    .filter((word) => word !== '');
  return words.length > 0 && words.every((word) => ADDRESS.test(word)) ? words : null;
}

/** Whether at least one stat was read, and all stats that were read belong to persistent znodes without children. */
const areLastingLeaves = (nodes: readonly RecipeNode[]): boolean =>
  nodes.some(isLasting) &&
  nodes.every(({ stat }) => stat === undefined || (stat.ephemeralOwner === 0n && stat.numChildren === 0));

/** Recognizes a name table: persistent children whose values are addresses. The entries are sorted by name. */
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
 * Recognizes an id generator: persistent sequential children that match no library, listed newest first. If the path
 * contains `queue`, the result is a queue instead. Many clients delete the znode once they have its number, so an empty
 * parent is recognized by its path and its cversion.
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
