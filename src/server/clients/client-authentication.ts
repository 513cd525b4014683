/** Authenticates a client connection with an auth packet or a SASL token, and builds the reply. */

import type { Logger } from '../../core/base/logger.ts';
import { ErrorCode } from '../../core/model/error-code.ts';
import { encodeFrame, toFramePart } from '../../core/wire/framing.ts';
import { SaslToken } from '../../core/wire/operations/session.ts';
import { ReplyHeader, type AuthPacket } from '../../core/wire/records/headers.ts';
import type { AccessControl } from '../processors/auth/access-control.ts';
import type { SaslServer } from '../processors/auth/sasl/sasl-server.ts';
import { encodeReplyFrame } from '../processors/reply/reply-frames.ts';
import type { ServerStats } from '../processors/server-stats.ts';
import type { ClientAdmissionChecks } from './admission-guards.ts';
import type { ClientConnection } from './client-connection.ts';

export interface AuthDeps {
  readonly logger: Logger;
  readonly access: AccessControl;
  readonly sasl: SaslServer | null;
  readonly guards: ClientAdmissionChecks;
  readonly stats: ServerStats;
}

export interface AuthReply {
  readonly frame: Uint8Array;
  /** Any error ends the connection. */
  readonly err: number;
}

/** Adds the packet's identities to the connection, or rejects it. */
export function handleAuthPacket(
  { access, stats, logger }: AuthDeps,
  connection: ClientConnection,
  xid: number,
  { scheme, auth }: AuthPacket,
): AuthReply {
  const remote = connection.remoteAddress;
  const identities = access.authenticate(connection.identities, scheme, auth, remote, connection.certificateOwner);
  if (identities === null) {
    stats.count('auth_failed_count');
    logger.log('warn', 'authentication failed', { remote, scheme });
    return { frame: encodeReplyFrame(xid, 0n, ErrorCode.AuthFailed), err: ErrorCode.AuthFailed };
  }
  connection.identities = identities;
  return { frame: encodeReplyFrame(xid, 0n, 0), err: 0 };
}

/** As in Apache's server, the reply has a null token if SASL is not configured. */
export function handleSaslToken(
  { sasl, stats, logger, guards }: AuthDeps,
  connection: ClientConnection,
  xid: number,
  token: Uint8Array,
): AuthReply {
  const answer = sasl === null ? null : sasl.next(connection, token);
  if (answer?.kind === 'refused') {
    logger.log('warn', 'SASL authentication failed', { remote: connection.remoteAddress, reason: answer.reason });
    if (sasl?.allowsFailedClients !== true || guards.saslRequired) {
      stats.count('auth_failed_count');
      const err = guards.saslRequired ? ErrorCode.SessionClosedRequireSaslAuth : ErrorCode.AuthFailed;
      const frame = encodeFrame(
        toFramePart(ReplyHeader, { xid, zxid: 0n, err }),
        toFramePart(SaslToken, { token: null }),
      );
      return { frame, err };
    }
  }
  const reply = answer === null || answer.kind === 'refused' ? null : answer.token;
  return { frame: encodeReplyFrame(xid, 0n, 0, SaslToken, { token: reply }), err: 0 };
}
