import * as crypto from 'node:crypto';
import { expect, test, vi } from 'vitest';
import { nodeJsMessageDigests } from '#platform/runtime/node-digests.ts';

vi.mock('node:crypto', async (importOriginal) => ({ ...(await importOriginal<object>()), getHashes: () => [] }));

test.each([224, 256, 384, 512])('SHA3-%i matches OpenSSL in a runtime that lacks it, as Electron does', (bits) => {
  const message = Uint8Array.from({ length: 200 }, (_, index) => index);
  expect(nodeJsMessageDigests.digest(`SHA3-${bits}`, message)!.toHex()).toBe(
    crypto.createHash(`sha3-${bits}`).update(message).digest('hex'),
  );
});

test('an unknown digest algorithm gives null', () => {
  expect(nodeJsMessageDigests.digest('SHA3-100', new Uint8Array())).toBeNull();
});
