/**
 * Represents an ensemble as the source or target of a transfer. It replaces an expired session, and retries reads after
 * transient errors. It never retries writes, because only the caller can determine whether a write took effect.
 */

import { getErrorText, type MessageText } from '../base/keyed-message.ts';
import { jobMessages } from '../messages/jobs.ts';
import type { Clock } from '../base/clock.ts';
import type { CancelSignal } from '../base/signal.ts';
import type { BulkScheduler, ZooKeeper } from '../client/api.ts';
import type { LargeReadLoss } from '../client/large-read-loss.ts';
import { ServerAtRiskError } from '../client/read-policy.ts';
import { createIdleScheduler } from '../client/session-scheduler.ts';
import { znodeExists } from '../client/znode-existence.ts';
import type { SessionIdentities } from '../model/acl-rights.ts';
import type { Id } from '../model/acl.ts';
import { deriveCapabilities, type Feature, type ServerCapabilities } from '../model/capabilities.ts';
import {
  AuthFailedError,
  CancelledError,
  ConnectionLostError,
  KeeperError,
  UsageError,
  ZooError,
} from '../model/errors.ts';
import { cancellableSleep, throwIfCancelled, withTimeout } from '../tasks/cancel.ts';
import type { JobController } from './control.ts';
import { SpareServerWait } from './spare-server-wait.ts';

/** Opens and closes the sessions of a job, and describes the ensemble behind them. */
export interface JobSessionProvider {
  /** The name for messages and export files: the connect string, without credentials. */
  readonly name: string;
  /**
   * Identifies the remote network in which the host names are resolved. It is undefined for this machine's network.
   * Host names alone do not identify an ensemble: two Kubernetes clusters may each have a `zookeeper:2181`.
   */
  readonly network?: string | undefined;
  /** Returns a session, which may still be connecting. It is called again after the previous session has expired. */
  open(): Promise<ZooKeeper>;
  /** Checks a new session before the job uses it. @throws UsageError OtherEnsemble or TargetUnconfirmed. */
  verify?(client: ZooKeeper): Promise<void>;
  /** Reports a doubt about the ensemble to a script, which cannot be asked. */
  warn?(text: MessageText): void;
  /** Returns why a server that responds grants no session, if that is known. */
  describeRefusal?(): MessageText | null;
  /** Closes a session that `open` returned. It does nothing if the session is shared with other code. */
  close(client: ZooKeeper): Promise<void>;
  /** How long to wait for the first session, if that should be shorter than the wait after a lost connection. */
  readonly firstConnectTimeoutMs?: number | undefined;
  /** The servers' jute.maxbuffer, in bytes. */
  readonly juteMaxBuffer: number;
  /** Whether to read one znode per request, even if the servers support multiRead. */
  readonly singleReads?: boolean;
  /** The identities that the session certainly has, excluding world:anyone. */
  readonly identities: readonly Id[];
  /**
   * Set only if the znodes come from a tree that was reconstructed for a point in time, instead of from a live
   * ensemble. The value is that point in time.
   */
  readonly asOfMs?: number;
  /** Set if such a tree lacks transactions, because a log is damaged or missing. */
  readonly lacksTransactions?: boolean | undefined;
  /** For a tree from an incomplete backup, how many children it may lack below each absolute path. */
  readonly omittedChildren?: ReadonlyMap<string, number> | undefined;
  /** For a tree from any backup by export, how many further children, all ephemeral, it lacks below each path. */
  readonly omittedEphemerals?: ReadonlyMap<string, number> | undefined;
}

/** How long a transfer waits for an unreachable ensemble before it gives up. */
export const DEFAULT_RECONNECT_TIMEOUT_MS = 60_000;
const RETRY_DELAY_MS = 200;
/**
 * The maximum number of attempts for one read request. If the connection is lost in every attempt, the request itself
 * is probably the cause.
 */
const MAX_ATTEMPTS = 8;
/** The errors from opening or verifying a session that another attempt would get too. */
const PERMANENT_CONNECT_CODES = ['OtherEnsemble', 'TargetUnconfirmed', 'FileFailed'];

export interface TransferEnsembleConnectionOptions {
  readonly patienceMs?: number | undefined;
  /** Whether a heavy read fails instead of waiting until the ensemble can spare a server. */
  readonly neverWaits?: boolean;
  /** Called when the endpoint starts or stops waiting for a connection or for a spare server. */
  readonly onWaiting?: ((waiting: boolean) => void) | undefined;
  /** Called before the first request to a server in read-only mode. */
  readonly onReadOnlyServer?: () => void;
}

export class TransferEnsembleConnection {
  readonly source: JobSessionProvider;
  /** The scheduler of the current or most recent session. Every request of the endpoint is a bulk request. */
  scheduler: BulkScheduler;
  /** The controller of the work that uses the endpoint. Its rate limit also limits how far walks read ahead. */
  control: JobController | null = null;
  readonly clock: Clock;
  readonly signal: CancelSignal;
  readonly #reconnectTimeoutMs: number;
  readonly #onWaiting: (waiting: boolean) => void;
  #onReadOnlyServer: (() => void) | undefined;
  #client: ZooKeeper | null = null;
  #verified: ZooKeeper | null = null;
  #connecting: Promise<ZooKeeper> | null = null;
  /** A loss that the session had before this work began. */
  #earlierLoss: LargeReadLoss | null = null;
  readonly #spareServerWait: SpareServerWait | null;
  #waiters = 0;
  #capabilities: ServerCapabilities | null = null;
  #identities: Promise<SessionIdentities> | null = null;
  /** Set by `prepare`, so that a server is identified while its session is being verified. */
  #preparation: { readonly expected: Feature | undefined } | null = null;
  /** The number of sessions that ended and had to be replaced. */
  sessionsLost = 0;
  /** The number of requests sent. */
  requests = 0;

  constructor(
    source: JobSessionProvider,
    clock: Clock,
    signal: CancelSignal,
    options: TransferEnsembleConnectionOptions = {},
  ) {
    this.source = source;
    this.scheduler = createIdleScheduler(clock);
    this.clock = clock;
    this.signal = signal;
    this.#reconnectTimeoutMs = options.patienceMs ?? DEFAULT_RECONNECT_TIMEOUT_MS;
    this.#onWaiting = options.onWaiting ?? (() => undefined);
    this.#onReadOnlyServer = options.onReadOnlyServer;
    this.#spareServerWait = options.neverWaits === true ? null : new SpareServerWait(clock, signal);
  }

  /** The size limit for one request, in bytes. Every server of the ensemble accepts a request of this size. */
  get juteMaxBuffer(): number {
    return this.source.juteMaxBuffer;
  }

  /** The session if it is currently connected, and null otherwise. */
  get ready(): ZooKeeper | null {
    const client = this.#verified === this.#client && this.#findStop() === null ? this.#client : null;
    return client !== null && (client.state === 'connected' || client.state === 'connectedReadOnly')
      ? client.bulk
      : null;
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

  /**
   * Connects and detects the server's capabilities. Throws the same errors as `client`.
   *
   * @param expected A feature that the job will need. Only the first call can name one.
   */
  async prepare(expected?: Feature): Promise<ZooKeeper> {
    if (this.source.singleReads !== true) this.#preparation ??= { expected };
    const client = await this.client();
    this.#capabilities ??= this.source.singleReads === true ? client.capabilities : await this.#identifyServer(client);
    if (
      expected === 'persistentWatches' &&
      this.#preparation !== null &&
      this.#capabilities.features[expected] === 'unknown'
    ) {
      // The server may have been slow, or may just have lost its leader. A sync waits for a connection that works.
      await this.getSyncedZxid('/');
      this.#capabilities = await this.#identifyServer(await this.client(), expected);
    }
    return this.ready ?? client;
  }

  /** Probes again after a connection loss. Otherwise the job would treat a recent server as an unknown one. */
  async #identifyServer(client: ZooKeeper, expected?: Feature, attempt = 1): Promise<ServerCapabilities> {
    let hasStateChanged = false;
    const stopListening = client.stateChanges.on(() => (hasStateChanged = true));
    const capabilities = await client.identifyServer(expected).finally(stopListening);
    const wasInterrupted = hasStateChanged || this.ready === null;
    // After `close`, another attempt would open a session that nothing closes.
    if (!wasInterrupted || this.#client === null || attempt >= MAX_ATTEMPTS) return capabilities;
    return this.#identifyServer(await this.client(), expected, attempt + 1);
  }

  /**
   * Sends an idempotent request, and retries it after a transient error. After MAX_ATTEMPTS attempts, the last
   * transient error is thrown. Any other error, whether from the request or from connecting, is thrown immediately.
   *
   * @throws UsageError Unreachable if the job must stop to protect the servers. It can then be resumed.
   */
  async read<T>(request: (client: ZooKeeper) => Promise<T>): Promise<T> {
    for (let attempt = 1; ; attempt++) {
      try {
        return await this.sendOnce(request);
      } catch (error) {
        if (error instanceof ServerAtRiskError) {
          await this.#waitForSpareServer(error);
          continue;
        }
        if (!isRetryableError(error) || attempt >= MAX_ATTEMPTS) throw error;
        if (!isConnectionFailure(error) || attempt > 2)
          await cancellableSleep(this.clock, RETRY_DELAY_MS * attempt, this.signal);
      }
    }
  }

  /** Waits for a connection and sends a request without retrying. Transient errors are thrown like any other. */
  sendOnce<T>(request: (client: ZooKeeper) => Promise<T>): Promise<T> {
    const client = this.ready;
    return client === null
      ? this.client().then((connected) => this.#send(connected, request))
      : this.#send(client, request);
  }

  /**
   * Sends a request immediately, and fails if there is no connection. Because this method never waits for a connection,
   * requests are sent in the order of the calls.
   *
   * @throws ConnectionLostError with `retrySafe` set if there is no connection.
   */
  sendImmediately<T>(request: (client: ZooKeeper) => Promise<T>): Promise<T> {
    const client = this.ready;
    if (client === null) return Promise.reject(new ConnectionLostError(jobMessages.notConnected(), false));
    return this.#send(client, request);
  }

  async #send<T>(client: ZooKeeper, request: (client: ZooKeeper) => Promise<T>): Promise<T> {
    this.requests++;
    if (client.state === 'connectedReadOnly') {
      this.#onReadOnlyServer?.();
      this.#onReadOnlyServer = undefined;
    }
    return request(client);
  }

  /**
   * Returns a zxid that is at least as high as the zxid of every write that any client completed before this call.
   *
   * @param path The path to send in the `sync` request. The znode does not need to exist.
   */
  async getSyncedZxid(path: string): Promise<bigint> {
    return this.read(async (client) => {
      // A read-only server rejects `sync`. Send a read instead, and return the last zxid that this server reports.
      if (client.state === 'connectedReadOnly') {
        await znodeExists(client, path);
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
    const { features } = await this.#identifyServer(await this.client());
    if (features.whoAmI !== 'yes' || this.source.asOfMs !== undefined) return { own, reported: null };
    try {
      const reply = await this.read((client) => client.whoAmI());
      return { own, reported: reply.map(({ authScheme, user }) => ({ scheme: authScheme, id: user })) };
    } catch (error) {
      if (error instanceof KeeperError) return { own, reported: null };
      throw error;
    }
  }

  /** Returns the number of znodes in a subtree, including its root. Returns null if the server cannot count them. */
  async countSubtree(path: string): Promise<number | null> {
    if (this.capabilities.features.getAllChildrenNumber !== 'yes') return null;
    return this.read((client) => client.getAllChildrenNumber(path)).then(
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
    const firstTimeoutMs = this.#verified === null ? this.source.firstConnectTimeoutMs : undefined;
    const timeoutMs = Math.min(firstTimeoutMs ?? Infinity, this.#reconnectTimeoutMs);
    const deadlineMs = this.clock.monotonicMs() + timeoutMs;
    let lastFailure: MessageText = jobMessages.noResponse();

    if (this.#waiters++ === 0) this.#onWaiting(true);
    try {
      for (;;) {
        throwIfCancelled(this.signal);
        const stop = this.#findStop();
        if (stop !== null) throw new UsageError('Unreachable', stop);

        const remainingMs = deadlineMs - this.clock.monotonicMs();
        if (remainingMs <= 0) break;

        try {
          const client = await this.#getOrOpenSession();
          const wait = (signal: CancelSignal): Promise<boolean> => client.ready({ signal }).then(() => true);
          const isConnected = await withTimeout(this.clock, remainingMs, this.signal, wait, false);
          if (!isConnected) continue;

          if (this.#verified === null && this.#preparation !== null)
            void client.identifyServer(this.#preparation.expected);
          if (this.#verified !== client) await this.source.verify?.(client);
          this.#verified = client;
          return client.bulk;
        } catch (error) {
          if (!this.#canRetryConnecting(error)) throw error;
          lastFailure = getErrorText(error);
          await cancellableSleep(this.clock, RETRY_DELAY_MS, this.signal);
        }
      }
    } finally {
      if (--this.#waiters === 0) this.#onWaiting(false);
    }

    throw new UsageError(
      'Unreachable',
      jobMessages.unreachable({
        name: this.source.name,
        seconds: Math.ceil(timeoutMs / 1000),
        cause: this.source.describeRefusal?.() ?? lastFailure,
      }),
    );
  }

  #canRetryConnecting(error: unknown): error is ZooError {
    if (error instanceof CancelledError && this.signal.aborted) return false;
    if (error instanceof AuthFailedError || this.#client?.state === 'authFailed') return false;
    if (!(error instanceof ZooError) || PERMANENT_CONNECT_CODES.includes(error.code)) return false;

    // A session that has ended is replaced, but a provider that refuses to open one would refuse again.
    const isRefusedByProvider = error.category === 'usage' && this.#client === null;
    return !isRefusedByProvider;
  }

  #findStop(): MessageText | null {
    const loss = this.#client?.largeReadLoss ?? null;
    if (loss === null || loss === this.#earlierLoss) return null;
    return this.#client?.readPolicy.backoff.findStop(loss) ?? null;
  }

  async #waitForSpareServer(error: ServerAtRiskError): Promise<void> {
    if (this.#spareServerWait === null) throw error;
    // After `close`, another attempt would open a session that nothing closes.
    const connect = () => (this.#client === null && this.#connecting === null ? Promise.reject(error) : this.client());
    if (this.#waiters++ === 0) this.#onWaiting(true);
    await this.#spareServerWait.wait(error, connect).finally(() => --this.#waiters === 0 && this.#onWaiting(false));
  }

  async #getOrOpenSession(): Promise<ZooKeeper> {
    const previous = this.#client;
    if (previous !== null && previous.state !== 'expired' && previous.state !== 'closed') return previous;
    if (previous !== null) {
      this.#client = null;
      if (previous.sessionId !== 0n) this.sessionsLost++;
      await this.source.close(previous).catch(() => undefined);
    }
    const client = await this.source.open();
    this.#client = client;
    // A console's session may have lost a server before this work began.
    this.#earlierLoss = client.largeReadLoss;
    this.scheduler = client.scheduler;
    return client;
  }
}

/**
 * Returns whether an error means that the connection or the session failed. The server may or may not have executed the
 * request, unless the error has `retrySafe` set.
 */
export function isConnectionFailure(error: unknown): error is ZooError {
  return error instanceof ZooError && error.category === 'transient';
}

/** The error codes of a server that is temporarily unable to serve. The same request may succeed later. */
const RETRYABLE_CODES = new Set([
  'ThrottledOp',
  'OperationTimeout',
  'RequestTimeout',
  'NotReadOnly',
  'SessionExpired',
  'UnknownSession',
]);

/** Whether the same request may succeed if it is retried later. */
export function isRetryableError(error: unknown): boolean {
  return isConnectionFailure(error) || (error instanceof KeeperError && RETRYABLE_CODES.has(error.code));
}
