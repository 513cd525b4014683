/** Prepares the trees, the data folders and the window for the benchmark of the undo history. */
import { mkdtempSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { LOOPBACK_HOST, sendFourLetterCommand, tempWorkDirectory } from '../../scripts/golden/launch.mjs';
import { encodeCreateRequest, encodeMultiRequest, encodePathAndIntFields, OpCode } from '../../scripts/golden/raw.mjs';
import { importSource } from '../../scripts/lib/import-source.mjs';
import { PipelinedSession } from '../../scripts/lib/pipelined-session.mjs';
import { startWebHostWithHomeDirectory } from '../lib/app.mjs';
import { readPeakBytes, runProgramAndMeasureUsage } from '../lib/measured-run.mjs';
import { openWindowConnection } from '../lib/window-connection.mjs';

/** @typedef {{ cli: string }} Checkout */
/** @typedef {{ port: number, ours: Checkout, other: Checkout }} Setup */

const CHILDREN_PER_PARENT = 1_000;

export const toAddress = (/** @type {number} */ port) => `${LOOPBACK_HOST}:${port}`;
export const createHome = () => mkdtempSync(join(tempWorkDirectory, 'home-'));

/** @param {Checkout} checkout @param {string} home @param {string[]} args @param {{ stdout?: number }} [options] */
export function runCommand({ cli }, home, args, options) {
  process.env['ZOOSCOPE_HOME'] = home;
  return runProgramAndMeasureUsage(process.execPath, [cli, ...args], options);
}

/** Creates `count` leaves with short values, in groups below `root`. @param {number} port @param {string} root @param {number} count */
export async function createTree(port, root, count) {
  const session = await PipelinedSession.open(LOOPBACK_HOST, port);
  await session.send(OpCode.create, encodeCreateRequest(root));
  for (let first = 0; first < count; first += CHILDREN_PER_PARENT) {
    const parent = `${root}/group-${first / CHILDREN_PER_PARENT}`;
    const leaves = Array.from({ length: Math.min(CHILDREN_PER_PARENT, count - first) }, (_, at) =>
      encodeCreateRequest(`${parent}/item-${first + at}`, `{"offset":${first + at}}`),
    );
    const creates = [encodeCreateRequest(parent), ...leaves].map(
      (body) => /** @type {const} */ ([OpCode.create, body]),
    );
    await session.request(OpCode.multi, encodeMultiRequest(creates));
  }
  await session.close();
}

/** Deletes a tree of `createTree`, much faster than a command. @param {number} port @param {string} root @param {number} count */
export async function removeTree(port, root, count) {
  const session = await PipelinedSession.open(LOOPBACK_HOST, port);
  for (let first = 0; first < count; first += CHILDREN_PER_PARENT) {
    const parent = `${root}/group-${first / CHILDREN_PER_PARENT}`;
    const length = Math.min(CHILDREN_PER_PARENT, count - first);
    const paths = [...Array.from({ length }, (_, at) => `${parent}/item-${first + at}`), parent];
    const deletes = paths.map((path) => /** @type {const} */ ([OpCode.delete, encodePathAndIntFields(path, -1)]));
    await session.request(OpCode.multi, encodeMultiRequest(deletes));
  }
  await session.request(OpCode.delete, encodePathAndIntFields(root, -1));
  await session.close();
}

export const countZnodes = async (/** @type {number} */ port) =>
  Number(/Node count: (\d+)/.exec(await sendFourLetterCommand(port, 'srvr'))?.[1]);

/** @param {number} port @param {number} expected */
export async function requireZnodeCount(port, expected) {
  const count = await countZnodes(port);
  if (count !== expected) throw new Error(`The server has ${count} znodes instead of ${expected}.`);
}

/** Returns the size of a data folder without its code caches. @param {string} home */
export const measureDiskBytes = (home) =>
  readdirSync(home, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && !entry.name.includes('code-cache'))
    .reduce((sum, { parentPath, name }) => sum + statSync(join(parentPath, name)).size, 0);

/**
 * Starts `zooscope serve` for `work`, and returns the peak memory of its process.
 *
 * @param {Checkout} checkout @param {string} home @param {number} port
 * @param {(window: import('../lib/window-connection.mjs').WindowConnection) => Promise<unknown>} work
 */
export async function runInWindow({ cli }, home, port, work) {
  const { connectToWebHost } = await importSource('test/support/web-host-client.ts');
  const host = await startWebHostWithHomeDirectory(home, ['--connect', toAddress(port)], cli);
  try {
    const api = await connectToWebHost(host.url);
    await work(await openWindowConnection(api.call, toAddress(port))).finally(api.close);
    return readPeakBytes(host.pid);
  } finally {
    await host.stop();
  }
}
