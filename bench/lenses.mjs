/**
 * Measures the Kafka lens on trees of 10,000 and 100,000 partitions on one Apache server, and compares it with an
 * export of the same tree. Requires a build in out/.
 *
 * node bench/lenses.mjs
 */
import { join } from 'node:path';
import { cleanUp, host, startServer, workDirectory } from '../scripts/golden/launch.mjs';
import { createBody, op } from '../scripts/golden/raw.mjs';
import { PipelinedSession } from '../scripts/lib/pipelined-session.mjs';
import { measuredRun } from './lib/measured-run.mjs';
import { printTable } from './lib/table.mjs';

const cli = new URL('../out/main/cli.js', import.meta.url).pathname;
const OF_A_TOPIC = Array.from({ length: 50 }, () => [1, 2, 3]);

process.env['ZOOSCOPE_HOME'] = join(workDirectory, 'home');

/**
 * The tree has no registered broker, so the lens reports every partition in a finding.
 * @param {number} port @param {string} root @param {number} partitions
 */
async function plant(port, root, partitions) {
  const session = await PipelinedSession.open(host, port);
  const create = (/** @type {string} */ path, value = '') => session.send(op.create, createBody(root + path, value));
  for (const path of ['', '/admin', '/brokers', '/brokers/ids', '/brokers/topics']) await create(path);
  await create('/controller_epoch', '1');
  for (let n = 0; n < partitions; n += OF_A_TOPIC.length) {
    const topic = `/brokers/topics/topic-${n}`;
    await create(topic, JSON.stringify({ partitions: { ...OF_A_TOPIC } }));
    await create(`${topic}/partitions`);
    for (const index of OF_A_TOPIC.keys()) {
      await create(`${topic}/partitions/${index}`);
      await create(`${topic}/partitions/${index}/state`, '{"leader":1,"isr":[1,2,3]}');
    }
  }
  await session.close();
}

try {
  const server = await startServer({ name: 'bench-lenses', options: ['-Xmx1g'], config: { snapCount: '10000000' } });
  const rows = [['partitions', 'lens s', 'peak MB', 'export s']];
  for (const partitions of [10_000, 100_000]) {
    const connect = `${host}:${server.port}`;
    const root = `/kafka-${partitions}`;
    await plant(server.port, root, partitions);
    const lens = await measuredRun(process.execPath, [cli, 'lens', connect, root, '--all']);
    const exported = await measuredRun(process.execPath, [
      cli,
      'export',
      connect,
      root,
      '-o',
      join(workDirectory, `${partitions}.jsonl`),
    ]);
    rows.push([
      String(partitions),
      (lens.ms / 1000).toFixed(1),
      (lens.peak / 1e6).toFixed(0),
      (exported.ms / 1000).toFixed(1),
    ]);
  }
  printTable(rows);
  await server.kill();
} finally {
  cleanUp();
}
