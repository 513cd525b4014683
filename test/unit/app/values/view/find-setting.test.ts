import { expect, test } from 'vitest';
import { findSettingLine } from '#app/values/view/editor/find-setting.ts';

test.each([
  ['properties', 'db.url.old=a\ndb.user=b\ndb.url=c', 'db.url', 'c', 3],
  ['nested keys', 'cache:\n  url: a\ndb:\n  user: b\n  url: a', 'db.url', 'a', 5],
  ['a named item', 'routes:\n- id: one\n  uri: x\n- id: two\n  uri: x', 'routes[id=two].uri', 'x', 5],
  ['a value that is spelled otherwise', '{\n  "a": 1,\n  "b": 2\n}', 'b', '2.0', 3],
  ['a key that is not found', 'a: 1', 'b', '2', 1],
])('finds the line of a setting: %s', (_, text, key, value, line) => {
  expect(findSettingLine(text, key, value)).toBe(line);
});
