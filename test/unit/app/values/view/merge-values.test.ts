import { gunzipSync, gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { MAX_MERGE_LINES, mergeText } from '#app/values/core/merge-text.ts';
import { mergeValues } from '#app/values/view/merge-values.ts';

test.each([
  ['distant lines', 'A\nb\nc', 'a\nb\nC', 'A\nb\nC'],
  ['adjacent lines', 'A\nb\nc', 'a\nB\nc', 'A\nB\nc'],
  ['an insertion and a deletion', 'new\na\nb\nc', 'a\nb', 'new\na\nb'],
  ['the same change', 'A\nb\nC', 'A\nb\nc', 'A\nb\nC'],
  ['the same line', 'a\nmine\nc', 'a\ntheirs\nc', null],
  ['a change and a deletion of one line', 'a\nB\nc', 'a\nc', null],
  ['two insertions in one place', 'a\nb\nc\nd', 'a\nb\nc\ne', null],
])('a merge of %s keeps both changes or is refused', (_case, mine, theirs, merged) => {
  expect(mergeText('a\nb\nc', mine, theirs)).toBe(merged);
});

test('repetitive text is merged up to the limit', () => {
  const body = '\n{\n}'.repeat(MAX_MERGE_LINES / 2 - 1);
  expect(mergeText(`a${body}\nz`, `A${body}\nz`, `a${body}\nZ`)).toBe(`A${body}\nZ`);
  expect(mergeText(`a${body}\nz`, `A${body}\nz`, `a${body}\nz\n`)).toBeNull();
});

test('a merge keeps the compression and the line endings, and refuses another encoding, null and binary data', () => {
  const base = gzipSync('a=1\r\nb=1\r\n');
  const mine = gzipSync('a=2\r\nb=1\r\n');
  expect(String(gunzipSync(mergeValues([base, mine, gzipSync('a=1\r\nb=2\r\n')])!.data))).toBe('a=2\r\nb=2\r\n');
  expect(mergeValues([base, mine, Buffer.from('a=1\r\nb=2\r\n')])).toBeNull();
  expect(mergeValues([base, mine, null])).toBeNull();
  expect(mergeValues([Uint8Array.of(0, 10, 0), Uint8Array.of(1, 10, 0), Uint8Array.of(0, 10, 1)])).toBeNull();
});

const JSON_BASE = '{"id":9007199254740993,"isr":[1,2,3],"db":{"a":"\\u8ba2","b":1.0},"rules":[{"x":1},{"y":2}]}';
type Replacement = [string, string];

test.each<[string, Replacement, Replacement, boolean]>([
  ['different fields', ['993', '995'], ['1.0', '2.0'], true],
  ['a changed field and one added after it', ['1.0', '2.0'], ['},"rules', ',"c":[]},"rules'], true],
  ['a deleted field and an added one', [',"b":1.0', ''], ['{"id', '{"new":{},"id'], true],
  ['different objects of a list', ['"x":1', '"x":5'], ['"y":2', '"y":6'], true],
  ['a field and the final newline', ['993', '995'], [']}', ']}\n'], true],
  ['the same field', ['1.0', '2'], ['1.0', '3'], false],
  ['one list of scalars', ['[1,', '[4,'], [',3]', ',4]'], false],
  ['a changed and a deleted field', ['1.0', '2'], [',"b":1.0', ''], false],
  ['one name, added in two places', ['{"id', '{"n":1,"id'], [']}', '],"n":2}'], false],
  ['one name in two spellings', ['{"id', '{"\\u006e":1,"id'], [']}', '],"n":2}'], false],
  ['a duplicate name', ['{"id', '{"id":1,"id'], ['1.0', '2'], false],
  ['irregular spacing', ['993', '995 '], ['1.0', '2'], false],
])('one-line JSON with edits of %s is merged exactly or not at all', (_case, first, second, merges) => {
  const edit = (...edits: Replacement[]) => Buffer.from(edits.reduce((text, each) => text.replace(...each), JSON_BASE));
  for (const [mine, theirs] of [
    [first, second],
    [second, first],
  ] as const) {
    const merged = mergeValues([edit(), edit(mine), edit(theirs)]);
    expect(merged && String(Buffer.from(merged.data))).toBe(merges ? String(edit(first, second)) : null);
  }
});
