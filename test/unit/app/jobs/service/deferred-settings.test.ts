import { expect, test } from 'vitest';
import { DeferredSettings, MAX_DEFERRED_BYTES, ZNODE_OVERHEAD_BYTES } from '#app/jobs/service/deferred-settings.ts';
import { runSlicedTaskWithoutPausing as run } from '#core/tasks/time-slicer.ts';
import type { NodeRecord } from '#core/transfer/record.ts';
import type { ComparedValues } from '#core/transfer/values/ports.ts';
import { createRowComparer } from '#core/transfer/values/value-comparers.ts';

function toValues(path: string, ...sides: (string | Uint8Array)[]): ComparedValues {
  const [a = null, b = null] = sides.map((data) => ({ path, data: Buffer.from(data) }) as unknown as NodeRecord);
  return { path, absolutePaths: [`/${path}`], a, b };
}

test('deferred settings are those of an immediate comparison, also when they are listed again', () => {
  const deferred = new DeferredSettings();
  const values = toValues('app', 'pool=1\npassword=a\n', 'pool=2\npassword=b\n');
  const expected = run(createRowComparer()(values));
  expect(expected.settings).toHaveLength(2);

  expect(run(deferred.defer(createRowComparer())(values))).toEqual({ isDeferred: true });
  expect(run(deferred.list(['other', 'app']))).toEqual([{}, expected]);
  expect(run(deferred.list(['app']))).toEqual([expected]);
});

test('a value whose masks depend on its siblings is listed immediately', () => {
  const compare = new DeferredSettings().defer(createRowComparer());
  expect(run(compare(toValues('env[0].value', '{"a":1}', '{"a":2}'))).settings).toHaveLength(1);
});

test('beyond the limit of bytes, values are listed immediately', () => {
  const compare = new DeferredSettings().defer(createRowComparer());
  const large = new Uint8Array(MAX_DEFERRED_BYTES - ZNODE_OVERHEAD_BYTES);
  expect(run(compare(toValues('large', large, '')))).toEqual({ isDeferred: true });
  expect(run(compare(toValues('app', '{"a":1}', '{"a":2}'))).settings).toHaveLength(1);
});

test('the limit also bounds the number of znodes with tiny values', () => {
  const compare = new DeferredSettings().defer(createRowComparer());
  const values = toValues('app', 'a=1\n', 'a=2\n');
  for (let n = 0; n < MAX_DEFERRED_BYTES / ZNODE_OVERHEAD_BYTES; n++) run(compare(values));
  expect(run(compare(values)).settings).toHaveLength(1);
});
