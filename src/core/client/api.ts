/** The public types of the client: the options of `connectZooKeeper` and the interface that it returns. */

import type { Clock } from '../base/clock.ts';
import type { Event } from '../base/emitter.ts';
import type { KeyedMessage } from '../base/keyed-message.ts';
import type { Logger } from '../base/logger.ts';
import type { Random } from '../base/random.ts';
import type { CancelSignal } from '../base/signal.ts';
import type { Acl } from '../model/acl.ts';
import type { Feature, ServerCapabilities, ProbedServerProperties } from '../model/capabilities.ts';
import type { CreateMode } from '../model/create-mode.ts';
import type { ZooError } from '../model/errors.ts';
import type { ReadPurpose } from '../model/read-cost.ts';
import type { Stat } from '../model/stat.ts';
import type { AddWatchMode, EventType, KeeperState, WatcherType } from '../model/watch.ts';
import type { MultiOp, MultiReadOp, MultiResult } from '../wire/operations/multi.ts';
import type { LargeReadLoss } from './large-read-loss.ts';
import type { ReadAccount, ReadPolicy } from './read-policy.ts';
import type { ReplySize } from './request-size.ts';
import type { RequestScheduler } from './request-scheduler.ts';
import type { SaslLogin } from './sasl.ts';
import type { ServerAddress, Transport } from './transport.ts';

export interface AuthInfo {
  readonly scheme: string;
  readonly auth: Uint8Array;
}

export interface ClientOptions {
  /**
   * The format is `host[:port][,host[:port]...][/chroot]`, with IPv6 addresses in brackets. The default port is 2181.
   */
  readonly connectString: string;
  /** The requested session timeout. The server may negotiate a different value. Defaults to 30,000. */
  readonly sessionTimeoutMs?: number;
  /**
   * The timeout of one connection attempt. The default is the session timeout divided by the number of servers, but at
   * least 1,000 ms.
   */
  readonly connectTimeoutMs?: number;
  /** Whether the client may connect to a read-only server, which has lost its quorum. Defaults to false. */
  readonly canBeReadOnly?: boolean;
  /** Whether a read-only server is used only after every other server has been tried. Defaults to false. */
  readonly prefersWritable?: boolean;
  /** The maximum number of outstanding requests, apart from those of `bulk`. Defaults to 128. */
  readonly maxInFlight?: number;
  /** The scheduler that this session shares with others on the same link. By default, it has its own. */
  readonly scheduler?: RequestScheduler;
  /** Whether bulk reads are sent exactly as given, without a stat before them or another operation in their place. */
  readonly isVerbatim?: boolean;
  /** The maximum number of requests that wait to be sent. Further requests are rejected. Defaults to 100,000. */
  readonly queuedMax?: number;
  /** The server's jute.maxbuffer. The client rejects a larger request without sending it. Defaults to 1,048,575. */
  readonly juteMaxBuffer?: number;
  /** Credentials that are sent on every connection, before any request. */
  readonly auth?: readonly AuthInfo[];
  /** The SASL login that runs first on every connection. A rejected login ends the client. */
  readonly sasl?: SaslLogin | undefined;
  /**
   * Whether the session is Zooscope's own, and not one of the user's clients.
   *
   * @internal
   */
  readonly isZooscope?: boolean;
  /** An existing session to resume. If the password is wrong, the client ends in the `expired` state. */
  readonly session?: { readonly id: bigint; readonly password: Uint8Array };
  /** Whether to try the servers in the given order instead of a random order. Defaults to false. */
  readonly keepServerOrder?: boolean;
  /**
   * The known product and version of the server. Set this for an embedded server, so that the client does not probe it.
   */
  readonly knownServer?: ProbedServerProperties | undefined;
  /** If set, the first server is asked for its version over this transport, already during the session's handshake. */
  readonly earlyProbeTransport?: Transport | undefined;
  /** Called immediately before each write is sent. If it returns an error, the write fails with it and is not sent. */
  readonly checkWrite?: (() => ZooError | null) | undefined;
  /** @internal Called for each write that the server confirms, before its caller continues. */
  readonly onWritten?: ((write: AppliedWrite) => void) | undefined;
  readonly transport: Transport;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger?: Logger;
}

/**
 * The connection state of a client.
 *
 * - `connecting`: There is no connection, but an existing session may still be alive.
 * - `connected`, `connectedReadOnly`: The server is serving requests.
 * - `expired`, `authFailed`, `closed`: These states are final.
 */
export type ClientState = 'connecting' | 'connected' | 'connectedReadOnly' | 'expired' | 'authFailed' | 'closed';

export interface StateChange {
  readonly state: ClientState;
  readonly previous: ClientState;
  /** The server of the current or most recent connection. */
  readonly server: ServerAddress | null;
  /** A short, human-readable reason for the state change. */
  readonly reason: string | null;
  /** `reason` with its message key, if it has one. */
  readonly reasonKeyed?: KeyedMessage;
  /** The wall-clock time of the state change, in milliseconds. */
  readonly atMs: number;
}

/** Metadata of a reply: the zxid in its header, the server that sent it, and the time it arrived. */
export interface ReplyInfo {
  readonly zxid: bigint;
  readonly server: ServerAddress;
  /** The wall-clock time at which the reply arrived, in milliseconds. */
  readonly atMs: number;
}

/** Describes one completed request for the request log. */
export interface CompletedRequestRecord {
  readonly xid: number;
  readonly operation: string;
  /** Absent for the client's own requests, such as those that restore watches. */
  readonly purpose?: ReadPurpose | undefined;
  readonly path: string | null;
  readonly bytesOut: number;
  readonly bytesIn: number;
  /** The time from sending the request to receiving its reply, or null if the request was never sent. */
  readonly latencyMs: number | null;
  /** The server's error code (0 for success), or null if no reply arrived. */
  readonly err: number | null;
  /** The reason for a client-side failure, such as cancellation or connection loss. It is null otherwise. */
  readonly failure: string | null;
  readonly zxid: bigint | null;
  readonly server: ServerAddress | null;
  /** The wall-clock time at which the request completed or failed, in milliseconds. */
  readonly atMs: number;
}

/** @internal A write that the server has confirmed. Its paths include the chroot. */
export interface AppliedWrite {
  readonly zxid: bigint;
  readonly deletedPaths: readonly string[];
  /** A stat has no zxid for the ACL, so only its version identifies this write. */
  readonly acl?: { readonly path: string; readonly stat: Stat };
}

export interface WatchedEvent {
  readonly type: EventType;
  readonly state: KeeperState;
  /** The znode path without the chroot, or null for the event that reports the end of the session. */
  readonly path: string | null;
  /** The zxid of the transaction that triggered the event. Only ZooKeeper 3.9 and later report it. */
  readonly zxid: bigint | null;
}

/**
 * A callback for watch events. Events and replies are delivered in order, so the watcher runs before any read returns
 * the changed data.
 *
 * The watcher receives one final event when removeWatches removes it (a ...WatchRemoved type). It also receives one
 * when the session expires or authentication fails (type None, path null). If a watcher throws, the exception is
 * logged.
 */
export type Watcher = (event: WatchedEvent) => void;

export interface CallOptions extends ReplySize {
  readonly signal?: CancelSignal | undefined;
  /**
   * Called just before the request is sent. If it returns true, the request fails with a CancelledError instead. Unlike
   * `signal`, it never abandons a request that was sent, so the outcome of a write stays known.
   */
  readonly isWithdrawn?: (() => boolean) | undefined;
}
export interface ReadOptions extends CallOptions {
  readonly watch?: Watcher | undefined;
  /** The znode's stat, if it was just read. A bulk or automatic read then needs no other, and a child list returns it. */
  readonly stat?: Stat | undefined;
  /**
   * Whether the path is the one on the server. Such a read must not set a watch.
   *
   * @internal
   */
  readonly ignoresChroot?: true | undefined;
}
export interface CreateOptions extends CallOptions {
  /** Defaults to PERSISTENT. */
  readonly mode?: CreateMode;
  /** Defaults to world:anyone:cdrwa. */
  readonly acl?: readonly Acl[];
  /** The time to live, which applies only to the TTL modes. */
  readonly ttlMs?: bigint;
}

/**
 * The arguments of ZooKeeperAdmin.reconfigure, as comma-separated lists. Specify either the joining and leaving
 * servers, or the complete new membership.
 */
export interface ReconfigChange {
  readonly joiningServers?: string | undefined;
  readonly leavingServers?: string | undefined;
  readonly newMembers?: string | undefined;
  /** The expected version of the current configuration. If it is omitted, any version matches. */
  readonly fromConfig?: bigint | undefined;
}

export interface WithStat {
  readonly stat: Stat;
  readonly reply: ReplyInfo;
}

/** Tells the producers of a session's bulk requests when to submit more. */
export interface BulkScheduler {
  /** The number of bulk requests that the connection may have in flight now. A multi counts as several. */
  readonly window: number;
  /** The number of this session's bulk requests in flight. */
  readonly inFlight: number;
  /** The moving average of the session's latency, or null before the first reply. */
  readonly latencyMs: number | null;
  /** Whether another bulk request would be sent soon. */
  readonly hasRoom: boolean;
  /** Resolves when there is room. Another producer may take it first. */
  waitForRoom(): Promise<void>;
  /**
   * Starts `task` for each item in order, while there is room. Tasks send their requests through `bulk`, and may call
   * `map` themselves.
   *
   * @returns The results in the order of the items.
   * @throws The first error from a task, after which no further task starts, or CancelledError if the signal is aborted.
   */
  map<T, R>(
    items: readonly T[],
    signal: CancelSignal | undefined,
    task: (item: T, index: number) => Promise<R>,
  ): Promise<R[]>;
}

/**
 * A session with a ZooKeeper ensemble. The operations have the same names and semantics as in Apache's Java client.
 *
 * A failed operation rejects with a ZooError: KeeperError (an error code from the server), UsageError (the request was
 * invalid and was not sent), ConnectionLostError, SessionExpiredError, AuthFailedError, CancelledError or WireError. A
 * request that the server does not support is not sent, and rejects with UnsupportedError, which is a KeeperError.
 *
 * Requests issued while the client is connecting wait for the connection. When a connection is lost, all pending
 * requests are rejected, as in Apache's client. `retrySafe` is false for those that were sent and true for those that
 * were still queued. No request is ever sent twice.
 *
 * A request that is cancelled after it was sent may still take effect, but it registers no watch.
 */
export interface ZooKeeper {
  readonly state: ClientState;
  readonly sessionId: bigint;
  /** The session password, which another client needs in order to resume this session. */
  readonly sessionPassword: Uint8Array;
  /** The negotiated session timeout, or 0 before the first connection. */
  readonly sessionTimeoutMs: number;
  readonly server: ServerAddress | null;
  readonly servers: readonly ServerAddress[];
  readonly chroot: string;
  /** The highest zxid seen in any reply. */
  readonly lastZxid: bigint;
  /**
   * Emits state changes. A failed connection attempt is emitted as a change from `connecting` to `connecting`, once for
   * each distinct reason.
   */
  readonly stateChanges: Event<StateChange>;
  /** Emits a record for every completed request except pings. */
  readonly requests: Event<CompletedRequestRecord>;
  /** Emits every watch event, immediately after its watchers have been called with the same event object. */
  readonly watchEvents: Event<WatchedEvent>;
  /** The current numbers of outstanding requests, queued requests and registered watchers. */
  readonly load: { readonly inFlight: number; readonly queued: number; readonly watches: number };
  /**
   * Whether a request with a watch is unanswered. The server may then have a watch that `load` does not count.
   *
   * @internal
   */
  readonly isSettingWatch: boolean;
  /**
   * The same session, for work with many requests. They wait for the connection's scheduler, and keep their order among
   * themselves. Other requests overtake them while they wait. In the app, a read of unknown size first reads a stat,
   * and so loses its place.
   *
   * @internal
   */
  readonly bulk: ZooKeeper;
  /** @internal */
  readonly scheduler: BulkScheduler;
  /**
   * The same session, for the requests of one purpose. A read that the policy withholds rejects with ReadWithheldError.
   * Work that repeats passes its own account, and waits for `readPolicy.getWaitMs` between its runs.
   *
   * @internal
   */
  forPurpose(purpose: ReadPurpose | ReadAccount): ZooKeeper;
  /**
   * The policy that this session shares with the others of its connection.
   *
   * @internal
   */
  readonly readPolicy: ReadPolicy;
  /**
   * The last time that this session lost its connection during large reads.
   *
   * @internal
   */
  readonly largeReadLoss: LargeReadLoss | null;

  /**
   * What is known about the features of the current server. The handshake identifies the server product and its basic
   * behavior. Most features stay `unknown` until `identifyServer` is called or a request needs them. Every new
   * connection resets this value.
   */
  readonly capabilities: ServerCapabilities;
  /**
   * Determines the version and the features of the current server. This costs one `srvr` command and at most one read
   * per connection, unless `srvr` gets no reply. If the client is not connected, the result is the current
   * `capabilities`, without waiting. The promise never rejects.
   *
   * @param expected A feature that the caller will soon need. Its other probes then run at the same time, and an
   *   unanswered `srvr` is repeated at once.
   */
  identifyServer(expected?: Feature): Promise<ServerCapabilities>;
  /**
   * Returns the number of znodes on the whole server, also outside a chroot, from a `srvr` reply of the last minute. It
   * is null if the client is not connected or the server does not report it. The promise never rejects.
   *
   * @internal
   */
  readServerZnodeCount(): Promise<number | null>;

  /** Resolves once the client is connected. Rejects if the session ends or the signal is aborted first. */
  ready(options?: CallOptions): Promise<void>;

  /**
   * Sends create2, createContainer or createTTL, depending on the mode. On a server without create2, it sends create
   * followed by exists.
   */
  create(path: string, data: Uint8Array | null, options?: CreateOptions): Promise<WithStat & { readonly path: string }>;
  /** @param version The expected data version, or -1 to match any version. */
  delete(path: string, version: number, options?: CallOptions): Promise<void>;
  /** @returns A result whose `stat` is null if the znode does not exist. */
  exists(path: string, options?: ReadOptions): Promise<{ readonly stat: Stat | null; readonly reply: ReplyInfo }>;
  getData(path: string, options?: ReadOptions): Promise<WithStat & { readonly data: Uint8Array | null }>;
  setData(path: string, data: Uint8Array | null, version: number, options?: CallOptions): Promise<WithStat>;
  getACL(path: string, options?: CallOptions): Promise<WithStat & { readonly acl: readonly Acl[] }>;
  /** @param aversion The expected ACL version, or -1 to match any version. */
  setACL(path: string, acl: readonly Acl[], aversion: number, options?: CallOptions): Promise<WithStat>;
  /** Lists the children of a znode with a getChildren2 request. */
  getChildren(path: string, options?: ReadOptions): Promise<WithStat & { readonly children: readonly string[] }>;
  /** Like `getChildren`, but does not decode the names. `names` is the raw Jute vector, including its count prefix. */
  getChildrenRaw(
    path: string,
    options?: ReadOptions,
  ): Promise<WithStat & { readonly names: Uint8Array; readonly count: number }>;
  sync(path: string, options?: CallOptions): Promise<ReplyInfo>;
  /**
   * Runs the operations atomically. If one fails, the call rejects with MultiError, a KeeperError that has `results`
   * and `failedIndex`.
   */
  multi(
    ops: readonly MultiOp[],
    options?: CallOptions,
  ): Promise<{ readonly results: readonly MultiResult[]; readonly reply: ReplyInfo }>;
  /** Runs several reads in one request. Each read succeeds or fails independently. */
  multiRead(
    ops: readonly MultiReadOp[],
    options?: CallOptions,
  ): Promise<{ readonly results: readonly MultiResult[]; readonly reply: ReplyInfo }>;
  addWatch(path: string, mode: AddWatchMode, watch: Watcher, options?: CallOptions): Promise<void>;
  /**
   * @param watch The watcher to remove, or null to remove all watchers of the given type.
   * @throws KeeperError (NoWatcher) if no watcher matches.
   */
  removeWatches(
    path: string,
    watch: Watcher | null,
    type: WatcherType,
    options?: CallOptions & { readonly local?: boolean },
  ): Promise<void>;
  getEphemerals(prefix: string, options?: CallOptions): Promise<readonly string[]>;
  getAllChildrenNumber(path: string, options?: CallOptions): Promise<number>;
  whoAmI(options?: CallOptions): Promise<readonly { readonly authScheme: string; readonly user: string }[]>;
  /** Reads /zookeeper/config (/keeper/config on ClickHouse Keeper), ignoring the chroot. */
  getConfig(options?: ReadOptions): Promise<WithStat & { readonly data: Uint8Array | null }>;
  /**
   * Changes the membership of the ensemble (ZooKeeper 3.5 and later).
   *
   * @returns The new configuration.
   */
  reconfigure(change: ReconfigChange, options?: CallOptions): Promise<WithStat & { readonly data: Uint8Array | null }>;
  /**
   * Replaces the server list. If the current server is not in the new list, the session moves to another server as soon
   * as no requests are pending.
   *
   * @throws UsageError (NoServers) if the list is empty.
   */
  updateServerList(servers: readonly ServerAddress[]): void;
  /**
   * Sends a credential now, and again after every reconnect.
   *
   * @throws AuthFailedError if the server rejects the credential, which also ends the client.
   */
  addAuth(scheme: string, auth: Uint8Array, options?: CallOptions): Promise<void>;
  /**
   * Closes the session on the server and ends the client. Waits no longer than the session timeout, and never rejects.
   */
  close(): Promise<void>;
  /** Drops the connection and resumes the session on a new one, as after a network failure. */
  reconnect(): void;
  /** Drops the connection without closing the session, as a crash would. */
  abandon(): void;
  /** The error that ended the client, or null if the client is still running or was closed normally. */
  readonly failure: ZooError | null;
}

export type { MultiOp, MultiReadOp, MultiResult, WatcherType };
