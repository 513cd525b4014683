/**
 * Represents an ensemble as the source or target of a transfer. It replaces an expired session, and retries reads after
 * transient errors. It never retries writes, because only the caller can determine whether a write took effect.
 */

import type { Clock } from '../base/clock.ts';
import type { CancelSignal } from '../base/signal.ts';
import type { ZooKeeper } from '../client/api.ts';
import { isThere } from '../client/presence.ts';
import type { SessionIdentities } from '../model/acl-rights.ts';
import type { Id } from '../model/acl.ts';
import { deriveCapabilities, type ServerCapabilities } from '../model/capabilities.ts';
import {
  AuthFailedError,
  CancelledError,
  ConnectionLostError,
  KeeperError,
  UsageError,
  ZooError,
} from '../model/errors.ts';
import { pause, throwIfCancelled, withTimeout } from '../tasks/cancel.ts';
import { Pace, type RequestKind } from './pace.ts';

/** Opens and closes the sessions of a job, and describes the ensemble behind them. */
export interface EndpointSource {
  /** The name for messages and export files: the connect string, without credentials. */
  readonly name: string;
  /**
   * Identifies the network in which the host names resolve, if it is not this machine's. Two Kubernetes clusters may
   * each have a `zookeeper:2181`.
   */
  readonly network?: string | undefined;
  /** Returns a session, which may still be connecting. It is called again after the previous session has expired. */
  open(): Promise<ZooKeeper>;
  /** Closes a session that `open` returned. It does nothing if the session is shared with other code. */
  close(client: ZooKeeper): Promise<void>;
  /** The servers' jute.maxbuffer, in bytes. */
  readonly requestBytesMax: number;
  /** Whether to read one znode per request, even if the servers support multiRead. */
  readonly singleReads?: boolean;
  /** The identities that the session certainly has, excluding world:anyone. */
  readonly identities: readonly Id[];
  /** Set if the source is not a live ensemble, but a tree rebuilt as of this time. */
  readonly asOfMs?: number;
}

/** How long a transfer waits for an unreachable ensemble before it gives up. */
export const PATIENCE_MS = 60_000;
const PAUSE_MS = 200;
/** If a read loses the connection this many times, the read itself is probably the cause. */
const TRIES_MAX = 8;

export interface EndpointOptions {
  readonly patienceMs?: number | undefined;
  /** Called when the endpoint starts or stops waiting for a connection. */
  readonly onWaiting?: ((waiting: boolean) => void) | undefined;
}

export class Endpoint {
  readonly source: EndpointSource;
  readonly pace: Pace;
  readonly clock: Clock;
  readonly signal: CancelSignal;
  readonly #patienceMs: number;
  readonly #onWaiting: (waiting: boolean) => void;
  #client: ZooKeeper | null = null;
  #connecting: Promise<ZooKeeper> | null = null;
  #capabilities: ServerCapabilities | null = null;
  #identities: Promise<SessionIdentities> | null = null;
  /** The number of sessions that ended and had to be replaced. */
  sessionsLost = 0;
  /** The number of requests sent. */
  requests = 0;

  constructor(source: EndpointSource, clock: Clock, signal: CancelSignal, options: EndpointOptions = {}) {
    this.source = source;
    this.pace = new Pace(clock);
    this.clock = clock;
    this.signal = signal;
    this.#patienceMs = options.patienceMs ?? PATIENCE_MS;
    this.#onWaiting = options.onWaiting ?? (() => undefined);
  }

  /** The maximum size of a request that every server accepts. */
  get requestBytesMax(): number {
    return this.source.requestBytesMax;
  }

  /** The session if it is currently connected, and null otherwise. */
  get ready(): ZooKeeper | null {
    const client = this.#client;
    return client !== null && (client.state === 'connected' || client.state === 'connectedReadOnly') ? client : null;
  }

  /**
   * Returns a connected session. Errors from `open` are rethrown.
   *
   * @throws UsageError Unreachable if no connection is made in time.
   * @throws AuthFailedError if the credentials are rejected.
   * @throws CancelledError if the job is cancelled.
   */
  async client(): Promise<ZooKeeper> {
    const client =
      this.ready ?? (await (this.#connecting ??= this.#connect().finally(() => (this.#connecting = null))));
    return client;
  }

  /** The server's capabilities. They are reliable only after `prepare` has resolved. */
  get capabilities(): ServerCapabilities {
    return this.#capabilities ?? this.#client?.capabilities ?? deriveCapabilities({ product: 'zookeeper' });
  }

  /** Whether multiRead may be used. It is false until `prepare` has resolved. */
  get multiRead(): boolean {
    return this.source.singleReads !== true && this.#capabilities?.features.multiRead === 'yes';
  }

  /** Connects and detects the server's capabilities. Throws the same errors as `client`. */
  async prepare(): Promise<ZooKeeper> {
    const client = await this.client();
    this.#capabilities ??= this.source.singleReads === true ? client.capabilities : await client.identifyServer();
    return client;
  }

  /**
   * Sends an idempotent request, and retries it after transient errors. After MAX_ATTEMPTS, the last transient error is
   * thrown. All other errors of the request and of `client` are thrown immediately.
   */
  async read<T>(kind: RequestKind, request: (client: ZooKeeper) => Promise<T>): Promise<T> {
    for (let tries = 1; ; tries++) {
      try {
        return await this.once(kind, request);
      } catch (error) {
        if (!isPassing(error) || tries >= TRIES_MAX) throw error;
        if (!isWeather(error) || tries > 2) await pause(this.clock, PAUSE_MS * tries, this.signal);
      }
    }
  }

  /** Waits for a connection and sends a request without retrying. Transient errors are thrown like any other. */
  once<T>(kind: RequestKind, request: (client: ZooKeeper) => Promise<T>): Promise<T> {
    const client = this.ready;
    return client === null
      ? this.client().then((connected) => this.#send(connected, kind, request))
      : this.#send(client, kind, request);
  }

  /**
   * Sends a request without waiting for a connection, so that requests are sent in call order.
   *
   * @throws ConnectionLostError with `retrySafe` set if there is no connection.
   */
  now<T>(kind: RequestKind, request: (client: ZooKeeper) => Promise<T>): Promise<T> {
    const client = this.ready;
    if (client === null) return Promise.reject(new ConnectionLostError('there is no connection', false));
    return this.#send(client, kind, request);
  }

  #send<T>(client: ZooKeeper, kind: RequestKind, request: (client: ZooKeeper) => Promise<T>): Promise<T> {
    this.requests++;
    return this.pace.run(kind, () => request(client));
  }

  /**
   * Returns a zxid that covers every write that any client completed before this call.
   *
   * @param path The path for `sync`. It does not need to exist.
   */
  async syncedZxid(path: string): Promise<bigint> {
    return this.read('write', async (client) => {
      // A read-only server rejects `sync`, so its own last zxid is the best available.
      if (client.state === 'connectedReadOnly') {
        await isThere(client, path);
        return client.lastZxid;
      }
      return (await client.sync(path)).zxid;
    });
  }

  /**
   * Returns the session's identities, including those that only the server knows, such as its address. Throws the same
   * errors as `read`.
   */
  readIdentities(): Promise<SessionIdentities> {
    return (this.#identities ??= this.#queryIdentities());
  }

  async #queryIdentities(): Promise<SessionIdentities> {
    const own = this.source.identities;
    const { features } = await (await this.client()).identifyServer();
    if (features.whoAmI !== 'yes' || this.source.asOfMs !== undefined) return { own, reported: null };
    try {
      const reply = await this.read('read', (client) => client.whoAmI());
      return { own, reported: reply.map(({ authScheme, user }) => ({ scheme: authScheme, id: user })) };
    } catch (error) {
      if (error instanceof KeeperError) return { own, reported: null };
      throw error;
    }
  }

  /** Returns the number of znodes in a subtree, including its root. Returns null if the server cannot count them. */
  async countAt(path: string): Promise<number | null> {
    if (this.capabilities.features.getAllChildrenNumber !== 'yes') return null;
    return this.read('bulk', (client) => client.getAllChildrenNumber(path)).then(
      (below) => below + 1,
      (error: unknown) => {
        if (error instanceof KeeperError) return null;
        throw error;
      },
    );
  }

  /** Closes the session, if there is one. Never rejects. */
  async close(): Promise<void> {
    const client = this.#client;
    this.#client = null;
    if (client !== null) await this.source.close(client).catch(() => undefined);
  }

  async #connect(): Promise<ZooKeeper> {
    const deadlineMs = this.clock.monotonicMs() + this.#patienceMs;
    let why = 'no server answered';
    this.#onWaiting(true);
    try {
      for (;;) {
        throwIfCancelled(this.signal);
        const leftMs = deadlineMs - this.clock.monotonicMs();
        if (leftMs <= 0) break;
        try {
          const client = await this.#current();
          const wait = (signal: CancelSignal): Promise<boolean> => client.ready({ signal }).then(() => true);
          if (await withTimeout(this.clock, leftMs, this.signal, wait, false)) return client;
        } catch (error) {
          if (error instanceof CancelledError && this.signal.aborted) throw error;
          if (error instanceof AuthFailedError || this.#client?.state === 'authFailed') throw error;
          if (!(error instanceof ZooError)) throw error;
          // If the provider refused to open a session, report its error. If a session has merely ended, replace it.
          if (error.kind === 'usage' && this.#client === null) throw error;
          why = error.message;
          await pause(this.clock, PAUSE_MS, this.signal);
        }
      }
    } finally {
      this.#onWaiting(false);
    }
    throw new UsageError(
      'Unreachable',
      `${this.source.name}: not reached within ${Math.round(this.#patienceMs / 1000)} s: ${why}`,
    );
  }

  async #current(): Promise<ZooKeeper> {
    const former = this.#client;
    if (former !== null && former.state !== 'expired' && former.state !== 'closed') return former;
    if (former !== null) {
      this.#client = null;
      this.sessionsLost++;
      await this.source.close(former).catch(() => undefined);
    }
    const client = await this.source.open();
    this.#client = client;
    return client;
  }
}

/**
 * Whether the connection or the session failed. The outcome of the request is unknown unless the error is `retrySafe`.
 */
export function isWeather(error: unknown): error is ZooError {
  return error instanceof ZooError && error.kind === 'weather';
}

/** The error codes of a server that is temporarily unable to serve. The same request may succeed later. */
const BUSY = new Set([
  'ThrottledOp',
  'OperationTimeout',
  'RequestTimeout',
  'NotReadOnly',
  'SessionExpired',
  'UnknownSession',
]);

/** Whether the same request may succeed if it is retried later. */
export function isPassing(error: unknown): boolean {
  return isWeather(error) || (error instanceof KeeperError && BUSY.has(error.code));
}
