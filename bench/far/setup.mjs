/** Starts the ensemble and the link, and runs the app against either side of the link. */
import { closeSync, openSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { LOOPBACK_HOST, tempWorkDirectory } from '../../scripts/golden/launch.mjs';
import { importSource } from '../../scripts/lib/import-source.mjs';
import { startWebHostWithHomeDirectory } from '../lib/app.mjs';
import { startBenchEnsemble } from '../lib/bench-ensemble.mjs';
import { startBenchServer } from '../lib/bench-servers.mjs';
import { readCpuMicros, runProgramAndMeasureUsage } from '../lib/measured-run.mjs';
import { openWindowConnection } from '../lib/window-connection.mjs';
import { startHelper } from './helper-process.mjs';
import { openTreeInspector } from './tree.mjs';

/** Apache's defaults, where `startBenchEnsemble` has other values. */
const DEFAULT_SETTINGS = ['maxClientCnxns=60', '4lw.commands.whitelist=srvr', 'extendedTypesEnabled=false'];
const CONNECT_POLL_MS = 20;

/** @typedef {{ name: string, port: number, address: string }} Route The server's address, directly or across the link. */
/** @typedef {Awaited<ReturnType<typeof startSetup>>} Setup */

let fileCount = 0;
export const createFileName = () => join(tempWorkDirectory, `file-${++fileCount}`);

/** @param {string} what @param {unknown} actual @param {number} expected */
export function checkCount(what, actual, expected) {
  if (actual !== expected) throw new Error(`Expected ${expected} ${what}, but found ${String(actual)}.`);
}

/** @param {string} name @param {number} port @returns {Route} */
const createRoute = (name, port) => ({ name, port, address: `${LOOPBACK_HOST}:${port}` });

/** Returns the port of a follower of three new servers. */
async function startFollower() {
  const ensemble = await startBenchEnsemble('apache', 'far', [], () => DEFAULT_SETTINGS);
  return Number(ensemble.ports[(await ensemble.modes()).indexOf('follower')]);
}

/**
 * @param {{ cli: string, roundTripMs: number, limitMs: number, isStandalone?: boolean }} options `cli` is the built
 *   command's script.
 */
export async function startSetup({ cli, roundTripMs, limitMs, isStandalone = false }) {
  process.env['ZOOSCOPE_HOME'] = join(tempWorkDirectory, 'home');
  const port = isStandalone ? (await startBenchServer('apache', 'far')).port : await startFollower();
  const link = await startHelper(new URL('link-process.mjs', import.meta.url), [port, roundTripMs]);
  const backend = createLazyBackend(() => startBackend(cli, port));
  let commandMicros = 0;
  return {
    roundTripMs,
    limitMs,
    link,
    loopback: createRoute('loopback', port),
    far: createRoute('far', await link.getPort()),
    inspector: await openTreeInspector(port),
    /**
     * Runs a command. Its output goes to a file, so that a pipe does not slow it down.
     * @param {readonly string[]} args
     * @returns {Promise<string[]>} The lines of its standard output.
     */
    async runCommand(args, signal = AbortSignal.timeout(limitMs), exitCode = 0) {
      const file = createFileName();
      const stdout = openSync(file, 'w');
      const running = runProgramAndMeasureUsage(process.execPath, [cli, ...args], { stdout, signal, exitCode });
      const { micros } = await running.finally(() => closeSync(stdout));
      commandMicros += micros;
      return readFileSync(file, 'utf8').split('\n').slice(0, -1);
    },
    backend,
    /** Returns the CPU time of the finished commands and of the running backend. */
    readAppMicros: () => commandMicros + backend.readCpuMicros(),
  };
}

/**
 * Returns a backend that starts with its first connection, and again after it was stopped.
 * @param {() => ReturnType<typeof startBackend>} start
 */
function createLazyBackend(start) {
  /** @type {Awaited<ReturnType<typeof startBackend>> | undefined} */
  let running;
  return {
    connect: async (/** @type {Route} */ route) => (running ??= await start()).connect(route),
    readCpuMicros: () => (running === undefined ? 0 : readCpuMicros(running.pid)),
    stop() {
      running?.stop();
      running = undefined;
    },
  };
}

/** @type {Promise<any> | undefined} */
let clientModule;

/**
 * Starts the window's backend with `zooscope serve`, and logs in as a page does.
 * @param {string} cli @param {number} port The server's port.
 */
async function startBackend(cli, port) {
  const { connectToWebHost } = await (clientModule ??= importSource('test/support/web-host-client.ts'));
  // A restarted backend has the same folder, so that it can still undo an earlier job.
  const home = join(tempWorkDirectory, 'window');
  // Without --connect, the first run would start a local ensemble.
  const host = await startWebHostWithHomeDirectory(home, ['--port', '0', '--connect', `${LOOPBACK_HOST}:${port}`], cli);
  const kill = () => process.kill(host.pid, 'SIGKILL');
  process.prependOnceListener('exit', kill);
  const api = await connectToWebHost(host.url);
  /** @type {Map<Route, import('../lib/window-connection.mjs').WindowConnection>} */
  const connections = new Map();
  return {
    pid: host.pid,
    /** Returns the connection of a route, and opens it first if necessary. @param {Route} route */
    async connect(route) {
      const connection = connections.get(route) ?? (await openWindowConnection(api.call, route.address));
      connections.set(route, connection);
      while ((await connection.getState()).state !== 'connected') await delay(CONNECT_POLL_MS);
      return connection;
    },
    /** Kills the backend, which also ends the jobs that have exceeded the time limit. */
    stop() {
      api.close();
      process.off('exit', kill);
      kill();
    },
  };
}
