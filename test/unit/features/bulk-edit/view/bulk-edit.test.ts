import { describe, expect, test } from 'vitest';
import { randomIntBelow, createSeededRandom } from '#core/base/random.ts';
import { parseFilter } from '#core/filter/parse-filter.ts';
import type { Stat } from '#core/model/stat.ts';
import { fuzzyMatchPaths } from '#app/tree/view/path-field/fuzzy-paths.ts';
import { runSlicedTaskWithoutPausing } from '#core/tasks/time-slicer.ts';
import { isPreviewOfChangedZnode, previewValueEdit } from '#features/bulk-edit/view/preview-rows.ts';
import { createSetFieldEdit } from '#features/bulk-edit/view/set-field-edit.ts';
import { toBulkEditSelection, formatSearchHitsAsCsv } from '#features/search/view/hit-rows.ts';
import { layOutTreemap } from '#features/search/view/space/treemap-layout.ts';
import { formatSnippetForDisplay } from '#app/shared/view/components/patterns/highlighted-snippet.ts';
import { createTextReplaceEdit, createRegexReplaceEdit, type ValueEditFn } from '#app/values/view/value-edits.ts';

/** Returns the edited value, or the reason why the value is skipped. */
function applyEdit(value: string | Uint8Array, edit: ValueEditFn | null): string | null {
  const preview = runSlicedTaskWithoutPausing(
    previewValueEdit(
      { kind: 'value', path: '/a', stat: {} as Stat, data: new Uint8Array(Buffer.from(value)) },
      edit,
      1_000,
    ),
  );
  return isPreviewOfChangedZnode(preview) ? Buffer.from(preview.data).toString() : preview.stays;
}

describe('a bulk edit', () => {
  test.each([
    ['\ufeffa.b\r\naxb a.b\n', createTextReplaceEdit('a.b', '$&'), '\ufeff$&\r\naxb $&\n'],
    ['db-1 db-22', createRegexReplaceEdit('db-(\\d+)', '$1$$$2'), '1$$2 22$$2'],
    ['host=a\r\nport=1\r\n', createRegexReplaceEdit('host=.*', 'host=b'), 'host=b\r\nport=1\r\n'],
    ['a=1\r\nb=2\nc=3\r\n', createRegexReplaceEdit('(?m)=(.*)$', '=[$1]'), 'a=[1]\r\nb=[2]\nc=[3]\r\n'],
    ['a\r\nb\r\n', createRegexReplaceEdit('(a\\nb)(x)?', '<$1$2>'), '<a\r\nb>\r\n'],
    ['a\r\nb\r\n', createRegexReplaceEdit('\\r', ''), 'a\nb\n'],
    ['old', createRegexReplaceEdit('.*', 'new'), 'new'],
    [
      '# host=a\r\nhost : a\r\nhosts=a\r\n',
      createSetFieldEdit('host', 'b', false),
      '# host=a\r\nhost : b\r\nhosts=a\r\n',
    ],
    [
      'x=1,\\\n  host=2\nhost=a,\\\n b\ny=1',
      createSetFieldEdit('host', 'C:\\d', false),
      'x=1,\\\n  host=2\nhost=C:\\\\d\ny=1',
    ],
    ['host: a  # main', createSetFieldEdit('host', 'b', false), 'host: b  # main'],
    ['.level=INFO\na=1', createSetFieldEdit('.level', 'FINE', true), '.level=FINE\na=1'],
    ['*.period=10\nnn.period=5', createSetFieldEdit('*.period', '20', false), '*.period=20\nnn.period=5'],
    ['dn.period=10\nnn.period=5', createSetFieldEdit('*.period', '20', false), 'dn.period=20\nnn.period=20'],
    ['allowedHostnameList=', createSetFieldEdit('allowedHostnameList', 'a', false), 'allowedHostnameList=a'],
    ['a=1\nhost', createSetFieldEdit('host', 'b', false), 'a=1\nhost=b'],
    ['', createSetFieldEdit('db.host', 'Café', true), 'db.host=Caf\\u00e9\n'],
    ['h=a\nh=b\n#---\nh=c', createSetFieldEdit('h', 'x', true), 'h=x\nh=x\n#---\nh=x'],
    ['db:\n  host: db-7\n', createSetFieldEdit('db.host', 'db-9', true), 'db:\n  host: db-9\n'],
    ['db:\n  pool: 5\nz: 1', createSetFieldEdit('db.host', 'db-9', true), 'db:\n  pool: 5\n  host: db-9\nz: 1'],
    ['a:\n    b: 1', createSetFieldEdit('db.host', 'NO', true), 'a:\n    b: 1\ndb:\n    host: "NO"'],
    ['db.pool: 5\n', createSetFieldEdit('db.host', 'x', true), 'db.pool: 5\ndb.host: x\n'],
    ['zip: 10115', createSetFieldEdit('zip', '"012345"', false), 'zip: "012345"'],
    ['s:\n- p: 1\n- q: 1\n', createSetFieldEdit('s[*].p', '2', true), 's:\n- p: 2\n- q: 1\n  p: 2\n'],
    ['{"a":[1],"b":{"a":"x"}}', createSetFieldEdit('$..a', '[2, 3]', false), '{"a":[2, 3],"b":{"a":"[2, 3]"}}'],
    ['a = 1\r\n', createSetFieldEdit('b', '2', true), 'a = 1\r\nb = 2\r\n'],
    [
      '{ "id": 9007199254740993,"port":1, "s":{"port":"1"}}',
      createSetFieldEdit('$..port', '2', false),
      '{ "id": 9007199254740993,"port":2, "s":{"port":"2"}}',
    ],
    ['{"a":{"a":1}}', createSetFieldEdit('$..a', 'x"y', false), '{"a":"x\\"y"}'],
    ['{\n\t"a": 1\n}', createSetFieldEdit('b', 'true', true), '{\n\t"a": 1,\n\t"b": true\n}'],
    ['{"db":{}}', createSetFieldEdit('db.host', 'x', true), '{"db":{"host":"x"}}'],
  ])('changes only the intended part of %j', (value, edit, expected) => expect(applyEdit(value, edit)).toBe(expected));

  test.each([
    ['binary', new Uint8Array([97, 255]), createTextReplaceEdit('a', 'b')],
    ['binary', '\n\u0001a', createTextReplaceEdit('a', 'bb')],
    ['same', 'a', createTextReplaceEdit('a', 'a')],
    ['notThere', 'a=1', createSetFieldEdit('b', '2', false)],
    ['same', 'a: 1', createSetFieldEdit('a', '1', false)],
    ['notScalar', 'a: [1]', createSetFieldEdit('a', '1', true)],
    ['notSettable', 'a: 1', createSetFieldEdit('a.b', '1', true)],
    ['misread', 'a: 1', createSetFieldEdit('a', '012', false)],
    ['shared', 'a: &x {b: 1}\nc: *x', createSetFieldEdit('a.n', '1', true)],
    ['severalPairs', 'a=1 b=2', createSetFieldEdit('a', '2', false)],
    ['unparsable', '2jmj7l5rSw0yVb/vlWAYkK/YBwk=', createSetFieldEdit('b', '2', true)],
    ['unparsable', 'some words', createSetFieldEdit('b', '2', true)],
    ['unparsable', '{"a":', createSetFieldEdit('a', '1', true)],
    ['tooLarge', 'a', createTextReplaceEdit('a', '汉'.repeat(400))],
  ])('skips a value with the reason %s', (reason, value, edit) => expect(applyEdit(value, edit)).toBe(reason));
});

test('the excerpt of a znode that is a secret as a whole is one mask', () => {
  const excerpt = { before: 'hu', match: 'nt', after: 'er2' };
  expect(formatSnippetForDisplay(excerpt, true)).toEqual({ before: '', match: '••••••', after: '' });
});

test('a replacement matches case-insensitively if the search did', () => {
  const { sought } = toBulkEditSelection(parseFilter('value db.a').filter, [
    { path: '/a', stat: null, excerpt: { before: '', match: 'DB.A', after: '' } },
  ]);
  expect(applyEdit('DB.A db.a dbxa', createRegexReplaceEdit(sought!.text, 'n'))).toBe('n n dbxa');
});

test('a CSV export escapes text that a spreadsheet would treat as a formula', () => {
  expect(formatSearchHitsAsCsv([{ path: '/a,"b', stat: null, excerpt: null }], () => '=1+1').split('\r\n')[1]).toBe(
    '"/a,""b",,,,,,"\'=1+1"',
  );
});

test('fuzzy matching ranks names above paths, and consecutive letters above scattered ones', () => {
  expect(fuzzyMatchPaths(['/p/o/o/l', '/pool/x', '/a/spool', '/b/Pool', '/b/Pool', '/loop'], 'pool', 9)).toEqual([
    '/b/Pool',
    '/a/spool',
    '/pool/x',
    '/p/o/o/l',
  ]);
});

test('fuzzy matching finds a parameter of a URL as it is typed, but not its scattered letters', () => {
  const provider = `/dubbo/${encodeURIComponent('dubbo://10.0.0.7:20880/Orders?cache=lru&host=a&interface=Orders&side=provider')}`;
  expect(fuzzyMatchPaths([provider], 'chinese', 9)).toEqual([]);
  for (const query of ['cache=lru', 'dub7']) expect(fuzzyMatchPaths([provider], query, 9)).toEqual([provider]);
});

test('treemap tiles have areas proportional to their sizes, stay in bounds and do not overlap', () => {
  const random = createSeededRandom(3);
  for (let round = 0; round < 100; round++) {
    const sizes = Array.from(
      { length: 1 + randomIntBelow(random, 20) },
      () => 1 + randomIntBelow(random, 100) ** 2,
    ).sort((a, b) => b - a);
    const boxes = layOutTreemap(sizes, { x: 0, y: 0, width: 800, height: 250 });
    boxes.forEach(({ x, y, width, height }, index) => {
      expect((width * height) / 200_000).toBeCloseTo(sizes[index]! / sizes.reduce((a, b) => a + b), 6);
      expect(Math.max(x + width - 800, y + height - 250)).toBeLessThan(1e-6);
      expect(boxes.slice(index + 1).every((next) => next.x > x + width - 1e-6 || next.y > y + height - 1e-6)).toBe(
        true,
      );
    });
  }
});

describe('Set field after a search', () => {
  const PROFILES = 'h=db-7\np=1\n#---\nh=prod-db-1\np=2';
  const SERVERS = '{"s":[{"h":"a"},{"h":"b"},{"h":"c"}]}';

  test.each([
    ['field $.h = db-7', PROFILES, 'h', 'h=x\np=1\n#---\nh=prod-db-1\np=2'],
    ['field $.h = db-7', PROFILES, 'p', 'h=db-7\np=x\n#---\nh=prod-db-1\np=2'],
    ['field $.h = prod-db-1', PROFILES, 'new', `${PROFILES}\nnew=x`],
    ['field $.h', PROFILES, 'h', 'h=x\np=1\n#---\nh=x\np=2'],
    ['field $.h = other or name a', PROFILES, 'h', 'notMatched'],
    ['not field $.t', 'h=a\n', 't', 'h=a\nt=x\n'],
    ['field $.s[*].h = b', SERVERS, 's[*].h', '{"s":[{"h":"a"},{"h":"x"},{"h":"c"}]}'],
    ['field $.s[*].h = b', SERVERS, 's[0].h', 'notMatched'],
    ['value $.s[*].h = a or value $.s[*].h = c', SERVERS, 's[*].h', '{"s":[{"h":"x"},{"h":"b"},{"h":"x"}]}'],
    ['field $.h = db-7 and field $.p = 1', PROFILES, 'h', 'h=x\np=1\n#---\nh=prod-db-1\np=2'],
  ])('%s in %j sets only the matches of %s', (search, value, path, expected) => {
    const { fieldFilter } = toBulkEditSelection(parseFilter(search).filter, []);
    expect(applyEdit(value, createSetFieldEdit(path, 'x', true, fieldFilter))).toBe(expected);
  });
});
