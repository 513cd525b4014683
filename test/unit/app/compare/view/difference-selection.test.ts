import { describe, expect, test } from 'vitest';
import { SECRET_MASK } from '#core/values/secrets.ts';
import type { TransferZnodeDetails } from '#app/jobs/contract/jobs.ts';
import {
  setDifferencesChecked,
  setDifferencesSelected,
  type DifferenceWithAction,
} from '#app/compare/view/difference-selection.ts';
import { describeComparisonSides, type CompareJobSpec } from '#app/compare/view/compare-sides.ts';
import { findCommonStart, summarizeDifference } from '#app/compare/view/difference-summary.ts';
import { buildJobToResolveDifferences } from '#app/compare/view/stores/difference-job.ts';

const item = (path: string, action: string): DifferenceWithAction => ({ path, action });
const ITEMS = [
  item('', 'change'),
  item('config', 'change'),
  item('config/db', 'create'),
  item('config/db/lock', 'leave'),
  item('config/db/replica', 'create'),
  item('config/db2', 'create'),
  item('config/old', 'remove'),
];
const rows = (...paths: string[]): DifferenceWithAction[] => ITEMS.filter(({ path }) => paths.includes(path));
const check = (...paths: string[]): string[] => [...setDifferencesChecked(ITEMS, new Set(), rows(...paths), true)];
const live = (connectionId: string, path: string) => ({ kind: 'live', connectionId, path }) as const;
const SPEC: CompareJobSpec = { kind: 'compare', a: live('1', '/a'), b: live('2', '/b'), acl: true, ephemerals: false };

describe('the selection in a comparison', () => {
  test('a changed znode is checked alone, even if it is the root', () => {
    expect([check('config'), check('')]).toEqual([['config'], ['']]);
  });

  test('a znode on one side only is checked with its descendants, except those that were not compared', () => {
    expect(check('config/db')).toEqual(['config/db', 'config/db/replica']);
    expect(check('config/db/lock')).toEqual([]);
    const checked = new Set(check('config/db'));
    expect([...setDifferencesChecked(ITEMS, checked, rows('config/db/replica'), false)]).toEqual(['config/db']);
  });

  test('a new znode takes its missing ancestors along, and no descendant of those', () => {
    const selected = setDifferencesSelected(ITEMS, new Set(), rows('config/db/replica'), true);
    expect([...selected].sort()).toEqual(['config/db', 'config/db/replica']);
  });

  test('a copy writes from the other side to the chosen one', () => {
    const only = [{ path: 'config/old', below: false }];
    expect(buildJobToResolveDifferences(SPEC, 'b', only)).toMatchObject({ from: SPEC.a, connectionId: '2', only });
  });

  test('20,000 differences below one znode can be checked and copied', () => {
    const wide = [item('wide', 'create'), ...Array.from({ length: 20_000 }, (_, i) => item(`wide/n-${i}`, 'create'))];
    expect(setDifferencesChecked(wide, new Set(), wide.slice(0, 1), true).size).toBe(20_001);
    expect(setDifferencesSelected(wide, new Set(), wide.slice(1), true).size).toBe(20_001);
  });
});

test('the sides are named by connection, by path on one connection, and by file name', () => {
  const getNames = (changes: Partial<CompareJobSpec>, toName = 'staging'): string[] =>
    describeComparisonSides({ ...SPEC, ...changes }, { fromName: 'prod', toName }).map(({ name }) => name);
  expect(getNames({})).toEqual(['prod', 'staging']);
  expect(getNames({ b: live('1', '/b') }, 'prod')).toEqual(['/a', '/b']);
  expect(getNames({ b: { kind: 'file', file: '/tmp/x.jsonl', below: '' } })).toEqual(['prod', 'x.jsonl']);
  expect(getNames({}, 'prod')).toEqual(['prod (1)', 'prod (2)']);
});

describe('the summary of a difference', () => {
  const znode = (text: string): TransferZnodeDetails => ({
    data: new TextEncoder().encode(text),
    acl: [{ perms: 1, id: { scheme: 'digest', id: 'app:hash=' } }],
    aclMasked: false,
    kind: 'persistent',
    ttlMs: null,
    stat: null,
  });

  test('shows the first differing line, and a missing znode as absent', () => {
    expect(
      summarizeDifference({ a: znode('x=1\ny=2'), b: znode('x=1\ny=3') }, ['data'], { isWholeValue: false }),
    ).toEqual({
      a: { kind: 'text', text: 'y=2 …' },
      b: { kind: 'text', text: 'y=3 …' },
    });
    expect(summarizeDifference({ a: null, b: znode('') }, [], { isWholeValue: false })).toEqual({
      a: { kind: 'absent' },
      b: { kind: 'empty' },
    });
  });

  test('keeps a long line whole, and lets a narrow cell cut only what both sides share', () => {
    const [a = '', b = ''] = ['db1', 'db2'].map((host) => `url=jdbc:postgresql://${host}.example/orders?ssl=true`);
    expect(summarizeDifference({ a: znode(a), b: znode(b) }, ['data'], null).b).toEqual({ kind: 'text', text: b });
    expect(findCommonStart(a, b)).toBe('url=jdbc:postgresql:');
  });

  test('starts a very long line shortly before its difference', () => {
    const [a, b] = ['1', '2'].map((end) => znode(`${'x'.repeat(1_000)}${end}`));
    expect(summarizeDifference({ a: a!, b: b! }, ['data'], null).b).toEqual({ kind: 'text', text: '…xxxx2' });
  });

  test.each([
    ['on', 'on ', { text: 'on', trailing: ' ' }],
    ['on', 'on\n', { text: 'on', trailing: '\n' }],
    ['x=1\ny=2\nz=3', 'x=1\ny=2\t\nz=3', { text: 'y=2 …', trailing: '\t' }],
    ['x=1\ny=2', 'x=1\ny=2\n', { text: 'y=2 …', trailing: '\n' }],
    ['x=1', 'x=1\ny=2\n', { text: 'y=2 …', trailing: undefined }],
  ])('marks the trailing whitespace in which %j and %j differ', (a, b, expected) => {
    expect(summarizeDifference({ a: znode(a), b: znode(b) }, ['data'], { isWholeValue: false }).b).toEqual({
      kind: 'text',
      ...expected,
    });
  });

  test('masks secrets in values, values with a secret name on either side, and digest hashes', () => {
    const pair = { a: znode('password=one'), b: znode('plain') };
    expect(summarizeDifference(pair, ['data'], { isWholeValue: false }).a).toEqual({
      kind: 'text',
      text: `password=${SECRET_MASK}`,
    });
    expect(summarizeDifference(pair, ['data'], { isWholeValue: true }).b).toEqual({ kind: 'text', text: SECRET_MASK });
    expect(summarizeDifference(pair, ['acl'], { isWholeValue: false }).a).toEqual({
      kind: 'text',
      text: 'digest:app:r',
    });
  });
});
