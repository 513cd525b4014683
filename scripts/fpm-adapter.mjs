#!/usr/bin/env node
/**
 * A replacement for the packaging tool fpm, so that fpm and its Ruby runtime need not be downloaded. The script takes
 * the arguments that electron-builder passes to fpm, and builds the deb package with dpkg-deb. For other formats, it
 * calls the real fpm. `npm run package` sets CUSTOM_FPM_PATH to this script.
 */
import { execFileSync } from 'node:child_process';
import { chmodSync, cpSync, lstatSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { parseArgs } from 'node:util';

/** Maps fpm options to fields of the Debian control file. The values of these options are copied unchanged. */
const FIELDS = {
  name: 'Package',
  architecture: 'Architecture',
  maintainer: 'Maintainer',
  vendor: 'Vendor',
  license: 'License',
  category: 'Section',
  'deb-priority': 'Priority',
  url: 'Homepage',
};
const SCRIPTS = { 'after-install': 'postinst', 'before-remove': 'prerm', 'after-remove': 'postrm' };
const OTHER_OPTIONS = ['version', 'iteration', 'description', 'package', 'deb-compression'];

/**
 * Parses fpm's command line. An unknown option is an error, because ignoring it would produce a wrong package. @param
 * {string[]} args
 */
function parseFpmArguments(args) {
  const names = [...Object.keys(FIELDS), ...Object.keys(SCRIPTS), ...OTHER_OPTIONS];
  const { values, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: {
      ...Object.fromEntries(names.map((name) => [name, { type: 'string' }])),
      'input-type': { type: 'string', short: 's' },
      'output-type': { type: 'string', short: 't' },
      depends: { type: 'string', short: 'd', multiple: true },
      'deb-recommends': { type: 'string', multiple: true },
      force: { type: 'boolean' },
      debug: { type: 'boolean' },
      log: { type: 'string' },
    },
  });
  const entries = Object.entries(values).map(([name, value]) => [name, [value].flat().join(', ')]);
  return { options: /** @type {Record<string, string>} */ (Object.fromEntries(entries)), mappings: positionals };
}

/** @param {Record<string, string>} options @param {number} sizeKiB */
function formatControlFile(options, sizeKiB) {
  const description = (options['description'] ?? '').split('\n').map((line) => line.trim() || '.');
  const fields = [
    ...Object.entries(FIELDS).map(([option, field]) => [field, options[option]]),
    ['Version', [options['version'], options['iteration']].filter(Boolean).join('-')],
    ['Installed-Size', String(sizeKiB)],
    ['Depends', options['depends']],
    ['Recommends', options['deb-recommends']],
    ['Description', description.join('\n ')],
  ];
  return fields.map(([field, value]) => (value ? `${field}: ${value}\n` : '')).join('');
}

/**
 * Makes the file modes independent of the umask.
 * @param {string} root
 * @returns {number} The total size in KiB.
 */
function normalizeModes(root) {
  let sizeKiB = 0;
  for (const name of ['.', ...readdirSync(root, { recursive: true, encoding: 'utf8' })]) {
    const stats = lstatSync(join(root, name));
    sizeKiB += stats.isFile() ? Math.ceil(stats.size / 1024) : 1;
    if (!stats.isSymbolicLink()) chmodSync(join(root, name), (stats.mode & 0o100) === 0 ? 0o644 : 0o755);
  }
  return sizeKiB;
}

/** @param {string} [algorithm] */
function getCompressionFlags(algorithm = 'xz') {
  const level = process.env['ELECTRON_BUILDER_COMPRESSION_LEVEL'];
  if (level === '0') return ['-Znone'];
  const name = { gz: 'gzip', zst: 'zstd' }[algorithm] ?? algorithm;
  return [`-Z${name}`, ...(level === undefined ? [] : [`-z${level}`])];
}

/** @param {string[]} args */
function buildDeb(args) {
  const { options, mappings } = parseFpmArguments(args);
  const output = options['package'] ?? '';
  const root = mkdtempSync(join(dirname(output), 'deb-'));
  try {
    for (const mapping of mappings) {
      const separator = mapping.lastIndexOf('=');
      const target = join(root, mapping.slice(separator + 1));
      cpSync(mapping.slice(0, separator), target, { recursive: true, verbatimSymlinks: true });
    }
    const sizeKiB = normalizeModes(root);
    const control = join(root, 'DEBIAN');
    mkdirSync(control);
    writeFileSync(join(control, 'control'), formatControlFile(options, sizeKiB));
    for (const [option, name] of Object.entries(SCRIPTS)) {
      const script = options[option];
      if (script === undefined) continue;
      cpSync(script, join(control, name));
      chmodSync(join(control, name), 0o755);
    }
    normalizeModes(control);
    const flags = ['--root-owner-group', ...getCompressionFlags(options['deb-compression'])];
    execFileSync('dpkg-deb', [...flags, '--build', root, output], { stdio: 'inherit' });
  } finally {
    rmSync(root, { recursive: true, force: true });
  }
}

/** @param {string[]} args */
async function runRealFpm(args) {
  delete process.env['CUSTOM_FPM_PATH'];
  const requireTool = createRequire(new URL('../build/package.json', import.meta.url));
  const { getFpmPath } = requireTool('app-builder-lib/out/toolsets/linux.js');
  execFileSync(await getFpmPath(), args, { stdio: 'inherit' });
}

const args = process.argv.slice(2);
if (args[args.indexOf('-t') + 1] === 'deb') buildDeb(args);
else await runRealFpm(args);
