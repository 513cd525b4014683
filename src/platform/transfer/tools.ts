/** Provides SHA-256 and the lazily loaded parsers for transfers, implemented with Node. */

import { createHash } from 'node:crypto';
import { tmpdir } from 'node:os';
import { setImmediate } from 'node:timers/promises';
import type { TransferPlatformUtils } from '../../core/transfer/ports.ts';

/** The hashing and event loop helpers that transfers use on Node. */
export const nodeJsTransferPlatformUtils: TransferPlatformUtils = {
  sha256() {
    const hash = createHash('sha256');
    return {
      update: (bytes) => void hash.update(bytes),
      hex: () => hash.digest('hex'),
    };
  },
  yieldToEventLoop: () => setImmediate(),
  loadYamlReader: async () => (await import('../../core/transfer/config-files/read-yaml.ts')).readYamlDocuments,
  loadSyntaxCheck: async () => (await import('../../core/values/syntax/broken-value.ts')).findSyntaxHazard,
  loadSecretCheck: async () => (await import('../../core/values/redaction/replaced-secret.ts')).replacesSecret,
  loadChangeMeCheck: async () => (await import('../../core/values/redaction/change-me.ts')).replacesSecretWithChangeMe,
  async loadRedaction() {
    const { redactExport } = await import('../../core/transfer/redaction/redact-export.ts');
    const { createScratchExport } = await import('./draft-output.ts');
    return { redactExport, createScratchExport: () => createScratchExport(tmpdir()) };
  },
};
