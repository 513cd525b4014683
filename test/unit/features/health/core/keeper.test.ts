/** Tests Health on simulated ClickHouse Keeper servers, whose replies follow Keeper's FourLetterCommand.cpp. */

import { expect, test } from 'vitest';
import { formatHealthFinding } from '#features/health/core/messages/format-findings.ts';
import { parseEnsembleConfig } from '#app/ensemble/core/parse-config.ts';
import { startFakeKeeper } from '#test/support/keeper.ts';
import { runLiveHealthCheck } from '#test/support/health/live-checkup.ts';
import { simulateHealthCheck } from '#test/support/health/simulated-checkup.ts';
import { createSimulatedHealthMonitor, SimulatedHealthEnsemble } from '#test/support/health/simulated-servers.ts';

const config = [1, 2, 3].map((id) => `server.${id}=zk-${id}:9234;participant;1`).join('\n');
const keeperOptions = { product: 'keeper', config, acls: { keeper: [], clickhouse: [] } } as const;

function useKeeperReplies(
  servers: SimulatedHealthEnsemble,
  overrides: Record<string, string> = {},
): SimulatedHealthEnsemble {
  servers.all.forEach((server, index) => {
    const isLeader = index + 1 === servers.leader;
    server.answers = {
      // ClickHouse Keeper's zxid is a plain counter without an epoch. This value exceeds 32 bits on some servers, to
      // check that the upper bits are not read as a ZooKeeper epoch.
      srvr: `ClickHouse Keeper version: v24.1.1.2048-stable-5a024dfc\nLatency min/avg/max: 0/1/9\nReceived: 9\nSent: 9\nConnections: 1\nOutstanding: 0\nZxid: ${2 ** 32 - 2 + index * 500}\nMode: ${isLeader ? 'leader' : 'follower'}\nNode count: 40\n`,
      mntr: `zk_watch_count\t1\nzk_approximate_data_size\t723\nzk_open_file_descriptor_count\t310\nzk_max_file_descriptor_count\t10240\n${isLeader ? 'zk_synced_followers\t2\n' : ''}`,
      lgif: 'last_log_idx\t101\nlast_committed_log_idx\t100\nleader_committed_log_idx\t101\n',
      conf: `server_id=${index + 1}\ntcp_port=9181\nsession_timeout_ms=30000\n`,
      dirs: 'snapshot_dir_size: 1000\nlog_dir_size: 1000\n',
      ...overrides,
    };
  });
  return servers;
}

test('a healthy Keeper gets no ZooKeeper-only check, and only read-only commands', async () => {
  const { results, sent, text } = await simulateHealthCheck(
    useKeeperReplies(new SimulatedHealthEnsemble()),
    keeperOptions,
  );
  const fine = 'leader down lag latency outstanding descriptors nodes data watches voters hosts settings listed words';
  expect(results).toEqual({
    // ClickHouse Keeper returns an empty ACL for a znode that is open to everyone, and the check must warn about that
    // znode.
    acl: 'warning',
    ...Object.fromEntries(
      ['errors', 'fsync', 'memory', 'sessions', 'snapshots'].map((each) => [each, 'unknown keeper']),
    ),
    ...Object.fromEntries(fine.split(' ').map((each) => [each, 'ok'])),
  });
  expect(sent).toEqual(['conf', 'dirs', 'lgif', 'mntr', 'srvr']);
  expect(text).toContain('Anyone can modify /clickhouse\n');
  expect(text).not.toMatch(/zoo\.cfg|apache/i);
});

test('an old Keeper without lgif has unknown lag, and a disabled mntr names Keeper’s own setting', async () => {
  const { results, text } = await simulateHealthCheck(
    useKeeperReplies(new SimulatedHealthEnsemble(), { lgif: '', mntr: '' }),
    keeperOptions,
  );
  expect(results).toMatchObject({ down: 'ok', lag: 'unknown untold lgif', words: 'info' });
  expect(text).toContain('four_letter_word_white_list');
});

test('a Keeper that holds our session and has srvr disabled is not reported as failing', async () => {
  const { results } = await simulateHealthCheck(
    useKeeperReplies(new SimulatedHealthEnsemble(), { srvr: '' }),
    keeperOptions,
  );
  expect(results).toMatchObject({ leader: 'unknown noServer', down: 'unknown noServer', voters: 'ok' });
  expect(results).not.toHaveProperty('quotas');
});

test('lag comes from lgif, zxids have no epoch, and a new leader is an election', async () => {
  const servers = useKeeperReplies(new SimulatedHealthEnsemble());
  const { read, monitor } = createSimulatedHealthMonitor(servers);
  await read(5_000);
  const { evidence, events } = await read(5_000);
  expect(evidence.status.servers).toMatchObject(Array(3).fill({ lag: 1, epoch: null, counter: null }));
  expect([evidence.sample.leader, evidence.sample.epoch, events]).toEqual(['zk-3:2181', null, []]);
  expect(monitor.unmeasured).toEqual(['errors', 'fsync', 'packet', 'expired', 'memory']);

  servers.leader = 2;
  useKeeperReplies(servers).at(1).answers['lgif'] = 'last_committed_log_idx\t100\nleader_committed_log_idx\t600\n';
  expect((await read(5_000)).events).toMatchObject([{ kind: 'election', server: 'zk-2:2181' }]);
  expect((await read(120_000)).notifications.map(({ alert }) => formatHealthFinding(alert))).toMatchObject([
    { title: 'zk-1:2181 is 500 transactions behind the leader', why: 'Clients of this server read stale data.' },
  ]);
});

test('a dead follower is down, although the leader still counts it as synced', async () => {
  const servers = useKeeperReplies(new SimulatedHealthEnsemble());
  servers.at(1).state = 'down';
  expect((await simulateHealthCheck(servers, keeperOptions)).text).toMatch(
    /zk-1:2181 is down\n +Voting members online: 2 of 3/,
  );
});

test('a learner in /keeper/config has no vote, and its priority is not a port', () => {
  const servers = [1, 2].map((id) => ({ host: `zk-${id}`, port: 9181 }));
  expect(parseEnsembleConfig('server.1=zk-1:9234;participant;1\nserver.2=zk-2:9234;learner;1', servers)).toMatchObject([
    { id: 1n, votes: true, server: 'zk-1:9181' },
    { id: 2n, votes: false, server: 'zk-2:9181' },
  ]);
});

test.each(['old', 'new'] as const)(
  'the health check of the fake %s Keeper keeps its connection, and finds a stopped member',
  async (release) => {
    await using keeper = await startFakeKeeper(release, { servers: 3 });
    const healthy = { leader: 'ok', down: 'ok', lag: 'ok', voters: 'ok', settings: 'ok', acl: 'warning' };
    expect(await runLiveHealthCheck(keeper.connectString)).toMatchObject(healthy);
    await keeper.members[2]?.stop();
    expect(await runLiveHealthCheck(keeper.connectString)).toMatchObject({ leader: 'ok', down: 'error' });
    expect(keeper.unknownOperations).toEqual([]);
    expect([...new Set(keeper.receivedCommands)].sort()).toEqual(['conf', 'dirs', 'lgif', 'mntr', 'srvr']);
  },
);
