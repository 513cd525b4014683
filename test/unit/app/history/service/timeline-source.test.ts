import { expect, test } from 'vitest';
import type { EnsembleTarget } from '#app/connections/contract/target.ts';
import { isFromSameEnsemble, type TimelineQuery } from '#app/history/service/history-source.ts';
import { createStoredStateSource, type StoredState } from '#app/history/service/stored-states.ts';
import { encodeUtf8 } from '#core/base/utf8.ts';

const toTarget = (lineage: string, ctime: string, server = 'a:2181'): EnsembleTarget => ({
  servers: [server],
  route: '',
  chroot: '',
  lineage,
  fingerprint: { pzxid: '1', deletions: 0, znodes: [{ path: '/app', czxid: '1', ctime }] },
});

test.for<[string, EnsembleTarget | undefined, bigint, boolean, boolean]>([
  ['the same series of sessions', toTarget('now', '9'), 9n, false, true],
  ['a common znode', toTarget('old', '1'), 9n, false, true],
  ['a common znode of an ensemble that was replaced', toTarget('old', '1'), 9n, true, false],
  ['a common znode at another address', toTarget('old', '1', 'b:2181'), 5n, false, false],
  ['only the same address', toTarget('old', '9'), 9n, false, false],
  ['no target, but the live znode’s creation', undefined, 5n, false, true],
  ['no target and another creation time', undefined, 9n, false, false],
])('isFromSameEnsemble judges a record with %s', ([, recorded, ctime, isReplaced, expected]) => {
  const observed = { list: () => [{ kind: 'state', stat: { czxid: 5n, ctime: 5n } }] };
  const connection = { target: toTarget('now', '1'), binding: { isReplaced }, subscriptions: { observed } };
  const query = { connection, path: '/a' } as unknown as TimelineQuery;
  expect(isFromSameEnsemble(query, recorded, { czxid: 5n, ctime })).toBe(expected);
});

test('two chroots get their own versions from one backup', async () => {
  const source = createStoredStateSource(({ connection: { client } }) => {
    const point = { id: 'backup', origin: { kind: 'backup' }, atMs: 1 };
    const readZnode = () => Promise.resolve({ stat: {}, data: encodeUtf8(client.chroot) });
    const state = { point, root: client.chroot, bytes: 1, readZnode, isProven: () => true };
    return Promise.resolve({ states: [state as unknown as StoredState] });
  });

  for (const chroot of ['/a', '/b']) {
    const query = { connection: { client: { chroot } }, path: '/flag' } as unknown as TimelineQuery;
    expect((await source.readZnode(query)).records).toMatchObject([{ data: encodeUtf8(chroot) }]);
  }
});
