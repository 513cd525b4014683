/** Answers to writes, made of what applying them gave (FinalRequestProcessor). */

import { invariant } from '../../../core/base/invariant.ts';
import { Op, OPERATIONS } from '../../../core/wire/operations.ts';
import { MultiRequest, MultiResponse, type MultiResult } from '../../../core/wire/operations/multi.ts';
import type { ApplyResult } from '../../tree/tree-reader.ts';
import type { Request } from '../request.ts';
import { answer, bodyOf, type Answer } from './reply-tools.ts';

/** The answer to a write, which may have been refused. */
export function writeAnswer(result: ApplyResult, request: Request): Answer {
  if (result.type === Op.error) return result.err;
  if (result.type === Op.multi) return answer(MultiResponse, multiResults(result.parts, request));
  // What applying gave has the fields of the record that answers it.
  const response = OPERATIONS.get(result.type)?.response ?? null;
  return response === null ? null : answer(response, result);
}

/**
 * The log has a plain create for a create2 within a multi, since members before 3.8.2 know no other there: what was
 * asked for says whether the stat is wanted.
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
