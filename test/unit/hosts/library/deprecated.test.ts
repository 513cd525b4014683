/** Tests that the deprecated names of `zooscope/client` behave like their replacements. */

import { expect, expectTypeOf, test, vi } from 'vitest';
import * as library from '#hosts/library/client.ts';
import { startFaultProxy } from '#test/support/fault-proxy.ts';
import { startFakeKeeper } from '#test/support/keeper.ts';

test('the deprecated functions and types are the current ones', () => {
  expect(library.takeLock).toBe(library.acquireLock);
  expect(library.standForElection).toBe(library.joinElection);
  expect(library.count).toBe(library.addToCounter);
  expect(library.register).toBe(library.registerService);
  expectTypeOf<library.Held>().toEqualTypeOf<library.Lock>();
  expectTypeOf<library.PlaceOptions>().toEqualTypeOf<library.LockOptions>();
});

test.each(['acquireLock', 'joinElection'] as const)('%s reports "suspended" as "unsure" in hold', async (recipe) => {
  await using server = await startFakeKeeper('new');
  const proxy = await startFaultProxy({ port: Number(server.connectString.split(':')[1]) });
  const client = await library.connect(`127.0.0.1:${proxy.port}`);
  try {
    await client.create('/a', null);
    const lock = await library[recipe](client, '/a');
    const czxid = (await client.exists(lock.path)).stat?.czxid;
    expect([lock.fencingToken, lock.fence, lock.state, lock.hold]).toEqual([czxid, czxid, 'held', 'held']);
    const changes: string[] = [];
    lock.onStateChange((state) => changes.push(`state ${state} ${lock.state}`));
    lock.onChange((hold) => changes.push(`hold ${hold} ${lock.hold}`));
    proxy.cut();
    await vi.waitFor(() => expect(changes).not.toEqual([]), 5_000);
    expect(changes.slice(0, 2)).toEqual(['state suspended suspended', 'hold unsure unsure']);
  } finally {
    await client.close();
    await proxy.close();
  }
});

test('leads() and ahead() work like awaitLeadership() and position()', async () => {
  await using server = await startFakeKeeper('new');
  const client = await library.connect(server.connectString);
  try {
    await client.create('/a', null);
    const first = await library.joinElection(client, '/a');
    const second = await library.joinElection(client, '/a');
    await first.awaitLeadership();
    expect([await second.position(), await second.ahead()]).toEqual([1, 1]);
    await first.release();
    await second.leads();
    expect([await second.position(), await second.ahead()]).toEqual([0, 0]);
  } finally {
    await client.close();
  }
});

test.each(['maxInFlight', 'inFlightMax'])('%s limits the outstanding requests', async (option) => {
  await using server = await startFakeKeeper('new');
  const client = await library.connect(server.connectString, { [option]: 2 });
  try {
    const replies = Array.from({ length: 50 }, () => client.exists('/').then(() => client.load.inFlight));
    expect(Math.max(...(await Promise.all(replies)))).toBeLessThanOrEqual(2);
  } finally {
    await client.close();
  }
  await expect(library.connect(server.connectString, { [option]: 0 })).rejects.toThrow('maxInFlight');
});
