/**
 * An in-memory ensemble for the transfer tests. It supports ACLs, container and TTL znodes and multiRead, and executes
 * each session's requests in order. Tests can inject seeded faults: connections lost with requests in flight, session
 * expiry, and concurrent writers.
 */

import { hash } from 'node:crypto';
import { FakeScheduler } from '#test/support/fake-scheduler.ts';
import { Emitter } from '#core/base/emitter.ts';
import { randomIntBelow, type Random } from '#core/base/random.ts';
import { encodeUtf8 } from '#core/base/utf8.ts';
import type {
  CallOptions,
  ClientState,
  CreateOptions,
  MultiOp,
  MultiReadOp,
  MultiResult,
  ReplyInfo,
  CompletedRequestRecord,
  StateChange,
  WatchedEvent,
  ZooKeeper,
} from '#core/client/api.ts';
import { OPEN_ACL, Perms, type Acl, type Id } from '#core/model/acl.ts';
import { deriveCapabilities, type ProbedServerProperties } from '#core/model/capabilities.ts';
import { CreateMode } from '#core/model/create-mode.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import {
  ConnectionLostError,
  KeeperError,
  SessionExpiredError,
  UsageError,
  type ZooError,
} from '#core/model/errors.ts';
import { matchesIpPattern } from '#core/model/ip-address.ts';
import type { Stat } from '#core/model/stat.ts';
import { formatSequenceSuffix, joinPath, getZnodeName, getParentPath } from '#core/model/znode-path.ts';
import type { JobSessionProvider } from '#core/transfer/endpoint.ts';

/** The address from which every session connects. */
export const FAKE_CLIENT_ADDRESS = '127.0.0.1';

export interface FakeZnode {
  data: Uint8Array | null;
  acl: readonly Acl[];
  mode: number;
  ttlMs: bigint | null;
  owner: bigint;
  czxid: bigint;
  mzxid: bigint;
  pzxid: bigint;
  ctime?: bigint;
  mtime?: bigint;
  version: number;
  aversion: number;
  cversion: number;
  readonly children: Set<string>;
}

/**
 * A fault to inject before a request is executed. `cut` breaks the connection, and some requests in flight may still be
 * applied. `drop` breaks it without applying any request. `expire` expires the session.
 */
export type InjectedConnectionFault = 'cut' | 'drop' | 'expire' | null;

/**
 * The number of fake ensembles so far. It gives each ensemble a unique host name, because jobs identify an ensemble by
 * its servers.
 */
let ensembleCount = 0;

export class FakeTransferEnsemble {
  readonly nodes = new Map<string, FakeZnode>();
  readonly sessions = new Set<FakeZooKeeperClientForTransfers>();
  zxid = 0x1_0000_0000n;
  requests = new Map<string, number>();
  /** Called before each request. Returns the fault to inject, or null. */
  fault: (operation: string, path: string, session: FakeZooKeeperClientForTransfers) => InjectedConnectionFault = () =>
    null;
  /** Called after each request that was executed. */
  after: (operation: string, path: string) => void = () => undefined;
  /** Whether `exists` requires the READ permission, as it does since ZooKeeper 3.8.4 and 3.9.2. */
  existsNeedsRead = false;
  /** Whether the server runs with skipACL. */
  skipsAcls = false;
  /** Whether opening a session uses up a zxid. Set it to false to simulate local sessions. */
  sessionsUseZxids = true;
  readonly random: Random;
  readonly server = { host: `fake-${++ensembleCount}`, port: 2181 };

  constructor(random: Random) {
    this.random = random;
    this.add('/', null, OPEN_ACL, CreateMode.PERSISTENT, null, 0n);
    this.add('/zookeeper', null, OPEN_ACL, CreateMode.PERSISTENT, null, 0n);
    this.add('/zookeeper/quota', null, OPEN_ACL, CreateMode.PERSISTENT, null, 0n);
  }

  /** Creates a znode as another client would. Its parent must exist. */
  put(
    path: string,
    data: Uint8Array | string | null = null,
    acl: readonly Acl[] = OPEN_ACL,
    mode: number = CreateMode.PERSISTENT,
    ttlMs: bigint | null = null,
  ): void {
    const bytes = typeof data === 'string' ? encodeUtf8(data) : data;
    this.add(path, bytes, acl, mode, ttlMs, mode === CreateMode.EPHEMERAL ? 77n : 0n);
  }

  add(
    path: string,
    data: Uint8Array | null,
    acl: readonly Acl[],
    mode: number,
    ttlMs: bigint | null,
    owner: bigint,
  ): void {
    const zxid = ++this.zxid;
    this.nodes.set(path, {
      data,
      acl,
      mode,
      ttlMs,
      owner,
      czxid: zxid,
      mzxid: zxid,
      pzxid: zxid,
      version: 0,
      aversion: 0,
      cversion: 0,
      children: new Set(),
    });
    this.#updateParent(path, (parent) => parent.children.add(getZnodeName(path)));
  }

  set(path: string, data: Uint8Array | null): void {
    const node = this.node(path);
    node.data = data;
    node.version++;
    node.mzxid = ++this.zxid;
  }

  setAcl(path: string, acl: readonly Acl[]): void {
    const node = this.node(path);
    node.acl = acl;
    node.aversion++;
    this.zxid++;
  }

  remove(path: string): void {
    this.zxid++;
    this.nodes.delete(path);
    this.#updateParent(path, (parent) => parent.children.delete(getZnodeName(path)));
  }

  /** Puts these znodes back as they were. `undefined` stands for one that did not exist. */
  restore(saved: ReadonlyMap<string, FakeZnode | undefined>): void {
    for (const [path, node] of saved) {
      if (node === undefined) this.nodes.delete(path);
      else this.nodes.set(path, node);
    }

    for (const [path, node] of saved) {
      const siblings = this.nodes.get(getParentPath(path) ?? '')?.children;
      if (node === undefined) siblings?.delete(getZnodeName(path));
      else siblings?.add(getZnodeName(path));
    }
  }

  countDescendants(path: string): number {
    const names = this.nodes.get(path)?.children.values();
    return names?.reduce((count, name) => count + 1 + this.countDescendants(joinPath(path, name)), 0) ?? -1;
  }

  node(path: string): FakeZnode {
    const node = this.nodes.get(path);
    if (node === undefined) throw new KeeperError(ErrorCode.NoNode, path);
    return node;
  }

  /** Returns a map from each relative path in the subtree to a text with its data hash, ACL, create mode and TTL. */
  dump(root: string): Map<string, string> {
    const out = new Map<string, string>();
    const visit = (path: string, relative: string): void => {
      const node = this.nodes.get(path);
      if (node === undefined) return;
      const data = node.data === null ? 'null' : `${node.data.length}:${hash('sha1', node.data)}`;
      out.set(relative, `${data} ${JSON.stringify(node.acl)} ${node.mode} ${node.ttlMs ?? ''}`);
      for (const name of [...node.children].sort())
        visit(joinPath(path, name), relative === '' ? name : `${relative}/${name}`);
    };
    visit(root, '');
    return out;
  }

  tryReadStat(path: string): Stat {
    const node = this.node(path);
    const { czxid, mzxid, pzxid, version, cversion, aversion, owner } = node;
    return {
      czxid,
      mzxid,
      pzxid,
      version,
      cversion,
      aversion,
      ctime: node.ctime ?? 0n,
      mtime: node.mtime ?? 0n,
      ephemeralOwner: owner,
      dataLength: node.data?.length ?? 0,
      numChildren: node.children.size,
    };
  }

  /** Returns a provider that opens a dedicated session on this ensemble for a job. */
  source(
    options: Partial<JobSessionProvider> & {
      readonly ids?: readonly Id[];
      readonly chroot?: string;
      readonly host?: string;
      readonly server?: ProbedServerProperties;
    } = {},
  ): JobSessionProvider {
    const { ids = [], chroot = '', host = this.server.host, server = CURRENT_SERVER, ...rest } = options;
    return {
      name: `${host}:${this.server.port}`,
      open: () => {
        if (this.sessionsUseZxids) this.zxid++;
        return Promise.resolve(
          Object.assign(new FakeZooKeeperClientForTransfers(this, ids, chroot, host), {
            capabilities: deriveCapabilities(server),
          }),
        );
      },
      close: (client) => client.close(),
      juteMaxBuffer: 1_048_575,
      identities: ids,
      ...rest,
    };
  }

  #updateParent(path: string, change: (parent: FakeZnode) => void): void {
    const parent = path === '/' ? undefined : this.nodes.get(getParentPath(path) as string);
    if (parent === undefined) return;
    change(parent);
    parent.cversion++;
    parent.pzxid = this.zxid;
  }
}

const CURRENT_SERVER: ProbedServerProperties = { product: 'zookeeper', version: '3.9.5' };

interface QueuedRequest {
  readonly operation: string;
  readonly path: string;
  readonly work: () => unknown;
  readonly resolve: (value: never) => void;
  readonly reject: (error: ZooError) => void;
}

export class FakeZooKeeperClientForTransfers implements ZooKeeper {
  readonly keeper: FakeTransferEnsemble;
  readonly ids: readonly Id[];
  readonly chroot: string;
  readonly sessionId: bigint;
  readonly sessionPassword = new Uint8Array(16);
  readonly sessionTimeoutMs = 30_000;
  readonly server;
  readonly servers;
  readonly stateChanges = new Emitter<StateChange>();
  readonly requests = new Emitter<CompletedRequestRecord>();
  readonly watchEvents = new Emitter<WatchedEvent>();
  readonly scheduler = new FakeScheduler();
  readonly bulk: ZooKeeper = this;
  readonly forPurpose = (): ZooKeeper => this;
  readonly readPolicy = this.scheduler.readPolicy;
  readonly largeReadLoss = null;
  capabilities = deriveCapabilities(CURRENT_SERVER);
  identifyServer = () => Promise.resolve(this.capabilities);
  readServerZnodeCount = (): Promise<number | null> => Promise.resolve(this.keeper.nodes.size);
  state: ClientState = 'connected';
  lastZxid = 0n;
  failure: ZooError | null = null;
  /** Whether the client process has crashed in the simulation. After a crash, no request completes. */
  dead = false;
  #queue: QueuedRequest[] = [];
  #isScheduled = false;
  #readyWaiters: { resolve: () => void; reject: (error: ZooError) => void }[] = [];

  constructor(keeper: FakeTransferEnsemble, ids: readonly Id[], chroot: string, host: string) {
    this.keeper = keeper;
    this.server = { ...keeper.server, host };
    this.servers = [this.server];
    this.ids = ids;
    this.chroot = chroot;
    this.sessionId = BigInt(keeper.sessions.size + 1);
    keeper.sessions.add(this);
  }

  readonly isSettingWatch = false;

  get load() {
    return { inFlight: this.#queue.length, queued: 0, watches: 0 };
  }

  ready(): Promise<void> {
    if (this.dead) return new Promise(() => undefined);
    if (this.state === 'connected') return Promise.resolve();
    if (this.failure !== null) return Promise.reject(this.failure);
    return new Promise((resolve, reject) => this.#readyWaiters.push({ resolve, reject }));
  }

  create(path: string, data: Uint8Array | null, options: CreateOptions = {}) {
    return this.#enqueue('create', path, () => {
      this.#checkCreate(path);
      return this.#create(path, data, options);
    });
  }

  /** Executes a multi of creates and deletes. If one operation fails, the earlier ones are rolled back. */
  multi(ops: readonly MultiOp[]) {
    const { keeper } = this;
    return this.#enqueue('multi', ops[0]?.request.path ?? '/', () => {
      const { zxid } = keeper;
      const saved = new Map<string, FakeZnode | undefined>();
      const save = (path: string): void => {
        for (const each of [this.#toServerPath(path), getParentPath(this.#toServerPath(path)) as string]) {
          const node = keeper.nodes.get(each);
          // The copy shares the set of children, because copying it for each multi would take quadratic time.
          if (!saved.has(each)) saved.set(each, node && { ...node });
        }
      };
      try {
        return {
          results: ops.map((op) => {
            // A multi is one transaction, so all its operations get the same zxid.
            keeper.zxid = zxid;
            return this.#applyMultiOp(op, save);
          }),
        };
      } catch (error) {
        keeper.restore(saved);
        throw error;
      }
    });
  }

  #applyMultiOp(op: MultiOp, save: (path: string) => void): MultiResult {
    if (op.type === 2) {
      save(op.request.path);
      this.#delete(op.request.path, op.request.version);
      return { type: 2 };
    }
    if (op.type === 5) {
      save(op.request.path);
      return { type: 5, ...this.#setData(op.request.path, op.request.data, op.request.version) };
    }
    if (op.type !== 1) throw new UsageError('Unsupported', 'not in the fake');
    const { data, acl, flags } = op.request;
    let { path } = op.request;
    if (flags === CreateMode.PERSISTENT_SEQUENTIAL) {
      const parent = this.keeper.tryReadStat(getParentPath(this.#toServerPath(path)) as string);
      path += formatSequenceSuffix((parent.cversion + parent.numChildren) / 2);
    }
    this.#checkCreate(path);
    save(path);
    return { type: 1, path: this.#create(path, data, { acl: acl ?? [] }).path };
  }

  #checkCreate(path: string): void {
    const real = this.#toServerPath(path);
    const parent = getParentPath(real) as string;
    if (!this.keeper.nodes.has(parent)) throw new KeeperError(ErrorCode.NoNode, path);
    this.#requirePermission(parent, Perms.CREATE);
    if (this.keeper.nodes.has(real)) throw new KeeperError(ErrorCode.NodeExists, path);
    if (this.keeper.node(parent).owner !== 0n) throw new KeeperError(ErrorCode.NoChildrenForEphemerals, path);
  }

  #create(
    path: string,
    data: Uint8Array | null,
    { mode = CreateMode.PERSISTENT, acl = OPEN_ACL, ttlMs }: CreateOptions,
  ) {
    const real = this.#toServerPath(path);
    this.keeper.add(
      real,
      data,
      this.#expandAuthEntries(acl),
      mode,
      ttlMs ?? null,
      mode === CreateMode.EPHEMERAL ? this.sessionId : 0n,
    );
    return { path, stat: this.keeper.tryReadStat(real) };
  }

  delete(path: string, version: number) {
    return this.#enqueue('delete', path, () => {
      this.#delete(path, version);
      return {};
    }).then(() => undefined);
  }

  #delete(path: string, version: number): void {
    const real = this.#toServerPath(path);
    const parent = getParentPath(real) as string;
    if (!this.keeper.nodes.has(parent)) throw new KeeperError(ErrorCode.NoNode, path);
    this.#requirePermission(parent, Perms.DELETE);
    const node = this.keeper.node(real);
    if (version !== -1 && version !== node.version) throw new KeeperError(ErrorCode.BadVersion, path);
    if (node.children.size > 0) throw new KeeperError(ErrorCode.NotEmpty, path);
    this.keeper.remove(real);
  }

  exists(path: string) {
    return this.#enqueue('exists', path, () => {
      const real = this.#toServerPath(path);
      if (!this.keeper.nodes.has(real)) return { stat: null };
      if (this.keeper.existsNeedsRead) this.#requirePermission(real, Perms.READ);
      return { stat: this.keeper.tryReadStat(real) };
    });
  }

  getData(path: string) {
    return this.#enqueue('getData', path, () => {
      const real = this.#toServerPath(path);
      this.#requirePermission(real, Perms.READ);
      return { data: this.keeper.node(real).data, stat: this.keeper.tryReadStat(real) };
    });
  }

  setData(path: string, data: Uint8Array | null, version: number) {
    return this.#enqueue('setData', path, () => this.#setData(path, data, version));
  }

  #setData(path: string, data: Uint8Array | null, version: number) {
    const real = this.#toServerPath(path);
    this.#requirePermission(real, Perms.WRITE);
    if (version !== -1 && version !== this.keeper.node(real).version) throw new KeeperError(ErrorCode.BadVersion, path);
    this.keeper.set(real, data);
    return { stat: this.keeper.tryReadStat(real) };
  }

  getACL(path: string) {
    return this.#enqueue('getACL', path, () => {
      const real = this.#toServerPath(path);
      const isAdmin = this.#hasPermission(real, Perms.ADMIN);
      if (!isAdmin) this.#requirePermission(real, Perms.READ);
      const mask = (entry: Acl): Acl => {
        if (isAdmin || entry.id.scheme !== 'digest') return entry;
        return { perms: entry.perms, id: { scheme: 'digest', id: `${entry.id.id.split(':')[0] as string}:x` } };
      };
      return { acl: this.keeper.node(real).acl.map(mask), stat: this.keeper.tryReadStat(real) };
    });
  }

  setACL(path: string, acl: readonly Acl[], aversion: number) {
    return this.#enqueue('setACL', path, () => {
      const real = this.#toServerPath(path);
      this.#requirePermission(real, Perms.ADMIN);
      if (aversion !== -1 && aversion !== this.keeper.node(real).aversion)
        throw new KeeperError(ErrorCode.BadVersion, path);
      this.keeper.setAcl(real, this.#expandAuthEntries(acl));
      return { stat: this.keeper.tryReadStat(real) };
    });
  }

  getChildren(path: string) {
    return this.#enqueue('getChildren', path, () => {
      const real = this.#toServerPath(path);
      this.#requirePermission(real, Perms.READ);
      return { children: [...this.keeper.node(real).children], stat: this.keeper.tryReadStat(real) };
    });
  }

  getChildrenRaw(path: string) {
    return this.getChildren(path).then(({ children, stat, reply }) => {
      const names = children.map(encodeUtf8);
      const bytes = new Uint8Array(4 + names.reduce((sum, name) => sum + 4 + name.length, 0));
      const view = new DataView(bytes.buffer);
      view.setInt32(0, names.length);
      let at = 4;
      for (const name of names) {
        view.setInt32(at, name.length);
        bytes.set(name, at + 4);
        at += 4 + name.length;
      }
      return { names: bytes, count: names.length, stat, reply };
    });
  }

  sync(path: string): Promise<ReplyInfo> {
    return this.#enqueue('sync', path, () => ({})).then(({ reply }) => reply);
  }

  multiRead(ops: readonly MultiReadOp[]) {
    return this.#enqueue('multiRead', ops[0]?.request.path ?? '/', () => {
      const results = ops.map(({ type, request }): MultiResult => {
        const real = this.#toServerPath(request.path);
        try {
          this.#requirePermission(real, Perms.READ);
          if (type === 8) return { type: 8, children: [...this.keeper.node(real).children] };
          return { type: 4, data: this.keeper.node(real).data, stat: this.keeper.tryReadStat(real) };
        } catch (error) {
          return { type: -1, err: (error as KeeperError).number };
        }
      });
      return { results };
    });
  }

  getAllChildrenNumber(path: string): Promise<number> {
    return this.#enqueue('getAllChildrenNumber', path, () => ({
      count: this.keeper.countDescendants(this.#toServerPath(path)),
    })).then(({ count }) => count);
  }

  addWatch: ZooKeeper['addWatch'] = (path) => Promise.reject(new KeeperError(ErrorCode.Unimplemented, path));
  removeWatches: ZooKeeper['removeWatches'] = () => unsupported();
  getEphemerals: ZooKeeper['getEphemerals'] = () => unsupported();
  whoAmI: ZooKeeper['whoAmI'] = () => {
    const logins = this.ids.map(({ scheme, id }) => ({ authScheme: scheme, user: id.split(':')[0] ?? '' }));
    return Promise.resolve([{ authScheme: 'ip', user: FAKE_CLIENT_ADDRESS }, ...logins]);
  };

  reconfigure(): Promise<never> {
    return Promise.reject(new KeeperError(ErrorCode.Unimplemented));
  }

  getConfig: ZooKeeper['getConfig'] = () => unsupported();
  updateServerList = (): void => undefined;
  addAuth: ZooKeeper['addAuth'] = () => unsupported();

  close(): Promise<void> {
    this.keeper.sessions.delete(this);
    if (this.failure === null) this.state = 'closed';
    return Promise.resolve();
  }

  reconnect(): void {
    this.cut();
  }

  /** Simulates a crash of the client process. Some requests in flight are applied, but none gets a reply. */
  abandon(): void {
    this.dead = true;
    this.#loseRequestsInFlight();
  }

  /**
   * Breaks the connection. Some requests in flight are applied, but all fail with a connection loss.
   *
   * @param appliedCount The number of requests to apply. The default is random.
   */
  cut(appliedCount?: number): void {
    if (this.state !== 'connected') return;
    this.#loseRequestsInFlight(appliedCount);
    this.state = 'connecting';
    setImmediate(() => {
      if (this.state !== 'connecting') return;
      this.state = 'connected';
      for (const { resolve } of this.#readyWaiters.splice(0)) resolve();
      this.#scheduleProcessing();
    });
  }

  expire(): void {
    if (this.state === 'expired' || this.state === 'closed') return;
    this.#loseRequestsInFlight();
    this.failure = new SessionExpiredError('the session has expired');
    this.state = 'expired';
    for (const { reject } of this.#readyWaiters.splice(0)) reject(this.failure);
  }

  #loseRequestsInFlight(appliedCount?: number): void {
    const lost = this.#queue.splice(0);
    const done = appliedCount ?? randomIntBelow(this.keeper.random, lost.length + 1);
    lost.forEach((request, index) => {
      try {
        if (index < done) request.work();
      } catch {
        // The reply is lost, so the client never sees this error.
      }
      if (!this.dead) request.reject(new ConnectionLostError('the connection was lost', true));
    });
  }

  #enqueue<T extends object>(
    operation: string,
    path: string,
    work: () => T,
    options: CallOptions = {},
  ): Promise<T & { readonly reply: ReplyInfo }> {
    if (this.dead) return new Promise(() => undefined);
    if (options.signal?.aborted === true) return Promise.reject(new UsageError('Closed', 'cancelled'));
    if (this.failure !== null) return Promise.reject(this.failure);
    if (this.state === 'closed') return Promise.reject(new UsageError('Closed', 'the client is closed'));
    return this.scheduler.track(
      new Promise((resolve, reject) => {
        this.#queue.push({ operation, path, work, resolve: resolve as (value: never) => void, reject });
        this.#scheduleProcessing();
      }),
    );
  }

  #scheduleProcessing(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    setImmediate(() => {
      this.#isScheduled = false;
      this.#processRequests();
    });
  }

  /** Executes a random number of queued requests, in order. */
  #processRequests(): void {
    for (
      let remaining = 1 + randomIntBelow(this.keeper.random, 24);
      remaining > 0 && this.state === 'connected' && this.#queue.length > 0;
      remaining--
    ) {
      const first = this.#queue[0] as QueuedRequest;
      const fault = this.keeper.fault(first.operation, first.path, this);
      if (fault === 'cut') this.cut();
      else if (fault === 'drop') this.cut(0);
      else if (fault === 'expire') this.expire();
      else this.#execute(this.#queue.shift() as QueuedRequest);
    }
    if (this.#queue.length > 0 && this.state === 'connected') this.#scheduleProcessing();
  }

  #execute({ operation, path, work, resolve, reject }: QueuedRequest): void {
    this.keeper.requests.set(operation, (this.keeper.requests.get(operation) ?? 0) + 1);
    try {
      const value = work() as object;
      this.lastZxid = this.keeper.zxid;
      const reply: ReplyInfo = { zxid: this.keeper.zxid, server: this.server, atMs: 0 };
      if (!this.dead) resolve({ ...value, reply } as never);
    } catch (error) {
      if (!this.dead) reject(error as ZooError);
    }
    this.keeper.after(operation, path);
  }

  #toServerPath(path: string): string {
    return path === '/' ? this.chroot || '/' : `${this.chroot}${path}`;
  }

  #hasPermission(path: string, perm: number): boolean {
    const isUnchecked = this.keeper.skipsAcls || this.ids.some(({ scheme }) => scheme === 'super');
    if (isUnchecked) return this.keeper.node(path) !== undefined;
    const matches = (id: Id): boolean =>
      id.scheme === 'world' ||
      (id.scheme === 'ip' && matchesIpPattern(FAKE_CLIENT_ADDRESS, id.id) === true) ||
      this.ids.some((own) => own.scheme === id.scheme && own.id === id.id);
    return this.keeper.node(path).acl.some(({ perms, id }) => (perms & perm) !== 0 && matches(id));
  }

  #requirePermission(path: string, perm: number): void {
    if (!this.#hasPermission(path, perm)) throw new KeeperError(ErrorCode.NoAuth, path);
  }

  #expandAuthEntries(acl: readonly Acl[]): readonly Acl[] {
    return acl.flatMap((entry) =>
      entry.id.scheme === 'auth' ? this.ids.map((id) => ({ perms: entry.perms, id })) : [entry],
    );
  }
}

function unsupported(): Promise<never> {
  return Promise.reject(new UsageError('Unsupported', 'not in the fake'));
}
