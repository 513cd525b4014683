/**
 * Follows the ensemble's configuration for one session: one read, and a watch. Must hold: the list of servers changes
 * only where followServers is certain, or by `take`.
 */

import { decodeUtf8 } from '../../../core/base/text.ts';
import type { WatchedEvent, ZooKeeper } from '../../../core/client/api.ts';
import { formatServer, parseConnectString } from '../../../core/client/connect-string.ts';
import type { ServerAddress } from '../../../core/client/transport.ts';
import { isTunnelled, type Access } from '../../contract/access.ts';
import { ZooError } from '../../../core/model/errors.ts';
import { EventType } from '../../../core/model/watch.ts';
import type { Resolver } from '../ports.ts';
import { followServers, membersOf, namesOf, namesSame, type Followed } from './ensemble-servers.ts';

/** Names that are looked up at most. */
const NAMES_MAX = 32;

export interface EnsembleWatchParts {
  readonly client: ZooKeeper;
  /** Of the connect string. */
  readonly servers: readonly ServerAddress[];
  readonly access: Access;
  readonly resolver: Resolver;
  /** Something is known that was not before. */
  readonly changed: () => void;
}

export class EnsembleWatch {
  readonly #parts: EnsembleWatchParts;
  #servers: readonly ServerAddress[];
  #followed: Followed | null = null;
  #unknownNames: readonly string[] = [];
  #config = '';
  /** The last read; null before it, and after one that failed. */
  #read: Promise<boolean> | null = null;
  #stopped = false;
  #ownEvent: WatchedEvent | null = null;

  constructor(parts: EnsembleWatchParts) {
    this.#parts = parts;
    this.#servers = parts.servers;
  }

  /** In the order of the connect string, then those that came later. */
  get servers(): readonly ServerAddress[] {
    return this.#servers;
  }

  /** What a connect string for the ensemble names now; null where that cannot be known. */
  get wanted(): readonly ServerAddress[] | null {
    if (this.#followed === null) return null;
    return this.#followed.whole ? this.#followed.members : this.#servers;
  }

  /** Whether a connect string says where the session is, or may go, anyway. */
  goesBy(connectString: string): boolean {
    const { servers, chroot } = parseConnectString(connectString);
    return (
      chroot === this.#parts.client.chroot &&
      [this.#servers, this.wanted ?? []].some((list) => namesSame(list, servers))
    );
  }

  get unknownNames(): readonly string[] {
    return this.#unknownNames;
  }

  /** The configuration as it is now; empty where there is none, or it cannot be read. Waits for a read that is under way. */
  async config(): Promise<string> {
    await this.#read;
    return this.#config;
  }

  /** Goes by servers that are known to be the ensemble's, though no reconfig has told of them. */
  take(servers: readonly ServerAddress[]): void {
    if (namesSame(servers, this.#servers)) return;
    this.#servers = servers;
    this.#followed = null;
    this.#parts.client.updateServerList(servers);
    // No watch fires for a changed zoo.cfg. It is not followed: servers that ran on still name an observer that has gone.
    this.#read = this.#readConfig();
  }

  /** The session stands. */
  stands(): void {
    if (this.#read === null) this.#begin();
  }

  /** Whether an event came to the watch of this one. */
  isOwn(event: WatchedEvent): boolean {
    return event === this.#ownEvent;
  }

  stop(): void {
    this.#stopped = true;
  }

  #begin(): void {
    this.#read = this.#readConfig();
    void this.#read.then((isNew) => (isNew ? this.#follow() : undefined));
  }

  /** @returns whether there is one to follow */
  async #readConfig(): Promise<boolean> {
    try {
      const { data } = await this.#parts.client.getConfig({ watch: this.#onEvent });
      if (data !== null) this.#config = decodeUtf8(data);
      // ClickHouse Keeper lists only the Raft ports of its members, so a client cannot follow that list.
      return data !== null && this.#parts.client.capabilities.product === 'zookeeper';
    } catch (error) {
      if (!(error instanceof ZooError)) throw error;
      // Lost, not there before 3.5, or not to be seen: the next connection of this session asks again.
      this.#read = null;
      return false;
    }
  }

  readonly #onEvent = (event: WatchedEvent): void => {
    this.#ownEvent = event;
    if (event.type === EventType.NodeDataChanged && !this.#stopped) this.#begin();
  };

  async #follow(): Promise<void> {
    const { access, client, changed } = this.#parts;
    const config = this.#config;
    const members = membersOf(config);
    const unknownNames = await this.#unknown(namesOf(members, access));
    // A later one follows by itself.
    if (this.#stopped || config !== this.#config) return;
    const wereMembers = new Set(this.#followed?.members.map(formatServer));
    const followed = followServers(members, {
      servers: this.#servers,
      access,
      unknownNames: new Set(unknownNames),
      wereMembers,
    });
    this.#unknownNames = unknownNames;
    this.#followed = followed;
    if (followed !== null && !namesSame(followed.servers, this.#servers)) {
      this.#servers = followed.servers;
      client.updateServerList(followed.servers);
    }
    changed();
  }

  /** Behind an SSH host, that one knows the names. */
  async #unknown(names: readonly string[]): Promise<string[]> {
    if (isTunnelled(this.#parts.access)) return [];
    const found = await Promise.all(
      names.slice(0, NAMES_MAX).map(async (name) => ({ name, lookup: await this.#parts.resolver.lookup(name) })),
    );
    // Any other failure may be the network's, and pass.
    return found.flatMap(({ name, lookup }) => (!lookup.ok && lookup.code === 'ENOTFOUND' ? name : []));
  }
}
