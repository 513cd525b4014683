/** Tests the diffs that are drawn without the editor. */

import { expect, test, vi } from 'vitest';
import { h } from 'vue';
import ChildValueCell from '#app/explorer/view/ChildValueCell.vue';
import ValueEditDiff from '#app/explorer/view/dialogs/ValueEditDiff.vue';
import NodeDiff from '#app/jobs/view/NodeDiff.vue';
import { OPEN_ACL, READ_ACL } from '#core/model/acl.ts';
import { useLensesStore } from '#features/lenses/view/store.ts';
import ValueDiff from '#app/watches/view/ValueDiff.vue';
import { createNodeReadResult, toUtf8Bytes } from '../unit/app/shared/view/fake-api.ts';
import { stubComponents } from './support/stubs.ts';
import { openWindow } from './support/window.ts';

stubComponents({ DiffFrame: { inheritAttrs: false, render: () => null } });

const BEFORE = 'port = 80';
const AFTER = 'port = 80  ';
const toColumn = (text: string) => ({ title: 'Version', data: toUtf8Bytes(text), stat: undefined, note: null });
const toNode = (text: string) =>
  ({ data: toUtf8Bytes(text), kind: 'persistent', ttlMs: null, stat: null, acl: null, aclMasked: false }) as const;

const DIFFS = {
  'Save all': (connectionId: string) =>
    h(ValueEditDiff, {
      edit: {
        connectionId,
        kind: 'data' as const,
        tabPath: '/a',
        theirs: undefined,
        path: '/a',
        before: createNodeReadResult(BEFORE, 0),
        data: toUtf8Bytes(AFTER),
      },
      root: undefined,
      status: 'edited',
    }),
  History: (connectionId: string) =>
    h(ValueDiff, { connectionId, path: '/a', before: toColumn(BEFORE), after: toColumn(AFTER) }),
};

test.each(Object.entries(DIFFS))('%s marks trailing whitespace, and keeps the text of the line', async (_, render) => {
  const { show, connectionId } = await openWindow();
  await show(() => render(connectionId));
  const marks = [...document.querySelectorAll('ins')];
  expect(marks.map((mark) => [mark.textContent, mark.parentElement?.textContent])).toEqual([['  ', AFTER]]);
});

const renderChild = (connectionId: string) =>
  h(ChildValueCell, {
    connectionId,
    path: '/a',
    brief: { stat: null, locked: false, error: null, value: { kind: 'text', text: AFTER } },
  });

test.each(Object.entries({ ...DIFFS, Children: renderChild }))(
  '%s hides a value that a lens calls secret',
  async (_, render) => {
    const { show, connectionId } = await openWindow();
    vi.spyOn(useLensesStore(), 'isSecret').mockReturnValue(true);
    await show(() => render(connectionId));
    expect(document.body.textContent).toMatch(/hidden/);
    expect(document.body.textContent).not.toContain('port = ');
  },
);

const OPEN = [...OPEN_ACL];
const READ = [...READ_ACL];

test.each([
  ['a wider ACL', { acl: READ }, OPEN, OPEN, true],
  ['a replaced unknown ACL', { acl: null }, OPEN, OPEN, true],
  ['a new znode that is more open than its source', null, READ, OPEN, true],
  ['a stricter ACL', { acl: OPEN }, READ, READ, false],
  ['a new znode with the ACL of its source', null, OPEN, OPEN, false],
])("a job's review colours only wider access: %s", async (_, old, sourceAcl, acl, isColoured) => {
  const { show } = await openWindow();
  const sides = { a: old && { ...toNode(''), ...old }, b: { ...toNode(''), acl }, sourceAcl };
  await show(() => h(NodeDiff, { ...sides, path: '/a', labelA: 'Now', labelB: 'After' }));
  expect(document.querySelector('.acls pre:last-child')?.matches('.widens')).toBe(isColoured);
});

const MASKED = [{ perms: 31, id: { scheme: 'digest', id: 'app:x' } }];

test.each([
  ['equal', OPEN, OPEN, false],
  ['different', OPEN, READ, true],
  ['equal as far as they are visible', MASKED, MASKED, true],
  ['unknown', null, null, true],
])('a diff shows ACLs unless they are known to be the same: %s', async (_, before, after, isShown) => {
  const { show } = await openWindow();
  const sides = { a: { ...toNode('a'), acl: before }, b: { ...toNode('b'), acl: after } };
  await show(() => h(NodeDiff, { ...sides, path: '/a', labelA: 'Now', labelB: 'After' }));
  expect(document.querySelector('.acls') !== null).toBe(isShown);
});

test.each([
  ['the same user', 'app:hash', false],
  ['another user', 'ops:hash', true],
])('a diff marks an ACL with hidden hashes only if something visible differs: %s', async (_, id, isMarked) => {
  const { show } = await openWindow();
  const exported = [{ perms: 31, id: { scheme: 'digest', id } }];
  const sides = { a: { ...toNode('a'), acl: exported }, b: { ...toNode('b'), acl: MASKED } };
  await show(() => h(NodeDiff, { ...sides, path: '/a', labelA: 'Export', labelB: 'Now' }));
  const marks = ['.acls.leading', '.acls.differ', '.acls .widens'].map((each) => document.querySelector(each) !== null);
  expect(marks).toEqual([isMarked, isMarked, isMarked]);
});
