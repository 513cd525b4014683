/** Recognizes the recipes that queue sequential znodes: locks, read-write locks and elections. */

import type { Confidence } from '../model/confidence.ts';
import { isDistinctiveName, readName, type NameRow } from './names.ts';
import type { Folder, Place, Recipe, RecipeNode } from './node.ts';
import { inOrder } from './order.ts';
import { claimsLead, whoOf } from './who.ts';

interface InLine extends RecipeNode {
  readonly row: NameRow | null;
  readonly sequence: number;
}

const IN_LINE = new Set(['exclusive', 'candidate', 'read', 'write']);
/** Words in the paths of elections and of locks. They do not match `select`, `block` or `clock`. */
const ELECTION = /(?<!(?:^|[^a-z])s)elect|leader|master|latch/i;
const LOCK = /(?<!(?:^|[^a-z])[bc])lock|mutex|semaphore/i;

/** Whether a path contains a word such as `lock` or `election`. */
export const suggestsLock = (path: string): boolean => LOCK.test(path) || ELECTION.test(path);

/** Whether a znode is known to belong to a session. */
export const isEphemeral = ({ stat }: RecipeNode): boolean => stat !== undefined && stat.ephemeralOwner !== 0n;

/** A recipe is confirmed by a name that only a library uses, or by a conventional name on an ephemeral znode. */
export const rateParticipants = (nodes: readonly RecipeNode[]): Confidence =>
  nodes.some((node) => isEphemeral(node) || isDistinctiveName(node.name)) ? 'confirmed' : 'inferred';

export const placeOf = ({ name, stat, value }: RecipeNode, above = '', mode: Place['mode'] = null): Place => ({
  node: `${above}/${name}`,
  mode,
  stat: stat ?? null,
  who: whoOf(value),
  claimsLead: claimsLead(value),
});

/** Whether a znode is known not to be ephemeral. Returns false if its stat was not read. */
export const isLasting = ({ stat }: RecipeNode | Place): boolean => stat != null && stat.ephemeralOwner === 0n;

/** @param limit The maximum number of concurrent holders, or null if it is unknown. */
export function recogniseLine(folder: Folder, limit: number | null): Recipe | null {
  const read = folder.children.flatMap((node): InLine[] => {
    const reading = readName(node.name);
    if (reading === null || reading.sequence === null || (reading.row !== null && !IN_LINE.has(reading.row.role)))
      return [];
    return [{ ...node, row: reading.row, sequence: reading.sequence }];
  });
  const named = read.filter(({ row }) => row !== null);
  const confidence = rateParticipants(named);
  if (confidence !== 'confirmed' && !resemblesLine(folder, read, named)) return null;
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
    // A client may be configured to respect another library's znodes, so the holders are uncertain then.
    confidence: tongues.length > 1 ? 'inferred' : confidence,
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

/**
 * Returns the first `limit` contenders. If the first contender is a reader, returns all readers before the first
 * writer.
 */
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

/** Sequential ephemeral znodes alone do not make a lock, because registries use them too. The path must suggest one. */
function resemblesLine({ path, children }: Folder, sequential: readonly InLine[], named: readonly InLine[]): boolean {
  if (named.length === 0) return sequential.length > 0 && sequential.length === children.length && suggestsLock(path);
  return !named.some(isLasting) || named.some(({ row }) => row?.role === 'exclusive') || suggestsLock(path);
}
