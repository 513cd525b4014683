/** The operations that manage the session: ping, auth, sasl, closeSession and the internal createSession. */

import { buffer, int, record } from '../jute/codec.ts';
import { operation } from '../operation.ts';
import { AuthPacket } from '../records/headers.ts';

const plain = { writes: false, permission: null, since: '3.0' } as const;

export const ping = operation({ name: 'ping', code: 11, request: null, response: null, ...plain, label: 'PING' });

export const auth = operation({ name: 'auth', code: 100, request: AuthPacket, response: null, ...plain, label: 'NA' });

export const SaslToken = record('SaslToken', { token: buffer });

export const sasl = operation({
  name: 'sasl',
  code: 102,
  request: SaslToken,
  response: SaslToken,
  ...plain,
  since: '3.4',
  label: 'NA',
});

/** The reply has no body, and the server closes the connection after sending it. */
export const closeSession = operation({
  name: 'closeSession',
  code: -11,
  request: null,
  response: null,
  ...plain,
  writes: true,
  label: 'CLOS',
});

/** This operation is used only between servers. It is rejected if a client sends it. */
export const createSession = operation({
  name: 'createSession',
  code: -10,
  request: record('CreateSessionRequest', { timeoutMs: int }),
  response: null,
  ...plain,
  writes: true,
  label: 'SESS',
});
