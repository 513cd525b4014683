/** The operations that manage the session: ping, auth, sasl, closeSession and the internal createSession. */

import { bufferCodec, intCodec, defineRecordCodec } from '../jute/codec.ts';
import { OpCode } from '../op-code.ts';
import { defineOperation } from '../operation.ts';
import { AuthPacket } from '../records/headers.ts';

const defaults = { writes: false, permission: null, since: '3.0' } as const;

export const PING_OPERATION = defineOperation({
  name: 'ping',
  code: OpCode.ping,
  request: null,
  response: null,
  ...defaults,
  label: 'PING',
});

export const AUTH_OPERATION = defineOperation({
  name: 'auth',
  code: OpCode.auth,
  request: AuthPacket,
  response: null,
  ...defaults,
  label: 'NA',
});

export const SaslToken = defineRecordCodec('SaslToken', { token: bufferCodec });

export const SASL_OPERATION = defineOperation({
  name: 'sasl',
  code: OpCode.sasl,
  request: SaslToken,
  response: SaslToken,
  ...defaults,
  since: '3.4',
  label: 'NA',
});

/** Closes the session. The reply has no body, and the server closes the connection after sending it. */
export const CLOSE_SESSION_OPERATION = defineOperation({
  name: 'closeSession',
  code: OpCode.closeSession,
  request: null,
  response: null,
  ...defaults,
  writes: true,
  label: 'CLOS',
});

/** Creates a session. This operation is used only between servers, and is rejected if a client sends it. */
export const CREATE_SESSION_OPERATION = defineOperation({
  name: 'createSession',
  code: OpCode.createSession,
  request: defineRecordCodec('CreateSessionRequest', { timeoutMs: intCodec }),
  response: null,
  ...defaults,
  writes: true,
  label: 'SESS',
});
