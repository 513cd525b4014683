import { describe, expect, test } from 'vitest';
import { below, seededRandom } from '../../../src/core/base/random.ts';
import { parseFilter } from '../../../src/core/filter/parse-filter.ts';
import type { Stat } from '../../../src/core/model/stat.ts';
import { fuzzyPaths } from '../../../src/app/view/base/fuzzy-paths.ts';
import { isChanging, valuePreview } from '../../../src/features/bulk-edit/view/preview-rows.ts';
import { foundBy, hitsAsCsv } from '../../../src/features/search/view/hit-rows.ts';
import { tiled } from '../../../src/features/search/view/space/tiles.ts';
import { toShow } from '../../../src/app/view/components/patterns/marked-text.ts';
import {
  replacing,
  replacingMatches,
  settingField,
  settingProperty,
  type ValueEdit,
} from '../../../src/app/view/editor/value/value-edits.ts';

/** The new value, or why it stays. */
function after(value: string | Uint8Array, edit: ValueEdit | null): string | null {
  const preview = valuePreview(
    { kind: 'value', path: '/a', stat: {} as Stat, data: new Uint8Array(Buffer.from(value)) },
    edit,
    1_000,
  );
  return isChanging(preview) ? Buffer.from(preview.data).toString() : preview.stays;
}

describe('an edit changes what it means and nothing else', () => {
  test.each([
    ['\ufeffa.b\r\naxb a.b\n', replacing('a.b', '$&'), '\ufeff$&\r\naxb $&\n'],
    ['db-1 db-22', replacingMatches('db-(\\d+)', '$1$$$2'), '1$$2 22$$2'],
    ['host=a\r\nport=1\r\n', replacingMatches('host=.*', 'host=b'), 'host=b\r\nport=1\r\n'],
    ['a=1\r\nb=2\nc=3\r\n', replacingMatches('(?m)=(.*)$', '=[$1]'), 'a=[1]\r\nb=[2]\nc=[3]\r\n'],
    ['a\r\nb\r\n', replacingMatches('(a\\nb)(x)?', '<$1$2>'), '<a\r\nb>\r\n'],
    ['a\r\nb\r\n', replacingMatches('\\r', ''), 'a\nb\n'],
    ['old', replacingMatches('.*', 'new'), 'new'],
    ['# host=a\r\nhost : a\r\nhosts=a\r\n', settingProperty('host', 'b', false), '# host=a\r\nhost : b\r\nhosts=a\r\n'],
    [
      'x=1,\\\n  host=2\nhost=a,\\\n b\ny=1',
      settingProperty('host', 'C:\\d', false),
      'x=1,\\\n  host=2\nhost=C:\\\\d\ny=1',
    ],
    ['host: a  # main', settingProperty('host', 'b', false), 'host: b  # main'],
    ['host', settingProperty('host', 'b', false), 'host=b'],
    ['a = 1\r\n', settingProperty('b', '2', true), 'a = 1\r\nb = 2\r\n'],
    [
      '{ "id": 9007199254740993,"port":1, "s":{"port":"1"}}',
      settingField('$..port', '2', false),
      '{ "id": 9007199254740993,"port":2, "s":{"port":"2"}}',
    ],
    ['{"a":{"a":1}}', settingField('$..a', 'x"y', false), '{"a":"x\\"y"}'],
    ['{\n\t"a": 1\n}', settingField('b', 'true', true), '{\n\t"a": 1,\n\t"b": true\n}'],
    ['{"db":{}}', settingField('db.host', 'x', true), '{"db":{"host":"x"}}'],
  ])('%j', (value, edit, wanted) => expect(after(value, edit)).toBe(wanted));

  test.each([
    ['binary', new Uint8Array([97, 255]), replacing('a', 'b')],
    ['binary', '\n\u0001a', replacing('a', 'bb')],
    ['same', 'a', replacing('a', 'a')],
    ['notThere', 'a=1', settingProperty('b', '2', false)],
    ['notProperties', '{"b": 1}', settingProperty('b', '2', true)],
    ['notProperties', 'some words', settingProperty('b', '2', true)],
    ['notJson', '{"a":', settingField('a', '1', true)],
    ['tooLarge', 'a', replacing('a', '汉'.repeat(400))],
  ])('a value stays: %s', (why, value, edit) => expect(after(value, edit)).toBe(why));
});

test('secrets are dotted out, also where they are what was found', () => {
  const shown = (path: string, before: string, match: string, rest: string): string =>
    Object.values(toShow(path, { before, match, after: rest }, false)).join('|');
  expect(shown('/a', 'host=', 'db-7', ' password=hunter2')).toBe('host=|db-7| password=••••••');
  expect(shown('/a', 'password=hu', 'nt', 'er2')).toBe('||password=••••••');
  expect(shown('/db/password', 'hu', 'nt', 'er2')).toBe('|••••••|');
});

test('a replacement meets what the search met in other capitals', () => {
  const { sought } = foundBy(parseFilter('value db.a').filter, [
    { path: '/a', stat: null, excerpt: { before: '', match: 'DB.A', after: '' } },
  ]);
  expect(after('DB.A db.a dbxa', replacingMatches(sought!.text, 'n'))).toBe('n n dbxa');
});

test('in a table for spreadsheets text stays text', () => {
  expect(hitsAsCsv([{ path: '/a,"b', stat: null, excerpt: null }], () => '=1+1').split('\r\n')[1]).toBe(
    '"/a,""b",,,,,,"\'=1+1"',
  );
});

test('a name goes before a path, and letters in a row before scattered ones', () => {
  expect(fuzzyPaths(['/p/o/o/l', '/pool/x', '/a/spool', '/b/Pool', '/b/Pool', '/loop'], 'pool', 9)).toEqual([
    '/b/Pool',
    '/a/spool',
    '/pool/x',
    '/p/o/o/l',
  ]);
});

test('tiles have the areas of their sizes, within the whole, and none covers another', () => {
  const random = seededRandom(3);
  for (let round = 0; round < 100; round++) {
    const sizes = Array.from({ length: 1 + below(random, 20) }, () => 1 + below(random, 100) ** 2).sort(
      (a, b) => b - a,
    );
    const boxes = tiled(sizes, { x: 0, y: 0, width: 800, height: 250 });
    boxes.forEach(({ x, y, width, height }, at) => {
      expect((width * height) / 200_000).toBeCloseTo(sizes[at]! / sizes.reduce((a, b) => a + b), 6);
      expect(Math.max(x + width - 800, y + height - 250)).toBeLessThan(1e-6);
      expect(boxes.slice(at + 1).every((next) => next.x > x + width - 1e-6 || next.y > y + height - 1e-6)).toBe(true);
    });
  }
});
