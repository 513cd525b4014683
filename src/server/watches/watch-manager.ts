/**
 * A table of which connections watch which paths, and in which mode (Apache's WatchManager). The common case of a
 * single watcher on a path needs only one map entry and no extra object.
 */

/**
 * The server's id for a client connection, a non-negative integer. An id is reused only after its connection has been
 * removed.
 */
export type ClientConnectionId = number;

/** The bit flags that describe how a connection watches a path. */
export const WatcherMode = { ONCE: 1, PERSISTENT: 2, RECURSIVE: 4 } as const;
export type WatcherMode = (typeof WatcherMode)[keyof typeof WatcherMode];

const ANY_MODE = 7;
const MODE_RADIX = 8;

type ModeMask = number;
/**
 * The watchers of one path. For a single connection, this is one number that packs the connection's id and its watch
 * modes. For several connections, this is a map from connection id to watch modes.
 */
type Watchers = number | Map<ClientConnectionId, ModeMask>;

export class WatchManager {
  readonly #watchers = new Map<string, Watchers>();
  readonly #paths = new Map<ClientConnectionId, Set<string>>();
  #size = 0;
  #recursive = 0;

  /** The number of (connection, path) pairs. */
  get size(): number {
    return this.#size;
  }

  get connectionCount(): number {
    return this.#paths.size;
  }

  get pathCount(): number {
    return this.#watchers.size;
  }

  add(connection: ClientConnectionId, path: string, mode: WatcherMode): void {
    const before = this.#modes(path, connection);
    if ((before & mode) !== 0) return;
    this.#set(path, connection, before, before | mode);
  }

  /** Removes a watch mode, or all modes if `mode` is null. Returns whether anything was removed. */
  remove(connection: ClientConnectionId, path: string, mode: WatcherMode | null): boolean {
    const before = this.#modes(path, connection);
    const after = before & ~(mode ?? ANY_MODE);
    if (after === before) return false;
    this.#set(path, connection, before, after);
    return true;
  }

  /**
   * Returns whether the connection watches the path.
   *
   * @param mode The mode to look for, or null to match any mode.
   */
  has(connection: ClientConnectionId, path: string, mode: WatcherMode | null): boolean {
    return (this.#modes(path, connection) & (mode ?? ANY_MODE)) !== 0;
  }

  removeConnection(connection: ClientConnectionId): void {
    for (const path of [...(this.#paths.get(connection) ?? [])]) this.remove(connection, path, null);
  }

  /**
   * Triggers the watches for a change of `path`, and removes the one-time watches on that path. Returns the connections
   * to notify, or null if there are none. Connections that watch `path` itself come first, followed by those with
   * recursive watches on its ancestors, nearest ancestor first.
   */
  fire(path: string): Set<ClientConnectionId> | null {
    if (this.#size === 0) return null;
    const triggered = new Set<ClientConnectionId>();
    this.#fireAt(path, triggered);
    if (this.#recursive > 0) this.#fireAbove(path, triggered);
    return triggered.size === 0 ? null : triggered;
  }

  *byConnection(): IterableIterator<readonly [ClientConnectionId, readonly string[]]> {
    for (const [connection, paths] of this.#paths) yield [connection, [...paths]];
  }

  *byPath(): IterableIterator<readonly [string, readonly ClientConnectionId[]]> {
    for (const path of this.#watchers.keys()) yield [path, [...this.connectionsOf(path)]];
  }

  pathsOf(connection: ClientConnectionId): Iterable<string> {
    return this.#paths.get(connection) ?? [];
  }

  connectionsOf(path: string): Iterable<ClientConnectionId> {
    const watchers = this.#watchers.get(path);
    return typeof watchers === 'number' ? [Math.floor(watchers / MODE_RADIX)] : (watchers?.keys() ?? []);
  }

  #fireAt(path: string, triggered: Set<ClientConnectionId>): void {
    const watchers = this.#watchers.get(path);
    if (watchers === undefined) return;
    if (typeof watchers === 'number') {
      triggered.add(Math.floor(watchers / MODE_RADIX));
      this.#consumeOneTimeWatch(path, Math.floor(watchers / MODE_RADIX), watchers % MODE_RADIX);
      return;
    }
    for (const [connection, modes] of [...watchers]) {
      triggered.add(connection);
      this.#consumeOneTimeWatch(path, connection, modes);
    }
  }

  #consumeOneTimeWatch(path: string, connection: ClientConnectionId, modes: ModeMask): void {
    if ((modes & WatcherMode.ONCE) !== 0) this.#set(path, connection, modes, modes & ~WatcherMode.ONCE);
  }

  #fireAbove(path: string, triggered: Set<ClientConnectionId>): void {
    for (
      let end = path.lastIndexOf('/');
      end >= 0 && path !== '/';
      end = end === 0 ? -1 : path.lastIndexOf('/', end - 1)
    ) {
      const watchers = this.#watchers.get(end === 0 ? '/' : path.slice(0, end));
      if (watchers === undefined) continue;
      if (typeof watchers === 'number') {
        if (((watchers % MODE_RADIX) & WatcherMode.RECURSIVE) !== 0) triggered.add(Math.floor(watchers / MODE_RADIX));
        continue;
      }
      for (const [connection, modes] of watchers) if ((modes & WatcherMode.RECURSIVE) !== 0) triggered.add(connection);
    }
  }

  #modes(path: string, connection: ClientConnectionId): ModeMask {
    const watchers = this.#watchers.get(path);
    if (watchers === undefined) return 0;
    if (typeof watchers !== 'number') return watchers.get(connection) ?? 0;
    return Math.floor(watchers / MODE_RADIX) === connection ? watchers % MODE_RADIX : 0;
  }

  #set(path: string, connection: ClientConnectionId, before: ModeMask, after: ModeMask): void {
    this.#recursive += ((after & WatcherMode.RECURSIVE) - (before & WatcherMode.RECURSIVE)) / WatcherMode.RECURSIVE;
    if (after === 0) this.#unlink(path, connection);
    else this.#link(path, connection, after);
    if (before === 0) this.#indexByConnection(path, connection);
  }

  #link(path: string, connection: ClientConnectionId, modes: ModeMask): void {
    const watchers = this.#watchers.get(path);
    if (typeof watchers === 'object') watchers.set(connection, modes);
    else if (watchers === undefined || Math.floor(watchers / MODE_RADIX) === connection) {
      this.#watchers.set(path, connection * MODE_RADIX + modes);
    } else {
      this.#watchers.set(
        path,
        new Map([
          [Math.floor(watchers / MODE_RADIX), watchers % MODE_RADIX],
          [connection, modes],
        ]),
      );
    }
  }

  #indexByConnection(path: string, connection: ClientConnectionId): void {
    this.#size++;
    const paths = this.#paths.get(connection);
    if (paths === undefined) this.#paths.set(connection, new Set([path]));
    else paths.add(path);
  }

  #unlink(path: string, connection: ClientConnectionId): void {
    this.#size--;
    const watchers = this.#watchers.get(path);
    if (typeof watchers === 'object') {
      watchers.delete(connection);
      if (watchers.size === 0) this.#watchers.delete(path);
    } else {
      this.#watchers.delete(path);
    }
    const paths = this.#paths.get(connection);
    paths?.delete(path);
    if (paths?.size === 0) this.#paths.delete(connection);
  }
}
