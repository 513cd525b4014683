/**
 * A contender in a queue of ephemeral sequential znodes. The first contender holds the lock or leads the election. Each
 * contender watches only its predecessor, which avoids the herd effect. Two contenders with live sessions never both
 * believe that they are first. A leftover znode is deleted when its session ends, at the latest.
 */

import type { CancelSignal } from '../../base/signal.ts';
import type { ReadOptions, StateChange, WatchedEvent } from '../../client/api.ts';
import { CreateMode } from '../../model/create-mode.ts';
import { CancelledError, ConnectionLostError, SessionExpiredError, UsageError, isAnswer } from '../../model/errors.ts';
import { EventType } from '../../model/watch.ts';
import { joinPath, nodeName } from '../../model/zpath.ts';
import { readName } from '../names.ts';
import { inOrder, isSpent } from '../order.ts';
import { changed } from './changed.ts';
import { clearUp, makeOwn, newId, reading, remove, type Made, type Parts } from './steady.ts';

/**
 * The state of a lock.
 * - held: this client's znode exists.
 * - unsure: the client is disconnected, or has reconnected and not yet confirmed that the znode still exists.
 * - lost: the session has ended, or another client deleted the znode.
 * - released: this client has released the lock.
 */
export type Hold = 'held' | 'unsure' | 'lost' | 'released';

export interface PlaceOptions {
  readonly signal?: CancelSignal | undefined;
  /** The data to store in the lock znode, such as a host name that helps operators identify the holder. */
  readonly data?: Uint8Array | null;
}

/** A lock that this client has acquired. */
export interface Held {
  readonly path: string;
  /**
   * A fencing token that increases with each new holder (the czxid of the holder's znode). A storage system can
   * remember the largest token and reject smaller ones. That stops a client that wrongly believes it still holds the
   * lock.
   */
  readonly fence: bigint;
  readonly hold: Hold;
  /**
   * Calls the listener whenever `hold` changes.
   *
   * @returns A function that removes the listener.
   */
  onChange(listener: (hold: Hold) => void): () => void;
  /** Releases the lock. Resolves when the next contender can acquire it. */
  release(): Promise<void>;
}

/** This client's entry in the wait queue of a lock or election, whether or not it is first. */
export class Place implements Held {
  readonly path: string;
  readonly fence: bigint;
  readonly #parts: Parts;
  readonly #folder: string;
  readonly #stem: string;
  readonly #listeners = new Set<(hold: Hold) => void>();
  readonly #stop: () => void;
  #hold: Hold = 'held';
  /** Counts connection state changes, so that a check from an earlier connection is ignored. */
  #generation = 0;
  #revalidation: Promise<void> = Promise.resolve();

  private constructor(parts: Parts, folder: string, stem: string, { path, czxid }: Made) {
    this.path = path;
    this.fence = czxid;
    this.#parts = parts;
    this.#folder = folder;
    this.#stem = stem;
    this.#stop = parts.client.stateChanges.on((change) => this.#stateChanged(change));
  }

  /**
   * Joins the end of the wait queue.
   *
   * @param namePrefix The prefix that all contenders use in their znode names, such as `lock-`.
   */
  static async take(parts: Parts, folder: string, stem: string, { signal, data = null }: PlaceOptions): Promise<Place> {
    const id = newId(parts.random);
    try {
      return new Place(
        parts,
        folder,
        stem,
        await makeOwn(parts, folder, id, stem, data, CreateMode.EPHEMERAL_SEQUENTIAL, signal),
      );
    } catch (error) {
      if (error instanceof CancelledError) void clearUp(parts, folder, id);
      throw error;
    }
  }

  get hold(): Hold {
    return this.#hold;
  }

  onChange(listener: (hold: Hold) => void): () => void {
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
      for (let before = await this.#before(signal); before !== null; before = await this.#before(signal)) {
        // Also watch this contender's own znode, because it may be released or deleted during the wait.
        const paths = [joinPath(this.#folder, before), this.path];
        await changed(this.#parts, paths, signal, async (options) =>
          (await Promise.all(paths.map((path) => this.#isThere(path, options)))).every(Boolean),
        );
      }
      await this.#guard();
      await this.#revalidation;
      if (this.#hold === 'lost') throw this.#lost();
    } catch (error) {
      void this.release().catch(() => undefined);
      throw error;
    }
  }

  /** Returns the number of contenders that are ahead of this one. */
  async ahead(signal?: CancelSignal): Promise<number> {
    const line = await this.#line(signal);
    return line.indexOf(nodeName(this.path));
  }

  async release(): Promise<void> {
    if (this.#hold === 'released' || this.#hold === 'lost') return;
    this.#to('released');
    try {
      await remove(this.#parts, this.path);
    } catch (error) {
      // If the session has expired, the server has deleted the znode anyway.
      if (!(error instanceof SessionExpiredError)) throw error;
    }
  }

  /** Returns the znode names of all contenders in queue order. Children without the name prefix are ignored. */
  async #line(signal?: CancelSignal): Promise<string[]> {
    const { client } = this.#parts;
    const { children } = await reading(this.#parts, signal, () => client.getChildren(this.#folder, { signal }));
    const line = children.flatMap((name) => {
      const sequence = name.includes(this.#stem) ? readName(name)?.sequence : null;
      return sequence == null ? [] : [{ name, sequence }];
    });
    if (!line.some(isSpent)) return inOrder(line).map(({ name }) => name);
    // Read the stats one at a time, because there may be more contenders than the client's request queue can hold.
    const dated = [];
    for (const each of line) {
      const { stat } = await reading(this.#parts, signal, () =>
        client.exists(joinPath(this.#folder, each.name), { signal }),
      );
      if (stat !== null) dated.push({ ...each, stat });
    }
    return inOrder(dated).map(({ name }) => name);
  }

  async #before(signal?: CancelSignal): Promise<string | null> {
    const line = await this.#line(signal);
    const at = line.indexOf(nodeName(this.path));
    if (at < 0) throw this.#lost();
    return line[at - 1] ?? null;
  }

  /**
   * Sets a watch that detects the deletion of this contender's znode.
   *
   * @throws UsageError PlaceLost if the znode is already gone.
   */
  async #guard(): Promise<void> {
    const watch = (event: WatchedEvent): void => {
      if (this.#hold === 'released' || this.#hold === 'lost' || event.path === null) return;
      if (event.type === EventType.NodeDeleted) this.#to('lost');
      else this.#guard().catch(() => undefined);
    };
    if (!(await reading(this.#parts, undefined, () => this.#isThere(this.path, { watch })))) throw this.#lost();
  }

  /**
   * Uses `getData` instead of `exists`. An `exists` watch on a deleted sequential znode would never fire, and would
   * leak until the session ends.
   */
  async #isThere(path: string, options: ReadOptions): Promise<boolean> {
    const { client } = this.#parts;
    try {
      await client.getData(path, options);
      return true;
    } catch (error) {
      if (isAnswer(error, 'NoNode')) return false;
      // Older servers allow `exists` without READ permission.
      if (isAnswer(error, 'NoAuth')) return (await client.exists(path, options)).stat !== null;
      throw error;
    }
  }

  #lost(): UsageError {
    if (this.#hold === 'released')
      return new UsageError('PlaceLost', `${this.path}: this place in the line was given back`);
    this.#to('lost');
    return new UsageError(
      'PlaceLost',
      `${this.path}: somebody has deleted this node, and with it the place in the line`,
    );
  }

  #stateChanged({ state }: StateChange): void {
    if (this.#hold === 'released' || this.#hold === 'lost') return;
    this.#generation++;
    if (state === 'connected') this.#revalidation = this.#revalidate(this.#generation);
    else this.#to(state === 'connecting' || state === 'connectedReadOnly' ? 'unsure' : 'lost');
  }

  /** A live session does not prove that the lock is held: its znode may have been deleted during the disconnect. */
  async #revalidate(generation: number): Promise<void> {
    try {
      // The new server may lag behind the leader.
      await this.#parts.client.sync(this.path);
      const exists = await this.#isThere(this.path, {});
      if (generation === this.#generation && this.#hold === 'unsure') this.#to(exists ? 'held' : 'lost');
    } catch (error) {
      // After a state change, the next connection repeats the check.
      if (generation !== this.#generation || error instanceof ConnectionLostError) return;
      this.#parts.logger?.log('warn', `could not check whether ${this.path} still exists`, { error });
    }
  }

  #to(hold: Hold): void {
    if (hold === this.#hold) return;
    this.#hold = hold;
    if (hold === 'released' || hold === 'lost') this.#stop();
    for (const listener of this.#listeners) {
      try {
        listener(hold);
      } catch (error) {
        this.#parts.logger?.log('error', 'a listener threw', { error });
      }
    }
  }
}
