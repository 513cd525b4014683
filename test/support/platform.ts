/** Helpers for tests whose subject differs between operating systems. */

import { statSync } from 'node:fs';
import { expect, test } from 'vitest';

export const IS_WINDOWS = process.platform === 'win32';

/** Declares a test that needs signals, shell scripts or a POSIX file system. */
export const posixTest: ReturnType<typeof test.skipIf> = test.skipIf(IS_WINDOWS);

/** Declares a test that needs /proc, Linux's limits, or loopback addresses other than 127.0.0.1. */
export const linuxTest: ReturnType<typeof test.runIf> = test.runIf(process.platform === 'linux');

/** Checks that a file exists, and that it has these permission bits on systems that have them. */
export function expectFileMode(path: string, mode: number): void {
  const actual = statSync(path).mode & 0o777;
  if (!IS_WINDOWS) expect(actual.toString(8), path).toBe(mode.toString(8));
}
