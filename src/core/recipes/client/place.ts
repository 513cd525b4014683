/**
 * A place in a line of sequential nodes: whoever stands first has it. Locks and elections are both this.
 * Each waits for the one before alone, so that nobody is woken for nothing.
 * Must hold: at no moment do two believe to be first whose sessions both live. What is left behind goes, at the latest
 * with the session.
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
 * - held: it is ours
 * - unsure: the client is disconnected, or has reconnected and not yet confirmed that the znode still exists
 * - lost: the session has ended, or somebody deleted the node
 * - released: given back
 */
export type Hold = 'held' | 'unsure' | 'lost' | 'released';

export interface PlaceOptions {
  readonly signal?: CancelSignal | undefined;
  /** Stands in the node, for people who look: a name, an address. */
  readonly data?: Uint8Array | null;
}

/** What somebody has who stands first. */
export interface Held {
  readonly path: string;
  /**
   * Larger for each later holder (the transaction that made its node). A store that remembers the largest and refuses
   * smaller ones keeps out who still believes to hold what has long gone to another.
   */
  readonly fence: bigint;
  readonly hold: Hold;
  /** Called with each change of `hold`. @returns stops listening */
  onChange(listener: (hold: Hold) => void): () => void;
  /** Gives it back. Resolves when the next one may have it. */
  release(): Promise<void>;
}

/** A place that is taken, whether it is the first or not. */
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

  /** Joins the end of a line. @param stem as others name theirs, e.g. `lock-` */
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

  /** Waits until nobody stands before it. When that fails, the place is given up. @throws UsageError PlaceLost; CancelledError */
  async first(signal?: CancelSignal): Promise<void> {
    try {
      for (let before = await this.#before(signal); before !== null; before = await this.#before(signal)) {
        // Its own node, too: it may be given back or deleted meanwhile.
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

  /** How many stand before it. */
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
      // With the session the node goes, too.
      if (!(error instanceof SessionExpiredError)) throw error;
    }
  }

  /** Those who stand in this line, the first one first. Others in the same folder are none of them. */
  async #line(signal?: CancelSignal): Promise<string[]> {
    const { client } = this.#parts;
    const { children } = await reading(this.#parts, signal, () => client.getChildren(this.#folder, { signal }));
    const line = children.flatMap((name) => {
      const sequence = name.includes(this.#stem) ? readName(name)?.sequence : null;
      return sequence == null ? [] : [{ name, sequence }];
    });
    if (!line.some(isSpent)) return inOrder(line).map(({ name }) => name);
    // One at a time: a line may be longer than the client's queue.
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

  /** Hears when somebody deletes the node. @throws UsageError PlaceLost */
  async #guard(): Promise<void> {
    const watch = (event: WatchedEvent): void => {
      if (this.#hold === 'released' || this.#hold === 'lost' || event.path === null) return;
      if (event.type === EventType.NodeDeleted) this.#to('lost');
      else this.#guard().catch(() => undefined);
    };
    if (!(await reading(this.#parts, undefined, () => this.#isThere(this.path, { watch })))) throw this.#lost();
  }

  /** Not by `exists`: on a sequential node that is gone, its watch would stay for as long as the session does. */
  async #isThere(path: string, options: ReadOptions): Promise<boolean> {
    const { client } = this.#parts;
    try {
      await client.getData(path, options);
      return true;
    } catch (error) {
      if (isAnswer(error, 'NoNode')) return false;
      // Older servers let everybody ask that much.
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
