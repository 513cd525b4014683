/** Tests the client's write check and the ensemble fingerprint against the embedded server, in simulated time. */

import { expect, test } from 'vitest';
import { contradictsFingerprint, readEnsembleFingerprint } from '../../src/core/client/ensemble-fingerprint.ts';
import { createSeededRandom } from '../../src/core/base/random.ts';
import type { ClientOptions } from '../../src/core/client/api.ts';
import { connectZooKeeper } from '../../src/core/client/connect-zookeeper.ts';
import { Op } from '../../src/core/client/op.ts';
import { CreateMode } from '../../src/core/model/create-mode.ts';
import { UsageError } from '../../src/core/model/errors.ts';
import { LongRunSimulation } from './week-world.ts';

async function startEnsemble(startMs = 0) {
  const simulation = new LongRunSimulation();
  await simulation.startServer();
  await simulation.advance(startMs + 1);
  const { clock, transport } = simulation;
  const connect = (options: Partial<ClientOptions> = {}) =>
    connectZooKeeper({ connectString: '127.0.0.1:2181', clock, transport, random: createSeededRandom(1), ...options });
  const run = <T>(work: Promise<T>): Promise<T> => simulation.runUntilSettled(work);
  const client = connect();
  /** Creates each missing top-level znode and deletes each existing one. `.` is a write that changes no child. */
  const toggle = async (names: string): Promise<void> => {
    for (const name of names) {
      if (name === '.') await run(client.setData('/', null, -1));
      else await run(client.delete(`/${name}`, -1).catch(() => client.create(`/${name}`, null)));
    }
  };
  return { client, connect, run, toggle };
}

test('a write that was queued while it was allowed is not sent after the permission has ended', async () => {
  const { connect, run } = await startEnsemble();
  let refusal: UsageError | null = null;
  const client = connect({ checkWrite: () => refusal });
  const writes = [
    client.create('/a', null),
    client.setData('/', null, -1),
    client.setACL('/', [{ perms: 1, id: { scheme: 'world', id: 'anyone' } }], -1),
    client.delete('/a', -1),
    client.multi([Op.create('/b', null)]),
  ];
  refusal = new UsageError('ReadOnlyConnection', 'read-only');
  expect(await run(Promise.allSettled(writes))).toEqual(writes.map(() => ({ status: 'rejected', reason: refusal })));
  expect((await run(client.exists('/'))).stat).toMatchObject({ version: 0, aversion: 0, numChildren: 1 });
  await run(client.close());
});

test.each(['', '/a'])('no history of one ensemble contradicts an earlier fingerprint (chroot "%s")', async (chroot) => {
  const { connect, run, toggle } = await startEnsemble();
  const client = connect({ connectString: `127.0.0.1:2181${chroot}` });
  const random = createSeededRandom(7);
  const fingerprints = [];
  for (let step = 0; step < 40; step++) {
    fingerprints.push(await run(readEnsembleFingerprint(client)));
    await toggle('abc.'[random.uint32() % 4]!);
    expect(await run(Promise.all(fingerprints.map((each) => contradictsFingerprint(client, each))))).not.toContain(
      true,
    );
  }
});

test.each([
  ['is empty', 'aa', '', 9_000],
  ['has other znodes and a longer history', 'a', '.....bc', 9_000],
  ['created the znode with the same zxid', 'a', 'abb', 9_000],
  ['created the znode with a lower zxid', '..a', 'abbbb', 9_000],
  ['created the znode earlier, with a higher zxid', 'a', 'bbbba', 0],
])('an ensemble that %s contradicts the fingerprint', async (_title, recordedSteps, otherSteps, otherStartMs) => {
  const recorded = await startEnsemble(5_000);
  const other = await startEnsemble(otherStartMs);
  await recorded.toggle(recordedSteps);
  await other.toggle(otherSteps);
  const fingerprint = await recorded.run(readEnsembleFingerprint(recorded.client));
  expect(await other.run(contradictsFingerprint(other.client, fingerprint))).toBe(true);
});

test('a session that may no longer write can still close, which releases its ephemeral znodes at once', async () => {
  const { client: observer, connect, run } = await startEnsemble();
  let refusal: UsageError | null = null;
  const client = connect({ checkWrite: () => refusal });
  await run(client.create('/lock', null, { mode: CreateMode.EPHEMERAL }));
  refusal = new UsageError('ReadOnlyConnection', 'read-only');
  const closing = client.close();
  await run(observer.setData('/', null, -1));
  expect((await run(observer.exists('/lock'))).stat).toBeNull();
  await run(closing);
});
