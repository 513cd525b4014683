/** Operates the window and the commands of a built checkout, which share one data folder. */
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { sleep, spawnTrackedProcess } from '../golden/launch.mjs';
import { importSource } from '../lib/import-source.mjs';

/** @typedef {Awaited<ReturnType<typeof startUser>>} User */

const WAIT_MS = 15_000;

/** @param {() => Promise<unknown>} condition */
export async function waitUntil(condition) {
  const deadline = Date.now() + WAIT_MS;
  while (!(await condition())) {
    if (Date.now() > deadline) throw new Error(`This has not become true: ${String(condition)}`);
    await sleep(10);
  }
}

/** @param {import('node:child_process').ChildProcess} child */
async function kill(child) {
  const exit = once(child, 'exit');
  child.kill('SIGKILL');
  await exit;
}

/** @param {string} cli @param {readonly string[]} addresses */
async function startWindow(cli, addresses) {
  const args = [cli, 'serve', '--connect', addresses[0] ?? ''];
  const host = spawnTrackedProcess(process.execPath, args, ['ignore', 'pipe', 'inherit']);
  const [line] = await once(createInterface({ input: /** @type {any} */ (host.stdout) }), 'line');
  const { connectToWebHost } = await importSource('test/support/web-host-client.ts');
  const api = await connectToWebHost(/https?:\/\/\S+/.exec(line)?.[0]);

  const [first] = await api.call('profiles.list', {});
  const second = await api.call('profiles.save', { ...first, id: null, name: 'second', connectString: addresses[1] });
  const connectionIds = [];
  for (const { id } of [first, second])
    connectionIds.push((await api.call('connections.open', { profileId: id })).connectionId);
  const [connectionId, secondConnectionId] = connectionIds;

  // The console asks before it changes a subtree.
  api.on('console.output', (/** @type {any} */ { consoleId, question }) => {
    if (question !== null) void api.call('console.answer', { consoleId, connectionId, answer: 'y' });
  });

  /** Calls the backend for the first connection. @param {string} name @param {object} params */
  const call = (name, params) => api.call(name, { connectionId, ...params });
  /** @param {{ jobId: string }} job */
  const waitForJob = ({ jobId }) =>
    waitUntil(async () =>
      (await api.call('jobs.list', {})).some((/** @type {any} */ job) => job.jobId === jobId && job.endedAtMs !== null),
    );

  return {
    connectionId,
    secondConnectionId,
    call,
    waitForJob,
    /** @param {object} work @param {number | null} [nodesPerSecondMax] */
    startJob(work, nodesPerSecondMax = null) {
      const whole = { connectionId, ephemerals: false, acl: true, ...work };
      return call('jobs.write', { connectionId: whole.connectionId, work: whole, previewId: null, nodesPerSecondMax });
    },
    async kill() {
      api.close();
      await kill(host);
    },
  };
}

/**
 * @param {{ checkout: string, folder: string, addresses: readonly string[], other: any }} options `other` is another
 *   client of the first ensemble.
 */
export async function startUser({ checkout, folder, addresses, other }) {
  mkdirSync(join(folder, 'files'), { recursive: true });
  process.env['ZOOSCOPE_HOME'] = join(folder, 'home');
  process.env['ZOOSCOPE_KEYCHAIN'] = 'no';
  const cli = join(checkout, 'out/main/cli.js');
  const [first = '', second = ''] = addresses;

  return {
    first,
    second,
    other,
    window: await startWindow(cli, addresses),
    getFile: (/** @type {string} */ name) => join(folder, 'files', name),
    /** Returns the standard output. @param {string[]} args */
    run: (...args) => execFileSync(process.execPath, [cli, ...args], { encoding: 'utf8', stdio: 'pipe' }),
    /** @param {string[]} args @param {() => Promise<unknown>} condition */
    async runAndKill(args, condition) {
      const child = spawnTrackedProcess(process.execPath, [cli, ...args], 'ignore');
      await waitUntil(condition);
      await kill(child);
    },
  };
}
