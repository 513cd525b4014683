import { appendFileSync, copyFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { openKnownFiles } from '#app/history/node/known-files.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../../../../support/process-guard.ts';

const SAMPLE = join(import.meta.dirname, '../../../../vectors/stored/36053bfc/known-files.log');
const target = { servers: ['zk1:2181', 'zk2:2181'], route: '', chroot: '' };

function openSample() {
  const home = createTemporaryDirectory();
  onTestFinished(() => removeTemporaryDirectory(home));
  const log = join(home, 'known-files.log');
  copyFileSync(SAMPLE, log);
  return { known: openKnownFiles(home), log };
}

const formatManyFiles = (): string =>
  Array.from(
    { length: 10_000 },
    (_, at) => `${JSON.stringify({ version: 1, kind: 'dataDir', file: `/${at}`, target })}\n`,
  ).join('');

test('the stored list has the files of an address with any chroot, without the forgotten one', async () => {
  const { known } = openSample();
  expect(await known.list(target)).toMatchObject([
    { kind: 'export', file: '/exports/nightly.jsonl.gz', root: '/', omits: ['ephemerals'] },
    { kind: 'dataDir', file: '/copies/zk1/version-2', isConfirmed: true },
  ]);
  expect(await known.list({ ...target, route: 'ssh bastion' })).toEqual([]);
});

test('a long list keeps its newest files', async () => {
  const { known, log } = openSample();
  appendFileSync(log, `{"version":1,"ki\n${formatManyFiles()}`);
  await known.add({ kind: 'dataDir', file: '/new', target });

  const files = await known.list(target);
  expect([files.length, files.at(-1)?.file]).toEqual([500, '/new']);
});

test('the line of a newer release is ignored, and never dropped', async () => {
  const { known, log } = openSample();
  appendFileSync(log, `{"version":2,"kind":"forget","file":"/exports/nightly.jsonl.gz"}\n${formatManyFiles()}`);
  await known.add({ kind: 'dataDir', file: '/new', target });

  expect((await known.list(target))[0]?.file).toBe('/exports/nightly.jsonl.gz');
  expect(readFileSync(log, 'utf8')).toContain('"version":2');
});
