/** Tests the rules that turn observed stats into an unread change. */

import { expect, test } from 'vitest';
import {
  applyObservation,
  followZnode,
  getUnreadChange,
  markSeen,
  type FollowedZnode,
  type ZnodeStamp,
} from '#app/znodes/core/unread-changes.ts';

const MINUTE_MS = 60_000;

function createStamp(version: number, fields: Partial<ZnodeStamp> = {}): ZnodeStamp {
  const { czxid = 100n } = fields;
  return { czxid, mzxid: czxid + BigInt(version), version, aversion: 0, isEphemeral: false, ...fields };
}

const observe = (znode: FollowedZnode, stamp: ZnodeStamp | null, { nowMs = 0, isOwn = false, zxid = 500n } = {}) =>
  applyObservation(znode, { stamp, zxid: stamp?.mzxid ?? zxid }, { nowMs, isOwn });
const follow = (stamp: ZnodeStamp | null = createStamp(0)) => observe(followZnode(stamp, 0), stamp, { zxid: 1n });
const getKind = (znode: FollowedZnode) => getUnreadChange(znode, false)?.kind ?? null;
const EPHEMERAL = createStamp(0, { isEphemeral: true });

test.each([
  [createStamp(0), createStamp(0), null],
  [createStamp(0), createStamp(1), 'changed'],
  [createStamp(0), createStamp(0, { aversion: 1 }), 'aclChanged'],
  [createStamp(0), createStamp(0, { czxid: 200n }), 'recreated'],
  [createStamp(0), { ...EPHEMERAL, czxid: 200n, mzxid: 200n }, 'recreated'],
  [createStamp(0), null, 'deleted'],
  [null, createStamp(0), 'created'],
  [null, EPHEMERAL, null],
  [EPHEMERAL, null, null],
  [EPHEMERAL, createStamp(0, { czxid: 200n, isEphemeral: true }), null],
  [EPHEMERAL, createStamp(1, { isEphemeral: true }), 'changed'],
])('from %o to %o, the change is %s', (seen, now, kind) => {
  expect(getKind(observe(follow(seen), now))).toBe(kind);
});

test('several changes add up against the state that was last seen', () => {
  const znode = observe(observe(follow(), createStamp(1)), createStamp(2));
  expect(getUnreadChange(znode, false)).toMatchObject({ seen: { version: 0 }, current: { version: 2 } });
  expect(getKind(observe(observe(follow(null), createStamp(0)), null))).toBeNull();
});

test("an own write adds no mark, and leaves that of another client's write", () => {
  expect(getKind(observe(follow(), createStamp(1), { isOwn: true }))).toBeNull();
  expect(getKind(observe(observe(follow(), createStamp(1)), createStamp(2), { isOwn: true }))).toBe('changed');
});

test('a late observation of an older state is ignored', () => {
  expect(getKind(observe(follow(createStamp(2)), createStamp(1)))).toBeNull();
  expect(getKind(observe(follow(createStamp(0, { aversion: 1 })), createStamp(0)))).toBeNull();
  expect(getKind(observe(follow(), null, { zxid: 99n }))).toBeNull();
  expect(getKind(observe(observe(follow(), null), createStamp(0)))).toBe('deleted');
});

test('a stored state that is newer than a restored ensemble counts as changed', () => {
  expect(getKind(observe(followZnode(createStamp(5), 0), createStamp(2)))).toBe('changed');
});

test('seeing an outdated value keeps the mark of the later versions', () => {
  const znode = observe(follow(createStamp(1)), createStamp(3));
  expect(getUnreadChange(markSeen(znode, createStamp(2)), false)?.seen?.version).toBe(2);
  expect(getUnreadChange(markSeen(znode, createStamp(0)), false)?.seen?.version).toBe(1);
  expect(getKind(markSeen(znode, createStamp(3)))).toBeNull();
});

test.each([
  { count: 10, step: 1, intervalMs: 30_000, isOften: true },
  { count: 9, step: 1, intervalMs: 1_000, isOften: false },
  { count: 20, step: 1, intervalMs: 40_000, isOften: false },
  { count: 1, step: 60, intervalMs: MINUTE_MS, isOften: true },
  { count: 1, step: 3_600, intervalMs: 60 * MINUTE_MS, isOften: true },
  { count: 1, step: 12, intervalMs: 60 * MINUTE_MS, isOften: false },
])('$count times $step versions every $intervalMs ms is often: $isOften', ({ count, step, intervalMs, isOften }) => {
  let znode = follow();
  for (let at = 1; at <= count; at++) znode = observe(znode, createStamp(at * step), { nowMs: at * intervalMs });
  expect(getUnreadChange(znode, false)?.changesOften).toBe(isOften);
  expect(getUnreadChange(znode, true)?.changesOften).toBe(false);
});

test('the deletion of a znode that changed often gets a mark', () => {
  const deleted = observe(observe(follow(), createStamp(50)), null);
  expect(getUnreadChange(deleted, false)).toMatchObject({ kind: 'deleted', changesOften: false });
});
