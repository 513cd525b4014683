/** Tests commands whose own reads bring Apache servers down. No read may cost the quorum, or more than two servers. */

import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { probeServer } from '#core/client/probe-server.ts';
import { createNodeTcpTransport } from '#platform/network/node-transport.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { cryptoRandomGenerator } from '#platform/runtime/node-random.ts';
import { spawnCli } from '../../e2e/cli-process.ts';
import { startFaultProxy } from '../../support/fault-proxy.ts';
import { FATAL_LIST, startFragileEnsemble } from '../../support/fragile-ensemble.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../../support/process-guard.ts';
import { startRigBalancer } from '../../support/production-rig-balancer.ts';
import { RIG_USERS } from '../../support/production-rig.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { EMPTY_TIGHT_TREE, TIGHT_PATHS } from '../../support/tight-rig-tree.ts';

const LONG = { timeout: 120_000, interval: 200 };
/** Without the wait, the next server dies within two seconds. */
const OBSERVATION_MS = 8_000;
const HELD_LIST = /\/leaked\/locks was not listed again[^]*heaps[^]*--exclude/;
const home = createTemporaryDirectory();
let runs = 0;
afterAll(() => removeTemporaryDirectory(home));

function start(command: string, servers: string) {
  const placeholders: Record<string, string> = {
    SERVERS: servers,
    TREE: 'tree /leaked',
    NEW: join(home, `output-${++runs}`),
  };
  const args = command.split(' ').map((word) => placeholders[word] ?? word);
  const cli = spawnCli(home, args, { ZOOSCOPE_AUTH: `digest:${RIG_USERS.operator}` });
  onTestFinished(() => void cli.child.kill('SIGKILL'));
  return { ...cli, getOutput: () => cli.out() + cli.err() };
}

async function expectWait(command: string, servers: string, text = 'wait until the ensemble can spare'): Promise<void> {
  const cli = start(command, servers);
  await expect.poll(cli.getOutput, LONG).toContain(text);
  await delay(OBSERVATION_MS);
  expect(cli.child.exitCode, cli.getOutput()).toBeNull();
  cli.child.kill('SIGINT');
  await cli.ended;
}

describeWithPrerequisites(['java', 'zookeeper', 'haproxy'], 'a read that kills its server', () => {
  test('waits in an export, a search, a backup and the console, while three voters have none to spare', async () => {
    await using ensemble = await startFragileEnsemble({ tree: FATAL_LIST });
    for (const command of ['export SERVERS / -o NEW', 'find SERVERS / name absent', 'backup run SERVERS --to NEW']) {
      await expectWait(command, ensemble.group.connectString);
      expect(await ensemble.heal(), command).toEqual({ deaths: 1, fewestVoters: 2 });
    }
    await expectWait('sh SERVERS -c TREE', ensemble.group.connectString, 'Waiting: the connection');
    expect(await ensemble.heal()).toEqual({ deaths: 1, fewestVoters: 2 });
    expect(ensemble.countOutOfMemoryErrors()).toBe(4);
  }, 600_000);

  test('waits in a search through values of 900 kB', async () => {
    await using ensemble = await startFragileEnsemble({
      tree: { ...EMPTY_TIGHT_TREE, largeValues: 52, heapMegabytes: 64 },
    });
    await expectWait(`find SERVERS ${TIGHT_PATHS.largeValues} value absent`, ensemble.group.connectString);
    expect(await ensemble.heal()).toEqual({ deaths: 1, fewestVoters: 2 });
    expect(ensemble.countOutOfMemoryErrors()).toBe(1);
  }, 600_000);

  test('is held after two deaths behind a balancer, and an export that excludes it succeeds', async () => {
    await using ensemble = await startFragileEnsemble({ tree: FATAL_LIST, restartAfterMs: 1_000 });
    const addresses = ensemble.group.servers.map(({ connectString }) => connectString);
    const balancer = await startRigBalancer(addresses, {});
    onTestFinished(() => balancer.stop());
    const cli = start('export SERVERS / -o NEW', balancer.proxy.connectString);
    expect(await cli.ended, cli.getOutput()).toBe(3);
    expect(cli.getOutput()).toMatch(HELD_LIST);
    expect(await ensemble.heal()).toEqual({ deaths: 2, fewestVoters: 2 });
    const excluding = start(
      `export SERVERS / -o NEW --no-acl --exclude ${TIGHT_PATHS.locks}`,
      balancer.proxy.connectString,
    );
    expect(await excluding.ended, excluding.getOutput()).toBe(0);
    expect(ensemble.countOutOfMemoryErrors()).toBe(2);
  }, 600_000);

  test('is repeated once on five voters, which can spare one', async () => {
    await using ensemble = await startFragileEnsemble({ tree: FATAL_LIST, voters: 5 });
    const cli = start('export SERVERS / -o NEW', ensemble.group.connectString);
    expect(await cli.ended, cli.getOutput()).toBe(3);
    expect(cli.getOutput()).toMatch(HELD_LIST);
    expect(await ensemble.heal()).toEqual({ deaths: 2, fewestVoters: 3 });
  }, 600_000);

  test('waits on three voters, although two observers serve', async () => {
    await using ensemble = await startFragileEnsemble({ tree: FATAL_LIST, observers: 2 });
    const { servers } = ensemble.group;

    // The session must begin on a voter, so the observers become reachable only once it has. Paused observers would fall
    // behind, and a new leader has no heap to send them snapshots.
    const observers = await Promise.all(
      servers.slice(3).map(({ clientPort }) => startFaultProxy({ port: clientPort })),
    );
    for (const proxy of observers) onTestFinished(() => proxy.close());
    await Promise.all(observers.map((proxy) => proxy.reset()));

    const addresses = [...servers.slice(0, 3), ...observers].map(({ connectString }) => connectString);
    const waiting = expectWait('export SERVERS / -o NEW', addresses.join(','));
    await expect.poll(ensemble.countOutOfMemoryErrors, LONG).toBe(1);
    await Promise.all(observers.map((proxy) => proxy.heal()));
    await waiting;
    expect(await ensemble.heal()).toEqual({ deaths: 1, fewestVoters: 2 });
  }, 600_000);

  test('can end its wait behind a proxy that drops srvr, but not for a server without a quorum', async () => {
    await using ensemble = await startFragileEnsemble({ tree: EMPTY_TIGHT_TREE });
    const [first, ...others] = ensemble.group.servers;
    const transport = createNodeTcpTransport({ random: cryptoRandomGenerator });
    const probe = async () => {
      await using proxy = await startFaultProxy({ port: first!.clientPort });
      proxy.blackholeRepliesAfter('srvr');
      return await probeServer(transport, nodeJsClock, { host: proxy.host, port: proxy.port });
    };
    await expect.poll(probe, LONG).toBe('serving');
    await Promise.all(others.map((server) => server.kill()));
    await expect.poll(() => first!.mode(), LONG).toBeUndefined();
    expect(await probe()).toBe('silent');
  }, 600_000);
});
