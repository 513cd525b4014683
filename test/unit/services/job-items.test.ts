/** The report of a job at its limit. */

import { expect, test } from 'vitest';
import type { TransferItem } from '../../../src/app/contract/jobs.ts';
import { ITEMS_MAX, JobItems } from '../../../src/app/service/jobs/job-items.ts';

test('says when nodes are not listed, also to who asks for failures alone', () => {
  const created = { path: 'a', action: 'create' } as TransferItem;
  const items = new JobItems();
  items.add(Array.from({ length: ITEMS_MAX }, () => created));
  expect(items.page(['fail'], 0, 10)).toStrictEqual({ items: [], total: 0 });
  items.add([{ ...created, action: 'fail' }]);
  expect(items.page(['fail'], 0, 10)).toStrictEqual({ items: [], total: 0, cutAt: ITEMS_MAX });
  items.clear();
  expect(items.page(null, 0, 10)).toStrictEqual({ items: [], total: 0 });
});
