/** Tests the thresholds of an ensemble whose members are reachable only through a load balancer. */

import { expect, test } from 'vitest';
import { simulateHealthCheck } from '#test/support/health/simulated-checkup.ts';
import { createSimulatedHealthMonitor, SimulatedHealthEnsemble } from '#test/support/health/simulated-servers.ts';

/** Every address leads to the servers in turn. */
class BalancedEnsemble extends SimulatedHealthEnsemble {
  rotation = [1, 2, 3];
  #turn = 0;

  override answer(_id: number, command: string, nowMs: number): string {
    return super.answer(this.rotation[this.#turn++ % this.rotation.length]!, command, nowMs);
  }
}

const config = [1, 2, 3].map((id) => `server.${id}=zk-1${id}:2888:3888:participant`).join('\n');
const check = (servers: BalancedEnsemble) => simulateHealthCheck(servers, { listed: [1], config });

function startMonitor(servers: BalancedEnsemble) {
  const { monitor, target, read } = createSimulatedHealthMonitor(servers);
  Object.assign(target.serverQueries, { servers: [{ host: 'lb', port: 2181 }] });
  async function run(seconds: number): Promise<string[]> {
    const notifications = [];
    for (let elapsed = 0; elapsed < seconds; elapsed += 5) notifications.push(...(await read(5_000)).notifications);
    return notifications.map(({ state, alert }) => `${state} ${alert.rule} ${alert.facts['via']}`);
  }
  return { monitor, run };
}

test.each([1, 2, 3])('a check reports the thresholds that only server %d exceeds', async (id) => {
  const servers = new BalancedEnsemble();
  const figures = { watch_count: 2e6, digest_mismatches_count: 1, last_client_response_size: 900_000 };
  Object.assign(servers.at(id), { outstanding: 80, latencyMs: 300, figures });
  const { results, text } = await check(servers);
  expect(results).toMatchObject({ watches: 'warning', errors: 'error', packet: 'warning inferred' });
  expect(text).toContain('A server behind zk-1:2181 has 80 outstanding requests');
  expect(text).toContain('Average latency on a server behind zk-1:2181 is 300 ms');
});

test('healthy replies pass only the checks that hold for the whole ensemble', async () => {
  const servers = new BalancedEnsemble();
  servers.allowed = ['srvr'];
  expect((await check(servers)).results).toMatchObject({
    nodes: 'ok',
    outstanding: 'unknown sampled',
    watches: 'unknown untold mntr',
    lag: 'unknown partial',
  });
});

test('a check names the balancer, and does not call the members behind it down', async () => {
  const { results, text } = await check(new BalancedEnsemble());
  expect(results['listed']).toMatch(/^info/);
  expect(text).toContain('zk-1:2181 is a load balancer');
  expect(text).not.toContain('members are down');
});

test('an alert fires once although the balancer skips its server for a round, and resolves', async () => {
  const servers = new BalancedEnsemble();
  const { run } = startMonitor(servers);
  servers.at(2).figures = { watch_count: 2e6 };
  expect(await run(200)).toEqual([]);
  servers.rotation = [1, 3];
  await run(25);
  servers.rotation = [1, 2, 3];
  expect(await run(120)).toEqual(['firing watches balancer']);
  servers.at(2).figures = {};
  expect(await run(55)).toEqual(['resolved watches balancer']);
});

test('the counters of different servers raise no alert, and their rules are listed as unable to fire', async () => {
  const servers = new BalancedEnsemble();
  const { monitor, run } = startMonitor(servers);
  await run(15);
  servers.at(2).figures = { stale_sessions_expired: 900, digest_mismatches_count: 4 };
  expect(await run(300)).toEqual([]);
  expect(monitor.unmeasured.join(' ')).toBe('elections errors fsync flood latency lag packet expired memory disk');
});
