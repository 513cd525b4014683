/**
 * Tests the parsing of times that users type. The tests run as if daylight saving time had started the night before.
 */

import { expect, it } from 'vitest';
import { createFilterPreview } from '#core/filter/preview.ts';
import { parseFilter } from '#core/filter/parse-filter.ts';
import { parseTimeInput } from '#core/filter/parse-time.ts';

const NOW = Date.parse('2026-03-29T10:00Z');
const berlinOffsetMinutes = (atMs: number): number => (atMs < Date.parse('2026-03-29T01:00Z') ? 60 : 120);

it.each([
  ['now', '29T10:00'],
  ['2h ago', '29T08:00'],
  ['-10 min', '29T09:50'],
  ['9:05', '29T07:05'],
  ['today', '28T23:00'],
  [' Yesterday  14:05 ', '28T13:05'],
  ['2026-03-01', '01T00:00+01:00'],
  ['2026-03-02 14:05:09,250', '02T13:05:09.250'],
  ['2026-03-02T14:05Z', '02T14:05'],
  ['2026-03-02T14:05:09.001-03:30', '02T17:35:09.001'],
])('parseTimeInput parses %s', (input, expected) => {
  expect(parseTimeInput(input, NOW, berlinOffsetMinutes)).toBe(
    Date.parse(`2026-03-${expected}${expected.includes('+') ? '' : 'Z'}`),
  );
});

it.each(['', '12', '25:00', '2026-02-30', 'soon', 'yesterday noon'])('parseTimeInput rejects "%s"', (input) => {
  expect(parseTimeInput(input, NOW, berlinOffsetMinutes)).toBeNull();
});

it.each(['14:05 UTC', '14:05:00+00', '14:05 Z', '22:05 UTC+08', '10:35-0330'])('%s is in the named zone', (time) => {
  const atMs = Date.UTC(2026, 0, 31, 14, 5);
  expect(parseTimeInput(`2026-01-31 ${time}`, NOW, berlinOffsetMinutes)).toBe(atMs);
  expect(parseTimeInput(time, atMs + 1, berlinOffsetMinutes)).toBe(atMs);
});

it.each([
  'now',
  '2h ago',
  'today',
  'yesterday',
  'Yesterday 14:05',
  '9:13:56',
  '2026-03-02Z',
  '2026-03-02 14:05:09,250',
  '2026-03-02 14:05:09 +08:00',
  '2026-03-02T14:05:09.001-03:30',
  '7:05 UTC',
])('a filter reads %s as an option does, also in quotes and before another condition', (time) => {
  const atMs = parseTimeInput(time, NOW, () => 120) ?? expect.unreachable();
  for (const condition of [`changed before ${time}`, `changed before "${time}"`]) {
    const { times } = createFilterPreview(`${condition} name x`, { nowMs: NOW, zoneMinutes: 120 });
    expect(times).toEqual([{ condition, field: 'mtime', before: true, atMs }]);
  }
});

it.each(['yesterday 25:00', '24:00', 'todayish', '14:05 14:06'])('a filter rejects the time %s', (time) => {
  expect(parseFilter(`changed before ${time}`).problem?.expected).toBe('moment');
});
