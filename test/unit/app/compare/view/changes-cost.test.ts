/** When the changes of a subtree need the user's consent. */

import { expect, test, vi } from 'vitest';
import { listCosts } from '#app/compare/view/changes/changes-cost.ts';

const evidence = { file: 'a.jsonl', bytes: 100, transactions: 0 };

test.each([
  [999, 1_999_999, []],
  [999, 2_000_000, ['values']],
  [999, null, ['values']],
  [1_000, 0, ['stats', 'values']],
  [null, 0, ['stats', 'values']],
])('on production, %s znodes with %s bytes need consent to %j', async (nodes, bytes, costs) => {
  expect(await listCosts({ evidence, nodes }, true, async () => bytes)).toEqual(costs);
});

test.each([
  ['the live stats of a small subtree', { evidence: null, nodes: 999 }, true, []],
  ['the live stats of an unknown count', { evidence: null, nodes: null }, true, ['stats']],
  ['a large subtree', { evidence, nodes: 1_000 }, true, ['stats', 'values']],
  ['a deleted subtree', { evidence, nodes: 0 }, true, []],
  ['another environment', { evidence, nodes: 10_000 }, false, []],
  ['a large file', { evidence: { ...evidence, bytes: 20_000_001 }, nodes: 1 }, false, ['a.jsonl']],
])('no value is measured for %s', async (_name, size, isProduction, costs) => {
  const measure = vi.fn(async () => 0);
  expect(await listCosts(size, isProduction, measure)).toEqual(costs);
  expect(measure).not.toHaveBeenCalled();
});
