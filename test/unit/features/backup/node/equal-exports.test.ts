/** Tests that an export which equals the previous one is dropped, and that this loses nothing. */

import { generateX25519Identity, identityToRecipient } from 'age-encryption';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { MS_PER_DAY } from '#core/base/units.ts';
import type { CaptureTarget, ExportSummary } from '#features/backup/core/source.ts';
import { readManifest } from '#features/backup/node/archive-documents.ts';
import type { BackupRun } from '#features/backup/node/run-backup.ts';
import { ScriptedSource } from '#test/support/backup/scripted-source.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '#test/support/process-guard.ts';

let source: ScriptedSource;

beforeEach(() => {
  const folder = createTemporaryDirectory();
  source = new ScriptedSource(folder);
  return () => removeTemporaryDirectory(folder);
});

/** Returns the exports of the archive after one run. */
async function backUp(summary: Partial<ExportSummary> = {}, run: Partial<BackupRun> = {}) {
  const capture = (target: CaptureTarget) =>
    target.addExport('jsonl', async (write) => {
      await write(new Uint8Array(100));
      return { znodes: 3, unreadable: 0, statDigest: 'a', ...summary };
    });
  const close = async () => undefined;
  await source.backUp({
    source: { kind: 'export', label: 'zk', intervalMs: 0, minIntervalMs: 0, capture, close },
    ...run,
  });
  return (await readManifest(source.archive)).exports;
}

test.each<[Partial<ExportSummary>, number]>([
  [{}, 1],
  [{ statDigest: 'b' }, 2],
  [{ unreadable: 1 }, 2],
  [{ consistentZxid: 5n }, 2],
])('a second export with %o leaves %i in the archive', async (summary, count) => {
  await backUp();
  expect(await backUp(summary)).toHaveLength(count);
});

test('an equal export is stored if the previous one is damaged', async () => {
  const [first] = await backUp();
  source.flipBit(first!.path);
  expect((await backUp()).at(-1)?.path).not.toBe(first!.path);
});

test('an equal export is stored only if the encryption key has changed', async () => {
  const createKey = async () => ({ encryptTo: [await identityToRecipient(await generateX25519Identity())] });
  const key = await createKey();
  await backUp({}, key);
  expect(await backUp({}, key)).toHaveLength(1);
  expect(await backUp({}, await createKey())).toHaveLength(2);
});

test('retention keeps an old export for as long as the dropped one would have stayed', async () => {
  onTestFinished(() => void vi.useRealTimers());
  const backUpOnDay = async (day: number, statDigest: string) => {
    vi.setSystemTime(Date.UTC(2030, 0, day));
    return (await backUp({ statDigest }, { keepMs: 7 * MS_PER_DAY })).map((each) => each.statDigest);
  };

  await backUpOnDay(1, 'old');
  await backUpOnDay(20, 'old');
  expect(await backUpOnDay(21, 'new')).toEqual(['old', 'new']);
  expect(await backUpOnDay(28, 'new')).toEqual(['new']);
});
