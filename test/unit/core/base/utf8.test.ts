import { expect, test } from 'vitest';
import { decodeUtf8, decodeUtf8Strict, encodeUtf8 } from '#core/base/utf8.ts';

test('decodeUtf8 decodes only the requested range, and keeps a byte order mark', () => {
  const bytes = encodeUtf8('\ufeffxxxxé!');
  expect(decodeUtf8(bytes)).toBe('\ufeffxxxxé!');
  expect(decodeUtf8(bytes, 3, 6)).toBe('xxx');
  expect(decodeUtf8(bytes, 3, 3)).toBe('');
  expect(decodeUtf8(bytes, bytes.length - 3)).toBe('é!');
});

test('malformed bytes are replaced by decodeUtf8, and rejected by decodeUtf8Strict', () => {
  const latin1 = Uint8Array.of(0x63, 0xe9);
  expect(decodeUtf8(latin1)).toBe('c\ufffd');
  expect(decodeUtf8Strict(latin1)).toBeNull();
});

test('decodeUtf8Strict accepts a byte order mark and a stored replacement character', () => {
  expect(decodeUtf8Strict(encodeUtf8('\ufeffc\ufffd'))).toBe('\ufeffc\ufffd');
});
