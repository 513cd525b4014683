/** Tests that a value can be formatted for reading and editing, and is saved in its original layout. */

import { expect, test } from 'vitest';
import { ref } from 'vue';
import { useTextLayout } from '#app/explorer/view/use-text-layout.ts';

const COMPACT = '{"host":"a, b: c","id":12345678901234567890,"ports":[1,2]}';

function openText(stored: string) {
  const text = ref(stored);
  return {
    text,
    ...useTextLayout(
      text,
      () => 'json',
      (next) => (text.value = next),
    ),
  };
}

test.each([COMPACT, `${COMPACT}\r\n`, '{"host": "a,b:c", "id": 12345678901234567890, "ports": [1, 2]}'])(
  'an edit of the formatted text changes nothing else in %j',
  (stored) => {
    const { text, formatted, onFormattedEdit } = openText(stored);
    const shown = formatted.value ?? '';
    expect(shown).toContain('\n  "id": 12345678901234567890,\n');
    expect(text.value).toBe(stored);
    // While the user types, the text is temporarily invalid JSON.
    onFormattedEdit(`${shown},`);
    expect([text.value, formatted.value]).toEqual([`${shown},`, `${shown},`]);
    onFormattedEdit(shown.replace('"id"', '  "key"'));
    expect(text.value).toBe(stored.replace('"id"', '"key"'));
    expect(formatted.value).toContain('    "key"');
    text.value = stored;
    expect(formatted.value).toBe(shown);
  },
);

test('a layout that cannot be reproduced opens as stored, and its formatted view is read-only', () => {
  const stored = COMPACT.replace('"id"', '\n\t"id"');
  const { text, layout, canEditFormatted, onStoredEdit, onFormattedEdit } = openText(stored);
  expect(layout.value).toBe('stored');
  layout.value = 'formatted';
  expect([openText(stored).layout.value, openText('{"a":1}').layout.value]).toEqual(['stored', 'formatted']);
  onFormattedEdit('{}');
  expect([canEditFormatted.value, text.value]).toEqual([false, stored]);
  onStoredEdit(COMPACT);
  expect(layout.value).toBe('stored');
});
