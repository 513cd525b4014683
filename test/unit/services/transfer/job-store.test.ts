import { expect, test } from 'vitest';
import { silentLogger } from '../../../../src/core/base/logger.ts';
import { JobStore } from '../../../../src/app/service/jobs/job-store.ts';
import { memoryLogs } from '../memory-logs.ts';

test('the log that the engine writes to is the one that is closed', async () => {
  const folder = memoryLogs();
  let open = 0;
  const store = new JobStore(
    {
      ...folder,
      log: (name) => {
        open++;
        return { ...folder.log(name), close: async () => void open-- };
      },
    },
    silentLogger,
  );
  const log = store.engineLog('job');
  expect(store.engineLog('job')).toBe(log);
  await store.closeEngineLog('job');
  expect(open).toBe(0);
});
