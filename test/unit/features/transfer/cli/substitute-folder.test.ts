import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { openJobFolderOrWarn } from '#features/transfer/cli/job-folder.ts';
import type { TransferCommand } from '#features/transfer/cli/parsed-command.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '#test/support/process-guard.ts';

test('a job that was interrupted in the substitute folder is found once the data folder is writable again', async () => {
  const home = createTemporaryDirectory();
  onTestFinished(() => removeTemporaryDirectory(home));
  const command = { task: { verb: 'export', file: join(home, 'a.jsonl') }, settings: {} } as TransferCommand;
  const open = async () => (await openJobFolderOrWarn(home, command, () => undefined))!;
  writeFileSync(join(home, 'transfers'), '');
  const first = await open();
  onTestFinished(() => rmSync(first.home, { recursive: true, force: true }));
  await first.log.append(['{"job":1}']);
  await first.release(true);
  rmSync(join(home, 'transfers'));
  const resumed = await open();
  await resumed.release(false);
  const next = await open();
  await next.release(false);
  expect([resumed.folder, resumed.interrupted, next.home]).toEqual([first.folder, true, home]);
});
