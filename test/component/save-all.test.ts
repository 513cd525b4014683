/** Tests what Save all says and refuses before it writes. test/e2e/save-all.test.ts tests it on Apache's server. */
// @module-tag slow

import { expect, test } from 'vitest';
import { useAclStore } from '#app/acl/view/stores/acl.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { useNodeStore } from '#app/znodes/view/stores/node.ts';
import { READ_ACL } from '#core/model/acl.ts';
import { toConfigTableId } from '#features/configuration/view/configuration-state.ts';
import { useConfigurationStore } from '#features/configuration/view/store.ts';
import { mount } from '../unit/app/shared/view/connected-stores.ts';
import { toUtf8Bytes } from '../unit/app/shared/view/fake-api.ts';
import { click, findControl, isDisabled, waitFor, waitForText } from './support/controls.ts';
import { openWindow } from './support/window.ts';

/** Edits the data and the ACL of /a, and one value in its key/value table. */
async function review(text: string, tablePath = '/a/b', oldText = 'old') {
  const { harness, connectionId, showDialog, holdCalls } = await openWindow();
  for (const path of ['/a', '/a/b']) harness.ensemble.put(path, oldText);
  useWorkbenchStore().openNode(connectionId, '/a', true);
  for (const store of [useNodeStore(), useAclStore()]) {
    mount(() => store.use(connectionId, '/a', () => false));
    await store.refresh(connectionId, '/a');
  }
  useNodeStore().edit(connectionId, '/a', toUtf8Bytes(text));
  useAclStore().edit(connectionId, '/a', READ_ACL);
  const shown = await harness.call('node.read', { connectionId, path: tablePath });
  useConfigurationStore().edit(toConfigTableId(connectionId, '/a'), tablePath, shown, toUtf8Bytes('new'));
  await showDialog({ kind: 'saveAll', connectionId });
  const query = { profileId: null, path: null, below: true, from: 0, count: 10 };
  return {
    harness,
    connectionId,
    holdCalls,
    listHistory: async () => (await harness.call('history.list', query)).operations.map(({ nodes }) => nodes),
    /** Changes /a after the review has checked it. */
    async writeTheirs(theirs: string): Promise<void> {
      await waitFor(async () =>
        expect((await findControl('Change 2 values')).attributes('aria-busy')).not.toBe('true'),
      );
      harness.ensemble.put('/a', theirs);
    },
  };
}

test('Data and Key/value edits are one undo entry, and the ACL is named as left out', async () => {
  const { listHistory } = await review('new');
  await waitForText('The ACL of /a is not included');
  await click('Change 2 values');
  await waitForText('Changed 2 values');
  expect(await listHistory()).toEqual([2]);
});

test('values that need two transactions are not promised to change together', async () => {
  await review('a b '.repeat(100_000));
  await waitForText('so they are written in 2');
  expect(document.body.textContent).not.toContain('together or not at all');
});

test.each([
  ['edited in two places', 1, '/a'],
  ['exceeds jute.maxbuffer', 270_000, '/a/b'],
])('a value that is marked "%s" prevents the save', async (message, repeats, tablePath) => {
  const { listHistory } = await review('a b '.repeat(repeats), tablePath);
  await waitForText(message);
  expect([await isDisabled('Change 2 values'), await listHistory()]).toEqual([true, []]);
});

/** Opens Save all with these old and new values. */
async function reviewValues(
  changes: readonly (readonly [before: string, after: string])[],
  profile = {},
): Promise<void> {
  const { harness, connectionId, showDialog } = await openWindow(profile);
  harness.ensemble.put('/a');
  useWorkbenchStore().openNode(connectionId, '/a', true);
  for (const [at, [before, after]] of changes.entries()) {
    const path = `/a/${at}`;
    harness.ensemble.put(path, before);
    const shown = await harness.call('node.read', { connectionId, path });
    useConfigurationStore().edit(toConfigTableId(connectionId, '/a'), path, shown, toUtf8Bytes(after));
  }
  await showDialog({ kind: 'saveAll', connectionId });
}

test('broken JSON in the last of five values is named above the changes, and the button says "anyway"', async () => {
  await reviewValues(['1}', '2}', '3}', '4}', '5'].map((end) => ['{"retries":0}', `{"retries":${end}`]));
  expect((await findControl('Change 5 values anyway')).classes()).toContain('danger');
  expect(document.querySelector('.review-layout')?.textContent).toMatch(/^\/a\/4: The new data has a syntax error/);
});

test('a changed password is mentioned, but not coloured', async () => {
  await reviewValues([['db.password=old', 'db.password=new']]);
  await waitForText('A hidden secret has changed.');
  await waitFor(async () => expect(await isDisabled('Change 1 value')).toBe(false));
  expect(document.querySelectorAll('[role=dialog] :is(.warning, .error, .text-warning, .danger)')).toHaveLength(0);
});

test('Next and Previous change step through the changes of all values, and start again at the end', async () => {
  await reviewValues([
    ['a=1\nb=1\nc=1\nd=1', 'a=2\nb=2\nc=1\nd=2'],
    ['', 'e=1'],
  ]);
  await waitForText('3 changes');
  const visited: string[] = [];
  for (const direction of ['Next', 'Next', 'Next', 'Next', 'Previous']) {
    await click(`${direction} change`);
    visited.push([...document.querySelectorAll('[aria-current] .after .text')].map((line) => line.textContent).join());
  }
  expect(visited).toEqual(['a=2', 'd=2', 'e=1', 'a=2', 'e=1']);
  await waitForText('Change 3 of 3');
});

test('a pasted mask is a warning in the review, and no second question', async () => {
  const { listHistory } = await review('password=••••••');
  await waitForText('Applications would read these dots');
  expect(await listHistory()).toEqual([]);
  await click('Change 2 values anyway');
  await waitForText('Changed 2 values');
});

test('a value that another client has already written is not reported as changed by Save all', async () => {
  const { listHistory, writeTheirs } = await review('new');
  await writeTheirs('new');
  await click('Change 2 values');
  await waitForText('Zooscope did not overwrite');
  expect([useToastsStore().toasts, await listHistory()]).toEqual([[], []]);
  await click('Change 1 value');
  await waitForText('Changed 1 value');
});

test('a conflict shows the lines that the other client has changed, also in a long value', async () => {
  const lines = 'line\n'.repeat(30);
  const { writeTheirs } = await review(`${lines}max=2`, '/a/b', `${lines}max=1`);
  await writeTheirs(`${lines}max=3`);
  await click('Change 2 values');
  await findControl('Keep mine');
  expect(document.querySelector('.theirs')?.textContent).toMatch(/31−max=131\+max=3/);
});

test('Keep editing tries to withdraw the running save', async () => {
  const { holdCalls } = await review('new');
  const { release, count } = holdCalls('node.writeValues');
  await click('Change 2 values');
  await waitFor(() => expect(count()).toBe(1));
  await click('Keep editing');
  // A held call misses the cancellation, like a write that was already sent.
  release();
  await waitForText('It was too late to withdraw the save of 2 values');
});

test('a discarded save is not reported as withdrawn if its first transaction was written', async () => {
  const { harness, connectionId, holdCalls } = await review('x'.repeat(600_000));
  harness.ensemble.before = (operation, path) => {
    if (operation === 'setData' && path === '/a/b') harness.ensemble.put(path, 'theirs');
  };
  const { release, count } = holdCalls('node.writeValues');
  await click('Change 2 values');
  await waitFor(() => expect(count()).toBe(1));
  await click('Keep editing');
  useNodeStore().takeTheirs(connectionId, '/a');
  useConfigurationStore().discardEdit(toConfigTableId(connectionId, '/a'), '/a/b');
  release();
  await waitForText('Changed only 1 of 2 values');
  const texts = useToastsStore().recent.map(({ text }) => text);
  expect(texts.filter((text) => /withdr[ae]w/i.test(text))).toEqual([expect.stringContaining('It was too late')]);
});

test.each([
  [50, false],
  [51, true],
])('in production, %i values need the typed name: %s', async (total, needsName) => {
  await reviewValues(
    Array.from({ length: total }, () => ['old', 'new']),
    { environment: 'production', readOnly: true },
  );
  expect(document.body.textContent.includes('to confirm')).toBe(needsName);
  if (needsName) return;
  await click('Allow writes and change 50 values');
  await waitForText('Changed 50 values');
});
