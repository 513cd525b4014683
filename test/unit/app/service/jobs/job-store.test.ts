import { expect, test } from 'vitest';
import { silentLogger } from '../../../../../src/core/base/logger.ts';
import { JobStore } from '../../../../../src/app/service/jobs/job-store.ts';
import { createInMemoryLogFolder } from '../memory-logs.ts';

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
