import { expect, test } from 'vitest';
import { countEarlierOccurrences, findValueMatch } from '#core/values/value-match.ts';

/** Takes a text in which « and » enclose a range. */
function parseMarks(marked: string) {
  return { text: marked.replace(/[«»]/g, ''), range: { start: marked.indexOf('«'), end: marked.indexOf('»') - 1 } };
}

test.each([
  ['the same text', 'a: 1\n---\na: «1»\n---\na: 1', 'a: 1\n---\na: «1»\n---\na: 1'],
  ['indented JSON', '[{"a":1},{«"a":1»},{"a":1}]', '[\n  {\n    "a": 1\n  },\n  {\n    «"a": 1»\n  },\n  {"a": 1}\n]'],
  ['decoded properties', 'a=\\u4e2d\nb=«\\u4E2D\\:1»', 'a=中\nb=«中:1»'],
  ['escaped JSON', '{"a":"«中/x»"}', '{"a":"«\\u4E2D\\/x»"}'],
  ['a text with other line endings', 'x\r\n«a\r\nb»', 'x\n«a\nb»'],
  ['a text with a tab', 'a b«\t»c', 'a b«\t»c'],
  ['a text with special characters', 'ab «(.*😀\\»', 'ab «(.*😀\\»'],
  ['an edited text', 'db db «db»', 'db «db»'],
])('a match is found again in %s', (_, searched, shown) => {
  const { text, range } = parseMarks(searched);
  const match = { text: text.slice(range.start, range.end), occurrence: countEarlierOccurrences(text, range) };

  expect(findValueMatch(parseMarks(shown).text, match)).toEqual(parseMarks(shown).range);
});

test.each(['db-7', ''])('the match “%s” is not found in another text', (text) => {
  expect(findValueMatch('host=db-8', { text, occurrence: 0 })).toBeNull();
});
