/**
 * Request processing on a read-only server that has no quorum (ReadOnlyRequestProcessor). Writes are rejected with
 * NotReadOnly, and reads are answered from the current tree. Sessions open and close without a transaction.
 */

import { ErrorCode } from '../../core/model/error-code.ts';
import { NO_EFFECTS, type Effects, type ServerRole, type RoleInput } from './role.ts';
import { isWrite, Op } from '../processors/request.ts';

/** These operations need no transaction here, because all sessions are local. */
const OF_SESSIONS: ReadonlySet<number> = new Set([Op.createSession, Op.closeSession]);
/** These operations are not writes, but are rejected too because they need a leader. */
const REFUSED_TOO: ReadonlySet<number> = new Set([Op.sync]);

export class ReadOnlyRole implements ServerRole {
  readonly mode = 'read-only';
  readonly pending = 0;

  step(input: RoleInput): Effects {
    if (input.kind !== 'request') return NO_EFFECTS;
    const { request } = input;
    const { type } = request;
    const refused = REFUSED_TOO.has(type) || (isWrite(type) && !OF_SESSIONS.has(type));
    return { ...NO_EFFECTS, answer: [refused ? { ...request, refusal: ErrorCode.NotReadOnly } : request] };
  }
}
