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

/** Node 26 is required. Only the versions that are known to fail, which lack zstd, are refused. */
function checkNode() {
  const [major = 0, minor = 0] = process.versions.node.split('.').map(Number);
  if (major >= 24 || (major === 22 && minor >= 15)) return;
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
