/**
 * Measures the memory and disk usage of the stored metrics after a simulated month, and the time to draw the charts.
 *
 * node bench/metrics-history.mjs
 */
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'vite';
import { tempWorkDirectory } from '../scripts/golden/launch.mjs';
import { launchBrowser, startWebHost } from './lib/app.mjs';
import { startBenchServer } from './lib/bench-servers.mjs';
import { computeMedian, printTable } from './lib/table.mjs';
import { toConnectString } from './lib/health-monitor.mjs';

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
      target: 'node26',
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

await measureMonth();
process.exit(0);
