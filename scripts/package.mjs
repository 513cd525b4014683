/**
 * What npm runs around a package, by the name of its event. In: this folder, a checkout or npm's clone of a git address.
 * Out: a built out/, and a packed package.json without the `prepare` script: npm would take it for one that runs at
 * every install, and warn of it or refuse the package.
 * Must hold: the package.json of a checkout is afterwards what it was, with its time, by which builds are judged.
 *
 * - `prepack`, `postpack`: before and after `npm pack`.
 * - `prepare`: before an install from a git address is packed. Also after every `npm ci`, where nothing has to be built.
 */
import { spawnSync } from 'node:child_process';
import {
  existsSync,
  lstatSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  statSync,
  unlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { basename, join } from 'node:path';
import { buildWhereStale } from './build-where-stale.mjs';

const { env, platform, execPath } = process;
const root = join(import.meta.dirname, '..');

const SCRIPTS = '"scripts": {\n';
const PREPARE = '    "prepare": "node scripts/package.mjs",\n';

/** @param {boolean} wanted */
function keepPrepareScript(wanted) {
  const file = join(root, 'package.json');
  const text = readFileSync(file, 'utf8');
  const bare = text.replace(PREPARE, '');
  const next = wanted ? bare.replace(SCRIPTS, SCRIPTS + PREPARE) : bare;
  if (next === text) return;
  const { atime, mtime } = statSync(file);
  writeFileSync(`${file}.new`, next);
  utimesSync(`${file}.new`, atime, mtime);
  renameSync(`${file}.new`, file);
}

/**
 * `npm install --global` from a git address goes wrong in npm 11, which prepares its clone with `--global` as well:
 * the clone has no packages to build with, and the place of the installed package is a link to the clone, which npm
 * deletes at the end. npm 12 does neither.
 */
function repairGlobalInstall() {
  if (!existsSync(join(root, 'node_modules', 'electron-vite'))) {
    const words = ['ci', '--global=false', '--include=dev', '--ignore-scripts'];
    if (spawnSync(execPath, [env['npm_execpath'] ?? '', ...words], { cwd: root, stdio: 'inherit' }).status !== 0)
      process.exit(1);
  }
  const place = join(
    env['npm_config_global_prefix'] ?? root,
    platform === 'win32' ? 'node_modules' : 'lib/node_modules',
    'zooscope',
  );
  const isLink = lstatSync(place, { throwIfNoEntry: false })?.isSymbolicLink() ?? false;
  if (!isLink || realpathSync(place) !== realpathSync(root)) return;
  unlinkSync(place);
  mkdirSync(place);
}

/** What `zooscope/client` gives, for TypeScript. Only packages need it, and so a build does not make it. */
function writeClientTypes() {
  const compiler = join(root, 'node_modules', 'typescript', 'bin', 'tsc');
  // `npm run typecheck` checks these sources. Skipping the check here gives the same declarations much sooner.
  const { status } = spawnSync(execPath, [compiler, '--noCheck', '-p', join(root, 'src', 'hosts', 'library')], {
    cwd: root,
    stdio: 'inherit',
  });
  if (status !== 0) process.exit(1);
}

async function prepareClone() {
  // npm prepares twice: first it installs the packages, and makes that link; then it packs.
  if (env['_PACOTE_NO_PREPARE_'] !== undefined) return;
  repairGlobalInstall();
  await buildWhereStale();
  writeClientTypes();
  keepPrepareScript(false);
}

switch (env['npm_lifecycle_event']) {
  case 'prepack':
    await buildWhereStale();
    writeClientTypes();
    keepPrepareScript(false);
    break;
  case 'postpack':
    keepPrepareScript(true);
    break;
  default:
    if (basename(root).startsWith('git-clone')) await prepareClone();
}
