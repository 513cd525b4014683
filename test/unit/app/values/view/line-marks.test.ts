/** Tests which lines of an unread change are marked, and what the marks say that they were. */

import { gzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { MAX_LINE_MARKS, MAX_OLD_TEXT_LENGTH } from '#app/values/view/line-marks/find-line-marks.ts';
import { markValue, type MarkRequest } from '#app/values/view/line-marks/mark-value.ts';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { formatJson } from '#core/values/json-text.ts';
import { SECRET_MASK } from '#core/values/secrets.ts';

function mark(before: string, after: string, options: Partial<MarkRequest> = {}) {
  const values = [encodeUtf8(before), encodeUtf8(after)] as const;
  return markValue({ path: '/a', values, layers: [], layout: 'stored', isSecret: false, shownText: after, ...options });
}

describe('settings', () => {
  test.each([
    ['YAML', 'pool:\n  min: 1\n  max: 20\n', 2],
    ['properties', 'pool.min=1\npool.max=20\n', 1],
    ['properties with CRLF', 'pool.min=1\r\npool.max=20\r\n', 1],
    ['JSON', '{\n  "pool": {\n    "max": 20\n  }\n}', 2],
  ])('a changed setting in %s has its old value', (_name, text, line) => {
    expect(mark(text, text.replace('20', '80'))).toEqual({
      changes: { unit: 'settings', count: 1 },
      marks: [{ line, kind: 'changed', key: 'pool.max', was: '20' }],
    });
  });

  test('added and removed settings are not taken for one another, and a comment is marked but not counted', () => {
    const { changes, marks } = mark('# old\na=1\nb=2\nc=3\n', '# new\na=1\nd=4\nc=3\n');
    expect([changes, marks.length]).toEqual([{ unit: 'settings', count: 2 }, 3]);
    expect(marks).toEqual(
      expect.arrayContaining([
        { line: 0, kind: 'changed', was: '# old' },
        { line: 2, kind: 'added', key: 'd' },
        { line: 2, kind: 'removed', key: 'b', was: '2' },
      ]),
    );
  });

  test('the comma before a new last key of JSON gets no mark', () => {
    const { marks } = mark('{\n  "a": 1\n}', '{\n  "a": 1,\n  "b": 2\n}');
    expect(marks).toEqual([{ line: 2, kind: 'added', key: 'b' }]);
  });

  test('in a text of several lines, only the changed line is marked', () => {
    const text = 'name: a\nscript: |\n  one\n  two\n  three\n';
    expect(mark(text, text.replace('two', '2'))).toEqual({
      changes: { unit: 'settings', count: 1 },
      marks: [{ line: 3, kind: 'changed', was: 'two' }],
    });
  });

  test('minified JSON is marked in the layout that the editor shows', () => {
    const before = '{"a":1,"b":2}';
    const after = '{"a":3,"b":4}';
    const listLines = (options: Partial<MarkRequest>) => mark(before, after, options).marks.map(({ line }) => line);
    expect(listLines({})).toEqual([0, 0]);
    expect(listLines({ layout: 'json', shownText: formatJson(after) })).toEqual([1, 2]);
  });

  test('compressed values are compared by their content', () => {
    const values = [gzipSync('a=1\nb=2\n'), gzipSync('a=1\nb=3\n')] as const;
    const { marks } = mark('', 'a=1\nb=3\n', { values, layers: ['gzip'] });
    expect(marks).toEqual([{ line: 1, kind: 'changed', key: 'b', was: '2' }]);
  });
});

describe('other values', () => {
  test('plain text is compared by line', () => {
    expect(mark('one\ntwo\nthree\nfour\nfive', 'one\n2\nthree\nfive\nsix')).toEqual({
      changes: { unit: 'lines', count: 3 },
      marks: [
        { line: 1, kind: 'changed', was: 'two' },
        { line: 3, kind: 'removed', was: 'four' },
        { line: 4, kind: 'added' },
      ],
    });
  });

  test('an emptied value has one mark, and a binary value has none', () => {
    expect(mark('one\ntwo', '').marks).toEqual([{ line: 0, kind: 'removed', was: 'one\ntwo' }]);
    const values = [Uint8Array.of(0xff, 0, 0xfe), Uint8Array.of(0xff, 1, 0xfe)] as const;
    expect(mark('', '', { values })).toEqual({ changes: null, marks: [] });
  });

  test('the old text of a long line is the part that has changed', () => {
    const line = `${'word '.repeat(100)}before ${'word '.repeat(100)}`;
    const was = mark(line, line.replace('before', 'after')).marks[0]?.was;
    expect(was).toContain('before');
    expect(was?.length).toBeLessThanOrEqual(MAX_OLD_TEXT_LENGTH);
  });

  test('the marks of many settings are bounded, and a text that differs too much to compare has none', () => {
    const build = (toLine: (at: number) => string) => Array.from({ length: 3_000 }, (_, at) => toLine(at)).join('\n');
    const { changes, marks } = mark(
      build((at) => `key${at}=1`),
      build((at) => `key${at}=2`),
    );
    expect([changes?.count, marks.length]).toEqual([3_000, MAX_LINE_MARKS]);

    const halfChanged = build((at) => (at % 2 === 0 ? `line ${at}` : `other ${at}`));
    expect(
      mark(
        build((at) => `line ${at}`),
        halfChanged,
      ),
    ).toEqual({ changes: null, marks: [] });
  });
});

describe('secrets', () => {
  test.each([
    ['a setting', 'user=app\npassword=hunter2\n', 'user=app\npassword=swordfish\n'],
    ['a removed setting', 'user=app\nport=1\npassword=hunter2\n', 'user=app\nport=1\n'],
    ['a URL', 'a=1\nurl=postgres://app:hunter2@db/one\n', 'a=1\nurl=postgres://app:hunter2@db/two\n'],
    [
      'a block whose name is on another line',
      'a: 1\npassword: |\n  one1\n  hunter2\n',
      'a: 1\npassword: |\n  one1\n  x9\n',
    ],
    ['a value that has since got a secret name', 'a=1\nb=hunter2\n', 'a=1\npassword=hunter2\n'],
    [
      'XML',
      '<db>\n  <password>\n    hunter2\n  </password>\n</db>',
      '<db>\n  <password>\n    x9\n  </password>\n</db>',
    ],
  ])('the old secret in %s is masked', (_name, before, after) => {
    const result = JSON.stringify(mark(before, after));
    expect(result).not.toContain('hunter2');
    expect(result).toContain(SECRET_MASK);
  });

  test('a value that is a secret as a whole shows neither its keys nor its lines', () => {
    for (const text of ['hunter2', '{"alice":"hunter2"}', 'alice\nhunter2\n']) {
      const result = mark(text, text.replace('hunter2', 'x9'), { isSecret: true });
      expect(result.marks).toMatchObject([{ was: SECRET_MASK }]);
      expect(JSON.stringify(result)).not.toContain('alice');
    }
  });
});

describe('a draft', () => {
  const listMarks = (shownText: string | null) => mark('a=1\nb=2\nc=3\n', 'a=1\nb=5\nc=6\n', { shownText }).marks;

  test("the marks follow their lines, and the user's own lines have none", () => {
    expect(listMarks('new=0\na=7\nb=5\nc=9\n')).toEqual([{ line: 2, kind: 'changed', key: 'b', was: '2' }]);
  });

  test('a value that is not shown as text has no marks', () => {
    expect(listMarks(null)).toEqual([]);
  });
});
