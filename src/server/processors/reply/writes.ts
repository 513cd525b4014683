/** Builds the reply to a write from the result of applying its transaction (FinalRequestProcessor). */

import { invariant } from '../../../core/base/invariant.ts';
import { Op, OPERATIONS } from '../../../core/wire/operations.ts';
import { MultiRequest, MultiResponse, type MultiResult } from '../../../core/wire/operations/multi.ts';
import type { ApplyResult } from '../../tree/tree-reader.ts';
import type { Request } from '../request.ts';
import { answer, bodyOf, type Answer } from './reply-tools.ts';

/** Returns the reply payload of a write, or its error code if the write was rejected. */
export function writeAnswer(result: ApplyResult, request: Request): Answer {
  if (result.type === Op.error) return result.err;
  if (result.type === Op.multi) return answer(MultiResponse, multiResults(result.parts, request));
  // The apply result has the same fields as the operation's response record.
  const response = OPERATIONS.get(result.type)?.response ?? null;
  return response === null ? null : answer(response, result);
}

/**
 * Inside a multi, create2 is logged as create for compatibility with members before 3.8.2. So only the original request
 * shows whether the client wants the stat.
 */
function multiResults(parts: readonly ApplyResult[], request: Request): MultiResult[] {
  const asked = parts.some(({ type }) => type === Op.create) ? bodyOf(MultiRequest, request) : [];
  return parts.map((part, at) => multiResult(part, asked[at]?.type === Op.create2));
}

function multiResult(part: ApplyResult, withStat: boolean): MultiResult {
  switch (part.type) {
    case Op.create:
      return withStat ? { type: Op.create2, path: part.path, stat: part.stat } : { type: Op.create, path: part.path };
    case Op.create2:
    case Op.createContainer:
    case Op.createTtl:
      return { type: Op.create2, path: part.path, stat: part.stat };
    case Op.setData:
      return { type: Op.setData, stat: part.stat };
    case Op.delete:
    case Op.check:
      return { type: part.type };
    case Op.error:
      return { type: Op.error, err: part.err };
    default:
      invariant(false, `a part of type ${part.type} within a multi`);
  }
}
