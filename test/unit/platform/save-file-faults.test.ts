/** Tests when a saved file is overwritten in place, and that its old content survives a save that fails. */

import { linkSync, promises, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { saveFileSafely } from '#platform/files/save-file.ts';
import { createSystemFault, recordFsyncs } from '../../support/fsync-recorder.ts';

const NEW_TEXT = 'longer than the old content';

async function setUp() {
  const recorder = await recordFsyncs();
  const file = join(recorder.root, 'file');
  writeFileSync(file, 'old');
  return {
    ...recorder,
    file,
    save: () => saveFileSafely(file, Buffer.from(NEW_TEXT)),
    readAll: () => readdirSync(recorder.root).map((name) => readFileSync(join(recorder.root, name), 'utf8')),
  };
}

/** Real permissions cannot cause these errors if the tests run as root. */
function failNextCall(name: 'open' | 'rename', code: string): void {
  vi.spyOn(promises, name).mockImplementationOnce(async () => createSystemFault(code)());
  syncBuiltinESMExports();
}

afterEach(() => {
  vi.restoreAllMocks();
  syncBuiltinESMExports();
});

test('a file with one link is replaced atomically', async () => {
  const { file, save } = await setUp();
  const { ino } = statSync(file, { bigint: true });
  await save();
  expect(statSync(file, { bigint: true }).ino).not.toBe(ino);
});

test('a file that a virus scanner holds briefly is still replaced atomically', async () => {
  const { file, save } = await setUp();
  const { ino } = statSync(file, { bigint: true });
  failNextCall('rename', 'EBUSY');
  await save();
  expect(statSync(file, { bigint: true }).ino).not.toBe(ino);
});

test('a read-only file is not replaced', async () => {
  const { save, readAll } = await setUp();
  failNextCall('open', 'EACCES');
  await expect(save()).rejects.toThrow('EACCES');
  expect(readAll()).toEqual(['old']);
});

test('a file that is a mount point is overwritten in place, synced and closed', async () => {
  const { file, save, readAll, hasSyncedContent, countOpen } = await setUp();
  vi.spyOn(promises, 'rename').mockImplementation(async () => createSystemFault('EBUSY')());
  syncBuiltinESMExports();
  await save();
  expect(readAll()).toEqual([NEW_TEXT]);
  expect([hasSyncedContent(file), countOpen()]).toEqual([true, 0]);
});

test('a file with two links keeps its content if the disk is full', async () => {
  const { root, file, save, readAll, beforeSync } = await setUp();
  linkSync(file, join(root, 'other'));
  beforeSync.mockImplementationOnce(createSystemFault('ENOSPC'));
  await expect(save()).rejects.toThrow('ENOSPC');
  expect(readAll()).toEqual(['old', 'old']);
});
