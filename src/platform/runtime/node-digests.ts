/** Message digests by Node's crypto, under Java's names. */

import { createHash, getHashes } from 'node:crypto';
import type { MessageDigests } from '../../core/base/message-digests.ts';
import { computeSha3 } from '../../core/base/sha3.ts';

/** Node's name for Java's: SHA, SHA1, SHA-1, SHA-256, SHA-512/256, SHA3-256, MD5. */
function nodeName(algorithm: string): string {
  const name = algorithm.toLowerCase();
  if (name === 'sha') return 'sha1';
  if (name.startsWith('sha3-')) return name;
  return name.replace(/^sha-/, 'sha').replace('/', '-');
}

const known = new Set(getHashes().map((name) => name.toLowerCase()));

export const nodeDigests: MessageDigests = {
  digest(algorithm, bytes) {
    const name = nodeName(algorithm);
    if (known.has(name)) return Uint8Array.from(createHash(name).update(bytes).digest());
    const bits = /^sha3-(224|256|384|512)$/.exec(name)?.[1];
    return bits === undefined ? null : computeSha3(Number(bits), bytes);
  },
};
