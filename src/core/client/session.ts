/**
 * A pure state machine for the client session: server selection, handshake, pings, timeouts, expiry and closing
 * (ClientCnxn.SendThread). It receives timestamped events, and returns actions that `ClientEngine` then performs. It
 * does not track requests or watches.
 *
 * Every phase change is validated. An established session keeps its id and password until it ends.
 */

import { isLoopback } from '../model/server-address.ts';
import { OWN_SESSION_MARK } from '../wire/own-session-mark.ts';
import { invariant } from '../base/invariant.ts';
import type { MessageText } from '../base/keyed-message.ts';
import { clientMessages } from '../messages/client.ts';
import { networkMessages } from '../messages/network.ts';
import { SERVER_TRAITS, type ServerProduct } from '../model/capabilities.ts';
import { SESSION_PASSWORD_BYTES, type ConnectRequest, type ConnectResponse } from '../wire/records/connect.ts';
import type { ClientState } from './api.ts';
import { HostProvider } from './host-provider.ts';
import { ReadOnlyRefusals } from './read-only-refusals.ts';
import {
  assertPhaseTransition,
  isFinalPhase,
  isConnectedPhase,
  toClientState,
  type SessionPhase,
} from './session-phase.ts';
import type { SessionSettings } from './session-settings.ts';
import {
  getConnectTimeoutMs,
  getCloseTimeoutMs,
  getQueueTimeoutMs,
  getGuaranteedSessionExpiryMs,
  STABLE_CONNECTION_MS,
  getPingIntervalMs,
  getReadTimeoutMs,
} from './session-timing.ts';
import type { ServerAddress } from './transport.ts';

export type SessionStateMachineInput =
  /** The tunnel began or ended a wait that has its own timeout, such as a password prompt. */
  | { readonly kind: 'tunnelWaiting'; readonly waits: boolean }
  /** The socket is connected. */
  | { readonly kind: 'opened' }
  | { readonly kind: 'welcomed'; readonly response: ConnectResponse; readonly product: ServerProduct }
  /** The connection has ended, could not be established, or was dropped. */
  | { readonly kind: 'lost'; readonly reason: MessageText }
  /** The SASL login on this connection has succeeded. */
  | { readonly kind: 'loggedIn' }
  | { readonly kind: 'authRefused'; readonly reason: MessageText }
  /** A writable server was found while the client was connected to a read-only server. */
  | { readonly kind: 'leaveReadOnly'; readonly to: ServerAddress }
  /** The server list has changed. */
  | { readonly kind: 'servers'; readonly servers: readonly ServerAddress[] }
  /** No requests are pending, so the client can switch servers without losing any. */
  | { readonly kind: 'idle' }
  | { readonly kind: 'close' }
  | { readonly kind: 'closeAnswered' }
  | { readonly kind: 'abandon' }
  /** The timer has fired. */
  | { readonly kind: 'tick' };

/** The actions that the state machine asks the client to perform, in the order of these fields. */
export interface SessionStateMachineActions {
  /** Closes the current connection or connection attempt. */
  readonly drop?: true;
  /** Rejects the outstanding requests. If `unsent` is true, the queued requests are rejected too. */
  readonly lose?: { readonly reason: MessageText; readonly unsent: boolean };
  readonly change?: { readonly state: ClientState; readonly reason: MessageText | null };
  readonly connect?: ServerAddress;
  readonly greet?: ConnectRequest;
  /** Starts the SASL login. */
  readonly login?: true;
  /** Starts using the connection: sends the credentials, then the watches, then the queued requests. */
  readonly attach?: true;
  readonly ping?: true;
  readonly goodbye?: true;
}

const NO_EFFECTS: SessionStateMachineActions = {};

export class SessionStateMachine {
  readonly #settings: SessionSettings;
  readonly #hosts: HostProvider;
  readonly #refusals = new ReadOnlyRefusals();
  #phase: SessionPhase = 'resting';
  #state: ClientState = 'connecting';
  #next: ServerAddress;
  #server: ServerAddress | null = null;
  #sessionId = 0n;
  #password: Uint8Array = new Uint8Array(SESSION_PASSWORD_BYTES);
  #timeoutMs = 0;
  /** Whether a writable server has accepted this session. Until then, the session id is not sent to other servers. */
  #confirmed = false;
  #phaseUntilMs: number;
  #connectedAtMs = 0;
  /** Whether the current server is read-only. */
  #readOnly = false;
  #receivedAtMs = 0;
  /** The time of the last connection loss, or of the last rejection of queued requests. */
  #waitsSinceMs = 0;
  #sentAtMs = 0;
  #readsRenewSession = true;
  /** Whether the current server was removed from the server list, so that the client must switch. */
  #mustSwitch = false;
  /** Whether this connection attempt only checks that the session is still alive. */
  #isProbing = false;
  /** The earliest time for the next check that the session is still alive. */
  #nextProbeAtMs = Infinity;
  /** The highest zxid seen in any reply. */
  lastZxid = 0n;

  /** Starts in the `resting` phase, with the first connection attempt due immediately. */
  constructor(settings: SessionSettings, nowMs: number) {
    this.#settings = settings;
    this.#hosts = new HostProvider(settings.servers, settings.random, settings.keepServerOrder);
    this.#next = this.#hosts.next().address;
    this.#phaseUntilMs = nowMs;
    if (settings.resume === null) return;
    this.#sessionId = settings.resume.id;
    this.#password = settings.resume.password.slice();
    this.#confirmed = true;
  }

  get phase(): SessionPhase {
    return this.#phase;
  }
  get state(): ClientState {
    return this.#state;
  }
  /** The server of the current or most recent connection attempt. */
  get server(): ServerAddress | null {
    return this.#server;
  }
  get servers(): readonly ServerAddress[] {
    return this.#hosts.servers;
  }
  /** Whether the session will switch to another server on the next `idle` input. */
  get mustSwitchServer(): boolean {
    return this.#mustSwitch;
  }
  get sessionId(): bigint {
    return this.#sessionId;
  }
  get password(): Uint8Array {
    return this.#password;
  }
  /** The negotiated session timeout, or 0 before the first handshake. */
  get timeoutMs(): number {
    return this.#timeoutMs;
  }

  /** Records that data arrived from the server. */
  markReceived(nowMs: number): void {
    this.#receivedAtMs = nowMs;
  }

  /** Records that data was sent to the server. That postpones the next ping if any request renews the session. */
  markSent(nowMs: number): void {
    if (this.#readsRenewSession) this.#sentAtMs = nowMs;
  }

  /** The time at which the next tick is due, or Infinity if none is needed. */
  get wakeAtMs(): number {
    if (isFinalPhase(this.#phase)) return Infinity;
    if (isConnectedPhase(this.#phase)) return Math.min(this.#pingAtMs(), this.#readUntilMs());
    if (this.#phase === 'closing' || this.#phase === 'greeting' || this.#phase === 'loggingIn')
      return this.#phaseUntilMs;
    return Math.min(this.#phaseUntilMs, this.#queueDeadlineMs());
  }

  /** @throws InvariantError if the input is not possible in the current phase. */
  step(input: SessionStateMachineInput, nowMs: number): SessionStateMachineActions {
    if (isFinalPhase(this.#phase)) return NO_EFFECTS;
    switch (input.kind) {
      case 'tunnelWaiting':
        if (this.#phase === 'opening') this.#phaseUntilMs = input.waits ? Infinity : nowMs + this.#attemptMs();
        return NO_EFFECTS;
      case 'opened':
        return this.#onOpen(nowMs);
      case 'welcomed':
        this.#readsRenewSession = SERVER_TRAITS[input.product].readsRenewSession;
        return this.#onHandshake(input.response, nowMs);
      case 'loggedIn':
        invariant(this.#phase === 'loggingIn', `a login ended while ${this.#phase}`);
        return this.#enterConnectedPhase(nowMs);
      case 'lost':
        if (this.#phase === 'greeting')
          return this.#onLoss(this.#refusals.recordFailure(this.#next, input.reason, nowMs), nowMs, false);
        this.#refusals.forget(this.#next);
        return this.#onLoss(input.reason, nowMs, false);
      case 'leaveReadOnly':
        return this.#leaveReadOnly(input.to, nowMs);
      case 'servers':
        return this.#updateServers(input.servers);
      case 'idle':
        return this.#mustSwitch ? this.#onLoss(clientMessages.serversChanged(), nowMs, true) : NO_EFFECTS;
      case 'authRefused':
        return this.#authRefused(input.reason);
      case 'close':
        return this.#close(nowMs);
      case 'closeAnswered':
        return this.#end('closed', clientMessages.closed());
      case 'abandon':
        return this.#end('closed', clientMessages.abandoned());
      case 'tick':
        return this.#tick(nowMs);
    }
  }

  #tick(nowMs: number): SessionStateMachineActions {
    if (isConnectedPhase(this.#phase)) {
      if (nowMs >= this.#readUntilMs()) {
        return this.#onLoss(clientMessages.readTimedOut({ ms: Math.round(nowMs - this.#receivedAtMs) }), nowMs, true);
      }
      if (nowMs < this.#pingAtMs()) return NO_EFFECTS;
      this.#sentAtMs = nowMs;
      return { ping: true };
    }
    if (this.#phase === 'closing') {
      return nowMs >= this.#phaseUntilMs ? this.#end('closed', clientMessages.closeUnconfirmed()) : NO_EFFECTS;
    }
    const answering = this.#phase === 'greeting' || this.#phase === 'loggingIn';
    if (!answering && nowMs >= this.#queueDeadlineMs()) {
      const reason = clientMessages.noServerReachable({ ms: Math.round(nowMs - this.#waitsSinceMs) });
      this.#waitsSinceMs = nowMs;
      return { lose: { reason, unsent: true } };
    }
    if (nowMs < this.#phaseUntilMs) return NO_EFFECTS;
    if (this.#phase === 'resting') return this.#open(nowMs);
    const describeTimeout = this.#phase === 'greeting' ? clientMessages.handshakeTimedOut : clientMessages.authTimedOut;
    const ms = this.#attemptMs();
    return this.#onLoss(answering ? describeTimeout({ ms }) : networkMessages.connectTimedOut({ ms }), nowMs, true);
  }

  #open(nowMs: number): SessionStateMachineActions {
    this.#setPhase('opening');
    this.#server = this.#next;
    this.#phaseUntilMs = nowMs + this.#attemptMs();
    return { connect: this.#next };
  }

  #onOpen(nowMs: number): SessionStateMachineActions {
    this.#setPhase('greeting');
    this.#phaseUntilMs = nowMs + this.#attemptMs();
    return {
      greet: {
        protocolVersion: 0,
        lastZxidSeen: this.#isProbing ? 0n : this.lastZxid,
        timeoutMs: this.#settings.sessionTimeoutMs,
        // Do not resume a session that a read-only server created, because no other server knows it.
        sessionId: this.#confirmed ? this.#sessionId : 0n,
        password: this.#confirmed ? this.#password : this.#getNewSessionPassword(),
        readOnly: this.#settings.canBeReadOnly && !this.#refusals.isPaused(this.#next, nowMs),
      },
    };
  }

  /** Only a local server reads the mark, so no other host gets it. */
  #getNewSessionPassword(): Uint8Array {
    const { isZooscope, servers } = this.#settings;
    const isMarked = isZooscope === true && servers.every(({ host }) => isLoopback(host));
    return isMarked ? OWN_SESSION_MARK : new Uint8Array(SESSION_PASSWORD_BYTES);
  }

  #onHandshake(response: ConnectResponse, nowMs: number): SessionStateMachineActions {
    invariant(this.#phase === 'greeting', `a handshake was answered while ${this.#phase}`);
    if (response.timeoutMs <= 0) return this.#end('expired', clientMessages.sessionUnknown());
    // ClickHouse Keeper cannot resume a session. It silently creates a new one instead.
    if (this.#confirmed && response.sessionId !== this.#sessionId)
      return this.#end('expired', clientMessages.sessionReplaced());

    if (this.#isProbing) {
      // Checking the session has also renewed it. Wait until it could have expired before checking again.
      this.#nextProbeAtMs = nowMs + getGuaranteedSessionExpiryMs(this.#timeoutMs);
      return this.#onLoss(clientMessages.serverMayBeBehind(), nowMs, true);
    }
    this.#readOnly = response.readOnly === true;
    if (this.#readOnly && this.#settings.prefersWritable === true && this.#hosts.postponeCurrent())
      return this.#onLoss(clientMessages.readOnlyPostponed(), nowMs, true);

    this.#sessionId = response.sessionId;
    this.#password = (response.password ?? new Uint8Array(SESSION_PASSWORD_BYTES)).slice();
    this.#timeoutMs = response.timeoutMs;

    if (!this.#settings.logsIn) return this.#enterConnectedPhase(nowMs);
    this.#setPhase('loggingIn');
    this.#phaseUntilMs = nowMs + this.#attemptMs() + (this.#settings.loginExtraMs ?? 0);
    return { login: true };
  }

  #enterConnectedPhase(nowMs: number): SessionStateMachineActions {
    // The session counts as established only now, because the server may close it if the SASL login fails.
    this.#confirmed ||= !this.#readOnly;
    this.#hosts.markConnected();
    this.#connectedAtMs = nowMs;
    this.#receivedAtMs = nowMs;
    this.#sentAtMs = nowMs;
    this.#setPhase(this.#readOnly ? 'connectedReadOnly' : 'connected');
    return { change: { state: this.#state, reason: null }, attach: true };
  }

  /** @param drop Whether the connection is still open and must be closed. */
  #onLoss(reason: MessageText, nowMs: number, drop: boolean): SessionStateMachineActions {
    if (this.#phase === 'closing') return this.#end('closed', clientMessages.closed());
    const wasServing = isConnectedPhase(this.#phase);
    // Reset the backoff only after a stable connection. Otherwise a server that keeps dropping us is retried nonstop.
    if (wasServing && nowMs - this.#connectedAtMs >= STABLE_CONNECTION_MS) this.#hosts.resetBackoff();
    if (wasServing) {
      this.#waitsSinceMs = nowMs;
      this.#nextProbeAtMs = nowMs + getGuaranteedSessionExpiryMs(this.#timeoutMs);
    }
    this.#isProbing = !drop && this.#shouldProbe(nowMs);
    this.#mustSwitch = false;
    const attempt = this.#isProbing ? { address: this.#next, delayMs: 0 } : this.#hosts.next();
    this.#setPhase('resting');
    this.#next = attempt.address;
    this.#phaseUntilMs = nowMs + attempt.delayMs;
    return {
      ...(drop ? { drop } : {}),
      ...(wasServing ? { lose: { reason, unsent: true } } : {}),
      change: { state: this.#state, reason },
    };
  }

  /**
   * Whether to repeat a failed handshake with zxid 0, to learn if the session still exists. With the real zxid, a
   * server that has lost its data disconnects without checking the session (ZooKeeperServer.processConnectRequest). No
   * requests are sent on such a probe connection, because the server's data may be stale.
   */
  #shouldProbe(nowMs: number): boolean {
    return (
      this.#phase === 'greeting' &&
      !this.#isProbing &&
      !this.#mustSwitch &&
      this.#confirmed &&
      this.lastZxid > 0n &&
      nowMs >= this.#nextProbeAtMs
    );
  }

  /** Replaces the server list without interrupting a connection attempt in progress. */
  #updateServers(servers: readonly ServerAddress[]): SessionStateMachineActions {
    const isRemoved = this.#hosts.update(servers, this.#next);
    if (this.#phase !== 'resting') this.#mustSwitch = isRemoved;
    else if (isRemoved) this.#next = this.#hosts.next().address;
    return NO_EFFECTS;
  }

  #leaveReadOnly(to: ServerAddress, nowMs: number): SessionStateMachineActions {
    invariant(this.#phase === 'connectedReadOnly', `a read-only server is left while ${this.#phase}`);
    const effects = this.#onLoss(clientMessages.writableServerFound(), nowMs, true);
    this.#hosts.skipTo(to);
    this.#next = to;
    this.#phaseUntilMs = nowMs;
    return effects;
  }

  #authRefused(reason: MessageText): SessionStateMachineActions {
    if (this.#phase === 'closing') return NO_EFFECTS;
    return this.#end('authFailed', reason);
  }

  #close(nowMs: number): SessionStateMachineActions {
    if (this.#phase === 'closing') return NO_EFFECTS;
    if (!isConnectedPhase(this.#phase)) return this.#end('closed', clientMessages.closed());
    this.#setPhase('closing');
    this.#phaseUntilMs = nowMs + getCloseTimeoutMs(this.#timeoutMs);
    return { goodbye: true };
  }

  #end(phase: 'expired' | 'authFailed' | 'closed', reason: MessageText): SessionStateMachineActions {
    this.#setPhase(phase);
    return { drop: true, lose: { reason, unsent: true }, change: { state: this.#state, reason } };
  }

  #setPhase(to: SessionPhase): void {
    assertPhaseTransition(this.#phase, to);
    this.#phase = to;
    this.#state = toClientState(to, this.#state);
  }

  #attemptMs(): number {
    return getConnectTimeoutMs({ ...this.#settings, servers: this.#hosts.servers }, this.#timeoutMs);
  }
  #pingAtMs(): number {
    return this.#sentAtMs + getPingIntervalMs(this.#timeoutMs);
  }
  #readUntilMs(): number {
    return this.#receivedAtMs + getReadTimeoutMs(this.#timeoutMs);
  }
  /**
   * Returns the time at which queued requests are rejected. The session is not treated as expired then, because
   * sessions do not expire while there is no quorum. (Since 3.9.3, Apache's client decides expiry by its own clock.)
   */
  #queueDeadlineMs(): number {
    // `#timeoutMs` is 0 for a resumed session until its first handshake completes.
    return this.#confirmed && this.#timeoutMs > 0 ? this.#waitsSinceMs + getQueueTimeoutMs(this.#timeoutMs) : Infinity;
  }
}
