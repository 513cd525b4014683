/** Tests comparisons and reviews between an open subtree, /a, and a protected one, /b. */

import { DOMWrapper } from '@vue/test-utils';
import { expect, test } from 'vitest';
import { defineComponent, h } from 'vue';
import { describeComparisonSides, shouldFoldAcls } from '#app/compare/view/compare-sides.ts';
import { describeActivityEntry } from '#app/jobs/view/activity-text.ts';
import { useJobsStore, type TransferZnodeDetails, type TransferZnodeResult } from '#app/jobs/view/stores/jobs.ts';
import { decodeUtf8 } from '#core/base/utf8.ts';
import { click, press, waitFor, waitForText } from './support/controls.ts';
import {
  checkRows,
  createSides,
  findRow,
  listNames,
  listSelected,
  openComparison,
  openCopy,
  openRestore,
  waitForPlan,
  type Znodes,
} from './support/differences.ts';
import { stubComponents } from './support/stubs.ts';

type DiffProps = Record<'a' | 'b', TransferZnodeDetails | null> & Record<'labelA' | 'labelB', string>;

const describeSide = (label: string, znode: TransferZnodeDetails | null): string =>
  `${label}: ${znode?.data ? decodeUtf8(znode.data) : 'missing'} (${znode?.acl?.[0]?.id.scheme ?? '-'})`;

stubComponents({
  NodeDiff: defineComponent(
    (props: DiffProps) => () =>
      h('p', `${describeSide(props.labelA, props.a)} → ${describeSide(props.labelB, props.b)}`),
    { props: ['a', 'b', 'labelA', 'labelB'] },
  ),
});

const SETUP = { isTargetProtected: true, environment: 'development' } as const;
const OPEN = ['world:anyone:cdrwa'];
const ZNODES: Znodes = {
  app: ['{"x":1,"y":1}', '{"x":2,"y":2}'],
  level: ['debug', 'warn'],
  new: ['rules', null],
  same: ['1', '1'],
};
const FOLDED = '4 znodes differ in their ACLs';

async function toggleAclOption(): Promise<void> {
  await press('Options', 'Enter');
  const findItem = () =>
    [...document.querySelectorAll('[role=menuitemcheckbox]')].find((each) => each.textContent.includes('ACLs'));
  await waitFor(() => expect(findItem()).toBeDefined());
  await new DOMWrapper(findItem()).trigger('click');
  await click('Compare');
}

test('ACL differences are one line, and Select all copies no ACL until that is opened', async () => {
  const { read, readAcl } = await openComparison(ZNODES, SETUP);
  expect(listNames()).toEqual(['app', 'x', 'y', 'level', 'new']);
  for (const text of ['4 differences', '5 different znodes', '0 identical znodes']) await waitForText(text);

  await click('Copy to /b');
  await click('Select all differences');
  await click(FOLDED);
  expect(listNames()).toEqual(['/a', 'app', 'x', 'y', 'Attributes', 'level', 'Value', 'Attributes', 'new', 'same']);
  expect(listSelected()).toEqual(['x', 'y', 'Value', 'new']);

  await click('Copy 3 znodes');
  await waitFor(() => expect([read('/b/level'), read('/b/new')]).toEqual(['debug', 'rules']));
  for (const path of ['/b/app', '/b/level', '/b/new']) expect(readAcl(path)).toEqual(readAcl('/b'));
  expect(readAcl('/b')).not.toEqual(OPEN);
});

test('subtrees that differ only in their ACLs are not called identical', async () => {
  const { ensemble } = await openComparison({ level: ['debug', 'warn'] }, SETUP);
  ensemble.put('/b/level', 'debug');
  await click('Refresh');
  for (const text of ['2 ACL differences', 'Only ACLs differ', '0 identical znodes']) await waitForText(text);
});

test('the ticks stay when ACLs are left out and compared again, and never come to include an ACL', async () => {
  await openComparison(ZNODES, SETUP);
  await click('Copy to /b');
  await checkRows('x', 'level');

  await toggleAclOption();
  await waitFor(() => expect(document.body.textContent).toContain('3 different znodes'));
  await waitFor(() => expect(document.body.textContent).not.toContain(FOLDED));
  expect(listSelected()).toEqual(['x', 'level']);

  await checkRows('y');
  await toggleAclOption();
  await click(FOLDED);
  expect(listSelected()).toEqual(['x', 'y', 'Value']);
});

test.each([
  ['Compare', openComparison],
  ['a review', openCopy],
])("in %s, a new znode gets its parent's ACL, and its row offers the source's", async (name, open) => {
  const { readAcl } = await open(ZNODES, SETUP);
  if (name === 'Compare') await click('Copy to /b').then(() => checkRows('new'));
  await checkRows('level');
  await findRow('new').trigger('click');
  await waitForText('Create it (parent’s ACL)');
  await waitForText('missing (-) → After the copy: rules (digest)');

  await click('Use source’s ACL');
  await waitForText('1 new znode may be accessible');
  await waitForPlan();
  expect(listSelected()).toEqual(['level', 'new']);

  await click('Copy 2 znodes');
  await waitFor(() => expect(readAcl('/b/new')).toEqual(OPEN));
  expect(readAcl('/b/level')).toEqual(readAcl('/b'));
});

test('with a direction, the diff goes from the target to its result', async () => {
  await openComparison(ZNODES, SETUP);
  await waitForText('/a: {"x":1,"y":1} (world) → /b: {"x":2,"y":2} (digest)');
  await click('Copy to /b');
  await waitForText('Now in /b: {"x":2,"y":2} (digest) → If all its rows are selected: {"x":1,"y":1} (digest)');
  await checkRows('x');
  await waitForText('Now in /b: {"x":2,"y":2} (digest) → After the copy: {"x":1,"y":2} (digest)');

  await click('Copy to /a');
  await checkRows('y');
  await waitForText('Now in /a: {"x":1,"y":1} (world) → After the copy: {"x":1,"y":2} (world)');
  await checkRows('new');
  await waitForText('Now in /a: rules (world) → After the copy: missing (-)');
});

test('a copy folds the ACLs that would open the target, and fills the cells of plain values', async () => {
  await openCopy({ level: ['debug', 'warn'], same: ['1', '1'] }, SETUP);
  expect(listNames()).toEqual(['level']);
  await waitFor(() => expect(findRow('level').text()).toMatch(/Different data.*warn.*debug/));
  await waitForText('1 difference');
  await waitForText('3 znodes differ in their ACLs');
});

test('a copy lists an ACL that it writes by default', async () => {
  await openCopy({ same: ['1', '1'] }, { isSourcePrivate: true });
  expect(listSelected()).toEqual(['same']);
});

test('a restore lists each ACL', async () => {
  await openRestore({ same: ['1', '1'] }, undefined, SETUP);
  expect(listNames()).toEqual(['/b', 'same']);
});

test('the ACLs of an export are folded only against another path', async () => {
  const { a, b } = await createSides({});
  const jobs = useJobsStore();
  const file = '/exports/a.jsonl';
  const options = { file, compression: 'none', overwriteFile: true, acl: true, ephemerals: false } as const;
  await jobs.waitForEnd((await jobs.startReadJob({ ...a, kind: 'export', ...options }, false)).jobId);

  const folds = (live: typeof a) => {
    const spec = { kind: 'compare', a: { kind: 'file', file, below: '' }, b: live, ...options } as const;
    const sides = describeComparisonSides(spec, { fromName: null, toName: null });
    return shouldFoldAcls(sides, [{ differences: ['acl'] } as TransferZnodeResult]);
  };
  expect([await folds(a), await folds(b)]).toEqual([false, true]);
});

test('Activity counts the znodes of a comparison, as its view does', async () => {
  await openComparison(ZNODES, SETUP);
  const entry = { job: useJobsStore().list[0], operations: [] } as unknown as Parameters<
    typeof describeActivityEntry
  >[0];
  const context = { profileId: undefined, operations: new Map(), undoTimes: new Map(), nowMs: 0 };
  expect(describeActivityEntry(entry, context).result).toBe('5 different znodes');
});
