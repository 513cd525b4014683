/**
 * Scans a subtree breadth first to find what a deletion would remove. It reads no data, and most znodes cost one
 * request. Both the requests in flight and the number of znodes are limited.
 */

import { isKeeperError } from '#core/model/errors.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { getStatWithAclFallback, isNoAuthError } from '#core/client/znode-existence.ts';
import { equalAcls, hasMaskedDigest, type Acl } from '#core/model/acl.ts';
import { isEphemeralStat, type Stat } from '#core/model/stat.ts';
import { joinPath } from '#core/model/znode-path.ts';
import type { ActiveEnsembleConnection } from '../../connections/service/open-connection.ts';
import type { NodeToDelete } from '../../writes/service/change.ts';
import { createCancelSource, throwIfCancelled } from '#core/tasks/cancel.ts';

const MAX_CONCURRENCY = 32;
/** The hard limit on scanned znodes, regardless of the limit that the UI requests. */
const MAX_NODES = 500_000;
/** The number of distinct ACLs that the scan remembers as readable. */
const MAX_READABLE_ACLS = 64;

export interface DeleteScanOptions {
  /** If false, only the given znodes are visited, not their descendants. */
  readonly descend?: boolean;
  /** If true, the scan also reads each ACL, to find the ACLs that cannot be saved in the undo journal. */
  readonly checkAcls?: boolean;
}

export interface DeleteScanResult {
  /**
   * The znodes that can be deleted, with parents before their children. Unreadable znodes that have children are listed
   * in `closed` instead.
   */
  readonly planned: readonly NodeToDelete[];
  /** The number of znodes found, including unreadable ones. */
  readonly found: number;
  readonly unreadable: readonly string[];
  /** The unreadable znodes that have children. They cannot be deleted, because their children cannot be listed. */
  readonly closed: readonly string[];
  /** Whether the scan stopped at the limit, so that the result is incomplete. */
  readonly truncated: boolean;
}

/**
 * Scans one subtree, or several sibling subtrees.
 *
 * @param roots The root of each subtree.
 * @param limit The maximum number of znodes, including the roots.
 * @param onProgress Receives the number of znodes inspected and the number found so far.
 * @throws KeeperError NoNode if there is a single root and it does not exist, CancelledError, or a transient error.
 */
export async function scanForDeletion(
  connection: Pick<ActiveEnsembleConnection, 'client'>,
  roots: readonly string[],
  limit: number,
  signal: CancelSignal,
  onProgress: (done: number, found: number) => void,
  options: DeleteScanOptions = {},
): Promise<DeleteScanResult> {
  const scanner = new DeleteScanner(connection, Math.min(limit, MAX_NODES), signal, onProgress, options);
  return scanner.run(roots);
}

interface NodeInspection {
  readonly stat: Stat | null;
  readonly children: readonly string[];
  readonly readable: boolean;
  readonly aclMasked?: boolean;
  readonly acl?: readonly Acl[] | undefined;
}

class DeleteScanner {
  readonly #connection: Pick<ActiveEnsembleConnection, 'client'>;
  readonly #limit: number;
  readonly #signal: CancelSignal;
  readonly #onProgress: (done: number, found: number) => void;
  readonly #options: DeleteScanOptions;
  readonly #planned: NodeToDelete[] = [];
  readonly #unreadable: string[] = [];
  readonly #closed: string[] = [];
  readonly #readableAcls: (readonly Acl[])[] = [];
  #found = 0;
  #done = 0;
  #truncated = false;

  constructor(
    connection: Pick<ActiveEnsembleConnection, 'client'>,
    limit: number,
    signal: CancelSignal,
    onProgress: (done: number, found: number) => void,
    options: DeleteScanOptions,
  ) {
    this.#options = options;
    this.#connection = connection;
    this.#limit = limit;
    this.#signal = signal;
    this.#onProgress = onProgress;
  }

  async run(roots: readonly string[]): Promise<DeleteScanResult> {
    const [only = ''] = roots.length === 1 ? roots : [];
    this.#found = roots.length;
    this.#truncated = roots.length > this.#limit;
    // Scanning level by level keeps parents before children without sorting.
    for (let level = [...roots]; level.length > 0 && !this.#truncated;) level = await this.#scanLevel(level, only);
    return {
      planned: this.#planned,
      found: this.#found,
      unreadable: this.#unreadable,
      closed: this.#closed,
      truncated: this.#truncated,
    };
  }

  async #scanLevel(level: readonly string[], root: string): Promise<string[]> {
    const below: string[] = [];
    let next = 0;
    const source = createCancelSource(this.#signal);
    const worker = async (): Promise<void> => {
      while (next < level.length && !this.#truncated) {
        throwIfCancelled(source.signal);
        const path = level[next++] as string;
        this.#addResult(path, await this.#inspect(path, path === root, source.signal), below);
      }
    };
    try {
      await Promise.all(Array.from({ length: Math.min(MAX_CONCURRENCY, level.length) }, worker));
    } finally {
      source.cancel();
      source.release();
    }
    return below;
  }

  #addResult(path: string, inspection: NodeInspection | null, below: string[]): void {
    this.#done++;
    // The znode was deleted after its parent was listed.
    if (inspection === null) {
      this.#found--;
    } else {
      const { stat, readable } = inspection;
      const children = this.#options.descend === false ? [] : inspection.children;
      if (!readable) this.#unreadable.push(path);
      if (!readable && stat !== null && stat.numChildren > 0) this.#closed.push(path);
      else this.#planned.push(stat === null ? toUnreadableNode(path) : toNodeToDelete(path, stat, inspection));
      this.#found += children.length;
      if (this.#found > this.#limit) this.#truncated = true;
      else for (const name of children) below.push(joinPath(path, name));
    }
    this.#onProgress(this.#done, this.#found);
  }

  /** Reads a znode's stat and children. Returns null if it does not exist, except that a missing root throws NoNode. */
  async #inspect(path: string, isRoot: boolean, signal: CancelSignal): Promise<NodeInspection | null> {
    try {
      if (this.#options.checkAcls === true) return await this.#inspectWithAcl(path, signal);
      const { children, stat } = await this.#connection.client.getChildren(path, { signal });
      return { stat, children, readable: true };
    } catch (error) {
      if (isKeeperError(error, 'NoNode') && !isRoot) return null;
      if (!isNoAuthError(error)) throw error;
    }
    return this.#inspectUnreadable(path, signal);
  }

  /**
   * getACL also succeeds without READ permission, so only getChildren proves that a znode is readable. A leaf needs no
   * such proof if a readable znode had the same ACL.
   */
  async #inspectWithAcl(path: string, signal: CancelSignal): Promise<NodeInspection> {
    const { client } = this.#connection;
    const first = await client.getACL(path, { signal });
    const findKnownAcl = () => this.#readableAcls.find((acl) => equalAcls(acl, first.acl));
    const known = findKnownAcl();
    const { stat, children } =
      known !== undefined && first.stat.numChildren === 0
        ? { stat: first.stat, children: [] }
        : await client.getChildren(path, { signal });
    const isAclCurrent = stat.czxid === first.stat.czxid && stat.aversion === first.stat.aversion;
    if (isAclCurrent && (known ?? findKnownAcl()) === undefined && this.#readableAcls.length < MAX_READABLE_ACLS)
      this.#readableAcls.push(first.acl);
    const aclMasked = hasMaskedDigest(first.acl);
    const acl = isAclCurrent ? (known ?? first.acl) : undefined;
    return { stat, children, readable: true, aclMasked, acl };
  }

  /**
   * Inspects a znode for which the session has no READ permission. Such a znode can still be deleted, because deletion
   * needs only a permission on the parent.
   */
  async #inspectUnreadable(path: string, signal: CancelSignal): Promise<NodeInspection | null> {
    try {
      const { stat } = await getStatWithAclFallback(this.#connection.client, path, { signal });
      return stat === null ? null : { stat, children: [], readable: false };
    } catch (error) {
      if (isNoAuthError(error)) return { stat: null, children: [], readable: false };
      throw error;
    }
  }
}

function toNodeToDelete(path: string, stat: Stat, { readable, aclMasked = false, acl }: NodeInspection): NodeToDelete {
  const { version, aversion, czxid, dataLength, numChildren } = stat;
  const ephemeral = isEphemeralStat(stat);
  return { path, version, aversion, czxid, ephemeral, dataLength, numChildren, mustRecord: readable, aclMasked, acl };
}

const toUnreadableNode = (path: string): NodeToDelete => ({
  path,
  version: -1,
  czxid: null,
  ephemeral: false,
  dataLength: 0,
});
