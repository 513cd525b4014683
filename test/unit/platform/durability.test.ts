/** Tests that a file survives a power failure once its write has resolved. */

import { readdirSync, readFileSync, statSync, writeFileSync, writeSync } from 'node:fs';
import type { FileHandle } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { replaceFileAtomically } from '#platform/files/replace-file.ts';
import { saveFileSafely } from '#platform/files/save-file.ts';
import { openNodeStorage } from '#platform/server/node-storage.ts';
import { createAppendOnlyLogFile } from '#platform/transfer/append-log.ts';
import { createFileExportOutput, getPartialExportPath } from '#platform/transfer/export-output.ts';
import { TxnLog } from '#server/log/txn-log.ts';
import { createSystemFault, recordFsyncs } from '../../support/fsync-recorder.ts';

const CONTENT = Buffer.from('line\n');

async function beginExport(file: string, overwrite = false) {
  const output = createFileExportOutput({ file, compression: 'none', overwrite });
  onTestFinished(() => output.close());
  await output.begin(0);
  await output.write(CONTENT);
  return output;
}

const WRITERS = {
  document: (file) => replaceFileAtomically(file, CONTENT),
  savedValue: (file) => saveFileSafely(file, CONTENT),
  newExport: async (file) => (await beginExport(file)).finish(),
  overwritingExport: async (file) => (await beginExport(file, true)).finish(),
  snapshot: async (file) => (await openNodeStorage(dirname(file))).writeAtomically(basename(file), [CONTENT]),
  undoJournal(file) {
    const log = createAppendOnlyLogFile(file);
    return log.append(['line']).finally(() => log.close());
  },
  async transactionLog(file) {
    const log = await (await openNodeStorage(dirname(file))).create(basename(file), CONTENT.subarray(0, 1));
    await log.append(CONTENT.subarray(1));
    await log.sync().finally(() => log.close());
  },
} satisfies Record<string, (file: string) => Promise<void>>;

describe.each(Object.entries(WRITERS))('%s', (name, write) => {
  test('is durable after the write, together with the folders that the write created', async () => {
    const { root, isDurable, countOpen } = await recordFsyncs();
    const file = join(root, name === 'savedValue' ? 'file' : 'new/folder/file');
    await write(file);
    expect(readFileSync(file)).toEqual(CONTENT);
    expect(isDurable(file)).toBe(true);
    expect(countOpen()).toBe(0);
  });

  test('fails if the fsync of the file fails', async () => {
    const { root, beforeSync } = await recordFsyncs();
    beforeSync.mockImplementation((path) => void (statSync(path).isFile() && createSystemFault('EIO')()));
    await expect(write(join(root, 'file'))).rejects.toThrow('EIO');
  });

  test('is written on a file system that cannot sync directories', async () => {
    const { root, beforeSync, hasSyncedContent } = await recordFsyncs();
    beforeSync.mockImplementation((path) => void (path === root && createSystemFault('EINVAL')()));
    await write(join(root, 'file'));
    expect(hasSyncedContent(join(root, 'file'))).toBe(true);
  });
});

test.skipIf(process.platform === 'win32')('a disk error in the fsync of the directory fails the write', async () => {
  const { root, beforeSync } = await recordFsyncs();
  beforeSync.mockImplementation((path) => void (path === root && createSystemFault('EIO')()));
  await expect(WRITERS.document(join(root, 'file'))).rejects.toThrow('EIO');
});

test.each(['document', 'savedValue', 'snapshot'] as const)('a %s that fails leaves only the old file', async (name) => {
  const { root, beforeSync, countOpen } = await recordFsyncs();
  writeFileSync(join(root, 'file'), 'old');
  beforeSync.mockImplementationOnce(createSystemFault('ENOSPC'));
  await expect(WRITERS[name](join(root, 'file'))).rejects.toThrow('ENOSPC');
  expect(readdirSync(root).map((each) => readFileSync(join(root, each), 'utf8'))).toEqual(['old']);
  expect(countOpen()).toBe(0);
});

test('a checkpoint makes a partial export durable', async () => {
  const { root, isDurable } = await recordFsyncs();
  await (await beginExport(join(root, 'file'))).checkpoint();
  const partial = getPartialExportPath(join(root, 'file'));
  expect([readFileSync(partial), isDurable(partial)]).toEqual([CONTENT, true]);
});

test('a failed or empty append leaves nothing in the log', async () => {
  const { root, beforeSync } = await recordFsyncs();
  const log = createAppendOnlyLogFile(join(root, 'file'));
  await log.append(['a']);
  beforeSync.mockImplementationOnce(createSystemFault('EIO'));
  await expect(log.append(['a longer line'])).rejects.toThrow('EIO');
  await log.append([]);
  await log.append(['b']);
  await log.close();
  expect(readFileSync(join(root, 'file'), 'utf8')).toBe('a\nb\n');
});

test('a write continues after the system has taken only some of the bytes', async () => {
  const { root, prototype } = await recordFsyncs();
  async function writeTwoBytes(this: FileHandle, bytes: Uint8Array, offset: number, length: number, position: number) {
    return { bytesWritten: writeSync(this.fd, bytes, offset, Math.min(length, 2), position) };
  }
  vi.spyOn(prototype, 'write').mockImplementation(writeTwoBytes as unknown as FileHandle['write']);
  await WRITERS.undoJournal(join(root, 'file'));
  expect(readFileSync(join(root, 'file'))).toEqual(CONTENT);
});

test('a transaction log that rolls syncs and closes its previous file', async () => {
  const { root, isDurable, countOpen } = await recordFsyncs();
  const log = new TxnLog(await openNodeStorage(root), { preallocateBytes: 0 });
  log.append(CONTENT, 1n);
  log.roll();
  log.append(CONTENT, 2n);
  await log.close();
  expect([isDurable(join(root, 'log.1')), isDurable(join(root, 'log.2')), countOpen()]).toEqual([true, true, 0]);
});
