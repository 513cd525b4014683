/**
 * Tests the console's warning about command lines that zkCli would parse differently. An interop test compares the
 * console with the real zkCli.
 */

import { expect, test } from 'vitest';
import { splitZkCliLine } from '#features/console/core/zkcli-tokenizer.ts';
import { findZkCliParsingDifferences } from '#features/console/service/zkcli-differences.ts';

const findKeys = (text: string, isScript: boolean): string[] =>
  findZkCliParsingDifferences(text, isScript).map(({ key, line }) => `${line} ${key}`);

test.each([
  [String.raw`create /r ^\d+\.\d+$`, ['0 zkcliValue']],
  ["ls /\ncreate /a it's\ncreate /b x\ncreate /c don't\nset /d a;", ['1 zkcliLines', '4 zkcliValue']],
  ["get /it's\ndelete /b\nget /don't", ['0 zkcliLines']],
  ['set /a C:\\\nset /b x', ['0 zkcliLines']],
  ['set /a {"port": 8080}', ['0 zkcliValue']],
  [String.raw`delete /a\u0020b`, ['0 zkcliArguments']],
  [String.raw`addauth digest ann:p\$w`, ['0 zkcliArguments']],
  ["create /a it's", ['0 zkcliArguments']],
  [String.raw`set /a x; set /b 1\.2`, ['0 zkcliValue']],
])('%j causes a warning', (text, expected) => {
  expect([findKeys(text, true), findKeys(text, false)]).toEqual([expected, expected]);
});

test.each([
  'create -s -e /a "two words" world:anyone:r',
  'set /a \'{"a": 1}\'',
  'set /a {"a":"b"}',
  'set /a x 3',
  'set /a x # why',
  String.raw`set /a C:\dir`,
  String.raw`find / ^a\.b`,
  "# it's a comment",
  'create -p /a {"a": 1}',
  'set relative a;',
])('%j causes no warning', (text) => {
  expect([findKeys(text, true), findKeys(text, false)]).toEqual([[], []]);
});

test.each(['set /a @file', 'set /a x; get /a', 'deleteall /a /b'])('%j causes a warning only in a script', (text) => {
  expect([findKeys(text, true).length, findKeys(text, false).length]).toEqual([1, 0]);
});

test('a long line is compared and split in linear time', { tags: 'slow' }, () => {
  expect(findKeys('set /a x; '.repeat(20_000), false)).toEqual([]);
  expect(splitZkCliLine(`${' '.repeat(200_000)}"`)).toHaveLength(1);
});
