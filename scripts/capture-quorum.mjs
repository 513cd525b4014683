/**
 * Records the traffic between the servers of an Apache ensemble with three voters and an observer. Every election and
 * quorum port is behind a proxy that forwards the bytes unchanged. It writes test/vectors/quorum/ensemble.json.
 *
 * Run it with `node scripts/capture-quorum.mjs`. It needs Java, ZooKeeper's jars and python3-kazoo.
 */
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import {
  cleanUpProcessesAndFiles,
  sendFourLetterCommand,
  findFreePort,
  LOOPBACK_HOST,
  sleep,
  spawnTrackedProcess,
  startApacheServer,
  waitUntilServing,
} from './golden/launch.mjs';
import { startQuorumRecorder } from './golden/quorum-tap.mjs';

/** @typedef {Awaited<ReturnType<typeof startApacheServer>>} Server */
/** @typedef {Awaited<ReturnType<typeof startQuorumRecorder>>} Tap */
/** @typedef {{ quorum: number, election: number }} Ports */

const vectorsDirectory = fileURLToPath(new URL('../test/vectors/quorum/', import.meta.url));
const voters = [1, 2, 3];
const observer = 4;
const ids = [...voters, observer];

process.once('exit', cleanUpProcessesAndFiles);
for (const signal of /** @type {const} */ (['SIGINT', 'SIGTERM'])) process.once(signal, () => process.exit(1));

mkdirSync(vectorsDirectory, { recursive: true });
const { taps, servers, version } = await startEnsemble();
await waitForAllServers();
await runClients();

// Kill the leader, let the others elect a new one and accept writes, then restart it so that it has to catch up.
const leader = await findLeader();
await serverOf(leader).kill();
await waitForServers(ids.filter((id) => id !== leader));
await runClients();
await serverOf(leader).start();
await waitUntilServing(serverOf(leader).port, serverOf(leader).log);
await sleep(1_500);
saveVectors(`Three voters and an observer start on empty directories, elect, sync and serve clients. Server ${leader} leads and is killed; \
the others elect and write; then it comes back.`);
process.exit(0);

async function startEnsemble() {
  /** @type {Map<number, Ports>} */
  const realPorts = new Map();
  /** @type {Map<number, Tap>} */
  const taps = new Map();
  for (const id of ids) {
    const ports = { quorum: await findFreePort(), election: await findFreePort() };
    realPorts.set(id, ports);
    taps.set(id, await startQuorumRecorder(id, ports));
  }
  /** @type {Map<number, Server>} */
  const servers = new Map();
  for (const id of ids) {
    const serverLines = ids.map((other) => {
      const ports = /** @type {Ports} */ (other === id ? realPorts.get(id) : taps.get(other));
      return `server.${other}=${LOOPBACK_HOST}:${ports.quorum}:${ports.election}${other === observer ? ':observer' : ''}`;
    });
    const config = {
      tickTime: '500',
      initLimit: '20',
      syncLimit: '10',
      ...(id === observer ? { peerType: 'observer' } : {}),
    };
    servers.set(id, await startApacheServer({ name: `member-${id}`, id, config, serverLines, waitServing: false }));
  }
  const first = /** @type {Server} */ (servers.get(1));
  await waitUntilServing(first.port, first.log);
  const version = /Zookeeper version: ([\d.]+)/.exec(await sendFourLetterCommand(first.port, 'srvr'))?.[1] ?? '';
  return { taps, servers, version };
}

/** @param {number} id */
function serverOf(id) {
  return /** @type {Server} */ (servers.get(id));
}

/** @param {readonly number[]} serverIds */
async function waitForServers(serverIds) {
  for (const id of serverIds) await waitUntilServing(serverOf(id).port, serverOf(id).log);
}

function waitForAllServers() {
  return waitForServers(ids);
}

async function findLeader() {
  for (const id of voters) {
    if (/^Mode: leader/m.test(await sendFourLetterCommand(serverOf(id).port, 'srvr'))) return id;
  }
  throw new Error('no leader');
}

/** Runs clients against every running server. They write, sync, authenticate and move a session between servers. */
async function runClients() {
  const ports = [];
  for (const id of ids) if (await sendFourLetterCommand(serverOf(id).port, 'ruok')) ports.push(serverOf(id).port);
  const script = fileURLToPath(new URL('golden/quorum_clients.py', import.meta.url));
  const client = spawnTrackedProcess(
    '/usr/bin/python3',
    [script, ...ports.map(String)],
    ['ignore', 'inherit', 'inherit'],
  );
  const [code] = /** @type {[number | null]} */ (await once(client, 'exit'));
  if (code !== 0) throw new Error(`the clients ended with ${code}`);
}

/**
 * Writes the recorded connections to the vector file, without duplicates.
 * @param {string} about
 */
function saveVectors(about) {
  const all = [...taps.values()].flatMap((tap) => tap.recorded()).map((connection) => JSON.stringify(connection));
  const connections = [...new Set(all)];
  const head = { about, server: `Apache ZooKeeper ${version}`, format: 'README.md' };
  const lines = connections.map((connection) => `    ${connection}`).join(',\n');
  writeFileSync(
    join(vectorsDirectory, 'ensemble.json'),
    `${JSON.stringify(head, null, 2).slice(0, -2)},\n  "connections": [\n${lines}\n  ]\n}\n`,
  );
  console.log(`${connections.length} connections`);
}
