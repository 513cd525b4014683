/** Formats numbers and lines in the same way as Apache's Java server. */

/** Formats a double with one to four decimal places, for example 0.0, 2.5 or 0.3333. */
export function formatJavaDouble(value: number): string {
  const rounded = Math.round(value * 10_000) / 10_000;
  return Number.isInteger(rounded) ? `${rounded}.0` : String(rounded);
}

/** Formats a 64-bit integer as unsigned hexadecimal, without the 0x prefix. */
export function toUnsignedHex(id: bigint): string {
  return BigInt.asUintN(64, id).toString(16);
}

/** Joins the lines and ends each one, including the last, with a newline. */
export function joinLinesWithTrailingNewline(all: readonly string[]): string {
  return all.map((line) => `${line}\n`).join('');
}
