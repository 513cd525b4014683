/** Tests that a move onto itself is refused although the two servers seem to differ. */

import { expect, test } from 'vitest';
import type { ZooKeeper } from '#core/client/api.ts';
import {
  asReadOnly,
  createLiveEnsembleSubtreeRef,
  createSeededRandom,
  FakeTransferEnsemble,
  runTransferJob,
} from './engine-helpers.ts';

/** Shifts the zxids that a session's `sync` reports. */
function reportZxid(client: ZooKeeper, change: (zxid: bigint) => bigint): void {
  const sync = client.sync.bind(client);
  client.sync = (path) => sync(path).then((reply) => ({ ...reply, zxid: change(reply.zxid) }));
}

const SERVERS: Record<string, (client: ZooKeeper, ensemble: FakeTransferEnsemble) => void> = {
  'has just become the leader': (client) => reportZxid(client, () => 0x2_0000_0000n),
  'lags during the first check': (client) => {
    let syncs = 0;
    reportZxid(client, (zxid) => (++syncs <= 2 ? zxid - 1n : zxid));
  },
  'is outdated and read-only': (client) => {
    Object.defineProperty(client, 'lastZxid', { get: () => 1n, set: () => undefined });
  },
  'gets a write between all requests': (_client, ensemble) => {
    ensemble.after = () => ensemble.put(`/other-${ensemble.zxid}`);
  },
};

const CASES = Object.keys(SERVERS).flatMap((name) => [
  ['itself', name, '/app/config'],
  ['its parent', name, '/app'],
]);

test.each(CASES)('a move onto %s is refused if the target server %s', async (_target, name, to) => {
  const ensemble = Object.assign(new FakeTransferEnsemble(createSeededRandom(1)), { sessionsUseZxids: false });
  for (const path of ['/app', '/app/config']) ensemble.put(path, 'kept');
  const alias = ensemble.source({ host: 'alias' });
  const open: typeof alias.open = async (...args) => {
    const client = await alias.open(...args);
    SERVERS[name]!(client, ensemble);
    return name.endsWith('read-only') ? asReadOnly(client) : client;
  };
  const { end } = await runTransferJob({
    kind: 'move',
    from: createLiveEnsembleSubtreeRef(ensemble.source(), '/app/config'),
    to: createLiveEnsembleSubtreeRef({ ...alias, open }, to),
    policy: 'overwrite',
  });
  expect([end.failure?.code, ensemble.nodes.has('/app/config')]).toEqual(['IntoItself', true]);
});
