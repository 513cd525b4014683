/**
 * Links the session state machine, the server connection and the request pipeline. The state machine makes all
 * decisions and returns them as effects, which this engine applies in order.
 */

import type { Clock } from '../base/clock.ts';
import { prefixMessage, type MessageText } from '../base/keyed-message.ts';
import { silentLogger } from '../base/logger.ts';
import { onCancel } from '../base/signal.ts';
import { clientMessages } from '../messages/client.ts';
import {
  AuthFailedError,
  CancelledError,
  ConnectionLostError,
  SessionExpiredError,
  UsageError,
  type ZooError,
} from '../model/errors.ts';
import { KeeperState } from '../model/watch.ts';
import { encodeFrame, toFramePart } from '../wire/framing.ts';
import { PING_OPERATION } from '../wire/operations/session.ts';
import { ConnectRequest } from '../wire/records/connect.ts';
import { RequestHeader, ReservedXid } from '../wire/records/headers.ts';
import type { AuthInfo, CallOptions, ClientOptions } from './api.ts';
import type { ClientCall, RequestPromiseCallbacks } from './call.ts';
import type { ParsedConnectString } from '../model/connect-string.ts';
import { formatServer } from './connect-string.ts';
import { EventDispatcher } from './event-dispatcher.ts';
import { RequestPipeline } from './request-pipeline.ts';
import { UnsupportedRequestFilter } from './feature-gate.ts';
import { FlushScheduler } from './flush-scheduler.ts';
import {
  createCloseSessionCall,
  readConfigText,
  readSystemZnode,
  createSetWatchesCalls,
  renewWatches,
  type SetWatchesCallDeps,
} from './internal-calls.ts';
import { readHandshake } from './handshake.ts';
import { FramedConnection } from './framed-connection.ts';
import { RequestScheduler } from './request-scheduler.ts';
import { SaslAuthenticator, type SaslLoginOutcome } from './sasl-authenticator.ts';
import { ServerCapabilityDetector } from './server-identifier.ts';
import { SessionStateMachine, type SessionStateMachineActions, type SessionStateMachineInput } from './session.ts';
import { isFinalPhase, isConnectedPhase } from './session-phase.ts';
import { SessionScheduler } from './session-scheduler.ts';
import { SessionTimer } from './session-timer.ts';
import { DEFAULT_SESSION_TIMEOUT_MS } from './session-timing.ts';
import { ClientStatePublisher } from './state-publisher.ts';
import type { ServerAddress } from './transport.ts';
import { WaiterSet } from './waiters.ts';
import { WritableServerFinder } from './writable-server-finder.ts';

const encodePingFrame = (): Uint8Array =>
  encodeFrame(toFramePart(RequestHeader, { xid: ReservedXid.PING, type: PING_OPERATION.code }));
const RESOLVED = Promise.resolve();

export class ClientEngine {
  readonly announcer: ClientStatePublisher;
  readonly identifier: ServerCapabilityDetector;
  readonly session: SessionStateMachine;
  readonly exchange: RequestPipeline;
  readonly scheduler: SessionScheduler;
  readonly deliveries: EventDispatcher;
  readonly chroot: string;
  readonly juteMaxBuffer: number;
  readonly #clock: Clock;
  readonly #transport: ClientOptions['transport'];
  readonly #writableFinder: WritableServerFinder;
  /** `#ready` holds the callers that wait for a connection, and `#ended` those that wait for the client to end. */
  readonly #ready = new WaiterSet();
  readonly #ended = new WaiterSet();
  readonly #sasl: SaslAuthenticator | null;
  readonly #timer: SessionTimer;
  readonly #flusher: FlushScheduler;
  readonly #gate: UnsupportedRequestFilter;
  readonly #renewal: SetWatchesCallDeps;
  #connection: FramedConnection | null = null;
  #closing = false;
  #failure: ZooError | null = null;
  #endReason: MessageText = '';

  constructor(options: ClientOptions, target: ParsedConnectString, juteMaxBuffer: number) {
    this.#clock = options.clock;
    const logger = options.logger ?? silentLogger;
    this.#transport = options.transport;

    this.deliveries = new EventDispatcher(logger);
    this.announcer = new ClientStatePublisher(this.#clock, logger, this.deliveries);
    this.#sasl =
      options.sasl === undefined
        ? null
        : new SaslAuthenticator(
            options.sasl,
            (frame) => this.#write(frame),
            (end) => this.#loginEnded(end),
          );

    this.chroot = target.chroot;
    this.juteMaxBuffer = juteMaxBuffer;
    this.session = new SessionStateMachine(
      {
        servers: target.servers,
        keepServerOrder: options.keepServerOrder ?? false,
        sessionTimeoutMs: options.sessionTimeoutMs ?? DEFAULT_SESSION_TIMEOUT_MS,
        connectTimeoutMs: options.connectTimeoutMs ?? null,
        canBeReadOnly: options.canBeReadOnly ?? false,
        prefersWritable: options.prefersWritable ?? false,
        isZooscope: options.isZooscope ?? false,
        logsIn: this.#sasl !== null,
        loginExtraMs: options.sasl?.extraMs ?? 0,
        resume: options.session ?? null,
        random: options.random,
      },
      this.#clock.monotonicMs(),
    );

    this.scheduler = new SessionScheduler(options.scheduler ?? new RequestScheduler(this.#clock), () => this.#flush());
    this.exchange = new RequestPipeline({
      scheduler: this.scheduler,
      limits: options,
      chroot: target.chroot,
      clock: this.#clock,
      logger,
      deliveries: this.deliveries,
      isVerbatim: options.isVerbatim,
      checkWrite: options.checkWrite,
      onWritten: options.onWritten,
    });
    this.#renewal = { exchange: this.exchange, juteMaxBuffer, logger };

    this.identifier = new ServerCapabilityDetector({
      ...options,
      listServers: () => this.session.servers,
      readZnode: (path) => readSystemZnode(this.exchange, path),
    });
    this.#gate = new UnsupportedRequestFilter(this.exchange, this.identifier, () => this.#flush());
    this.#timer = new SessionTimer(this.#clock, () => this.#step({ kind: 'tick' }));
    this.#flusher = new FlushScheduler(this.exchange.pending, this.#clock, () => this.#flush());
    this.#writableFinder = new WritableServerFinder(this.#transport, this.#clock, (server) => {
      if (this.session.phase === 'connectedReadOnly') this.#step({ kind: 'leaveReadOnly', to: server });
    });

    for (const info of options.auth ?? []) this.exchange.auth.add(info);
  }

  get failure(): ZooError | null {
    return this.#failure;
  }

  /** Starts the first connection attempt. */
  start(): void {
    this.#step({ kind: 'tick' });
  }

  /** Queues a call, or rejects it if the client has ended or the signal is aborted. */
  submit(call: ClientCall, signal: CallOptions['signal']): void {
    if (this.#closing || isFinalPhase(this.session.phase)) {
      call.reject(this.#endError());
      return;
    }
    if (signal?.aborted === true) {
      call.reject(new CancelledError());
      return;
    }
    try {
      this.exchange.add(call);
    } catch (error) {
      call.reject(error as ZooError);
      return;
    }
    if (signal !== undefined) call.removeAbortListener = onCancel(signal, () => this.exchange.cancel(call));
    if (isConnectedPhase(this.session.phase)) this.#flusher.schedule();
  }

  /** Sends a credential now and on every new connection. */
  addAuth(info: AuthInfo, waiter: RequestPromiseCallbacks): void {
    if (this.#closing || isFinalPhase(this.session.phase)) {
      waiter.reject(this.#endError());
      return;
    }
    this.#flusher.flushDelayed();
    const entry = this.exchange.auth.add(info);
    entry.waiters.add(waiter);
    if (this.exchange.sendAuth(entry)) this.session.markSent(this.#clock.monotonicMs());
  }

  /** Cancels a caller's wait for addAuth. The credential is kept if it has been sent, and discarded otherwise. */
  cancelAuth(waiter: RequestPromiseCallbacks): void {
    const entry = this.exchange.auth.entries.find((each) => each.waiters.has(waiter));
    if (entry === undefined) return;
    entry.waiters.delete(waiter);
    waiter.reject(
      new CancelledError('cancelled, but the session keeps any credentials that were already sent', entry.sent),
    );
    if (!entry.sent && entry.waiters.size === 0) this.exchange.auth.remove(entry);
  }

  /** Replaces the server list (ZooKeeper.updateServerList). */
  updateServers(servers: readonly ServerAddress[]): void {
    this.#step({ kind: 'servers', servers });
    if (this.session.phase === 'connectedReadOnly') this.#writableFinder.start(this.session.servers);
    this.#switchServerIfIdle();
  }

  /** Whether the client has a connection on which it can send requests. */
  get connected(): boolean {
    return isConnectedPhase(this.session.phase);
  }

  /** Registers the watches on one znode with the server again. The path includes the chroot. */
  renewWatchesAt(path: string): void {
    for (const call of createSetWatchesCalls(this.#renewal, this.exchange.watches.at(path)))
      this.submit(call, undefined);
  }

  /** Queues a listener call, so that it runs after the earlier replies and watch events have been delivered. */
  dispatch(listener: () => void): void {
    this.deliveries.enqueue(listener);
  }

  /** Resolves once the client is connected. */
  whenReady(options: CallOptions): Promise<void> {
    if (isConnectedPhase(this.session.phase) && !this.#closing) return RESOLVED;
    if (this.#closing || isFinalPhase(this.session.phase)) return Promise.reject(this.#endError());
    return this.#ready.wait(options.signal);
  }

  /** Closes the session on the server and ends the client. */
  close(): Promise<void> {
    if (isFinalPhase(this.session.phase)) return RESOLVED;
    const ended = this.#ended.wait(undefined);
    if (!this.#closing) {
      this.#closing = true;
      this.#flusher.flushDelayed();
      this.#step({ kind: 'close' });
    }
    return ended;
  }

  /** Drops the connection and ends the client. The session stays alive on the server until it expires. */
  abandon(): void {
    this.#closing = true;
    this.#step({ kind: 'abandon' });
  }

  /** Discards the current connection and lets the session reconnect. */
  handleConnectionLoss(reason: MessageText): void {
    this.#disconnect();
    this.#step({ kind: 'lost', reason });
  }

  #step(input: SessionStateMachineInput): void {
    this.session.lastZxid = this.exchange.lastZxid;
    this.#applyEffects(this.session.step(input, this.#clock.monotonicMs()));
    this.#timer.arm(this.session.wakeAtMs);
  }

  #applyEffects(effects: SessionStateMachineActions): void {
    if (effects.drop === true) this.#disconnect();
    if (effects.lose !== undefined && effects.change?.state === 'connecting')
      this.exchange.reportLargeReads(this.session.servers, this.identifier.capabilities, this.#transport);
    if (effects.lose !== undefined) this.#rejectPending(effects.lose);
    if (effects.change !== undefined) this.announcer.publish(effects.change, this.session.server);
    if (effects.connect !== undefined) this.#connect(effects.connect);
    if (effects.greet !== undefined) this.#write(encodeFrame(toFramePart(ConnectRequest, effects.greet)));
    if (effects.login === true) this.#logIn();
    if (effects.attach === true) this.#attach();
    if (effects.ping === true) this.#write(encodePingFrame());
    if (effects.goodbye === true) this.#sendCloseSession();
    if (isFinalPhase(this.session.phase)) this.#finish();
  }

  #connect(server: ServerAddress): void {
    const connection = new FramedConnection(this.#transport, server, {
      onOpen: () => (this.#step({ kind: 'opened' }), this.identifier.probeEarly(server)),
      onTunnelWait: (waits) => this.#step({ kind: 'tunnelWaiting', waits }),
      onChunkStart: () => {
        const nowMs = this.#clock.monotonicMs();
        this.session.markReceived(nowMs);
        this.exchange.markReceiveTime(nowMs);
      },
      onFrame: (payload) => this.#onFrame(connection, payload),
      onChunkEnd: () => {
        this.#flusher.flushOrDelay();
        this.#switchServerIfIdle();
      },
      onClosed: (reason) => this.handleConnectionLoss(reason),
    });
    this.#connection = connection;
  }

  #onFrame(connection: FramedConnection, payload: Uint8Array): void {
    if (this.session.phase === 'greeting') {
      const handshake = readHandshake(payload);
      if (handshake.kind === 'refused') {
        this.handleConnectionLoss(prefixMessage(formatServer(connection.server), handshake.reason));
        return;
      }
      connection.markHandshakeDone();
      this.identifier.begin(connection.server, handshake.product);
      this.#step({ kind: 'welcomed', response: handshake.response, product: handshake.product });
    } else if (this.session.phase === 'loggingIn') {
      this.#sasl?.receive(payload);
    } else if (this.exchange.receive(payload) === 'authRefused') {
      const reason = clientMessages.credentialsRejected({ server: formatServer(connection.server) });
      this.#step({ kind: 'authRefused', reason });
    }
  }

  #logIn(): void {
    if (this.identifier.capabilities.features.sasl === 'no') {
      this.#step({ kind: 'authRefused', reason: clientMessages.keeperHasNoSasl() });
    } else {
      this.#sasl?.begin((this.#connection as FramedConnection).server, this.session.servers.length);
    }
  }

  #loginEnded(end: SaslLoginOutcome): void {
    if (end.kind === 'lost') this.#disconnect();
    this.#step(end);
  }

  /** Sends credentials, then the watches that need them, then requests. Missed events thus arrive before replies. */
  #attach(): void {
    const connection = this.#connection as FramedConnection;
    const session = { transport: this.#transport, readConfig: () => readConfigText(this.exchange) };
    this.exchange.attach(connection.server, (bytes) => connection.write(bytes), session);
    for (const entry of this.exchange.auth.entries) this.exchange.sendAuth(entry);
    for (const call of renewWatches(this.#renewal, this.identifier.hasOldPeer)) this.submit(call, undefined);
    if (this.session.phase === 'connectedReadOnly') this.#writableFinder.start(this.session.servers);
    this.#ready.resolveAll();
    this.#flush();
  }

  /** Disconnects from a server that left the server list. Unlike Apache's client, it waits for pending requests. */
  #switchServerIfIdle(): void {
    const { inFlight, queued } = this.exchange.pending;
    if (this.session.mustSwitchServer && isConnectedPhase(this.session.phase) && inFlight + queued === 0)
      this.#step({ kind: 'idle' });
  }

  #sendCloseSession(): void {
    this.exchange.rejectAllQueued(() => this.#endError());
    this.exchange.sendNow(
      createCloseSessionCall(() => {
        if (this.session.phase === 'closing') this.#step({ kind: 'closeAnswered' });
      }),
    );
  }

  #disconnect(): void {
    this.#sasl?.stop();
    this.#writableFinder.stop();
    this.identifier.stop();
    this.#flusher.stop();
    this.exchange.detach();
    this.#connection?.close();
    this.#connection = null;
  }

  #rejectPending(lost: { readonly reason: MessageText; readonly unsent: boolean }): void {
    if (isFinalPhase(this.session.phase)) this.#endReason = lost.reason;
    this.exchange.rejectAllSent(
      () => new ConnectionLostError(clientMessages.lostAfterSend({ cause: lost.reason }), true),
    );
    if (!lost.unsent) return;
    // Like Apache's client, also reject unsent requests. None may take effect after an earlier request was lost.
    this.exchange.rejectAllQueued(() =>
      isFinalPhase(this.session.phase)
        ? this.#endError()
        : new ConnectionLostError(clientMessages.lostBeforeSend({ cause: lost.reason }), false),
    );
  }

  #finish(): void {
    const { phase } = this.session;
    if (phase !== 'closed' && this.#failure === null) this.#failure = this.#endError();
    this.exchange.auth.rejectAll(() => this.#endError());
    if (phase === 'closed') this.exchange.watches.takeAll();
    else this.exchange.endWatches(phase === 'expired' ? KeeperState.Expired : KeeperState.AuthFailed);
    this.#ready.rejectAll(() => this.#endError());
    this.#ended.resolveAll();
  }

  #endError(): ZooError {
    if (this.session.phase === 'expired')
      return new SessionExpiredError(clientMessages.expired({ cause: this.#endReason }));
    if (this.session.phase === 'authFailed')
      return new AuthFailedError(clientMessages.authEnded({ cause: this.#endReason }));
    return new UsageError('Closed', clientMessages.clientClosed());
  }

  #write(bytes: Uint8Array): void {
    this.#connection?.write(bytes);
    this.session.markSent(this.#clock.monotonicMs());
  }

  #flush(): void {
    if (!isConnectedPhase(this.session.phase) || this.exchange.pending.queued === 0) return;
    const nowMs = this.#clock.monotonicMs();
    const { inFlight } = this.exchange.pending;
    this.#gate.flush(nowMs);
    if (this.exchange.pending.inFlight > inFlight) this.session.markSent(nowMs);
  }
}
