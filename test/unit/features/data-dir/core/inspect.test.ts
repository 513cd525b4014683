/**
 * Tests how `inspect` predicts whether a server can start from a data directory. An interop test starts Apache's server
 * on the same directories.
 */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { formatDataDirInspection, formatRecommendedDataDirRepairs } from '#features/data-dir/cli/format-inspection.ts';
import { inspectDataDir } from '#features/data-dir/core/inspect.ts';
import { DATA_DIR_DAMAGE_CASES } from '#test/support/data-dir-cases.ts';
import {
  encodeTxnLogOfAnotherEnsemble,
  encodeTxnLog,
  FIXTURE_TXN_LOG_NAMES,
  DataDirFixture,
  FIXTURE_SNAPSHOT_NAMES,
} from '#test/support/data-dir-files.ts';
import {
  openTestDataDir,
  summarizeDataDirInspection,
  NEVER_CANCELLED_OPTIONS,
  writeZooCfg,
} from '#test/support/inspect-data-dir.ts';

let home: string;
let files: DataDirFixture;
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'zooscope-inspect-'));
  files = new DataDirFixture(join(home, 'data'));
});
afterEach(() => rmSync(home, { recursive: true }));

const inspect = async (path = files.dataDir, maxBuffer: number | null = null) =>
  inspectDataDir((await openTestDataDir(home, path)).withoutIndexes(), NEVER_CANCELLED_OPTIONS, maxBuffer);

test.each(DATA_DIR_DAMAGE_CASES)('$title: $expected', { tags: 'slow' }, async ({ damage, expected }) => {
  damage(files);
  expect(summarizeDataDirInspection(await inspect(writeZooCfg(files.dataDir)))).toBe(expected);
});

test('a known jute.maxbuffer settles the verdict on a large record', { tags: 'slow' }, async () => {
  files.append({ type: -11, paths: [`/${'e'.repeat(2_400_000)}`] });
  expect(formatDataDirInspection(await inspect(), [])).toMatch(
    /missing data\. \[inferred\]\nerror: .*-Djute\.maxbuffer=24000\d\d /,
  );
  expect(summarizeDataDirInspection(await inspect(files.dataDir, 1_048_575))).toBe(
    'fails confirmed tooLarge > repairedCopy',
  );
  expect(summarizeDataDirInspection(await inspect(files.dataDir, 4_000_000))).toBe('starts confirmed');
});

test('a record of 1.5 MB is flagged only if 3.4 may have written the files', { tags: 'slow' }, async () => {
  const old = new DataDirFixture(join(home, 'old'), false);
  for (const each of [files, old]) each.append({ type: -11, paths: [`/${'e'.repeat(1_500_000)}`] });
  expect(summarizeDataDirInspection(await inspect())).toBe('starts confirmed');
  expect(summarizeDataDirInspection(await inspect(old.dataDir))).toBe('starts inferred mayBeTooLarge');
});

test('an incomplete set of files gives an unknown verdict, and no advice to discard data', async () => {
  const single = await inspect(files.pathOf(FIXTURE_TXN_LOG_NAMES[1]));
  expect(summarizeDataDirInspection(single)).toBe('fails unknown snapshotsElsewhere');
  expect(formatDataDirInspection(single, [])).toMatch(/^Cannot determine whether a server can start.*\nnote: /);
  expect(formatRecommendedDataDirRepairs(single)).toBe('');

  files.remove(FIXTURE_TXN_LOG_NAMES[0]);
  for (const log of FIXTURE_TXN_LOG_NAMES.slice(1)) files.rename(log, `../../log-dir/version-2/${log}`);
  expect(summarizeDataDirInspection(await inspect())).toBe('starts unknown noLogs');
  expect(summarizeDataDirInspection(await inspect(join(home, 'log-dir')))).toBe('fails unknown snapshotsElsewhere');
  expect(summarizeDataDirInspection(await inspect(home))).toBe('starts confirmed');
});

test('a wrong digest does not stop a server, but is reported', async () => {
  files.write(FIXTURE_TXN_LOG_NAMES[2], encodeTxnLog(files.txns.slice(32).map((txn) => ({ ...txn, digest: 1n }))));
  expect(summarizeDataDirInspection(await inspect())).toBe('starts inferred digestMismatch');
});

test('a foreign log of a later epoch is detected by its timestamps', async () => {
  files.remove('currentEpoch', 'acceptedEpoch');
  files.write('log.900000001', encodeTxnLogOfAnotherEnsemble(0x9_0000_0001n, 3, 1_000));
  expect(summarizeDataDirInspection(await inspect())).toBe('starts inferred datesGoBack');
});

test('a missing myid is an error for an ensemble member, and a note if there is no zoo.cfg', async () => {
  const summarize = async (path?: string): Promise<string> => summarizeDataDirInspection(await inspect(path));
  const members = ['server.1=zk1:2888:3888', 'server.2=zk2:2888:3888'] as const;
  expect(await summarize(writeZooCfg(files.dataDir, ...members))).toBe('starts confirmed');
  files.remove('../myid');
  expect(await summarize(writeZooCfg(files.dataDir, ...members))).toBe('fails confirmed myidMissing');
  expect(await summarize(writeZooCfg(files.dataDir, members[0]))).toBe('starts confirmed');
  expect(await summarize()).toBe('starts confirmed myidNotFound');
});

test('a renamed snapshot needs its proper name before a server loads it', async () => {
  files.remove(FIXTURE_SNAPSHOT_NAMES[0]);
  files.rename(FIXTURE_SNAPSHOT_NAMES[1], 'nightly.bin');
  expect((await inspect()).problems).toMatchObject([
    { reason: 'notRead', file: 'nightly.bin', detail: FIXTURE_SNAPSHOT_NAMES[1] },
  ]);
});

test('no name is suggested for a renamed snapshot that no digest confirms', async () => {
  const old = new DataDirFixture(join(home, 'old'), false);
  old.remove(FIXTURE_SNAPSHOT_NAMES[0]);
  old.rename(FIXTURE_SNAPSHOT_NAMES[1], 'nightly.bin');
  expect(summarizeDataDirInspection(await inspect(old.dataDir))).toBe('fails confirmed originalNameNeeded unverified');
});

test('the range of missing transactions excludes the two that are present', async () => {
  DATA_DIR_DAMAGE_CASES.find(({ title }) => title === 'zeros that end a log which the snapshot covers')?.damage(files);
  expect(formatDataDirInspection(await inspect(), [])).toMatch(/missing from the logs.*\(0x\w+ < zxid < 0x\w+\)/);
});
