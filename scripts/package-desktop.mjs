/**
 * `npm run package` builds the desktop packages into dist/. It accepts electron-builder's arguments, such as
 * `--linux deb --arm64`; the default is this system, for both architectures. `--check` only tests the app's archive.
 * A package contains what `npm pack` includes, the keychain and Kerberos bindings, and the updater.
 */
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { buildWhereStale } from './build-where-stale.mjs';
import { findElectron } from './lib/find-electron.mjs';

const { arch, argv, env, execPath, platform } = process;
const root = join(import.meta.dirname, '..');
const tools = join(root, 'build');
// Each run stages its files in its own directory, because two test suites may build packages concurrently.
mkdirSync(join(root, 'dist'), { recursive: true });
const staging = mkdtempSync(join(root, 'dist', 'staging-'));
process.once('exit', () => rmSync(staging, { recursive: true, force: true }));
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(1));
const app = join(staging, 'app');

const CHECK = 'test/interop/desktop-package.test.ts';
const PROCESSORS = ['x64', 'arm64'];

/** By the arguments that choose a system: how its native packages end. @type {Readonly<Record<string, (processor: string) => string>>} */
const NATIVE = {
  linux: (processor) => `linux-${processor}-gnu`,
  mac: (processor) => `darwin-${processor}`,
  win: (processor) => `win32-${processor}-msvc`,
};

/** @param {string} line */
const say = (line) => process.stderr.write(`package: ${line}\n`);

/** @param {string} file */
const jsonOf = (file) => JSON.parse(readFileSync(file, 'utf8'));

/** Runs it to its end; whatever fails ends this, too. @param {string} command @param {readonly string[]} args @param {string} [cwd] */
function run(command, args, cwd = root) {
  const { status, error } = spawnSync(command, args, {
    cwd,
    stdio: 'inherit',
    shell: platform === 'win32' && command === 'npm',
  });
  if (status === 0) return;
  say(`${[command, ...args].join(' ')} failed${error === undefined ? '' : `: ${error.message}`}`);
  process.exit(1);
}

/** Installs electron-builder from build/package-lock.json. The install scripts of its dependencies are not needed. */
function installTools() {
  const lock = join(tools, 'package-lock.json');
  const target = join(tools, 'node_modules');
  const marker = join(target, 'installed.json');
  const isInstalled = () => existsSync(marker) && readFileSync(marker).equals(readFileSync(lock));
  if (isInstalled()) return;
  const directory = join(staging, 'tools');
  for (const file of ['package.json', 'package-lock.json']) cpSync(join(tools, file), join(directory, file));
  run('npm', ['ci', '--ignore-scripts', '--no-audit', '--no-fund', '--loglevel=error'], directory);
  cpSync(lock, join(directory, 'node_modules', 'installed.json'));
  if (isInstalled()) return;
  if (existsSync(target)) rmSync(target, { recursive: true });
  try {
    renameSync(join(directory, 'node_modules'), target);
  } catch (error) {
    // A concurrent run may have been faster.
    if (!isInstalled()) throw error;
  }
}

/** @param {readonly string[]} names @returns {string | undefined} the first of these programs that is on PATH */
function findProgram(names) {
  const directories = (env['PATH'] ?? '').split(delimiter);
  return names.flatMap((name) => directories.map((directory) => join(directory, name))).find(existsSync);
}

/** Makes electron-builder use the system's dpkg-deb and 7-Zip instead of downloading fpm and its own 7-Zip. */
function useSystemTools() {
  if (findProgram(['dpkg-deb']) !== undefined) env['CUSTOM_FPM_PATH'] ??= join(root, 'scripts', 'fpm-adapter.mjs');
  const sevenZip = findProgram(['7za', '7zz']);
  if (sevenZip !== undefined) env['ELECTRON_BUILDER_7ZIP_PATH'] ??= sevenZip;
}

/**
 * Selects the Electron that is already on this machine, if it suits every requested package.
 * @param {readonly string[]} args @returns {readonly string[]} more arguments for electron-builder
 */
function selectElectron(args) {
  if (args.some((arg) => arg.includes('.electronDist'))) return [];
  const isNative = args.includes('--linux') && PROCESSORS.every((one) => args.includes(`--${one}`) === (one === arch));
  const electron = isNative ? findElectron() : undefined;
  if (electron === undefined) {
    say('Electron is downloaded unless it is cached. To use a mirror, set ELECTRON_MIRROR (docs/install.md).');
    return [];
  }
  const pinned = jsonOf(join(root, 'package.json')).devDependencies.electron;
  const warning = electron.version === pinned ? '' : `, although package.json pins ${pinned}`;
  say(`using Electron ${electron.version} from ${electron.directory}${warning}`);
  return [`-c.electronDist=${electron.directory}`, `-c.electronVersion=${electron.version}`];
}

/** What `npm pack` would take. */
function packedFiles() {
  const { stdout, stderr, status } = spawnSync('npm', ['pack', '--dry-run', '--json', '--ignore-scripts'], {
    cwd: root,
    encoding: 'utf8',
    shell: platform === 'win32',
  });
  if (status !== 0) {
    say(`npm pack failed: ${stderr}`);
    process.exit(1);
  }
  // A list, or from npm 12 on an object by name.
  const [{ files }] = /** @type {[{ files: { path: string }[] }]} */ (Object.values(JSON.parse(stdout)));
  return files.map(({ path }) => path);
}

/** Puts the app together in a folder of its own. @param {string} system */
function stageApp(system) {
  for (const file of packedFiles()) cpSync(join(root, file), join(app, file));
  const { name, version, description, license, type, main, optionalDependencies } = jsonOf(join(root, 'package.json'));
  const keychain = '@napi-rs/keyring';
  const keychains = [keychain, ...PROCESSORS.map((processor) => `${keychain}-${NATIVE[system]?.(processor)}`)];
  const described = {
    name,
    version,
    description,
    license,
    type,
    main,
    // By this Electron finds the window's place in Linux's menus.
    desktopName: 'zooscope.desktop',
    // Debian packages ask for these; whoever publishes packages puts the real ones here.
    homepage: 'https://zooscope.example',
    author: { name: 'The Zooscope authors', email: 'authors@zooscope.example' },
    dependencies: {
      ...jsonOf(join(tools, 'package.json')).dependencies,
      ...Object.fromEntries(keychains.map((one) => [one, optionalDependencies[keychain]])),
    },
  };
  writeFileSync(join(app, 'package.json'), `${JSON.stringify(described, null, 2)}\n`);
  // For the versions that are listed there.
  cpSync(join(tools, 'package-lock.json'), join(app, 'package-lock.json'));
  // By force, since one of the two is not for this machine.
  run(
    'npm',
    [
      'install',
      '--force',
      '--ignore-scripts',
      '--omit=dev',
      '--omit=optional',
      '--no-audit',
      '--no-fund',
      '--loglevel=error',
    ],
    app,
  );
  // Those that their packages leave out.
  cpSync(join(tools, 'licences'), join(app, 'node_modules'), { recursive: true });
}

/**
 * The package kerberos as the checkout has it, without what fetches and compiles it: so for this system and processor.
 * @param {boolean} forThisSystem
 */
function stageKerberos(forThisSystem) {
  const from = join(root, 'node_modules', 'kerberos');
  const to = join(app, 'node_modules', 'kerberos');
  const binary = 'build/Release/kerberos.node';
  if (!forThisSystem || !existsSync(join(from, binary))) {
    say('without Kerberos: the optional package kerberos is not built for that system here (docs/kerberos.md)');
    return;
  }
  for (const part of ['LICENSE', 'lib', binary]) cpSync(join(from, part), join(to, part), { recursive: true });
  const { name, version, license, main } = jsonOf(join(from, 'package.json'));
  writeFileSync(join(to, 'package.json'), JSON.stringify({ name, version, license, main }));
  const described = jsonOf(join(app, 'package.json'));
  described.dependencies[name] = version;
  writeFileSync(join(app, 'package.json'), `${JSON.stringify(described, null, 2)}\n`);
}

/**
 * Says what will not be signed. A workflow has an empty text for a secret that is not set, which electron-builder would
 * take for the name of a file.
 * @param {string} system @returns {readonly string[]} more arguments for electron-builder
 */
function signing(system) {
  const keys = { linux: [], mac: ['CSC_LINK', 'CSC_NAME'], win: ['WIN_CSC_LINK', 'CSC_LINK'] }[system] ?? [];
  for (const key of Object.keys(env)) if (/^(WIN_)?CSC_|^APPLE_/.test(key) && env[key] === '') delete env[key];
  if (keys.some((key) => env[key] !== undefined)) return [];
  say(
    system === 'linux'
      ? 'Linux packages are not signed: sign the repository that distributes them'
      : `not signed: ${keys.join(' or ')} is not set (docs/install.md)`,
  );
  // Apple's processors run nothing without a signature, be it nobody's.
  return system === 'mac' ? ['-c.mac.identity=-', '-c.mac.hardenedRuntime=false'] : [];
}

/** @param {readonly string[]} given */
async function makePackages(given) {
  const here = { darwin: 'mac', win32: 'win' }[/** @type {string} */ (platform)] ?? 'linux';
  const chosen = Object.keys(NATIVE).filter((system) => given.includes(`--${system}`));
  if (chosen.length > 1) {
    say(`one system at a time, not ${chosen.map((system) => `--${system}`).join(' and ')}`);
    process.exit(2);
  }
  const [system = here] = chosen;
  const args = [
    ...(chosen.length === 0 ? [`--${system}`] : []),
    ...given,
    ...(PROCESSORS.some((processor) => given.includes(`--${processor}`))
      ? []
      : PROCESSORS.map((processor) => `--${processor}`)),
  ];
  await buildWhereStale();
  installTools();
  stageApp(system);
  stageKerberos(system === here);
  if (platform === 'linux') useSystemTools();
  const more = [`-c.directories.app=${app}`, ...selectElectron(args), ...signing(system)];
  const builder = join(tools, 'node_modules', 'electron-builder', 'cli.js');
  run(execPath, [builder, '--config', join(tools, 'electron-builder.yml'), ...args, ...more]);
}

const given = argv.slice(2);
if (!existsSync(join(root, 'node_modules', 'electron-vite'))) {
  say('run `npm ci` first');
  process.exit(1);
}
if (given.includes('--check'))
  run(execPath, [join(root, 'node_modules', 'vitest', 'vitest.mjs'), 'run', '--project', 'interop', CHECK]);
else await makePackages(given);
