/**
 * Sorts the znodes of an export into traversal order, and adds any missing parents. The sort works in slices and yields
 * between them, so that a million znodes do not block sessions or the UI.
 */

import { OPEN_ACL } from '../../model/acl.ts';
import { badExport } from '../format/layout.ts';
import { compareRelative, parentOf } from '../order.ts';
import type { TransferTools } from '../ports.ts';
import type { NodeRecord } from '../record.ts';

/** A parsed znode with its line number, which is 0 if unknown. */
export interface ForeignNode {
  readonly record: NodeRecord;
  readonly line: number;
}

/**
 * Creates a streaming parser for one export format. The parser returns znodes in any order, with paths relative to `/`.
 * For invalid input, it throws UsageError BadExport with the line number and the reason.
 */
export type ReadPieces = (tools: TransferTools) => {
  push(chunk: Uint8Array): readonly ForeignNode[];
  end(): readonly ForeignNode[];
};

/** The number of znodes to process before yielding to the event loop. That takes a few milliseconds. */
export const SLICE = 10_000;

/** Creates a record for a znode from another tool's export. Such a znode is persistent and has no stat. */
export function foreignRecord(path: string, data: Uint8Array | null, acl: NodeRecord['acl'] = null): NodeRecord {
  return { path, kind: 'persistent', ttlMs: null, data, acl, aclMasked: false, stat: null, changed: false };
}

/**
 * Creates a record for a znode that is only needed as a parent (see NodeRecord.implied). When it is created, it
 * inherits its parent's ACL.
 */
export function impliedRecord(path: string): NodeRecord {
  return { ...foreignRecord(path, new Uint8Array(0), OPEN_ACL), implied: true };
}

type Breathe = TransferTools['breathe'];
const compare = (a: ForeignNode, b: ForeignNode): number => compareRelative(a.record.path, b.record.path);

/** Collects znodes in any order, and returns them in traversal order. */
export class ForeignNodes {
  readonly #breathe: Breathe;
  readonly #sorted: ForeignNode[][] = [];
  #run: ForeignNode[] = [];
  count = 0;

  constructor({ breathe }: Pick<TransferTools, 'breathe'>) {
    this.#breathe = breathe;
  }

  add(node: ForeignNode): void {
    this.count++;
    if (this.#run.push(node) >= SLICE) this.#endRun();
  }

  /**
   * Returns the znodes in traversal order, starting with the root.
   *
   * @throws UsageError BadExport if a path appears twice.
   */
  async inOrder(): Promise<NodeRecord[]> {
    this.#endRun();
    const nodes = await merged(this.#sorted, this.#breathe);
    const out: NodeRecord[] = [];
    for (let from = 0; from < nodes.length; from += SLICE) {
      addWithParents(out, nodes, from);
      await this.#breathe();
    }
    return out;
  }

  #endRun(): void {
    if (this.#run.length > 0) this.#sorted.push(this.#run.sort(compare));
    this.#run = [];
  }
}

async function merged(sorted: readonly ForeignNode[][], breathe: Breathe): Promise<readonly ForeignNode[]> {
  let runs = sorted;
  while (runs.length > 1) {
    const next: ForeignNode[][] = [];
    for (let i = 0; i < runs.length; i += 2)
      next.push(await mergedPair(runs[i] as ForeignNode[], runs[i + 1] ?? [], breathe));
    runs = next;
  }
  return runs[0] ?? [];
}

/** The merge is stable, so that a duplicate path is reported at its later line. */
async function mergedPair(a: ForeignNode[], b: ForeignNode[], breathe: Breathe): Promise<ForeignNode[]> {
  const [firstOfB] = b;
  // Fast path: most exports are already sorted.
  if (firstOfB === undefined || compare(a.at(-1) as ForeignNode, firstOfB) < 0) return a.concat(b);
  const out: ForeignNode[] = [];
  for (let taken = 0; out.length < a.length + b.length;) {
    taken = mergeSome(a, b, out, taken);
    await breathe();
  }
  return out;
}

/**
 * Merges one slice. This is a separate synchronous function, because a loop that contains `await` runs slowly.
 *
 * @param taken The number of elements of `a` merged so far.
 * @returns The new value of `taken`.
 */
function mergeSome(a: readonly ForeignNode[], b: readonly ForeignNode[], out: ForeignNode[], taken: number): number {
  let i = taken;
  let j = out.length - taken;
  for (let left = SLICE; left > 0; left--) {
    const x = a[i];
    const y = b[j];
    if (x !== undefined && (y === undefined || compare(x, y) <= 0)) {
      out.push(x);
      i++;
    } else if (y !== undefined) {
      out.push(y);
      j++;
    } else break;
  }
  return i;
}

/**
 * Appends one slice of znodes, each preceded by its missing ancestors.
 *
 * @throws UsageError BadExport if a path appears twice.
 */
function addWithParents(out: NodeRecord[], nodes: readonly ForeignNode[], from: number): void {
  let last = nodes[from - 1]?.record.path ?? null;
  for (let i = from; i < Math.min(nodes.length, from + SLICE); i++) {
    const { record, line } = nodes[i] as ForeignNode;
    if (record.path === last) throw badExport(line, `/${record.path} is there twice`);
    for (const missing of missingParents(record.path, last)) out.push(impliedRecord(missing));
    out.push(record);
    last = record.path;
  }
}

/** Returns the ancestors of `path` that have not been emitted yet, from the top down. `last` is the previous path. */
function missingParents(path: string, last: string | null): string[] {
  const missing: string[] = [];
  for (let parent = parentOf(path); parent !== null && !isAbove(parent, last); parent = parentOf(parent))
    missing.unshift(parent);
  return missing;
}

/**
 * Whether `parent` has already been emitted. In traversal order, that is the case exactly if the previous path `last`
 * is in its subtree.
 */
function isAbove(parent: string, last: string | null): boolean {
  if (last === null) return false;
  return parent === '' || last === parent || last.startsWith(`${parent}/`);
}
