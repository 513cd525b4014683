/** `zooscope check` and `zooscope watch` on an ensemble of both kinds of servers. The long scenes are bench/monitoring-faults.mjs. */

import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer as createHttpServer } from 'node:http';
import { connect, createServer, type AddressInfo, type Server } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { prometheusRules } from '../../src/features/health/core/exports/prometheus-rules.ts';
import { parseRules } from '../../src/features/health/core/rules/rules-file.ts';
import { zooscope } from '../e2e/hosts-support.ts';
import { startMixedEnsemble, type ServersHandle } from '../support/embedded.ts';
import { startKazoo, type KazooClient } from '../support/kazoo.ts';
import { describeWith } from '../support/requirements.ts';
import { until } from './services-app.ts';

const PATH_RULES = String.raw`
in /app at least 3
in /app only name like {a,b}
below /app never value ~ "db-\d" for 0 s
below /app at most 2
below /secret never x
in /typo never x
`;
const TREE = `
from kazoo.security import make_digest_acl
zk.create('/app/a/deep', b'db-7', makepath=True); zk.create('/app/b')
zk.create('/secret/x', makepath=True); zk.set_acls('/secret', [make_digest_acl('ann', 'pw', all=True)])
`;

async function listening(server: Server): Promise<string> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** Before a server: passes on everything but notifications. */
const swallowing = (port: number): Server =>
  createServer((near) => {
    const far = connect(port, '127.0.0.1');
    let held = Buffer.alloc(0);
    near
      .on('error', () => far.destroy())
      .pipe(far)
      .on('error', () => near.destroy())
      .on('end', () => near.end(held));
    far.on('data', (chunk: Buffer) => {
      held = Buffer.concat([held, chunk]);
      // The answer to a four-letter word reads as a frame that never ends, and goes out whole at the end.
      for (let end; held.length >= 8 && held.length >= (end = 4 + held.readUInt32BE(0)); held = held.subarray(end)) {
        if (held.readInt32BE(4) !== -1) near.write(held.subarray(0, end));
      }
    });
  });

describeWith(['java', 'zookeeper', 'kazoo', 'promtool'], 'monitoring without a window', () => {
  let group: ServersHandle;
  let kazoo: KazooClient;
  let home: string;
  const file = (name: string, text: string): string => {
    writeFileSync(join(home, name), text, { mode: 0o700 });
    return join(home, name);
  };

  beforeAll(async () => {
    home = mkdtempSync(join(tmpdir(), 'zooscope-monitoring-'));
    group = await startMixedEnsemble(['apache', 'embedded', 'embedded']);
    kazoo = await startKazoo(group.connectString);
    await kazoo.run(TREE);
  });
  afterAll(async () => {
    await kazoo?.kill();
    await group?.stopAll();
    rmSync(home, { recursive: true, force: true });
  });

  test('check judges servers and paths, and says it by its exit code', async () => {
    const run = zooscope(home, ['check', group.connectString, '--json', '--rules', file('paths.rules', PATH_RULES)]);
    const lenient = zooscope(home, ['check', group.connectString, '--fail-on', 'wrong', '--skip', 'acl']);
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
        'Too few nodes below /app: 2 of 3',
        'Not allowed below /app: /app/a/deep',
        'Too many nodes below /app: 3',
        'A rule on /secret cannot be checked',
        '/typo does not exist',
      ],
      acl: ['Everybody may change /, /app'],
      hosts: ['3 voters run on 127.0.0.1'],
      voters: [],
      words: [],
      leader: [],
    });
    expect(lenient.out()).not.toContain('Everybody');
  });

  test('check counts a refused login as wrong, and says what it left unchecked', async () => {
    const run = zooscope(home, ['check', group.connectString, '--auth', 'unknown:ann']);
    expect(await run.ended, run.err()).toBe(3);
    expect(run.out()).toMatch(/^Wrong\n +login +The login failed/);
    expect(run.out()).toContain('Not known whether strangers cannot change the top of the tree: there is no session');
  });

  test('promtool takes the exported rules of each release', () => {
    const files = ['3.4', '3.8', '3.10'].map((release) =>
      file(
        `${release}.yml`,
        prometheusRules(parseRules(PATH_RULES).rules, { release, job: 'it\'s "zk"', packetBytesMax: 1e6 }),
      ),
    );
    expect(
      execFileSync('promtool', ['check', 'rules', ...files], { encoding: 'utf8' }).match(/SUCCESS: \d\d rules/g),
    ).toHaveLength(3);
  });

  test.each([
    ['apache', []],
    ['ours', ['unrecoverable_error_count', 'jvm_memory_bytes_used', 'jvm_memory_bytes_max']],
  ])('on the figures of %s the exported rules fire where they should', (kind, lacking) => {
    const page = readFileSync(join(import.meta.dirname, `../vectors/prometheus/${kind}.txt`), 'utf8');
    const scraped = [...`${page}up 1`.matchAll(/^(\w+)(?:\{(.*)\})? (\S+)$/gm)];
    const rules = prometheusRules(parseRules('nodes > 1').rules, { release: '3.8', job: 'zk', packetBytesMax: 1e6 });
    expect(rules.match(/\w+(?=\{job="zk")/g)?.filter((name) => !scraped.some(([, told]) => told === name))).toEqual(
      lacking,
    );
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
    const suite = file('suite.yml', JSON.stringify({ rule_files: [file('alerts.yml', rules)], tests }));
    expect(execFileSync('promtool', ['test', 'rules', suite], { encoding: 'utf8' })).toContain('SUCCESS');
  });

  test('watch finds the server that delivers nothing and the leader that is killed, tells everybody, and leaves no node', async () => {
    const leader = await group.leader();
    const [mute, sound] = await group.followers();
    const titles: string[] = [];
    const webhook = await listening(
      createHttpServer(
        (request, response) =>
          void json(request).then((body) => response.end(String(titles.push((body as { title: string }).title)))),
      ),
    );
    const front = await listening(swallowing(mute?.clientPort ?? 0));
    mkdirSync(join(home, 'alarm-commands'));
    file('paged', '');
    file('alarm-commands/page', '#!/bin/sh\necho "$ZOOSCOPE_ALARM_TITLE" >> "$ZOOSCOPE_HOME/paged"\n');
    const rules = file(
      'quick.rules',
      `down for 2 s\ndelivery > 9 s for 0 s\ncommand page\nwebhook http://${webhook}/\n${PATH_RULES}`,
    );
    const run = zooscope(home, [
      'watch',
      `${front},127.0.0.1:${sound?.clientPort},127.0.0.1:${leader.clientPort}`,
      '--every',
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
      'printf "%s %s\\n" "$ZOOSCOPE_ALARM_TEXT" "$(cat)" >> "$ZOOSCOPE_HOME/executed"',
    ]);
    onTestFinished(() => void run.child.kill('SIGKILL'));

    await until(
      'the alarm of the probe',
      () => titles.includes(`${front} says it serves, and delivers nothing`),
      40_000,
    );
    const page = await (await fetch(/http:\S+/.exec(run.err())?.[0] ?? '')).text();
    execFileSync('promtool', ['check', 'metrics'], { input: page });
    expect(page.match(/(?<=^zooscope_probe_success\S+ )\d/gm)).toEqual(['0', '1', '1']);
    expect(page).toContain('zooscope_path_rule_nodes{rule="in /app at least 3"} 2');

    expect(run.err()).toContain('/typo does not exist');

    await leader.kill();
    await until(
      'the alarm of the leader',
      () =>
        readFileSync(join(home, 'paged'), 'utf8').includes(`:${leader.clientPort} is down`) &&
        run.out().includes('leads now'),
      40_000,
    );
    await leader.start();
    await until('its return', () => run.out().includes('answers again'));
    run.child.kill('SIGTERM');
    expect(await run.ended).toBe(0);
    expect(readFileSync(join(home, 'executed'), 'utf8')).toMatch(
      /^orders: Not allowed below \/app.* \{"version":1,"ensemble":"orders",.*\}$/m,
    );
    await until(
      'no node of a probe',
      async () => (await kazoo.run("result = len(zk.retry(zk.get_children, '/app'))")) === 2,
      40_000,
    );
  }, 150_000);

  test('path gauges are absent during an outage, which ends with a member whose epoch file inspect has repaired', async () => {
    const run = zooscope(home, [
      'watch',
      group.connectString,
      '--every',
      '1',
      '--listen',
      '0',
      '--rules',
      file('one.rules', 'in /app at least 1'),
    ]);
    onTestFinished(() => void run.child.kill('SIGKILL'));
    const url = await until('the page', () => /http:\S+/.exec(run.err())?.[0], 40_000);
    const scrape = async (): Promise<string> => (await fetch(url)).text();
    const hasGauges = async (): Promise<boolean> => (await scrape()).includes('zooscope_path_rule');
    await until('the gauges', hasGauges, 40_000);
    await Promise.all(group.servers.slice(0, 2).map((server) => server.kill()));
    await until('no gauges', async () => !(await hasGauges()), 40_000);

    const apache = group.servers[0]!;
    const folder = join(apache.dataDir, 'version-2');
    const accepted = readFileSync(join(folder, 'acceptedEpoch'), 'utf8');
    writeFileSync(join(folder, 'currentEpoch'), '0');
    const inspect = zooscope(home, ['inspect', apache.dataDir, '--repair-to', join(home, 'repaired')]);
    await inspect.ended;
    expect(inspect.out()).toContain('currentEpoch does not fit the data');
    expect(
      ['myid', 'version-2/acceptedEpoch'].map((name) => readFileSync(join(home, 'repaired', name), 'utf8')),
    ).toEqual(['1\n', accepted]);
    rmSync(folder, { recursive: true });
    cpSync(join(home, 'repaired/version-2'), folder, { recursive: true });
    await apache.start();
    await until('a majority with it', async () => /^zooscope_up\S+ (\d)/m.exec(await scrape())?.[1] === '1', 90_000);
  });
});
