/**
 * Runs the desktop app, or an empty Electron window as its baseline, on a private X server with a window manager.
 * Chromium's sandbox is on, so the programs run as `nobody` if the benchmark runs as root.
 *
 * The app is this checkout's build. To measure a package instead, set ZOOSCOPE_DESKTOP to its `zooscope-desktop` file.
 */
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { findElectron } from '../../scripts/lib/find-electron.mjs';
import { stageDesktopApp } from '../../scripts/lib/stage-desktop-app.mjs';
import { attachToPage, createDevToolsClient } from './devtools.mjs';

const CHROMIUM_FLAGS = ['--disable-background-networking', '--disable-gpu', '--remote-debugging-pipe'];
const NOBODY = 65_534;
const account = process.getuid?.() === 0 ? { uid: NOBODY, gid: NOBODY } : {};

/** The bus starts no services on demand, so the app finds no keychain and no desktop portal. */
const BUS_CONFIG = `<busconfig><type>session</type><listen>unix:tmpdir=/tmp</listen><auth>EXTERNAL</auth>
<policy context="default"><allow send_destination="*" eavesdrop="true"/><allow eavesdrop="true"/><allow own="*"/></policy>
</busconfig>`;

/** The baseline: a window of the app's size that shows one line of text. */
const EMPTY_APP = `const { app, BrowserWindow } = require('electron');
app.setPath('userData', process.env.ZOOSCOPE_HOME);
app.whenReady().then(() => new BrowserWindow({ width: 1280, height: 820 }).loadURL('data:text/html,<p>Empty'));
app.on('window-all-closed', () => app.quit());`;

/** Returns the commands that start the app and the empty window. @param {string} directory @param {string} [checkout] */
function stageCommands(directory, checkout) {
  const release = findElectron();
  if (release === undefined) throw new Error('Electron is not installed. Run scripts/install-prerequisites.sh.');
  const [electron, app] = stageDesktopApp(directory, release.directory, checkout);
  writeFileSync(join(directory, 'empty.cjs'), EMPTY_APP);
  const installed = process.env['ZOOSCOPE_DESKTOP'];
  return {
    app: installed === undefined ? [electron, app] : [installed],
    empty: [electron, join(directory, 'empty.cjs')],
  };
}

/**
 * Lists the app's processes: the main process, those that name its data directory, and all of their descendants.
 * @param {number} mainPid @param {string} dataDirectory
 */
function listAppProcesses(mainPid, dataDirectory) {
  const all = readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .flatMap((name) => {
      try {
        const fields = readFileSync(`/proc/${name}/stat`, 'utf8')
          .replace(/^.*\) /s, '')
          .split(' ');
        const command = readFileSync(`/proc/${name}/cmdline`, 'utf8').replaceAll('\0', ' ');
        return [{ pid: Number(name), parent: Number(fields[1]), command }];
      } catch {
        // The process exited during the scan.
        return [];
      }
    });
  const pids = new Set([mainPid, ...all.filter((each) => each.command.includes(dataDirectory)).map(({ pid }) => pid)]);
  for (const pid of pids) for (const each of all) if (each.parent === pid) pids.add(each.pid);
  return all.filter(({ pid }) => pids.has(pid));
}

/** Waits until the window has committed its first document. @param {import('./devtools.mjs').SendDevToolsCall} send */
async function attachToWindow(send) {
  for (;;) {
    /** @type {{ targetInfos: { type: string, url: string, targetId: string }[] }} */
    const { targetInfos } = await send('Target.getTargets');
    const target = targetInfos.find(({ type, url }) => type === 'page' && /^(app|data):/.test(url));
    if (target !== undefined) {
      const page = await attachToPage(send, target.targetId);
      while (!/^(app|data):/.test(await page.evaluate(() => location.href).catch(() => ''))) await delay(10);
      return page;
    }
    await delay(10);
  }
}

/**
 * Starts the X server, the bus and the window manager. Everything is stopped and removed when the process exits.
 * @param {string} [checkout] Another built checkout to run instead of this one.
 */
export async function startDesktop(checkout) {
  const root = mkdtempSync(join(tmpdir(), 'zooscope-bench-'));
  chmodSync(root, 0o777);
  const commands = stageCommands(root, checkout);
  /** @type {Record<string, string>} */
  const env = { PATH: '/usr/bin:/bin', HOME: root, XDG_RUNTIME_DIR: root, LANG: 'C.UTF-8', NO_AT_BRIDGE: '1' };
  /** @type {(() => void)[]} */
  const cleanups = [() => rmSync(root, { recursive: true, force: true, maxRetries: 5 })];
  process.once('exit', () => cleanups.reverse().forEach((cleanup) => cleanup()));
  for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(1));

  /** Starts a service and returns the first line that it prints. @param {string} program @param {string[]} args */
  const startService = async (program, args) => {
    const child = spawn(program, args, { ...account, cwd: root, env, stdio: ['ignore', 'pipe', 'ignore'] });
    cleanups.push(() => child.kill());
    const [line] = await once(child.stdout, 'data');
    child.unref();
    /** @type {import('node:net').Socket} */ (child.stdout).unref();
    return String(line).trim();
  };
  env['DISPLAY'] = `:${await startService('Xvfb', ['-displayfd', '1', '-noreset', '-screen', '0', '1600x1000x24'])}`;
  writeFileSync(join(root, 'bus.conf'), BUS_CONFIG);
  const bus = await startService('dbus-daemon', ['--config-file=bus.conf', '--nofork', '--print-address']);
  env['DBUS_SESSION_BUS_ADDRESS'] = env['DBUS_SYSTEM_BUS_ADDRESS'] = bus;
  await startService('openbox', ['--startup', 'echo ready']);

  /** Creates an empty directory that the app can write to. */
  const createDirectory = () => {
    const directory = mkdtempSync(join(root, 'data-'));
    chmodSync(directory, 0o777);
    return directory;
  };

  /**
   * Starts the app or the empty window, and attaches to its page.
   * @param {'app' | 'empty'} program
   * @param {{ dataDirectory?: string, args?: string[], env?: Record<string, string> }} [options]
   */
  const launch = async (program, { dataDirectory = createDirectory(), args = [], env: extraEnv } = {}) => {
    const [executable = '', ...programArgs] = commands[program];
    const startedAtMs = Date.now();
    const child = spawn(executable, [...programArgs, ...CHROMIUM_FLAGS, ...args], {
      ...account,
      cwd: root,
      env: { ...env, ZOOSCOPE_HOME: dataDirectory, ...extraEnv },
      stdio: ['ignore', 'ignore', process.env['ZOOSCOPE_LOG'] === undefined ? 'ignore' : 'inherit', 'pipe', 'pipe'],
    });
    const exited = once(child, 'exit');
    const listProcesses = () => listAppProcesses(child.pid ?? 0, dataDirectory);
    const kill = () => void spawnSync('kill', ['-9', ...listProcesses().map(({ pid }) => String(pid))]);
    cleanups.push(() => (child.exitCode === null && child.signalCode === null ? kill() : undefined));
    const page = await attachToWindow(createDevToolsClient(child));
    const quit = async () => {
      child.kill('SIGTERM');
      await exited;
    };
    return { page, pid: child.pid ?? 0, startedAtMs, dataDirectory, listProcesses, quit };
  };

  /** Runs a program such as `xdotool` on this desktop. @param {string} program @param {string[]} args */
  const run = (program, args) => execFileSync(program, args, { ...account, cwd: root, env, encoding: 'utf8' });
  return { createDirectory, launch, run };
}
