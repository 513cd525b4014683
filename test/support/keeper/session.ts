/** One client session of the fake Keeper, with its requests, replies and watches. */

import { createHash } from 'node:crypto';
import type { Socket } from 'node:net';
import { Perms, type Acl, type Id } from '#core/model/acl.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { KeeperError } from '#core/model/errors.ts';
import { AddWatchMode, EventType, KeeperState, WatcherType } from '#core/model/watch.ts';
import { listPathsFromRoot } from '#core/model/znode-path.ts';
import { encodeFrame, toFramePart, type FramePart } from '#core/wire/framing.ts';
import { JuteReader } from '#core/wire/jute/jute-reader.ts';
import { OpCode } from '#core/wire/op-code.ts';
import { OPERATIONS_BY_CODE } from '#core/wire/operations.ts';
import {
  ErrorResponse,
  MultiHeader,
  ReplyHeader,
  RequestHeader,
  WatcherEvent,
  ReservedXid,
} from '#core/wire/records/headers.ts';
import type { KeeperRelease } from './releases.ts';
import type { FakeKeeperStorage, KeeperTreeEvent } from './storage.ts';

/** The union of the fields of all request types. Each operation reads only the fields that its own request type has. */
interface Request {
  readonly path: string;
  readonly data: Uint8Array | null;
  readonly acl: readonly Acl[] | null;
  readonly flags: number;
  readonly version: number;
  readonly watch: boolean;
  readonly mode: number;
  readonly type: number;
  readonly scheme: string;
  readonly auth: Uint8Array;
}

type MultiOperations = readonly { readonly type: number; readonly request: Request }[];
type WatchKind = 'data' | 'child' | 'persistent' | 'recursive';

const KINDS_BY_TYPE: Readonly<Record<number, readonly WatchKind[]>> = {
  [WatcherType.Children]: ['child'],
  [WatcherType.Data]: ['data'],
  [WatcherType.Any]: ['data', 'child', 'persistent', 'recursive'],
  [WatcherType.Persistent]: ['persistent'],
  [WatcherType.PersistentRecursive]: ['recursive'],
};
const WRITES: readonly number[] = [
  OpCode.create,
  OpCode.create2,
  OpCode.createContainer,
  OpCode.delete,
  OpCode.setData,
  OpCode.setAcl,
  OpCode.check,
  OpCode.sync,
];
const MULTI_END = toFramePart(MultiHeader, { type: -1, done: true, err: -1 });

export interface FakeKeeperSessionDeps {
  readonly release: KeeperRelease;
  readonly storage: FakeKeeperStorage;
  readonly isOnFollower: () => boolean;
  readonly broadcast: (events: readonly KeeperTreeEvent[]) => void;
  readonly onUnknownOperation: (opcode: number) => void;
}

export class FakeKeeperSession {
  readonly id: bigint;
  readonly socket: Socket;
  readonly timeoutMs: number;
  readonly startedAtMs = Date.now();
  readonly identities: Id[] = [];
  /** The session's watches, each as the string `kind path`. */
  readonly watches = new Set<string>();
  received = 0;
  /** When the leader last heard of this session. */
  renewedAtMs = Date.now();
  readonly #context: FakeKeeperSessionDeps;

  constructor(id: bigint, socket: Socket, timeoutMs: number, context: FakeKeeperSessionDeps) {
    this.id = id;
    this.socket = socket;
    this.timeoutMs = timeoutMs;
    this.#context = context;
  }

  receive(payload: Uint8Array): void {
    const { release, storage, onUnknownOperation } = this.#context;
    const reader = new JuteReader(payload);
    const { xid, type } = RequestHeader.read(reader);
    const request: unknown = OPERATIONS_BY_CODE.get(type)?.request?.read(reader);
    const operations = type === OpCode.multi || type === OpCode.multiRead ? (request as MultiOperations) : [];
    const unknown = [type, ...operations.map((each) => each.type)].find((opcode) => !release.operations.has(opcode));
    this.received++;
    // A follower answers reads without telling the leader (ClickHouse issue 111102).
    if (!this.#context.isOnFollower() || [OpCode.ping, OpCode.multi, ...WRITES].includes(type))
      this.renewedAtMs = Date.now();
    if (unknown !== undefined) onUnknownOperation(unknown);
    // Keeper closes the connection without a reply for an unknown operation, and also for closeSession.
    if (unknown !== undefined || type === OpCode.closeSession) return void this.socket.end();
    let body: FramePart[] = [];
    let err = 0;
    try {
      if (type === OpCode.multi) body = this.#runMulti(operations);
      else if (type === OpCode.multiRead) body = this.#runMultiRead(operations);
      else if (WRITES.includes(type)) body = this.#transact(() => this.#run(type, request as Request));
      else body = this.#run(type, request as Request);
    } catch (error) {
      if (!(error instanceof KeeperError)) throw error;
      err = error.number;
    }
    this.socket.write(encodeFrame(toFramePart(ReplyHeader, { xid, zxid: storage.zxid, err }), ...body));
  }

  notify({ type, path }: KeeperTreeEvent): void {
    const isChildEvent = type === EventType.NodeChildrenChanged;
    const hits = [
      !isChildEvent && this.watches.delete(`data ${path}`),
      (isChildEvent || type === EventType.NodeDeleted) && this.watches.delete(`child ${path}`),
      this.watches.has(`persistent ${path}`),
    ];
    if (hits.includes(true)) this.#sendEvent(type, path);
    if (isChildEvent) return;
    // Keeper reports the watched path instead of the changed one (ClickHouse issue 115475).
    for (const root of listPathsFromRoot(path)) if (this.watches.has(`recursive ${root}`)) this.#sendEvent(type, root);
  }

  #sendEvent(type: EventType, path: string): void {
    if (!this.socket.writable) return;
    const header = toFramePart(ReplyHeader, { xid: ReservedXid.NOTIFICATION, zxid: -1n, err: 0 });
    this.socket.write(encodeFrame(header, toFramePart(WatcherEvent, { type, state: KeeperState.SyncConnected, path })));
  }

  #transact(write: () => FramePart[]): FramePart[] {
    const { result, events } = this.#context.storage.transact(write);
    this.#context.broadcast(events);
    return result;
  }

  #run(type: number, request: Request): FramePart[] {
    const result = this.#execute(type, request);
    const codec = OPERATIONS_BY_CODE.get(type)?.response ?? null;
    return result === null || codec === null ? [] : [toFramePart(codec, result)];
  }

  /** Executes one operation. Returns the fields of the reply, or null for a reply without a body. */
  #execute(type: number, request: Request): object | null {
    const { storage } = this.#context;
    if (type === OpCode.ping) return null;
    const { path, data, acl, flags, version } = request;
    switch (type) {
      case OpCode.create:
      case OpCode.create2:
      case OpCode.createContainer: {
        const created = storage.create(path, data, acl ?? [], flags, this);
        return { path: created, stat: storage.check(created, -1).stat };
      }
      case OpCode.delete:
        storage.delete(path, version, this);
        return null;
      case OpCode.setData:
        return { stat: storage.setData(path, data, version, this) };
      case OpCode.setAcl:
        return { stat: storage.setAcl(path, acl ?? [], version, this) };
      case OpCode.check:
        return storage.check(path, version);
      case OpCode.sync:
        return { path };
      case OpCode.getAcl:
        return storage.read(path, this, Perms.READ | Perms.ADMIN);
      case OpCode.exists:
        if (request.watch) this.watches.add(`data ${path}`);
        return storage.read(path, this, 0);
      case OpCode.auth:
        return this.#authenticate(request);
      case OpCode.addWatch:
        // Reply without a body, as ClickHouse Keeper did for addWatch before March 2026.
        this.watches.add(`${request.mode === AddWatchMode.PERSISTENT ? 'persistent' : 'recursive'} ${path}`);
        return null;
      case OpCode.checkWatches:
      case OpCode.removeWatches: {
        const keys = KINDS_BY_TYPE[request.type]!.map((kind) => `${kind} ${path}`);
        if (!keys.some((key) => this.watches.has(key))) throw new KeeperError(ErrorCode.NoWatcher);
        if (type === OpCode.removeWatches) for (const key of keys) this.watches.delete(key);
        return null;
      }
      default: {
        const znode = storage.read(path, this, Perms.READ);
        if (request.watch) this.watches.add(`${type === OpCode.getData ? 'data' : 'child'} ${path}`);
        return znode;
      }
    }
  }

  #authenticate({ scheme, auth }: Request): null {
    const credentials = new TextDecoder().decode(auth);
    if (scheme !== 'digest' || !credentials.includes(':')) throw new KeeperError(ErrorCode.AuthFailed);
    const hash = createHash('sha1').update(credentials).digest('base64');
    this.identities.push({ scheme, id: `${credentials.split(':')[0]}:${hash}` });
    return null;
  }

  #runMulti(operations: MultiOperations): FramePart[] {
    let applied = 0;
    try {
      const runPart = ({ type, request }: MultiOperations[number]): FramePart[] => {
        const body = this.#run(type, request);
        applied++;
        return [toFramePart(MultiHeader, { type, done: false, err: 0 }), ...body];
      };
      return this.#transact(() => [...operations.flatMap(runPart), MULTI_END]);
    } catch (error) {
      // NoAuth fails the whole multi request, so the reply has no results for the individual operations.
      if (!(error instanceof KeeperError) || error.code === 'NoAuth') throw error;
      const codes = operations.map((_, index) =>
        index < applied ? 0 : index === applied ? error.number : ErrorCode.RuntimeInconsistency,
      );
      const results = codes.flatMap((err) => [
        toFramePart(MultiHeader, { type: -1, done: false, err }),
        toFramePart(ErrorResponse, { err }),
      ]);
      return [...results, MULTI_END];
    }
  }

  /**
   * Runs a multiRead. If an operation fails, its result has a header with the operation's own opcode and the error
   * code, and no body.
   */
  #runMultiRead(operations: MultiOperations): FramePart[] {
    const results = operations.flatMap(({ type, request }) => {
      try {
        return [toFramePart(MultiHeader, { type, done: false, err: 0 }), ...this.#run(type, request)];
      } catch (error) {
        if (!(error instanceof KeeperError)) throw error;
        return [toFramePart(MultiHeader, { type, done: false, err: error.number })];
      }
    });
    return [...results, MULTI_END];
  }
}
