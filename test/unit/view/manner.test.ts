/** The same thing is said and done in one way: "Conventions" in src/app/view/README.md. */

import { readdirSync, readFileSync } from 'node:fs';
import { basename, join, sep } from 'node:path';
import { describe, expect, test } from 'vitest';
import { nextTick, ref } from 'vue';
import type { SpaceReport } from '../../../src/features/search/contract.ts';
import { visibleValue } from '../../../src/core/model/visible-text.ts';
import { shortestEnd } from '../../../src/app/view/base/short-names.ts';
import { NO_TABS, openTab } from '../../../src/app/view/base/tab-set.ts';
import { RULES } from '../../../src/features/health/core/rules/rules.ts';
import { nearness, partsOf } from '../../../src/features/search/view/space/space-rows.ts';
import { directionOf } from '../../../src/app/view/components/patterns/table-rows.ts';
import { useChosenRows } from '../../../src/app/view/components/patterns/use-chosen-rows.ts';
import { useFormat } from '../../../src/app/view/i18n/use-format.ts';
import { en, zhCn } from '../../support/messages.ts';
import { textsOf } from './message-texts.ts';

const SRC = join(import.meta.dirname, '../../../src');
const UI_FILE = /^(app\/view\/(base|components|pages|stores)|features\/[^/]+\/view)\/.*\.(ts|vue)$/;
const sources = readdirSync(SRC, { recursive: true, encoding: 'utf8' })
  .filter((file) => UI_FILE.test(file.replaceAll(sep, '/')))
  .map((file) => ({ name: basename(file), text: readFileSync(join(SRC, file), 'utf8') }));
const english = textsOf(en);
const chinese = textsOf(zhCn);

describe('words', () => {
  test('what leads to a question says so in both languages', () => {
    const asks = (text = ''): boolean => /[^-]…$/.test(text);
    expect([...english].filter(([key, text]) => asks(text) !== asks(chinese.get(key)))).toEqual([]);
  });
});

describe('parts', () => {
  // Prettier may break a line inside any of these constructs, so the patterns allow whitespace there.
  test.each([
    ['the clipboard', /clipboard\s*\.write/, ['app.ts', 'use-copy.ts']],
    ['chance', /Math\.random|crypto\s*\.(randomUUID|getRandomValues)/, ['random-id.ts']],
    ['a filter', /\stype="search"/, ['FilterField.vue']],
    ['the arrow of a sorted column', /\?\s+Arrow(Up|Down)\s+:/, ['SortButton.vue']],
    ['a path that is made visible twice', /\b(t|count)\([^;]*[{,]\s+path:\s+visible\(/, []],
    ['a format beside useFormat', /\.toLocale(Date|Time)?String\(/, []],
    ['type or colour beside the tokens', /font-(size|weight): \d|:\s+#[\da-f]{3,8};|\b(rgba?|oklch)\(/, []],
  ])('%s', (_what, sign, owners) => {
    expect(
      sources
        .filter(({ text }) => sign.test(text))
        .map(({ name }) => name)
        .sort(),
    ).toEqual(owners);
  });

  test('the button that acts is the last of a dialog', () => {
    const acts = /variant="[^"]*(primary|danger)/;
    const allFooters = sources
      .filter(({ text }) => text.includes('#footer') && /<Dialog\b/.test(text))
      .map(({ name, text }) => ({ name, footer: /#footer\s*>(.*)<\/Dialog\s*>/s.exec(text)?.[1] ?? '' }));
    expect(
      allFooters.filter(({ footer }) => footer === ''),
      'footers that the pattern does not find',
    ).toEqual([]);
    const footers = allFooters.filter(({ footer }) => acts.test(footer));
    expect(footers.length).toBeGreaterThan(20);
    expect(footers.filter(({ footer }) => !acts.test(footer.slice(footer.lastIndexOf('<Button'))))).toEqual([]);
  });
});

test('tabs of nodes with one name get as many parents as tell them apart', () => {
  const paths = ['/', '/app', '/eu/app', '/topics/a/0/state', '/topics/b/0/state', '/topics/b/1/state', '/topics/b'];
  expect(paths.map((path) => shortestEnd(path, paths))).toEqual([
    '/',
    '/app',
    'eu/app',
    'a/0/state',
    'b/0/state',
    '1/state',
    'b',
  ]);
});

test('a column with the largest first is descending', () => {
  const first = { key: 'size', reversed: false };
  expect([
    directionOf(first, 'size', true),
    directionOf({ ...first, reversed: true }, 'size', true),
    directionOf(first, 'size', false),
    directionOf(first, 'name', false),
  ]).toEqual(['descending', 'ascending', 'ascending', undefined]);
});

test('rows in groups are chosen by keys; a range leaves out what is folded, and what goes is not chosen', async () => {
  const rows = [['a'], ['b', 'c'], ['d']];
  const names = ref(rows.flat());
  const active = ref(0);
  const choice = useChosenRows({
    names,
    active,
    groups: { namesAt: (at) => rows[at] ?? [], inSight: () => ['a', 'd'] },
  });
  const press = (at: number, event: Partial<KeyboardEvent>): string => {
    active.value = at;
    choice.key(event as KeyboardEvent);
    return choice.names.value.join('');
  };
  expect([
    press(2, { key: 'End', shiftKey: true }),
    press(1, { key: 'Escape' }),
    press(1, { key: ' ' }),
    press(1, { key: 'a', ctrlKey: true }),
  ]).toEqual(['ad', '', 'bc', 'abcd']);
  names.value = ['a'];
  await nextTick();
  names.value = rows.flat();
  expect([choice.names.value, choice.stateOf()]).toEqual([['a'], 'some']);
});

test('space goes down to where the bulk is, and no further', () => {
  const [total, ...subtrees] = Object.entries({
    '/': 100,
    '/etc': 2,
    '/shop': 98,
    '/shop/config': 8,
    '/shop/jobs': 90,
    '/shop/jobs/done': 90,
    '/shop/jobs/done/1': 3,
  }).map(([path, bytes]) => ({ path, bytes, nodes: bytes, ephemerals: 0 }));
  const report = { total, subtrees } as unknown as SpaceReport;
  expect(partsOf(report, report.total, 'bytes').map(({ path }) => path)).toEqual([
    '/shop/jobs/done',
    '/shop/config',
    '/etc',
  ]);
});

test('a view that is only looked at gives its tab to the next view, not to a node', () => {
  const { tabs } = ['/a', 'locks', 'search', '/b'].reduce((set, path) => openTab(set, path, false), NO_TABS);
  expect(tabs.map(({ path }) => path)).toEqual(['/b', 'search']);
});

test('the hour after midnight is 00', () => {
  const at = new Date(2026, 0, 2, 0, 5, 7).getTime();
  const { time, dateTime, shortTime } = useFormat();
  expect([time(at), dateTime(at), shortTime(at, at)]).toEqual(['00:05:07', 'Jan 2, 2026, 00:05:07', '00:05']);
});

test('a value in a table keeps its blanks, and shows what cannot be seen', () => {
  expect(visibleValue('path: /var/log\u202e')).toBe(String.raw`path: /var/log\u202e`);
});

test('what comes near jute.maxbuffer has one colour in Space and in Health', () => {
  expect([0.4, 0.89, 1].map(nearness)).toEqual([null, RULES.packet.tone, 'wrong']);
});
