/**
 * Emits trace events for the clients of this server. Pings are excluded, and only the path is read from a request body.
 */

import { errorName } from '../../core/model/error-code.ts';
import { WireError } from '../../core/model/errors.ts';
import type { Change, EventSink } from '../../core/model/server-events.ts';
import { eventName, type EventType } from '../../core/model/watch.ts';
import { formatId } from '../../core/model/zxid.ts';
import { JuteReader } from '../../core/wire/jute/jute-reader.ts';
import { Op, operationName } from '../../core/wire/operations.ts';
import { needsCommit, type Request } from '../processors/request.ts';

function pathOf(body: Uint8Array): { readonly path?: string } {
  try {
    const path = new JuteReader(body).ustring();
    return path?.startsWith('/') === true ? { path } : {};
  } catch (error) {
    if (error instanceof WireError) return {};
    throw error;
  }
}

function asked(request: Request): Change & { readonly session: string; readonly write: boolean } {
  const { sessionId, cxid, type, body } = request;
  return { session: formatId(sessionId), cxid, op: operationName(type), write: needsCommit(request), ...pathOf(body) };
}

export class ClientTap {
  readonly #tell: EventSink;

  constructor(tell: EventSink) {
    this.#tell = tell;
  }

  request(request: Request): void {
    if (request.type !== Op.ping && request.connection !== null) this.#tell({ kind: 'request', ...asked(request) });
  }

  reply(request: Request, { zxid, err }: { readonly zxid: bigint; readonly err: number }, nowMs: number): void {
    if (request.type === Op.ping) return;
    const ms = Math.round(nowMs - request.receivedMs);
    this.#tell({
      kind: 'reply',
      ...asked(request),
      zxid: formatId(zxid),
      ms,
      ...(err === 0 ? {} : { error: errorName(err) }),
    });
  }

  session(kind: 'attached' | 'expired', sessionId: bigint): void {
    this.#tell({ kind, session: formatId(sessionId) });
  }

  watch(sessionId: bigint, { type, path }: { readonly type: EventType; readonly path: string }): void {
    this.#tell({ kind: 'watch', session: formatId(sessionId), type: eventName(type), path });
  }
}
