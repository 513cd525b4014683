/**
 * Starts an ensemble of three Apache or three Zooscope servers. Both kinds use the same configuration as local
 * ensembles.
 */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { findFreePort, LOOPBACK_HOST, sleep, tempWorkDirectory } from '../../scripts/golden/launch.mjs';
import { readServerLog, prepareBenchServer, queryServerMode, spawnBenchServer } from './bench-servers.mjs';
import { ContinuousWriter } from './steady-writer.mjs';

const SERVER_IDS = [1, 2, 3];
const TIMEOUT_MS = 40_000;
const POLL_MS = 5;

/** @typedef {typeof import('./bench-servers.mjs').SERVER_KINDS[number]} Kind */
/** @typedef {Awaited<ReturnType<typeof startBenchEnsemble>>} BenchEnsemble */

/**
 * @param {string} directory
 * @param {readonly number[]} ports The client ports.
 * @param {(index: number) => string[]} settings
 */
async function writeConfigFiles(directory, ports, settings) {
  const lines = [];
  for (const id of SERVER_IDS)
    lines.push(`server.${id}=${LOOPBACK_HOST}:${await findFreePort()}:${await findFreePort()}`);
  for (const [index, id] of SERVER_IDS.entries()) {
    const home = join(directory, `server-${id}`);
    const dataDir = join(home, 'data');
    mkdirSync(dataDir, { recursive: true });
    writeFileSync(join(dataDir, 'myid'), `${id}\n`);
    writeFileSync(
      join(home, 'zoo.cfg'),
      [
        'tickTime=2000',
        'initLimit=10',
        'syncLimit=5',
        `dataDir=${dataDir}`,
        `clientPort=${ports[index]}`,
        `clientPortAddress=${LOOPBACK_HOST}`,
        'maxClientCnxns=0',
        'admin.enableServer=false',
        '4lw.commands.whitelist=*',
        'extendedTypesEnabled=true',
        'autopurge.purgeInterval=1',
        ...lines,
        ...settings(index),
        '',
      ].join('\n'),
    );
  }
}

/**
 * Starts three servers simultaneously on empty data directories.
 * @param {Kind} kind
 * @param {string} name The name of the ensemble's directory.
 * @param {readonly string[]} [nodeOptions] Node.js options for Zooscope servers.
 * @param {(index: number) => string[]} [settings] Returns additional lines for a server's zoo.cfg.
 */
export async function startBenchEnsemble(kind, name, nodeOptions = [], settings = () => []) {
  const directory = join(tempWorkDirectory, name);
  rmSync(directory, { recursive: true, force: true });
  const ports = [await findFreePort(), await findFreePort(), await findFreePort()];
  await writeConfigFiles(directory, ports, settings);
  const homes = SERVER_IDS.map((id) => join(directory, `server-${id}`));
  const spawn = (/** @type {string} */ home) => spawnBenchServer(kind, home, nodeOptions);
  prepareBenchServer(kind);
  const writers = SERVER_IDS.map((_id, index) => new ContinuousWriter(ports, index));
  const beganMs = performance.now();
  const members = homes.map(spawn);
  const modes = () => Promise.all(ports.map(queryServerMode));

  /** @template T @param {() => Promise<T | null>} poll @returns {Promise<T>} */
  const pollUntil = async (poll) => {
    const deadline = performance.now() + TIMEOUT_MS;
    for (;;) {
      const found = await poll();
      if (found !== null) return found;
      if (performance.now() > deadline)
        throw new Error(homes.map((home) => readServerLog(home).slice(-1500)).join('\n---\n'));
      await sleep(POLL_MS);
    }
  };
  const waitUntilAllServe = () => pollUntil(async () => ((await modes()).includes(null) ? null : true));
  const firstWriteMs = (await Promise.race(writers.map((writer) => writer.waitForWrite(beganMs)))) - beganMs;
  await Promise.all(writers.map((writer) => writer.stop()));
  await waitUntilAllServe();

  return {
    kind,
    ports,
    firstWriteMs,
    members,
    modes,
    /**
     * Restarts a stopped server and waits until all servers serve requests.
     * @param {number} index
     */
    async restartMember(index) {
      members[index] = spawn(/** @type {string} */ (homes[index]));
      await waitUntilAllServe();
    },
    memory: () => members.reduce((sum, member) => sum + member.memory(), 0),
    cpuMicros: () => members.reduce((sum, member) => sum + member.cpuMicros(), 0),

    /**
     * Kills the leader while three clients are writing, one client on each server. Then restarts the killed server.
     * @returns {Promise<{ leaders: number, followers: number }>} How long the clients could not write, in milliseconds.
     *   `leaders` is the time for the leader's client, and `followers` is the longest time among the other clients.
     */
    async killLeader() {
      const clients = SERVER_IDS.map((_id, index) => new ContinuousWriter(ports, index));
      await Promise.all(clients.map((client) => client.waitForWrite(performance.now())));
      const leader = await pollUntil(async () => {
        const index = (await modes()).indexOf('leader');
        return index < 0 ? null : index;
      });
      const killedMs = performance.now();
      const killed = members[leader]?.stop();
      const gaps = await Promise.all(clients.map(async (client) => (await client.waitForWrite(killedMs)) - killedMs));
      await killed;
      await Promise.all(clients.map((client) => client.stop()));
      members[leader] = spawn(/** @type {string} */ (homes[leader]));
      await waitUntilAllServe();
      return { leaders: gaps[leader] ?? NaN, followers: Math.max(...gaps.filter((_gap, index) => index !== leader)) };
    },

    /** @param {NodeJS.Signals} [signal] */
    async stop(signal) {
      await Promise.all(members.map((member) => member.stop(signal)));
    },
  };
}
