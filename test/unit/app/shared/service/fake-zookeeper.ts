/**
 * A ZooKeeper client backed by an in-memory tree, with enough of ZooKeeper's semantics for the service tests. Several
 * clients can share one FakeEnsemble. Every request is counted, and a hook can delay or fail it.
 */

import { createHash } from 'node:crypto';
import { FakeScheduler } from '#test/support/fake-scheduler.ts';
import { Emitter } from '#core/base/emitter.ts';
import { onCancel } from '#core/base/signal.ts';
import type {
  CallOptions,
  ClientOptions,
  ClientState,
  CompletedRequestRecord,
  StateChange,
  WatchedEvent,
  Watcher,
  ZooKeeper,
} from '#core/client/api.ts';
import { parseConnectString } from '#core/client/connect-string.ts';
import { OPEN_ACL, Perms, type Acl } from '#core/model/acl.ts';
import { deriveCapabilities, parseSrvrProbeInfo } from '#core/model/capabilities.ts';
import { CreateMode, isEphemeralMode, isSequentialMode } from '#core/model/create-mode.ts';
import { ErrorCode, getErrorCodeName } from '#core/model/error-code.ts';
import {
  AuthFailedError,
  CancelledError,
  KeeperError,
  SessionExpiredError,
  UsageError,
  type ZooError,
} from '#core/model/errors.ts';
import type { Stat } from '#core/model/stat.ts';
import { AddWatchMode, EventType, KeeperState } from '#core/model/watch.ts';
import { formatSequenceSuffix, isInSubtree, joinPath, getZnodeName, getParentPath } from '#core/model/znode-path.ts';

interface FakeNode {
  data: Uint8Array | null;
  acl: readonly Acl[];
  stat: Stat;
  created: number;
}

type WatchKind = 'data' | 'child' | 'persistent' | 'recursive';

/** Encodes names as a server does: the count, then the length and UTF-8 bytes of each name. */
export function encodeJuteStringVector(names: readonly string[]): Uint8Array<ArrayBuffer> {
  const encodeInt32 = (length: number): number[] => [24, 16, 8, 0].map((shift) => (length >>> shift) & 255);
  const encoder = new TextEncoder();
  return Uint8Array.from([
    ...encodeInt32(names.length),
    ...names.flatMap((name) => [...encodeInt32(encoder.encode(name).length), ...encoder.encode(name)]),
  ]);
}

const nextTurn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

export class FakeEnsemble {
  readonly nodes = new Map<string, FakeNode>();
  readonly clients = new Set<FakeZooKeeper>();
  zxid = 0x1_0000_0000n;
  /** Whether `exists` requires the READ permission, as it does since ZooKeeper 3.8.4. */
  existsNeedsRead = false;
  /** The auth schemes whose credentials are rejected. */
  refusedSchemes = new Set<string>();
  /** A hook that runs before each request. It can delay the request, or fail it by throwing. */
  before: (operation: string, path: string | null, client: FakeZooKeeper) => Promise<void> | void = () => undefined;

  constructor() {
    this.put('/', null);
  }

  /** Creates or updates a znode as another client would. Missing parents are created too. */
  put(path: string, data: Uint8Array | string | null = null, acl: readonly Acl[] = OPEN_ACL): void {
    const bytes = typeof data === 'string' ? new TextEncoder().encode(data) : data;
    if (this.nodes.has(path)) {
      this.set(path, bytes);
      return;
    }
    const parent = getParentPath(path);
    if (parent !== null && !this.nodes.has(parent)) this.put(parent);
    this.add(path, bytes, acl, 0n);
  }

  add(path: string, data: Uint8Array | null, acl: readonly Acl[], owner: bigint): void {
    const zxid = ++this.zxid;
    const stat = {
      czxid: zxid,
      mzxid: zxid,
      ctime: 0n,
      mtime: 0n,
      version: 0,
      cversion: 0,
      aversion: 0,
      ephemeralOwner: owner,
      dataLength: data?.length ?? 0,
      numChildren: 0,
      pzxid: zxid,
    };
    this.nodes.set(path, { data, acl, stat, created: 0 });
    this.#touchParent(path, 1);
    this.fire(EventType.NodeCreated, path);
    this.fire(EventType.NodeChildrenChanged, getParentPath(path));
  }

  set(path: string, data: Uint8Array | null): Stat {
    const node = this.node(path);
    const stat = { ...node.stat, version: node.stat.version + 1, mzxid: ++this.zxid, dataLength: data?.length ?? 0 };
    this.nodes.set(path, { ...node, data, stat });
    this.fire(EventType.NodeDataChanged, path);
    return stat;
  }

  remove(path: string): void {
    for (const child of this.children(path)) this.remove(joinPath(path, child));
    this.zxid++;
    this.nodes.delete(path);
    this.#touchParent(path, -1);
    this.fire(EventType.NodeDeleted, path);
    this.fire(EventType.NodeChildrenChanged, getParentPath(path));
  }

  node(path: string): FakeNode {
    const node = this.nodes.get(path);
    if (node === undefined) throw new KeeperError(ErrorCode.NoNode, path);
    return node;
  }

  children(path: string): string[] {
    const prefix = path === '/' ? path : `${path}/`;
    return [...this.nodes.keys()]
      .filter((other) => other !== '/' && other.startsWith(prefix) && !other.includes('/', prefix.length))
      .map(getZnodeName);
  }

  fire(type: EventType, path: string | null): void {
    if (path === null) return;
    for (const client of this.clients)
      client.deliver({ type, state: KeeperState.SyncConnected, path, zxid: this.zxid });
  }

  #touchParent(path: string, change: number): void {
    const parent = getParentPath(path);
    if (parent === null) return;
    const node = this.node(parent);
    const { stat } = node;
    this.nodes.set(parent, {
      ...node,
      created: node.created + Math.max(0, change),
      stat: { ...stat, numChildren: stat.numChildren + change, cversion: stat.cversion + 1, pzxid: this.zxid },
    });
  }
}

export class FakeZooKeeper implements ZooKeeper {
  readonly ensemble: FakeEnsemble;
  readonly options: ClientOptions;
  readonly stateChanges = new Emitter<StateChange>();
  readonly requests = new Emitter<CompletedRequestRecord>();
  readonly watchEvents = new Emitter<WatchedEvent>();
  readonly scheduler = new FakeScheduler();
  readonly bulk: ZooKeeper = this;
  /** The fake's requests are neither counted nor withheld by its read policy. */
  readonly forPurpose = (): ZooKeeper => this;
  readonly readPolicy: ZooKeeper['readPolicy'];
  readonly largeReadLoss = null;
  servers: ZooKeeper['servers'];
  readonly chroot;
  readonly sessionPassword = new Uint8Array(16);
  readonly counts = new Map<string, number>();
  /** The authenticated identities of this session. The implicit world:anyone is not listed. */
  readonly ids: { scheme: string; id: string }[] = [];
  readonly watches: { kind: WatchKind; path: string; watcher: Watcher }[] = [];
  state: ClientState = 'connecting';
  sessionId = 0n;
  sessionTimeoutMs = 0;
  server: { host: string; port: number } | null = null;
  lastZxid = 0n;
  failure: ZooError | null = null;
  capabilities = deriveCapabilities({ product: 'zookeeper' });
  /** Returns a server's reply to `srvr`. */
  querySrvr: (server: ZooKeeper['servers'][number]) => Promise<string> = () => Promise.resolve('');
  closed = false;
  busy = 0;
  maxInFlight = 0;
  #readyWaiters: (() => void)[] = [];

  constructor(ensemble: FakeEnsemble, options: ClientOptions) {
    this.ensemble = ensemble;
    this.options = options;
    this.readPolicy = (options.scheduler ?? this.scheduler).readPolicy;
    const { servers, chroot } = parseConnectString(options.connectString);
    // The real client shuffles the server list. The fake reverses it, so that callers cannot rely on the order.
    this.servers = [...servers].reverse();
    this.chroot = chroot;
    ensemble.clients.add(this);
    for (const { scheme, auth } of options.auth ?? []) this.#addIdentity(scheme, auth);
  }

  readonly isSettingWatch = false;

  get load() {
    return { inFlight: this.busy, queued: 0, watches: this.watches.length };
  }

  /** Establishes a session, or reconnects the existing one. */
  connect(serverIndex = 0): void {
    this.server = this.servers[this.servers.length - 1 - serverIndex] ?? null;
    this.capabilities = deriveCapabilities({ product: 'zookeeper' });
    if (this.sessionId === 0n) this.sessionId = BigInt(this.ensemble.clients.size);
    this.sessionTimeoutMs = this.options.sessionTimeoutMs ?? 30_000;
    this.change('connected', null);
    for (const waiter of this.#readyWaiters.splice(0)) waiter();
  }

  change(state: ClientState, reason: string | null): void {
    const previous = this.state;
    this.state = state;
    this.stateChanges.emit({ state, previous, server: this.server, reason, atMs: this.options.clock.wallMs() });
  }

  expire(): void {
    this.watches.length = 0;
    this.failure = new SessionExpiredError('the session has expired');
    this.change('expired', 'the session has expired');
  }

  count(operation: string): number {
    return this.counts.get(operation) ?? 0;
  }

  deliver(event: WatchedEvent): void {
    const triggered = this.watches.filter((watch) => isTriggeredBy(watch, event));
    for (const watch of triggered) {
      if (watch.kind === 'data' || watch.kind === 'child') this.watches.splice(this.watches.indexOf(watch), 1);
    }
    for (const watcher of new Set(triggered.map((watch) => watch.watcher))) watcher(event);
    if (triggered.length > 0) this.watchEvents.emit(event);
  }

  readServerZnodeCount(): Promise<number | null> {
    return Promise.resolve(null);
  }

  async identifyServer(): Promise<ZooKeeper['capabilities']> {
    if (this.capabilities.version !== null || this.server === null) return this.capabilities;
    const evidence = parseSrvrProbeInfo(await this.querySrvr(this.server).catch(() => ''));
    if (evidence !== null) this.capabilities = deriveCapabilities(evidence);
    return this.capabilities;
  }

  ready(options: CallOptions = {}): Promise<void> {
    if (this.state === 'connected') return Promise.resolve();
    return new Promise((resolve, reject) => {
      this.#readyWaiters.push(resolve);
      onCancel(options.signal, () => reject(new CancelledError()));
    });
  }

  create: ZooKeeper['create'] = (path, data, options = {}) =>
    this.#request('create', path, options, () =>
      this.#add(path, data, options.mode ?? CreateMode.PERSISTENT, options.acl ?? OPEN_ACL),
    );

  #add(path: string, data: Uint8Array | null, mode: CreateMode, acl: readonly Acl[]): { path: string; stat: Stat } {
    const parent = getParentPath(path) as string;
    this.#requirePermission(parent, Perms.CREATE);
    const created = isSequentialMode(mode) ? path + formatSequenceSuffix(this.ensemble.node(parent).created) : path;
    if (this.ensemble.nodes.has(created)) throw new KeeperError(ErrorCode.NodeExists, created);
    this.ensemble.add(created, data, acl, isEphemeralMode(mode) ? this.sessionId : 0n);
    return { path: created, stat: this.ensemble.node(created).stat };
  }

  delete: ZooKeeper['delete'] = (path, version, options = {}) =>
    this.#request('delete', path, options, () => this.#remove(path, version)).then(() => undefined);

  #remove(path: string, version: number): object {
    this.#requirePermission(getParentPath(path) as string, Perms.DELETE);
    const { stat } = this.ensemble.node(path);
    if (version !== -1 && version !== stat.version) throw new KeeperError(ErrorCode.BadVersion, path);
    if (stat.numChildren > 0) throw new KeeperError(ErrorCode.NotEmpty, path);
    this.ensemble.remove(path);
    return {};
  }

  exists: ZooKeeper['exists'] = (path, options = {}) =>
    this.#request('exists', path, options, () => {
      if (options.watch !== undefined) this.#watch('data', path, options.watch);
      if (!this.ensemble.nodes.has(path)) return { stat: null };
      if (this.ensemble.existsNeedsRead) this.#requirePermission(path, Perms.READ);
      return { stat: this.ensemble.node(path).stat };
    });

  getData: ZooKeeper['getData'] = (path, options = {}) =>
    this.#request('getData', path, options, () => {
      this.#requirePermission(path, Perms.READ);
      if (options.watch !== undefined) this.#watch('data', path, options.watch);
      const { data, stat } = this.ensemble.node(path);
      return { data, stat };
    });

  setData: ZooKeeper['setData'] = (path, data, version, options = {}) =>
    this.#request('setData', path, options, () => ({ stat: this.#set(path, data, version) }));
  #set(path: string, data: Uint8Array | null, version: number): Stat {
    this.#requirePermission(path, Perms.WRITE);
    if (version !== -1 && version !== this.ensemble.node(path).stat.version)
      throw new KeeperError(ErrorCode.BadVersion, path);
    return this.ensemble.set(path, data);
  }

  getACL: ZooKeeper['getACL'] = (path, options = {}) =>
    this.#request('getACL', path, options, () => {
      const isAdmin = this.#hasPermission(path, Perms.ADMIN);
      if (!isAdmin) this.#requirePermission(path, Perms.READ);
      const { acl, stat } = this.ensemble.node(path);
      const mask = (id: string): string => `${id.split(':')[0]}:x`;
      return {
        acl: acl.map((entry) =>
          entry.id.scheme === 'digest' && !isAdmin ? { ...entry, id: { ...entry.id, id: mask(entry.id.id) } } : entry,
        ),
        stat,
      };
    });

  setACL: ZooKeeper['setACL'] = (path, acl, aversion, options = {}) =>
    this.#request('setACL', path, options, () => {
      this.#requirePermission(path, Perms.ADMIN);
      const node = this.ensemble.node(path);
      if (aversion !== -1 && aversion !== node.stat.aversion) throw new KeeperError(ErrorCode.BadVersion, path);
      const stat = { ...node.stat, aversion: node.stat.aversion + 1 };
      this.ensemble.nodes.set(path, { ...node, acl, stat });
      return { stat };
    });

  getChildren: ZooKeeper['getChildren'] = (path, options = {}) =>
    this.#request('getChildren2', path, options, () => this.#list(path, options.watch));

  getChildrenRaw: ZooKeeper['getChildrenRaw'] = async (path, options = {}) => {
    const { children, stat, reply } = await this.#request('getChildren2', path, options, () =>
      this.#list(path, options.watch),
    );
    return { names: encodeJuteStringVector(children), count: children.length, stat, reply };
  };

  addWatch: ZooKeeper['addWatch'] = (path, mode, watch, options = {}) =>
    this.#request('addWatch', path, options, () => {
      this.#watch(mode === AddWatchMode.PERSISTENT ? 'persistent' : 'recursive', path, watch);
      return {};
    }).then(() => undefined);

  removeWatches: ZooKeeper['removeWatches'] = (path, watch, _type, options = {}) =>
    this.#request('removeWatches', path, options, () => {
      const at = this.watches.findIndex((entry) => entry.path === path && (watch === null || entry.watcher === watch));
      if (at < 0) throw new KeeperError(ErrorCode.NoWatcher, path);
      this.watches.splice(at, 1);
      return {};
    }).then(() => undefined);

  whoAmI: ZooKeeper['whoAmI'] = async () => {
    const { infos } = await this.#request('whoAmI', null, {}, () => ({
      infos: [
        { authScheme: 'ip', user: '127.0.0.1' },
        ...this.ids.map(({ scheme, id }) => ({ authScheme: scheme, user: id.split(':')[0] as string })),
      ],
    }));
    return infos;
  };

  addAuth: ZooKeeper['addAuth'] = (scheme, auth, options = {}) =>
    this.#request('auth', null, options, () => {
      if (this.ensemble.refusedSchemes.has(scheme)) {
        this.change('authFailed', 'refused');
        throw new AuthFailedError(`the server refused the credentials of scheme ${scheme}`);
      }
      this.#addIdentity(scheme, auth);
      return {};
    }).then(() => undefined);

  sync: ZooKeeper['sync'] = async (path, options = {}) =>
    (await this.#request('sync', path, options, () => ({}))).reply;
  /**
   * Applies the operations atomically. Only create, delete, setData and check are supported, and a check always passes.
   */
  multi: ZooKeeper['multi'] = (ops, options = {}) => {
    if (ops.some(({ type }) => ![1, 2, 5, 13].includes(type))) return this.#unsupported();
    return this.#request('multi', null, options, () => {
      const before = new Map([...this.ensemble.nodes].map(([path, node]) => [path, { ...node }]));
      try {
        for (const op of ops) {
          if (op.type === 1)
            this.#add(op.request.path, op.request.data, op.request.flags as CreateMode, op.request.acl ?? OPEN_ACL);
          else if (op.type === 2) this.#remove(op.request.path, op.request.version);
          else if (op.type === 5) this.#set(op.request.path, op.request.data, op.request.version);
        }
      } catch (error) {
        this.ensemble.nodes.clear();
        for (const [path, node] of before) this.ensemble.nodes.set(path, node);
        throw error;
      }
      return { results: ops.map(() => ({ type: 13 as const })) };
    });
  };
  multiRead: ZooKeeper['multiRead'] = (ops, options = {}) => {
    return this.#request('multiRead', null, options, () => ({
      results: ops.map(({ type, request: { path } }) => {
        try {
          if (type === 8) return { type, children: this.#list(path, undefined).children };
          this.#requirePermission(path, Perms.READ);
          const { data, stat } = this.ensemble.node(path);
          return { type: 4 as const, data, stat };
        } catch (error) {
          return { type: -1 as const, err: (error as KeeperError).number };
        }
      }),
    }));
  };
  getEphemerals: ZooKeeper['getEphemerals'] = async (prefix, options = {}) => {
    const { paths } = await this.#request('getEphemerals', prefix, options, () => ({
      paths: [...this.ensemble.nodes]
        .filter(([path, { stat }]) => path.startsWith(prefix) && stat.ephemeralOwner === this.sessionId)
        .map(([path]) => path),
    }));
    return paths;
  };
  getAllChildrenNumber: ZooKeeper['getAllChildrenNumber'] = () => this.#unsupported();
  reconfigure(): Promise<never> {
    return Promise.reject(new KeeperError(ErrorCode.Unimplemented));
  }

  getConfig: ZooKeeper['getConfig'] = (options) => this.getData('/zookeeper/config', options);
  updateServerList = (servers: ZooKeeper['servers']): void => {
    this.servers = servers;
  };

  close = async (): Promise<void> => {
    await nextTurn();
    this.closed = true;
    this.ensemble.clients.delete(this);
    if (this.state !== 'expired' && this.state !== 'closed') this.change('closed', null);
  };
  abandon = (): void => undefined;
  reconnect = (): void => undefined;

  #request<T extends object>(operation: string, path: string | null, options: CallOptions, work: () => T) {
    return this.scheduler.track(this.#execute(operation, path, options, work));
  }

  async #execute<T extends object>(operation: string, path: string | null, options: CallOptions, work: () => T) {
    if (options.signal?.aborted === true) throw new CancelledError();
    if (this.state === 'expired' || this.state === 'closed') throw this.failure ?? new UsageError('Closed', 'closed');
    this.counts.set(operation, this.count(operation) + 1);
    this.busy++;
    this.maxInFlight = Math.max(this.maxInFlight, this.busy);
    let err: number | null = 0;
    try {
      await nextTurn();
      await this.ensemble.before(operation, path, this);
      if (isAborted(options)) throw new CancelledError('cancelled', true);
      const value = work();
      this.lastZxid = this.ensemble.zxid;
      const server = this.server ?? { host: 'nowhere', port: 1 };
      return { ...value, reply: { zxid: this.ensemble.zxid, server, atMs: this.options.clock.wallMs() } };
    } catch (error) {
      err = error instanceof KeeperError ? error.number : null;
      throw error;
    } finally {
      this.busy--;
      this.requests.emit({
        xid: 1,
        operation,
        path,
        bytesOut: 10,
        bytesIn: 20,
        latencyMs: 1,
        err,
        failure: err === null ? 'failed' : null,
        zxid: this.ensemble.zxid,
        server: this.server,
        atMs: this.options.clock.wallMs(),
      });
    }
  }

  #list(path: string, watch: Watcher | undefined): { children: string[]; stat: Stat } {
    this.#requirePermission(path, Perms.READ);
    if (watch !== undefined) this.#watch('child', path, watch);
    return { children: this.ensemble.children(path), stat: this.ensemble.node(path).stat };
  }

  #watch(kind: WatchKind, path: string, watcher: Watcher): void {
    if (this.watches.some((entry) => entry.kind === kind && entry.path === path && entry.watcher === watcher)) return;
    this.watches.push({ kind, path, watcher });
  }

  #addIdentity(scheme: string, auth: Uint8Array): void {
    const text = new TextDecoder().decode(auth);
    if (scheme !== 'digest') return;
    const user = text.split(':')[0] as string;
    this.ids.push({ scheme, id: `${user}:${createHash('sha1').update(text).digest('base64')}` });
  }

  #hasPermission(path: string, perm: number): boolean {
    const hasIdentity = ({ scheme, id }: Acl['id']): boolean =>
      scheme === 'world' || this.ids.some((own) => own.scheme === scheme && own.id === id);
    return this.ensemble.node(path).acl.some((entry) => (entry.perms & perm) !== 0 && hasIdentity(entry.id));
  }

  #requirePermission(path: string, perm: number): void {
    if (!this.#hasPermission(path, perm)) throw new KeeperError(ErrorCode.NoAuth, path);
  }

  #unsupported(): never {
    throw new UsageError('Unsupported', `the fake does not know this: ${getErrorCodeName(0)}`);
  }
}

// This check is a function because TypeScript would otherwise assume that `signal.aborted` is still false after an
// await.
function isAborted(options: CallOptions): boolean {
  return options.signal?.aborted === true;
}

function isTriggeredBy({ kind, path }: { kind: WatchKind; path: string }, event: WatchedEvent): boolean {
  const at = event.path as string;
  const { type } = event;
  if (kind === 'recursive') return isInSubtree(at, path) && type !== EventType.NodeChildrenChanged;
  if (path !== at) return false;
  if (kind === 'persistent') return true;
  if (kind === 'child') return type === EventType.NodeChildrenChanged || type === EventType.NodeDeleted;
  return type !== EventType.NodeChildrenChanged;
}
