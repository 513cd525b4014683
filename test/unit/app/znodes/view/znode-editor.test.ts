/** Tests the pure logic of the znode editor: escapes in properties, readable names, menus and the inspector. */

import { describe, expect, test } from 'vitest';
import { ref } from 'vue';
import { layOutNodeMenu } from '#app/explorer/view/node-menu-layout.ts';
import { buildStatRows, formatStatRows } from '#app/explorer/view/stat-rows.ts';
import { useTextLayout } from '#app/explorer/view/use-text-layout.ts';
import { decodePropertiesEscapes, encodePropertiesEdit } from '#core/values/properties-escapes.ts';
import { loadInspectorPreferences } from '#app/explorer/view/stores/inspector-preferences.ts';
import { createNodeReadResult } from '../../shared/view/fake-api.ts';

describe('escapes in properties', () => {
  const STORED = 'a=1\r\ntitle=\\u8BA2\\u5355\r\nmixed=\\u8ba2订\r\nface=\\ud83d\\ude00\r\nz=1';
  const edit = (change: (shown: string) => string): string =>
    encodePropertiesEdit(STORED, change(decodePropertiesEscapes(STORED)));

  test('visible characters are decoded', () => {
    expect(decodePropertiesEscapes(STORED)).toBe('a=1\r\ntitle=订单\r\nmixed=订订\r\nface=😀\r\nz=1');
  });

  test.each(['\\\\u8ba2', '\\u003d\\u000a', '\\u202e\\u00a0\\u200b', '\\ud83d', '\\u8ba'])(
    '%s stays as it is',
    (text) => {
      expect([decodePropertiesEscapes(text), encodePropertiesEdit(text, `${text}!`)]).toEqual([text, `${text}!`]);
    },
  );

  test('unedited text keeps its spelling, also between two edits', () => {
    expect(edit((shown) => shown)).toBe(STORED);
    expect(edit((shown) => shown.replaceAll('=1', '=2'))).toBe(STORED.replaceAll('=1', '=2'));
    expect(edit((shown) => shown.replace('mixed', 'other'))).toBe(STORED.replace('mixed', 'other'));
  });

  test('typed characters are escaped in the letter case of the existing escapes', () => {
    expect(edit((shown) => `${shown}é🎉`)).toBe(`${STORED}\\u00E9\\uD83C\\uDF89`);
    expect(encodePropertiesEdit('a=\\u8ba2', 'a=订é')).toBe('a=\\u8ba2\\u00e9');
  });

  test('a typed backslash does not turn the following escape into text', () => {
    expect(encodePropertiesEdit('a=\\u8ba2', 'a=\\订')).toBe('a=\\订');
    expect(encodePropertiesEdit('a=\\u8ba2', 'a=\\\\订')).toBe('a=\\\\\\u8ba2');
  });

  test('the editor opens decoded, and undoing all edits restores the stored text', () => {
    const text = ref(STORED);
    const layout = useTextLayout(
      text,
      () => 'properties',
      (next) => (text.value = next),
    );
    const shown = layout.formatted.value ?? '';
    expect([shown, text.value]).toEqual([decodePropertiesEscapes(STORED), STORED]);
    layout.onFormattedEdit('a=1');
    expect([text.value, layout.canEditFormatted.value]).toEqual(['a=1', true]);
    layout.onFormattedEdit(shown);
    expect(text.value).toBe(STORED);
  });
});

test('each znode command has one place in the menu, and unknown commands go into View', () => {
  const ids = ['deleteNode', 'createChild', 'copyPath', 'added'];
  expect(layOutNodeMenu(ids)).toEqual({
    main: [['createChild'], ['copyPath'], ['deleteNode']],
    more: [['added']],
  });
});

test('the inspector lists every Stat field, even with a time that Date cannot represent', () => {
  const stat = { ...createNodeReadResult('x', 3).stat, mzxid: 0x3_0000_000an, mtime: 2n ** 62n };
  const rows = buildStatRows(stat, true);
  expect(rows.map(({ field }) => field).sort()).toEqual(Object.keys(stat).sort());
  expect(rows[1]).toMatchObject({ text: '0x30000000a', epoch: 3, counter: 10 });
  expect(formatStatRows(rows)).toContain('mtime = 4611686018427387904\ndataVersion = 3');
});

test.each([
  ['{"version":1,"widthPx":400,"tabs":["acl"]}', { widthPx: 400, tabs: ['acl'] }],
  ['{"version":1,"widthPx":9000,"tabs":[7]}', { widthPx: 560, tabs: [] }],
  ['{"version":2,"widthPx":400}', { widthPx: 264, tabs: ['data', 'children'] }],
  ['{"version":1,"widthPx":400,"tabs":[],"wrapsLines":false}', { widthPx: 400, tabs: [], wrapsLines: false }],
  ['null', { widthPx: 264, tabs: ['data', 'children'] }],
])('the stored inspector preferences %s are validated', (stored, expected) => {
  expect(loadInspectorPreferences({ getItem: () => stored })).toEqual({ wrapsLines: true, ...expected });
});
