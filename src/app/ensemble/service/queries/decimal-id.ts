/** Parses session ids in the decimal form that the AdminServer's JSON uses. */

export const DECIMAL_ID_PATTERN = /^-?\d{1,19}$/;

/** Parses a decimal session ID. Returns null if the value is not a 64-bit integer. */
export function parseDecimalSessionId(value: unknown): bigint | null {
  if (typeof value === 'number' && Number.isSafeInteger(value)) return BigInt(value);
  return typeof value === 'string' && DECIMAL_ID_PATTERN.test(value) ? BigInt.asIntN(64, BigInt(value)) : null;
}
