/** Tests which changes are labelled as the user's own. */

import { expect, test } from 'vitest';
import { matchOwnWrites, matchOwnWritesSince } from '#app/compare/view/changes/change-facts.ts';
import type { OwnWrite } from '#app/history/contract/evidence.ts';
import type { Stat } from '#core/model/stat.ts';

const at = (version: number, aversion = 0, czxid = 1n) => ({ czxid, version, aversion });
const write = (change: OwnWrite['change'], replacedVersion = 0, czxid = 1n): OwnWrite => ({
  path: '',
  change,
  czxid,
  replacedVersion,
  replacedMs: 0,
  atMs: 0,
  isUnconfirmed: false,
});

test.each([
  ['its only write', at(1), at(2), [write('setData', 1)], 'own'],
  ['one of two writes', at(1), at(3), [write('setData', 1), write('setData', 1)], 'partlyOwn'],
  ['the value, but not the ACL', at(1), at(2, 1), [write('setData', 1)], 'partlyOwn'],
  ['an older version', at(1), at(2), [write('setData', 0)], null],
  ['another znode at the path', at(1), at(2), [write('setData', 1, 9n)], null],
  ['a write of a killed job', at(1), at(2), [{ ...write('setData', 1), isUnconfirmed: true }], 'perhapsOwn'],
  ['a write that a killed job has not made', at(1), at(1), [{ ...write('setData', 1), isUnconfirmed: true }], null],
  ['its deletion', at(1), null, [write('delete', 1)], 'own'],
  ['its creation and ACL', null, at(0, 1), [write('create'), write('setAcl')], 'own'],
  ['only the deletion before a recreation', at(1), at(0, 0, 2n), [write('delete', 1)], 'partlyOwn'],
])('a journal with %s', (_name, before, now, writes, share) => {
  expect(matchOwnWrites(before, now, writes).share).toBe(share);
});

const set = (version: number, replacedMs: number, atMs = 150) => ({ ...write('setData', version), replacedMs, atMs });

test.each([
  ['its only write', 0n, [set(2, 50)], 'own'],
  ['both writes', 0n, [set(1, 50), set(2, 120)], 'own'],
  ['the write after another client’s', 0n, [set(2, 120)], 'partlyOwn'],
  ['that write, and one before the time', 0n, [set(0, 0, 50), set(2, 120)], 'partlyOwn'],
  ['the write before another client’s', 0n, [set(1, 50)], 'partlyOwn'],
  ['only a write before the time', 0n, [set(1, 20, 50)], null],
  ['the writes, but not the creation', 110n, [set(0, 110), set(1, 120), set(2, 130)], 'partlyOwn'],
  ['the writes and the creation', 110n, [write('create'), set(0, 110), set(1, 120), set(2, 130)], 'own'],
])('since 100 and without an earlier state, a journal with %s', (_name, ctime, writes, share) => {
  expect(matchOwnWritesSince(100, { ...at(3), ctime } as Stat, writes).share).toBe(share);
});
