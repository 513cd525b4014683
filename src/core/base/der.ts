/** A minimal reader for DER (X.690), the tag-length-value encoding of X.509 certificates. */

export interface DerElement {
  readonly tag: number;
  /** The complete encoded element, including its tag and length. */
  readonly bytes: Uint8Array;
  readonly contents: Uint8Array;
}

export const DerTag = {
  integer: 0x02,
  bitString: 0x03,
  octetString: 0x04,
  oid: 0x06,
  utf8String: 0x0c,
  sequence: 0x30,
  set: 0x31,
  /** The constructed, context-specific tag [0]. */
  context0: 0xa0,
} as const;

const MULTI_BYTE_TAG = 0x1f;
const LONG_LENGTH = 0x80;
const MAX_LENGTH_BYTES = 4;

/**
 * Reads the element at offset `at`. Returns null if the element is truncated, or if it uses an unsupported feature: a
 * tag number above 30 or an indefinite length.
 */
export function readDerElement(bytes: Uint8Array, at = 0): DerElement | null {
  const tag = bytes[at];
  const first = bytes[at + 1];
  if (tag === undefined || first === undefined || (tag & MULTI_BYTE_TAG) === MULTI_BYTE_TAG) return null;
  let start = at + 2;
  let length = first;
  if (first >= LONG_LENGTH) {
    const count = first - LONG_LENGTH;
    if (count === 0 || count > MAX_LENGTH_BYTES || start + count > bytes.length) return null;
    length = 0;
    for (let i = 0; i < count; i++) length = length * 256 + (bytes[start++] as number);
  }
  if (start + length > bytes.length) return null;
  return { tag, bytes: bytes.subarray(at, start + length), contents: bytes.subarray(start, start + length) };
}

/** Reads a sequence of consecutive elements. Returns null unless the whole input consists of valid elements. */
export function readDerElements(contents: Uint8Array): readonly DerElement[] | null {
  const out: DerElement[] = [];
  let at = 0;
  while (at < contents.length) {
    const element = readDerElement(contents, at);
    if (element === null) return null;
    out.push(element);
    at += element.bytes.length;
  }
  return out;
}

/** Decodes the contents of an object identifier to dotted notation. Returns null if the contents are truncated. */
export function decodeDerOid(contents: Uint8Array): string | null {
  const parts: bigint[] = [];
  let value = 0n;
  for (const [at, byte] of contents.entries()) {
    value = (value << 7n) | BigInt(byte & 0x7f);
    if ((byte & 0x80) !== 0) {
      if (at === contents.length - 1) return null;
      continue;
    }
    parts.push(value);
    value = 0n;
  }
  const [first, ...rest] = parts;
  if (first === undefined) return null;
  // The first value encodes the first two arcs as 40 * X + Y, where X is at most 2.
  const head = first < 40n ? 0n : first < 80n ? 1n : 2n;
  return [head, first - head * 40n, ...rest].join('.');
}
