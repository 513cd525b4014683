import { expect, test } from 'vitest';
import { getFingerprint, haveSameMeaning } from '#core/values/fields/meaning.ts';
import type { Field } from '#core/values/fields/model.ts';
import { parseYamlFields } from '#core/values/fields/yaml-fields.ts';

/** The texts of one group mean the same, and differ from all others. */
const GROUPS = [
  ['a', '"a"', "'a'"],
  ['1'],
  ['"1"'],
  ['true', 'True'],
  ['~', 'null'],
  ['2026-01-31'],
  ['"2026-01-31"'],
  ['!t a'],
  ['&x a'],
  ['[]'],
  ['{}'],
  ['[a, b]', '["a", b]'],
  ['[b, a]'],
  ['{a: 1, b: [x]}', '{b: ["x"], a: 1}'],
  ['{a: 1, b: [y]}'],
  ['{a: 1, a: 2}'],
  ['{a: 2, a: 1}'],
  ['{"h[0]": a, "h[1]": b}', '{"h[1]": b, "h[0]": "a"}'],
];

test('two fields have the same meaning exactly if they have the same fingerprint', () => {
  const fields = GROUPS.flatMap((texts, group) =>
    texts.map((text) => ({ text, group, field: parseYamlFields(text)?.[0] as Field })),
  );

  for (const a of fields)
    for (const b of fields) {
      const verdicts = [haveSameMeaning(a.field, b.field), getFingerprint(a.field) === getFingerprint(b.field)];
      expect(verdicts, `${a.text} and ${b.text}`).toEqual([a.group === b.group, a.group === b.group]);
    }
});
