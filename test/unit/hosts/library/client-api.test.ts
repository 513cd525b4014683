/** Tests the lock states, the elections and the connection options of `zooscope/client`. */

import { expect, test, vi } from 'vitest';
import * as library from '#hosts/library/client.ts';
import { startFaultProxy } from '#test/support/fault-proxy.ts';
import { startFakeKeeper } from '#test/support/keeper.ts';

test.each(['acquireLock', 'joinElection'] as const)('%s is suspended after a disconnect', async (recipe) => {
  await using server = await startFakeKeeper('new');
  const proxy = await startFaultProxy({ port: Number(server.connectString.split(':')[1]) });
  const client = await library.connect(`127.0.0.1:${proxy.port}`);
  try {
    await client.create('/a', null);
    const lock = await library[recipe](client, '/a');
    const czxid = (await client.exists(lock.path)).stat?.czxid;
    expect([lock.fencingToken, lock.state]).toEqual([czxid, 'held']);
    const changes: string[] = [];
    lock.onStateChange((state) => changes.push(`state ${state} ${lock.state}`));
    proxy.cut();
    await vi.waitFor(() => expect(changes).not.toEqual([]), 5_000);
    expect(changes[0]).toBe('state suspended suspended');
  } finally {
    await client.close();
    await proxy.close();
  }
});

test('a candidate leads once the one ahead of it has left', async () => {
  await using server = await startFakeKeeper('new');
  const client = await library.connect(server.connectString);
  try {
    await client.create('/a', null);
    const first = await library.joinElection(client, '/a');
    const second = await library.joinElection(client, '/a');
    await first.awaitLeadership();
    expect(await second.position()).toBe(1);
    await first.release();
    await second.awaitLeadership();
    expect(await second.position()).toBe(0);
  } finally {
    await client.close();
  }
});

test('maxInFlight limits the outstanding requests', async () => {
  await using server = await startFakeKeeper('new');
  const client = await library.connect(server.connectString, { maxInFlight: 2 });
  try {
    const replies = Array.from({ length: 50 }, () => client.exists('/').then(() => client.load.inFlight));
    expect(Math.max(...(await Promise.all(replies)))).toBeLessThanOrEqual(2);
  } finally {
    await client.close();
  }
  await expect(library.connect(server.connectString, { maxInFlight: 0 })).rejects.toThrow('maxInFlight');
});
