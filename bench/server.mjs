/**
 * Compares Zooscope's server with Apache's. The same load generator runs against both in turns for several rounds, and
 * the results are medians.
 *
 * - Full run with 64 connections (about four minutes): `npm run build && npm run bench:server`
 * - Quick run: `node bench/server.mjs --rounds=1 --seconds=0.5`
 * - Only some loads and connection counts: `node bench/server.mjs --loads=set --at=1,64`
 * - Larger values: `node bench/server.mjs --loads=set --bytes=1000`
 * - Only start, memory and restart, with a given tree size: `node bench/server.mjs --loads= --nodes=100000`
 * - Another built checkout instead of Apache's server: `node bench/server.mjs --against=../zooscope-base`
 * - CPU profile of Zooscope's server under one load: `node bench/server.mjs --profile=set`
 *
 * Latencies are in ms. CPU is the CPU time per request in µs, which other programs on the machine do not affect. Each
 * connection keeps 8 requests in flight, values are 100 bytes, and reads and writes are spread over 1,000 znodes. Both
 * servers write to the same disk with fsync enabled. The benchmark only reports results and asserts nothing.
 */
import { cleanUpProcessesAndFiles } from '../scripts/golden/launch.mjs';
import { restartBenchServer, startBenchServer } from './lib/bench-servers.mjs';
import { createLoadTestNodes, runLoadTest } from './lib/load-run.mjs';
import { LOAD_TEST_REQUEST_KINDS } from './lib/loads.mjs';
import { computeMedian, printTable, formatRatio } from './lib/table.mjs';

process.on('exit', cleanUpProcessesAndFiles);

/** @param {string} name @param {number} fallback */
const getNumberOption = (name, fallback) =>
  Number(process.argv.find((argument) => argument.startsWith(`--${name}=`))?.split('=')[1] ?? fallback);
/** @param {string} name */
const getListOption = (name) =>
  process.argv
    .find((argument) => argument.startsWith(`--${name}=`))
    ?.split('=')[1]
    ?.split(',');
const [profiled] = getListOption('profile') ?? [];
const [checkout] = getListOption('against') ?? [];
/** @type {import('./lib/bench-servers.mjs').BenchServerKind[]} */
const kinds = [checkout === undefined ? 'apache' : { checkout }, 'ours'];
const baselineName = checkout === undefined ? 'Apache' : 'other';
const toRole = (/** @type {unknown} */ kind) => (kind === 'ours' ? 'ours' : 'baseline');
const onlyLoads = getListOption('loads');
const rounds = getNumberOption('rounds', 3);
const seconds = getNumberOption('seconds', 1);
const treeNodes = getNumberOption('nodes', 1_000_000);
const dataBytes = getNumberOption('bytes', 100);
/**
 * The warm-up time before each load. Java's JIT compilers stay busy for many seconds, so without a warm-up Apache's
 * server appears slower than it is.
 */
const warmUpSeconds = getNumberOption('warm', 3);
const STARTS = 7;
const DELETIONS = 50_000;
const loads = Object.keys(LOAD_TEST_REQUEST_KINDS).filter((kind) => onlyLoads?.includes(kind) ?? true);
const connectionCounts = getListOption('at')?.map(Number) ?? [64];

const formatMib = (/** @type {number} */ bytes) => (bytes / 1024 / 1024).toFixed(0);

/** @typedef {Awaited<ReturnType<typeof startBenchServer>>} BenchServer */

/** @param {BenchServer} server @param {Parameters<typeof runLoadTest>[1]} loadOptions */
async function run(server, loadOptions) {
  const target = { ...server, ports: [server.port] };
  if (loadOptions.kind !== 'delete') return runLoadTest(target, { seconds, dataBytes, ...loadOptions });
  const counted = { ...loadOptions, dataBytes, seconds: 0, nodes: DELETIONS, prefix: 'doomed-' };
  await runLoadTest(target, { ...counted, kind: 'create', connections: 64 });
  return runLoadTest(target, counted);
}

/** @param {BenchServer} server */
const prepareNodes = (server) => createLoadTestNodes({ ...server, ports: [server.port] }, dataBytes);

async function measureStarts() {
  /** @type {Record<string, number[]>} */
  const times = { baseline: [], ours: [] };
  /** @type {Record<string, number[]>} */
  const memory = { baseline: [], ours: [] };
  for (let i = 0; i < STARTS; i++) {
    for (const kind of kinds) {
      const server = await startBenchServer(kind, `start-${toRole(kind)}`);
      times[toRole(kind)]?.push(server.firstAnswerMs);
      memory[toRole(kind)]?.push(server.memory());
      await server.stop();
    }
  }
  const [baseline, ours] = kinds.map((kind) => computeMedian(times[toRole(kind)] ?? []));
  const [baselineMemory, oursMemory] = kinds.map((kind) => computeMedian(memory[toRole(kind)] ?? []));
  return [
    ['start to first answer, ms', baseline?.toFixed(0) ?? '', ours?.toFixed(0) ?? '', formatRatio(ours, baseline)],
    [
      'resident memory after it, MiB',
      formatMib(baselineMemory ?? 0),
      formatMib(oursMemory ?? 0),
      formatRatio(oursMemory, baselineMemory),
    ],
  ];
}

/** @param {BenchServer[]} servers */
async function measureLoads(servers) {
  const rows = [
    [
      'load, connections',
      `${baselineName} /s`,
      'ours /s',
      'ratio',
      `${baselineName} p50`,
      'ours p50',
      `${baselineName} p99`,
      'ours p99',
      `${baselineName} CPU`,
      'ours CPU',
    ],
  ];
  for (const kind of loads) {
    for (const server of servers) await run(server, { kind, connections: 64, seconds: warmUpSeconds });
    for (const connections of connectionCounts) {
      /** @type {Record<string, Awaited<ReturnType<typeof run>>[]>} */
      const results = { baseline: [], ours: [] };
      for (let round = 0; round < rounds; round++) {
        for (const server of servers) results[toRole(server.kind)]?.push(await run(server, { kind, connections }));
      }
      const medianOf = (/** @type {string} */ server, /** @type {'perSecond' | 'p50' | 'p99' | 'cpu'} */ loadOptions) =>
        computeMedian((results[server] ?? []).map((result) => result[loadOptions]));
      rows.push([
        `${kind}, ${connections}`,
        medianOf('baseline', 'perSecond').toFixed(0),
        medianOf('ours', 'perSecond').toFixed(0),
        formatRatio(medianOf('ours', 'perSecond'), medianOf('baseline', 'perSecond')),
        medianOf('baseline', 'p50').toFixed(2),
        medianOf('ours', 'p50').toFixed(2),
        medianOf('baseline', 'p99').toFixed(2),
        medianOf('ours', 'p99').toFixed(2),
        medianOf('baseline', 'cpu').toFixed(0),
        medianOf('ours', 'cpu').toFixed(0),
      ]);
    }
  }
  printTable(rows);
  return [
    [
      'resident memory after the loads, MiB',
      ...servers.map((server) => formatMib(server.memory())),
      formatRatio(servers[1]?.memory(), servers[0]?.memory()),
    ],
  ];
}

async function measureMemory() {
  /** @type {{ nodes: number, restartMs: number, restarted: number }[]} */
  const seen = [];
  for (const kind of kinds) {
    const server = await startBenchServer(kind, `memory-${toRole(kind)}`);
    await prepareNodes(server);
    await (
      await run(server, { kind: 'create', connections: 8, inFlight: 64, nodes: treeNodes, seconds: 0, prefix: 'n' })
    )
      .end()
      .catch(() => undefined);
    const filled = server.memory();
    await server.stop();
    const restartedServer = await restartBenchServer(server);
    seen.push({ nodes: filled, restartMs: restartedServer.firstAnswerMs, restarted: restartedServer.memory() });
    await restartedServer.stop();
  }
  const [baseline, ours] = seen;
  return [
    [
      `resident memory with ${treeNodes} nodes, MiB`,
      formatMib(baseline?.nodes ?? 0),
      formatMib(ours?.nodes ?? 0),
      formatRatio(ours?.nodes, baseline?.nodes),
    ],
    [
      'start with them after kill -9, ms',
      baseline?.restartMs.toFixed(0) ?? '',
      ours?.restartMs.toFixed(0) ?? '',
      formatRatio(ours?.restartMs, baseline?.restartMs),
    ],
    [
      'resident memory after it, MiB',
      formatMib(baseline?.restarted ?? 0),
      formatMib(ours?.restarted ?? 0),
      formatRatio(ours?.restarted, baseline?.restarted),
    ],
  ];
}

/** @param {string} kind */
async function profile(kind) {
  const server = await startBenchServer('ours', 'profile', [
    '--cpu-prof',
    `--cpu-prof-dir=${process.cwd()}/out/profile`,
  ]);
  await prepareNodes(server);
  for (const connections of connectionCounts) {
    const { perSecond, p50, p99, cpu } = await run(server, { kind, connections, seconds: 3 });
    console.log(
      `${kind}, ${connections}: ${perSecond.toFixed(0)}/s, p50 ${p50.toFixed(2)} ms, p99 ${p99.toFixed(2)} ms, CPU ${cpu.toFixed(1)} µs`,
    );
  }
  await server.stop('SIGTERM');
  console.log('the profile is in out/profile');
}

if (profiled !== undefined) {
  await profile(profiled);
} else {
  const head = ['', baselineName, 'ours', 'ratio'];
  const beyondLoads = onlyLoads === undefined || loads.length === 0;
  const starts = beyondLoads ? await measureStarts() : [];
  const servers = [];
  for (const kind of kinds) servers.push(await startBenchServer(kind, `load-${toRole(kind)}`));
  for (const server of servers) await prepareNodes(server);
  const afterLoads = await measureLoads(servers);
  for (const server of servers) await server.stop();
  printTable([head, ...starts, ...afterLoads, ...(beyondLoads ? await measureMemory() : [])]);
}
process.exit(0);
