/** Tracks which znodes of an export are outdated, and holds their newer states. All paths are relative to its root. */

import type { NodeRecord } from '../record.ts';
import { getRelativeParent } from '../../model/relative-path.ts';

/** The state that replaces what the walk has read. It is null if the znode does not belong in the export. */
export type ZnodePatch = NodeRecord | null;

/** The estimated memory of an outdated path and of a patch, without the path and the data. */
const OUTDATED_BYTES = 100;
const PATCH_BYTES = 700;
/** The limits of the multiRead that reads the contended znodes. */
const MAX_CONTENDED_PATHS = 1_000;
const MAX_CONTENDED_DATA_BYTES = 1_900_000;
const READ_OP_OVERHEAD_BYTES = 24;

export class ChangeTracker {
  readonly #isExported: (path: string) => boolean;
  readonly #patches = new Map<string, ZnodePatch>();
  /** For each outdated znode, whether its last event was a deletion. */
  #outdated = new Map<string, boolean>();
  /** The data length of each znode that changed again before it could be read. The most recent one is last. */
  readonly #contended = new Map<string, number>();
  #outdatedBytes = 0;
  #patchBytes = 0;

  constructor(isExported: (path: string) => boolean) {
    this.#isExported = isExported;
  }

  get patches(): ReadonlyMap<string, ZnodePatch> {
    return this.#patches;
  }

  get estimatedBytes(): number {
    return this.#outdatedBytes + this.#patchBytes;
  }

  /** A recursive watch sends no event for the parent of a created or deleted znode, although its stat changes. */
  recordChange(path: string, change: 'created' | 'deleted' | 'changed'): void {
    this.#markOutdated(path, change === 'deleted');
    const parent = change === 'changed' ? null : getRelativeParent(path);
    if (parent !== null) this.#markOutdated(parent, false);
  }

  isOutdated(path: string): boolean {
    return this.#outdated.has(path);
  }

  /** Starts a round. Returns the outdated znodes that must be read; a deleted znode needs no read. */
  takeOutdated(): Set<string> {
    const paths = new Set<string>();
    for (const [path, isDeleted] of this.#outdated) {
      if (isDeleted) this.setPatch(path, null);
      else paths.add(path);
    }
    this.#outdated = new Map();
    this.#outdatedBytes = 0;
    return paths;
  }

  setPatch(path: string, patch: ZnodePatch): void {
    const previous = this.#patches.get(path);
    if (previous !== undefined) this.#patchBytes -= estimatePatchBytes(path, previous);
    this.#patchBytes += estimatePatchBytes(path, patch);
    this.#patches.set(path, patch);
  }

  markContended(path: string, dataLength: number): void {
    this.#contended.delete(path);
    this.#contended.set(path, dataLength);
  }

  get contendedBytes(): number {
    return [...this.#contended.values()].reduce((sum, bytes) => sum + bytes, 0);
  }

  /** Returns the most recently contended znodes that fit in one request, and forgets the others. */
  listContended(maxRequestBytes: number, getPathLength: (path: string) => number): string[] {
    const paths: string[] = [];
    let dataBytes = 0;
    let requestBytes = 0;
    for (const [path, dataLength] of [...this.#contended].reverse()) {
      dataBytes += dataLength;
      requestBytes += getPathLength(path) * 3 + READ_OP_OVERHEAD_BYTES;
      const fits =
        paths.length < MAX_CONTENDED_PATHS && dataBytes <= MAX_CONTENDED_DATA_BYTES && requestBytes <= maxRequestBytes;
      if (fits || paths.length === 0) paths.push(path);
      else this.#contended.delete(path);
    }
    return paths;
  }

  clear(): void {
    for (const map of [this.#patches, this.#outdated, this.#contended]) map.clear();
  }

  #markOutdated(path: string, isDeleted: boolean): void {
    if (!this.#isExported(path)) return;
    if (!this.#outdated.has(path)) this.#outdatedBytes += OUTDATED_BYTES + path.length;
    this.#outdated.set(path, isDeleted);
  }
}

const estimatePatchBytes = (path: string, patch: ZnodePatch): number =>
  path.length + (patch === null ? OUTDATED_BYTES : PATCH_BYTES + (patch.data?.length ?? 0));
