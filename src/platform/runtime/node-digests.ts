/** Computes message digests with Node's crypto module, using Java's algorithm names. */

import { createHash, getHashes } from 'node:crypto';
import type { HashFunctionProvider } from '../../core/base/message-digests.ts';
import { computeSha3 } from '../../core/base/sha3.ts';

/** Converts a Java algorithm name, such as SHA, SHA1, SHA-1, SHA-256, SHA-512/256, SHA3-256 or MD5, to Node's name. */
function toNodeHashName(algorithm: string): string {
  const name = algorithm.toLowerCase();
  if (name === 'sha') return 'sha1';
  if (name.startsWith('sha3-')) return name;
  return name.replace(/^sha-/, 'sha').replace('/', '-');
}

const supportedHashes = new Set(getHashes().map((name) => name.toLowerCase()));

export const nodeJsMessageDigests: HashFunctionProvider = {
  digest(algorithm, bytes) {
    const name = toNodeHashName(algorithm);
    if (supportedHashes.has(name)) return Uint8Array.from(createHash(name).update(bytes).digest());
    const bits = /^sha3-(224|256|384|512)$/.exec(name)?.[1];
    return bits === undefined ? null : computeSha3(Number(bits), bytes);
  },
};
