/** Session ids in decimal digits, as JSON has them. */

export const ANY_ID = /^-?\d{1,19}$/;

/** @returns null for what is no 64-bit number */
export function parseDecimalId(value: unknown): bigint | null {
  if (typeof value === 'number' && Number.isSafeInteger(value)) return BigInt(value);
  return typeof value === 'string' && ANY_ID.test(value) ? BigInt.asIntN(64, BigInt(value)) : null;
}
