/** HBase with two masters and three region servers. The tests build on each other, and must run in order. */

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { listLensProblemCodes } from '../support/products/problems.ts';
import { readFindingCodes, readSuggestedCommands } from './hadoop/launcher.ts';
import { HBASE_CLIENT_RETRIES, prepareHBaseCluster, type HBaseCluster } from './hbase/cluster.ts';
import { waitFor } from './support/processes.ts';

const START_MASTER = 'hbase-daemon.sh start master';
const START_REGION_SERVER = 'hbase-daemon.sh start regionserver';

let hbase: HBaseCluster;

const list = async (path: string) => (await hbase.recorder.client.getChildren(`/hbase/${path}`)).children;

/** Starts a server, waits until it has registered, and returns its name. */
async function start(kind: 'master' | 'backup' | 'regionserver'): Promise<string> {
  const name = await hbase.run(`start ${kind}`);
  await waitFor(`${name} to register`, async () => {
    const rows = (await hbase.recorder.readLive())?.tables.slice(0, 2).flatMap((table) => table.rows);
    return rows?.some(({ cells }) => cells[0] === name);
  });
  return name;
}

async function waitUntilInitialized(master: string): Promise<void> {
  await waitFor(`${master} to initialize`, async () => (await hbase.run(`initialized ${master}`)) === 'true');
}

/** Returns the active master and the server of hbase:meta, as HBase's own client reports them. */
async function locate(): Promise<{ master: string; meta: string }> {
  const [master = '', meta = ''] = (await hbase.run('locate')).split(' ');
  return { master, meta };
}

/** Waits until the lens reports exactly these findings, including notes. */
async function waitForCodes(...codes: string[]): Promise<void> {
  const read = async () => (await readFindingCodes(hbase.recorder)).sort();
  await expect.poll(read, { timeout: 180_000, interval: 500 }).toEqual(codes.sort());
}

async function record(scenario: string, findings: string[], toolOutput: unknown = null): Promise<void> {
  await hbase.recorder.waitForProblems(findings);
  await hbase.recorder.record(scenario, findings, toolOutput);
}

/** Runs a command that the lens suggests for this finding. */
async function followAdvice(code: string, index = 0): Promise<string> {
  return hbase.run((await readSuggestedCommands(hbase.recorder, code))[index] ?? '');
}

/** Stops the active master, starts a new one, and waits until the backup has taken over. */
async function restartActiveMaster(): Promise<void> {
  const [backup = ''] = await list('backup-masters');
  await hbase.run(`stop ${(await locate()).master}`);
  await waitUntilInitialized(backup);
  await start('master');
}

describe('HBase 2.6', () => {
  beforeAll(async () => {
    hbase = await prepareHBaseCluster('2.6.4');
    const master = await start('master');
    for (let count = 0; count < 3; count++) await start('regionserver');
    await waitUntilInitialized(master);
    await hbase.run('create');
  });
  afterAll(() => hbase?.close());

  test('a healthy cluster has no findings, and its switches are not in ZooKeeper', async () => {
    await waitForCodes('noBackupMaster');
    expect(await readSuggestedCommands(hbase.recorder, 'noBackupMaster')).toEqual([START_MASTER]);
    await start('master');
    await hbase.run('put');
    await hbase.run('balance_switch false');
    expect((await hbase.recorder.client.exists('/hbase/balancer')).stat).toBeNull();
    await waitForCodes();
    await record('healthy', [], await locate());
  });

  test('a rolling restart under load causes no warning', async () => {
    const { problems, readings } = await hbase.recorder.collectProblems(async () => {
      await restartActiveMaster();
      // Like graceful_stop.sh, this moves the regions off each server before it stops the server.
      for (const server of await list('rs')) {
        await hbase.run(`unload ${server}`);
        await waitFor(`${server} to be empty`, async () => (await hbase.run(`regions ${server}`)) === '0');
        await hbase.run('put');
        await hbase.run(`stop ${server}`);
        await start('regionserver');
      }
    });
    expect(problems).toEqual([]);
    expect(readings).toBeGreaterThan(5);
    await waitForCodes();
  });

  test('draining is a note, unless all region servers are draining', async () => {
    for (const server of await list('rs')) await hbase.run(`decommission_regionservers ${server}`);
    await record('all-draining', ['allDraining']);
    await followAdvice('allDraining');
    await waitForCodes('draining');
    for (let count = 0; count < 2; count++) await followAdvice('draining');
    await waitForCodes();
  });

  test('a deleted meta location stops new clients, until the master restarts', async () => {
    const { master } = await locate();
    const [backup = ''] = await list('backup-masters');
    await hbase.recorder.client.delete('/hbase/meta-region-server', -1);
    await record('meta-missing', ['metaMissing']);
    await hbase.configure({ 'hbase.client.retries.number': 1 });
    await expect(hbase.run('put')).rejects.toThrow(/meta/i);
    await hbase.configure({ 'hbase.client.retries.number': HBASE_CLIENT_RETRIES });
    expect(await readSuggestedCommands(hbase.recorder, 'metaMissing')).toEqual(['hbase-daemon.sh restart master']);
    await hbase.run(`stop ${master}`);
    await waitUntilInitialized(backup);
    await start('master');
    await waitForCodes();
    await hbase.run('put');
  });

  test('WALs pile up for a peer that is unreachable or disabled', async () => {
    // The replication peer is unreachable, because no HBase cluster runs at /standby.
    await hbase.run(`add_peer ${hbase.connectString}:/standby`);
    await hbase.run('roll 10');
    await waitForCodes('replicationBacklog');
    await record('backlog', ['replicationBacklog'], await followAdvice('replicationBacklog'));
    await hbase.run('disable_peer dr');
    await record('peer-disabled', ['peerDisabled']);
    await followAdvice('peerDisabled');
    await hbase.recorder.waitForProblems(['replicationBacklog']);
    await hbase.run('disable_peer dr');
  });

  test('without a master, hbase:meta and the queues of a stopped server are not reassigned', async () => {
    const { master, meta } = await locate();
    for (const server of [...(await list('backup-masters')), master]) await hbase.run(`stop ${server}`);
    await start('backup');
    await record('no-master', ['noMaster', 'peerDisabled']);
    await hbase.run('put');
    await hbase.run(`stop ${meta}`);
    await waitForCodes('noMaster', 'metaOnDeadServer', 'peerDisabled', 'unclaimedQueues');
    await record('meta-server-down', ['metaOnDeadServer', 'noMaster', 'peerDisabled'], { meta });
    expect(await readSuggestedCommands(hbase.recorder, 'noMaster')).toEqual([START_MASTER]);
    await start('master');
    await waitForCodes('peerDisabled');
    await hbase.run('put');
    await record('queues-claimed', ['peerDisabled'], { meta });
    await followAdvice('peerDisabled', 1);
    await waitForCodes();
  });

  test('without region servers, hbase:meta stays unavailable until one starts', async () => {
    for (const server of await list('rs')) await hbase.run(`stop ${server}`);
    // Accept either of two findings for hbase:meta. Which one appears depends on whether the master has already started
    // to move hbase:meta off the last region server.
    const problems = await waitFor('the outage to be reported', async () => {
      const codes = listLensProblemCodes(await hbase.recorder.readLive());
      return /^meta(NotOpen|OnDeadServer),noRegionServers$/.test(codes.join()) ? codes : null;
    });
    if (problems.includes('metaNotOpen')) await record('no-region-servers', problems);
    expect(await readSuggestedCommands(hbase.recorder, 'noRegionServers')).toEqual([START_REGION_SERVER]);
    await start('regionserver');
    await waitForCodes();
    await waitFor('a write', async () => (await hbase.run('put')) === '');
  });

  test('a cluster that was shut down has one warning, and starts again', async () => {
    await hbase.run('shutdown');
    await waitFor(
      'the servers to stop',
      async () => (await list('rs')).length + (await list('backup-masters')).length === 0,
    );
    await record('shut-down', ['shutDown']);
    expect(await readSuggestedCommands(hbase.recorder, 'shutDown')).toEqual([START_MASTER, START_REGION_SERVER]);
    const master = await start('master');
    await start('regionserver');
    await waitUntilInitialized(master);
    await waitForCodes('noBackupMaster');
  });
});

describe('HBase 2.5', () => {
  beforeAll(async () => {
    hbase = await prepareHBaseCluster('2.5.12');
    const master = await start('master');
    await start('regionserver');
    await waitUntilInitialized(master);
  });
  afterAll(() => hbase?.close());

  test('the switches are in ZooKeeper', async () => {
    await hbase.run('balance_switch false');
    await hbase.run('other_switches false');
    await waitForCodes('balancerOff', 'noBackupMaster');
    await record('switches-off', []);
    await followAdvice('balancerOff');
    expect(await hbase.run('balancer_enabled')).toBe('true');
    await waitForCodes('noBackupMaster');
  });
});
