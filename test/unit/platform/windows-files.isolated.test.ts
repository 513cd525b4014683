/**
 * Tests file renames on an emulated Windows. Windows rejects a rename in two cases: another program has the target file
 * open, or the source file is open without FILE_SHARE_DELETE.
 */

import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { createLogFileWriter } from '#hosts/electron/log-file.ts';
import { createMultiProcessLogFolder } from '#platform/transfer/shared-log.ts';
import { renameWithRetrySync } from '#platform/files/rename.ts';
import { openAuditFile } from '#platform/server/audit-file.ts';
import { openNodeStorage } from '#platform/server/node-storage.ts';

const fake = vi.hoisted(() => ({ beforeRename: vi.fn<(from: string, to: string) => void>(), hasLinks: true }));
vi.mock('node:fs', async (load) => {
  const fs = await load<typeof import('node:fs')>();
  const renameSync = (from: string, to: string): void => {
    fake.beforeRename(from, to);
    fs.renameSync(from, to);
  };
  return { ...fs, renameSync };
});
vi.mock('node:fs/promises', async (load) => {
  const fs = await load<typeof import('node:fs/promises')>();
  const rename = async (from: string, to: string): Promise<void> => {
    fake.beforeRename(from, to);
    await fs.rename(from, to);
  };
  const link = (from: string, to: string): Promise<void> =>
    fake.hasLinks ? fs.link(from, to) : Promise.reject(new Error('no hard links'));
  return { ...fs, rename, link };
});

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'zooscope-sharing-'));
  fake.beforeRename.mockReset();
  fake.hasLinks = true;
});
afterEach(() => rmSync(folder, { recursive: true }));

const read = (name: string): string => readFileSync(join(folder, name), 'utf8');
function throwFileInUse(): never {
  throw Object.assign(new Error('the file is in use'), { code: 'EPERM' });
}
function holdOpen(name: string): void {
  fake.beforeRename.mockImplementation((...files) => {
    if (files.some((file) => basename(file) === name)) throwFileInUse();
  });
}

test('the server writes a snapshot even if a virus scanner briefly opens it', async () => {
  fake.beforeRename.mockImplementationOnce(throwFileInUse).mockImplementationOnce(throwFileInUse);
  await (await openNodeStorage(folder)).writeAtomically('snapshot.1', [Buffer.from('tree')]);
  expect(read('snapshot.1')).toBe('tree');
});

test('a synchronous rename is retried on Windows', () => {
  writeFileSync(join(folder, 'zoo.cfg.tmp'), 'new');
  fake.beforeRename.mockImplementationOnce(throwFileInUse);
  renameWithRetrySync(join(folder, 'zoo.cfg.tmp'), join(folder, 'zoo.cfg'), 'win32');
  expect(read('zoo.cfg')).toBe('new');
});

test.each(['zookeeper_audit.log', 'zookeeper_audit.log.1'])(
  'the audit log loses no line and no older file while %s is open',
  async (name) => {
    for (const age of [1, 2]) writeFileSync(join(folder, `zookeeper_audit.log.${age}`), `older-${age}\n`);
    const log = vi.fn();
    const audit = openAuditFile({ directory: folder, logger: { log }, fileBytesMax: 10 });
    holdOpen(name);
    for (let line = 0; line < 15; line++) {
      audit.write(`event-${line}`, false);
      await nextTurn();
    }
    fake.beforeRename.mockReset();
    audit.write('last', false);
    audit.close();
    expect(readdirSync(folder)).toHaveLength(4);
    expect(read('zookeeper_audit.log')).toMatch(/^.*last\n$/);
    expect(read('zookeeper_audit.log.1').match(/event-/g)).toHaveLength(15);
    expect([read('zookeeper_audit.log.2'), read('zookeeper_audit.log.3')]).toEqual(['older-1\n', 'older-2\n']);
    expect(log).toHaveBeenCalledOnce();
  },
);

test('the desktop log keeps its lines while a viewer has it open', () => {
  holdOpen('zooscope.log');
  const write = createLogFileWriter(join(folder, 'zooscope.log'), () => new Date(0), 1);
  write('first\n');
  write('second\n');
  expect(read('zooscope.log')).toContain('second');
});

// Without hard links, a compaction keeps the old file open, and real Windows then refuses to replace it.
test.each(process.platform === 'win32' ? [true] : [true, false])(
  'a compaction keeps a line that arrives just before the rename (hard links: %s)',
  async (hasLinks) => {
    fake.hasLinks = hasLinks;
    const log = createMultiProcessLogFolder(folder).log('index.log');
    await log.append(['a', 'b']);
    fake.beforeRename.mockImplementationOnce((_from, to) => writeFileSync(to, '\nlate\n', { flag: 'a' }));
    await log.replace(['ab']);
    expect(read('index.log').split('\n').filter(Boolean)).toEqual(['ab', 'late']);
    expect(readdirSync(folder)).toEqual(['index.log']);
  },
);
