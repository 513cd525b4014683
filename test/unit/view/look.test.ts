/** A value that is laid out to be read and edited, and stored in its own layout. */

import { expect, test } from 'vitest';
import { ref } from 'vue';
import { useLook } from '../../../src/app/view/components/node/use-look.ts';

const COMPACT = '{"host":"a, b: c","id":12345678901234567890,"ports":[1,2]}';

function opened(stored: string) {
  const text = ref(stored);
  return {
    text,
    ...useLook(
      text,
      () => 'json',
      (next) => (text.value = next),
    ),
  };
}

test.each([COMPACT, `${COMPACT}\r\n`, '{"host": "a,b:c", "id": 12345678901234567890, "ports": [1, 2]}'])(
  'only what is edited changes in %j',
  (stored) => {
    const { text, formatted, typedFormatted } = opened(stored);
    const shown = formatted.value ?? '';
    expect(shown).toContain('\n  "id": 12345678901234567890,\n');
    expect(text.value).toBe(stored);
    // On the way it is no JSON.
    typedFormatted(`${shown},`);
    expect([text.value, formatted.value]).toEqual([`${shown},`, `${shown},`]);
    typedFormatted(shown.replace('"id"', '  "key"'));
    expect(text.value).toBe(stored.replace('"id"', '"key"'));
    expect(formatted.value).toContain('    "key"');
    text.value = stored;
    expect(formatted.value).toBe(shown);
  },
);

test('a layout that could not be given back opens as stored, and is not edited in another', () => {
  const stored = COMPACT.replace('"id"', '\n\t"id"');
  const { text, look, packs, typed, typedFormatted } = opened(stored);
  expect(look.value).toBe('stored');
  look.value = 'formatted';
  typedFormatted('{}');
  expect([packs.value, text.value]).toEqual([false, stored]);
  typed(COMPACT);
  expect(look.value).toBe('stored');
});
