/** Helpers for tests whose subject differs between operating systems. */

import { statSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, TestRunner } from 'vitest';
import { createTemporaryDirectory, removeTemporaryDirectory } from './process-guard.ts';

export const IS_WINDOWS = process.platform === 'win32';

/** Declares a test that needs signals, shell scripts or a POSIX file system. */
export const posixTest: ReturnType<typeof test.skipIf> = test.skipIf(IS_WINDOWS);

/** Declares a test that needs /proc, Linux's limits, or loopback addresses other than 127.0.0.1. */
export const linuxTest: ReturnType<typeof test.runIf> = test.runIf(process.platform === 'linux');

/** Skips the rest of the running test if this user may not create symbolic links. A junction needs no such right. */
export function skipWithoutSymlinks(): void {
  const directory = createTemporaryDirectory();
  try {
    symlinkSync('target', join(directory, 'link'));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EPERM') throw error;
    TestRunner.getCurrentTest()?.context.skip('symbolic links need Developer Mode or administrator rights on Windows');
  } finally {
    removeTemporaryDirectory(directory);
  }
}

/** Checks that a file exists, and that it has these permission bits on systems that have them. */
export function expectFileMode(path: string, mode: number): void {
  const actual = statSync(path).mode & 0o777;
  if (!IS_WINDOWS) expect(actual.toString(8), path).toBe(mode.toString(8));
}
