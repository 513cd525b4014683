/**
 * Injects faults into three real servers, and prints which alerts `zooscope monitor` raises with its default rules, and
 * when. A run takes 20 minutes.
 *
 * node bench/monitoring-faults.mjs apache|ours [--srvr-only] [--prometheus]
 *
 * Requires strace, which simulates the slow disk. With --prometheus, a real Prometheus also evaluates the exported
 * rules. Apache's servers then need PrometheusMetricsProvider, which the tests' jars lack, so set ZOOKEEPER_HOME.
 */
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  findFreePort,
  LOOPBACK_HOST,
  sleep,
  spawnTrackedProcess,
  tempWorkDirectory,
} from '../scripts/golden/launch.mjs';
import { startBenchEnsemble } from './lib/bench-ensemble.mjs';
import { CLI_PATH, toConnectString, openSession, startHealthMonitor } from './lib/health-monitor.mjs';

const kind = process.argv.includes('ours') ? 'ours' : 'apache';
const withPrometheus = process.argv.includes('--prometheus');
const metricsPorts = [await findFreePort(), await findFreePort(), await findFreePort()];
const PROVIDER = [
  'metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider',
  `metricsProvider.httpHost=${LOOPBACK_HOST}`,
];
const ensemble = await startBenchEnsemble(kind, 'faults', [], (index) => [
  'snapCount=20000',
  ...(process.argv.includes('--srvr-only') ? ['4lw.commands.whitelist=srvr'] : []),
  ...(withPrometheus ? [...PROVIDER, `metricsProvider.httpPort=${metricsPorts[index]}`] : []),
]);
const hosts = toConnectString(ensemble.ports);
const exporterPort = await findFreePort();

let beganMs = Date.now();
const log = (/** @type {string} */ text) =>
  console.log(`${String(Math.round((Date.now() - beganMs) / 1000)).padStart(6)} s  ${text}`);
const sleepSeconds = (/** @type {number} */ count) => sleep(count * 1000);
const watch = startHealthMonitor([hosts, '--probe', '--listen', String(exporterPort)], (line) => {
  if (line['type'] === 'alarm') log(`${line['state']}: ${line['title']}`);
  if (line['type'] === 'event')
    log(
      `(${line['kind']} ${line['server']}${line['leaderlessMs'] ? `, ${line['leaderlessMs']} ms without a leader` : ''})`,
    );
});

/** Starts Prometheus and logs each alert when it starts to fire. */
async function startPrometheus() {
  const rules = join(tempWorkDirectory, 'alerts.yml');
  const config = join(tempWorkDirectory, 'prometheus.yml');
  const address = toConnectString([await findFreePort()]);
  const exportRules = (/** @type {string} */ tool) =>
    execFileSync(process.execPath, [CLI_PATH, 'rules', '--for', tool, '--release', '3.9'], { encoding: 'utf8' });
  const job = (/** @type {string} */ name, /** @type {number[]} */ ports) => ({
    job_name: name,
    static_configs: [{ targets: toConnectString(ports).split(',') }],
  });
  writeFileSync(rules, exportRules('prometheus'));
  writeFileSync(
    config,
    JSON.stringify({
      global: { scrape_interval: '5s', evaluation_interval: '5s' },
      rule_files: [rules],
      scrape_configs: [job('zookeeper', metricsPorts), job('zookeeper-zooscope', [exporterPort])],
    }),
  );
  console.log(execFileSync('promtool', ['check', 'config', config], { encoding: 'utf8' }));
  console.log(`servers' pages: ${toConnectString(metricsPorts)}; Prometheus: ${address}`);
  spawnTrackedProcess(
    'prometheus',
    [
      `--config.file=${config}`,
      `--storage.tsdb.path=${join(tempWorkDirectory, 'tsdb')}`,
      `--web.listen-address=${address}`,
    ],
    'ignore',
  );
  /** @param {string} expr @returns {Promise<{ metric: Record<string, string> }[]>} */
  const query = async (expr) =>
    JSON.parse(await (await fetch(`http://${address}/api/v1/query?query=${encodeURIComponent(expr)}`)).text()).data
      .result;
  await sleepSeconds(30);
  for (const { title, targets } of JSON.parse(exportRules('grafana')).panels)
    console.log(`panel ${title}: ${(await query(targets[0].expr)).length} lines`);
  let firing = new Set();
  setInterval(async () => {
    const now = new Set((await query('ALERTS{alertstate="firing"}')).map(({ metric }) => metric['alertname']));
    for (const name of now) if (!firing.has(name)) log(`Prometheus: ${name}`);
    firing = now;
  }, 3_000);
}

/**
 * Sends `perSecond` requests per second, in ten bursts per second.
 * @param {number} perSecond @param {number} forSeconds @param {() => Promise<unknown>} request
 */
async function generateLoad(perSecond, forSeconds, request) {
  for (const endMs = Date.now() + forSeconds * 1000; Date.now() < endMs;)
    await Promise.allSettled([sleep(100), ...Array.from({ length: perSecond / 10 }, request)]);
}

/** @param {string} name @param {() => Promise<unknown>} injectFaults */
async function runScenario(name, injectFaults) {
  console.log(name);
  beganMs = Date.now();
  await injectFaults();
  log('the scene is over');
  await sleepSeconds(45);
}

const findServerByMode = async (/** @type {string} */ mode) => (await ensemble.modes()).indexOf(mode);
const memberAt = (/** @type {number} */ index) =>
  /** @type {typeof ensemble.members[number]} */ (ensemble.members[index]);
const zk = await openSession(hosts);
await Promise.all(['/steady', '/grows'].map((path) => zk.create(path, null)));
const write = () => zk.setData('/steady', Buffer.alloc(100), -1);
void generateLoad(10, Infinity, write);
await (withPrometheus ? startPrometheus() : sleepSeconds(10));

await runScenario('a rolling restart, then a batch of 500 writes a second with snapshots', async () => {
  for (const index of [0, 1, 2]) {
    await memberAt(index).stop('SIGTERM');
    await sleepSeconds(20);
    await ensemble.restartMember(index);
    await sleepSeconds(10);
  }
  await generateLoad(500, 200, write);
});
await runScenario('the leader is killed', async () => {
  const leader = await findServerByMode('leader');
  await memberAt(leader).stop();
  await sleepSeconds(80);
  await ensemble.restartMember(leader);
});
await runScenario('a follower is paused', async () => {
  const { pid } = memberAt(await findServerByMode('follower'));
  process.kill(pid, 'SIGSTOP');
  await sleepSeconds(85);
  process.kill(pid, 'SIGCONT');
});
await runScenario('each fsync of the leader takes 300 ms', async () => {
  const { pid } = memberAt(await findServerByMode('leader'));
  const slow = spawnTrackedProcess(
    'strace',
    [
      '-qq',
      '-f',
      '-o',
      '/dev/null',
      '-p',
      String(pid),
      '-e',
      'trace=fsync,fdatasync',
      '-e',
      'inject=fsync,fdatasync:delay_enter=300ms',
    ],
    'inherit',
  );
  await sleepSeconds(210);
  slow.kill('SIGTERM');
});
await runScenario('a client sends 4,000 reads a second', () => generateLoad(4_000, 160, () => zk.exists('/steady')));
await runScenario('a node grows from 700 kB by 5 kB a second', async () => {
  for (let bytes = 700_000; bytes <= 1_000_000; bytes += 25_000)
    await Promise.all([zk.setData('/grows', Buffer.alloc(bytes), -1), sleepSeconds(5)]);
});
await runScenario('two servers are killed', async () => {
  await Promise.all(
    [await findServerByMode('leader'), await findServerByMode('follower')].map((index) => memberAt(index).stop()),
  );
});
await watch.stop();
await ensemble.stop();
process.exit(0);
