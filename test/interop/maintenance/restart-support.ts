/** Helpers for the tests of `zooscope cluster can-stop` and `restart`. */

import { expect, vi } from 'vitest';
import type { CliProcess } from '../../e2e/cli-process.ts';

export const ONLY_SRVR = { '4lw.commands.whitelist': 'srvr', maxSessionTimeout: '30000' };

export const waitFor = (check: () => void): Promise<void> => vi.waitFor(check, { timeout: 120_000, interval: 5 });

export async function expectExit(run: CliProcess, code: number, says?: RegExp): Promise<void> {
  expect(await run.ended, run.out() + run.err()).toBe(code);
  if (says !== undefined) expect(run.out() + run.err()).toMatch(says);
}
