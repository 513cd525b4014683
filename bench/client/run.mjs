/**
 * Our client beside the others, each a process with one session to the same Apache server, taking turns.
 *
 *     npm run bench:client -- [--runs 3] [--ms 400] [--names 100000,1000000] [--only zooscope,kazoo]
 *
 * Prints operations a second and the client's processor time for each, all its threads and the kernel's part included;
 * medians of the runs, after others that warm up. Needs a build (out/). A client that cannot be had is named.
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
/** A compiler needs so many operations, however long they take; a slow client gets no more than so many turns for them. */
const WARM_OPERATIONS = 50_000;
const WARM_TURNS_MAX = 6;

/** Many in flight come first: they give the compilers of server and clients their practice. */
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
