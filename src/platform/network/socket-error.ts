/** Converts socket errors to short messages for the user. */

const MESSAGES_BY_CODE: Readonly<Record<string, string>> = {
  ECONNREFUSED: 'connection refused (nothing listens there)',
  ECONNRESET: 'the connection was reset',
  EPIPE: 'the connection was closed while sending',
  ETIMEDOUT: 'the connection timed out',
  EHOSTUNREACH: 'the host cannot be reached',
  ENETUNREACH: 'the network cannot be reached',
  ENETDOWN: 'the network is down',
  EADDRNOTAVAIL: 'the address cannot be used on this machine',
  EACCES: 'the system forbids the connection',
  EPERM: 'the system forbids the connection',
  ENOTFOUND: 'the name is not known',
  EAI_AGAIN: 'the name server did not answer',
  EAI_NODATA: 'the name has no address',
};

/**
 * Describes a socket error in one clause.
 *
 * @param error Node's error, which may be an AggregateError for several addresses.
 */
export function describeSocketError(error: Error): string {
  const { code } = error as Error & { readonly code?: unknown };
  const causes = error instanceof AggregateError ? (error.errors as readonly unknown[]) : [];
  if (causes.length > 0) {
    const reasons = new Set(
      causes.map((cause) => (cause instanceof Error ? describeSocketError(cause) : String(cause))),
    );
    return [...reasons].join('; ');
  }
  if (typeof code === 'string' && Object.hasOwn(MESSAGES_BY_CODE, code)) return MESSAGES_BY_CODE[code] as string;
  if (error.message !== '') return error.message;
  return typeof code === 'string' ? code : 'unknown error';
}
