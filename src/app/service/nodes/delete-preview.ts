/**
 * What a deletion would take: a walk of the subtree, breadth first, one getChildren2 for each node (which brings its
 * stat along, and no data). Bounded in requests under way and in nodes.
 */

import { isAnswer } from '../../../core/model/errors.ts';
import type { CancelSignal } from '../../../core/base/signal.ts';
import { findStat, isRefused } from '../../../core/client/presence.ts';
import { isMasked } from '../../../core/model/acl.ts';
import type { Stat } from '../../../core/model/stat.ts';
import { joinPath } from '../../../core/model/zpath.ts';
import type { OpenConnection } from '../connections/open-connection.ts';
import { createCancel, throwIfCancelled } from '../../../core/tasks/cancel.ts';

/** Requests of a walk under way at once. */
const WALK_AT_ONCE_MAX = 32;
/** However many a view asks for. */
const NODES_MAX = 500_000;

export interface PlannedNode {
  readonly path: string;
  /** -1 for a node that does not show it: it goes whatever was done to it since. */
  readonly version: number;
  /** Null where it is not shown either. */
  readonly czxid: bigint | null;
  readonly ephemeral: boolean;
  readonly dataLength: number;
  /** Present if a walk saw the znode's stat. */
  readonly aversion?: number;
  readonly numChildren?: number;
  /** True if the user was promised an undo: the znode is deleted only after History has recorded it. */
  readonly mustRecord?: boolean;
  /** The session sees masked digest hashes in the ACL. Only `checkAcls` sets this. */
  readonly aclMasked?: boolean;
}

export interface WalkOptions {
  /** False visits only the given znodes, without their descendants. */
  readonly descend?: boolean;
  /** Also reads each ACL, to find those that History cannot record. */
  readonly checkAcls?: boolean;
}

export interface Walk {
  /** Parents before children. Without those of `closed`. */
  readonly planned: readonly PlannedNode[];
  /** Nodes that were found, readable or not. */
  readonly found: number;
  readonly unreadable: readonly string[];
  /** Those of the unreadable that have children: nobody who cannot list these can delete them. */
  readonly closed: readonly string[];
  /** There are more nodes than the limit: the plan is not whole. */
  readonly truncated: boolean;
}

/**
 * Walks one subtree, or several that stand side by side.
 *
 * @param tops the topmost node of each
 * @param limit most nodes, the topmost included
 * @param onProgress told how many nodes have been looked at, of how many that are known
 * @throws KeeperError NoNode when the only topmost node is not there; CancelledError; weather
 */
export async function walkSubtree(
  connection: Pick<OpenConnection, 'client'>,
  tops: readonly string[],
  limit: number,
  signal: CancelSignal,
  onProgress: (done: number, found: number) => void,
  options: WalkOptions = {},
): Promise<Walk> {
  const walker = new Walker(connection, Math.min(limit, NODES_MAX), signal, onProgress, options);
  return walker.run(tops);
}

interface Looked {
  readonly stat: Stat | null;
  readonly children: readonly string[];
  readonly readable: boolean;
  readonly aclMasked?: boolean;
}

class Walker {
  readonly #connection: Pick<OpenConnection, 'client'>;
  readonly #limit: number;
  readonly #signal: CancelSignal;
  readonly #onProgress: (done: number, found: number) => void;
  readonly #options: WalkOptions;
  readonly #planned: PlannedNode[] = [];
  readonly #unreadable: string[] = [];
  readonly #closed: string[] = [];
  #found = 0;
  #done = 0;
  #truncated = false;

  constructor(
    connection: Pick<OpenConnection, 'client'>,
    limit: number,
    signal: CancelSignal,
    onProgress: (done: number, found: number) => void,
    options: WalkOptions,
  ) {
    this.#options = options;
    this.#connection = connection;
    this.#limit = limit;
    this.#signal = signal;
    this.#onProgress = onProgress;
  }

  async run(tops: readonly string[]): Promise<Walk> {
    const [only = ''] = tops.length === 1 ? tops : [];
    this.#found = tops.length;
    this.#truncated = tops.length > this.#limit;
    // Level by level keeps parents before children without sorting.
    for (let level = [...tops]; level.length > 0 && !this.#truncated;) level = await this.#walkLevel(level, only);
    return {
      planned: this.#planned,
      found: this.#found,
      unreadable: this.#unreadable,
      closed: this.#closed,
      truncated: this.#truncated,
    };
  }

  async #walkLevel(level: readonly string[], top: string): Promise<string[]> {
    const below: string[] = [];
    let next = 0;
    const source = createCancel(this.#signal);
    const worker = async (): Promise<void> => {
      while (next < level.length && !this.#truncated) {
        throwIfCancelled(source.signal);
        const path = level[next++] as string;
        this.#take(path, await this.#look(path, path === top, source.signal), below);
      }
    };
    try {
      await Promise.all(Array.from({ length: Math.min(WALK_AT_ONCE_MAX, level.length) }, worker));
    } finally {
      source.cancel();
      source.release();
    }
    return below;
  }

  #take(path: string, looked: Looked | null, below: string[]): void {
    this.#done++;
    // Gone since its parent was listed: nothing to delete.
    if (looked === null) {
      this.#found--;
    } else {
      const { stat, readable, aclMasked = false } = looked;
      const children = this.#options.descend === false ? [] : looked.children;
      if (!readable) this.#unreadable.push(path);
      if (!readable && stat !== null && stat.numChildren > 0) this.#closed.push(path);
      else this.#planned.push(stat === null ? unseen(path) : { ...seen(path, stat), mustRecord: readable, aclMasked });
      this.#found += children.length;
      if (this.#found > this.#limit) this.#truncated = true;
      else for (const name of children) below.push(joinPath(path, name));
    }
    this.#onProgress(this.#done, this.#found);
  }

  /** @returns null when there is no such node, and it is not the topmost */
  async #look(path: string, isTop: boolean, signal: CancelSignal): Promise<Looked | null> {
    try {
      const { children, stat } = await this.#connection.client.getChildren(path, { signal });
      const acl = this.#options.checkAcls === true ? (await this.#connection.client.getACL(path, { signal })).acl : [];
      return { stat, children, readable: true, aclMasked: isMasked(acl) };
    } catch (error) {
      if (isAnswer(error, 'NoNode') && !isTop) return null;
      if (!isRefused(error)) throw error;
    }
    return this.#lookFromOutside(path, signal);
  }

  /** A deletion needs a right on the parent alone: a node that shows nothing of itself can go all the same. */
  async #lookFromOutside(path: string, signal: CancelSignal): Promise<Looked | null> {
    try {
      const { stat } = await findStat(this.#connection.client, path, { signal });
      return stat === null ? null : { stat, children: [], readable: false };
    } catch (error) {
      if (isRefused(error)) return { stat: null, children: [], readable: false };
      throw error;
    }
  }
}

function seen(path: string, { version, aversion, czxid, ephemeralOwner, dataLength, numChildren }: Stat): PlannedNode {
  return { path, version, aversion, czxid, ephemeral: ephemeralOwner !== 0n, dataLength, numChildren };
}

const unseen = (path: string): PlannedNode => ({ path, version: -1, czxid: null, ephemeral: false, dataLength: 0 });
