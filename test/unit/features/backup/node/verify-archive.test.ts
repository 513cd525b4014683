import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { generateX25519Identity, identityToRecipient } from 'age-encryption';
import { afterAll, expect, test } from 'vitest';
import { listArchivedFiles, type StoredFile } from '#features/backup/core/manifest.ts';
import { readVerificationRecord } from '#features/backup/node/archive-documents.ts';
import { checkArchive, verifyArchive } from '#features/backup/node/verify-archive.ts';
import { buildArchiveWithGap, createBody, ArchiveBuilder } from '#test/support/backup/archive-builder.ts';
import { encodeTxnLog } from '#test/support/data-dir-files.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '#test/support/process-guard.ts';

const home = createTemporaryDirectory();
afterAll(() => removeTemporaryDirectory(home));
let archives = 0;
const build = (): ArchiveBuilder => buildArchiveWithGap(join(home, String(archives++)));
const { signal } = new AbortController();
const listDamagedFiles = async ({ path }: ArchiveBuilder) =>
  (await checkArchive(path, { signal })).problems.map(({ file }) => file);

function flipBit(content: Buffer, at = content.length >> 1): Buffer {
  const copy = Buffer.from(content);
  copy.writeUInt8(copy.readUInt8(at) ^ 1, at);
  return copy;
}

test('an intact archive with a gap and a fuzzy snapshot is verified, and the result is recorded', async () => {
  const archive = build();
  expect(await verifyArchive(archive.path, { signal })).toMatchObject({
    outcome: 'verified',
    files: 7,
    bases: 3,
    transactions: 5 + 5 + 2,
    digestsCompared: 5 + 5 + 3,
    replayed: { firstZxid: 0n, lastZxid: 0x4_0000_0002n },
  });
  rmSync(join(archive.path, 'manifest.json'));
  await verifyArchive(archive.path, { signal });
  expect(await readVerificationRecord(archive.path)).toMatchObject({
    results: [{ outcome: 'verified' }, { outcome: 'failed', problem: { file: 'manifest.json' } }],
    lastVerified: { outcome: 'verified' },
  });
});

test('the zxid counter of a standalone server may overflow', async () => {
  const archive = new ArchiveBuilder(join(home, 'overflow')).startEpoch(0, 0xffff_ffff);
  archive.apply(7n, createBody('/a')).addGap().addSnapshot().apply(7n, createBody('/b')).addLog();
  expect(await checkArchive(archive.path, { signal })).toMatchObject({ outcome: 'verified', transactions: 1 });
});

const DAMAGES: Record<string, (content: Buffer) => Buffer> = {
  'a flipped bit': flipBit,
  'a truncated file': (content) => content.subarray(0, -20),
};

test.each(Object.entries(DAMAGES))(
  '%s is named, also if its checksum was recomputed',
  { tags: 'slow' },
  async (_name, damage) => {
    const archive = build();
    for (const file of listArchivedFiles(archive.manifest)) {
      const original = archive.read(file);
      writeFileSync(join(archive.path, file.path), damage(original));
      expect(await listDamagedFiles(archive)).toEqual([file.path]);
      expect(await listDamagedFiles(archive.forge(file, damage(original)))).toEqual([file.path]);
      archive.forge(file, original);
    }
  },
);

test('a missing log is named, also if it was removed from the manifest', async () => {
  const archive = build();
  const { logs } = archive.manifest;
  for (const log of logs) {
    const original = archive.read(log);
    rmSync(join(archive.path, log.path));
    expect(await listDamagedFiles(archive)).toEqual([log.path]);
    archive.manifest.logs = logs.filter((each) => each !== log);
    expect(await listDamagedFiles(archive.save())).toEqual(['manifest.json']);
    archive.manifest.logs = logs;
    archive.forge(log, original);
  }
});

test('a well-formed log fails if it lacks its last transaction, or if a digest shows other data', async () => {
  const archive = build();
  const log = archive.manifest.logs[2] as StoredFile;
  const txns = archive.logged.get(log.path) ?? [];
  expect(await listDamagedFiles(archive.forge(log, encodeTxnLog(txns.slice(0, -1), 0)))).toEqual([log.path]);
  archive.forge(
    log,
    encodeTxnLog(
      txns.map((txn, at) => (at === 1 ? { ...txn, body: createBody('/n8', 'dada') } : txn)),
      0,
    ),
  );
  expect((await checkArchive(archive.path, { signal })).problem).toMatchObject({
    file: log.path,
    message: expect.stringMatching(/after zxid 0x300000002 .* does not match the digest/) as string,
  });
});

test('a changed manifest is damage, but a newer format or another folder is a usage error', async () => {
  const archive = build();
  const file = join(archive.path, 'manifest.json');
  const text = readFileSync(file, 'utf8');
  writeFileSync(file, text.replace('"highestEpoch":4', '"highestEpoch":5'));
  expect(await listDamagedFiles(archive)).toEqual(['manifest.json']);
  writeFileSync(file, text.replace('"version":1', '"version":4'));
  await expect(checkArchive(archive.path, { signal })).rejects.toThrow('needs a newer Zooscope');
  await expect(verifyArchive(home, { signal })).rejects.toThrow('is not a backup archive');
  expect(await readVerificationRecord(home)).toBeNull();
});

test('an automatic verification replays only what is new, but checks every checksum', async () => {
  const archive = build();
  const automatic = { identity: null, verifiedZxid: 0x4_0000_0001n };
  expect(await checkArchive(archive.path, { signal, automatic })).toMatchObject({ outcome: 'verified', bases: 1 });
  const [first = '', second = ''] = archive.manifest.logs.map(({ path }) => path);
  cpSync(join(archive.path, second), join(archive.path, first));
  expect((await checkArchive(archive.path, { signal, automatic })).problem?.file).toBe(first);
});

test(
  'an encrypted archive counts as verified only with a key for its newest recovery point',
  { tags: 'slow' },
  async () => {
    const archive = build();
    const [owner = '', temporary = ''] = await Promise.all([generateX25519Identity(), generateX25519Identity()]);
    const { snapshots, logs } = archive.manifest;
    const recipient = await identityToRecipient(owner);
    await archive.encrypt(snapshots[0] as StoredFile, recipient);
    await archive.encrypt(logs[3] as StoredFile, recipient, await identityToRecipient(temporary));
    const identityFile = join(home, 'identity');
    expect((await checkArchive(archive.path, { signal })).outcome).toBe('checksumsOnly');
    const automatic = { identity: temporary, verifiedZxid: null };
    expect(await checkArchive(archive.path, { signal, automatic })).toMatchObject({ outcome: 'verified', bases: 2 });
    writeFileSync(identityFile, owner);
    expect(await checkArchive(archive.path, { signal, identityFile })).toMatchObject({ outcome: 'verified', bases: 3 });
    writeFileSync(identityFile, temporary);
    await expect(checkArchive(archive.path, { signal, identityFile })).rejects.toMatchObject({
      code: 'SecretsMissing',
    });
  },
);
