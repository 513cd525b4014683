/** Tests that files are identified by their content, and that skipped files are reported. */

import { chmodSync, createWriteStream, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Writable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { createGzip, gzipSync } from 'node:zlib';
import { pack } from 'tar-stream';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { silentLogger } from '#core/base/logger.ts';
import { compressSnappyStream } from '#server/log/snappy-stream.ts';
import { createDataDirFileSystemWithIndexCache } from '#features/data-dir/node/app-data-dir-file-system.ts';
import { selectFilesOfOneServer } from '#features/data-dir/node/select-files.ts';
import { runDataDirCommand } from '#features/data-dir/cli/run-data-dir.ts';
import { looksLikeDataDirPath } from '#app/shared/cli/server-files/data-dir-arguments.ts';
import { searchTxnLogs } from '#features/data-dir/core/log-search.ts';
import type { DataDir } from '#features/data-dir/core/data-dir.ts';
import { rebuildLatestTree } from '#features/data-dir/core/point-in-time.ts';
import { PastSessionResolver } from '#features/data-dir/service/past-sessions.ts';
import type { SessionHistory } from '#features/sessions/service/session-history.ts';
import {
  encodeTxnLogOfAnotherEnsemble,
  encodeTxnLog,
  FIXTURE_TXN_LOG_NAMES,
  DataDirFixture,
  FIXTURE_SNAPSHOT_NAMES,
  makeZxidInFirstEpoch,
} from '#test/support/data-dir-files.ts';
import { openTestDataDir, NEVER_CANCELLED_OPTIONS } from '#test/support/inspect-data-dir.ts';
import { summarizeTxnLogs } from '#features/data-dir/core/summary.ts';

let home: string;
let files: DataDirFixture;
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'zooscope-identify-'));
  files = new DataDirFixture(join(home, 'data'));
});
afterEach(() => rmSync(home, { recursive: true, force: true }));

const open = (path = files.dataDir): Promise<DataDir> => openTestDataDir(home, path);
const listSkipped = ({ skipped }: DataDir): string[] => skipped.map(({ name, reason }) => `${name} ${reason}`).sort();

/**
 * Asserts that a search finds every transaction, whether it runs forwards, backwards or from the middle. Also asserts
 * that the rebuilt tree is complete.
 */
async function expectOwnHistory(dir: DataDir): Promise<void> {
  const headers = files.txns.map(({ header }) => header);
  for (const [query, expected] of [
    [{}, headers],
    [{ back: true }, headers.toReversed()],
    [{ firstZxid: makeZxidInFirstEpoch(0x18) }, headers.slice(0x17)],
  ] as const) {
    const found = [];
    for await (const { header } of searchTxnLogs(dir, query, NEVER_CANCELLED_OPTIONS)) found.push(header);
    expect(found).toEqual(expected);
  }
  expect(await rebuildLatestTree(dir, NEVER_CANCELLED_OPTIONS)).toMatchObject({
    zxid: files.lastZxid,
    precision: 'exact',
  });
}

test('opening a healthy directory indexes no log and skips nothing', async () => {
  expect((await open()).skipped).toEqual([]);
  expect(readdirSync(home)).toEqual(['data']);
});

test.each([
  ['spans all later logs', 'log.100000005', 5, 500],
  ['lies within one log', 'log.100000013', 0x13, 3],
  ['begins in the last log', 'log.100000025', 0x25, 500],
  ['begins where an own log does', 'log.100000011.other', 0x11, 500],
  ['has a name that hides its zxids', 'log.2', 0x12, 500],
])('a foreign log that %s is skipped', async (_title, name, counter, count) => {
  files.write(name, encodeTxnLogOfAnotherEnsemble(makeZxidInFirstEpoch(counter), count));
  const dir = await open();
  expect(dir.skipped).toMatchObject([{ name, reason: 'conflict', confidence: 'inferred' }]);
  await expectOwnHistory(dir);
});

test('renamed logs are read, and every skipped file is listed with the reason', { tags: 'slow' }, async () => {
  files.rename(FIXTURE_TXN_LOG_NAMES[1], 'tuesday.dat');
  files.write('log.100000003.part', encodeTxnLog(files.txns.slice(2, 5)));
  files.write('log.100000015', 'a text');
  files.write('log.100000016', encodeTxnLog([]));
  files.write('old.gz', gzipSync(files.read(FIXTURE_TXN_LOG_NAMES[0])));
  files.write('nightly.bin', files.encodeSnapshot());
  files.write('notes.txt', '');
  files.write('../backup/log.1', encodeTxnLogOfAnotherEnsemble(1n, 1));
  const dir = await open();
  expect(listSkipped(dir)).toEqual([
    `${join('backup', 'log.1')} otherFolder`,
    'log.100000003.part duplicate',
    'log.100000015 unrecognised',
    'nightly.bin extraSnapshot',
    'notes.txt empty',
    'old.gz compressedLog',
  ]);
  await expectOwnHistory(dir);
});

test('logs that overlap but agree are both read', { tags: 'slow' }, async () => {
  files.write(FIXTURE_TXN_LOG_NAMES[0], encodeTxnLog(files.txns.slice(0, 20)));
  const dir = await open();
  expect(dir.skipped).toEqual([]);
  await expectOwnHistory(dir);
});

test.each(['plain', 'gzip', 'snappy'])('a %s snapshot opens under any name', async (form) => {
  const snapshot = files.encodeSnapshot();
  const file = join(home, 'nightly.bin');
  if (form === 'snappy') await pipeline(compressSnappyStream([snapshot]), createWriteStream(file));
  else writeFileSync(file, form === 'gzip' ? gzipSync(snapshot) : snapshot);
  expect([looksLikeDataDirPath(file), await createDataDirFileSystemWithIndexCache(home).recognises(file)]).toEqual([
    true,
    true,
  ]);
  const past = await rebuildLatestTree(await open(file), NEVER_CANCELLED_OPTIONS);
  expect([past.zxid, past.precision, past.tree.children('/app')?.length]).toEqual([files.lastZxid, 'exact', 47]);
});

test('a renamed snapshot without a digest is not reported as exact', async () => {
  const old = new DataDirFixture(join(home, 'old'), false);
  old.remove(FIXTURE_SNAPSHOT_NAMES[0]);
  old.rename(FIXTURE_SNAPSHOT_NAMES[1], 'nightly.bin');
  expect(await rebuildLatestTree(await open(old.dataDir), NEVER_CANCELLED_OPTIONS)).toMatchObject({
    zxid: old.lastZxid,
    precision: 'about',
  });
});

test('an archive and the files in it are identified by content', async () => {
  const archive = pack();
  archive.entry({ name: 'b/readme' }, 'x'.repeat(300_000));
  archive.entry({ name: 'b/empty' }, '');
  archive.entry({ name: 'b/nightly.bin' }, files.read(FIXTURE_SNAPSHOT_NAMES[1]));
  for (const [index, log] of FIXTURE_TXN_LOG_NAMES.entries())
    archive.entry({ name: `b/${index}.dat` }, files.read(log));
  archive.finalize();
  await pipeline(
    archive as unknown as NodeJS.ReadableStream,
    createGzip(),
    createWriteStream(join(home, 'backup.bin')),
  );
  const dir = await open(join(home, 'backup.bin'));
  expect(listSkipped(dir)).toEqual(['empty empty', 'readme unrecognised']);
  await expectOwnHistory(dir);
  await dir.files.close();
});

test('zooscope log names a skipped file on standard error and in its JSON', async () => {
  files.write('log.100000005', encodeTxnLogOfAnotherEnsemble(makeZxidInFirstEpoch(5), 500));
  let out = '';
  let err = '';
  const task = { verb: 'log', query: {}, deletions: false, values: false, reverse: false, limit: Infinity } as const;
  const exitCode = await runDataDirCommand({
    command: { kind: 'dataDir', path: files.dataDir, json: true, task },
    dataDirectory: home,
    logger: silentLogger,
    signal: NEVER_CANCELLED_OPTIONS.signal,
    stderr: (text) => (err += text),
    reportError: ({ message }) => expect.fail(message),
    stdout: new Writable({ write: (chunk: Buffer, _encoding, done) => done(void (out += chunk.toString())) }),
  });
  const lines = out.trim().split('\n');
  expect([exitCode, lines.length]).toEqual([0, 48]);
  expect(JSON.parse(lines[0] ?? '')).toMatchObject({ zxid: '0x100000001', skipped: [{ name: 'log.100000005' }] });
  expect(err).toMatch(/^Skipped log\.100000005, .*another ensemble.*\[inferred\]\n$/);
});

test.each([
  'INFO Session 0x7: auth success for scheme digest and address /10.0.0.9:5000',
  'EndOfStreamException: Unable to read additional data from client, it probably closed the socket: address = /10.0.0.9:5000, session = 0x7',
  'INFO Closed socket connection for client /10.0.0.9:5000 which had sessionid 0x7',
])('a session is identified by the server log line %j', async (line) => {
  files.write('../zookeeper.log', `${line}\n`);
  const sessions = new PastSessionResolver(await open(), {} as SessionHistory);
  expect(await sessions.identify(7n, NEVER_CANCELLED_OPTIONS)).toEqual({
    address: '10.0.0.9:5000',
    who: null,
    toldBy: 'log',
  });
});

test('the error for a text log names the command that reads it', () => {
  expect(() => selectFilesOfOneServer('/logs/zookeeper.log', [], [])).toThrow(/use zooscope diagnose/);
  expect(() => selectFilesOfOneServer('/logs', [], [])).toThrow(/in version-2/);
});

test('the summary of the logs is incomplete if one of them is missing', async () => {
  const summarize = async () => (await summarizeTxnLogs(await open(), NEVER_CANCELLED_OPTIONS)).incomplete;
  expect(await summarize()).toEqual([]);
  rmSync(join(files.dataDir, 'version-2', FIXTURE_TXN_LOG_NAMES[1]));
  expect(await summarize()).toEqual([{ kind: 'logGaps', count: 1 }]);
});

test('a search that finds no files names the folder that was too deep', async () => {
  mkdirSync(join(home, 'top/a/b/c/d'), { recursive: true });
  await expect(open(join(home, 'top'))).rejects.toThrow(/no snapshot.*Incomplete result: .* 3 levels down \(.*c.d\)/);
});

test.skipIf(process.platform === 'win32' || process.getuid?.() === 0)(
  'a search that finds no files names the folder that it may not read',
  async () => {
    chmodSync(files.dataDir, 0);
    const opening = open(home).finally(() => chmodSync(files.dataDir, 0o700));
    await expect(opening).rejects.toThrow(/no snapshot.*Incomplete result: a read failed: .*data/);
  },
);
