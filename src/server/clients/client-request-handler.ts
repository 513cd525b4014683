/**
 * Connects client connections to the request processors. It handles connect, auth and SASL packets, submits other
 * requests for processing, and sends each reply to the connection that made the request.
 */

import { areBytesEqual, EMPTY_BYTES } from '#core/base/bytes.ts';
import { OWN_SESSION_MARK } from '#core/wire/own-session-mark.ts';
import { encodeUtf8 } from '../../core/base/utf8.ts';
import type { Clock } from '../../core/base/clock.ts';
import { ErrorCode } from '../../core/model/error-code.ts';
import { formatHexId } from '../../core/model/zxid.ts';
import { encodeFrame, toFramePart } from '../../core/wire/framing.ts';
import { encodeJute } from '../../core/wire/jute/encode.ts';
import { intCodec } from '../../core/wire/jute/codec.ts';
import { OpCode } from '../../core/wire/op-code.ts';
import { ConnectResponse, type ConnectRequest } from '../../core/wire/records/connect.ts';
import { getOperationLabel } from '../../core/wire/operations.ts';
import { handleAuthPacket, handleSaslToken, type AuthDeps, type AuthReply } from './client-authentication.ts';
import type { ClientConnection } from './client-connection.ts';
import type { ClientConnectionRegistry } from './connection-registry.ts';
import type { ClientEventTap } from './client-event-tap.ts';
import type { DecodedClientMessage, FourLetterCommandRequest } from '../processors/client-input-decoder.ts';
import { buildConnectResponse, decideConnectReply, type HandshakeServerState } from '../processors/connect-decision.ts';
import { encodeReplyFrame } from '../processors/reply/reply-frames.ts';
import type { EncodedReply, FinalRequestProcessor } from '../processors/reply/final-request-processor.ts';
import { needsCommit, type ServerRequest } from '../processors/server-request.ts';
import type { ServerSessionStore } from '../processors/sessions.ts';
import type { TreeChange } from '../tree/tree-change.ts';
import type { TxnApplyResult } from '../tree/tree-reader.ts';
import type { Transaction } from '../txn/transaction.ts';

export interface ClientRequestHandlerDeps extends AuthDeps {
  readonly clock: Clock;
  readonly tap: ClientEventTap | null;
  readonly connections: ClientConnectionRegistry;
  readonly sessions: ServerSessionStore;
  /** Asks the leader whether a session is alive. It is null if this server tracks all sessions itself. */
  readonly revalidate: SessionRevalidator | null;
  readonly finalProcessor: FinalRequestProcessor;
  /** The minimum and maximum session timeout in milliseconds. */
  readonly timeouts: { readonly min: number; readonly max: number };
  readonly lastZxid: () => bigint;
  /** Null unless this server is running in read-only mode. */
  readonly readOnly: HandshakeServerState['readOnly'];
  /** Passes a request to the first request processor. */
  readonly submit: (request: ServerRequest) => void;
  /** Returns the response to a four-letter command. */
  readonly executeCommand: (command: FourLetterCommandRequest) => Promise<string>;
}

/** Checks whether a session is still alive, and records that its client is now connected to this server. */
export type SessionRevalidator = (sessionId: bigint, timeoutMs: number, answer: (valid: boolean) => void) => void;

const NO_BODY = new Uint8Array(0);
const COMMAND_BYTES = 4;

export class ClientRequestHandler {
  readonly #deps: ClientRequestHandlerDeps;

  constructor(parts: ClientRequestHandlerDeps) {
    this.#deps = parts;
  }

  /** Handles one decoded message from a client connection. */
  handleInput(connection: ClientConnection, input: DecodedClientMessage): void {
    const { stats } = this.#deps;
    if (input.kind !== 'close') {
      stats.packetsReceived++;
      connection.stats.received++;
    }
    switch (input.kind) {
      case 'request':
        this.#request(connection, input.xid, input.type, input.body);
        return;
      case 'connect':
        this.#connect(connection, input.request);
        return;
      case 'auth':
        this.#sendAuthReply(connection, OpCode.auth, handleAuthPacket(this.#deps, connection, input.xid, input.packet));
        return;
      case 'sasl':
        if (input.token === null) connection.destroy();
        else
          this.#sendAuthReply(connection, OpCode.sasl, handleSaslToken(this.#deps, connection, input.xid, input.token));
        return;
      case 'unknown':
        if (this.#rejectUnauthenticated(connection, input.xid, input.type)) return;
        this.#deps.tap?.directReply(connection, input.type, ErrorCode.Unimplemented);
        this.#send(connection, encodeReplyFrame(input.xid, -1n, ErrorCode.Unimplemented));
        connection.end();
        return;
      case 'word':
        stats.count('bytes_received_count', COMMAND_BYTES);
        void this.#runCommand(connection, { ...input, onSecurePort: connection.onSecurePort });
        return;
      case 'close': {
        // Without a session, this is usually a probe in another protocol.
        const level = connection.sessionId === 0n ? 'debug' : 'warn';
        this.#deps.logger.log(level, 'connection closed', { remote: connection.remoteAddress, reason: input.reason });
        connection.destroy();
      }
    }
  }

  /** Closes a session that has timed out. */
  expire(sessionId: bigint): void {
    this.#deps.stats.count('stale_sessions_expired');
    this.#deps.tap?.expiring(sessionId);
    this.#deps.submit(this.#ownRequest(sessionId, OpCode.closeSession, NO_BODY));
  }

  /** Deletes an empty container or an expired TTL znode on the server's own behalf. */
  deleteContainer(path: string): void {
    this.#deps.stats.count('ttl_node_deleted_count');
    this.#deps.submit(this.#ownRequest(0n, OpCode.deleteContainer, encodeUtf8(path)));
  }

  /** Replies to a request that needs no transaction: a read, or opening or closing a local session. */
  answer(request: ServerRequest): void {
    if (request.type === OpCode.createSession || request.type === OpCode.closeSession) {
      this.#answerSession(request);
      return;
    }
    const connection = this.#takeRequester(request);
    if (connection === undefined) return;
    this.#reply(connection, request, this.#deps.finalProcessor.processRead(connection.key, request));
  }

  /** Replies to a write request whose transaction has been applied. */
  onCommitted(request: ServerRequest, result: TxnApplyResult): void {
    const connection = this.#takeRequester(request);
    if (request.type === OpCode.createSession) {
      if (connection !== undefined) this.#onCreated(connection, request);
      return;
    }
    if (connection === undefined) {
      if (request.connection !== null)
        this.#deps.tap?.lostReply(request, this.#deps.finalProcessor.processWrite(request, result));
      return;
    }
    const reply = this.#deps.finalProcessor.processWrite(request, result);
    // A multi reports errors only in its per-operation results, so look for SessionMoved there.
    const moved = result.type === OpCode.multi && result.parts.some(({ err }) => err === ErrorCode.SessionMoved);
    this.#reply(connection, request, moved ? { ...reply, err: ErrorCode.SessionMoved } : reply);
    if (request.type === OpCode.closeSession) connection.end('sessionEnded');
  }

  /** Stops counting a dropped request as outstanding. */
  onDropped(request: ServerRequest): void {
    this.#takeRequester(request)?.onRequestAnswered();
  }

  /** Updates the session tracker after any transaction, including those from other servers. */
  onApplied({ header, body }: Transaction, changes: readonly TreeChange[]): void {
    const { sessions, clock, tap } = this.#deps;
    const { sessionId } = header;
    tap?.applied(header, changes);
    if (body.type === OpCode.createSession) sessions.commitSession(sessionId, body.timeoutMs, clock.monotonicMs());
    else if (body.type === OpCode.closeSession) this.#onSessionClosed(sessionId);
  }

  /** Completes the creation or closing of a local session. */
  #answerSession(request: ServerRequest): void {
    const { sessionId, type } = request;
    const connection = this.#takeRequester(request);
    if (type === OpCode.closeSession) {
      if (connection !== undefined) {
        this.#reply(connection, request, this.#deps.finalProcessor.processRead(connection.key, request));
        connection.end('sessionEnded');
      }
      this.#deps.tap?.localSessionClosed(request);
      this.#onSessionClosed(sessionId);
    } else if (connection !== undefined) {
      this.#onCreated(connection, request);
    }
  }

  #request(connection: ClientConnection, xid: number, type: number, body: Uint8Array): void {
    const { sessions, stats, clock, guards } = this.#deps;
    const receivedMs = clock.monotonicMs();
    stats.count('bytes_received_count', body.length + 12);
    if (this.#rejectUnauthenticated(connection, xid, type)) return;
    // Ignore requests of a closing or closed session. Its connection is about to be closed too.
    if (!sessions.touch(connection.sessionId, connection.timeoutMs, receivedMs)) return;
    if (!guards.largeRequests.tryAcquire(body.length)) {
      stats.count('large_requests_rejected');
      connection.destroy();
      return;
    }
    connection.outstanding++;
    this.#deps.submit({
      connection: connection.key,
      sessionId: connection.sessionId,
      cxid: xid,
      type,
      body,
      identities: connection.identities,
      receivedMs,
    });
  }

  /** Sends an error and disconnects if authentication is required and the client has not authenticated. */
  #rejectUnauthenticated(connection: ClientConnection, xid: number, type: number): boolean {
    const { guards, logger } = this.#deps;
    if (guards.isAuthenticated(connection.identities)) return false;
    logger.log('warn', 'closing an unauthenticated client connection', { remote: connection.remoteAddress });
    this.#deps.tap?.directReply(connection, type, ErrorCode.SessionClosedRequireSaslAuth);
    this.#send(connection, encodeReplyFrame(xid, 0n, ErrorCode.SessionClosedRequireSaslAuth));
    connection.end();
    return true;
  }

  #connect(connection: ClientConnection, request: ConnectRequest): void {
    const { sessions, connections, clock, stats, timeouts, logger, guards, readOnly } = this.#deps;

    const scope = sessions.local === null ? 'global' : 'local';
    if (!guards.tryAdmitSession(request.sessionId === 0n ? scope : 'renew', clock.monotonicMs())) {
      stats.count('connection_rejected');
      connection.destroy();
      return;
    }

    stats.count('connection_request_count');
    const context: HandshakeServerState = {
      lastZxid: this.#deps.lastZxid(),
      minTimeoutMs: timeouts.min,
      maxTimeoutMs: timeouts.max,
      readOnly,
    };
    const decision = decideConnectReply(request, context);
    if (decision.kind === 'close') {
      logger.log('info', 'connection closed', { remote: connection.remoteAddress, reason: decision.reason });
      connection.destroy();
      return;
    }

    connection.withReadOnly = request.readOnly !== null;
    connection.timeoutMs = decision.timeoutMs;
    connection.lastZxidSeen = request.lastZxidSeen;
    const nowMs = clock.monotonicMs();

    if (decision.kind === 'create') {
      connection.sessionId = sessions.newId();
      connection.isZooscope = areBytesEqual(request.password ?? EMPTY_BYTES, OWN_SESSION_MARK);
      sessions.local?.open(connection.sessionId, decision.timeoutMs, nowMs);
      connection.connecting = true;
      connection.outstanding++;
      this.#deps.submit({
        ...this.#ownRequest(connection.sessionId, OpCode.createSession, encodeJute(intCodec, decision.timeoutMs)),
        connection: connection.key,
      });
      return;
    }

    connections.findBySession(decision.sessionId)?.destroy('replaced');
    stats.count('connection_revalidate_count');
    const { sessionId, timeoutMs, passwordFits } = decision;
    const { revalidate } = this.#deps;
    if (!passwordFits || revalidate === null || sessions.local?.has(sessionId) === true) {
      this.#attach(connection, sessionId, passwordFits && sessions.touch(sessionId, timeoutMs, nowMs));
      return;
    }

    connection.connecting = true;
    revalidate(sessionId, timeoutMs, (valid) => {
      connection.connecting = false;
      if (connection.ended) return;
      if (valid) sessions.onRevalidated(sessionId, timeoutMs, this.#deps.clock.monotonicMs());
      this.#attach(connection, sessionId, valid);
      connection.processInput();
    });
  }

  /** Sends the connect response to a reconnecting client. If its session has expired, the connection is then closed. */
  #attach(connection: ClientConnection, sessionId: bigint, valid: boolean): void {
    if (!valid) {
      this.#deps.tap?.rejected(connection, sessionId);
      this.#send(connection, this.#connectFrame(connection, null));
      connection.end();
      return;
    }
    connection.sessionId = sessionId;
    this.#deps.connections.attach(connection);
    this.#sendSession(connection, true);
  }

  /** Sends the connect response, now that the new session is durable. */
  #onCreated(connection: ClientConnection, request: ServerRequest): void {
    this.#deps.connections.attach(connection);
    connection.connecting = false;
    this.#sendSession(connection, false);
    this.#recordStats(connection, request, this.#deps.lastZxid());
    connection.processInput();
  }

  #sendSession(connection: ClientConnection, isReconnect: boolean): void {
    this.#deps.tap?.connected(connection, isReconnect);
    const session = { id: connection.sessionId, timeoutMs: connection.timeoutMs };
    this.#send(connection, this.#connectFrame(connection, session));
  }

  #connectFrame({ withReadOnly }: ClientConnection, session: Parameters<typeof buildConnectResponse>[0]): Uint8Array {
    return encodeFrame(
      toFramePart(ConnectResponse, buildConnectResponse(session, withReadOnly, this.#deps.readOnly !== null)),
    );
  }

  /** Removes an ended session and closes its connection, if it still has one. */
  #onSessionClosed(sessionId: bigint): void {
    const { sessions, connections, logger } = this.#deps;
    sessions.remove(sessionId);
    const holder = connections.findBySession(sessionId);
    if (holder === undefined || holder.ended) return;
    logger.log('info', 'session expired', { session: formatHexId(sessionId) });
    holder.end('sessionEnded');
  }

  #sendAuthReply(connection: ClientConnection, type: number, { frame, err }: AuthReply): void {
    this.#deps.tap?.directReply(connection, type, err);
    this.#send(connection, frame);
    if (err !== 0) connection.end();
  }

  async #runCommand(connection: ClientConnection, command: FourLetterCommandRequest): Promise<void> {
    const text = await this.#deps.executeCommand(command);
    this.#deps.stats.packetsSent++;
    connection.sendText(encodeUtf8(text));
    connection.end();
  }

  #ownRequest(sessionId: bigint, type: number, body: Uint8Array): ServerRequest {
    const receivedMs = this.#deps.clock.monotonicMs();
    return { connection: null, sessionId, cxid: 0, type, body, identities: [], receivedMs };
  }

  /** Marks the request as finished. Returns its connection, or undefined if that is no longer open. */
  #takeRequester(request: ServerRequest): ClientConnection | undefined {
    if (request.connection === null) return undefined;
    this.#deps.guards.largeRequests.release(request.body.length);
    const connection = this.#deps.connections.finishRequest(request.connection);
    if (connection?.ended !== true) return connection;
    connection.outstanding--;
    return undefined;
  }

  #reply(connection: ClientConnection, request: ServerRequest, reply: EncodedReply): void {
    const { stats, tap } = this.#deps;
    // The session has moved to another server (ZOOKEEPER-710), so close this stale connection.
    if (reply.err === ErrorCode.SessionMoved) {
      tap?.lostReply(request, reply);
      connection.end('replaced');
      return;
    }
    tap?.reply(request, reply);
    this.#send(connection, reply.frame);
    stats.replySizes.add(reply.frame.length - 4);
    stats.count('response_bytes', reply.frame.length);
    this.#recordStats(connection, request, reply.zxid);
  }

  #send(connection: ClientConnection, frame: Uint8Array): void {
    this.#deps.stats.packetsSent++;
    connection.send(frame);
  }

  /** Records a reply in the server and connection statistics. */
  #recordStats(connection: ClientConnection, request: ServerRequest, zxid: bigint): void {
    const { stats, clock } = this.#deps;
    const latencyMs = clock.monotonicMs() - request.receivedMs;
    stats.latency.add(latencyMs);
    (needsCommit(request) ? stats.updates : stats.reads).add(latencyMs);
    connection.stats.recordReply(getOperationLabel(request.type), request.cxid, zxid, latencyMs, clock.wallMs());
    connection.onRequestAnswered();
  }
}
