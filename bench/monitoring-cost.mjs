/**
 * Measures the overhead of health monitoring.
 *
 * `live` measures requests, CPU time and another client's latency on three Apache servers, alternating between minutes
 * with and without `zooscope watch`. `month` measures memory and disk usage after a simulated month, and the time to
 * draw the charts.
 *
 * node bench/monitoring-cost.mjs live|month
 */
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'vite';
import { sleep, tempWorkDirectory } from '../scripts/golden/launch.mjs';
import { launchBrowser, readProcessRssBytes, startWebHost } from './lib/app.mjs';
import { startBenchEnsemble } from './lib/bench-ensemble.mjs';
import { startBenchServer } from './lib/bench-servers.mjs';
import { computeMedian, printTable } from './lib/table.mjs';
import { toConnectString, openSession, startHealthMonitor } from './lib/watching.mjs';

const TURNS = 2;

async function measureLive() {
  const ensemble = await startBenchEnsemble('apache', 'cost');
  const hosts = toConnectString(ensemble.ports);
  const zk = await openSession(hosts);
  await zk.create('/other', null);

  /**
   * Runs a client for one minute. The client writes and reads 20 times per second.
   * @param {boolean} watched Whether the health monitor runs at the same time.
   */
  async function measureMinute(watched) {
    let sent = 0;
    const watch = watched
      ? startHealthMonitor([hosts, '--probe'], (line) => (sent = Number(line['requestsSent'] ?? sent)))
      : null;
    await sleep(8_000);
    const counters = () => [sent, watch?.cpuMs() ?? 0, ensemble.cpuMicros() / 1000];
    const before = counters();
    /** @type {number[]} */
    const latencies = [];
    for (const endMs = Date.now() + 60_000; Date.now() < endMs;) {
      const beganMs = performance.now();
      await Promise.all([
        sleep(50),
        zk
          .setData('/other', null, -1)
          .then(() => zk.getData('/other'))
          .then(() => latencies.push(performance.now() - beganMs)),
      ]);
    }
    const used = [
      ...counters().map((count, index) => count - (before[index] ?? 0)),
      watch === null ? 0 : readProcessRssBytes(watch.pid) / 1e6,
    ];
    await watch?.stop();
    return [
      ...used,
      computeMedian(latencies),
      latencies.sort((a, b) => b - a)[Math.floor(latencies.length / 100)] ?? NaN,
    ];
  }

  await measureMinute(true);
  const rows = [
    ['', 'requests', 'its processor ms', "servers' processor ms", 'its MB', 'client median ms', 'client p99 ms'],
  ];
  for (let turn = 0; turn < 2 * TURNS; turn++)
    rows.push([
      turn % 2 ? 'with' : 'without',
      ...(await measureMinute(turn % 2 === 1)).map((value) => value.toFixed(1)),
    ]);
  printTable(rows);
  await ensemble.stop();
}

/**
 * Returns a script for the page that measures the milliseconds from a click on a time range until the frame after the
 * chart has changed.
 * @param {string} label
 */
const buildRedrawScript = (label) => `new Promise((resolve) => {
  const began = performance.now();
  const observer = new MutationObserver(() => (observer.disconnect(), requestAnimationFrame(() => setTimeout(() => resolve(performance.now() - began)))));
  observer.observe(document.querySelector('[data-metric=requests]'), { subtree: true, attributeFilter: ['d'] });
  [...document.querySelectorAll('[aria-label="Time range"] *')].find((each) => each.textContent.trim() === '${label}').click();
})`;

async function measureMonth() {
  const root = join(import.meta.dirname, '..');
  await build({
    configFile: false,
    root,
    logLevel: 'error',
    ssr: { noExternal: true },
    resolve: { alias: { 'jsonc-parser': 'jsonc-parser/lib/esm/main.js' } },
    build: {
      ssr: 'test/support/health/month.ts',
      outDir: tempWorkDirectory,
      emptyOutDir: false,
      target: 'node20',
      rollupOptions: { output: { entryFileNames: 'month.mjs' } },
    },
  });
  const server = await startBenchServer('ours', 'month');
  const app = await startWebHost(toConnectString([server.port]));
  const folder = join(app.home, 'health');
  const [{ id }] = JSON.parse(readFileSync(join(app.home, 'profiles.json'), 'utf8')).profiles;
  execFileSync(process.execPath, ['--expose-gc', join(tempWorkDirectory, 'month.mjs'), folder, `c${id}`], {
    stdio: 'inherit',
  });
  console.log(
    `${(readdirSync(folder).reduce((sum, name) => sum + statSync(join(folder, name)).size, 0) / 1e6).toFixed(1)} MB on disk`,
  );
  const browser = await launchBrowser();
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.goto(app.url);
  await page.getByRole('button', { name: 'Health' }).click();
  await page.getByRole('slider').waitFor();
  const times = {
    '1 month': /** @type {number[]} */ ([]),
    '1 day': /** @type {number[]} */ ([]),
    '6 h': /** @type {number[]} */ ([]),
  };
  for (let turn = 0; turn < 9; turn++)
    for (const [label, samples] of Object.entries(times))
      samples.push(Number(await page.evaluate(buildRedrawScript(label))));
  printTable([
    ['span', 'click to frame, median ms'],
    ...Object.entries(times).map(([label, samples]) => [label, computeMedian(samples).toFixed(0)]),
  ]);
  await page.screenshot({ path: join(root, 'out/screenshots/health-month.png') });
  await browser.close();
  await Promise.all([app.stop(), server.stop()]);
}

await (process.argv.includes('month') ? measureMonth() : measureLive());
process.exit(0);
