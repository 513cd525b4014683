/**
 * Parses IP addresses and matches them against `address/bits` patterns, as the `ip` ACL scheme does. The mask is
 * applied to both the address and the pattern (IPAuthenticationProvider).
 */

/** Returns whether an address is in the range `address[/bits]`, or null if either cannot be parsed. */
export function matchesIpPattern(address: string, pattern: string): boolean | null {
  const [base = '', bitsText] = pattern.split('/');
  const patternBytes = parseIpAddress(base);
  const actualBytes = parseIpAddress(address);
  if (patternBytes === null || actualBytes === null) return null;
  if (patternBytes.length !== actualBytes.length) return false;
  const bits = bitsText === undefined ? patternBytes.length * 8 : Number(bitsText);
  if (!Number.isInteger(bits) || bits < 0 || bits > patternBytes.length * 8) return null;
  return patternBytes.every((byte, index) => {
    const prefixBits = Math.min(8, Math.max(0, bits - index * 8));
    const mask = (0xff << (8 - prefixBits)) & 0xff;
    return (byte & mask) === ((actualBytes[index] as number) & mask);
  });
}

/** Returns the 4 or 16 bytes of an IP address, or null if the text is invalid. A zone id after `%` is ignored. */
export function parseIpAddress(text: string): number[] | null {
  const address = text.split('%')[0] as string;
  return address.includes(':') ? parseIpv6(address) : parseIpv4(address);
}

function parseIpv4(text: string): number[] | null {
  const parts = text.split('.');
  if (parts.length !== 4 || !parts.every((part) => /^\d{1,3}$/.test(part) && Number(part) <= 255)) return null;
  return parts.map(Number);
}

function parseIpv6(text: string): number[] | null {
  const halves = text.split('::');
  if (halves.length > 2) return null;
  const [head, tail] = [halves[0] as string, halves[1]].map((half) =>
    half === undefined || half === '' ? [] : parseIpv6Groups(half),
  );
  if (head === null || tail === null || head === undefined || tail === undefined) return null;
  const missing = 16 - head.length - tail.length;
  if (halves.length === 2 ? missing < 0 : missing !== 0) return null;
  return [...head, ...new Array<number>(missing).fill(0), ...tail];
}

function parseIpv6Groups(text: string): number[] | null {
  const out: number[] = [];
  for (const group of text.split(':')) {
    const v4 = group.includes('.') ? parseIpv4(group) : null;
    if (v4 !== null) out.push(...v4);
    else if (/^[0-9a-fA-F]{1,4}$/.test(group))
      out.push(Number.parseInt(group, 16) >> 8, Number.parseInt(group, 16) & 0xff);
    else return null;
  }
  return out;
}
