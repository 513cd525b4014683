/** Builds the reply to a write from the result of applying its transaction (FinalRequestProcessor). */

import { invariant } from '#core/base/invariant.ts';
import { OpCode } from '#core/wire/op-code.ts';
import { OPERATIONS_BY_CODE } from '#core/wire/operations.ts';
import { MultiRequest, MultiResponse, type MultiResult } from '#core/wire/operations/multi.ts';
import type { TxnApplyResult } from '../../tree/tree-reader.ts';
import type { ServerRequest } from '../server-request.ts';
import { createReplyPayload, readRequestBody, type ReplyPayload } from './reply-helpers.ts';

/** Returns the reply payload of a write, or its error code if the write was rejected. */
export function buildWriteReply(result: TxnApplyResult, request: ServerRequest): ReplyPayload {
  if (result.type === OpCode.error) return result.err;
  if (result.type === OpCode.multi) return createReplyPayload(MultiResponse, toMultiResults(result.parts, request));
  // The result of applying a transaction has the same fields as the operation's response record, so it can be encoded
  // directly.
  const response = OPERATIONS_BY_CODE.get(result.type)?.response ?? null;
  return response === null ? null : createReplyPayload(response, result);
}

/**
 * Converts the results of a multi for the reply. Inside a multi, create2 is logged as a plain create, for compatibility
 * with ensemble members older than 3.8.2. So only the original request shows whether the client expects a stat.
 */
function toMultiResults(parts: readonly TxnApplyResult[], request: ServerRequest): MultiResult[] {
  const requestedOps = parts.some(({ type }) => type === OpCode.create) ? readRequestBody(MultiRequest, request) : [];
  return parts.map((part, at) => toMultiResult(part, requestedOps[at]?.type === OpCode.create2));
}

function toMultiResult(part: TxnApplyResult, withStat: boolean): MultiResult {
  switch (part.type) {
    case OpCode.create:
      return withStat
        ? { type: OpCode.create2, path: part.path, stat: part.stat }
        : { type: OpCode.create, path: part.path };
    case OpCode.create2:
    case OpCode.createContainer:
    case OpCode.createTtl:
      return { type: OpCode.create2, path: part.path, stat: part.stat };
    case OpCode.setData:
      return { type: OpCode.setData, stat: part.stat };
    case OpCode.delete:
    case OpCode.check:
      return { type: part.type };
    case OpCode.error:
      return { type: OpCode.error, err: part.err };
    default:
      invariant(false, `unexpected operation of type ${part.type} in a multi`);
  }
}
