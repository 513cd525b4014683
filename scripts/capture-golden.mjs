/**
 * Records test vectors from Apache ZooKeeper: the traffic of manually encoded requests, Apache's clients and kazoo, and
 * the server's data files. It writes test/vectors/*.json and test/vectors/disk/, and fails unless every client opcode
 * was recorded in both directions.
 *
 * Run it with `ZOOKEEPER_VERSION=3.8.0 node scripts/capture-golden.mjs`, because the scenarios describe that release.
 * It needs Java, Maven and python3-kazoo.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { join } from 'node:path';
import { captureDataDirTestVectors, stringifyWithOneItemPerLine } from './golden/disk.mjs';
import { runJavaClientScenario, runKazooScenario, runZkCliScenario } from './golden/genuine.mjs';
import { runRawRequestScenario } from './golden/handmade.mjs';
import { cleanUpProcessesAndFiles, sendFourLetterCommand, startApacheServer } from './golden/launch.mjs';
import { OpCode } from './golden/raw.mjs';
import { startRecordingProxy } from './golden/recorder.mjs';
import {
  captureForbiddenRequests,
  captureReadOnlyTraffic,
  captureReconfigTraffic,
  captureSaslTraffic,
} from './golden/special.mjs';

/** @typedef {import('./golden/recorder.mjs').Entry} Entry */

let version = '';
const vectorsDirectory = fileURLToPath(new URL('../test/vectors/', import.meta.url));

/** @type {Record<string, string>} */
const DESCRIPTIONS = {
  handmade: 'Hand-made requests to a standalone server: every opcode, every record, most errors.',
  zkcli: "Apache's zkCli, a genuine Java client.",
  java: "Apache's Java API, a genuine client.",
  kazoo: 'kazoo 2.8.0, a genuine Python client.',
  forbidden: 'What a client must never send, to a server that was thrown away.',
  sasl: "DIGEST-MD5 between Apache's Java client and a server that demands SASL.",
  readonly: 'A server in read-only mode.',
  reconfig: 'A follower of a three-server ensemble with reconfig and local sessions on.',
};

process.once('exit', cleanUpProcessesAndFiles);
for (const signal of /** @type {const} */ (['SIGINT', 'SIGTERM'])) process.once(signal, () => process.exit(1));

mkdirSync(vectorsDirectory, { recursive: true });
/** @type {Entry[]} */
const allEntries = [];
await captureStandalone();
saveVectors('forbidden', await captureForbiddenRequests());
saveVectors('sasl', await captureSaslTraffic());
saveVectors('readonly', await captureReadOnlyTraffic());
saveVectors('reconfig', await captureReconfigTraffic());
checkCoverage();
console.log(`${allEntries.length} frames in ${vectorsDirectory}`);
process.exit(0);

async function captureStandalone() {
  const server = await startApacheServer({
    name: 'standalone',
    config: { enforceQuota: 'true', 'znode.container.checkIntervalMs': '100000000' },
    options: [
      '-Dzookeeper.extendedTypesEnabled=true',
      '-Dzookeeper.DigestAuthenticationProvider.superDigest=super:xQJmxLMiHGwaqBvst5y6rkB6HQs=',
    ],
  });
  version = /Zookeeper version: ([\d.]+)/.exec(await sendFourLetterCommand(server.port, 'srvr'))?.[1] ?? '';
  const scenarios = /** @type {const} */ ([
    ['handmade', runRawRequestScenario],
    ['zkcli', runZkCliScenario],
    ['java', runJavaClientScenario],
    ['kazoo', runKazooScenario],
  ]);
  for (const [name, runScenario] of scenarios) {
    const recorder = await startRecordingProxy(server.port);
    await runScenario(recorder);
    await recorder.close();
    saveVectors(name, recorder.entries);
  }
  const diskRecorder = await startRecordingProxy(server.port);
  await captureDataDirTestVectors(server, diskRecorder, join(vectorsDirectory, 'disk'));
  await diskRecorder.close();
}

/**
 * @param {string} name
 * @param {readonly Entry[]} entries
 */
function saveVectors(name, entries) {
  allEntries.push(...entries);
  const content = {
    about: DESCRIPTIONS[name],
    server: `Apache ZooKeeper ${version}`,
    format:
      'In the order of the wire. hex is the payload of one frame: the 4-byte length before it is left out. zxid is decimal.',
    entries,
  };
  writeFileSync(join(vectorsDirectory, `${name}.json`), stringifyWithOneItemPerLine(content, 'entries'));
  console.log(`${name}: ${entries.length} frames`);
}

function checkCoverage() {
  // The server sends no ordinary reply to the `check` and `createSession` opcodes. See the notes in forbidden.json.
  /** @type {ReadonlySet<number>} */
  const opcodesWithoutReply = new Set([OpCode.check, OpCode.createSession]);
  const missing = Object.entries(OpCode).flatMap(([name, code]) => {
    const directions = new Set(allEntries.filter((entry) => entry.opcode === code).map((entry) => entry.direction));
    const requiredDirections = /** @type {const} */ (['request', 'response']).filter(
      (direction) => direction === 'request' || !opcodesWithoutReply.has(code),
    );
    return requiredDirections
      .filter((direction) => !directions.has(direction))
      .map((direction) => `${name} ${direction}`);
  });
  if (missing.length > 0) throw new Error(`not captured: ${missing.join(', ')}`);
}
