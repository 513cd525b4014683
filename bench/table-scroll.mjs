/// <reference lib="dom" />
/**
 * Measures the CPU time of a frame while the Children tab scrolls through a long list, in Chromium against an Apache
 * server. The checkouts take turns within one run, and each figure is the median of its rounds.
 *
 * node bench/table-scroll.mjs [--against CHECKOUT]... [--children 200000] [--rounds 5]
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { cleanUpProcessesAndFiles, startApacheServer } from '../scripts/golden/launch.mjs';
import { launchBrowser, startWebHostWithHomeDirectory } from './lib/app.mjs';
import { createZnodeWithManyChildren } from './lib/populate.mjs';
import { computeMedian, printTable } from './lib/table.mjs';

const { values } = parseArgs({
  options: {
    against: { type: 'string', multiple: true, default: [] },
    children: { type: 'string', default: '200000' },
    rounds: { type: 'string', default: '5' },
  },
});
const FRAMES = 90;
const STEP_PX = { wheel: 90, jumps: 30_011 };
const METRICS = ['TaskDuration', 'ScriptDuration', 'RecalcStyleDuration', 'LayoutDuration'];
const LIST = '.children .row-list';

/**
 * Scrolls by one step in each frame. Runs inside the page.
 * @param {Element} list @param {{ frames: number, stepPx: number }} options
 */
async function scroll(list, { frames, stepPx }) {
  for (let frame = 0; frame < frames; frame++) {
    list.scrollTop = (list.scrollTop + stepPx) % (list.scrollHeight - list.clientHeight);
    await new Promise(requestAnimationFrame);
  }
}

/** @param {string} checkout */
async function openTable(checkout) {
  const home = mkdtempSync(join(tmpdir(), 'zooscope-bench-'));
  const program = resolve(checkout, 'bin/zooscope.js');
  const host = await startWebHostWithHomeDirectory(home, ['--port', '0', '--connect', `127.0.0.1:${port}`], program);
  cleanUps.push(() => host.stop().then(() => rmSync(home, { recursive: true, force: true })));

  const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
  await page.goto(host.url);
  await page.locator('[data-key="/wide"]').click();
  const listAll = page.locator('.children').getByRole('button', { name: /^List/ });
  await listAll.or(page.locator(LIST)).waitFor();
  if (await listAll.isVisible()) await listAll.click();
  await page.locator(`${LIST} .named`).first().waitFor();

  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  const readSeconds = async () => {
    const { metrics } = await session.send('Performance.getMetrics');
    return METRICS.map((wanted) => metrics.find(({ name }) => name === wanted)?.value ?? NaN);
  };

  /** Returns the milliseconds of each metric per frame. @param {number} stepPx */
  return async (stepPx) => {
    const before = await readSeconds();
    await page.locator(LIST).evaluate(scroll, { frames: FRAMES, stepPx });
    return (await readSeconds()).map((seconds, at) => (1_000 * (seconds - (before[at] ?? NaN))) / FRAMES);
  };
}

process.once('exit', cleanUpProcessesAndFiles);
const { port } = await startApacheServer({ name: 'table-scroll', options: ['-Dzookeeper.forceSync=no'] });
await createZnodeWithManyChildren(port, '/wide', Number(values.children));
const browser = await launchBrowser();
/** @type {(() => Promise<unknown>)[]} */
const cleanUps = [() => browser.close()];
const report = [['scrolling', 'checkout', 'CPU per frame, ms', 'script', 'style', 'layout', 'this checkout / that']];
try {
  const tables = [];
  for (const checkout of [join(import.meta.dirname, '..'), ...values.against])
    tables.push({ checkout, measure: await openTable(checkout) });

  for (const [name, stepPx] of Object.entries(STEP_PX)) {
    /** @type {number[][][]} */
    const samples = tables.map(() => []);
    for (const { measure } of tables) await measure(stepPx);
    for (let round = 0; round < Number(values.rounds); round++)
      for (const [at, { measure }] of tables.entries()) samples[at]?.push(await measure(stepPx));

    const medians = samples.map((all) => METRICS.map((_, at) => computeMedian(all.map((each) => each[at] ?? NaN))));
    for (const [at, figures] of medians.entries()) {
      const ratio = (medians[0]?.[0] ?? NaN) / (figures[0] ?? NaN);
      report.push([name, tables[at]?.checkout ?? '', ...[...figures, ratio].map((each) => each.toFixed(2))]);
    }
  }
} finally {
  for (const cleanUp of cleanUps) await cleanUp();
  cleanUpProcessesAndFiles();
}
printTable(report);
