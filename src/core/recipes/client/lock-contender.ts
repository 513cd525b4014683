/**
 * Implements one contender for a lock or an election. Each contender creates an ephemeral sequential znode, and the
 * contender with the lowest sequence number holds the lock or leads.
 *
 * Each contender watches only its predecessor, which avoids the herd effect. Among contenders with live sessions, at
 * most one believes that it is first. If a contender fails to delete its znode, the znode disappears when the session
 * ends.
 */

import type { CancelSignal } from '../../base/signal.ts';
import type { ReadOptions, StateChange, WatchedEvent } from '../../client/api.ts';
import { CreateMode } from '../../model/create-mode.ts';
import {
  CancelledError,
  ConnectionLostError,
  SessionExpiredError,
  UsageError,
  isKeeperError,
} from '../../model/errors.ts';
import { EventType } from '../../model/watch.ts';
import { joinPath, getZnodeName } from '../../model/znode-path.ts';
import { parseRecipeNodeName } from '../recipe-node-names.ts';
import { sortByCreationOrder, hasOverflowedSequence } from '../creation-order.ts';
import { waitForNodeChange } from './wait-for-change.ts';
import {
  deleteOrphanInBackground,
  createProtectedNode,
  createRandomUuid,
  retryOnConnectionLoss,
  deleteNodeWithRetry,
  type CreatedZnodePathAndCzxid,
  type RecipeDeps,
} from './retry.ts';

/**
 * The state of a lock.
 * - held: this client's znode exists.
 * - suspended: the client is disconnected, or has reconnected and not yet confirmed that the znode still exists.
 * - lost: the session has ended, or another client deleted the znode.
 * - released: this client has released the lock.
 */
export type LockState = 'held' | 'suspended' | 'lost' | 'released';

export interface LockOptions {
  readonly signal?: CancelSignal | undefined;
  /** The data to store in the lock znode, such as a host name that helps operators identify the holder. */
  readonly data?: Uint8Array | null;
}

/** A lock that this client has acquired. */
export interface Lock {
  readonly path: string;
  /**
   * A fencing token, which is the czxid of the holder's znode. It increases with each new holder. A storage system can
   * remember the largest token that it has seen, and reject requests with a smaller one. This blocks a client that has
   * lost the lock without noticing.
   */
  readonly fencingToken: bigint;
  readonly state: LockState;
  /**
   * Calls the listener whenever `state` changes.
   *
   * @returns A function that removes the listener.
   */
  onStateChange(listener: (state: LockState) => void): () => void;
  /** Releases the lock. Resolves when the next contender can acquire it. */
  release(): Promise<void>;
}

/** This client's position in the wait queue of a lock or election, whether it is first or still waiting. */
export class LockContender implements Lock {
  readonly path: string;
  readonly fencingToken: bigint;
  readonly #deps: RecipeDeps;
  readonly #parentPath: string;
  readonly #namePrefix: string;
  readonly #listeners = new Set<(state: LockState) => void>();
  readonly #unsubscribe: () => void;
  #state: LockState = 'held';
  /**
   * Incremented on every change of the connection state. If it changes while the lock znode is being checked, the
   * result of that check is outdated and is ignored.
   */
  #generation = 0;
  #revalidation: Promise<void> = Promise.resolve();

  private constructor(
    deps: RecipeDeps,
    parentPath: string,
    namePrefix: string,
    { path, czxid }: CreatedZnodePathAndCzxid,
  ) {
    this.path = path;
    this.fencingToken = czxid;
    this.#deps = deps;
    this.#parentPath = parentPath;
    this.#namePrefix = namePrefix;
    this.#unsubscribe = deps.client.stateChanges.on((change) => this.#onConnectionStateChange(change));
  }

  /**
   * Joins the end of the wait queue.
   *
   * @param namePrefix The prefix that all contenders use in their znode names, such as `lock-`.
   */
  static async join(
    deps: RecipeDeps,
    parentPath: string,
    namePrefix: string,
    { signal, data = null }: LockOptions,
  ): Promise<LockContender> {
    const id = createRandomUuid(deps.random);
    try {
      return new LockContender(
        deps,
        parentPath,
        namePrefix,
        await createProtectedNode(deps, parentPath, id, namePrefix, data, CreateMode.EPHEMERAL_SEQUENTIAL, signal),
      );
    } catch (error) {
      if (error instanceof CancelledError) void deleteOrphanInBackground(deps, parentPath, id);
      throw error;
    }
  }

  get state(): LockState {
    return this.#state;
  }

  onStateChange(listener: (state: LockState) => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  /**
   * Waits until this contender is first. If the wait fails, the contender leaves the queue.
   *
   * @throws UsageError PlaceLost if the contender's znode is gone.
   * @throws CancelledError if the signal is cancelled.
   */
  async first(signal?: CancelSignal): Promise<void> {
    try {
      for (
        let predecessor = await this.#findPredecessor(signal);
        predecessor !== null;
        predecessor = await this.#findPredecessor(signal)
      ) {
        // Also watch this contender's own znode, because it may be released or deleted during the wait.
        const paths = [joinPath(this.#parentPath, predecessor), this.path];
        await waitForNodeChange(this.#deps, paths, signal, async (options) =>
          (await Promise.all(paths.map((path) => this.#exists(path, options)))).every(Boolean),
        );
      }
      await this.#watchOwnNode();
      await this.#revalidation;
      if (this.#state === 'lost') throw this.#markLost();
    } catch (error) {
      void this.release().catch(() => undefined);
      throw error;
    }
  }

  /** Returns the number of contenders that are ahead of this one. */
  async ahead(signal?: CancelSignal): Promise<number> {
    const contenders = await this.#listContenders(signal);
    return contenders.indexOf(getZnodeName(this.path));
  }

  async release(): Promise<void> {
    if (this.#state === 'released' || this.#state === 'lost') return;
    this.#setState('released');
    try {
      await deleteNodeWithRetry(this.#deps, this.path);
    } catch (error) {
      // If the session has expired, the server has deleted the znode anyway.
      if (!(error instanceof SessionExpiredError)) throw error;
    }
  }

  /** Returns the znode names of all contenders in queue order. Children without the name prefix are ignored. */
  async #listContenders(signal?: CancelSignal): Promise<string[]> {
    const { client } = this.#deps;
    const { children } = await retryOnConnectionLoss(this.#deps, signal, () =>
      client.getChildren(this.#parentPath, { signal }),
    );
    const contenders = children.flatMap((name) => {
      const sequence = name.includes(this.#namePrefix) ? parseRecipeNodeName(name)?.sequence : null;
      return sequence == null ? [] : [{ name, sequence }];
    });
    if (!contenders.some(hasOverflowedSequence)) return sortByCreationOrder(contenders).map(({ name }) => name);
    // Read the stats one at a time, because there may be more contenders than the client's request queue can hold.
    const withStats = [];
    for (const each of contenders) {
      const { stat } = await retryOnConnectionLoss(this.#deps, signal, () =>
        client.exists(joinPath(this.#parentPath, each.name), { signal }),
      );
      if (stat !== null) withStats.push({ ...each, stat });
    }
    return sortByCreationOrder(withStats).map(({ name }) => name);
  }

  async #findPredecessor(signal?: CancelSignal): Promise<string | null> {
    const contenders = await this.#listContenders(signal);
    const at = contenders.indexOf(getZnodeName(this.path));
    if (at < 0) throw this.#markLost();
    return contenders[at - 1] ?? null;
  }

  /**
   * Sets a watch that detects the deletion of this contender's znode.
   *
   * @throws UsageError PlaceLost if the znode is already gone.
   */
  async #watchOwnNode(): Promise<void> {
    const watch = (event: WatchedEvent): void => {
      if (this.#state === 'released' || this.#state === 'lost' || event.path === null) return;
      if (event.type === EventType.NodeDeleted) this.#setState('lost');
      else this.#watchOwnNode().catch(() => undefined);
    };
    if (!(await retryOnConnectionLoss(this.#deps, undefined, () => this.#exists(this.path, { watch }))))
      throw this.#markLost();
  }

  /**
   * Returns whether a znode exists. The given watch is set only if the znode exists.
   *
   * The method uses `getData`, because `exists` also sets a watch on a missing znode. A deleted sequential znode is
   * never recreated, so that watch would never fire.
   */
  async #exists(path: string, options: ReadOptions): Promise<boolean> {
    const { client } = this.#deps;
    try {
      await client.getData(path, options);
      return true;
    } catch (error) {
      if (isKeeperError(error, 'NoNode')) return false;
      // `getData` needs the READ permission. Fall back to `exists`, which older servers allow without that permission.
      if (isKeeperError(error, 'NoAuth')) return (await client.exists(path, options)).stat !== null;
      throw error;
    }
  }

  #markLost(): UsageError {
    if (this.#state === 'released')
      return new UsageError('PlaceLost', `cannot wait for ${this.path}: the lock or candidacy was already released`);
    this.#setState('lost');
    return new UsageError(
      'PlaceLost',
      `the znode ${this.path} was deleted, so this client lost its position in the wait queue`,
    );
  }

  #onConnectionStateChange({ state }: StateChange): void {
    if (this.#state === 'released' || this.#state === 'lost') return;
    this.#generation++;
    if (state === 'connected') this.#revalidation = this.#revalidate(this.#generation);
    else this.#setState(state === 'connecting' || state === 'connectedReadOnly' ? 'suspended' : 'lost');
  }

  /**
   * Checks after a reconnect that the lock znode still exists. Another client may have deleted it during the
   * disconnect, even though the session survived.
   */
  async #revalidate(generation: number): Promise<void> {
    try {
      // Sync first, because the new server may lag behind the leader.
      await this.#deps.client.sync(this.path);
      const exists = await this.#exists(this.path, {});
      if (generation === this.#generation && this.#state === 'suspended') this.#setState(exists ? 'held' : 'lost');
    } catch (error) {
      // If the connection was lost again, ignore the error. The check is repeated after the next reconnect.
      if (generation !== this.#generation || error instanceof ConnectionLostError) return;
      this.#deps.logger?.log('warn', `cannot check whether ${this.path} still exists`, { error });
    }
  }

  #setState(state: LockState): void {
    if (state === this.#state) return;
    this.#state = state;
    if (state === 'released' || state === 'lost') this.#unsubscribe();
    for (const listener of this.#listeners) {
      try {
        listener(state);
      } catch (error) {
        this.#deps.logger?.log('error', 'a listener threw', { error });
      }
    }
  }
}
