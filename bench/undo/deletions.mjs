/** Measures the deletion of a large subtree and its undo, by a command and in the window, and the undo of an import. */
import { closeSync, openSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { startSlowLink } from '../lib/slow-link.mjs';
import { computeMedian, formatRatio, printTable } from '../lib/table.mjs';
import {
  countZnodes,
  createHome,
  createTree,
  measureDiskBytes,
  removeTree,
  requireZnodeCount,
  runCommand,
  runInWindow,
  toAddress,
} from './setup.mjs';

/** @typedef {import('./setup.mjs').Setup} Setup */
/** @typedef {import('./setup.mjs').Checkout} Checkout */
/** @typedef {{ znodes: number, roundTripMs: number, runs: number }} Timing */

const ROOT = '/deleted';
const WARM_UP_ZNODES = 10_000;
const MB = 1e6;
const FINGERPRINT_MS = 2_000;

/** @param {string} name @param {number} ours @param {number} other */
const toRow = (name, ours, other) => [name, ours.toFixed(2), other.toFixed(2), formatRatio(ours, other)];

/** @param {Checkout} checkout @param {string} home @param {number} port */
function deleteByCommand(checkout, home, port) {
  return runCommand(checkout, home, ['delete', toAddress(port), ROOT, '--recursive', '--yes', '--quiet']);
}

/** @param {Checkout} checkout @param {string} home */
async function undoByCommand(checkout, home) {
  const list = join(createHome(), 'list.jsonl');
  const stdout = openSync(list, 'w');
  await runCommand(checkout, home, ['undo', '--json'], { stdout }).finally(() => closeSync(stdout));
  const [newest = ''] = readFileSync(list, 'utf8').split('\n');
  return runCommand(checkout, home, ['undo', JSON.parse(newest).id]);
}

/**
 * Creates a tree, deletes it and undoes that, and checks each result.
 *
 * @template T
 * @param {Setup} setup @param {number} znodes
 * @param {(home: string) => Promise<T>} remove @param {(home: string) => Promise<T>} undo
 */
async function deleteAndUndo({ port }, znodes, remove, undo) {
  const home = createHome();
  const emptyCount = await countZnodes(port);
  await createTree(port, ROOT, znodes);
  const fullCount = await countZnodes(port);

  const deletion = await remove(home);
  await requireZnodeCount(port, emptyCount);
  const diskBytes = measureDiskBytes(home);

  const restoration = await undo(home);
  await requireZnodeCount(port, fullCount);
  const undoDiskBytes = measureDiskBytes(home) - diskBytes;

  await removeTree(port, ROOT, znodes);
  await requireZnodeCount(port, emptyCount);
  return { deletion, restoration, diskBytes, undoDiskBytes };
}

/** @param {Setup} setup @param {Checkout} checkout @param {number} znodes */
const measureCommands = (setup, checkout, znodes) =>
  deleteAndUndo(
    setup,
    znodes,
    (home) => deleteByCommand(checkout, home, setup.port),
    (home) => undoByCommand(checkout, home),
  );

/** @param {Setup} setup @param {Timing} timing */
export async function measureDeletion(setup, timing) {
  const { port, other } = setup;
  const { znodes } = timing;
  const emptyCount = await countZnodes(port);
  /** @param {Checkout} checkout @param {number} routePort */
  const measure = async (checkout, routePort, count = znodes) => {
    await createTree(port, ROOT, count);
    const usage = await deleteByCommand(checkout, createHome(), routePort);
    await requireZnodeCount(port, emptyCount);
    return usage;
  };
  // A new JVM is still compiling, which would slow down the checkout that runs first.
  await measure(other, port, Math.min(znodes, WARM_UP_ZNODES));
  await compareOnRoutes(setup, timing, `saving and deleting ${znodes} znodes`, measure);
}

/** @param {Setup} setup @param {Timing} timing */
export async function measureImportUndo(setup, timing) {
  const { port, other } = setup;
  const emptyCount = await countZnodes(port);
  const file = join(createHome(), 'tree.jsonl');
  await createTree(port, ROOT, timing.znodes);
  await runCommand(other, createHome(), ['export', toAddress(port), ROOT, '--output', file]);
  await deleteByCommand(other, createHome(), port);

  await compareOnRoutes(setup, timing, `undoing an import of ${timing.znodes} znodes`, async (checkout, routePort) => {
    const home = createHome();
    await runCommand(checkout, home, ['import', file, toAddress(routePort), ROOT]);
    const usage = await undoByCommand(checkout, home);
    await requireZnodeCount(port, emptyCount);
    return usage;
  });
}

/**
 * @param {Setup} setup @param {Timing} timing @param {string} title
 * @param {(checkout: Checkout, routePort: number) => ReturnType<typeof runCommand>} measure
 */
async function compareOnRoutes({ port, ours, other }, { roundTripMs, runs }, title, measure) {
  const link = await startSlowLink(port, roundTripMs);
  const rows = [[title, 'this', 'other', 'ratio']];
  for (const [route, routePort] of Object.entries({ loopback: port, [`${roundTripMs} ms`]: link.port })) {
    const pairs = [];
    for (let run = 0; run < runs; run++)
      pairs.push({ own: await measure(ours, routePort), base: await measure(other, routePort) });

    const own = pairs.map((pair) => pair.own);
    const base = pairs.map((pair) => pair.base);
    const seconds = (/** @type {typeof own} */ usages) => computeMedian(usages.map(({ ms }) => ms / 1e3));
    const cpuSeconds = (/** @type {typeof own} */ usages) => computeMedian(usages.map(({ micros }) => micros / 1e6));
    rows.push(
      toRow(`${route}, s`, seconds(own), seconds(base)),
      toRow(`${route}, CPU s`, cpuSeconds(own), cpuSeconds(base)),
    );
  }
  await link.close();
  printTable(rows);
}

/** @param {Setup} setup @param {number} znodes */
export async function measureMemory(setup, znodes) {
  const ours = await measureCommands(setup, setup.ours, znodes);
  const other = await measureCommands(setup, setup.other, znodes);
  printTable([
    [`commands, ${znodes} znodes`, 'this', 'other', 'ratio'],
    toRow('delete, peak MB', ours.deletion.peak / MB, other.deletion.peak / MB),
    toRow('delete, s', ours.deletion.ms / 1e3, other.deletion.ms / 1e3),
    toRow('delete, disk MB', ours.diskBytes / MB, other.diskBytes / MB),
    toRow('undo, peak MB', ours.restoration.peak / MB, other.restoration.peak / MB),
    toRow('undo, disk MB', ours.undoDiskBytes / MB, other.undoDiskBytes / MB),
    toRow('undo, s', ours.restoration.ms / 1e3, other.restoration.ms / 1e3),
  ]);
}

/** @param {import('../lib/window-connection.mjs').WindowConnection} window */
async function runDeletionJob({ call, connectionId, waitForJob }) {
  // A job that starts before its connection has read the ensemble's fingerprint needs a confirmation for its undo.
  await delay(FINGERPRINT_MS);

  const work = { kind: 'delete', connectionId, path: ROOT, ephemerals: false, acl: true };
  await waitForJob(
    await call('jobs.write', {
      connectionId,
      work,
      accepts: ['largeValues'],
      previewId: null,
      nodesPerSecondMax: null,
    }),
  );
}

/** The job and its undo run in separate processes, so that each has its own peak. @param {Setup} setup @param {number} znodes */
export async function measureWindowJob(setup, znodes) {
  const measure = async (/** @type {Checkout} */ checkout) => {
    const { deletion, restoration, diskBytes, undoDiskBytes } = await deleteAndUndo(
      setup,
      znodes,
      (home) => runInWindow(checkout, home, setup.port, runDeletionJob),
      (home) => runInWindow(checkout, home, setup.port, (window) => window.undoLastOperation()),
    );
    return [deletion, diskBytes, restoration, undoDiskBytes];
  };
  const ours = await measure(setup.ours);
  const other = await measure(setup.other);
  const { deletion, diskBytes, restoration, undoDiskBytes } = await measureCommands(setup, setup.other, znodes);
  const archive = [deletion.peak, diskBytes, restoration.peak, undoDiskBytes];

  printTable([
    [`window job, ${znodes} znodes`, 'this', 'other', 'ratio', "other's command", 'ratio'],
    ...['delete, peak MB', 'delete, disk MB', 'undo, peak MB', 'undo, disk MB'].map((name, at) => {
      const [own = NaN, base = NaN, command = NaN] = [ours, other, archive].map((bytes) => (bytes[at] ?? NaN) / MB);
      return [...toRow(name, own, base), command.toFixed(2), formatRatio(own, command)];
    }),
  ]);
}
