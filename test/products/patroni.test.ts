/**
 * Runs a real Patroni cluster and causes each failure that the Patroni lens can report. The tests then follow the
 * lens's advice to fix the failure. Each test depends on the state that the previous test left.
 */

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startApacheStandalone } from '../support/apache.ts';
import type { ServerGroupHandle } from '../support/server-group.ts';
import { PATRONI_MEMBERS, PATRONI_VERSION, PatroniCluster, type PatroniMemberName } from './patroni/cluster.ts';
import { listSuggestedCommands, waitForSuggestedCommand, waitForFinding, waitForNoFindings } from './support/advice.ts';
import { waitFor } from './support/processes.ts';
import { ProductZnodeRecorder } from './support/recorder.ts';

const ROOT = '/service/orders';
const FOLLOWING = /following a leader/;
const LEADING = /the leader with the lock/;

let servers: ServerGroupHandle;
let cluster: PatroniCluster;
let recorder: ProductZnodeRecorder;

const openRecorder = (root: string): Promise<ProductZnodeRecorder> =>
  ProductZnodeRecorder.open({
    connectString: servers.connectString,
    product: `Patroni ${PATRONI_VERSION}`,
    name: 'patroni',
    lens: { id: 'patroni', root },
  });

beforeAll(async () => {
  servers = await startApacheStandalone({ config: { maxSessionTimeout: '60000' } });
  cluster = await PatroniCluster.prepare(servers.connectString);
  recorder = await openRecorder(ROOT);
});

afterAll(async () => {
  await cluster?.close();
  await recorder?.close();
  await servers?.stopAll();
});

const readText = async (name: string): Promise<string> =>
  Buffer.from((await recorder.client.getData(`${ROOT}/${name}`)).data ?? []).toString();
const createZnode = (path: string, text = ''): Promise<unknown> => recorder.client.create(path, Buffer.from(text));
const editConfig = (options: string): Promise<string> => cluster.shell(`patronictl edit-config --force ${options}`);

/**
 * Waits until the lens reports these problems and the members have reported their WAL positions, then records the tree.
 */
async function record(scenario: string, problems: readonly string[]): Promise<void> {
  await recorder.waitForProblems(problems);
  await delay(11_000);
  await recorder.record(scenario, problems, await cluster.list());
}

async function waitForStreaming(...names: PatroniMemberName[]): Promise<void> {
  for (const name of names)
    await waitFor(`${name} to stream`, async () => (await readText(`members/${name}`)).includes('"streaming"'));
}

async function startReplica(name: PatroniMemberName): Promise<void> {
  await cluster.start(name).waitForLog(FOLLOWING);
  await waitForStreaming(name);
}

async function switchOverTo(name: PatroniMemberName, ...replicas: PatroniMemberName[]): Promise<void> {
  if ((await readText('leader')) !== name) await cluster.shell(`patronictl switchover --force --candidate ${name}`);
  await waitFor(`${name} to lead`, async () => (await readText(`members/${name}`)).includes('"primary"'));
  await waitForStreaming(...replicas);
}

/**
 * Runs `work` while writing 400 kB of WAL per second. In one Patroni cycle (`loop_wait`), the WAL then grows by about
 * twice `maximum_lag_on_failover`.
 */
async function underLoad(work: () => Promise<void>): Promise<void> {
  const progress = { isDone: false, writes: 0 };
  const write = async (): Promise<void> => {
    while (!progress.isDone) {
      // Writes fail while the primary restarts.
      const written = cluster.writeWal(200_000).then(() => progress.writes++);
      await Promise.allSettled([written, delay(500)]);
    }
  };
  await Promise.all([write(), work().finally(() => (progress.isDone = true))]);
  expect(progress.writes).toBeGreaterThan(50);
}

/**
 * Waits until a replica's last reported WAL position is more than 1 MiB behind the leader's position. The replica is
 * not really lagging. Only its report is outdated.
 */
async function waitForOutdatedReport(): Promise<void> {
  await waitFor('an outdated report', async () => {
    await cluster.writeWal(1_100_000);
    const { optime } = JSON.parse(await readText('status')) as { optime: number };
    const reports = await Promise.all(['pg2', 'pg3'].map((name) => readText(`members/${name}`)));
    return reports.some((text) => optime - (JSON.parse(text) as { xlog_location: number }).xlog_location > 1_048_576);
  });
}

test('a new cluster bootstraps, and has no successor until a replica joins', async () => {
  const leader = cluster.start('pg1');
  await waitForFinding(recorder, 'bootstrapping');
  await leader.waitForLog(LEADING);
  await recorder.waitForProblems(['noSuccessor']);
  await startReplica('pg2');
  await startReplica('pg3');
  await waitForNoFindings(recorder);
});

test('write load, a rolling restart and switchovers cause no warning', async () => {
  const { problems, readings } = await recorder.collectProblems(() =>
    underLoad(async () => {
      await delay(45_000);
      await waitForOutdatedReport();
      await recorder.record('loaded', []);
      for (const name of PATRONI_MEMBERS) await cluster.shell(`patronictl restart orders ${name} --force`);
      for (const name of PATRONI_MEMBERS.toReversed()) {
        await waitForStreaming(...PATRONI_MEMBERS.filter((each) => each !== 'pg1' && each !== name));
        await cluster.stop(name);
        await startReplica(name);
      }
      await switchOverTo('pg1', 'pg2', 'pg3');
      await switchOverTo('pg2', 'pg1', 'pg3');
      await delay(35_000);
    }),
  );
  expect(problems).toEqual([]);
  expect(readings).toBeGreaterThan(100);
  await waitForNoFindings(recorder);
  await record('healthy', []);
});

test('a scheduled switchover is cancelled and a pending restart is done by the suggested commands', async () => {
  await editConfig('-p shared_buffers=64MB -s synchronous_mode=true');
  await waitFor('a synchronous standby', async () => /"sync_standby":"pg/.test(await readText('sync')));
  const { sync_standby: standby } = JSON.parse(await readText('sync')) as { sync_standby: string };
  await cluster.shell(`patronictl switchover --force --candidate ${standby} --scheduled 2099-01-01T03:00+00:00`);
  await record('scheduled', []);
  await cluster.shell(await waitForSuggestedCommand(recorder, 'scheduled'));
  const { problems } = await recorder.collectProblems(async () => {
    for (const name of PATRONI_MEMBERS)
      await cluster.shell(await waitForSuggestedCommand(recorder, 'pendingRestart', name), ['now', 'y', '']);
    await waitForNoFindings(recorder);
  });
  expect(problems).toEqual([]);
  expect(await cluster.sql('show shared_buffers')).toBe('64MB');
});

test('in strict synchronous mode, commits wait until a replica is started', async () => {
  await editConfig('-s synchronous_mode_strict=true');
  await cluster.stop('pg1', 'pg3');
  await waitForFinding(recorder, 'restarting');
  await record('strict', ['noSuccessor', 'noSyncStandby']);
  await expect(cluster.sql('create table blocked ()', 'pg2', 10_000)).rejects.toMatchObject({ killed: true });
  await startReplica('pg1');
  await recorder.waitForProblems([]);
  await cluster.sql('create table unblocked ()');
  await startReplica('pg3');
  await editConfig('-s synchronous_mode=quorum -s synchronous_mode_strict=false');
  await waitFor('two voters', async () => (await readText('sync')).includes('pg1,pg3'));
  await record('quorum', []);
  await editConfig('-s synchronous_mode=false');
});

test('a paused cluster does not fail over until it is resumed', async () => {
  await cluster.shell('patronictl pause --wait');
  await record('paused', ['paused']);
  await cluster.pgCtl('pg2', 'stop');
  await record('paused-without-leader', ['pausedWithoutLeader']);
  await cluster.shell(await waitForSuggestedCommand(recorder, 'pausedWithoutLeader'));
  await waitForNoFindings(recorder);
  await switchOverTo('pg2', 'pg1', 'pg3');
});

test('a replica that was promoted manually is a second primary until the cluster is resumed', async () => {
  await cluster.shell('patronictl pause --wait');
  await cluster.pgCtl('pg3', 'promote');
  await record('second-primary', ['paused', 'secondPrimary']);
  await cluster.shell(await waitForSuggestedCommand(recorder, 'paused'));
  await waitFor('pg3 to be demoted', async () => (await cluster.sql('select pg_is_in_recovery()', 'pg3')) === 't');
  await cluster.writeWal(3e6);
  await cluster.shell(await waitForSuggestedCommand(recorder, 'lagging', 'reinit orders pg3'), ['y']);
  await waitForStreaming('pg3');
  await waitForNoFindings(recorder);
});

test('a streaming replica that lags is reported without advice to erase it', async () => {
  await delay(30_000);
  const receiver = Number(await cluster.sql('select pid from pg_stat_wal_receiver', 'pg3'));
  expect(receiver).toBeGreaterThan(1);
  process.kill(receiver, 'SIGSTOP');
  try {
    await cluster.writeWal(5e6);
    await record('lagging', ['lagging']);
    expect(listSuggestedCommands(await waitForFinding(recorder, 'lagging'))).toEqual([]);
  } finally {
    process.kill(receiver, 'SIGCONT');
  }
  await waitForNoFindings(recorder);
});

test('a replica that cannot start is rebuilt by the suggested command', async () => {
  await cluster.stop('pg3');
  rmSync(join(cluster.dataFolder('pg3'), 'pg_notify'), { recursive: true });
  cluster.start('pg3');
  const command = await waitForSuggestedCommand(recorder, 'notRunning', 'reinit orders pg3');
  await cluster.shell(command, ['y', 'y']);
  await waitForStreaming('pg3');
  await waitForNoFindings(recorder);
});

test('a replica whose WAL is gone stays on its old timeline until it is rebuilt', async () => {
  await editConfig('-s postgresql.use_slots=false -p wal_keep_size=16MB');
  await cluster.stop('pg3');
  await cluster.writeWal(30e6);
  await delay(11_000);
  await switchOverTo('pg1', 'pg2');
  await switchOverTo('pg2', 'pg1');
  await cluster.sql('select pg_drop_replication_slot(slot_name) from pg_replication_slots where not active');
  await cluster.sql('checkpoint');
  cluster.start('pg3');
  await record('stuck', ['lagging', 'oldTimeline']);
  await cluster.shell(await waitForSuggestedCommand(recorder, 'oldTimeline', 'reinit orders pg3'), ['y']);
  await waitForStreaming('pg3');
  await waitForNoFindings(recorder);
});

/**
 * Stops the replicas pg3 and pg1, so that they fall 6 MB and 3 MB behind. It then stops the leader and restarts both
 * replicas.
 */
async function loseLeaderWithLaggingReplicas(): Promise<void> {
  for (const name of ['pg3', 'pg1'] as const) {
    await cluster.stop(name);
    await cluster.writeWal(3e6);
  }
  await cluster.stop('pg2');
  await recorder.waitForProblems(['noMembers']);
  await Promise.all([cluster.start('pg1'), cluster.start('pg3')].map((each) => each.waitForLog(/not the healthiest/)));
  await recorder.waitForProblems(['nobodyFit']);
}

test('when every replica is too far behind, starting the previous leader helps', async () => {
  await loseLeaderWithLaggingReplicas();
  await record('behind', ['nobodyFit']);
  await cluster.start('pg2').waitForLog(LEADING);
  await waitForStreaming('pg1', 'pg3');
  await waitForNoFindings(recorder);
});

test('when every replica is too far behind, the suggested failover promotes the most advanced one', async () => {
  await loseLeaderWithLaggingReplicas();
  await cluster.shell(await waitForSuggestedCommand(recorder, 'nobodyFit'), ['y']);
  await waitForStreaming('pg3');
  await waitForNoFindings(recorder);
  expect(await readText('leader')).toBe('pg1');
});

test('a persistent leader lock blocks failover until its member replaces it or it is deleted', async () => {
  const blockElection = async (): Promise<void> => {
    await cluster.stop('pg3', 'pg1');
    await createZnode(`${ROOT}/leader`, 'pg1');
    await cluster.start('pg3').waitForLog(FOLLOWING);
    await waitForFinding(recorder, 'persistentLeader');
  };
  await blockElection();
  await cluster.start('pg1').waitForLog(LEADING);
  await waitForStreaming('pg3');
  await waitForNoFindings(recorder);
  await blockElection();
  await record('persistent-leader', ['persistentLeader']);
  await recorder.client.delete(`${ROOT}/leader`, -1);
  await waitFor('pg3 to accept writes', () => cluster.sql('select 1'));
});

test('an unusable watchdog leaves the cluster without a leader for a reason that the znodes do not show', async () => {
  await cluster.stop('pg3');
  const watchdog = { mode: 'required', device: join(cluster.dataFolder('pg3'), 'no-watchdog') };
  await cluster.start('pg3', { watchdog }).waitForLog(/Watchdog device is not usable/);
  // The lens reports no leader while the member starts, and then an election until the status is older than `ttl`.
  await waitFor('pg3 to run', async () => (await readText('members/pg3')).includes('"running"'));
  await record('no-leader', ['noLeader']);
  await cluster.stop('pg3');
  await recorder.waitForProblems(['noMembers']);
});

test('the command for a Citus group selects that group', async () => {
  // The test does not need a real Citus installation. patronictl finds a Citus group by its znode path. If no member
  // responds, patronictl edits the znode directly.
  const root = '/service/sharded/1';
  for (const path of ['/service/sharded', root, `${root}/members`]) await createZnode(path);
  for (const name of ['config', 'initialize']) await createZnode(`${root}/${name}`, await readText(name));
  await createZnode(`${root}/failover`, '{"member":"pg1","scheduled_at":"2099-01-01T03:00:00+00:00"}');
  const group = await openRecorder(root);
  await cluster.shell(await waitForSuggestedCommand(group, 'scheduled', 'sharded --group 1'));
  expect((await group.readLive())?.findings.map(({ code }) => code)).toEqual(['noMembers']);
  await group.close();
});

test('a member without data waits for a bootstrap until the cluster is removed', async () => {
  rmSync(cluster.dataFolder('pg1'), { recursive: true });
  await cluster.start('pg1').waitForLog(/waiting for leader to bootstrap/);
  await record('wiped', ['waitsForBootstrap']);
  const command = await waitForSuggestedCommand(recorder, 'waitsForBootstrap');
  // The step says to stop first: a running member can recreate its znodes while patronictl deletes them.
  await cluster.stop('pg1');
  await cluster.shell(command, ['orders', 'Yes I am aware']);
  await cluster.start('pg1').waitForLog(LEADING);
  await recorder.waitForProblems(['noSuccessor']);
});
