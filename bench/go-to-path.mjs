/**
 * Measures the memory of the paths that Go to path keeps from a search, and the time to match them for each keystroke.
 * The baseline ranks the same paths one by one.
 *
 * node --expose-gc bench/go-to-path.mjs [--paths 100000]
 */
import { parseArgs } from 'node:util';
import { importSource } from '../scripts/lib/import-source.mjs';
import { printTable } from './lib/table.mjs';

const { values } = parseArgs({ options: { paths: { type: 'string', default: '100000' } } });
const { PathPacker } = await importSource('src/core/model/packed-paths.ts');
const { PathIndex } = await importSource('src/app/tree/view/path-field/path-index.ts');
const { fuzzyMatchPaths } = await importSource('src/app/tree/view/path-field/fuzzy-paths.ts');
const count = Number(values.paths);

/** Each shape returns the paths of its nth item, and has what a user might type. */
const SHAPES = [
  {
    name: 'Kafka topics',
    list: (/** @type {number} */ n) =>
      ['', '/state'].map((end) => `/brokers/topics/orders-${Math.floor(n / 50)}/partitions/${n % 50}${end}`),
    queries: ['orders-77 12 state', 'ord/part/state', 'btops'],
  },
  {
    name: 'distinct names',
    list: (/** @type {number} */ n) => [
      `/clickhouse/tables/events_${Math.floor(n / 1000)}/blocks/Block_${n}_${n * 7919}`,
    ],
    queries: ['events_42 block_4207', 'click/ev/blocks/99', 'no such name'],
  },
];

function measureHeap() {
  globalThis.gc?.();
  return process.memoryUsage().heapUsed;
}

/** Returns the sorted CPU times of typing each query letter by letter. */
function measureKeystrokes(/** @type {string[]} */ queries, /** @type {(query: string) => unknown} */ match) {
  return queries
    .flatMap((query) => [...query].map((_, at) => query.slice(0, at + 1)))
    .map((typed) => {
      const before = process.cpuUsage();
      match(typed);
      const { user, system } = process.cpuUsage(before);
      return (user + system) / 1000;
    })
    .sort((a, b) => a - b);
}

function buildIndex(/** @type {string[]} */ paths) {
  const packer = new PathPacker();
  for (const path of paths) packer.add(path);
  for (const steps = PathIndex.unpack(packer.result); ;) {
    const { done, value } = steps.next();
    if (done) return value;
  }
}

const indexes = [];
const rows = [['', 'MB', 'median ms', 'slowest ms', 'median of the baseline']];
for (const { name, list, queries } of SHAPES) {
  const paths = Array.from({ length: count / list(0).length }, (_, n) => list(n)).flat();
  const baseline = measureKeystrokes(queries.slice(0, 1), (query) => fuzzyMatchPaths(paths, query, 8));
  const before = measureHeap();
  const index = buildIndex(paths);
  const megabytes = (measureHeap() - before) / 1e6;
  indexes.push({ index, paths });
  const times = measureKeystrokes(queries, (query) => index.match(query, 8));
  const figures = [megabytes, times[times.length >> 1], times.at(-1), baseline[baseline.length >> 1]];
  rows.push([name, ...figures.map((figure = 0) => figure.toFixed(1))]);
}
printTable(rows);
