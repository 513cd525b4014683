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
import { cleanUp, host } from '../../scripts/golden/launch.mjs';
import { createBody, op } from '../../scripts/golden/raw.mjs';
import { PipelinedSession } from '../../scripts/lib/pipelined-session.mjs';
import { startBenchServer } from '../lib/bench-servers.mjs';
import { makeWideNode } from '../lib/populate.mjs';
import { median, printTable, ratio } from '../lib/table.mjs';
import { CLIENTS, startClients } from './clients.mjs';

const { values } = parseArgs({
  options: {
    runs: { type: 'string', default: '3' },
    ms: { type: 'string', default: '400' },
    names: { type: 'string', default: '100000' },
    only: { type: 'string', default: CLIENTS.join(',') },
  },
});
const widths = values.names.split(',').map(Number);
const VALUE_BYTES = 100;
/**
 * JIT warm-up depends on the number of operations, not on the time. MAX_WARM_UP_TURNS limits the warm-up of a slow
 * client.
 */
const WARM_OPERATIONS = 50_000;
const WARM_TURNS_MAX = 6;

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
  ...widths.map((names) => ({ label: `list of ${names}`, operation: 'list', inFlight: 1, path: `/wide-${names}` })),
];

/** @param {number} port */
async function plant(port) {
  const session = await PipelinedSession.open(host, port);
  await session.send(op.create, createBody('/value', Buffer.alloc(VALUE_BYTES)));
  await session.send(op.create, createBody('/made'));
  await session.close();
  for (const names of widths) await makeWideNode(port, `/wide-${names}`, names);
}

/** @param {readonly import('./clients.mjs').Client[]} clients @param {import('./clients.mjs').Load} load */
async function inTurns(clients, load) {
  const ms = Number(values.ms);
  for (const client of clients) {
    for (let turns = load.inFlight === 1 ? 2 : WARM_TURNS_MAX, done = 0; turns > 0 && done < WARM_OPERATIONS; turns--)
      done += (await client.run(load, ms)).operations;
  }
  const each = clients.map((client) => ({ client, runs: /** @type {import('./clients.mjs').Figures[]} */ ([]) }));
  for (let n = 0; n < Number(values.runs); n++)
    for (const { client, runs } of each) runs.push(await client.run(load, ms));
  return {
    rates: each.map(({ runs }) => median(runs.map(({ rate }) => rate))),
    micros: each.map(({ runs }) => median(runs.map(({ micros }) => micros))),
  };
}

try {
  const { port } = await startBenchServer('apache', 'server');
  await plant(port);
  const clients = await startClients(values.only.split(','), `${host}:${port}`, VALUE_BYTES);
  const names = clients.map(({ name }) => name);
  const cells = (/** @type {number[]} */ figures) => [
    ...figures.map((figure) => figure.toFixed(figure < 100 ? 1 : 0)),
    ratio(figures[names.indexOf('zooscope')], figures[names.indexOf('node-zookeeper-client')]).replace('NaN', '–'),
  ];
  const heads = [...names, 'ours to node-zookeeper-client'];
  const rateRows = [['operations a second', ...heads]];
  const timeRows = [['processor time for each, µs', ...heads]];
  for (const load of loads) {
    console.error(`${load.label} …`);
    const { rates, micros } = await inTurns(clients, load);
    rateRows.push([load.label, ...cells(rates)]);
    timeRows.push([load.label, ...cells(micros)]);
  }
  printTable(rateRows);
  printTable(timeRows);
} finally {
  cleanUp();
}
