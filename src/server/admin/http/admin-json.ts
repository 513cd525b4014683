/**
 * Formats JSON like Apache's AdminServer (Jackson's pretty printer): a space before each colon, arrays on one line, and
 * 64-bit integers with full precision.
 */

/** A preformatted number that is printed verbatim, such as a double in Java's format. */
export class RawJsonNumber {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

export type AdminJsonValue =
  null | boolean | number | bigint | string | RawJsonNumber | readonly AdminJsonValue[] | AdminJsonObject;
export interface AdminJsonObject {
  readonly [name: string]: AdminJsonValue;
}

/** Returns the JSON text without a trailing newline. */
export function formatAdminJson(value: AdminJsonValue, indent = ''): string {
  if (value === null || typeof value === 'boolean' || typeof value === 'number') return String(value);
  if (typeof value === 'bigint') return value.toString();
  if (typeof value === 'string') return JSON.stringify(value);
  if (value instanceof RawJsonNumber) return value.text;
  if (isList(value))
    return value.length === 0 ? '[ ]' : `[ ${value.map((item) => formatAdminJson(item, indent)).join(', ')} ]`;
  const inner = `${indent}  `;
  const fields = Object.entries(value).map(
    ([name, field]) => `${inner}${JSON.stringify(name)} : ${formatAdminJson(field, inner)}`,
  );
  return fields.length === 0 ? '{ }' : `{\n${fields.join(',\n')}\n${indent}}`;
}

const isList = (value: AdminJsonValue): value is readonly AdminJsonValue[] => Array.isArray(value);
