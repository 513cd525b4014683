/** Provides SHA-256 and base64 for transfers, implemented with Node. */

import { Buffer } from 'node:buffer';
import { createHash } from 'node:crypto';
import { tmpdir } from 'node:os';
import { setImmediate } from 'node:timers/promises';
import type { Base64Codec, TransferPlatformUtils } from '../../core/transfer/ports.ts';

const base64: Base64Codec = {
  encode: (bytes) => Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString('base64'),
  decode(text) {
    const decoded = Buffer.from(text, 'base64');
    // Node's decoder silently ignores invalid characters. So encode the result again and compare it with the input.
    // This accepts only canonical base64 as defined in RFC 4648, including the padding.
    if (decoded.toString('base64') !== text) return null;
    // Copy the bytes, because small Node buffers share a memory pool.
    return new Uint8Array(decoded);
  },
};

/** The hashing, base64 and event loop helpers that transfers use on Node. */
export const nodeJsTransferPlatformUtils: TransferPlatformUtils = {
  sha256() {
    const hash = createHash('sha256');
    return {
      update: (bytes) => void hash.update(bytes),
      hex: () => hash.digest('hex'),
    };
  },
  base64,
  yieldToEventLoop: () => setImmediate(),
  loadYamlReader: async () => (await import('../../core/transfer/config-files/read-yaml.ts')).readYamlDocuments,
  loadSyntaxCheck: async () => (await import('../../core/values/syntax/broken-value.ts')).findSyntaxHazard,
  loadSecretCheck: async () => (await import('../../core/values/redaction/replaced-secret.ts')).replacesSecret,
  async loadRedaction() {
    const { redactExport } = await import('../../core/transfer/redaction/redact-export.ts');
    const { createScratchExport } = await import('./draft-output.ts');
    return { redactExport, createScratchExport: () => createScratchExport(tmpdir()) };
  },
};
