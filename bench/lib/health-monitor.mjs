/** Starts `zooscope monitor` and the built client for the health monitoring benchmarks. */
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { cleanUpProcessesAndFiles, LOOPBACK_HOST, spawnTrackedProcess } from '../../scripts/golden/launch.mjs';

// Stop the child processes however the benchmark exits.
process.on('exit', cleanUpProcessesAndFiles);
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1));

export const CLI_PATH = fileURLToPath(new URL('../../out/main/cli.js', import.meta.url));

/** @param {readonly (number | undefined)[]} ports */
export const toConnectString = (ports) => ports.map((port) => `${LOOPBACK_HOST}:${port}`).join(',');

/** @param {string} hosts @returns {Promise<import('../../src/core/client/api.ts').ZooKeeper>} */
export const openSession = async (hosts) =>
  (await import(new URL('../../out/main/client.js', import.meta.url).href)).connect(hosts, {
    sessionTimeoutMs: 40_000,
  });

/** @param {readonly string[]} args @param {(line: Record<string, unknown>) => void} onLine */
export function startHealthMonitor(args, onLine) {
  const child = spawnTrackedProcess(
    process.execPath,
    [CLI_PATH, 'monitor', ...args, '--json'],
    ['ignore', 'pipe', 'inherit'],
  );
  createInterface({ input: /** @type {import('node:stream').Readable} */ (child.stdout) }).on('line', (line) =>
    onLine(JSON.parse(line)),
  );
  return {
    async stop() {
      child.kill('SIGTERM');
      await once(child, 'exit');
    },
  };
}
