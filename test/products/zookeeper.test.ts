/**
 * Tests health monitoring, the exported Prometheus rules and the ZooKeeper lens on real Apache releases from Maven
 * Central.
 */

import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { connect } from '../../src/hosts/library/client.ts';
import { formatPrometheusRules } from '../../src/features/health/core/exports/prometheus-rules.ts';
import { DEFAULT_ALERT_RULES } from '../../src/features/health/core/rules/rules.ts';
import { createApacheLauncher } from '../support/apache.ts';
import { resolveApacheClasspath, startApacheRelease, startApacheReleaseEnsemble } from '../support/apache-maven.ts';
import { resolveClasspath } from '../support/maven.ts';
import { runLiveHealthCheck } from '../support/health/live-checkup.ts';
import { pickFreePorts } from '../support/ports.ts';
import { removeTemporaryDirectory, createTemporaryDirectory } from '../support/process-guard.ts';
import { startServers, type ServerGroupHandle } from '../support/server-group.ts';
import { FAST_START_JVM_OPTIONS } from './support/processes.ts';
import { ProductZnodeRecorder } from './support/recorder.ts';

const TIMEOUT_MS = 900_000;
const EMPTY = new Uint8Array();

async function openLens(group: ServerGroupHandle, version: string): Promise<ProductZnodeRecorder> {
  const recorder = await ProductZnodeRecorder.open({
    connectString: group.connectString,
    product: `ZooKeeper ${version}`,
    name: 'zookeeper',
    lens: { id: 'zookeeper', root: '/zookeeper' },
  });
  onTestFinished(() => recorder.close());
  return recorder;
}

async function listFindings(recorder: ProductZnodeRecorder): Promise<string[] | undefined> {
  return (await recorder.readLive())?.findings.map(({ code, confidence }) => `${code} ${confidence}`);
}

test.each([
  ['3.4.14', 'unknown release 3.5', 'unknown release 3.5'],
  ['3.5.10', 'ok', 'ok'],
])(
  'the check-up of a healthy %s ensemble passes only what that release reports',
  async (version, memory, voters) => {
    await using group = await startApacheReleaseEnsemble(version, { servers: 3 });
    const results = await runLiveHealthCheck(group.connectString);
    expect(results).toMatchObject({ leader: 'ok', down: 'ok', lag: 'ok', consistency: 'ok', memory, voters });
    for (const point of ['errors', 'fsync', 'sessions', 'snapshots'])
      expect(results[point]).toBe('unknown release 3.6');
    expect(results).toMatchObject({ settings: 'ok', words: 'ok', version: 'warning inferred' });
  },
  TIMEOUT_MS,
);

/**
 * Checks with promtool that the exported Prometheus query for elections evaluates to `value`. `readings` holds the
 * servers' `mntr` replies at successive times.
 */
function expectElections(release: string, readings: readonly (readonly string[])[], value: number): void {
  const rules = formatPrometheusRules(DEFAULT_ALERT_RULES, { release, job: 'zk', juteMaxBuffer: 1e6 });
  const expr = /ZooKeeperElections\n +expr: '(.*) > 3'/.exec(rules)?.[1];
  const input_series = (readings[0] ?? []).map((_reply, server) => ({
    series: `election_time_count{job="zk",instance="${server}"}`,
    values: readings.map((replies) => `${/zk_cnt_election_time\t(\d+)/.exec(replies[server] ?? '')?.[1]}x9`).join(' '),
  }));
  const promql_expr_test = [{ expr, eval_time: '15m', exp_samples: [{ labels: '{job="zk"}', value }] }];
  const folder = createTemporaryDirectory();
  onTestFinished(() => removeTemporaryDirectory(folder));
  const suite = join(folder, 'suite.yml');
  writeFileSync(suite, JSON.stringify({ tests: [{ interval: '1m', input_series, promql_expr_test }] }));
  expect(execFileSync('promtool', ['test', 'rules', suite], { encoding: 'utf8' })).toContain('SUCCESS');
}

test(
  'on 3.6, the election query counts a lost leader once, and the lens notes four voters',
  async () => {
    await using group = await startApacheReleaseEnsemble('3.6.4', { servers: 4 });
    const recorder = await openLens(group, '3.6.4');
    expect(await listFindings(recorder)).toEqual(['evenVoters confirmed']);
    const leader = await group.leader();
    const others = group.servers.filter((server) => server !== leader);
    const read = (): Promise<string[]> => Promise.all(others.map((server) => server.fourLetterWord('mntr')));
    const before = await read();
    expect(await leader.fourLetterWord('mntr')).not.toContain('leader_unavailable_time');
    await leader.kill();
    await group.leader();
    await Promise.all(others.map((server) => server.waitServing()));
    expectElections('3.6', [before, before], 0);
    expectElections('3.6', [before, await read()], 1);
    // An ensemble of four voters loses its quorum when a second server fails.
    await others[0]?.kill();
    await expect.poll(() => others[1]?.mode(), { timeout: 60_000 }).toBeUndefined();
  },
  TIMEOUT_MS,
);

test(
  '3.10 reports its heap under new names, and two voters survive no failure',
  async () => {
    await using group = await startApacheReleaseEnsemble('3.10.0', { servers: 2 });
    const recorder = await openLens(group, '3.10.0');
    const leader = await group.leader();
    expect(await leader.fourLetterWord('envi')).not.toContain('os.memory');
    expect(await runLiveHealthCheck(group.connectString)).toMatchObject({
      memory: 'ok',
      errors: 'ok',
      sessions: 'ok',
      fsync: expect.stringMatching(/^(ok|warning)/),
      version: 'unknown advisories',
    });
    expect(await listFindings(recorder)).toEqual(['noSpare confirmed']);
    await recorder.record('two-voters', ['noSpare']);
    await (await group.followers())[0]?.kill();
    await expect.poll(() => leader.mode(), { timeout: 60_000 }).toBeUndefined();
  },
  TIMEOUT_MS,
);

test(
  'a 3.9 leader exports every metric that the rules use, and no leader metrics after it loses its quorum',
  async () => {
    const provider = await resolveClasspath(['org.apache.zookeeper:zookeeper-prometheus-metrics:3.9.3']);
    const launcher = createApacheLauncher([await resolveApacheClasspath('3.9.3'), provider].join(delimiter));
    const ports = await pickFreePorts(2);
    await using group = await startServers({
      name: 'Apache 3.9.3 with Prometheus',
      quorum: true,
      config: {
        'metricsProvider.className': 'org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider',
        'metricsProvider.httpHost': '127.0.0.1',
      },
      members: ports.map((port) => ({
        kind: 'apache',
        launcher,
        config: { 'metricsProvider.httpPort': String(port) },
      })),
    });
    const leader = await group.leader();
    const scrape = async (): Promise<Set<string>> => {
      const response = await fetch(`http://127.0.0.1:${ports[leader.id - 1]}/metrics`);
      expect(response.status).toBe(200);
      return new Set(['up', ...((await response.text()).match(/^\w+/gm) ?? [])]);
    };
    const scraped = await scrape();
    const rules = formatPrometheusRules(DEFAULT_ALERT_RULES, { release: '3.9', job: 'zk', juteMaxBuffer: 1e6 });
    expect(rules.match(/\w+(?=\{job="zk")/g)?.filter((name) => !scraped.has(name))).toEqual([]);
    await (await group.followers())[0]?.kill();
    // The `synced_followers` metric must disappear when there is no leader. The alert rule for a missing leader depends
    // on that.
    await expect.poll(async () => (await scrape()).has('synced_followers'), { timeout: 60_000 }).toBe(false);
  },
  TIMEOUT_MS,
);

test(
  'the lens reports quotas as 3.9 enforces them, and delquota removes an orphaned one',
  async () => {
    await using group = await startApacheRelease('3.9.7', { jvm: ['-Dzookeeper.enforceQuota=true'] });
    const classpath = await resolveApacheClasspath('3.9.7');
    const zkCli = (...lines: string[]): void =>
      void execFileSync(
        'java',
        [
          ...FAST_START_JVM_OPTIONS,
          '-cp',
          classpath,
          'org.apache.zookeeper.ZooKeeperMain',
          '-waitforconnection',
          '-server',
          group.connectString,
        ],
        { input: `${lines.join('\n')}\nquit\n`, stdio: 'pipe' },
      );
    zkCli('create /hard', 'create /soft', 'setquota -N 6 /hard', 'setquota -n 2 /soft');
    const recorder = await openLens(group, '3.9.7');
    const client = await connect(group.connectString);
    onTestFinished(() => client.close());
    expect(await listFindings(recorder)).toEqual([]);
    await recorder.record('healthy', []);

    for (const name of ['a', 'b', 'c', 'd']) await client.create(`/hard/${name}`, EMPTY);
    expect(await listFindings(recorder)).toEqual(['nearLimit confirmed']);
    await client.create('/hard/e', EMPTY);
    await expect(client.create('/hard/f', EMPTY)).rejects.toMatchObject({ code: 'QuotaExceeded' });
    for (const name of ['a', 'b']) await client.create(`/soft/${name}`, EMPTY);
    expect(await listFindings(recorder)).toEqual(['hardLimit confirmed', 'softLimit confirmed']);
    expect(group.server(1).log()).toContain('Quota exceeded: /soft');
    await recorder.record('quotas-exceeded', ['hardLimit', 'softLimit']);

    for (const path of ['/soft/a', '/soft/b', '/soft']) await client.delete(path, -1);
    const orphan = (await recorder.readLive())?.findings.find(({ code }) => code === 'orphanQuota');
    expect(orphan?.confidence).toBe('confirmed');
    await client.create('/soft', EMPTY);
    const { data } = await client.getData('/zookeeper/quota/soft/zookeeper_stats');
    expect(Buffer.from(data ?? []).toString()).toContain('count=1');
    await client.delete('/soft', -1);
    zkCli(orphan?.steps[0]?.command ?? '');
    expect(await listFindings(recorder)).toEqual(['hardLimit confirmed']);
  },
  TIMEOUT_MS,
);
