/** Tests that the log reader distinguishes an incomplete last write, which a crash can cause, from other corruption. */

import { describe, expect, test } from 'vitest';
import { diagnoseLogTail } from '#server/log/log-tail.ts';
import { encodeLogEntry, encodeLogHeader, parseInMemoryLog, type LogCorruption } from '#server/log/log-format.ts';
import { encodeTransaction } from '#server/txn/transaction-codec.ts';

const OFFSETS: number[] = [];
const PAYLOAD_BYTES = 300;

/** Builds a log with twenty entries of about 400 bytes, followed by preallocated zeros. */
function buildLog(): Uint8Array {
  const parts: Uint8Array[] = [encodeLogHeader()];
  let at = 16;
  OFFSETS.length = 0;
  for (let i = 1; i <= 20; i++) {
    const header = { sessionId: 1n, cxid: i, zxid: BigInt(i), timeMs: 5n, type: 5 };
    const body = { type: 5, path: `/n${i}`, data: new Uint8Array(PAYLOAD_BYTES).fill(64 + i), version: i } as const;
    const entry = encodeLogEntry(encodeTransaction({ header, body, digest: 7n }));
    OFFSETS.push(at);
    parts.push(entry);
    at += entry.length;
  }
  OFFSETS.push(at);
  return Buffer.concat([...parts, new Uint8Array(5000)]);
}

function findDamage(bytes: Uint8Array): { readonly whole: number; readonly damage: LogCorruption | null } {
  const entries = parseInMemoryLog('log.1', bytes);
  for (let whole = 0; ; whole++) {
    const step = entries.next();
    if (step.done === true) return { whole, damage: step.value };
  }
}

const at = (entry: number): number => OFFSETS[entry] as number;

test('a log that ends after a complete entry is not reported as damaged', () => {
  const bytes = buildLog();
  expect(findDamage(bytes)).toEqual({ whole: 20, damage: null });
  expect(findDamage(bytes.slice(0, at(20)))).toEqual({ whole: 20, damage: null });
  expect(diagnoseLogTail(bytes, at(20))).toBeNull();
});

describe('a torn write', () => {
  test('is detected when the last entry is truncated at any byte', () => {
    const bytes = buildLog();
    for (let length = at(19) + 5; length < at(20); length++) {
      expect(findDamage(bytes.slice(0, length)), `cut to ${length}`).toMatchObject({
        whole: 19,
        damage: { torn: true },
      });
      const zeroed = bytes.slice();
      zeroed.fill(0, length);
      expect(findDamage(zeroed), `zeros from ${length}`).toMatchObject({ whole: 19, damage: { torn: true } });
    }
  });

  test('is detected when any one sector of the last entries is lost', () => {
    for (let sector = Math.ceil(at(14) / 512); sector * 512 < at(20); sector++) {
      const bytes = buildLog();
      bytes.fill(0, sector * 512, sector * 512 + 512);
      const { whole, damage } = findDamage(bytes);
      expect(whole).toBeLessThan(20);
      expect(damage, `sector ${sector}`).toMatchObject({ torn: true, offset: at(whole) });
    }
  });
});

describe('corruption that is not a torn write', () => {
  test.each([3, 18, 19])('is detected for a flipped bit in any byte of entry %i', { tags: 'slow' }, (entry) => {
    for (let byte = at(entry); byte < at(entry + 1); byte++) {
      const bytes = buildLog();
      bytes[byte] = (bytes[byte] as number) ^ 0x10;
      const { whole, damage } = findDamage(bytes);
      expect(whole).toBe(entry);
      expect(damage, `byte ${byte - at(entry)}`).toMatchObject({ torn: false, offset: at(entry) });
    }
  });

  test('is detected for a lost sector that is followed by more than one batch', () => {
    const header = { sessionId: 1n, cxid: 1, timeMs: 5n, type: -1 };
    const entry = (zxid: bigint): Uint8Array =>
      encodeLogEntry(encodeTransaction({ header: { ...header, zxid }, body: { type: -1, err: -1 }, digest: null }));
    const bytes = Buffer.concat([encodeLogHeader(), ...Array.from({ length: 1100 }, (_, i) => entry(BigInt(i + 1)))]);
    bytes.fill(0, 512, 1024);
    const { damage } = findDamage(bytes);
    expect(damage).toMatchObject({ torn: false });
    expect(damage?.entriesAfter).toBeGreaterThan(1000);
  });
});
