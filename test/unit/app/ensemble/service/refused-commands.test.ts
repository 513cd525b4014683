/** Tests that all users of a connection share the record of refused four-letter commands. */

import { expect, test } from 'vitest';
import { createServiceHarness } from '../../shared/service/service-harness.ts';

const REFUSED = ['conf', 'cons', 'mntr', 'wchs'];

async function openDefaultServer() {
  const h = createServiceHarness();
  const server = { received: 100 };
  h.commandReplies.set(
    'zk1:2181 srvr',
    async () => `Zookeeper version: 3.9.7-x\nReceived: ${server.received++}\nZxid: 0x1\nMode: standalone\n`,
  );
  for (const command of REFUSED)
    h.commandReplies.set(`zk1:2181 ${command}`, `${command} is not executed because it is not in the whitelist.\n`);
  const connectionId = await h.open({ connectString: 'zk1:2181' });
  /** Uses every view once, and returns the refused commands that were sent. */
  async function useViews(): Promise<string[]> {
    const start = h.sentCommands.length;
    await h.clock.advance(60_000);
    await h.call('cluster.status', { connectionId });
    await h.call('cluster.serverReports', { connectionId, server: 'zk1:2181' });
    await h.call('sessions.list', { connectionId });
    const sent = h.sentCommands.slice(start).map((command) => command.replace('zk1:2181 ', ''));
    return sent.filter((command) => REFUSED.includes(command)).sort();
  }
  return { h, server, connectionId, useViews };
}

test('each refused command is sent once, whichever view needs it and however much time passes', async () => {
  const { useViews } = await openDefaultServer();
  expect(await useViews()).toEqual(REFUSED);
  expect(await useViews()).toEqual([]);
});

test.each(['Refresh', 'a reconnect', 'a restart of the server'])('%s retries refused commands once', async (cause) => {
  const { h, server, connectionId, useViews } = await openDefaultServer();
  await useViews();
  if (cause === 'Refresh') await h.call('cluster.status', { connectionId, refresh: true });
  else if (cause === 'a restart of the server') server.received = 0;
  else for (const state of ['connecting', 'connected'] as const) h.client.change(state, null);
  expect(await useViews()).toEqual(expect.arrayContaining(['conf', 'cons', 'wchs']));
  expect(await useViews()).toEqual([]);
});
