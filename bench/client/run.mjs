/**
 * Compares Zooscope's client with other ZooKeeper clients. Each client is a process with one session to the same Apache
 * server, and the clients run in turns.
 *
 * npm run bench:client -- [--runs 3] [--ms 400] [--names 100000,1000000] [--only zooscope,kazoo]
 *
 * Prints the operations per second and the client's CPU time per operation (all threads, including kernel time). The
 * results are medians of the runs after a warm-up. Clients that are not available are listed as missing. Requires a
 * build in out/.
 */
import { parseArgs } from 'node:util';
import { cleanUpProcessesAndFiles, LOOPBACK_HOST } from '../../scripts/golden/launch.mjs';
import { encodeCreateRequest, OpCode } from '../../scripts/golden/raw.mjs';
import { PipelinedSession } from '../../scripts/lib/pipelined-session.mjs';
import { startBenchServer } from '../lib/bench-servers.mjs';
import { createZnodeWithManyChildren } from '../lib/populate.mjs';
import { computeMedian, printTable, formatRatio } from '../lib/table.mjs';
import { BENCHMARKED_CLIENT_NAMES, startBenchClients } from './clients.mjs';

const { values } = parseArgs({
  options: {
    runs: { type: 'string', default: '3' },
    ms: { type: 'string', default: '400' },
    names: { type: 'string', default: '100000' },
    only: { type: 'string', default: BENCHMARKED_CLIENT_NAMES.join(',') },
  },
});
const childCounts = values.names.split(',').map(Number);
const VALUE_BYTES = 100;
/**
 * The number of operations that a client runs before it is measured. JIT warm-up depends on the number of operations,
 * and not on elapsed time. A slow client ends its warm-up earlier, after MAX_WARM_UP_TURNS runs.
 */
const WARM_UP_OPERATIONS = 50_000;
const MAX_WARM_UP_TURNS = 6;

/**
 * The loads with many requests in flight run first, because they warm up the JIT compilers of the server and the
 * clients.
 */
const loads = [
  ...[256, 1].flatMap((inFlight) =>
    ['get', 'set', 'create'].map((operation) => ({
      label: `${operation}, ${inFlight} in flight`,
      operation,
      inFlight,
      path: operation === 'create' ? '/made/node-' : '/value',
    })),
  ),
  ...childCounts.map((names) => ({
    label: `list of ${names}`,
    operation: 'list',
    inFlight: 1,
    path: `/wide-${names}`,
  })),
];

/** @param {number} port */
async function createTestNodes(port) {
  const session = await PipelinedSession.open(LOOPBACK_HOST, port);
  await session.send(OpCode.create, encodeCreateRequest('/value', Buffer.alloc(VALUE_BYTES)));
  await session.send(OpCode.create, encodeCreateRequest('/made'));
  await session.close();
  for (const names of childCounts) await createZnodeWithManyChildren(port, `/wide-${names}`, names);
}

/** @param {readonly import('./clients.mjs').Client[]} clients @param {import('./clients.mjs').Load} load */
async function measureInTurns(clients, load) {
  const ms = Number(values.ms);
  for (const client of clients) {
    for (
      let turns = load.inFlight === 1 ? 2 : MAX_WARM_UP_TURNS, done = 0;
      turns > 0 && done < WARM_UP_OPERATIONS;
      turns--
    )
      done += (await client.run(load, ms)).operations;
  }
  const each = clients.map((client) => ({ client, runs: /** @type {import('./clients.mjs').Figures[]} */ ([]) }));
  for (let n = 0; n < Number(values.runs); n++)
    for (const { client, runs } of each) runs.push(await client.run(load, ms));
  return {
    rates: each.map(({ runs }) => computeMedian(runs.map(({ rate }) => rate))),
    micros: each.map(({ runs }) => computeMedian(runs.map(({ micros }) => micros))),
  };
}

try {
  const { port } = await startBenchServer('apache', 'server');
  await createTestNodes(port);
  const clients = await startBenchClients(values.only.split(','), `${LOOPBACK_HOST}:${port}`, VALUE_BYTES);
  const names = clients.map(({ name }) => name);
  const formatCells = (/** @type {number[]} */ measurements) => [
    ...measurements.map((measurement) => measurement.toFixed(measurement < 100 ? 1 : 0)),
    formatRatio(measurements[names.indexOf('zooscope')], measurements[names.indexOf('node-zookeeper-client')]).replace(
      'NaN',
      '–',
    ),
  ];
  const headers = [...names, 'ours to node-zookeeper-client'];
  const rateRows = [['operations a second', ...headers]];
  const timeRows = [['CPU time for each, µs', ...headers]];
  for (const load of loads) {
    console.error(`${load.label} …`);
    const { rates, micros } = await measureInTurns(clients, load);
    rateRows.push([load.label, ...formatCells(rates)]);
    timeRows.push([load.label, ...formatCells(micros)]);
  }
  printTable(rateRows);
  printTable(timeRows);
} finally {
  cleanUpProcessesAndFiles();
}
