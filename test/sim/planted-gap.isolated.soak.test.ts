/**
 * Injects a bug that makes recovery ignore missing transactions, and checks that the simulation detects it. With that
 * bug, recovery produces a tree that never existed.
 */

import { expect, test, vi } from 'vitest';
import { findViolationsBySeed } from './find-violations.ts';

vi.mock('../../src/server/log/log-format.ts', async (original) => ({
  ...(await original<object>()),
  isConsecutiveZxid: () => true,
}));

test('the simulation detects a recovery that ignores a gap in the transaction log', async () => {
  const violations = [
    ...(await findViolationsBySeed(60, { faults: { losesLogs: true } }, /what came back is not the state/)).values(),
  ];
  expect(violations.some((message) => message.includes('what came back is not the state'))).toBe(true);
});
