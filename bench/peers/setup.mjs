/** Starts the server, and measures what the programs that use it cost. */
import { closeSync, openSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { LOOPBACK_HOST, sendFourLetterCommand } from '../../scripts/golden/launch.mjs';
import { importSource } from '../../scripts/lib/import-source.mjs';
import { startHelper } from '../far/helper-process.mjs';
import { createFileName } from '../far/setup.mjs';
import { openTreeInspector } from '../far/tree.mjs';
import { startWebHostWithHomeDirectory } from '../lib/app.mjs';
import { startBenchServer } from '../lib/bench-servers.mjs';
import { readCpuMicros, readPeakBytes, runProgramAndMeasureUsage } from '../lib/measured-run.mjs';
import { openWindowConnection } from '../lib/window-connection.mjs';

const CONNECT_POLL_MS = 20;

/** @typedef {{ ms: number, cpuMs: number, requests: number, peak: number }} Usage */
/** @typedef {Awaited<ReturnType<typeof startBench>>} Bench */
/** @typedef {ReturnType<Bench['createApp']>} App */
/** @typedef {import('../lib/window-connection.mjs').WindowConnection} WindowConnection */

/** @param {number} roundTripMs */
export async function startBench(roundTripMs) {
  const { port } = await startBenchServer('apache', 'peers');
  const linkProcess = new URL('../far/link-process.mjs', import.meta.url);
  const link = roundTripMs > 0 ? await startHelper(linkProcess, [port, roundTripMs]) : undefined;
  const address = `${LOOPBACK_HOST}:${link === undefined ? port : await link.getPort()}`;
  const countRequests = async () => Number(/Received: (\d+)/.exec(await sendFourLetterCommand(port, 'srvr'))?.[1]);
  const meter = { ms: 0, cpuMs: 0, peak: 0 };

  return {
    port,
    address,
    inspector: await openTreeInspector(port),
    /** @param {string[]} commandLine */
    runProgram: (commandLine) => runProgram(meter, commandLine),
    /** @param {string} name @param {string} checkout @param {string} [profileDirectory] */
    createApp: (name, checkout, profileDirectory) => ({
      name,
      ...createApp(meter, address, join(checkout, 'out/main/cli.js'), profileDirectory),
    }),
    /** Adds up the programs and the calls of a window that `run` makes. @param {() => Promise<unknown>} run */
    async measure(run) {
      Object.assign(meter, { ms: 0, cpuMs: 0, peak: 0 });
      const before = await countRequests();
      await run();
      return { ...meter, requests: (await countRequests()) - before - 1 };
    },
  };
}

/** @typedef {Omit<Usage, 'requests'>} Meter */

/** @param {Meter} meter @param {{ ms: number, micros: number, peak: number }} usage */
function addUsage(meter, { ms, micros, peak }) {
  meter.ms += ms;
  meter.cpuMs += micros / 1e3;
  meter.peak = Math.max(meter.peak, peak);
}

/** Returns the lines of the program's output. @param {Meter} meter @param {string[]} commandLine */
async function runProgram(meter, [command = '', ...args], exitCode = 0) {
  const file = createFileName();
  const stdout = openSync(file, 'w');
  addUsage(
    meter,
    await runProgramAndMeasureUsage(command, args, { stdout, exitCode }).finally(() => closeSync(stdout)),
  );
  return readFileSync(file, 'utf8').split('\n').slice(0, -1);
}

/** @param {Meter} meter @param {string} address @param {string} cli @param {string} [profileDirectory] */
function createApp(meter, address, cli, profileDirectory) {
  const home = createFileName();
  const flags = profileDirectory === undefined ? [] : ['--cpu-prof', `--cpu-prof-dir=${profileDirectory}`];
  /** @type {Awaited<ReturnType<typeof startWindow>> | undefined} */
  let backend;

  return {
    /** @param {string[]} args */
    runCommand(args, exitCode = 0) {
      process.env['ZOOSCOPE_HOME'] = home;
      return runProgram(meter, [process.execPath, ...flags, cli, ...args], exitCode);
    },
    /** Makes a view's calls through `zooscope serve`. @param {(window: WindowConnection) => Promise<unknown>} use */
    async useWindow(use) {
      const { pid, window } = (backend ??= await startWindow(cli, address));
      const start = { ms: performance.now(), micros: readCpuMicros(pid) };
      await use(window);
      const micros = readCpuMicros(pid) - start.micros;
      addUsage(meter, { ms: performance.now() - start.ms, micros, peak: readPeakBytes(pid) });
    },
    closeWindow() {
      backend?.stop();
      backend = undefined;
    },
  };
}

/** @param {string} cli @param {string} address */
async function startWindow(cli, address) {
  const { connectToWebHost } = await importSource('test/support/web-host-client.ts');
  // Without --connect, the first run would start a local ensemble.
  const host = await startWebHostWithHomeDirectory(createFileName(), ['--port', '0', '--connect', address], cli);
  const kill = () => process.kill(host.pid, 'SIGKILL');
  process.prependOnceListener('exit', kill);

  const api = await connectToWebHost(host.url);
  const window = await openWindowConnection(api.call, address);
  while ((await window.getState()).state !== 'connected') await delay(CONNECT_POLL_MS);

  const stop = () => {
    api.close();
    process.off('exit', kill);
    kill();
  };
  return { pid: host.pid, window, stop };
}
