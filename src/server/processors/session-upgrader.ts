/**
 * Preprocesses the requests of the clients that are connected to this ensemble member (LeaderRequestProcessor,
 * FollowerRequestProcessor). The createSession and closeSession requests of a local session are marked as local. If a
 * local session wants to create an ephemeral znode, it is upgraded to a global session.
 *
 * Requests that a learner forwards to the leader skip this step, because the learner has already preprocessed them.
 */

import { encodeJute } from '../../core/wire/jute/encode.ts';
import { intCodec } from '../../core/wire/jute/codec.ts';
import { JuteReader } from '../../core/wire/jute/jute-reader.ts';
import { CreateRequest } from '../../core/wire/operations/create.ts';
import { MultiRequest } from '../../core/wire/operations/multi.ts';
import { isCreateMode, isEphemeralMode } from '../../core/model/create-mode.ts';
import { ErrorCode } from '../../core/model/error-code.ts';
import { WireError } from '../../core/model/errors.ts';
import { OpCode } from '../../core/wire/op-code.ts';
import type { ServerRequest } from './server-request.ts';
import type { ServerSessionStore } from './sessions.ts';

export class LocalSessionUpgrader {
  readonly #sessions: ServerSessionStore;
  readonly #canUpgrade: boolean;

  /** @param canUpgrade The value of localSessionsUpgradingEnabled. */
  constructor(sessions: ServerSessionStore, canUpgrade: boolean) {
    this.#sessions = sessions;
    this.#canUpgrade = canUpgrade;
  }

  /**
   * Returns the requests that the server must process for the given client request, in order. Usually this is only the
   * request itself. For a session upgrade, a createSession request comes first.
   */
  preprocess(request: ServerRequest): readonly ServerRequest[] {
    if (request.refusal !== undefined) return [request];
    const { local } = this.#sessions;
    if (local === null || !local.has(request.sessionId)) return [request];
    if (request.type === OpCode.createSession || request.type === OpCode.closeSession)
      return [{ ...request, local: true }];
    return wantsEphemeral(request) ? this.#withUpgrade(request) : [request];
  }

  /**
   * Inserts a createSession request before the given request. The createSession upgrades the local session to a global
   * session (QuorumZooKeeperServer.makeUpgradeRequest).
   */
  #withUpgrade(request: ServerRequest): readonly ServerRequest[] {
    const sessions = this.#sessions;
    if (!this.#canUpgrade) return [{ ...request, ephemeralRefusal: ErrorCode.EphemeralOnLocalSession }];
    const { sessionId, receivedMs } = request;
    const timeoutMs = sessions.local?.upgrade(sessionId) ?? null;
    if (timeoutMs === null) return [request];
    sessions.markUpgrading(sessionId, timeoutMs, receivedMs);
    const createSession: ServerRequest = {
      connection: null,
      sessionId,
      cxid: 0,
      type: OpCode.createSession,
      body: encodeJute(intCodec, timeoutMs),
      identities: [],
      receivedMs,
    };
    return [createSession, request];
  }
}

/**
 * Returns whether a request tries to create an ephemeral znode (QuorumZooKeeperServer.checkUpgradeSession). For a
 * createTTL request, the result is always false, whatever its flags. It is also false for a malformed request, which is
 * rejected later in the prepare step.
 */
function wantsEphemeral({ type, body }: ServerRequest): boolean {
  try {
    if (type === OpCode.create || type === OpCode.create2)
      return makesEphemeral(CreateRequest.read(new JuteReader(body)).flags);
    if (type !== OpCode.multi) return false;
    for (const op of MultiRequest.read(new JuteReader(body))) {
      if (op.type !== OpCode.create && op.type !== OpCode.create2) continue;
      // If the flags are invalid, the multi will fail at this operation, so the remaining operations do not matter.
      if (!isCreateMode(op.request.flags)) return false;
      if (isEphemeralMode(op.request.flags)) return true;
    }
    return false;
  } catch (error) {
    if (error instanceof WireError) return false;
    throw error;
  }
}

const makesEphemeral = (flags: number): boolean => isCreateMode(flags) && isEphemeralMode(flags);
