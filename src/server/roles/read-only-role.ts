/**
 * Request processing on a read-only server that has no quorum (ReadOnlyRequestProcessor). Writes are rejected with
 * NotReadOnly, and reads are served from the current tree. Sessions open and close without a transaction.
 */

import { ErrorCode } from '../../core/model/error-code.ts';
import { OpCode } from '../../core/wire/op-code.ts';
import { NO_ROLE_EFFECTS, type ServerRoleEffects, type ServerRole, type ServerRoleInputEvent } from './server-role.ts';
import { isWriteOpcode } from '../processors/server-request.ts';

/**
 * A read-only server accepts these operations. All its sessions are local, so opening or closing one needs no
 * transaction.
 */
const SESSION_OPS: ReadonlySet<number> = new Set([OpCode.createSession, OpCode.closeSession]);
/** These operations are not writes, but are rejected too because they need a leader. */
const LEADER_ONLY_OPS: ReadonlySet<number> = new Set([OpCode.sync]);

export class ReadOnlyRole implements ServerRole {
  readonly mode = 'read-only';
  readonly pending = 0;

  step(input: ServerRoleInputEvent): ServerRoleEffects {
    if (input.kind !== 'request') return NO_ROLE_EFFECTS;
    const { request } = input;
    const { type } = request;
    const isRejected = LEADER_ONLY_OPS.has(type) || (isWriteOpcode(type) && !SESSION_OPS.has(type));
    return { ...NO_ROLE_EFFECTS, answer: [isRejected ? { ...request, refusal: ErrorCode.NotReadOnly } : request] };
  }
}
