/** Tests that the UI code and text follow the "Conventions" section of src/app/shared/view/README.md. */

import { readdirSync, readFileSync } from 'node:fs';
import { basename, join, sep } from 'node:path';
import { describe, expect, test } from 'vitest';
import { nextTick, ref } from 'vue';
import type { SpaceUsageReport } from '#features/search/contract.ts';
import { escapeValueForDisplay } from '#core/model/display-escape.ts';
import { findDistinguishingAncestors, getShortestUniquePathSuffix } from '#app/shared/view/base/short-names.ts';
import { EMPTY_TAB_SET, openTab } from '#app/workbench/view/tab-set.ts';
import { BUILT_IN_ALERT_RULES } from '#features/health/core/rules/rules.ts';
import { getSizeLimitSeverity, findLargestSubtrees } from '#features/search/view/space/space-rows.ts';
import { getColumnSortDirection } from '#app/shared/view/components/patterns/table-rows.ts';
import { useRowSelection } from '#app/shared/view/components/patterns/use-row-selection.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { englishMessages, chineseMessages } from '#test/support/messages.ts';
import { flattenMessages } from './message-texts.ts';

const SRC = join(import.meta.dirname, '../../../../../src');
const UI_FILE = /^(app|features)\/[^/]+\/view\/(?!i18n\/|api\/).*\.(ts|vue)$/;
const sources = readdirSync(SRC, { recursive: true, encoding: 'utf8' })
  .filter((file) => UI_FILE.test(file.replaceAll(sep, '/')))
  .map((file) => ({ name: basename(file), text: readFileSync(join(SRC, file), 'utf8') }));
const english = flattenMessages(englishMessages);
const chinese = flattenMessages(chineseMessages);

describe('UI text', () => {
  test('ends with an ellipsis in both languages or in neither', () => {
    const endsWithEllipsis = (text = ''): boolean => /[^-]…$/.test(text);
    expect([...english].filter(([key, text]) => endsWithEllipsis(text) !== endsWithEllipsis(chinese.get(key)))).toEqual(
      [],
    );
  });
});

describe('shared UI code', () => {
  // Prettier may insert a line break into the code that these patterns match, so the patterns allow whitespace.
  test.each([
    ['the Clipboard API, which plain HTTP lacks', /navigator\s*\.clipboard/, ['system-clipboard.ts']],
    ['requestIdleCallback, which WebKit lacks', /requestIdleCallback/, ['use-editor-preload.ts']],
    ['random number generation', /Math\.random|crypto\s*\.(randomUUID|getRandomValues)/, ['random-id.ts']],
    ['filter inputs', /\stype="search"/, ['FilterField.vue']],
    ['sort direction arrows', /\?\s+Arrow(Up|Down)\s+:/, ['SortButton.vue']],
    ['paths that are escaped twice', /\b(t|count)\([^;]*[{,]\s+path:\s+escapeForDisplay\(/, []],
    ['the prop tone, which is now severity or variant', /\s:?tone="/, []],
    ['locale formatting that bypasses useFormat', /\.toLocale(Date|Time)?String\(/, []],
    [
      'font sizes, weights and colours that bypass the design tokens',
      /font-(size|weight): \d|:\s+#[\da-f]{3,8};|\b(rgba?|oklch)\(/,
      [],
    ],
  ])('only the designated files contain %s', (_what, pattern, allowedFiles) => {
    expect(
      sources
        .filter(({ text }) => pattern.test(text))
        .map(({ name }) => name)
        .sort(),
    ).toEqual(allowedFiles);
  });

  test('puts the main action button last in every dialog', () => {
    const actionVariant = /variant="[^"]*(primary|danger)/;
    const allFooters = sources
      .filter(({ text }) => text.includes('#footer') && /<Dialog\b/.test(text))
      .map(({ name, text }) => ({ name, footer: /#footer\s*>(.*)<\/Dialog\s*>/s.exec(text)?.[1] ?? '' }));
    expect(
      allFooters.filter(({ footer }) => footer === ''),
      'footers that the pattern does not find',
    ).toEqual([]);
    const footers = allFooters.filter(({ footer }) => actionVariant.test(footer));
    expect(footers.map(({ name }) => name)).toContain('FormDialog.vue');
    expect(footers.filter(({ footer }) => !actionVariant.test(footer.slice(footer.lastIndexOf('<Button'))))).toEqual(
      [],
    );
  });
});

test.each([
  [
    ['/', '/app', '/db'],
    ['', '', ''],
  ],
  [
    ['/app', '/eu/app', '/eu/west/app'],
    ['/', 'eu', 'eu/west'],
  ],
  [
    ['/a/state', '/a/a/state'],
    ['/a', 'a'],
  ],
  [
    ['/t/orders/p/0/state', '/t/orders/p/1/state'],
    ['0', '1'],
  ],
  [
    ['/t/orders/p/0/state', '/t/audit/p/1/state', '/t/mail/p/2/state'],
    ['orders', 'audit', 'mail'],
  ],
  [
    ['/t/orders/p/0/state', '/t/orders/p/1/state', '/t/mail/p/0/state'],
    ['orders/…/0', 'orders/…/1', 'mail'],
  ],
])('the tabs of %j show the ancestors %j', (paths, ancestors) => {
  expect(paths.map((path) => findDistinguishingAncestors(path, paths))).toEqual(ancestors);
});

test('files with the same name show just enough folders to distinguish them', () => {
  const paths = ['/', '/app', '/eu/app', '/topics/a/0/state', '/topics/b/0/state', '/topics/b/1/state', '/topics/b'];
  expect(paths.map((path) => getShortestUniquePathSuffix(path, paths))).toEqual([
    '/',
    '/app',
    'eu/app',
    'a/0/state',
    'b/0/state',
    '1/state',
    'b',
  ]);
});

test('a column that sorts the largest value first is marked as descending', () => {
  const first = { key: 'size', reversed: false };
  expect([
    getColumnSortDirection(first, 'size', true),
    getColumnSortDirection({ ...first, reversed: true }, 'size', true),
    getColumnSortDirection(first, 'size', false),
    getColumnSortDirection(first, 'name', false),
  ]).toEqual(['descending', 'ascending', 'ascending', undefined]);
});

test('grouped rows are selected by keyboard, a range skips collapsed groups, and removed rows are deselected', async () => {
  const rows = [['a'], ['b', 'c'], ['d']];
  const names = ref(rows.flat());
  const active = ref(0);
  const selection = useRowSelection({
    names,
    active,
    groups: { namesAt: (value) => rows[value] ?? [], getVisibleNames: () => ['a', 'd'] },
  });
  const press = (value: number, event: Partial<KeyboardEvent>): string => {
    active.value = value;
    selection.handleKey(event as KeyboardEvent);
    return selection.names.value.join('');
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
  expect([selection.names.value, selection.getState()]).toEqual([['a'], 'some']);
});

test('Size analysis descends to the subtree that holds most of the data, and no further', () => {
  const [total, ...subtrees] = Object.entries({
    '/': 100,
    '/etc': 2,
    '/shop': 98,
    '/shop/config': 8,
    '/shop/jobs': 90,
    '/shop/jobs/done': 90,
    '/shop/jobs/done/1': 3,
  }).map(([path, bytes]) => ({ path, bytes, nodes: bytes, ephemerals: 0 }));
  const report = { total, subtrees } as unknown as SpaceUsageReport;
  expect(findLargestSubtrees(report, report.total, 'bytes').map(({ path }) => path)).toEqual([
    '/shop/jobs/done',
    '/shop/config',
    '/etc',
  ]);
});

test('views and znodes share one preview tab', () => {
  const { tabs } = ['/a', 'locks', 'search', '/b'].reduce((set, path) => openTab(set, path, false), EMPTY_TAB_SET);
  expect(tabs.map(({ path }) => path)).toEqual(['/b']);
});

test('times use 00 for the hour after midnight', () => {
  const value = new Date(2026, 0, 2, 0, 5, 7).getTime();
  const { time, dateTime, shortTime } = useFormat();
  expect([time(value), dateTime(value), shortTime(value, value)]).toEqual([
    '00:05:07',
    'Jan 2, 2026, 00:05:07',
    '00:05',
  ]);
});

test('a value in a table keeps its spaces and escapes invisible characters', () => {
  expect(escapeValueForDisplay('path: /var/log\u202e')).toBe(String.raw`path: /var/log\u202e`);
});

test('a size near jute.maxbuffer has the same severity in Size analysis and in Health', () => {
  expect([0.4, 0.89, 1].map(getSizeLimitSeverity)).toEqual([null, BUILT_IN_ALERT_RULES.packet.severity, 'error']);
});
