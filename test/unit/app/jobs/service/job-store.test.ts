import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { silentLogger } from '#core/base/logger.ts';
import { JobStore } from '#app/jobs/service/job-store.ts';
import { createInMemoryLogFolder } from '../../shared/service/memory-logs.ts';

test('closeEngineLog closes the same log that the engine writes to', async () => {
  const folder = createInMemoryLogFolder();
  let openLogs = 0;
  const store = new JobStore(
    {
      ...folder,
      log: (name) => {
        openLogs++;
        return { ...folder.log(name), close: async () => void openLogs-- };
      },
    },
    silentLogger,
  );
  const log = store.engineLog('job');
  expect(store.engineLog('job')).toBe(log);
  await store.closeEngineLog('job');
  expect(openLogs).toBe(0);
});

test('a stored deletion opens although its filter is a near miss', async () => {
  const stored = readFileSync(new URL('../../../../vectors/stored/ef49ec13/job.json', import.meta.url), 'utf8');
  const job = JSON.parse(stored) as { record: { jobId: string; work: { filter: string } } };
  job.record.work.filter = 'name != keep-*';
  const folder = createInMemoryLogFolder();
  await folder.log(`${job.record.jobId}.job`).replace([JSON.stringify(job)]);
  expect(await new JobStore(folder, silentLogger).load()).toMatchObject([
    { work: { kind: 'deleteMatches', filter: 'name != keep-*' } },
  ]);
});
