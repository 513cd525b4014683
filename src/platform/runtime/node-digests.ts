/** Computes message digests with Node's crypto module, using Java's algorithm names. */

import { createHash, getHashes } from 'node:crypto';
import { sha3_224, sha3_256, sha3_384, sha3_512 } from '@noble/hashes/sha3.js';
import type { HashFunctionProvider } from '../../core/base/message-digests.ts';

/** Converts a Java algorithm name, such as SHA, SHA1, SHA-1, SHA-256, SHA-512/256, SHA3-256 or MD5, to Node's name. */
function toNodeHashName(algorithm: string): string {
  const name = algorithm.toLowerCase();
  if (name === 'sha') return 'sha1';
  if (name.startsWith('sha3-')) return name;
  return name.replace(/^sha-/, 'sha').replace('/', '-');
}

let supportedHashes: ReadonlySet<string> | undefined;

/** Electron's cryptography library lacks these. */
const getSha3Function = (name: string) =>
  new Map([
    ['sha3-224', sha3_224],
    ['sha3-256', sha3_256],
    ['sha3-384', sha3_384],
    ['sha3-512', sha3_512],
  ]).get(name);

export const nodeJsMessageDigests: HashFunctionProvider = {
  digest(algorithm, bytes) {
    const name = toNodeHashName(algorithm);
    supportedHashes ??= new Set(getHashes().map((each) => each.toLowerCase()));
    if (supportedHashes.has(name)) return Uint8Array.from(createHash(name).update(bytes).digest());
    return getSha3Function(name)?.(bytes) ?? null;
  },
};
