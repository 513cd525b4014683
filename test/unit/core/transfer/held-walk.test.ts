/** Tests the walk that a copy keeps in memory. */

import { expect, test } from 'vitest';
import { HeldWalk } from '#core/transfer/consistent/held-walk.ts';
import type { NodeRecord } from '#core/transfer/record.ts';
import { isSkippedEntry, type NodeSkipReason, type ZnodeRecordOrSkippedEntry } from '#core/transfer/source.ts';

const BASE = { kind: 'persistent', ttlMs: null, acl: null, aclMasked: false, stat: null, changed: false } as const;
const record = (path: string, version = 0): NodeRecord => ({ ...BASE, path, data: Uint8Array.of(version) });
const skipped = (path: string, left: NodeSkipReason) => ({ path, left, kind: 'persistent', message: null }) as const;

function hold(...batches: ZnodeRecordOrSkippedEntry[][]): HeldWalk {
  const walk = new HeldWalk();
  for (const batch of batches) walk.add(batch);
  return walk;
}

async function list(walk: HeldWalk, ...range: Parameters<HeldWalk['read']>): Promise<string[]> {
  const entries = (await Array.fromAsync(walk.read(...range))).flat();
  return entries.map((entry) => `${entry.path}=${isSkippedEntry(entry) ? entry.left : entry.data![0]}`);
}

test('patches replace, insert and delete entries in traversal order', async () => {
  const walk = hold([record(''), record('b'), record('b/x')], [skipped('c', 'vanished'), record('d'), record('f')]);
  const added = ['g/x', 'g', 'b', 'b/y', 'a', 'c'].map((path) => [path, record(path, 1)] as const);
  walk.patch(new Map([...added, ['d', null], ['e', null]]));

  expect(await list(walk, null)).toEqual(['=0', 'a=1', 'b=1', 'b/x=0', 'b/y=1', 'c=1', 'f=0', 'g=1', 'g/x=1']);
  expect(await list(walk, 'b/x', (path) => !path.startsWith('g'))).toEqual(['b/y=1', 'c=1', 'f=0']);
});

test('a skipped znode stays, unless its parent is gone', async () => {
  const below = [skipped('a/excluded', 'excluded'), skipped('a/lock', 'ephemeral')];
  const walk = hold(
    [record(''), record('a')],
    [...below, skipped('excluded', 'excluded'), skipped('lock', 'ephemeral')],
  );
  walk.patch(new Map(['a', 'a/lock', 'lock'].map((path) => [path, null])));

  expect(await list(walk, null)).toEqual(['=0', 'excluded=excluded', 'lock=ephemeral']);
});
