/**
 * Measures the Kafka lens on trees of 10,000 and 100,000 partitions on one Apache server, and compares it with an
 * export of the same tree. Requires a build in out/.
 *
 * node bench/lenses.mjs
 */
import { join } from 'node:path';
import {
  cleanUpProcessesAndFiles,
  LOOPBACK_HOST,
  startApacheServer,
  tempWorkDirectory,
} from '../scripts/golden/launch.mjs';
import { encodeCreateRequest, OpCode } from '../scripts/golden/raw.mjs';
import { PipelinedSession } from '../scripts/lib/pipelined-session.mjs';
import { runProgramAndMeasureUsage } from './lib/measured-run.mjs';
import { printTable } from './lib/table.mjs';

const cli = new URL('../out/main/cli.js', import.meta.url).pathname;
const REPLICAS_BY_PARTITION = Array.from({ length: 50 }, () => [1, 2, 3]);

process.env['ZOOSCOPE_HOME'] = join(tempWorkDirectory, 'home');

/**
 * Creates the znodes of a Kafka cluster. No broker is registered, so the Kafka lens reports a problem for every
 * partition.
 * @param {number} port @param {string} root @param {number} partitions
 */
async function createKafkaTree(port, root, partitions) {
  const session = await PipelinedSession.open(LOOPBACK_HOST, port);
  const create = (/** @type {string} */ path, value = '') =>
    session.send(OpCode.create, encodeCreateRequest(root + path, value));
  for (const path of ['', '/admin', '/brokers', '/brokers/ids', '/brokers/topics']) await create(path);
  await create('/controller_epoch', '1');
  for (let n = 0; n < partitions; n += REPLICAS_BY_PARTITION.length) {
    const topic = `/brokers/topics/topic-${n}`;
    await create(topic, JSON.stringify({ partitions: { ...REPLICAS_BY_PARTITION } }));
    await create(`${topic}/partitions`);
    for (const index of REPLICAS_BY_PARTITION.keys()) {
      await create(`${topic}/partitions/${index}`);
      await create(`${topic}/partitions/${index}/state`, '{"leader":1,"isr":[1,2,3]}');
    }
  }
  await session.close();
}

try {
  const server = await startApacheServer({
    name: 'bench-lenses',
    options: ['-Xmx1g'],
    config: { snapCount: '10000000' },
  });
  const rows = [['partitions', 'lens s', 'peak MB', 'export s']];
  for (const partitions of [10_000, 100_000]) {
    const connect = `${LOOPBACK_HOST}:${server.port}`;
    const root = `/kafka-${partitions}`;
    await createKafkaTree(server.port, root, partitions);
    const lens = await runProgramAndMeasureUsage(process.execPath, [cli, 'lens', connect, root, '--all']);
    const exported = await runProgramAndMeasureUsage(process.execPath, [
      cli,
      'export',
      connect,
      root,
      '-o',
      join(tempWorkDirectory, `${partitions}.jsonl`),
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
  cleanUpProcessesAndFiles();
}
