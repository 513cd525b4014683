/** Tests makeDirectoryRecursive with new, existing and impossible paths. */

import { mkdirSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, expect, test, vi } from 'vitest';
import { makeDirectoryRecursive } from '#platform/files/make-directory.ts';
import { createTemporaryDirectory } from '../../support/process-guard.ts';
import { expectFileMode, posixTest, skipWithoutSymlinks } from '../../support/platform.ts';

vi.mock('node:fs/promises', async (importOriginal) => {
  const fs = await importOriginal<typeof import('node:fs/promises')>();
  return { ...fs, mkdir: vi.fn(fs.mkdir) };
});

let home = '';
beforeEach(() => {
  home = createTemporaryDirectory();
});

test('creates a directory and its parents with the given mode', async () => {
  await makeDirectoryRecursive(join(home, 'a', 'b', 'c'), 0o700);
  for (const path of ['a', 'a/b', 'a/b/c']) expectFileMode(join(home, path), 0o700);
});

test('accepts an existing directory unchanged, a symbolic link in the path, and concurrent calls', async () => {
  mkdirSync(join(home, 'there'), { mode: 0o755 });
  symlinkSync(join(home, 'there'), join(home, 'link'), 'junction');
  await makeDirectoryRecursive(join(home, 'there'), 0o700);
  await makeDirectoryRecursive(join(home, 'link', 'below'), 0o700);
  expectFileMode(join(home, 'there'), 0o755);
  await Promise.all(Array.from({ length: 8 }, () => makeDirectoryRecursive(join(home, 'x', 'y', 'z'))));
  expect(statSync(join(home, 'x', 'y', 'z')).isDirectory()).toBe(true);
});

test('succeeds if another caller creates the parent just after the first attempt', async () => {
  vi.mocked(mkdir).mockImplementationOnce(async () => {
    mkdirSync(join(home, 'parent'));
    throw Object.assign(new Error('no parent'), { code: 'ENOENT' });
  });
  await makeDirectoryRecursive(join(home, 'parent', 'child'));
  expect(statSync(join(home, 'parent', 'child')).isDirectory()).toBe(true);
});

posixTest("fails with the system's error if a file or a dangling link is in the way", async () => {
  skipWithoutSymlinks();
  writeFileSync(join(home, 'file'), '');
  symlinkSync(join(home, 'nowhere'), join(home, 'dangling'));
  await expect(makeDirectoryRecursive(join(home, 'file'))).rejects.toMatchObject({ code: 'EEXIST' });
  await expect(makeDirectoryRecursive(join(home, 'file', 'below'))).rejects.toMatchObject({ code: 'ENOTDIR' });
  await expect(makeDirectoryRecursive(join(home, 'dangling'))).rejects.toMatchObject({ code: 'EEXIST' });
});

test.runIf(process.platform === 'linux')(
  'fails instead of retrying forever where no directory can be created',
  async () => {
    await expect(makeDirectoryRecursive('/proc/none/below')).rejects.toMatchObject({
      code: expect.stringMatching(/^(ENOENT|EACCES|EPERM)$/),
    });
  },
);
