/**
 * Measures how long it takes to open and save values that were compressed by the `gzip`, `zstd` and `lz4` commands, and
 * their size after saving. The results are medians of 5 runs.
 *
 * node bench/values.mjs
 */
import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { build } from 'vite';
import { computeMedian, printTable, formatRatio } from './lib/table.mjs';

/**
 * Bundles a source file with Vite, as the app's build does, and imports it.
 * @param {string} file
 */
async function importBundled(file) {
  const entry = fileURLToPath(new URL(`../${file}`, import.meta.url));
  const built = await build({
    configFile: false,
    logLevel: 'silent',
    build: { write: false, lib: { entry, formats: ['es'] } },
  });
  const code = Array.isArray(built) ? built[0]?.output[0].code : '';
  return import(`data:text/javascript,${encodeURIComponent(code ?? '')}`);
}

/** @param {() => unknown} work */
function measure(work) {
  const runs = Array.from({ length: 5 }, () => {
    const from = performance.now();
    const usage = process.cpuUsage();
    work();
    const { user, system } = process.cpuUsage(usage);
    return { wall: performance.now() - from, processor: (user + system) / 1000 };
  });
  return `${computeMedian(runs.map(({ wall }) => wall)).toFixed(0)} (${computeMedian(runs.map(({ processor }) => processor)).toFixed(0)})`;
}

const { decodeValueLayers, reencodeValueLayers } = await importBundled('src/core/values/decode-value.ts');
const { createClusterStateJson } = await importBundled('test/support/sample-values.ts');
const rows = [['', 'JSON, MB', 'open, ms (CPU)', 'save, ms (CPU)', 'size to the command’s']];
for (const command of ['gzip', 'zstd', 'lz4']) {
  for (const replicas of [9_000, 90_000]) {
    const text = createClusterStateJson(replicas);
    const stored = new Uint8Array(execFileSync(command, ['-c'], { input: text, maxBuffer: text.length }));
    const opened = decodeValueLayers(stored);
    const save = () => reencodeValueLayers(opened, text.replace('30', '31'));
    rows.push([
      command,
      (text.length / 1e6).toFixed(1),
      measure(() => decodeValueLayers(stored)),
      measure(save),
      formatRatio(save().length, stored.length),
    ]);
  }
}
printTable(rows);
