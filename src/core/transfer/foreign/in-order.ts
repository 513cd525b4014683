/**
 * What a foreign export holds, brought into the one order, with the parents that it leaves out. A million nodes are
 * sorted in slices, so that sessions and views have their turns meanwhile.
 */

import { OPEN_ACL } from '../../model/acl.ts';
import { badExport } from '../format/layout.ts';
import { compareRelative, parentOf } from '../order.ts';
import type { TransferTools } from '../ports.ts';
import type { NodeRecord } from '../record.ts';

/** A node, and the line that it stands in; 0 where that is not known. */
export interface ForeignNode {
  readonly record: NodeRecord;
  readonly line: number;
}

/** Reads one format. What it gives has paths below `/`, in any order. @throws UsageError BadExport with the line and the reason */
export type ReadPieces = (tools: TransferTools) => {
  push(chunk: Uint8Array): readonly ForeignNode[];
  end(): readonly ForeignNode[];
};

/** As many nodes are gone through at once, in a few milliseconds. */
export const SLICE = 10_000;

/** A record as foreign exports have them: persistent, of no known transaction. */
export function foreignRecord(path: string, data: Uint8Array | null, acl: NodeRecord['acl'] = null): NodeRecord {
  return { path, kind: 'persistent', ttlMs: null, data, acl, aclMasked: false, stat: null, changed: false };
}

/** A node that has to be there for others; see NodeRecord.implied. When it is created, it inherits its parent's ACL. */
export function impliedRecord(path: string): NodeRecord {
  return { ...foreignRecord(path, new Uint8Array(0), OPEN_ACL), implied: true };
}

type Breathe = TransferTools['breathe'];
const compare = (a: ForeignNode, b: ForeignNode): number => compareRelative(a.record.path, b.record.path);

/** Takes nodes as they come, and gives them in order. */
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
   * The nodes in order, each behind its parent, the root first.
   *
   * @throws UsageError BadExport when a node is there twice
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

/** What came first stays first among equals, so that the later line is told as the one too many. */
async function mergedPair(a: ForeignNode[], b: ForeignNode[], breathe: Breathe): Promise<ForeignNode[]> {
  const [firstOfB] = b;
  // As nearly all are written.
  if (firstOfB === undefined || compare(a.at(-1) as ForeignNode, firstOfB) < 0) return a.concat(b);
  const out: ForeignNode[] = [];
  for (let taken = 0; out.length < a.length + b.length;) {
    taken = mergeSome(a, b, out, taken);
    await breathe();
  }
  return out;
}

/** A slice of a merge; in a function of its own, since loops that wait are slow ones. @param taken of `a` so far @returns the same afterwards */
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

/** A slice of the nodes, each behind the parents that did not come. @throws UsageError BadExport when a node is there twice */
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

/** Of the nodes above a path those that did not come with the path before it, topmost first. */
function missingParents(path: string, last: string | null): string[] {
  const missing: string[] = [];
  for (let parent = parentOf(path); parent !== null && !isAbove(parent, last); parent = parentOf(parent))
    missing.unshift(parent);
  return missing;
}

/** Whether a node has come when `last`, behind which comes something below the node, has. */
function isAbove(parent: string, last: string | null): boolean {
  if (last === null) return false;
  return parent === '' || last === parent || last.startsWith(`${parent}/`);
}
