import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createLogFolderOnDisk } from '#platform/transfer/log-folder.ts';
import { StoredHealthTimeline } from '#features/health/service/stored-timeline.ts';

test('the sample of version 2 loads with its alert', async () => {
  const folder = createLogFolderOnDisk(join(import.meta.dirname, '../../../../vectors/stored/024786c8/health'));
  const stored = new StoredHealthTimeline(folder, 'c1');
  await stored.load();
  expect(stored.timeline.getTimeSeries(0, Infinity, 10).events).toMatchObject([
    { kind: 'firing', finding: { code: 'tooFew', severity: 'error', paths: ['/'] } },
  ]);
});
