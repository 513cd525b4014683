/**
 * Connects client connections to the request processors. It handles connect, auth and SASL packets, submits other
 * requests for processing, and sends each reply to the connection that made the request.
 */

import { encodeUtf8 } from '../../core/base/text.ts';
import type { Clock } from '../../core/base/clock.ts';
import type { Logger } from '../../core/base/logger.ts';
import { ErrorCode } from '../../core/model/error-code.ts';
import { formatId } from '../../core/model/zxid.ts';
import { encodeFrame, part } from '../../core/wire/framing.ts';
import { encode } from '../../core/wire/jute/encode.ts';
import { int } from '../../core/wire/jute/codec.ts';
import { SaslToken } from '../../core/wire/operations/session.ts';
import { ConnectResponse, type ConnectRequest } from '../../core/wire/records/connect.ts';
import { ReplyHeader, type AuthPacket } from '../../core/wire/records/headers.ts';
import { operationLabel } from '../../core/wire/operations.ts';
import type { ClientConnection } from './client-connection.ts';
import type { ClientConnections } from './client-connections.ts';
import type { ClientTap } from './client-tap.ts';
import type { Guards } from './guards.ts';
import type { Admitted, AskedWord } from '../processors/admission.ts';
import { connectResponse, decideAttachment, type AttachFacts } from '../processors/attach.ts';
import type { AccessControl } from '../processors/auth/access-control.ts';
import type { SaslServer } from '../processors/auth/sasl/sasl-server.ts';
import { replyFrame } from '../processors/reply/reply-frames.ts';
import type { Reply, FinalRequestProcessor } from '../processors/reply/final-request-processor.ts';
import { Op, needsCommit, type Request } from '../processors/request.ts';
import type { Sessions } from '../processors/sessions.ts';
import type { ServerStats } from '../processors/stats.ts';
import type { ApplyResult } from '../tree/tree-reader.ts';
import type { Transaction } from '../txn/transaction.ts';

export interface ClientRequestsParts {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly tap: ClientTap | null;
  readonly connections: ClientConnections;
  readonly sessions: Sessions;
  /** Validates a session with the leader. It is null if `sessions` itself knows which sessions are alive. */
  readonly revalidate: Revalidate | null;
  readonly access: AccessControl;
  readonly sasl: SaslServer | null;
  readonly finalProcessor: FinalRequestProcessor;
  readonly guards: Guards;
  readonly stats: ServerStats;
  /** The minimum and maximum session timeout in milliseconds. */
  readonly timeouts: { readonly min: number; readonly max: number };
  readonly lastZxid: () => bigint;
  /** Set on a read-only server, and null otherwise. */
  readonly readOnly: AttachFacts['readOnly'];
  /** Passes a request to the first request processor. */
  readonly submit: (request: Request) => void;
  /** Returns the response to a four-letter command. */
  readonly answerWord: (asked: AskedWord) => Promise<string>;
}

/** Checks whether a session is still alive, and records that its client is now connected to this server. */
export type Revalidate = (sessionId: bigint, timeoutMs: number, answer: (valid: boolean) => void) => void;

const NO_BODY = new Uint8Array(0);
const WORD_BYTES = 4;

export class ClientRequests {
  readonly #parts: ClientRequestsParts;

  constructor(parts: ClientRequestsParts) {
    this.#parts = parts;
  }

  /** Handles one decoded message from a client connection. */
  admitted(connection: ClientConnection, what: Admitted): void {
    const { stats } = this.#parts;
    if (what.kind !== 'close') {
      stats.packetsReceived++;
      connection.stats.received++;
    }
    switch (what.kind) {
      case 'request':
        this.#request(connection, what.xid, what.type, what.body);
        return;
      case 'connect':
        this.#connect(connection, what.request);
        return;
      case 'auth':
        this.#authenticate(connection, what.xid, what.packet);
        return;
      case 'sasl':
        this.#sasl(connection, what.xid, what.token);
        return;
      case 'unknown':
        if (this.#turnAway(connection, what.xid)) return;
        this.#send(connection, replyFrame(what.xid, -1n, ErrorCode.Unimplemented));
        connection.end();
        return;
      case 'word':
        stats.count('bytes_received_count', WORD_BYTES);
        void this.#word(connection, { ...what, onSecurePort: connection.onSecurePort });
        return;
      case 'close':
        this.#parts.logger.log('debug', 'connection closed', { remote: connection.remoteAddress, reason: what.reason });
        connection.destroy();
    }
  }

  /** Closes a session that has timed out. */
  expire(sessionId: bigint): void {
    this.#parts.stats.count('stale_sessions_expired');
    this.#parts.tap?.session('expired', sessionId);
    this.#parts.submit(this.#ownRequest(sessionId, Op.closeSession, NO_BODY));
  }

  /** Deletes an empty container or an expired TTL znode on the server's own behalf. */
  deleteContainer(path: string): void {
    this.#parts.stats.count('ttl_node_deleted_count');
    this.#parts.submit(this.#ownRequest(0n, Op.deleteContainer, encodeUtf8(path)));
  }

  /** Answers a request that needs no transaction: a read, or opening or closing a local session. */
  answer(request: Request): void {
    if (request.type === Op.createSession || request.type === Op.closeSession) {
      this.#answerSession(request);
      return;
    }
    const connection = this.#waiting(request);
    if (connection === undefined) return;
    this.#reply(connection, request, this.#parts.finalProcessor.read(connection.key, request));
  }

  /** Replies to a write request whose transaction has been applied. */
  committed(request: Request, result: ApplyResult): void {
    const connection = this.#waiting(request);
    if (request.type === Op.createSession) {
      if (connection !== undefined) this.#opened(connection, request);
      return;
    }
    if (connection === undefined) return;
    const reply = this.#parts.finalProcessor.written(request, result);
    // The reply header of a multi has no error code, even if one of its operations failed.
    const moved = result.type === Op.multi && result.parts.some(({ err }) => err === ErrorCode.SessionMoved);
    this.#reply(connection, request, moved ? { ...reply, err: ErrorCode.SessionMoved } : reply);
    if (request.type === Op.closeSession) connection.end();
  }

  /** Accounts for a request that was dropped without being processed. */
  dropped(request: Request): void {
    this.#waiting(request)?.answered();
  }

  /** Updates the session tracker after any transaction, including those from other servers. */
  applied({ header: { sessionId }, body }: Transaction): void {
    const { sessions, clock } = this.#parts;
    if (body.type === Op.createSession) sessions.opened(sessionId, body.timeoutMs, clock.monotonicMs());
    else if (body.type === Op.closeSession) this.#closed(sessionId);
  }

  /** Completes the creation or closing of a local session. */
  #answerSession(request: Request): void {
    const { sessionId, type } = request;
    const connection = this.#waiting(request);
    if (type === Op.closeSession) {
      if (connection !== undefined) {
        this.#reply(connection, request, this.#parts.finalProcessor.read(connection.key, request));
        connection.end();
      }
      this.#closed(sessionId);
    } else if (connection !== undefined) {
      this.#opened(connection, request);
    }
  }

  #request(connection: ClientConnection, xid: number, type: number, body: Uint8Array): void {
    const { sessions, stats, clock, guards } = this.#parts;
    const receivedMs = clock.monotonicMs();
    stats.count('bytes_received_count', body.length + 12);
    if (this.#turnAway(connection, xid)) return;
    // Ignore requests of a closing or closed session. Its connection is about to be closed too.
    if (!sessions.touch(connection.sessionId, connection.timeoutMs, receivedMs)) return;
    if (!guards.largeRequests.take(body.length)) {
      stats.count('large_requests_rejected');
      connection.destroy();
      return;
    }
    connection.outstanding++;
    this.#parts.submit({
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
  #turnAway(connection: ClientConnection, xid: number): boolean {
    const { guards, logger } = this.#parts;
    if (guards.hasProved(connection.identities)) return false;
    logger.log('warn', 'a request before the authentication that is demanded', { remote: connection.remoteAddress });
    this.#send(connection, replyFrame(xid, 0n, ErrorCode.SessionClosedRequireSaslAuth));
    connection.end();
    return true;
  }

  #connect(connection: ClientConnection, request: ConnectRequest): void {
    const { sessions, connections, clock, stats, timeouts, logger, guards, readOnly } = this.#parts;
    const fresh = sessions.local === null ? 'global' : 'local';
    if (!guards.mayJoin(request.sessionId === 0n ? fresh : 'renew', clock.monotonicMs())) {
      stats.count('connection_rejected');
      connection.destroy();
      return;
    }
    stats.count('connection_request_count');
    const facts: AttachFacts = {
      lastZxid: this.#parts.lastZxid(),
      minTimeoutMs: timeouts.min,
      maxTimeoutMs: timeouts.max,
      readOnly,
    };
    const decision = decideAttachment(request, facts);
    if (decision.kind === 'close') {
      logger.log('info', 'connection closed', { remote: connection.remoteAddress, reason: decision.reason });
      connection.destroy();
      return;
    }
    connection.withReadOnly = request.readOnly !== null;
    connection.timeoutMs = decision.timeoutMs;
    const nowMs = clock.monotonicMs();
    if (decision.kind === 'create') {
      connection.sessionId = sessions.newId();
      sessions.local?.open(connection.sessionId, decision.timeoutMs, nowMs);
      connection.connecting = true;
      connection.outstanding++;
      this.#parts.submit({
        ...this.#ownRequest(connection.sessionId, Op.createSession, encode(int, decision.timeoutMs)),
        connection: connection.key,
      });
      return;
    }
    connections.ofSession(decision.sessionId)?.destroy();
    stats.count('connection_revalidate_count');
    const { sessionId, timeoutMs, passwordFits } = decision;
    const { revalidate } = this.#parts;
    if (!passwordFits || revalidate === null || sessions.local?.has(sessionId) === true) {
      this.#attach(connection, sessionId, passwordFits && sessions.touch(sessionId, timeoutMs, nowMs));
      return;
    }
    connection.connecting = true;
    revalidate(sessionId, timeoutMs, (valid) => {
      connection.connecting = false;
      if (connection.ended) return;
      if (valid) sessions.confirmed(sessionId, timeoutMs, this.#parts.clock.monotonicMs());
      this.#attach(connection, sessionId, valid);
      connection.pump();
    });
  }

  /** Answers a client that reconnects to an existing session, which may have expired. */
  #attach(connection: ClientConnection, sessionId: bigint, valid: boolean): void {
    if (!valid) {
      this.#send(connection, this.#connectFrame(connection, null));
      connection.end();
      return;
    }
    connection.sessionId = sessionId;
    this.#parts.connections.attach(connection);
    this.#sendSession(connection);
  }

  /** Sends the connect response, now that the new session is durable. */
  #opened(connection: ClientConnection, request: Request): void {
    this.#parts.connections.attach(connection);
    connection.connecting = false;
    this.#sendSession(connection);
    this.#count(connection, request, this.#parts.lastZxid());
    connection.pump();
  }

  #sendSession(connection: ClientConnection): void {
    this.#parts.tap?.session('attached', connection.sessionId);
    const session = { id: connection.sessionId, timeoutMs: connection.timeoutMs };
    this.#send(connection, this.#connectFrame(connection, session));
  }

  #connectFrame({ withReadOnly }: ClientConnection, session: Parameters<typeof connectResponse>[0]): Uint8Array {
    return encodeFrame(part(ConnectResponse, connectResponse(session, withReadOnly, this.#parts.readOnly !== null)));
  }

  /** Removes an ended session and closes its connection, if it still has one. */
  #closed(sessionId: bigint): void {
    const { sessions, connections, logger } = this.#parts;
    sessions.remove(sessionId);
    const holder = connections.ofSession(sessionId);
    if (holder === undefined || holder.ended) return;
    logger.log('info', 'session expired', { session: formatId(sessionId) });
    holder.end();
  }

  #authenticate(connection: ClientConnection, xid: number, packet: AuthPacket): void {
    const { access, stats, logger } = this.#parts;
    const identities = access.authenticate(
      connection.identities,
      packet.scheme,
      packet.auth,
      connection.remoteAddress,
      connection.certificateOwner,
    );
    if (identities === null) {
      stats.count('auth_failed_count');
      logger.log('warn', 'authentication failed', { remote: connection.remoteAddress, scheme: packet.scheme });
      this.#send(connection, replyFrame(xid, 0n, ErrorCode.AuthFailed));
      connection.end();
      return;
    }
    connection.identities = identities;
    this.#send(connection, replyFrame(xid, 0n, 0));
  }

  /** Without a configured mechanism, Apache's server replies with a null token. It closes on receiving a null token. */
  #sasl(connection: ClientConnection, xid: number, token: Uint8Array | null): void {
    const {
      sasl,
      stats,
      logger,
      guards: { saslRequired },
    } = this.#parts;
    if (token === null) {
      connection.destroy();
      return;
    }
    const answer = sasl === null ? null : sasl.next(connection, token);
    if (answer?.kind === 'refused') {
      logger.log('warn', 'SASL authentication failed', { remote: connection.remoteAddress, reason: answer.reason });
      if (sasl?.failedMayStay !== true || saslRequired) {
        stats.count('auth_failed_count');
        const err = saslRequired ? ErrorCode.SessionClosedRequireSaslAuth : ErrorCode.AuthFailed;
        const header = { xid, zxid: 0n, err };
        this.#send(connection, encodeFrame(part(ReplyHeader, header), part(SaslToken, { token: null })));
        connection.end();
        return;
      }
    }
    const reply = answer === null || answer.kind === 'refused' ? null : answer.token;
    this.#send(connection, replyFrame(xid, 0n, 0, SaslToken, { token: reply }));
  }

  async #word(connection: ClientConnection, asked: AskedWord): Promise<void> {
    const text = await this.#parts.answerWord(asked);
    this.#parts.stats.packetsSent++;
    connection.sendText(encodeUtf8(text));
    connection.end();
  }

  #ownRequest(sessionId: bigint, type: number, body: Uint8Array): Request {
    const receivedMs = this.#parts.clock.monotonicMs();
    return { connection: null, sessionId, cxid: 0, type, body, identities: [], receivedMs };
  }

  /** Marks the request as finished and returns its connection, or undefined if there is no open one. */
  #waiting(request: Request): ClientConnection | undefined {
    if (request.connection === null) return undefined;
    this.#parts.guards.largeRequests.done(request.body.length);
    const connection = this.#parts.connections.settle(request.connection);
    if (connection?.ended !== true) return connection;
    connection.outstanding--;
    return undefined;
  }

  #reply(connection: ClientConnection, request: Request, reply: Reply): void {
    // The session has moved to another server (ZOOKEEPER-710), so close this stale connection.
    if (reply.err === ErrorCode.SessionMoved) {
      connection.end();
      return;
    }
    const { stats, tap, clock } = this.#parts;
    tap?.reply(request, reply, clock.monotonicMs());
    this.#send(connection, reply.frame);
    stats.replySizes.add(reply.frame.length - 4);
    stats.count('response_bytes', reply.frame.length);
    this.#count(connection, request, reply.zxid);
  }

  #send(connection: ClientConnection, frame: Uint8Array): void {
    this.#parts.stats.packetsSent++;
    connection.send(frame);
  }

  /** Records a reply in the server and connection statistics. */
  #count(connection: ClientConnection, request: Request, zxid: bigint): void {
    const { stats, clock } = this.#parts;
    const latencyMs = clock.monotonicMs() - request.receivedMs;
    stats.latency.add(latencyMs);
    (needsCommit(request) ? stats.updates : stats.reads).add(latencyMs);
    connection.stats.answered(operationLabel(request.type), request.cxid, zxid, latencyMs, clock.wallMs());
    connection.answered();
  }
}
