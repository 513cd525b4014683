/** Nodes that stand in a line: locks, locks that readers share, elections. */

import { readName, type NameRow } from './names.ts';
import type { Folder, Place, Recipe, RecipeNode } from './node.ts';
import { inOrder } from './order.ts';
import { claimsLead, whoOf } from './who.ts';

interface InLine extends RecipeNode {
  readonly row: NameRow | null;
  readonly sequence: number;
}

const IN_LINE = new Set(['exclusive', 'candidate', 'read', 'write']);
/** Names that people give to folders of elections, and to those of locks. */
const ELECTION = /elect|leader|master|latch/i;
const LOCK = /lock|mutex|semaphore/i;

export const placeOf = ({ name, stat, value }: RecipeNode, above = '', mode: Place['mode'] = null): Place => ({
  node: `${above}/${name}`,
  mode,
  stat: stat ?? null,
  who: whoOf(value),
  claimsLead: claimsLead(value),
});

/** Whether a node is known to belong to no session. */
export const isLasting = ({ stat }: RecipeNode | Place): boolean => stat != null && stat.ephemeralOwner === 0n;

/** @param limit how many may hold it at once; null where that is not known */
export function recogniseLine(folder: Folder, limit: number | null): Recipe | null {
  const read = folder.children.flatMap((node): InLine[] => {
    const reading = readName(node.name);
    if (reading === null || reading.sequence === null || (reading.row !== null && !IN_LINE.has(reading.row.role)))
      return [];
    return [{ ...node, row: reading.row, sequence: reading.sequence }];
  });
  const named = read.filter(({ row }) => row !== null);
  if (named.length === 0 && !isUnnamedLine(folder, read)) return null;
  const line = inOrder(named.length === 0 ? read : named);
  const tongues = [...new Set(line.map(({ row }) => row?.tongue ?? ''))];
  const heads = new Set(
    tongues.flatMap((tongue) =>
      headsOf(
        line.filter(({ row }) => (row?.tongue ?? '') === tongue),
        limit ?? 1,
      ),
    ),
  );
  const shared = line.some(({ row }) => row?.role === 'read' || row?.role === 'write');
  const place = (node: InLine): Place =>
    placeOf(node, '', shared ? (node.row?.role === 'read' ? 'read' : 'write') : null);
  const makers = [...new Set(line.flatMap(({ row }) => row?.madeBy ?? []))];
  return {
    kind: kindOf(folder, line, shared, limit),
    madeBy: makers.length === 0 ? null : makers.join(', '),
    holders: line.filter((node) => heads.has(node)).map(place),
    waiting: line.filter((node) => !heads.has(node)).map(place),
    limit: shared ? null : (limit ?? 1),
    rivals: tongues.length > 1,
    ephemeral: true,
    untilMs: null,
    wants: [],
  };
}

/** The first has it; of readers, all before the first who writes. */
function headsOf(line: readonly InLine[], limit: number): readonly InLine[] {
  if (line[0]?.row?.role !== 'read') return line.slice(0, limit);
  const writer = line.findIndex(({ row }) => row?.role !== 'read');
  return writer === -1 ? line : line.slice(0, writer);
}

function kindOf({ path }: Folder, line: readonly InLine[], shared: boolean, limit: number | null): Recipe['kind'] {
  if (shared) return 'readWriteLock';
  if (line.every(({ row }) => row?.role === 'candidate')) return 'election';
  if (limit !== null && limit > 1) return 'semaphore';
  return ELECTION.test(path) && !LOCK.test(path.slice(path.lastIndexOf('/'))) ? 'election' : 'lock';
}

/** Names of no library: what belongs to sessions stands in a line; else the folder's own name has to say it. */
function isUnnamedLine({ path, children }: Folder, read: readonly InLine[]): boolean {
  if (read.length === 0 || read.length < children.length) return false;
  return LOCK.test(path) || ELECTION.test(path) || !read.some(isLasting);
}
