/**
 * Tests that changing one digit of a text value changes no other byte. The interop and e2e tests use the real editors.
 */

import { expect, test } from 'vitest';
import { decodeValueForTextEditing, removeEditorAddedLineEnding } from '#core/values/editable-text.ts';
import { reencodeValueLayers, encodeValueLayers, decodeValueLayers } from '#core/values/decode-value.ts';
import { decodeTextFile } from '#core/values/text-file.ts';
import { preserveLeadingByteOrderMark, restoreLineEndings } from '#app/values/view/editor/monaco-text.ts';
import { reencodeEditedValue } from '#app/values/view/layered-value.ts';
import { isEditableLineEnding, encodeUtf8Text, decodeUtf8Text } from '#app/values/view/utf8-text.ts';
import { createRandomTextValue } from '#test/support/text-values.ts';

const VALUES = Array.from({ length: 400 }, (_, seed) => createRandomTextValue(seed));
const toHex = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex');
const changeDigit = (text: string): string => text.replace('2181', '2182');

const EXTERNAL_EDITORS: Record<string, (text: string) => Buffer> = {
  'saves exactly': (text) => Buffer.from(text),
  'ends the last line': (text) => Buffer.from(text.endsWith('\n') ? text : `${text}\n`),
  'adds a byte order mark': (text) => Buffer.from(`\ufeff${text}`),
  'saves UTF-16': (text) => Buffer.from(`\ufeff${text}`, 'utf16le'),
};

test.each(Object.entries(EXTERNAL_EDITORS))(
  'edit keeps all other bytes with an editor that %s',
  { tags: 'slow' },
  (_name, save) => {
    for (const value of VALUES) {
      const { text, encode } = decodeValueForTextEditing(value.stored)!;
      const edit = (changed: string) => encode(removeEditorAddedLineEnding(text, decodeTextFile(save(changed), null)));
      expect(toHex(edit(text)), value.title).toBe(toHex(value.stored));
      expect(toHex(value.decompress(edit(changeDigit(text)))), value.title).toBe(toHex(value.expected));
    }
  },
);

/**
 * Simulates loading text into the Monaco editor, which drops one leading byte order mark and makes all line endings the
 * same.
 */
const loadIntoMonaco = (text: string): string =>
  preserveLeadingByteOrderMark(text)
    .replace(/^\ufeff/, '')
    .replace(/\r\n?|\n/g, text.includes('\r\n') ? '\r\n' : '\n');
const loadIntoTextarea = (text: string): string => restoreLineEndings(text.replace(/\r\n?/g, '\n'), text);

test.each([
  ['Monaco', loadIntoMonaco],
  ['the fallback textarea', loadIntoTextarea],
])('the app keeps all other bytes in %s, or does not edit the value as text', { tags: 'slow' }, (_name, load) => {
  for (const value of VALUES) {
    const opened = decodeValueLayers(value.stored);
    const { text, bom, lineEnding } = decodeUtf8Text(opened.bytes)!;
    expect(isEditableLineEnding(lineEnding), value.title).toBe(value.hasUniformLineEndings);
    if (!value.hasUniformLineEndings) continue;
    const { data } = reencodeEditedValue(opened, encodeUtf8Text(changeDigit(load(text)), bom));
    expect(toHex(value.decompress(data)), value.title).toBe(toHex(value.expected));
  }
});

test('a character with two GBK codes keeps each code when another occurrence is deleted or inserted', () => {
  const opened = decodeValueLayers(Buffer.from('80' + '61' + 'a2e3' + '62' + '80', 'hex'), { layers: ['gbk'] });
  const edit = (text: string): string => Buffer.from(reencodeValueLayers(opened, text)).toString('hex');
  expect(edit('a€b€')).toBe('61a2e36280');
  expect(edit('€a€b')).toBe('8061a2e362');
  expect(edit('€c€a€b€')).toMatch(/61a2e36280$/);
  expect(Buffer.from(encodeValueLayers(['gbk'], '订单')).toString('hex')).toBe('b6a9b5a5');
});
