/** The tree of the fake Keeper, with Keeper's own rules for stats, ACLs and null values. */

import { equalIds, Perms, type Acl, type Id } from '#core/model/acl.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { KeeperError } from '#core/model/errors.ts';
import type { Stat } from '#core/model/stat.ts';
import { EventType } from '#core/model/watch.ts';
import { formatSequenceSuffix, isInSubtree, getZnodeName, getParentPath } from '#core/model/znode-path.ts';
import { encodeKeeperFeatureFlags, type KeeperRelease } from './releases.ts';

export interface KeeperZnode {
  readonly data: Uint8Array;
  /** The znode's ACL. An empty list means that the znode is open to all clients. */
  readonly acl: readonly Acl[];
  readonly stat: Stat;
  readonly children: readonly string[];
  readonly nextSequence: number;
}

export interface KeeperClientIdentity {
  readonly id: bigint;
  readonly identities: readonly Id[];
}

export interface KeeperTreeEvent {
  readonly type: EventType;
  readonly path: string;
}

const EPHEMERAL_FLAG = 1;
const SEQUENTIAL_FLAG = 2;
const CONTAINER_FLAGS = 4;
/** Keeper reveals this `ephemeralOwner` of a container to clients (ClickHouse pull request 108908). */
const CONTAINER_OWNER = -(2n ** 63n);

const isSessionId = (owner: bigint): boolean => owner > 0n;

function createZnode(data: Uint8Array, acl: readonly Acl[], zxid: bigint, ephemeralOwner: bigint): KeeperZnode {
  const time = zxid === 0n ? 0n : BigInt(Date.now());
  const counters = { version: 0, cversion: 0, aversion: 0, numChildren: 0, dataLength: data.length };
  const stat = { czxid: zxid, mzxid: zxid, pzxid: zxid, ctime: time, mtime: time, ephemeralOwner, ...counters };
  return { data, acl, stat, children: [], nextSequence: 0 };
}

export class FakeKeeperStorage {
  znodes = new Map<string, KeeperZnode>();
  /** Keeper's zxid is a plain counter without an epoch. */
  zxid = 0n;
  readonly #release: KeeperRelease;
  #events: KeeperTreeEvent[] = [];

  constructor(release: KeeperRelease, config: string) {
    this.#release = release;
    const text = (value: string): Uint8Array => new TextEncoder().encode(value);
    this.znodes.set('/', createZnode(text(''), [], 0n, 0n));
    const system = {
      '/keeper': text(''),
      '/keeper/api_version': text('2'),
      '/keeper/feature_flags': encodeKeeperFeatureFlags(release.flags),
      '/keeper/config': text(config),
    };
    for (const [path, data] of Object.entries(system)) this.#insert(path, createZnode(data, [], 0n, 0n));
    this.#events = [];
  }

  /**
   * Runs `write` atomically, so that either all of its changes are applied or none. The zxid is incremented even if
   * `write` fails.
   */
  transact<T>(write: () => T): { readonly result: T; readonly events: readonly KeeperTreeEvent[] } {
    const before = new Map(this.znodes);
    this.zxid++;
    this.#events = [];
    try {
      return { result: write(), events: this.#events };
    } catch (error) {
      this.znodes = before;
      throw error;
    }
  }

  /**
   * Returns a znode after checking its ACL.
   *
   * @param perms The caller needs at least one of these permissions. 0 skips the check.
   */
  read(path: string, caller: KeeperClientIdentity, perms: number): KeeperZnode {
    const znode = this.znodes.get(path);
    if (znode === undefined) throw new KeeperError(ErrorCode.NoNode);
    const applies = ({ id }: Acl): boolean =>
      id.scheme === 'world' || caller.identities.some((own) => equalIds(own, id));
    const isOpen = perms === 0 || znode.acl.length === 0;
    if (isOpen || znode.acl.some((entry) => (entry.perms & perms) !== 0 && applies(entry))) return znode;
    throw new KeeperError(ErrorCode.NoAuth);
  }

  create(
    path: string,
    data: Uint8Array | null,
    acl: readonly Acl[],
    flags: number,
    caller: KeeperClientIdentity,
  ): string {
    const parent = this.read(getParentPath(`${path}0`) ?? '/', caller, Perms.CREATE);
    if (isSessionId(parent.stat.ephemeralOwner)) throw new KeeperError(ErrorCode.NoChildrenForEphemerals);
    const created = (flags & SEQUENTIAL_FLAG) === 0 ? path : path + formatSequenceSuffix(parent.nextSequence);
    assertNotSystemPath(created);
    if (this.znodes.has(created)) throw new KeeperError(ErrorCode.NodeExists);
    const session = (flags & EPHEMERAL_FLAG) === 0 ? 0n : caller.id;
    const owner = flags === CONTAINER_FLAGS ? CONTAINER_OWNER : session;
    this.#insert(created, createZnode(copyData(data), this.#filterAcl(acl, caller), this.zxid, owner));
    return created;
  }

  /** Adds a container directly, which also works on a release without the feature flag. */
  addContainer(path: string): void {
    this.transact(() => this.#insert(path, createZnode(new Uint8Array(0), [], this.zxid, CONTAINER_OWNER)));
  }

  /** Deletes a znode. Unlike ZooKeeper, Keeper leaves the parent's `pzxid` unchanged. */
  delete(path: string, version: number, caller: KeeperClientIdentity | null): void {
    assertNotSystemPath(path);
    const parent = getParentPath(path) ?? '/';
    if (caller !== null) this.read(parent, caller, Perms.DELETE);
    if (this.check(path, version).children.length > 0) throw new KeeperError(ErrorCode.NotEmpty);
    this.znodes.delete(path);
    const children = this.znodes.get(parent)!.children.filter((name) => name !== getZnodeName(path));
    this.#update(parent, { children }, ({ cversion }) => ({ cversion: cversion + 1, numChildren: children.length }));
    this.#events.push({ type: EventType.NodeDeleted, path }, { type: EventType.NodeChildrenChanged, path: parent });
  }

  /** Sets the data of a znode. Unlike ZooKeeper, Keeper also increments the parent's `cversion`. */
  setData(path: string, value: Uint8Array | null, version: number, caller: KeeperClientIdentity): Stat {
    assertNotSystemPath(path);
    this.read(path, caller, Perms.WRITE);
    this.check(path, version);
    const data = copyData(value);
    const parent = getParentPath(path);
    if (parent !== null) this.#update(parent, {}, ({ cversion }) => ({ cversion: cversion + 1 }));
    this.#events.push({ type: EventType.NodeDataChanged, path });
    const change = { mzxid: this.zxid, mtime: BigInt(Date.now()), dataLength: data.length };
    return this.#update(path, { data }, (stat) => ({ ...change, version: stat.version + 1 }));
  }

  setAcl(path: string, acl: readonly Acl[], aversion: number, caller: KeeperClientIdentity): Stat {
    assertNotSystemPath(path);
    const { stat } = this.read(path, caller, Perms.ADMIN);
    if (aversion !== -1 && aversion !== stat.aversion) throw new KeeperError(ErrorCode.BadVersion);
    return this.#update(path, { acl: this.#filterAcl(acl, caller) }, () => ({ aversion: stat.aversion + 1 }));
  }

  check(path: string, version: number): KeeperZnode {
    const znode = this.read(path, { id: 0n, identities: [] }, 0);
    if (version !== -1 && version !== znode.stat.version) throw new KeeperError(ErrorCode.BadVersion);
    return znode;
  }

  listEphemerals(sessionId?: bigint): string[] {
    const isOwned = (owner: bigint): boolean => (sessionId === undefined ? isSessionId(owner) : owner === sessionId);
    return [...this.znodes].filter(([, { stat }]) => isOwned(stat.ephemeralOwner)).map(([path]) => path);
  }

  #insert(path: string, znode: KeeperZnode): void {
    const parent = getParentPath(path)!;
    const { children, nextSequence } = this.znodes.get(parent)!;
    this.znodes.set(path, znode);
    this.#update(parent, { children: [...children, getZnodeName(path)], nextSequence: nextSequence + 1 }, (stat) => ({
      cversion: stat.cversion + 1,
      numChildren: stat.numChildren + 1,
      pzxid: this.zxid,
    }));
    this.#events.push({ type: EventType.NodeCreated, path }, { type: EventType.NodeChildrenChanged, path: parent });
  }

  #update(path: string, fields: Partial<KeeperZnode>, changeStat: (stat: Stat) => Partial<Stat>): Stat {
    const znode = this.znodes.get(path)!;
    const stat = { ...znode.stat, ...changeStat(znode.stat) };
    this.znodes.set(path, { ...znode, ...fields, stat });
    return stat;
  }

  /**
   * Returns the ACL entries that ClickHouse Keeper would store. Keeper silently drops all other entries, and reports an
   * error only if no entry is valid.
   */
  #filterAcl(acl: readonly Acl[], { identities }: KeeperClientIdentity): Acl[] {
    const expanded = acl.flatMap((entry) =>
      entry.id.scheme === 'auth' ? identities.map((id) => ({ perms: entry.perms, id })) : [entry],
    );
    const valid = expanded.filter(({ id }) => id.scheme === 'world' || id.scheme === 'digest');
    if (valid.length === 0 && acl.length > 0) throw new KeeperError(ErrorCode.InvalidAcl);
    const { storesRestrictedWorld } = this.#release;
    return valid.filter(({ id, perms }) => id.scheme !== 'world' || (storesRestrictedWorld && perms !== Perms.ALL));
  }
}

/** Keeper stores a null value as an empty one. */
const copyData = (data: Uint8Array | null): Uint8Array => Uint8Array.from(data ?? []);

function assertNotSystemPath(path: string): void {
  if (isInSubtree(path, '/keeper')) throw new KeeperError(ErrorCode.BadArguments);
}
