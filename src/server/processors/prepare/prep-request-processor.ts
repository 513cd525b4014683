/**
 * Turns each write request into a transaction with a zxid, a timestamp and a digest (PrepRequestProcessor). A rejected
 * write also becomes a transaction, of type error, which consumes a zxid and is logged. All validation happens here, so
 * every transaction can be applied unconditionally.
 */

import { decodeUtf8 } from '#core/base/utf8.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { KeeperError, WireError } from '#core/model/errors.ts';
import { CreateRequest } from '#core/wire/operations/create.ts';
import { CreateTtlRequest } from '#core/wire/operations/create-ttl.ts';
import { DeleteRequest } from '#core/wire/operations/delete.ts';
import { MultiRequest } from '#core/wire/operations/multi.ts';
import { ReconfigRequest } from '#core/wire/operations/reconfig.ts';
import { SetAclRequest } from '#core/wire/operations/set-acl.ts';
import { SetDataRequest } from '#core/wire/operations/set-data.ts';
import { intCodec } from '#core/wire/jute/codec.ts';
import { OpCode } from '#core/wire/op-code.ts';
import type { Transaction, TxnBody } from '../../txn/transaction.ts';
import type { ServerRequest } from '../server-request.ts';
import { decodeRequestBody, PrepRequestContext, type PrepProcessorDeps } from './prepare-context.ts';
import { prepareCreateTxn } from './prepare-create.ts';
import { prepareDeleteTxn, prepareDeleteContainerTxn } from './prepare-delete.ts';
import { prepareMultiTxn } from './prepare-multi.ts';
import { prepareReconfigTxn } from './prepare-reconfig.ts';
import { rejectRequest } from '../reject-request.ts';
import { prepareCloseSessionTxn, prepareCreateSessionTxn } from './prepare-session.ts';
import { prepareSetAclTxn } from './prepare-set-acl.ts';
import { prepareSetDataTxn } from './prepare-set-data.ts';

export interface PrepRequestTimestamps {
  readonly wallMs: number;
  readonly monotonicMs: number;
}

export class PrepRequestProcessor {
  readonly #deps: PrepProcessorDeps;
  #zxid: bigint;

  /** @param lastZxid The zxid of the last logged transaction. */
  constructor(deps: PrepProcessorDeps, lastZxid: bigint) {
    this.#deps = deps;
    this.#zxid = lastZxid;
  }

  /** The most recently assigned zxid. */
  get lastZxid(): bigint {
    return this.#zxid;
  }

  /** Validates a write and returns its transaction. Every call consumes one zxid. */
  prepare(request: ServerRequest, now: PrepRequestTimestamps): Transaction {
    const zxid = ++this.#zxid;
    const timeMs = BigInt(Math.floor(now.wallMs));
    const context = new PrepRequestContext(this.#deps, request, zxid, timeMs, now.monotonicMs);
    const body = this.#buildBody(context);
    return {
      header: { sessionId: request.sessionId, cxid: request.cxid, zxid, timeMs, type: body.type },
      body,
      digest: this.#mustOmitDigest(body) ? null : this.#deps.outstanding.digest,
    };
  }

  /**
   * Returns whether a transaction must be written without a digest. This is the case for a closeSession that has no
   * list of ephemeral paths. A server that expects the list would misread the digest as that list
   * (SerializeUtils.deserializeTxn).
   */
  #mustOmitDigest(body: TxnBody): boolean {
    return body.type === OpCode.closeSession && body.paths === null && this.#deps.options.closeSessionPaths;
  }

  /** Removes the changes of an applied transaction from the outstanding changes. */
  onApplied(zxid: bigint): void {
    this.#deps.outstanding.onApplied(zxid);
  }

  #buildBody(context: PrepRequestContext): TxnBody {
    try {
      return prepareBody(context);
    } catch (error) {
      if (error instanceof KeeperError) return { type: OpCode.error, err: error.number };
      if (error instanceof WireError) return { type: OpCode.error, err: ErrorCode.MarshallingError };
      throw error;
    }
  }
}

function prepareBody(context: PrepRequestContext): TxnBody {
  const { request } = context;
  switch (request.type) {
    case OpCode.create:
    case OpCode.create2:
    case OpCode.createContainer:
      return prepareCreateTxn(context, request.type, decodeRequestBody(CreateRequest, request));
    case OpCode.createTtl: {
      const createRequest = decodeRequestBody(CreateTtlRequest, request);
      return prepareCreateTxn(context, request.type, createRequest, createRequest.ttl);
    }
    case OpCode.delete:
      return prepareDeleteTxn(context, decodeRequestBody(DeleteRequest, request));
    case OpCode.setData:
      return prepareSetDataTxn(context, decodeRequestBody(SetDataRequest, request));
    case OpCode.setAcl:
      return prepareSetAclTxn(context, decodeRequestBody(SetAclRequest, request));
    case OpCode.multi:
      return prepareMultiTxn(context, decodeRequestBody(MultiRequest, request));
    case OpCode.createSession:
      return prepareCreateSessionTxn(context, decodeRequestBody(intCodec, request));
    case OpCode.closeSession:
      return prepareCloseSessionTxn(context);
    case OpCode.deleteContainer:
      return prepareDeleteContainerTxn(context, decodeUtf8(request.body));
    case OpCode.reconfig:
      return prepareReconfigTxn(context, decodeRequestBody(ReconfigRequest, request));
    default:
      return rejectRequest(ErrorCode.Unimplemented);
  }
}
