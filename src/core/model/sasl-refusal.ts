/** Distinguishes a server that does not offer the SASL mechanism from one that has rejected the password. */

import type { MessageParam } from '../base/keyed-message.ts';

/** Whether the reason for a failed login, or a message within it, says that the server never saw the password. */
export const isSaslMechanismRefusal = (reason: MessageParam | null | undefined): boolean =>
  typeof reason === 'object' &&
  reason !== null &&
  (reason.key === 'client.digestMd5Unavailable' || Object.values(reason.params).some(isSaslMechanismRefusal));
