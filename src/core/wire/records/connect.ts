/**
 * The handshake records, ConnectRequest and ConnectResponse, which have no request or reply header. Clients up to 3.3
 * omit the trailing read-only byte, and the server sends that byte only to clients that sent it.
 */

import { WireError } from '../../model/errors.ts';
import type { JuteCodec } from '../jute/codec.ts';

export interface ConnectRequest {
  readonly protocolVersion: number;
  /** The last zxid that the client has seen. A server that is behind this zxid closes the connection. */
  readonly lastZxidSeen: bigint;
  /** The requested session timeout. */
  readonly timeoutMs: number;
  /** The session to resume, or 0 for a new session. */
  readonly sessionId: bigint;
  readonly password: Uint8Array | null;
  /** Whether the client accepts a read-only server. Null if the request does not include this optional last byte. */
  readonly readOnly: boolean | null;
}

export interface ConnectResponse {
  readonly protocolVersion: number;
  /** The negotiated session timeout. It is 0 if the session has expired or the password is wrong. */
  readonly timeoutMs: number;
  readonly sessionId: bigint;
  readonly password: Uint8Array | null;
  /** Whether the server is read-only. Null if the response does not include this optional last byte. */
  readonly readOnly: boolean | null;
}

export const ConnectRequest: JuteCodec<ConnectRequest> = {
  name: 'ConnectRequest',
  bytesMin: 28,
  read(r) {
    return {
      protocolVersion: r.int(),
      lastZxidSeen: r.long(),
      timeoutMs: r.int(),
      sessionId: r.long(),
      password: r.buffer(),
      readOnly: r.remaining > 0 ? r.bool() : null,
    };
  },
  write(w, v) {
    w.int(v.protocolVersion);
    w.long(v.lastZxidSeen);
    w.int(v.timeoutMs);
    w.long(v.sessionId);
    w.buffer(v.password);
    if (v.readOnly !== null) w.bool(v.readOnly);
  },
};

export const ConnectResponse: JuteCodec<ConnectResponse> = {
  name: 'ConnectResponse',
  bytesMin: 20,
  read(r) {
    const response = {
      protocolVersion: r.int(),
      timeoutMs: r.int(),
      sessionId: r.long(),
      password: r.buffer(),
      readOnly: r.remaining > 0 ? r.bool() : null,
    };
    if (response.password !== null && response.password.length > 64) {
      throw new WireError(`invalid session password length ${response.password.length}`);
    }
    return response;
  },
  write(w, v) {
    w.int(v.protocolVersion);
    w.int(v.timeoutMs);
    w.long(v.sessionId);
    w.buffer(v.password);
    if (v.readOnly !== null) w.bool(v.readOnly);
  },
};

export const SESSION_PASSWORD_BYTES = 16;
