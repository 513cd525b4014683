/** Runs the app as a user does: the web host in a separate process, and the UI in Chromium. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { chromium } from 'playwright-core';

const bin = new URL('../../bin/zooscope.js', import.meta.url).pathname;

/**
 * Starts `zooscope serve --connect HOSTS` with an empty home directory.
 * @param {string} hosts
 * @param {string} [program] The script of the `zooscope` command.
 */
export async function startWebHost(hosts, program = bin) {
  const home = mkdtempSync(join(tmpdir(), 'zooscope-bench-'));
  const app = await startWebHostWithHomeDirectory(home, ['--connect', hosts], program);
  return { ...app, stop: () => app.stop().then(() => rmSync(home, { recursive: true, force: true })) };
}

/**
 * Starts `zooscope serve` and waits until it prints its URL.
 * @param {string} home @param {readonly string[]} args
 * @param {string} [program] The script of the `zooscope` command.
 */
export async function startWebHostWithHomeDirectory(home, args, program = bin) {
  const child = spawn(process.execPath, [program, 'serve', ...args], {
    stdio: ['ignore', 'pipe', 'inherit'],
    env: { ...process.env, ZOOSCOPE_HOME: home },
  });
  const lines = createInterface({ input: /** @type {import('node:stream').Readable} */ (child.stdout) });
  const [line] = await once(lines, 'line');
  const url = /https?:\/\/\S+/.exec(String(line))?.[0];
  if (url === undefined) throw new Error(`no address in: ${String(line)}`);
  return {
    url,
    home,
    pid: child.pid ?? 0,
    hostBytes: () => readProcessRssBytes(child.pid ?? 0),
    async stop() {
      const exit = once(child, 'exit');
      child.kill('SIGTERM');
      await exit;
    },
  };
}

/** Returns the path of the Chromium executable and the arguments that benchmarks start it with. */
export function getBrowserCommand() {
  const executablePath = ['/usr/bin/chromium', '/usr/bin/google-chrome'].find((path) => existsSync(path));
  if (executablePath === undefined) throw new Error('Chromium is not installed');
  const args = [
    '--no-sandbox',
    '--disable-gpu',
    '--disable-quic',
    '--no-first-run',
    '--disable-background-networking',
    '--disable-component-update',
    '--disable-sync',
  ];
  return { executablePath, args };
}

/** Launches headless Chromium. */
export const launchBrowser = () => chromium.launch(getBrowserCommand());

/**
 * Returns the resident memory of a process in bytes.
 * @param {number} pid
 */
export function readProcessRssBytes(pid) {
  const match = /VmRSS:\s+(\d+) kB/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'));
  return match === null ? 0 : Number(match[1]) * 1024;
}
