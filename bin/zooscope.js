#!/usr/bin/env node
/**
 * The launcher of the `zooscope` command. In a checkout it first rebuilds the app if the build is missing or out of
 * date; an installed package is already built. This file is plain JavaScript because it runs before any build.
 * It is CommonJS, because starting Node's ES module loader would take a tenth of the time of `zooscope sh`.
 */
const { existsSync } = require('node:fs');
const { join } = require('node:path');

const root = join(__dirname, '..');
const cli = join(root, 'out', 'main', 'cli.js');
const isCheckout = existsSync(join(root, 'src'));

/** @param {string} line @returns {never} */
function fail(line) {
  process.stderr.write(`zooscope: ${line}\n`);
  process.exit(1);
}

/**
 * Tests the same built-ins as src/core/base/built-ins.ts. A version number would not tell: Electron 41 reports Node 24
 * and has them, but plain Node 24 does not.
 */
function checkNode() {
  if ('fromBase64' in Uint8Array && 'getOrInsertComputed' in Map.prototype) return;
  fail(`Node 26 or later is required, but this is Node ${process.versions.node}. Upgrade Node`);
}

checkNode();
if (isCheckout) {
  void import('../scripts/build-where-stale.mjs')
    .then(({ buildAppIfStale }) => buildAppIfStale())
    .then(() => require(cli));
} else if (existsSync(cli)) {
  require(cli);
} else {
  fail(
    `the package in ${join(root, '/')} does not contain the built app. This happens when npm installs from a git URL with scripts disabled. ` +
      'Reinstall Zooscope without --ignore-scripts (see docs/install.md)',
  );
}
