/**
 * Converts call parameters to plain data. Stores hold reactive proxies, which cannot be structured-cloned, so objects
 * and arrays are copied before they are sent. Byte arrays are not copied.
 */

/** No value in the API contract is nested deeper than this. */
const DEPTH_MAX = 64;

/**
 * Returns a deep copy of a value without reactive proxies.
 *
 * @throws TypeError if the value contains a function or a symbol, or is nested too deeply.
 */
export function plainValue(value: unknown): unknown {
  return plain(value, 0);
}

function plain(value: unknown, depth: number): unknown {
  if (typeof value === 'function' || typeof value === 'symbol') throw new TypeError(`a ${typeof value} cannot be sent`);
  if (typeof value !== 'object' || value === null) return value;
  if (value instanceof Uint8Array) return value;
  if (depth >= DEPTH_MAX) throw new TypeError(`nested deeper than ${DEPTH_MAX}`);
  if (Array.isArray(value)) return value.map((item) => plain(item, depth + 1));
  const copy: Record<string, unknown> = {};
  for (const [key, member] of Object.entries(value)) copy[key] = plain(member, depth + 1);
  return copy;
}
