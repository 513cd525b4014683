/**
 * Tests that saving znode data to a file replaces only the content, and preserves links and permissions. The e2e tests
 * cover a full disk.
 */

import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { createNodeJsConsoleEnvironment } from '#features/console/node/console-machine.ts';
import { expectFileMode, posixTest, skipWithoutSymlinks } from '../../support/platform.ts';

function setUp(writesToDevices = false) {
  const folder = fs.mkdtempSync(join(tmpdir(), 'zooscope-save-'));
  onTestFinished(() => fs.rmSync(folder, { recursive: true }));
  const machine = createNodeJsConsoleEnvironment({ dataDirectory: folder, folder, writesToDevices });
  const file = join(folder, 'file');
  fs.writeFileSync(file, 'old content');
  return { folder, file, save: (name: string, text: string) => machine.writeFile(name, Buffer.from(text)) };
}

test('saving through a symbolic link keeps the link and the permissions, and leaves no temporary file', async () => {
  skipWithoutSymlinks();
  const { folder, file, save } = setUp();
  fs.chmodSync(file, 0o754);
  fs.symlinkSync('file', join(folder, 'link'));
  await save('link', 'new');
  expect(fs.readFileSync(file, 'utf8')).toBe('new');
  expectFileMode(file, 0o754);
  expect(fs.readlinkSync(join(folder, 'link'))).toBe('file');
  expect(fs.readdirSync(folder).sort()).toEqual(['file', 'link']);
});

posixTest('a new file is readable only by its owner', async () => {
  const { folder, save } = setUp();
  await save('new', 'secret');
  expectFileMode(join(folder, 'new'), 0o600);
});

test.each(['short', 'longer than the old content'])('other hard links see the new content %j', async (text) => {
  const { folder, file, save } = setUp();
  fs.linkSync(file, join(folder, 'other'));
  await save('file', text);
  expect(fs.readFileSync(join(folder, 'other'), 'utf8')).toBe(text);
});

posixTest('writing to a device is allowed only in the terminal', async () => {
  await setUp(true).save('/dev/null', 'x');
  await expect(setUp().save('/dev/null', 'x')).rejects.toThrow('device');
});
