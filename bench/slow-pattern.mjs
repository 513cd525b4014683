/**
 * Measures how long a slow pattern blocks the event loop. The baseline is one undivided call of re2js.
 *
 * node bench/slow-pattern.mjs
 */
import { setTimeout as delay } from 'node:timers/promises';
import { RE2JS } from 're2js';
import { importSource } from '../scripts/lib/import-source.mjs';
import { printTable } from './lib/table.mjs';

const { createRegexPattern, findFirstInSteps } = await importSource('src/core/filter/text-pattern.ts');
const { TimeSlicer } = await importSource('src/core/tasks/time-slicer.ts');
const { nodeJsClock } = await importSource('src/platform/runtime/node-clock.ts');

const routes = Array.from({ length: 10_000 }, (_, n) => ({ id: n, target: `db-${(n * 7919) % 10_007}.example:3306` }));
const text = JSON.stringify(routes);

/** Returns the duration of the work, and the longest time without a turn of the event loop. */
async function measure(/** @type {() => unknown} */ work) {
  const startMs = performance.now();
  let lastMs = startMs;
  let stallMs = 0;
  const timer = setInterval(() => {
    stallMs = Math.max(stallMs, performance.now() - lastMs);
    lastMs = performance.now();
  }, 1);
  await work();
  const totalMs = performance.now() - startMs;
  await delay(2);
  clearInterval(timer);
  return [totalMs.toFixed(0), stallMs.toFixed(0)];
}

const rows = [[`${Math.round(text.length / 1000)} kB of JSON`, 'baseline ms', 'its stall', 'in steps ms', 'its stall']];
for (const source of [String.raw`\S{100,}$`, String.raw`[0-4]\S{60}[5-9]\s`, String.raw`"id":9999,.*3306`]) {
  const regex = RE2JS.compile(source, RE2JS.MULTILINE);
  const slicer = new TimeSlicer(nodeJsClock, new AbortController().signal);
  rows.push([
    source,
    ...(await measure(() => regex.test(text) && regex.matcher(text).find())),
    ...(await measure(() => slicer.run(findFirstInSteps(createRegexPattern(source), text)))),
  ]);
}
printTable(rows);
