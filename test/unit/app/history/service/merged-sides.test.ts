/** Tests how the undo of a move tells its two sides apart, for ensembles that the simulation cannot make. */

import { Readable } from 'node:stream';
import { expect, test } from 'vitest';
import { compareSides } from '#app/history/service/merged-sides.ts';
import type { MoveCopies } from '#app/history/service/move-route.ts';
import { UNKNOWN_STAT } from '#app/history/service/read-before-image.ts';
import type { PlannedUndoEntry } from '#app/history/service/undo-plan.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { ConnectionLostError } from '#core/model/errors.ts';
import type { Stat } from '#core/model/stat.ts';

const OLD: Stat = { ...UNKNOWN_STAT, czxid: 5n, ctime: 500n, mzxid: 5n, mtime: 500n };
const WRITTEN: Stat = { ...OLD, mzxid: 9n, mtime: 900n };

/** It has `/app`, and `/app/x` with the given stat. An error makes every read fail. */
function createClient(child: Stat | Error, chroot = ''): ZooKeeper {
  const client = {
    chroot,
    sync: () => (child instanceof Error ? Promise.reject(child) : Promise.resolve()),
    exists: (path: string) => Promise.resolve({ stat: path === '/app' ? OLD : child }),
    scheduler: { map: <T>(items: T[], _signal: unknown, read: (item: T) => unknown) => Promise.all(items.map(read)) },
  };
  return client as unknown as ZooKeeper;
}

test.each([
  ['one ensemble', 'merged', createClient(WRITTEN), WRITTEN],
  ['an ensemble and its backup', 'distinct', createClient(OLD), WRITTEN],
  ['a backup in which the move has not written yet', 'distinct', createClient(OLD), OLD],
  ['two chroots', 'distinct', createClient(WRITTEN, '/old'), WRITTEN],
  ['a source that fails', 'unknown', createClient(new ConnectionLostError('lost', false)), WRITTEN],
  ['a source without a connection', 'unknown', null, WRITTEN],
] as const)('for %s, the sides of a move that overwrites /app/x are %s', async (_name, expected, source, copy) => {
  const copies = { route: { paths: [{ from: '/app', to: '/app' }] }, locateOriginal: (path: string) => path };
  const entry = { image: { path: '/app/x', action: 'setData', stat: OLD } } as PlannedUndoEntry;

  const relation = await compareSides({
    copies: copies as MoveCopies,
    target: createClient(copy),
    findSource: () => Promise.resolve(source),
    readCopies: () => Readable.from([[entry]]),
    signal: new AbortController().signal,
  });
  expect(relation).toBe(expected);
});
