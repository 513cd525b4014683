/**
 * Exports a nested tree from three Apache servers under random writes and leader kills. Each export that claims a zxid
 * must equal the tree that Apache's own code rebuilds from the transaction logs at that zxid.
 */

import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createSeededRandom } from '#core/base/random.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { Op } from '#core/client/op.ts';
import { Perms } from '#core/model/acl.ts';
import type { ConsistencyMode } from '#core/model/export-consistency.ts';
import { validateExportFile } from '#core/transfer/format/open.ts';
import { createFileExportInput } from '#platform/transfer/export-input.ts';
import { createFileExportOutput } from '#platform/transfer/export-output.ts';
import { nodeJsTransferPlatformUtils } from '#platform/transfer/tools.ts';
import { getFastStartJvmOptions, startApacheEnsemble } from '../../support/apache.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../../support/process-guard.ts';
import { listRandomTreePaths, writeToRandomTree } from '../../support/random-tree-writes.ts';
import { describeWithPrerequisites, requirePrerequisites } from '../../support/requirements.ts';
import type { ServerGroupHandle } from '../../support/server-group.ts';
import { pickValueForRegularOrSoakRun } from '../../support/soak.ts';
import { runTransferJob } from '../../unit/core/transfer/engine-helpers.ts';
import { connectTestClient, openTestClient, waitForCondition } from '../client/support.ts';
import { NO_FSYNC_CONFIG, parseFinalJsonReport, runCliCommand } from './support.ts';

const EXPORTS = pickValueForRegularOrSoakRun({ regular: 8, soak: 200 });
const CONCURRENT_EXPORTS = 4;
const ROUNDS_PER_KILL = pickValueForRegularOrSoakRun({ regular: 2, soak: 5 });
const TREE = { root: '/app', width: 7 };
const WRITES_PER_SECOND = 1_000;
const MAX_OUTSTANDING_WRITES = 30;
/** A restarted server then usually catches up from the leader's logs instead of a snapshot. */
const JVM_OPTIONS = ['-Dzookeeper.snapshotSizeFactor=100000', '-Dzookeeper.snapCount=10000000'];

/** Hashes an export of `/` with the same algorithm as TreesAt.java. */
async function hashExport(file: string): Promise<{ zxid: bigint | null; hash: string }> {
  const checked = await validateExportFile(createFileExportInput(file), nodeJsTransferPlatformUtils, () => undefined);
  const hash = createHash('sha256');
  for await (const batch of checked.records()) {
    for (const { path, data, stat, acl } of batch) {
      const entries = acl?.map(({ perms, id }) => [perms, id.scheme, id.id]);
      const fields: unknown[] = [`/${path}`, data === null, Object.values(stat ?? {}), entries];
      hash.update(`[${fields.flat(2).join(', ')}]`).update(data ?? '');
    }
  }
  return { zxid: checked.metadata.zxid, hash: hash.digest('base64') };
}

/** Starts the random writes. The returned function stops them, and returns the number that succeeded. */
function startWriting(client: ZooKeeper): () => number {
  const random = createSeededRandom(Number(process.env['ZOOSCOPE_SEED'] ?? 1));
  let outstanding = 0;
  let succeeded = 0;
  let lastMs = performance.now();
  const timer = setInterval(() => {
    const due = Math.round(((performance.now() - lastMs) * WRITES_PER_SECOND) / 1000);
    lastMs = performance.now();
    for (let n = 0; n < due && outstanding < MAX_OUTSTANDING_WRITES; n++) {
      outstanding++;
      void writeToRandomTree(client, random, TREE)
        .then(
          () => succeeded++,
          () => undefined,
        )
        .finally(() => outstanding--);
    }
  }, 2);
  return () => (clearInterval(timer), succeeded);
}

describeWithPrerequisites(['java', 'zookeeper'], 'consistent exports of an Apache ensemble', () => {
  let group: ServerGroupHandle;
  const home = createTemporaryDirectory();

  beforeAll(async () => {
    group = await startApacheEnsemble({ servers: 3, jvm: JVM_OPTIONS, config: NO_FSYNC_CONFIG });
    const client = await connectTestClient(group.connectString);
    await client.multi(listRandomTreePaths(TREE).map((path) => Op.create(path, null)));
  });
  afterAll(async () => {
    await group.stopAll();
    removeTemporaryDirectory(home);
  });

  /** @param onWalk Called while the export reads the tree, after it has set its watch. */
  async function exportTree(consistency: ConsistencyMode, index = 0, onWalk = (): void => undefined) {
    const source = {
      name: group.connectString,
      open: () => Promise.resolve(openTestClient(group.connectString)),
      close: (session: ZooKeeper) => session.close(),
      juteMaxBuffer: 1_048_575,
      identities: [],
    };
    const file = join(home, `tree-${index}.jsonl.gz`);
    const to = createFileExportOutput({ file, compression: 'gzip', overwrite: true });
    const from = { kind: 'live', source, path: '/' } as const;
    const { end } = await runTransferJob(
      { kind: 'export', from, to, consistency },
      { ephemerals: true },
      { onProgress: ({ nodesTotal }) => (nodesTotal === null ? undefined : onWalk()) },
    );
    if (end.consistency?.consistent === false) return end.consistency.reason;
    expect(end.failure).toBeNull();
    return hashExport(file);
  }

  /** Replays the logs of each server, because one that has received a snapshot has a gap in its own. */
  async function hashLoggedTrees(zxids: readonly (bigint | null)[]): Promise<string> {
    const { java, zookeeper } = requirePrerequisites('java', 'zookeeper');
    const args = [...getFastStartJvmOptions(), '-cp', zookeeper.classpath, 'test/support/TreesAt.java'];
    const replay = async ({ dataDir }: { readonly dataDir: string }): Promise<string> =>
      (await promisify(execFile)(java.command, [...args, join(dataDir, 'version-2'), ...zxids.map(String)])).stdout;
    return (await Promise.all(group.servers.map(replay))).join('');
  }

  test(`${EXPORTS} exports under writes and leader kills equal the logged tree at their zxids`, async () => {
    const claims: Awaited<ReturnType<typeof hashExport>>[] = [];
    const refusals: string[] = [];
    const client = await connectTestClient(group.connectString);
    const startMs = performance.now();
    const stopWriting = startWriting(client);
    let restart = Promise.resolve();
    let kills = 0;
    const plain = await exportTree('off');
    for (let round = 1; claims.length < EXPORTS && round <= EXPORTS; round++) {
      let leader = round % ROUNDS_PER_KILL === 0 ? await restart.then(() => group.leader()) : null;
      const killLeader = (): void => {
        const killed = leader;
        leader = null;
        if (killed === null) return;
        kills++;
        restart = killed.kill().then(() => killed.start());
      };
      const exports = Array.from({ length: CONCURRENT_EXPORTS }, (_, n) =>
        exportTree(n % 2 === 0 ? 'try' : 'require', n, killLeader),
      );
      for (const result of await Promise.all(exports)) {
        if (typeof result === 'string') refusals.push(result);
        // The first zxid of an epoch has no transaction, so the logs do not list it.
        else if (BigInt.asUintN(32, result.zxid ?? 0n) !== 0n) claims.push(result);
      }
    }
    const rate = Math.round((stopWriting() * 1000) / (performance.now() - startMs));
    await restart;
    await waitForCondition('the writer', () => client.state === 'connected');
    await client.sync('/');
    console.log(
      `${claims.length} exports, ${kills} kills, ${rate} applied writes per second, refused: ${refusals.join()}`,
    );

    if (typeof plain === 'string') expect.unreachable();
    const logged = await hashLoggedTrees([plain, ...claims].map(({ zxid }) => zxid));
    expect(claims.filter(({ zxid, hash }) => !logged.includes(`tree ${zxid} ${hash}`))).toEqual([]);
    expect(claims.length).toBeGreaterThanOrEqual(EXPORTS);
    // Whether an export converges in time depends on the machine. The simulation tests that in simulated time.
    expect(refusals.filter((reason) => reason !== 'disconnected' && reason !== 'busy')).toEqual([]);
    // The writes are frequent enough to disturb an ordinary export.
    expect(logged).not.toContain(`tree ${plain.zxid} ${plain.hash}`);
  }, 3_600_000);

  test('export --consistent writes a file or standard output, or fails with the reason and leaves no file', async () => {
    const folder = join(home, 'cli');
    const run = (...args: string[]) =>
      runCliCommand({ home, auth: null }, 'export', group.connectString, '/app', '--consistent', ...args);
    const done = await run('-o', join(folder, 'done.jsonl'), '--json');
    expect(parseFinalJsonReport(done)).toMatchObject({
      consistency: { consistent: true, zxid: expect.stringMatching(/^0x/) },
    });
    expect(await run('-o', '-')).toMatchObject({
      out: expect.stringMatching(/^\{[^\n]*"consistent":true[^]*\{"end":true.*\n$/),
      err: expect.stringContaining('consistent at zxid 0x'),
    });
    const client = await connectTestClient(group.connectString);
    await client.create('/app/secret', null, { acl: [{ perms: Perms.WRITE, id: { scheme: 'world', id: 'anyone' } }] });
    expect(await run('-o', join(folder, 'failed.jsonl'))).toMatchObject({
      code: 4,
      err: expect.stringContaining('some znodes are not readable'),
    });
    expect(readdirSync(folder)).toEqual(['done.jsonl']);
  });
});
