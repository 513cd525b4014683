/**
 * Turns each write request into a transaction with a zxid, a timestamp and a digest (PrepRequestProcessor). A rejected
 * write also becomes a transaction, of type error, which consumes a zxid and is logged. All validation happens here, so
 * every transaction can be applied unconditionally.
 */

import { decodeUtf8 } from '../../../core/base/text.ts';
import { ErrorCode } from '../../../core/model/error-code.ts';
import { KeeperError, WireError } from '../../../core/model/errors.ts';
import { CreateRequest } from '../../../core/wire/operations/create.ts';
import { CreateTtlRequest } from '../../../core/wire/operations/create-ttl.ts';
import { DeleteRequest } from '../../../core/wire/operations/delete.ts';
import { MultiRequest } from '../../../core/wire/operations/multi.ts';
import { ReconfigRequest } from '../../../core/wire/operations/reconfig.ts';
import { SetAclRequest } from '../../../core/wire/operations/set-acl.ts';
import { SetDataRequest } from '../../../core/wire/operations/set-data.ts';
import { int } from '../../../core/wire/jute/codec.ts';
import type { Transaction, TxnBody } from '../../txn/transaction.ts';
import { Op, type Request } from '../request.ts';
import { decodeBody, PrepareContext, type PrepareTools } from './prepare-context.ts';
import { prepareCreate } from './prepare-create.ts';
import { prepareDelete, prepareDeleteContainer } from './prepare-delete.ts';
import { prepareMulti } from './prepare-multi.ts';
import { prepareReconfig } from './prepare-reconfig.ts';
import { refuse } from '../refusal.ts';
import { prepareCloseSession, prepareCreateSession } from './prepare-session.ts';
import { prepareSetAcl } from './prepare-set-acl.ts';
import { prepareSetData } from './prepare-set-data.ts';

export interface PrepareTime {
  readonly wallMs: number;
  readonly monotonicMs: number;
}

export class PrepRequestProcessor {
  readonly #tools: PrepareTools;
  #zxid: bigint;

  /** @param lastZxid The zxid of the last logged transaction. */
  constructor(tools: PrepareTools, lastZxid: bigint) {
    this.#tools = tools;
    this.#zxid = lastZxid;
  }

  /** The most recently assigned zxid. */
  get lastZxid(): bigint {
    return this.#zxid;
  }

  /** Validates a write and returns its transaction. Every call consumes one zxid. */
  prepare(request: Request, now: PrepareTime): Transaction {
    const zxid = ++this.#zxid;
    const timeMs = BigInt(Math.floor(now.wallMs));
    const context = new PrepareContext(this.#tools, request, zxid, timeMs, now.monotonicMs);
    const body = this.#decide(context);
    return {
      header: { sessionId: request.sessionId, cxid: request.cxid, zxid, timeMs, type: body.type },
      body,
      digest: this.#namesNothing(body) ? null : this.#tools.outstanding.digest,
    };
  }

  /**
   * A closeSession without its path list must have no digest, because readers would parse the digest as that list
   * (SerializeUtils.deserializeTxn).
   */
  #namesNothing(body: TxnBody): boolean {
    return body.type === -11 && body.paths === null && this.#tools.options.closeSessionPaths;
  }

  /** Removes the changes of an applied transaction from the outstanding changes. */
  applied(zxid: bigint): void {
    this.#tools.outstanding.applied(zxid);
  }

  #decide(context: PrepareContext): TxnBody {
    try {
      return bodyFor(context);
    } catch (error) {
      if (error instanceof KeeperError) return { type: -1, err: error.number };
      if (error instanceof WireError) return { type: -1, err: ErrorCode.MarshallingError };
      throw error;
    }
  }
}

function bodyFor(context: PrepareContext): TxnBody {
  const { request } = context;
  switch (request.type) {
    case Op.create:
    case Op.create2:
    case Op.createContainer:
      return prepareCreate(context, request.type, decodeBody(CreateRequest, request));
    case Op.createTtl: {
      const wanted = decodeBody(CreateTtlRequest, request);
      return prepareCreate(context, request.type, wanted, wanted.ttl);
    }
    case Op.delete:
      return prepareDelete(context, decodeBody(DeleteRequest, request));
    case Op.setData:
      return prepareSetData(context, decodeBody(SetDataRequest, request));
    case Op.setAcl:
      return prepareSetAcl(context, decodeBody(SetAclRequest, request));
    case Op.multi:
      return prepareMulti(context, decodeBody(MultiRequest, request));
    case Op.createSession:
      return prepareCreateSession(context, decodeBody(int, request));
    case Op.closeSession:
      return prepareCloseSession(context);
    case Op.deleteContainer:
      return prepareDeleteContainer(context, decodeUtf8(request.body));
    case Op.reconfig:
      return prepareReconfig(context, decodeBody(ReconfigRequest, request));
    default:
      return refuse(ErrorCode.Unimplemented);
  }
}
