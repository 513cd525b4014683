import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { MAX_DECODED_VALUE_BYTES } from '#core/values/decode-value.ts';
import { decodeValueAsText } from '#core/values/value-text.ts';

/** On Linux, `maxRSS` starts at the size of the parent process, which is the test runner. `VmHWM` does not. */
function readPeakBytes(): number {
  if (process.platform !== 'linux') return 1024 * process.resourceUsage().maxRSS;
  return 1024 * Number(/^VmHWM:\s+(\d+) kB/m.exec(readFileSync('/proc/self/status', 'utf8'))?.[1]);
}

test('decoding the largest text that looks like base64 needs less than 200 MB', () => {
  const stored = new Uint8Array(MAX_DECODED_VALUE_BYTES).fill(0x61);
  const before = process.memoryUsage().rss;
  expect(decodeValueAsText(stored).labels).toEqual([]);
  expect(readPeakBytes() - before).toBeLessThan(200e6);
});
