import { cpSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { openCommandLineJournal } from '#features/console/cli/journal.ts';
import { findArchivedJob, listArchivedJobs } from '#app/history/node/archive-records.ts';
import type { RecordedJob } from '#app/history/node/recorded-job.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '#test/support/process-guard.ts';

const home = createTemporaryDirectory();
cpSync(join(import.meta.dirname, '../../../../vectors/stored/4edffeb7'), home, { recursive: true });
afterAll(() => removeTemporaryDirectory(home));

test('the records of 4edffeb7 open with their connection options', async () => {
  const steps = [{ connectOptions: { connect: 'zk1:2181' }, path: '/app/flag' }];
  expect(await listArchivedJobs(home)).toMatchObject([{ file: null, record: { kind: 'delete', steps } }]);
  const journal = openCommandLineJournal(home, { logger: { log: () => undefined } });
  expect(await journal.operations()).toMatchObject([{ kind: 'create', connectOptions: { connect: 'zk1:2181' } }]);
});

test('the record of 1aa68556 opens with its outcome', async () => {
  const jobs = await listArchivedJobs(join(import.meta.dirname, '../../../../vectors/stored/1aa68556'));
  const outcome = { exitCode: 0, isIncomplete: false, counts: { remove: 30 } };
  expect(jobs).toMatchObject([{ record: { outcome, steps: [{ connectOptions: { connect: 'zk1:2181' } }] } }]);
});

test('the compressed record of 312b5aa5 opens with all its entries', async () => {
  const copy = join(home, 'compressed');
  cpSync(join(import.meta.dirname, '../../../../vectors/stored/312b5aa5'), copy, { recursive: true });
  const journal = openCommandLineJournal(copy, { logger: { log: () => undefined } });

  const values = new Map<string, string>();
  for (const { operationId } of await journal.operations())
    for await (const { path, data } of journal.entries(operationId)) values.set(path, Buffer.from(data!).toString());
  expect([values.size, values.get('/a'), values.get('/a/n19')]).toEqual([21, 'root', 'value 19']);
});

test("a newer release's record is refused, and neither it nor a damaged one hides the others", async () => {
  writeFileSync(join(home, 'undo/2030-01-01T000000Z-aaaaaaaa.json'), '{"version":3}');
  writeFileSync(join(home, 'undo/2030-01-01T000000Z-bbbbbbbb.json'), '{"ver');
  expect(await listArchivedJobs(home)).toHaveLength(1);
  await expect(findArchivedJob(home, 'aaaaaaaa')).rejects.toMatchObject({ code: 'StoreFailed' });
});

test('finding a job with an automatic archive reads only its own record', async () => {
  const [{ record }] = (await listArchivedJobs(home)) as [RecordedJob];
  const archive = join(home, '2030-01-01T000000Z-abcdef.jsonl.gz');
  writeFileSync(archive, 'x');
  // Read together, the later record would claim the file.
  for (const [index, id] of ['cccccccc', 'dddddddd'].entries())
    writeFileSync(
      join(home, `undo/2030-01-01T00000${index}Z-${id}.json`),
      JSON.stringify({ ...record, atMs: index, archive, bytes: 1 }),
    );
  expect(await findArchivedJob(home, 'cccccccc')).toMatchObject({ file: archive });
});

test("a copied data folder uses its own copy of an unfinished archive only if the job's is gone", async () => {
  const [{ record }] = (await listArchivedJobs(home)) as [RecordedJob];
  const name = '2030-01-01T000000Z-eeeeee.jsonl.gz';
  const archive = join(home, name);
  const copy = join(home, 'trash', `${name}.part`);
  mkdirSync(join(home, 'trash'), { recursive: true });
  writeFileSync(copy, 'first run');
  writeFileSync(`${archive}.part`, 'first run, resumed run');
  const unfinished = { ...record, state: 'unfinished', archive, bytes: undefined };
  writeFileSync(join(home, 'undo/2030-01-01T000000Z-eeeeeeee.json'), JSON.stringify(unfinished));
  expect(await findArchivedJob(home, 'eeeeeeee')).toMatchObject({ file: `${archive}.part` });

  rmSync(`${archive}.part`);
  expect(await findArchivedJob(home, 'eeeeeeee')).toMatchObject({ file: copy });
});
