/**
 * Follows one of three Apache servers through leader kills, destroys all of them, and restores the archive. A soak run
 * has 20 kills and 20 random zxids, and a Curator client.
 */

import { randomInt } from 'node:crypto';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { generateX25519Identity, identityToRecipient } from 'age-encryption';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { formatHexId } from '#core/model/zxid.ts';
import { computeRecoveryOverview } from '#features/backup/core/recovery-windows.ts';
import { readManifest, readVerificationRecord } from '#features/backup/node/archive-documents.ts';
import { startApacheEnsemble, startApacheStandalone } from '../../support/apache.ts';
import { computeTreeAtZxid, startRecordedWriters } from '../../support/backup/recorded-writers.ts';
import type { RecordedWriters, WriteRecord } from '../../support/backup/recorded-writers.ts';
import { startJavaProgram, type JavaProgram } from '../../support/java-program.ts';
import { startKazoo, type KazooClient } from '../../support/kazoo.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../../support/process-guard.ts';
import { connectRaw } from '../../support/raw-client.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import type { ServerGroupHandle } from '../../support/server-group.ts';
import { isSoakTestRun, pickValueForRegularOrSoakRun } from '../../support/soak.ts';
import { waitForCondition } from '../client/support.ts';
import { runCliCommand, runCliExpectingSuccess, spawnCliCommand, type RunningCliProcess } from '../transfer/support.ts';

const ROUNDS = pickValueForRegularOrSoakRun({ regular: 1, soak: 20 });
const PATIENCE_MS = 120_000;
/** The server purges at each start, so every kill is followed by a purge. */
const CONFIG = {
  snapCount: '100',
  preAllocSize: '64',
  'autopurge.purgeInterval': '1',
  'autopurge.snapRetainCount': '3',
  maxSessionTimeout: '600000',
};
const HOLD_LOCK = `
lost = []
holder = KazooClient(args, timeout=600, connection_retry={"max_tries": -1, "max_delay": 0.5})
holder.add_listener(lambda state: lost.append(state) if state == "LOST" else None)
holder.start(60)
holder.Lock("/locks/kazoo").acquire()`;

describeWithPrerequisites(
  ['java', 'zookeeper', 'kazoo', 'curator'],
  'a backup of an ensemble that is destroyed',
  () => {
    const home = createTemporaryDirectory();
    const archive = join(home, 'archive');
    const identityFile = join(home, 'identity');
    const cli = { home, auth: null };
    const run = (...args: string[]) => runCliExpectingSuccess(cli, ...args, '--identity', identityFile);
    let group: ServerGroupHandle;
    let kazoo: KazooClient;
    let curator: JavaProgram | undefined;
    let follower: RunningCliProcess | undefined;
    let writers: RecordedWriters;
    let record: WriteRecord;
    let sessionsBefore: string[] = [];
    let destroyedMs = 0;

    /** Returns each lock holder's session ID, followed by `holds` or `lost`. */
    const askLockHolders = async (): Promise<string[][]> => [
      (await kazoo.run('result = [str((holder.client_id or [0])[0]), "lost" if lost else "holds"]')) as string[],
      ...(curator === undefined ? [] : [await curator.send('state')]),
    ];
    async function awaitWrites(count: number): Promise<void> {
      const target = (await writers.count()) + count;
      await waitForCondition('more writes', async () => (await writers.count()) >= target, PATIENCE_MS);
    }

    beforeAll(async () => {
      const identity = await generateX25519Identity();
      writeFileSync(identityFile, identity);
      group = await startApacheEnsemble({ servers: 3, config: CONFIG });
      kazoo = await startKazoo(group.connectString);
      // The followed server is the first leader, so it is among those that are killed.
      const source = (await group.leader()).dataDir;
      const options = ['--follow', '--snapshot-interval', '10s', '--encrypt-to', await identityToRecipient(identity)];
      follower = spawnCliCommand(cli, 'backup', 'run', source, '--to', archive, ...options);
      await kazoo.run(HOLD_LOCK, group.connectString);
      if (isSoakTestRun) curator = startJavaProgram('CuratorLockHolder.java', group.connectString);
      sessionsBefore = (await askLockHolders()).map(([session = '']) => session);
      writers = await startRecordedWriters(kazoo, group.connectString);
      const hasVerification = async () => (await readVerificationRecord(archive))?.results.length;
      await waitForCondition('the automatic verification', hasVerification, 5 * PATIENCE_MS);
      for (let kills = 0; kills < ROUNDS; kills++) {
        await awaitWrites(50);
        const leader = await group.leader(PATIENCE_MS);
        await leader.kill();
        await awaitWrites(10);
        await leader.start({ timeoutMs: PATIENCE_MS });
      }
      await awaitWrites(250);
      expect(await askLockHolders()).toEqual(sessionsBefore.map((session) => [session, 'holds']));
      destroyedMs = Date.now();
      await Promise.all(group.servers.map((server) => server.kill()));
      for (const { dataDir } of group.servers) rmSync(join(dataDir, 'version-2'), { recursive: true });
      follower.child.kill('SIGKILL');
      await follower.ended;
      record = await writers.stop();
    }, 1_800_000);

    afterAll(async () => {
      follower?.child.kill('SIGKILL');
      curator?.kill();
      await kazoo.kill();
      await group.stopAll();
      removeTemporaryDirectory(home);
    });

    it('was verified while it was followed, and verifies afterwards', async () => {
      expect((await readVerificationRecord(archive))?.results).toMatchObject([{ outcome: 'verified' }]);
      expect((await run('backup', 'verify', archive)).out).toMatch(/Verified: .* digests without a mismatch/);
      expect((await runCliExpectingSuccess(cli, 'backup', 'verify', archive)).out).toContain('NOT verified');
    });

    it('restores the ensemble with at most five seconds lost, and expires the running clients', async () => {
      const outputs = await Promise.all(
        group.servers.map(({ dataDir }) => run('backup', 'restore', archive, '--to', dataDir, '--json')),
      );
      const { zxid, files } = JSON.parse(outputs[0]?.out ?? '') as { zxid: string; files: [string] };
      const snapshots = group.servers.map(({ dataDir }) => readFileSync(join(dataDir, 'version-2', files[0]), 'hex'));
      expect(new Set(snapshots).size).toBe(1);
      const firstLost = record.writes.find((write) => BigInt(write.zxid) > BigInt(zxid));
      const lostMs = Math.max(0, destroyedMs - (firstLost?.acknowledgedMs ?? destroyedMs));
      console.info(`${record.writes.length} acknowledged writes, of which the last ${Math.round(lostMs)} ms were lost`);
      expect(lostMs).toBeLessThanOrEqual(5_000);

      await Promise.all(group.servers.map((server) => server.start({ timeoutMs: PATIENCE_MS })));
      const hasNewSession = ([session = '0']: string[]) => session !== '0' && !sessionsBefore.includes(session);
      await waitForCondition('new sessions', async () => (await askLockHolders()).every(hasNewSession), PATIENCE_MS);
      expect((await askLockHolders()).map(([, state]) => state)).toEqual(sessionsBefore.map(() => 'lost'));
      const listHolders =
        'result = [name for lock in holder.get_children("/locks") for name in holder.get_children("/locks/" + lock)]';
      expect(await kazoo.run(listHolders)).toEqual([]);
      // A write that was in flight at the end may or may not have been logged.
      const omitPending = (tree: object) =>
        Object.fromEntries(
          Object.entries(tree).filter(([path]) => !record.pending.some((write) => write.path === path)),
        );
      for (const server of group.servers) {
        expect(omitPending(await writers.readTree(server.connectString))).toEqual(
          omitPending(computeTreeAtZxid(record, BigInt(zxid))),
        );
        expect(await server.fourLetterWord('mntr')).toMatch(/^zk_digest_mismatches_count\s0$/m);
      }
      await Promise.all(group.servers.map((server) => server.kill()));
    }, 600_000);

    /** Returns the acknowledged writes that are recovery points, and that precede every write with an unknown outcome. */
    async function listRestorableZxids(): Promise<bigint[]> {
      const { windows } = computeRecoveryOverview(await readManifest(archive));
      const lastZxids = new Map(record.writes.map(({ path, zxid }) => [path.split('/')[2], BigInt(zxid)]));
      return record.writes
        .map(({ zxid }) => BigInt(zxid))
        .filter((zxid) => [...lastZxids.values()].every((last) => zxid <= last))
        .filter((zxid) => windows.some(({ first, last }) => first.zxid <= zxid && zxid <= last.zxid));
    }

    it('restores random zxids on a standalone server, which expires a client that has seen later ones', async () => {
      const zxids = await listRestorableZxids();
      const { gaps, snapshots } = await readManifest(archive);
      console.info(`${zxids.length} writes are recovery points; ${snapshots.length} snapshots, ${gaps.length} gaps`);
      for (let round = 0; round < ROUNDS; round++) {
        const zxid = zxids[randomInt(zxids.length)] ?? 0n;
        const dataDir = join(home, `restored-${round}`);
        await run('backup', 'restore', archive, '--at', formatHexId(zxid), '--to', dataDir);
        await using restored = await startApacheStandalone({ dataDir });
        const { host, clientPort } = restored.server(1);
        const oldClient = await connectRaw(host, clientPort);
        const lastZxidSeen = BigInt(record.writes.at(-1)?.zxid ?? 0);
        const reply = await oldClient.connectSession({ sessionId: BigInt(sessionsBefore[0] ?? 0), lastZxidSeen });
        oldClient.socket.destroy();
        expect(reply.timeoutMs).toBe(0);
        expect(await writers.readTree(restored.connectString), formatHexId(zxid)).toEqual(
          computeTreeAtZxid(record, zxid),
        );
      }
    }, 1_200_000);

    it('is a source for other commands, but only with its identity', async () => {
      const zxids = await listRestorableZxids();
      const {
        path = '',
        data = '',
        zxid = '',
      } = record.writes.findLast((write) => write.operation === 'set_data' && zxids.includes(BigInt(write.zxid))) ?? {};
      const at = ['--at', formatHexId(BigInt(zxid))];
      // The failover can leave a gap, which makes the whole log incomplete.
      const log = await runCliCommand(cli, 'log', archive, '--node', path, '--values', '--identity', identityFile);
      const hasGap = (await readManifest(archive)).gaps.length > 0;
      expect(log.code, log.err).toBeOneOf(hasGap ? [0, 1] : [0]);
      expect(log.out).toContain(data);
      expect((await run('export', archive, path, '-o', '-', ...at)).out).toContain(data);
      expect((await run('sh', archive, '-c', `get ${path}`, ...at)).out).toContain(data);
      expect((await runCliCommand(cli, 'find', archive, '/')).err).toContain(
        'is encrypted. Specify its age identity file',
      );
    });
  },
);
