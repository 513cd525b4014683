/**
 * Observes the clients of this server for two consumers, either of which may be absent: the trace events of `--events`,
 * and the recorder of a local ensemble. Pings are excluded, and neither gets znode data or credentials.
 */

import type { Clock } from '../../core/base/clock.ts';
import { getErrorCodeName } from '../../core/model/error-code.ts';
import { WireError } from '../../core/model/errors.ts';
import { formatAddress } from '../../core/model/server-address.ts';
import type { TxnOrRequestSummary, ServerEventSink } from '../../core/model/server-events.ts';
import { getWatchEventName } from '../../core/model/watch.ts';
import { formatHexId } from '../../core/model/zxid.ts';
import { JuteReader } from '../../core/wire/jute/jute-reader.ts';
import { OpCode } from '../../core/wire/op-code.ts';
import { getOperationName } from '../../core/wire/operations.ts';
import { needsCommit, type ServerRequest } from '../processors/server-request.ts';
import type { TreeChange } from '../tree/tree-change.ts';
import type { TxnHeader } from '../txn/transaction.ts';
import type { WatchNotification } from '../watches/server-watches.ts';
import type { ClientConnection, ConnectionEndReason } from './client-connection.ts';
import { NO_RECORD_ZXID } from './recording/record-format.ts';
import type { ReplyToRecord } from './recording/request-items.ts';
import type { SessionRecorder } from './recording/session-recorder.ts';

const NO_BODY = new Uint8Array(0);

const formatRemoteAddress = ({ remoteAddress, remotePort }: ClientConnection): string =>
  formatAddress({ host: remoteAddress, port: remotePort });

function readRequestPath(body: Uint8Array): { readonly path?: string } {
  try {
    const path = new JuteReader(body).ustring();
    return path?.startsWith('/') === true ? { path } : {};
  } catch (error) {
    if (error instanceof WireError) return {};
    throw error;
  }
}

function describeRequest(
  request: ServerRequest,
): TxnOrRequestSummary & { readonly session: string; readonly write: boolean } {
  const { sessionId, cxid, type, body } = request;
  return {
    session: formatHexId(sessionId),
    cxid,
    op: getOperationName(type),
    write: needsCommit(request),
    ...readRequestPath(body),
  };
}

export class ClientEventTap {
  readonly #clock: Clock;
  readonly #emit: ServerEventSink | undefined;
  readonly #recorder: SessionRecorder | undefined;

  constructor(clock: Clock, emit: ServerEventSink | undefined, recorder: SessionRecorder | undefined) {
    this.#clock = clock;
    this.#emit = emit;
    this.#recorder = recorder;
  }

  request(request: ServerRequest): void {
    if (request.type !== OpCode.ping && request.connection !== null)
      this.#emit?.({ kind: 'request', ...describeRequest(request) });
  }

  reply(request: ServerRequest, reply: ReplyToRecord): void {
    const nowMs = this.#clock.monotonicMs();
    // A ping is not recorded, but helps to date the start of a pause.
    if (request.type === OpCode.ping) return void this.#recorder?.nowMs(nowMs);
    this.#recorder?.onReply(request, reply, nowMs, false);
    this.#emit?.({
      kind: 'reply',
      ...describeRequest(request),
      zxid: formatHexId(reply.zxid),
      ms: Math.round(nowMs - request.receivedMs),
      ...(reply.err === 0 ? {} : { error: getErrorCodeName(reply.err) }),
    });
  }

  /** Reports the result of a request whose connection has ended. */
  lostReply(request: ServerRequest, reply: ReplyToRecord): void {
    if (request.type !== OpCode.ping) this.#recorder?.onReply(request, reply, this.#clock.monotonicMs(), true);
  }

  /** Reports a packet that no request processor has seen, such as a login. Its body, with any credentials, is unread. */
  directReply({ sessionId }: ClientConnection, type: number, err: number): void {
    const nowMs = this.#clock.monotonicMs();
    const request = { sessionId, type, body: NO_BODY, receivedMs: nowMs };
    this.#recorder?.onReply(request, { zxid: NO_RECORD_ZXID, err, body: undefined }, nowMs, false);
  }

  watch(sessionId: bigint, notice: WatchNotification): void {
    this.#recorder?.onWatchFired(sessionId, notice, false);
    this.#emit?.({
      kind: 'watch',
      session: formatHexId(sessionId),
      type: getWatchEventName(notice.type),
      path: notice.path,
    });
  }

  deniedWatch(sessionId: bigint, notice: WatchNotification): void {
    this.#recorder?.onWatchFired(sessionId, notice, true);
  }

  connected(connection: ClientConnection, isReconnect: boolean): void {
    const { key, sessionId, timeoutMs, isZooscope, lastZxidSeen } = connection;
    const address = formatRemoteAddress(connection);
    this.#recorder?.onConnected(sessionId, { key, address, timeoutMs, isReconnect, isZooscope, lastZxidSeen });
    this.#emit?.({ kind: 'attached', session: formatHexId(sessionId) });
  }

  /** Reports that a client was told that its session has expired. */
  rejected(connection: ClientConnection, sessionId: bigint): void {
    this.#recorder?.onRejected(sessionId, formatRemoteAddress(connection));
  }

  disconnected({ sessionId }: ClientConnection, reason: ConnectionEndReason): void {
    if (reason !== 'sessionEnded') this.#recorder?.onDisconnected(sessionId, reason);
  }

  /** Reports that this server has decided to expire a session. */
  expiring(sessionId: bigint): void {
    this.#emit?.({ kind: 'expired', session: formatHexId(sessionId) });
  }

  /** Reports a transaction of any server. A closeSession that no client has sent has the cxid 0. */
  applied({ type, sessionId, cxid, zxid }: TxnHeader, changes: readonly TreeChange[]): void {
    if (type === OpCode.createSession) this.#recorder?.onCreated(sessionId);
    if (type !== OpCode.closeSession) return;

    const ephemerals = changes.filter(({ kind }) => kind === 'deleted').map(({ path }) => path);
    this.#recorder?.onEnded(sessionId, cxid === 0, zxid, ephemerals);
  }

  localSessionClosed({ sessionId, connection }: ServerRequest): void {
    this.#recorder?.onEnded(sessionId, connection === null, null, []);
  }
}
