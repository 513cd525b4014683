/** Tests the actions in the menu of a connection's tab. */
// @module-tag slow

import { flushPromises } from '@vue/test-utils';
import { expect, test, vi } from 'vitest';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { useConnectionActions } from '#app/window/view/use-connection-actions.ts';
import { click } from './support/controls.ts';
import { openWindow } from './support/window.ts';

test.for([
  { isOtherData: false, asks: false },
  { isOtherData: true, asks: false },
  { isOtherData: true, asks: true },
])('Reconnect accepts other data at the same address only after a warning: %o', async ({ isOtherData, asks }) => {
  const { harness, connectionId, show } = await openWindow({}, { autoConnect: false });
  const connections = useConnectionsStore();
  await show();

  async function reconnect(isConfirmed = false): Promise<boolean> {
    await useConnectionActions().reopenConnection.run(connections.byId.get(connectionId)!);
    if (isConfirmed) await click('Reconnect');
    await flushPromises();
    return connect();
  }

  async function connect(): Promise<boolean> {
    // The upper bits of a session ID identify the run of its server.
    harness.client.sessionId = BigInt(harness.clients.length) << 44n;
    harness.client.change('connected', null);
    await harness.clock.advance(300);
    return connections.byId.get(connectionId)?.replaced === true;
  }

  harness.ensemble.put('/app');
  await connect();

  if (isOtherData) {
    harness.ensemble.nodes.clear();
    harness.ensemble.put('/other');
  }
  if (asks) {
    const impact = await connections.getCloseImpact(connectionId);
    vi.spyOn(connections, 'getCloseImpact').mockResolvedValueOnce({
      ...impact,
      ephemerals: { count: 1, first: ['/lock'] },
    });
  }
  expect(await reconnect(asks)).toBe(isOtherData);
  expect(await reconnect()).toBe(false);
  expect(harness.clients).toHaveLength(3);
});
