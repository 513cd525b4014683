/**
 * Preprocesses the requests of a member's own clients (LeaderRequestProcessor, FollowerRequestProcessor). It marks the
 * requests of local sessions, and upgrades a session that wants to create an ephemeral znode. Forwarded requests were
 * already preprocessed by their learner.
 */

import { encode } from '../../core/wire/jute/encode.ts';
import { int } from '../../core/wire/jute/codec.ts';
import { JuteReader } from '../../core/wire/jute/jute-reader.ts';
import { CreateRequest } from '../../core/wire/operations/create.ts';
import { MultiRequest } from '../../core/wire/operations/multi.ts';
import { isCreateMode, isEphemeral } from '../../core/model/create-mode.ts';
import { ErrorCode } from '../../core/model/error-code.ts';
import { WireError } from '../../core/model/errors.ts';
import { Op, type Request } from './request.ts';
import type { Sessions } from './sessions.ts';

export class SessionUpgrade {
  readonly #sessions: Sessions;
  readonly #upgrades: boolean;

  /** @param canUpgrade The value of localSessionsUpgradingEnabled. */
  constructor(sessions: Sessions, upgrades: boolean) {
    this.#sessions = sessions;
    this.#upgrades = upgrades;
  }

  /** Returns the requests to process in place of this one, in order. Usually that is just the request itself. */
  screen(request: Request): readonly Request[] {
    if (request.refusal !== undefined) return [request];
    const { local } = this.#sessions;
    if (local === null || !local.has(request.sessionId)) return [request];
    if (request.type === Op.createSession || request.type === Op.closeSession) return [{ ...request, local: true }];
    return wantsEphemeral(request) ? this.#upgraded(request) : [request];
  }

  /**
   * Puts a createSession before the request, which makes the session global (QuorumZooKeeperServer.makeUpgradeRequest).
   */
  #upgraded(request: Request): readonly Request[] {
    const sessions = this.#sessions;
    if (!this.#upgrades) return [{ ...request, ephemeralRefusal: ErrorCode.EphemeralOnLocalSession }];
    const { sessionId, receivedMs } = request;
    const timeoutMs = sessions.local?.upgrade(sessionId) ?? null;
    if (timeoutMs === null) return [request];
    sessions.upgrading(sessionId, timeoutMs, receivedMs);
    const opening: Request = {
      connection: null,
      sessionId,
      cxid: 0,
      type: Op.createSession,
      body: encode(int, timeoutMs),
      identities: [],
      receivedMs,
    };
    return [opening, request];
  }
}

/**
 * Returns whether a request may create an ephemeral znode (QuorumZooKeeperServer.checkUpgradeSession). createTTL is
 * never checked, regardless of its flags. A malformed request is rejected later, when it is prepared.
 */
function wantsEphemeral({ type, body }: Request): boolean {
  try {
    if (type === Op.create || type === Op.create2)
      return makesEphemeral(CreateRequest.read(new JuteReader(body)).flags);
    if (type !== Op.multi) return false;
    for (const op of MultiRequest.read(new JuteReader(body))) {
      if (op.type !== Op.create && op.type !== Op.create2) continue;
      // The multi will fail at this operation, so the remaining ones do not matter.
      if (!isCreateMode(op.request.flags)) return false;
      if (isEphemeral(op.request.flags)) return true;
    }
    return false;
  } catch (error) {
    if (error instanceof WireError) return false;
    throw error;
  }
}

const makesEphemeral = (flags: number): boolean => isCreateMode(flags) && isEphemeral(flags);
