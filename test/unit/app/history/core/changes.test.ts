/** Tests which connection and which key may undo an entry of the shared history. */

import { expect, test } from 'vitest';
import type { HistoryOperation } from '#app/history/contract/history.ts';
import { isOnConnection } from '#app/history/core/changes.ts';
import { buildActivityEntries, findLastWrite } from '#app/jobs/view/activity-entries.ts';

const TARGET = { servers: ['zk:2181'], route: '', chroot: '' };
const SAVE: HistoryOperation = {
  operationId: 'save',
  atMs: 1,
  ensemble: 'orders',
  profileId: 'orders',
  target: TARGET,
  kind: 'setData',
  path: '/a',
  nodes: 1,
  bytes: 1,
  state: 'done',
};

test.each([
  ['a command’s entry with the same target', { origin: 'command' }, true],
  ['a command’s entry behind a tunnel', { origin: 'command', target: { ...TARGET, route: 'ssh bastion' } }, false],
  ['a command’s entry with another chroot', { origin: 'command', target: { ...TARGET, chroot: '/a' } }, false],
  ['the entry of another saved connection', {}, false],
] as const)('a connection of the window lists %s: %j', (_name, fields, isListed) => {
  expect(isOnConnection({ ...SAVE, ...fields }, { profileId: 'other', target: TARGET })).toBe(isListed);
});

test.each([
  [undefined, 'later'],
  ['command', 'save'],
  ['sh', 'save'],
] as const)('if the last write on a saved connection has the origin %s, Ctrl+Z takes "%s"', (origin, operationId) => {
  const entries = buildActivityEntries([], [{ ...SAVE, operationId: 'later', atMs: 2, origin }, SAVE]);
  expect(findLastWrite(entries, 'orders')).toMatchObject({ operationId });
});
