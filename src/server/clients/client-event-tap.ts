/**
 * Emits trace events for the clients of this server. Pings are excluded, and only the path is read from a request body.
 */

import { getErrorCodeName } from '../../core/model/error-code.ts';
import { WireError } from '../../core/model/errors.ts';
import type { TxnOrRequestSummary, ServerEventSink } from '../../core/model/server-events.ts';
import { getWatchEventName, type EventType } from '../../core/model/watch.ts';
import { formatHexId } from '../../core/model/zxid.ts';
import { JuteReader } from '../../core/wire/jute/jute-reader.ts';
import { OpCode } from '../../core/wire/op-code.ts';
import { getOperationName } from '../../core/wire/operations.ts';
import { needsCommit, type ServerRequest } from '../processors/server-request.ts';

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
  readonly #emit: ServerEventSink;

  constructor(emit: ServerEventSink) {
    this.#emit = emit;
  }

  request(request: ServerRequest): void {
    if (request.type !== OpCode.ping && request.connection !== null)
      this.#emit({ kind: 'request', ...describeRequest(request) });
  }

  reply(request: ServerRequest, { zxid, err }: { readonly zxid: bigint; readonly err: number }, nowMs: number): void {
    if (request.type === OpCode.ping) return;
    const ms = Math.round(nowMs - request.receivedMs);
    this.#emit({
      kind: 'reply',
      ...describeRequest(request),
      zxid: formatHexId(zxid),
      ms,
      ...(err === 0 ? {} : { error: getErrorCodeName(err) }),
    });
  }

  session(kind: 'attached' | 'expired', sessionId: bigint): void {
    this.#emit({ kind, session: formatHexId(sessionId) });
  }

  watch(sessionId: bigint, { type, path }: { readonly type: EventType; readonly path: string }): void {
    this.#emit({ kind: 'watch', session: formatHexId(sessionId), type: getWatchEventName(type), path });
  }
}
