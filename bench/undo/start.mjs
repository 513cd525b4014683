/** Measures short commands in a data folder whose history is full, and in one whose history is empty. */
import { copyFileSync, cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { computeMedian, formatRatio, printTable } from '../lib/table.mjs';
import { createHome, createTree, runCommand, toAddress } from './setup.mjs';

/** @typedef {import('./setup.mjs').Checkout} Checkout */

/** These commands are short and their times vary, so each runs this much more often. */
const REPEATS_PER_RUN = 3;

/** Matches `1a2b3c` in `2027-01-05T164513Z-1a2b3c.jsonl.gz`. */
const ENTRY_ID_PATTERN = /(?<=Z-)[\da-f]+(?=\.)/;

let treeCount = 0;

/** Returns the root of a new, small subtree. @param {number} port */
async function createSmallTree(port) {
  const root = `/start-${++treeCount}`;
  await createTree(port, root, 2);
  return root;
}

/**
 * Returns a data folder with `entries` edits of the console, as many of the window, and as many archives. Making each
 * for real would take minutes, so they are copies of one.
 *
 * @param {Checkout} checkout @param {number} port @param {number} entries
 */
async function createFullHome(checkout, port, entries) {
  const home = createHome();
  const path = await createSmallTree(port);
  await runCommand(checkout, home, ['set', toAddress(port), path, 'value']);
  await runCommand(checkout, home, ['delete', toAddress(port), path, '--recursive', '--yes']);

  multiplyEdit(join(home, 'console/history'), entries);
  cpSync(join(home, 'console/history'), join(home, 'history'), { recursive: true });
  multiplyArchive(home, entries);
  return home;
}

/** Overwrites the start of a hexadecimal ID. @param {string} id @param {number} number */
const toNumberedId = (id, number) => number.toString(16).padStart(6, '0') + id.slice(6);

/** @param {string} folder @param {number} entries */
function multiplyEdit(folder, entries) {
  const index = readFileSync(join(folder, 'index.log'), 'utf8');
  const id = JSON.parse(index.trim().split('\n')[0] ?? '').op.operationId;
  const ids = Array.from({ length: entries - 1 }, (_, number) => toNumberedId(id, number));
  for (const copy of ids) copyFileSync(join(folder, `${id}.log`), join(folder, `${copy}.log`));
  writeFileSync(join(folder, 'index.log'), [id, ...ids].map((each) => index.replaceAll(id, each)).join(''));
}

/** @param {string} home @param {number} entries */
function multiplyArchive(home, entries) {
  const [name = ''] = readdirSync(join(home, 'undo'));
  const record = JSON.parse(readFileSync(join(home, 'undo', name), 'utf8'));
  for (let number = 1; number < entries; number++) {
    const renumber = (/** @type {string} */ file) => file.replace(ENTRY_ID_PATTERN, (id) => toNumberedId(id, number));
    const archive = renumber(record.archive);
    copyFileSync(record.archive, archive);
    writeFileSync(join(home, 'undo', renumber(name)), JSON.stringify({ ...record, archive }));
  }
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

    // The first run writes the code cache, and does the housekeeping that is due only now and then.
    const [ownEmpty = NaN, ownFull = NaN, empty = NaN, full = NaN] = times.map((ms) => computeMedian(ms.slice(1)));
    rows.push([name, ...toCells(ownEmpty, ownFull), ...toCells(empty, full)]);
  }
  printTable(rows);
}

/** @param {number} emptyMs @param {number} fullMs */
const toCells = (emptyMs, fullMs) => [emptyMs.toFixed(0), fullMs.toFixed(0), formatRatio(fullMs, emptyMs)];
