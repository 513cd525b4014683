/** Tests which shown values are kept for the marks of unread changes, and when they are dropped. */

import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { nextTick, shallowRef } from 'vue';
import { useSeenValues } from '#app/explorer/view/unread/use-seen-values.ts';
import type { Failure } from '#app/shared/contract/shapes.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import type { NodeReadResult } from '#app/znodes/contract/nodes.ts';
import { toStamp } from '#app/znodes/core/unread-changes.ts';
import { applyNodeReadFailure, createNodeEditorState } from '#app/znodes/view/stores/node-doc.ts';
import {
  MAX_RECENT_VALUES,
  MAX_SEEN_BYTES,
  MAX_SEEN_ZNODES,
  useSeenValuesStore,
} from '#app/znodes/view/stores/seen-values.ts';
import { useUnreadStore } from '#app/znodes/view/stores/unread.ts';
import { createServiceHarness, type ServiceHarness } from '../../shared/service/service-harness.ts';
import { openHarnessWindow } from '../../shared/view/harness-window.ts';

let harness: ServiceHarness;
let connectionId: string;
let first: NodeReadResult;
let closeWindow: () => void;

const toVersion = (version: number): NodeReadResult => ({
  ...first,
  stat: { ...first.stat, version, mzxid: first.stat.mzxid + BigInt(version) },
});
const show = (value: NodeReadResult): void => useSeenValuesStore().add(connectionId, value);
const isKept = ({ path, stat }: NodeReadResult): boolean =>
  useSeenValuesStore().find(connectionId, path, stat) !== null;

function markAsUnreadSince({ stat }: NodeReadResult): void {
  const change = { kind: 'changed', seen: toStamp(stat), current: null, atMs: 0, changesOften: false } as const;
  vi.spyOn(useUnreadStore(), 'get').mockReturnValue(change);
}

beforeEach(async () => {
  vi.stubGlobal('window', new EventTarget());
  harness = createServiceHarness();
  harness.ensemble.put('/a', 'one');
  connectionId = await harness.open();
  first = await harness.call('node.read', { connectionId, path: '/a' });
  closeWindow = await openHarnessWindow(harness);
});
afterEach(() => {
  closeWindow();
  vi.unstubAllGlobals();
});

test('the value that the user last saw outlasts any number of changes, until a later one has been seen', () => {
  const showVersions = (from: number, count: number): void =>
    Array.from({ length: count }, (_, at) => toVersion(from + at)).forEach(show);

  // The first changes are shown before they are known to be unread.
  showVersions(0, MAX_RECENT_VALUES);
  markAsUnreadSince(first);
  showVersions(100, MAX_RECENT_VALUES);
  expect([0, 1, 100].map(toVersion).map(isKept)).toEqual([true, false, true]);

  markAsUnreadSince(toVersion(100));
  showVersions(200, MAX_RECENT_VALUES);
  expect([0, 100].map(toVersion).map(isKept)).toEqual([false, true]);
});

test.each([
  ['bytes', 16, MAX_SEEN_BYTES / 16],
  ['znodes', MAX_SEEN_ZNODES, 1],
])('the znode that was shown longest ago is dropped at the limit of %s', (_limit, count, size) => {
  const data = new Uint8Array(size);
  const values = Array.from({ length: count + 1 }, (_, at) => ({ ...first, path: `/${at}`, data }));
  values.forEach(show);
  expect(values.filter((value) => !isKept(value)).map(({ path }) => path)).toEqual(['/0']);
});

test.each([
  ['NoAuth', false],
  ['ConnectionLoss', true],
])('after a read has failed with %s, keeping the value is %s', async (code, expected) => {
  const doc = shallowRef({ ...createNodeEditorState(connectionId, '/a'), base: first as NodeReadResult | null });
  useSeenValues(doc);
  doc.value = applyNodeReadFailure(doc.value, { code } as Failure);
  await nextTick();
  expect(isKept(first)).toBe(expected);
});

test('the values are dropped when the credentials change, but not by a write', async () => {
  show(first);
  const { czxid, ctime } = first.stat;
  await harness.call('node.write', { connectionId, path: '/a', data: null, version: 0, shown: { czxid, ctime } });
  expect(isKept(first)).toBe(true);

  await harness.call('connections.addAuth', { connectionId, scheme: 'digest', user: 'bob', secret: 'b' });
  expect(isKept(first)).toBe(false);
});

test('the values are dropped when their connection closes', async () => {
  show(first);
  await harness.call('connections.close', { connectionId });
  await nextTick();
  expect(isKept(first)).toBe(false);
});

test('nothing is kept while the setting is off', () => {
  show(first);
  const app = useAppStore();
  app.$patch({ settings: { ...app.settings, markUnreadChanges: false } });
  show(toVersion(1));
  expect([0, 1].map(toVersion).map(isKept)).toEqual([false, false]);
});
