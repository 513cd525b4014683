/** Tests what the banners, the Overview and the stop checks show for a sick ensemble, and behind a load balancer. */

import { expect, test, vi } from 'vitest';
import { h } from 'vue';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import type { ClusterStatus, ServerStatus } from '#app/ensemble/contract/cluster.ts';
import { useHealthTextFormatter } from '#app/ensemble/view/status/use-health-text-formatter.ts';
import ClusterView from '#app/ensemble/view/ClusterView.vue';
import { useClusterStore } from '#app/ensemble/view/stores/cluster.ts';
import { useEnsembleStatusStore } from '#app/ensemble/view/stores/status-store.ts';
import ConnectionBanners from '#app/window/view/ConnectionBanners.vue';
import '#features/maintenance/view/StopVerdictCell.vue';
import OverviewView from '#features/overview/view/OverviewView.vue';
import { createFakeClusterStatus } from '#test/support/fake-cluster.ts';
import { findControl, waitForText } from './support/controls.ts';
import { openWindow } from './support/window.ts';

const [leader, follower, down] = createFakeClusterStatus('').servers as [ServerStatus, ServerStatus, ServerStatus];
const BALANCER = 'lb:2181';

const behindBalancer = (reply: ServerStatus): Partial<ClusterStatus> => ({
  servers: [],
  members: [1n, 2n, 3n].map((id) => ({ id, votes: true, server: null, group: null, weight: 1n })),
  balancers: [BALANCER],
  balancerReplies: [{ ...reply, server: BALANCER }],
});

/** Opens a window whose session is in this state, and whose polls have this result. */
async function openWithStatus(
  connectString: string,
  state: 'connected' | 'connecting' | 'connectedReadOnly',
  fields: Partial<ClusterStatus>,
) {
  const { harness, connectionId, show } = await openWindow({ connectString });
  const status = { ...createFakeClusterStatus(connectionId), takesWrites: state === 'connected', ...fields };
  const call = harness.dispatcher.call.bind(harness.dispatcher);
  vi.spyOn(harness.dispatcher, 'call').mockImplementation(async (...args) => {
    if (args[1] === 'cluster.status') return { ok: true, value: status };
    return args[1] === 'cluster.watch' ? { ok: true, value: null } : call(...args);
  });
  if (state !== 'connected') harness.client.change(state, null);
  await harness.clock.advance(300);
  await useClusterStore().refresh(connectionId);
  const banners = () =>
    h(ConnectionBanners, { connection: useConnectionsStore().byId.get(connectionId)!, isUnreachable: false });
  return { connectionId, show, banners };
}

test('the banner names the serving members if the only listed server is down', async () => {
  const { show, banners } = await openWithStatus(down.server, 'connecting', {});
  await show(banners);
  await waitForText(`add ${leader.server},${follower.server} to the connection string`);
  await findControl('Edit connection…');
});

test('the banner suggests no other address if a listed server is serving', async () => {
  const { show, banners } = await openWithStatus(`${down.server},${follower.server}`, 'connecting', {});
  await show(banners);
  await waitForText('Not connected');
  expect(document.body.textContent).not.toContain('connection string');
});

test('during an election, the banner says only that', async () => {
  const failure = { ...down.failure!, code: 'NotServing' };
  const looking = [leader, follower].map(({ server }) => ({ ...down, server, reach: 'silent', failure }) as const);
  const { show, banners } = await openWithStatus(follower.server, 'connecting', { servers: [...looking, down] });
  await show(banners);
  await waitForText('Electing a leader');
  expect(document.body.textContent).not.toMatch(/Not connected|No leader yet/);
});

test('the offer and the tab name a read-only server behind a balancer', async () => {
  const fields = behindBalancer({ ...follower, role: 'read-only' });
  const { connectionId, show, banners } = await openWithStatus(BALANCER, 'connecting', fields);
  await show(banners);
  await waitForText('A server behind lb:2181 is in read-only mode. You can browse');
  expect(useHealthTextFormatter().formatBrief(useEnsembleStatusStore().of(connectionId)!)).toBe('Read-only mode');
});

test('a read-only session does not date the loss of the quorum, and the Overview detects applications', async () => {
  const servers = [{ ...follower, role: 'read-only' } as const];
  const { connectionId, show, banners } = await openWithStatus(follower.server, 'connectedReadOnly', { servers });
  await show(() => h('div', [banners(), h(OverviewView, { connectionId })]));
  await waitForText('This server has lost its quorum. Only reads work');
  await waitForText('No applications detected');
});

test('the Overview takes the version and the number of znodes from a reply through a balancer', async () => {
  const { connectionId, show } = await openWithStatus(BALANCER, 'connected', behindBalancer(leader));
  await show(() => h(OverviewView, { connectionId }));
  await waitForText('ZooKeeper 3.8.4');
  await waitForText('100,482');
});

test("Cluster shows a server's stop checks behind its cell, and no verdict for a server that is down", async () => {
  const servers = [{ ...leader, syncedFollowers: 1 }, follower, down];
  const { connectionId, show } = await openWithStatus(leader.server, 'connected', { servers });
  await show(() => h(ClusterView, { connectionId }));
  const findCell = (server: string) => document.querySelector<HTMLElement>(`[data-server="${server}"] .verdict`);
  await vi.waitFor(() => expect(findCell(down.server)?.textContent).toBe('–'));
  expect(document.body.textContent).not.toContain('Stop checks for');
  findCell(leader.server)?.click();
  await waitForText('Stop checks for zk');
  expect(document.querySelector('.inspector')).toBeNull();
});

test("Cluster opens a server's details only on a click", async () => {
  const { connectionId, show } = await openWithStatus(leader.server, 'connected', {});
  await show(() => h(ClusterView, { connectionId }));
  await waitForText('Members');
  expect(document.querySelector('.inspector')).toBeNull();
  document.querySelector<HTMLElement>(`[data-server="${leader.server}"]`)?.click();
  await waitForText('Address');
  expect(document.querySelector('.inspector')?.textContent).toContain(leader.server);
});
