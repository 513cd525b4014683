/**
 * Tests `zooscope check` and `zooscope monitor` on an ensemble of Apache and embedded servers. Fault scenarios that take
 * a long time are in the benchmarks.
 */

import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer as createHttpServer } from 'node:http';
import { connect, createServer, type AddressInfo, type Server } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { formatPrometheusRules } from '#features/health/core/exports/prometheus-rules.ts';
import { parseAlertRules } from '#features/health/core/rules/rules-file.ts';
import { queryProcessInfo } from '#platform/processes/process-info.ts';
import { spawnCli } from '../../e2e/cli-process.ts';
import { startMixedEnsemble, type ServerGroupHandle } from '../../support/embedded.ts';
import { startKazoo, type KazooClient } from '../../support/kazoo.ts';
import { pickFreePort } from '../../support/ports.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { pollUntilValueAvailable } from '../services/app.ts';

const PATH_RULES = String.raw`
in /app at least 3
in /app only name like {a,b}
below /app never value ~ "db-\d" for 0 s
below /app at most 2
below /secret never x
in /typo never x
`;
const TREE_SCRIPT = `
from kazoo.security import make_digest_acl
zk.create('/app/a/deep', b'db-7', makepath=True); zk.create('/app/b')
zk.create('/secret/x', makepath=True); zk.set_acls('/secret', [make_digest_acl('ann', 'pw', all=True)])
`;

async function listen(server: Server): Promise<string> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** Creates a proxy in front of a server that forwards everything except watch notifications. */
const createEventDroppingProxy = (port: number): Server =>
  createServer((clientSocket) => {
    const serverSocket = connect(port, '127.0.0.1');
    let buffered = Buffer.alloc(0);
    clientSocket
      .on('error', () => serverSocket.destroy())
      .pipe(serverSocket)
      .on('error', () => clientSocket.destroy())
      .on('end', () => clientSocket.end(buffered));
    serverSocket.on('data', (chunk: Buffer) => {
      buffered = Buffer.concat([buffered, chunk]);
      // Forward each complete frame unless it is a watch event (xid -1). The reply to a four-letter command has no
      // length prefix, so it looks like an incomplete frame. It stays in the buffer and is forwarded when the
      // connection ends.
      for (
        let end;
        buffered.length >= 8 && buffered.length >= (end = 4 + buffered.readUInt32BE(0));
        buffered = buffered.subarray(end)
      ) {
        if (buffered.readInt32BE(4) !== -1) clientSocket.write(buffered.subarray(0, end));
      }
    });
  });

describeWithPrerequisites(['java', 'zookeeper', 'kazoo', 'promtool'], 'health checks and monitoring in the CLI', () => {
  let group: ServerGroupHandle;
  let kazoo: KazooClient;
  let home: string;
  const writeHomeFile = (name: string, text: string): string => {
    writeFileSync(join(home, name), text, { mode: 0o700 });
    return join(home, name);
  };

  beforeAll(async () => {
    home = mkdtempSync(join(tmpdir(), 'zooscope-monitoring-'));
    group = await startMixedEnsemble(['apache', 'embedded', 'embedded']);
    kazoo = await startKazoo(group.connectString);
    await kazoo.run(TREE_SCRIPT);
  });
  afterAll(async () => {
    await kazoo?.kill();
    await group?.stopAll();
    rmSync(home, { recursive: true, force: true });
  });

  test('check evaluates servers and path rules, and reports the result in its exit code', async () => {
    const run = spawnCli(home, [
      'check',
      group.connectString,
      '--json',
      '--rules',
      writeHomeFile('paths.rules', PATH_RULES),
    ]);
    const lenient = spawnCli(home, ['check', group.connectString, '--fail-on', 'error', '--skip', 'acl']);
    expect(await Promise.all([run.ended, lenient.ended])).toEqual([3, 0]);
    const points = run
      .out()
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line) as { point: string; findings: { title: string }[] });
    expect(
      Object.fromEntries(points.map(({ point, findings }) => [point, findings.map(({ title }) => title)])),
    ).toMatchObject({
      path: [
        'Too few znodes under /app: found 2, expected at least 3',
        'Znodes under /app violate a path rule: /app/a/deep',
        'Too many znodes under /app: found 3',
        'Cannot evaluate a path rule for /secret',
        '/typo does not exist',
      ],
      acl: ['Anyone can modify /, /app'],
      hosts: ['3 voting members run on the same host, 127.0.0.1'],
      voters: [],
      words: [],
      leader: [],
    });
    expect(lenient.out()).not.toContain('Anyone can modify');
  });

  test('check reports a failed login as an error, and lists what it could not check', async () => {
    const run = spawnCli(home, ['check', group.connectString, '--auth', 'unknown:ann']);
    expect(await run.ended, run.err()).toBe(3);
    expect(run.out()).toMatch(/^Errors\n +login +Authentication failed/);
    expect(run.out()).toContain(
      'Cannot verify that the root znode and its children are not world-writable: znodes cannot be read without a session',
    );
  });

  test('promtool accepts the exported rules for each release', () => {
    const files = ['3.4', '3.8', '3.10'].map((release) =>
      writeHomeFile(
        `${release}.yml`,
        formatPrometheusRules(parseAlertRules(PATH_RULES).rules, { release, job: 'it\'s "zk"', juteMaxBuffer: 1e6 }),
      ),
    );
    expect(
      execFileSync('promtool', ['check', 'rules', ...files], { encoding: 'utf8' }).match(/SUCCESS: \d\d rules/g),
    ).toHaveLength(3);
  });

  test.each([
    ['apache', []],
    ['ours', ['unrecoverable_error_count', 'jvm_memory_bytes_used', 'jvm_memory_bytes_max']],
  ])('the exported rules fire as expected on the metrics of %s', (kind, missingMetrics) => {
    const page = readFileSync(join(import.meta.dirname, `../../vectors/prometheus/${kind}.txt`), 'utf8');
    const scraped = [...`${page}up 1`.matchAll(/^(\w+)(?:\{(.*)\})? (\S+)$/gm)];
    const rules = formatPrometheusRules(parseAlertRules('nodes > 1').rules, {
      release: '3.8',
      job: 'zk',
      juteMaxBuffer: 1e6,
    });
    expect(
      rules.match(/\w+(?=\{job="zk")/g)?.filter((name) => !scraped.some(([, scrapedName]) => scrapedName === name)),
    ).toEqual(missingMetrics);
    const tests = [
      {
        interval: '1m',
        input_series: scraped.map(([, name, labels = '', value]) => ({
          series: `${name}{${labels}job="zk"}`,
          values: `${Number(value)}+0x20`,
        })),
        promql_expr_test: [
          {
            expr: 'count by (alertname) (ALERTS)',
            eval_time: '20m',
            exp_samples: [{ labels: '{alertname="ZooKeeperNodes"}', value: 1 }],
          },
        ],
      },
    ];
    const suite = writeHomeFile(
      'suite.yml',
      JSON.stringify({ rule_files: [writeHomeFile('alerts.yml', rules)], tests }),
    );
    expect(execFileSync('promtool', ['test', 'rules', suite], { encoding: 'utf8' })).toContain('SUCCESS');
  });

  test('watch detects a server that delivers no events and a killed leader, notifies every target, and leaves no probe znode', async () => {
    const leader = await group.leader();
    const [silentFollower, healthyFollower] = await group.followers();
    const titles: string[] = [];
    const webhook = await listen(
      createHttpServer(
        (request, response) =>
          void json(request).then((body) => response.end(String(titles.push((body as { title: string }).title)))),
      ),
    );
    const proxyAddress = await listen(createEventDroppingProxy(silentFollower?.clientPort ?? 0));
    mkdirSync(join(home, 'alarm-commands'));
    writeHomeFile('paged', '');
    writeHomeFile('alarm-commands/page', '#!/bin/sh\necho "$ZOOSCOPE_ALERT_TITLE" >> "$ZOOSCOPE_HOME/paged"\n');
    const rules = writeHomeFile(
      'quick.rules',
      `down for 2 s\ndelivery > 9 s for 0 s\ncommand page\nwebhook http://${webhook}/\n${PATH_RULES}`,
    );
    const run = spawnCli(home, [
      'monitor',
      `${proxyAddress},127.0.0.1:${healthyFollower?.clientPort},127.0.0.1:${leader.clientPort}`,
      '--interval',
      '1',
      '--probe',
      '/app',
      '--listen',
      '0',
      '--rules',
      rules,
      '--name',
      'orders',
      '--exec',
      'printf "%s %s\\n" "$ZOOSCOPE_ALERT_TEXT" "$(cat)" >> "$ZOOSCOPE_HOME/executed"',
    ]);
    onTestFinished(() => void run.child.kill('SIGKILL'));

    await pollUntilValueAvailable(
      'the alert of the probe',
      () => titles.includes(`${proxyAddress} appears to be online but does not deliver watch events`),
      40_000,
    );
    const page = await (await fetch(/http:\S+/.exec(run.err())?.[0] ?? '')).text();
    execFileSync('promtool', ['check', 'metrics'], { input: page });
    expect(page.match(/(?<=^zooscope_probe_success\S+ )\d/gm)).toEqual(['0', '1', '1']);
    expect(page).toContain('zooscope_path_rule_nodes{rule="in /app at least 3"} 2');

    expect(run.err()).toContain('/typo does not exist');

    await leader.kill();
    await pollUntilValueAvailable(
      'the alert of the leader',
      () =>
        readFileSync(join(home, 'paged'), 'utf8').includes(`:${leader.clientPort} is down`) &&
        run.out().includes('was elected leader'),
      40_000,
    );
    await leader.start();
    await pollUntilValueAvailable('its return', () => run.out().includes(' recovered'));
    run.child.kill('SIGTERM');
    expect(await run.ended).toBe(0);
    expect(readFileSync(join(home, 'executed'), 'utf8')).toMatch(
      /^orders: Znodes under \/app violate.* \{"version":1,"ensemble":"orders",.*\}$/m,
    );
    await pollUntilValueAvailable(
      'no node of a probe',
      async () => (await kazoo.run("result = len(zk.retry(zk.get_children, '/app'))")) === 2,
      40_000,
    );
  }, 150_000);

  test("path gauges are absent during an outage, which ends when inspect has repaired a member's epoch file", async () => {
    const run = spawnCli(home, [
      'monitor',
      group.connectString,
      '--interval',
      '1',
      '--listen',
      '0',
      '--rules',
      writeHomeFile('one.rules', 'in /app at least 1'),
    ]);
    onTestFinished(() => void run.child.kill('SIGKILL'));
    const url = await pollUntilValueAvailable('the page', () => /http:\S+/.exec(run.err())?.[0], 40_000);
    const scrape = async (): Promise<string> => (await fetch(url)).text();
    const hasGauges = async (): Promise<boolean> => (await scrape()).includes('zooscope_path_rule');
    await pollUntilValueAvailable('the gauges', hasGauges, 40_000);
    await Promise.all(group.servers.slice(0, 2).map((server) => server.kill()));
    await pollUntilValueAvailable('no gauges', async () => !(await hasGauges()), 40_000);

    const apache = group.servers[0]!;
    const folder = join(apache.dataDir, 'version-2');
    const accepted = readFileSync(join(folder, 'acceptedEpoch'), 'utf8');
    writeFileSync(join(folder, 'currentEpoch'), '0');
    const inspect = spawnCli(home, ['inspect', apache.dataDir, '--repair-to', join(home, 'repaired')]);
    await inspect.ended;
    expect(inspect.out()).toContain('The epoch in currentEpoch is invalid or does not match the data');
    expect(
      ['myid', 'version-2/acceptedEpoch'].map((name) => readFileSync(join(home, 'repaired', name), 'utf8')),
    ).toEqual(['1\n', accepted]);
    rmSync(folder, { recursive: true });
    cpSync(join(home, 'repaired/version-2'), folder, { recursive: true });
    await apache.start();
    await pollUntilValueAvailable(
      'a majority with it',
      async () => /^zooscope_up\S+ (\d)/m.exec(await scrape())?.[1] === '1',
      90_000,
    );
  });
});

test('Ctrl-C ends a test alert together with the children of its command', async () => {
  const home = mkdtempSync(join(tmpdir(), 'zooscope-alert-'));
  onTestFinished(() => rmSync(home, { recursive: true, force: true }));
  const file = join(home, 'pid');
  const command = `sleep 100 & echo $! > '${file}'; wait`;
  const run = spawnCli(home, ['monitor', `127.0.0.1:${await pickFreePort()}`, '--test', '--exec', command]);
  const pid = await pollUntilValueAvailable(
    'the command runs',
    () => (existsSync(file) && Number(readFileSync(file, 'utf8'))) || undefined,
  );
  run.child.kill('SIGINT');
  expect(await run.ended).toBe(130);
  await expect.poll(() => queryProcessInfo(pid), { timeout: 10_000 }).toBeNull();
});

test('monitor refuses to start if its webhook would use an unsupported proxy', async () => {
  const home = mkdtempSync(join(tmpdir(), 'zooscope-alert-'));
  onTestFinished(() => rmSync(home, { recursive: true, force: true }));
  const address = `127.0.0.1:${await pickFreePort()}`;
  const env = { https_proxy: `https://${address}`, no_proxy: 'direct.test' };

  const run = spawnCli(home, ['monitor', address, '--webhook', 'https://hooks.test/a', '--count', '1'], env);
  expect(await run.ended).toBe(2);
  expect(run.err()).toContain('cannot send alerts to the webhook hooks.test: https_proxy is invalid');
});
