/**
 * Tests how `inspect` predicts whether a server can start from a data directory. An interop test starts Apache's server
 * on the same directories.
 */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import {
  formatDataDirInspection,
  formatInspectionRemedies,
} from '../../../../../src/features/data-dir/cli/format-inspection.ts';
import { inspectDataDir } from '../../../../../src/features/data-dir/core/inspect.ts';
import { DATA_DIR_CASES } from '../../../../support/data-dir-cases.ts';
import {
  encodeForeignLog,
  encodeTxnLog,
  LOG_FILE_NAMES,
  DataDirFixture,
  SNAPSHOT_FILE_NAMES,
} from '../../../../support/data-dir-files.ts';
import {
  openTestDataDir,
  summarizeVerdict,
  NEVER_CANCELLED,
  writeZooCfg,
} from '../../../../support/inspect-data-dir.ts';

let home: string;
let files: DataDirFixture;
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'zooscope-inspect-'));
  files = new DataDirFixture(join(home, 'data'));
});
afterEach(() => rmSync(home, { recursive: true }));

const inspect = async (path = files.dataDir, maxBuffer: number | null = null) =>
  inspectDataDir((await openTestDataDir(home, path)).withoutIndexes(), NEVER_CANCELLED, maxBuffer);

test.each(DATA_DIR_CASES)('$title: $expected', async ({ damage, expected }) => {
  damage(files);
  expect(summarizeVerdict(await inspect(writeZooCfg(files.dataDir)))).toBe(expected);
});

test('a known jute.maxbuffer settles the verdict on a large record', async () => {
  files.append({ type: -11, paths: [`/${'e'.repeat(2_400_000)}`] });
  expect(formatDataDirInspection(await inspect(), [])).toMatch(
    /missing\. \[inferred\]\nerror: .*-Djute\.maxbuffer=24000\d\d /,
  );
  expect(summarizeVerdict(await inspect(files.dataDir, 1_048_575))).toBe('fails confirmed tooLarge > repairedCopy');
  expect(summarizeVerdict(await inspect(files.dataDir, 4_000_000))).toBe('starts confirmed');
});

test('a record of 1.5 MB is flagged only if 3.4 may have written the files', async () => {
  const old = new DataDirFixture(join(home, 'old'), false);
  for (const each of [files, old]) each.append({ type: -11, paths: [`/${'e'.repeat(1_500_000)}`] });
  expect(summarizeVerdict(await inspect())).toBe('starts confirmed');
  expect(summarizeVerdict(await inspect(old.dataDir))).toBe('starts inferred mayBeTooLarge');
});

test('an incomplete set of files gives an unknown verdict, and no advice to discard data', async () => {
  const single = await inspect(files.pathOf(LOG_FILE_NAMES[1]));
  expect(summarizeVerdict(single)).toBe('fails unknown snapshotsElsewhere');
  expect(formatDataDirInspection(single, [])).toMatch(/^It is unknown whether a server starts.*\nnote: /);
  expect(formatInspectionRemedies(single)).toBe('');

  files.remove(LOG_FILE_NAMES[0]);
  for (const log of LOG_FILE_NAMES.slice(1)) files.rename(log, `../../log-dir/version-2/${log}`);
  expect(summarizeVerdict(await inspect())).toBe('starts unknown noLogs');
  expect(summarizeVerdict(await inspect(join(home, 'log-dir')))).toBe('fails unknown snapshotsElsewhere');
  expect(summarizeVerdict(await inspect(home))).toBe('starts confirmed');
});

test('a wrong digest does not stop a server, but is reported', async () => {
  files.write(LOG_FILE_NAMES[2], encodeTxnLog(files.txns.slice(32).map((txn) => ({ ...txn, digest: 1n }))));
  expect(summarizeVerdict(await inspect())).toBe('starts inferred digestMismatch');
});

test('a foreign log of a later epoch is detected by its timestamps', async () => {
  files.remove('currentEpoch', 'acceptedEpoch');
  files.write('log.900000001', encodeForeignLog(0x9_0000_0001n, 3, 1_000));
  expect(summarizeVerdict(await inspect())).toBe('starts inferred datesGoBack');
});

test('a renamed snapshot needs its proper name before a server loads it', async () => {
  files.remove(SNAPSHOT_FILE_NAMES[0]);
  files.rename(SNAPSHOT_FILE_NAMES[1], 'nightly.bin');
  expect((await inspect()).problems).toMatchObject([
    { reason: 'notRead', file: 'nightly.bin', detail: SNAPSHOT_FILE_NAMES[1] },
  ]);
});

test('no name is suggested for a renamed snapshot that no digest confirms', async () => {
  const old = new DataDirFixture(join(home, 'old'), false);
  old.remove(SNAPSHOT_FILE_NAMES[0]);
  old.rename(SNAPSHOT_FILE_NAMES[1], 'nightly.bin');
  expect(summarizeVerdict(await inspect(old.dataDir))).toBe('fails confirmed originalNameNeeded unverified');
});
