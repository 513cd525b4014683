/**
 * Rebuilds out/ if it is incomplete or older than the sources. The `zooscope` command and `npm pack` use this in a
 * checkout.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, rmSync, statSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';

const BUILD_WAIT_MS = 120_000;

const root = fileURLToPath(new URL('..', import.meta.url));
const outputs = ['main/cli.js', 'main/server.js', 'main/main.js', 'preload/preload.cjs', 'renderer/index.html'].map(
  (file) => join(root, 'out', file),
);
const sources = ['src', 'package.json', 'electron.vite.config.ts', 'scripts/lib/patch-js-yaml.mjs'].map((file) =>
  join(root, file),
);
const lockFile = join(root, 'out', '.building');

/** @param {string} line */
const log = (line) => process.stderr.write(`zooscope: ${line}\n`);

/** @param {string} line @returns {never} */
function fail(line) {
  log(line);
  process.exit(1);
}

/**
 * Returns the latest modification time of the files at or below a path, in ms, or 0 if the path does not exist.
 * @param {string} path
 * @returns {number}
 */
function getLatestMtimeMs(path) {
  const stat = statSync(path, { throwIfNoEntry: false });
  if (stat === undefined) return 0;
  if (!stat.isDirectory()) return stat.mtimeMs;
  return Math.max(0, ...readdirSync(path).map((name) => getLatestMtimeMs(join(path, name))));
}

function isStale() {
  const outputMtimes = outputs.map((file) => statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0);
  return Math.min(...outputMtimes) < Math.max(...sources.map(getLatestMtimeMs));
}

function build() {
  const builder = join(root, 'node_modules', 'electron-vite', 'bin', 'electron-vite.js');
  if (!existsSync(builder)) fail(`the app is not built and its packages are missing: run \`npm ci\` in ${root}`);
  log('building the app, which takes a few seconds');
  const { status, stdout, stderr } = spawnSync(process.execPath, [builder, 'build', '--logLevel', 'warn'], {
    cwd: root,
    encoding: 'utf8',
  });
  if (status === 0 && outputs.every((file) => existsSync(file))) return;
  process.stderr.write(`${stdout ?? ''}${stderr ?? ''}`);
  fail('the app could not be built');
}

/** Builds the app if it is out of date. Only one process builds at a time; the others wait and then check again. */
export async function buildAppIfStale() {
  // The tests name the checkout that they have just built, because the check reads the time of every source file.
  if (process.env['ZOOSCOPE_BUILT_CHECKOUT'] === root || !isStale()) return;
  const deadline = Date.now() + BUILD_WAIT_MS;
  mkdirSync(join(root, 'out'), { recursive: true });
  for (let attempt = 0; !tryAcquireLock(); attempt++) {
    if (attempt === 1) log('building the app in another process; waiting for it');
    if (Date.now() > deadline) fail(`another build does not end; if there is none, remove ${lockFile}`);
    await delay(100);
  }
  try {
    if (isStale()) build();
  } finally {
    releaseLock();
  }
}

let holdsLock = false;

/**
 * Releases the lock, but only if this process holds it. This function also runs at process exit, when another process
 * may already own the lock.
 */
function releaseLock() {
  if (!holdsLock) return;
  holdsLock = false;
  removeLock();
}

/** The lock may be gone already, because a process that waits takes it over from a slow build. */
function removeLock() {
  rmSync(lockFile, { recursive: true, force: true });
}

/** A signal such as Ctrl+C ends a build without releasing its lock. */
function hasOwnerExited() {
  try {
    const pid = Number(readFileSync(lockFile, 'utf8'));
    return pid > 0 && !process.kill(pid, 0);
  } catch (error) {
    return /** @type {NodeJS.ErrnoException} */ (error).code === 'ESRCH';
  }
}

function tryAcquireLock() {
  try {
    writeFileSync(lockFile, String(process.pid), { flag: 'wx' });
    holdsLock = true;
    process.once('exit', releaseLock);
    return true;
  } catch (error) {
    if (/** @type {NodeJS.ErrnoException} */ (error).code !== 'EEXIST') throw error;
    const lockStat = statSync(lockFile, { throwIfNoEntry: false });
    // The age covers a lock without an owner, and a process ID that has been reused.
    if (lockStat !== undefined && (hasOwnerExited() || Date.now() - lockStat.mtimeMs > BUILD_WAIT_MS)) removeLock();
    return false;
  }
}
