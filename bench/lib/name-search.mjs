/**
 * Compares `zooscope find` by name with zkCli's `ls -R`, and with the clients that `ZK_SHELL` and `ZOOKEEPERCLI` name.
 * Also compares the CPU time of a `find` on one znode with that of a `get`.
 */
import { readFileSync } from 'node:fs';
import { getZooKeeperClasspath, LOOPBACK_HOST, sendFourLetterCommand } from '../../scripts/golden/launch.mjs';
import { encodeCreateRequest, OpCode } from '../../scripts/golden/raw.mjs';
import { importSource } from '../../scripts/lib/import-source.mjs';
import { PipelinedSession } from '../../scripts/lib/pipelined-session.mjs';
import { runProgramAndMeasureUsage } from './measured-run.mjs';
import { startSlowLink } from './slow-link.mjs';
import { printTable } from './table.mjs';

const NAME = 'key-59';
const ONE_ZNODE = '/mixed-20000/jobs/queue/item-0';
const SHORT_RUNS = 15;

/** Returns the CPU time of the child processes that have ended, in steps of 10 ms. */
function readChildrenCpuMs() {
  const fields = readFileSync('/proc/self/stat', 'utf8').split(') ')[1]?.split(' ') ?? [];
  return (Number(fields[13]) + Number(fields[14])) * 10;
}

/** @param {string[]} commandLine */
async function run([command = '', ...args]) {
  const cpuMs = readChildrenCpuMs();
  const { ms, peak } = await runProgramAndMeasureUsage(command, args);
  return { ms, peak, cpuMs: readChildrenCpuMs() - cpuMs };
}

/** @param {number} port @param {number} size */
async function createMixedTree(port, size) {
  const { listMixedTreePaths } = await importSource('test/support/mixed-tree.ts');
  const root = `/mixed-${size}`;
  /** @type {string[]} */
  const paths = listMixedTreePaths(root, size);
  const session = await PipelinedSession.open(LOOPBACK_HOST, port);
  for (const path of paths) await session.send(OpCode.create, encodeCreateRequest(path, ''));
  await session.close();
  return { root, znodes: paths.length };
}

/** @param {string[]} zooscope @param {string} connect @param {string} root @returns {Record<string, string[]>} */
function listClients(zooscope, connect, root) {
  const { ZK_SHELL: zkShell, ZOOKEEPERCLI: zookeepercli } = process.env;
  const zkCli = ['java', '-Xmx256m', '-cp', getZooKeeperClasspath(), 'org.apache.zookeeper.ZooKeeperMain'];
  return {
    zooscope: [...zooscope, 'find', connect, root, `name ${NAME}`],
    'zooscope, with every stat': [...zooscope, 'find', connect, root, 'size > 100'],
    zkCli: [...zkCli, '-server', connect, 'ls', '-R', root],
    ...(zkShell && { 'zk-shell': [zkShell, connect, '--sync-connect', '--run-once', `find ${root} ${NAME}`] }),
    ...(zookeepercli && { zookeepercli: [zookeepercli, '--servers', connect, '-c', 'lsr', root] }),
  };
}

/** @param {string[]} zooscope @param {string} connect */
async function compareOneZnode(zooscope, connect) {
  const totals = { get: 0, find: 0 };
  // The first round writes the code caches.
  for (let round = 0; round <= SHORT_RUNS; round++)
    for (const verb of /** @type {const} */ (['get', 'find'])) {
      const filter = verb === 'find' ? ['name item'] : [];
      const { cpuMs } = await run([...zooscope, verb, connect, ONE_ZNODE, ...filter]);
      if (round > 0) totals[verb] += cpuMs / SHORT_RUNS;
    }
  printTable([
    ['one znode', 'CPU ms', 'times get'],
    ...Object.entries(totals).map(([verb, ms]) => [verb, ms.toFixed(0), (ms / totals.get).toFixed(2)]),
  ]);
}

/** @param {string} cli The path of cli.js. @param {number} port */
export async function compareNameSearches(cli, port) {
  const zooscope = [process.execPath, cli];
  const connect = `${LOOPBACK_HOST}:${port}`;
  const countRequests = async () => Number(/Received: (\d+)/.exec(await sendFourLetterCommand(port, 'srvr'))?.[1]);
  const rows = [['by name', 'znodes', 'round trip ms', 's', 'CPU s', 'requests per znode', 'peak MB']];
  const measure = async (/** @type {string[]} */ labels, /** @type {string[]} */ commandLine) => {
    const before = await countRequests();
    const { ms, cpuMs, peak } = await run(commandLine);
    const perZnode = ((await countRequests()) - before) / Number(labels[1]);
    rows.push([
      ...labels,
      (ms / 1000).toFixed(1),
      (cpuMs / 1000).toFixed(1),
      perZnode.toFixed(3),
      (peak / 1e6).toFixed(0),
    ]);
  };
  const near = await createMixedTree(port, 20_000);
  const clients = listClients(zooscope, connect, near.root);
  // This warms up the server and writes the code cache.
  await run(clients['zooscope'] ?? []);
  await run(clients['zooscope, with every stat'] ?? []);
  await compareOneZnode(zooscope, connect);
  for (const [name, commandLine] of Object.entries(clients)) await measure([name, `${near.znodes}`, '0'], commandLine);
  const far = await createMixedTree(port, 100_000);
  const link = await startSlowLink(port, 100);
  // zkCli would need a round trip for each znode.
  for (const [name, commandLine] of Object.entries(listClients(zooscope, `${LOOPBACK_HOST}:${link.port}`, far.root)))
    if (name.startsWith('zooscope')) await measure([name, `${far.znodes}`, '100'], commandLine);
  await link.close();
  printTable(rows);
}
