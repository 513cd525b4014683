import { expect, test } from 'vitest';
import { getJsonFieldText, parseJsonTree, selectJsonFields } from '#core/filter/json-path.ts';
import { parseAddress } from '#core/model/setting-address.ts';
import { runSlicedTaskWithoutPausing } from '#core/tasks/time-slicer.ts';
import { locateScalar } from '#core/values/fields/single-field.ts';

const JSON_TEXT = '{"ds": [{"id": 1, "url": "a"}, {"id": 2, "url": "b"}, {"id": 2, "kind": "x", "url": "c"}]}';
const PROPERTIES = 'ds[0].id=1\nds[0].url=a\nds[1].id=2\nds[1].url=b\nds[2].id=2\nds[2].kind=x\nds[2].url=c\n';

function read(text: string, address: string): string | null {
  const located = runSlicedTaskWithoutPausing(locateScalar(text, parseAddress(address)!));
  return 'scalar' in located ? located.scalar.value : null;
}

test.each([
  ['ds[id=1].url', ['a']],
  ['ds[id=2,kind=x].url', ['c']],
  ['ds[id=2].url', ['b', 'c']],
  ['ds[id=3].url', []],
])('%s selects %j, and is read only if it names one field', (address, urls) => {
  const selected = selectJsonFields(parseJsonTree(JSON_TEXT)!, parseAddress(address)!);
  expect(selected.map((node) => getJsonFieldText(JSON_TEXT, node))).toEqual(urls);

  const only = urls.length === 1 ? urls[0] : null;
  expect([read(JSON_TEXT, address), read(PROPERTIES, address)]).toEqual([only, only]);
});

test('reading stays exact, although a protection accepts other spellings', () => {
  expect(['db.jdbcUrl', 'db.jdbc-url'].map((address) => read('db.jdbcUrl=a\n', address))).toEqual(['a', null]);
});

test.each(['ds[?(@.id==1)]', 'ds[id==1]', 'ds[id="a"]', 'ds[id=]', 'ds[0:1]'])('%s is no address', (text) => {
  expect(parseAddress(text)).toBeNull();
});
