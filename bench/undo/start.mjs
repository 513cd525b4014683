/** Measures short commands in a data folder whose history is full, and in one whose history is empty. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { computeMedian, formatRatio, printTable } from '../lib/table.mjs';
import { createHome, createTree, runCommand, runInWindow, toAddress } from './setup.mjs';

/** @typedef {import('./setup.mjs').Checkout} Checkout */

/** These commands are short and their times vary, so each runs this much more often. */
const REPEATS_PER_RUN = 3;

let treeCount = 0;

/** Returns the root of a new, small subtree. @param {number} port */
async function createSmallTree(port) {
  const root = `/start-${++treeCount}`;
  await createTree(port, root, 2);
  return root;
}

/**
 * Returns a data folder in which both the console and the window have made `entries` changes.
 *
 * @param {Checkout} checkout @param {number} port @param {number} entries
 */
async function createFullHome(checkout, port, entries) {
  const home = createHome();
  const path = await createSmallTree(port);
  const script = join(createHome(), 'script');
  writeFileSync(script, Array.from({ length: entries }, (_, n) => `set ${path} ${n}\n`).join(''));
  await runCommand(checkout, home, ['sh', toAddress(port), '-f', script]);

  await runInWindow(checkout, home, port, async ({ call, connectionId }) => {
    for (let version = entries; version < 2 * entries; version++)
      await call('node.write', { connectionId, path, data: Buffer.from(`${version}`), version });
  });
  return home;
}

/** @param {import('./setup.mjs').Setup} setup @param {number} entries @param {number} runs */
export async function measureStart({ port, ours, other }, entries, runs) {
  const address = toAddress(port);
  /** @type {Record<string, (path: string) => string[]>} */
  const commands = {
    get: (path) => ['get', address, path],
    set: (path) => ['set', address, path, 'value'],
    'delete --recursive': (path) => ['delete', address, path, '--recursive', '--yes'],
  };
  const variants = [];
  for (const checkout of [ours, other])
    variants.push({ checkout, home: createHome() }, { checkout, home: await createFullHome(checkout, port, entries) });

  const rows = [[`${entries} entries each, ms`, 'this, empty', 'full', 'ratio', 'other, empty', 'full', 'ratio']];
  for (const [name, toArguments] of Object.entries(commands)) {
    const times = variants.map(() => /** @type {number[]} */ ([]));
    for (let run = 0; run <= runs * REPEATS_PER_RUN; run++)
      for (const [at, { checkout, home }] of variants.entries())
        times[at]?.push((await runCommand(checkout, home, toArguments(await createSmallTree(port)))).ms);

    // The first run writes the code cache.
    const [ownEmpty = NaN, ownFull = NaN, empty = NaN, full = NaN] = times.map((ms) => computeMedian(ms.slice(1)));
    rows.push([name, ...toCells(ownEmpty, ownFull), ...toCells(empty, full)]);
  }
  printTable(rows);
}

/** @param {number} emptyMs @param {number} fullMs */
const toCells = (emptyMs, fullMs) => [emptyMs.toFixed(0), fullMs.toFixed(0), formatRatio(fullMs, emptyMs)];
