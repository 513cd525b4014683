#!/usr/bin/env node
/**
 * The launcher of the `zooscope` command. In: the command line. Out: what src/hosts/cli does with it.
 * In a checkout it builds first what is missing or older than its sources; an installed package comes built.
 * Plain JavaScript, since it runs before anything is built.
 */
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';

const NODE_LOWEST = [20, 19];
/** The verbs that are built as one file, too, to start quickly. A package has only the first: without the build's cache the other gains little. */
const STARTERS = new Map([
  ['sh', 'sh-start.cjs'],
  ['open', 'app-start.cjs'],
  ['serve', 'app-start.cjs'],
]);

/** @param {string} file */
const at = (file) => new URL(`../${file}`, import.meta.url);

/** @param {string} line @returns {never} */
function fail(line) {
  process.stderr.write(`zooscope: ${line}\n`);
  process.exit(1);
}

function checkNode() {
  const [major = 0, minor = 0] = process.versions.node.split('.').map(Number);
  const [lowestMajor, lowestMinor] = NODE_LOWEST;
  if (major > lowestMajor || (major === lowestMajor && minor >= lowestMinor)) return;
  fail(`this needs Node ${NODE_LOWEST.join('.')} or newer; this is ${process.versions.node}`);
}

checkNode();
if (existsSync(at('src'))) {
  const { buildWhereStale } = await import('../scripts/build-where-stale.mjs');
  await buildWhereStale();
} else if (!existsSync(at('out/main/cli.js'))) {
  fail(
    `the package in ${fileURLToPath(at('.'))} came without the built app, as it does from a git address when npm may run no scripts. ` +
      'Install it again without --ignore-scripts (docs/install.md)',
  );
}
const starter = STARTERS.get(process.argv[2] ?? 'open');
if (starter !== undefined && existsSync(at(`out/main/${starter}`)))
  createRequire(import.meta.url)(`../out/main/${starter}`);
else await import(at('out/main/cli.js').href);
