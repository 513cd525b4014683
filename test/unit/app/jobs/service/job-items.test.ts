/** Tests a job's list of per-znode results when the list reaches its size limit. */

import { expect, test } from 'vitest';
import type { TransferZnodeResult } from '#app/jobs/contract/jobs.ts';
import { MAX_JOB_ITEMS, TransferJobItemList } from '#app/jobs/service/job-items.ts';

test('a page reports that the list was truncated, even when it is filtered to failures', () => {
  const created = { path: 'a', action: 'create' } as TransferZnodeResult;
  const items = new TransferJobItemList();
  items.add(Array.from({ length: MAX_JOB_ITEMS }, () => created));
  expect(items.page(['fail'], 0, 10)).toStrictEqual({ items: [], total: 0 });
  items.add([{ ...created, action: 'fail' }]);
  expect(items.page(['fail'], 0, 10)).toStrictEqual({ items: [], total: 0, cutAt: MAX_JOB_ITEMS });
  items.clear();
  expect(items.page(null, 0, 10)).toStrictEqual({ items: [], total: 0 });
});

test('a difference is listed after any number of znodes without one', () => {
  const same = { path: 'a', action: 'same' } as TransferZnodeResult;
  const items = new TransferJobItemList();
  items.add([same]);
  expect(items.page(null, 0, 10).total).toBe(0);
  items.add(Array.from({ length: MAX_JOB_ITEMS }, () => ({ ...same, warnings: ['aclNotCompared'] })));
  items.add([{ ...same, action: 'change' }]);
  expect(items.page(['change'], 0, 10).total).toBe(1);
});
