/**
 * Turns each write request into a transaction with a zxid, a timestamp and a digest (PrepRequestProcessor). A rejected
 * write also becomes a transaction, of type error, which consumes a zxid and is logged. All validation happens here, so
 * every transaction can be applied unconditionally.
 */

import { decodeUtf8 } from '../../../core/base/utf8.ts';
import { ErrorCode } from '../../../core/model/error-code.ts';
import { KeeperError, WireError } from '../../../core/model/errors.ts';
import { CreateRequest } from '../../../core/wire/operations/create.ts';
import { CreateTtlRequest } from '../../../core/wire/operations/create-ttl.ts';
import { DeleteRequest } from '../../../core/wire/operations/delete.ts';
import { MultiRequest } from '../../../core/wire/operations/multi.ts';
import { ReconfigRequest } from '../../../core/wire/operations/reconfig.ts';
import { SetAclRequest } from '../../../core/wire/operations/set-acl.ts';
import { SetDataRequest } from '../../../core/wire/operations/set-data.ts';
import { intCodec } from '../../../core/wire/jute/codec.ts';
import type { Transaction, TxnBody } from '../../txn/transaction.ts';
import { OpCode, type ServerRequest } from '../server-request.ts';
import { decodeRequestBody, PrepareContext, type PrepareDeps } from './prepare-context.ts';
import { prepareCreate } from './prepare-create.ts';
import { prepareDelete, prepareDeleteContainer } from './prepare-delete.ts';
import { prepareMulti } from './prepare-multi.ts';
import { prepareReconfig } from './prepare-reconfig.ts';
import { rejectRequest } from '../reject-request.ts';
import { prepareCloseSession, prepareCreateSession } from './prepare-session.ts';
import { prepareSetAcl } from './prepare-set-acl.ts';
import { prepareSetData } from './prepare-set-data.ts';

export interface PrepareTimestamps {
  readonly wallMs: number;
  readonly monotonicMs: number;
}

export class PrepRequestProcessor {
  readonly #deps: PrepareDeps;
  #zxid: bigint;

  /** @param lastZxid The zxid of the last logged transaction. */
  constructor(deps: PrepareDeps, lastZxid: bigint) {
    this.#deps = deps;
    this.#zxid = lastZxid;
  }

  /** The most recently assigned zxid. */
  get lastZxid(): bigint {
    return this.#zxid;
  }

  /** Validates a write and returns its transaction. Every call consumes one zxid. */
  prepare(request: ServerRequest, now: PrepareTimestamps): Transaction {
    const zxid = ++this.#zxid;
    const timeMs = BigInt(Math.floor(now.wallMs));
    const context = new PrepareContext(this.#deps, request, zxid, timeMs, now.monotonicMs);
    const body = this.#buildBody(context);
    return {
      header: { sessionId: request.sessionId, cxid: request.cxid, zxid, timeMs, type: body.type },
      body,
      digest: this.#mustOmitDigest(body) ? null : this.#deps.outstanding.digest,
    };
  }

  /**
   * Returns whether a transaction must be written without a digest. That applies to a closeSession with no path list,
   * because readers would parse the digest as the list (SerializeUtils.deserializeTxn).
   */
  #mustOmitDigest(body: TxnBody): boolean {
    return body.type === -11 && body.paths === null && this.#deps.options.closeSessionPaths;
  }

  /** Removes the changes of an applied transaction from the outstanding changes. */
  onApplied(zxid: bigint): void {
    this.#deps.outstanding.onApplied(zxid);
  }

  #buildBody(context: PrepareContext): TxnBody {
    try {
      return prepareBody(context);
    } catch (error) {
      if (error instanceof KeeperError) return { type: -1, err: error.number };
      if (error instanceof WireError) return { type: -1, err: ErrorCode.MarshallingError };
      throw error;
    }
  }
}

function prepareBody(context: PrepareContext): TxnBody {
  const { request } = context;
  switch (request.type) {
    case OpCode.create:
    case OpCode.create2:
    case OpCode.createContainer:
      return prepareCreate(context, request.type, decodeRequestBody(CreateRequest, request));
    case OpCode.createTtl: {
      const createRequest = decodeRequestBody(CreateTtlRequest, request);
      return prepareCreate(context, request.type, createRequest, createRequest.ttl);
    }
    case OpCode.delete:
      return prepareDelete(context, decodeRequestBody(DeleteRequest, request));
    case OpCode.setData:
      return prepareSetData(context, decodeRequestBody(SetDataRequest, request));
    case OpCode.setAcl:
      return prepareSetAcl(context, decodeRequestBody(SetAclRequest, request));
    case OpCode.multi:
      return prepareMulti(context, decodeRequestBody(MultiRequest, request));
    case OpCode.createSession:
      return prepareCreateSession(context, decodeRequestBody(intCodec, request));
    case OpCode.closeSession:
      return prepareCloseSession(context);
    case OpCode.deleteContainer:
      return prepareDeleteContainer(context, decodeUtf8(request.body));
    case OpCode.reconfig:
      return prepareReconfig(context, decodeRequestBody(ReconfigRequest, request));
    default:
      return rejectRequest(ErrorCode.Unimplemented);
  }
}
