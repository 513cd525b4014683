import { expect, test } from 'vitest';
import { createServiceHarness } from '../../shared/service/service-harness.ts';

async function browseReadOnly() {
  const h = createServiceHarness({ autoConnect: false });
  h.ensemble.put('/app');
  const connectionId = await h.open();
  const enter = async (...states: (typeof h.client.state)[]) => {
    for (const state of states) h.client.change(state, null);
    await h.clock.advance(300);
    return (await h.call('connections.list', {}))[0];
  };
  expect(h.client.options.canBeReadOnly).toBe(false);
  await h.call('connections.allowReadOnlyServer', { connectionId });
  expect(h.client.options).toMatchObject({ canBeReadOnly: true, prefersWritable: true });
  expect(await enter('connectedReadOnly')).toMatchObject({ acceptsReadOnlyServer: true, outdated: false });
  return { h, connectionId, enter };
}

test('the consent to a read-only server is not saved, and ends when the quorum returns', async () => {
  const { h, connectionId, enter } = await browseReadOnly();
  const state = await enter('connecting', 'connected');
  expect([state?.acceptsReadOnlyServer, state?.replaced]).toEqual([undefined, undefined]);
  expect(await h.call('profiles.list', {})).toMatchObject([{ canBeReadOnly: false }]);
  const { client } = h;
  await h.call('connections.allowReadOnlyServer', { connectionId });
  expect(h.client).toBe(client);
});

test('the session that follows a read-only one is checked for another ensemble', async () => {
  const { h, enter } = await browseReadOnly();
  await enter('connecting');
  h.ensemble.nodes.clear();
  h.ensemble.put('/other');
  h.client.sessionId = 0x7000_0000_0001n;
  expect(await enter('connected')).toMatchObject({ replaced: true });
});
