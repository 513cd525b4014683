/** What the view of locks makes of a report: what a lock is called, what stands first, what a filter finds. */

import { expect, test } from 'vitest';
import type { Coordination, Participant } from '../../../src/contract/coordination.ts';
import { inUrgency, lockName, matching } from '../../../src/view/components/locks/lock-rows.ts';
import { isSecret } from '../../../src/view/components/services/service-rows.ts';

const somebody = (who: string, sinceMs: number): Participant => ({
  node: '/x', session: 1n, lasting: false, address: '10.0.0.1:5', server: null, connected: true, expiresAtMs: null, who, sinceMs, mode: null, instance: null,
});
const lock = (path: string, kind: Coordination['kind'], waitsSinceMs: number | null): Coordination => ({
  path, kind, madeBy: null, holders: [somebody(`holder of ${path}`, 0)], holdersTotal: 1, limit: 1, untilMs: null, usualMs: null,
  waiting: waitsSinceMs === null ? [] : [somebody('next', waitsSinceMs)], waitingTotal: waitsSinceMs === null ? 0 : 1,
});

test('a lock is called by its path below the folder of locks', () => {
  expect(lockName('/locks/invoices/4711', ['/locks', '/election'])).toBe('invoices/4711');
  expect(lockName('/locks', ['/locks'])).toBe('locks');
  expect(lockName('/jobs/a', ['/'])).toBe('a');
});

test('what is wrong stands first, then the longest wait; elections stand behind locks', () => {
  const all = [lock('/e', 'election', 1), lock('/idle', 'lock', null), lock('/short', 'lock', 900), lock('/long', 'lock', 100), lock('/wrong', 'lock', null)];
  const finding = { code: 'holderGone', tone: 'wrong', subject: { kind: 'node', path: '/wrong' }, facts: {}, paths: [], repair: null } as const;
  expect(inUrgency(all, [{ ...finding, paths: [] }], 1_000).map(({ path }) => path)).toStrictEqual(['/wrong', '/long', '/short', '/idle', '/e']);
});

test('the filter looks at paths, clients and machines', () => {
  const all = [lock('/a', 'lock', null), lock('/b', 'lock', 5)];
  expect(matching(all, 'NEXT')).toStrictEqual([all[1]]);
  expect(matching(all, '10.0.0')).toStrictEqual(all);
});

test('names of secrets are known, and not taken for others', () => {
  for (const name of ['api-key', 'password', 'db.secret', 'key', 'accessToken', 'private_key']) expect(isSecret(name), name).toBe(true);
  for (const name of ['zone', 'monkey', 'keyspace', 'version']) expect(isSecret(name), name).toBe(false);
});
