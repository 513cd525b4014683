/**
 * Finds the copies of a move whose source another client has deleted since, such as a consumed job of a queue. The
 * move reads both stats of each parent anyway, so it lists a target znode only if the source has lost a child, and the
 * target has one more. A znode that the target had before the move is never taken for a copy.
 */

import { getStatIfReadable } from '../../client/znode-existence.ts';
import { isKeeperError } from '../../model/errors.ts';
import { getRelativeParent, isInRelativeSubtree } from '../../model/relative-path.ts';
import { isEphemeralStat, type Stat } from '../../model/stat.ts';
import type { TransferEnsembleConnection } from '../endpoint.ts';
import { asNodeRecord, isSkippedEntry } from '../source.ts';
import type { ZnodeEntryPair, ZnodePairStream } from '../walk/pairs.ts';

/** The last zxid of each side before the move's first write. */
export interface MoveStart {
  readonly source: bigint;
  readonly target: bigint;
}

export interface OrphanSearch {
  readonly start: MoveStart;
  readonly source: TransferEnsembleConnection;
  readonly target: TransferEnsembleConnection;
  /** The names of the moved children, if their parent is not moved. */
  readonly children: readonly string[] | undefined;
  /** Returns the absolute path of the copy of a source znode. */
  locateCopy(relative: string): string;
}

/** A source znode that may have lost a child since the move began. */
interface ChangedParent {
  readonly path: string;
  readonly copy: Stat;
  /** The paths of its children that still exist. */
  readonly children: Set<string>;
  /** How many of them are known to have a copy. */
  paired: number;
}

export class OrphanedCopyFinder {
  readonly #search: OrphanSearch;
  /** The changed parents whose subtree is being read, topmost first. */
  readonly #open: ChangedParent[] = [];
  /** The changed parents whose copy has more children. */
  readonly #suspects: ChangedParent[] = [];
  /** The source paths that the pass has found missing. */
  readonly #missing: Set<string>;

  constructor(search: OrphanSearch) {
    this.#search = search;
    this.#missing = new Set(search.children);
  }

  /** Takes the pairs of one whole pass, each with the source first. */
  async *observe(batches: ZnodePairStream): ZnodePairStream {
    for await (const batch of batches) {
      for (const pair of batch) this.#visit(pair);
      yield batch;
    }
    this.#closeParents(null);
  }

  /** Returns the relative source paths of the topmost such copies. Call it after the pass. */
  async find(): Promise<string[]> {
    const { target } = this.#search;
    const extras = await target.scheduler.map(this.#suspects, target.signal, (parent) => this.#listExtras(parent));

    const candidates = [...new Set([...this.#missing, ...extras.flat()])];
    const isCopy = await target.scheduler.map(candidates, target.signal, (path) => this.#isCopy(path));
    return candidates.filter((_path, at) => isCopy[at]);
  }

  #visit({ path, a, b }: ZnodeEntryPair): void {
    this.#closeParents(path);
    if (a === null || (isSkippedEntry(a) && a.left === 'vanished')) {
      if (b !== null) this.#missing.add(path);
      return;
    }

    this.#missing.delete(path);
    const parent = this.#open.at(-1);
    if (parent !== undefined && parent.path === getRelativeParent(path)) {
      parent.children.add(path);
      if (b !== null) parent.paired++;
    }

    const source = asNodeRecord(a)?.stat;
    const copy = asNodeRecord(b)?.stat;
    if (source && copy && this.#mayHaveLostChild(source) && copy.pzxid > this.#search.start.target)
      this.#open.push({ path, copy, children: new Set(), paired: 0 });
  }

  #mayHaveLostChild({ pzxid, cversion, numChildren }: Stat): boolean {
    const { start, source } = this.#search;
    const hasOnlyGained = source.capabilities.cversionCountsChildren && cversion === numChildren;
    return pzxid > start.source && !hasOnlyGained;
  }

  /** @param path The position of the pass, or null at its end. */
  #closeParents(path: string | null): void {
    for (let parent; (parent = this.#open.at(-1)) !== undefined;) {
      if (path !== null && isInRelativeSubtree(path, parent.path)) return;
      this.#open.pop();
      if (parent.copy.numChildren > parent.paired) this.#suspects.push(parent);
    }
  }

  async #listExtras({ path, children }: ChangedParent): Promise<string[]> {
    const { target } = this.#search;
    try {
      const { children: names } = await target.read((client) => client.getChildren(this.#search.locateCopy(path)));
      return names.map((name) => (path === '' ? name : `${path}/${name}`)).filter((child) => !children.has(child));
    } catch (error) {
      if (isKeeperError(error, 'NoNode', 'NoAuth')) return [];
      throw error;
    }
  }

  async #isCopy(path: string): Promise<boolean> {
    const { target, start } = this.#search;
    const stat = await target.read((client) => getStatIfReadable(client, this.#search.locateCopy(path)));
    return stat != null && stat.czxid > start.target && !isEphemeralStat(stat) && !isEmptiedParent(stat);
  }
}

/** Its source is usually the container of a lock, which the server deletes by itself. */
const isEmptiedParent = ({ dataLength, numChildren, cversion }: Stat): boolean =>
  dataLength === 0 && numChildren === 0 && cversion > 0;
