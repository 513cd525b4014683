/**
 * Tests how transfers report faults without losing data: lost connections, expired sessions, full disks, denied
 * permissions and concurrent clients.
 */

import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { startApacheStandalone } from '../../support/apache.ts';
import { startFaultProxy, type FaultProxy } from '../../support/fault-proxy.ts';
import { startKazoo } from '../../support/kazoo.ts';
import { pauseProcess } from '../../support/pause-process.ts';
import { removeTemporaryDirectory, createTemporaryDirectory } from '../../support/process-guard.ts';
import { sendFourLetterCommand } from '../../support/raw-client.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import type { ServerGroupHandle } from '../../support/server-group.ts';
import type { ServerHandle } from '../../support/server-process.ts';
import { isSoakTestRun, listSoakOnlyCases, pickValueForRegularOrSoakRun } from '../../support/soak.ts';
import {
  runCliCommand,
  runCliExpectingSuccess,
  diffTreeDumps,
  parseFinalJsonReport,
  FAULT_TEST_TREE_OPTIONS,
  NO_FSYNC_CONFIG,
  createEdgeCaseTreeOnServer,
  spawnCliCommand,
  startEnsembleForTransferTests,
  startStandaloneForTransferTests,
  getTransferTestJvmOptions,
  dumpSubtreeWithKazoo,
  type CliProcessOptions,
  type CliExitResult,
} from './support.ts';

const NODES = pickValueForRegularOrSoakRun({ regular: 1_000, soak: 3_000 });
/**
 * The CLI options that make a job take five seconds. Faults are triggered by progress reports, which come about once a
 * second. A fault triggered in the first half of the job therefore arrives before the job ends.
 */
const RATE = ['--rate', String(NODES / 5)];

/** The outcome of a race is open, but the JSON report must agree with the exit code. */
function expectReportToExplainExitCode({ code, out, err }: CliExitResult): void {
  const records = out
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as { type: string; action?: string });
  const actions = records.map(({ action }) => action);
  const end = records.at(-1);
  const label = `${out.slice(-2000)}${err}`;

  if (code === 0) {
    expect(end, label).toMatchObject({ state: 'done', failure: null, progress: { counts: { fail: 0 } } });
    expect(actions, label).not.toContain('fail');
  } else if (code === 1) {
    expect(end, label).toMatchObject({ state: 'done' });
    expect(actions.includes('fail') || actions.includes('leave'), label).toBe(true);
  } else {
    expect({ code, end }, label).toMatchObject({ code: 3, end: { failure: { message: expect.any(String) } } });
  }
}

describeWithPrerequisites(['java', 'zookeeper', 'kazoo'], 'transfers under faults', () => {
  let servers: ServerGroupHandle;
  let connect: string;
  let port: number;
  let home: string;
  let file: string;
  let before: string[];
  let proxy: FaultProxy;

  beforeAll(async () => {
    servers = await startStandaloneForTransferTests();
    connect = servers.connectString;
    port = servers.servers[0]?.clientPort ?? 0;
    await createEdgeCaseTreeOnServer(servers, { nodes: NODES, ...FAULT_TEST_TREE_OPTIONS });
    before = await dumpSubtreeWithKazoo(connect, '/ugly');
  });
  afterAll(() => servers.stopAll());
  beforeEach(async () => {
    home = createTemporaryDirectory();
    file = join(home, 'ugly.jsonl');
    proxy = await startFaultProxy({ port });
  });
  afterEach(async () => {
    await proxy.close();
    removeTemporaryDirectory(home);
  });

  /** The cached export of the test tree. No test changes that tree, so all import tests share one export. */
  let exportBytes: Buffer | undefined;
  async function writeExportFile(): Promise<void> {
    if (exportBytes !== undefined) return writeFileSync(file, exportBytes);
    await runCliExpectingSuccess({ home }, 'export', connect, '/ugly', '-o', file);
    exportBytes = readFileSync(file);
  }

  /**
   * Runs a CLI command with --json and injects faults. Each fault runs once, when the command reports that it has
   * processed the given number of znodes. Its plan does not count, because a fault there can refuse the whole job.
   */
  async function runWithFaults(
    options: CliProcessOptions,
    args: readonly string[],
    faults: readonly (readonly [nodes: number, act: () => unknown])[],
  ): Promise<CliExitResult> {
    const running = spawnCliCommand(options, ...args, '--json');
    const pending = [...faults];
    const actions: Promise<unknown>[] = [];
    createInterface({ input: running.child.stdout as NodeJS.ReadableStream }).on('line', (line) => {
      const report = JSON.parse(line) as { readonly type: string; readonly phase?: string; readonly nodes?: number };
      if (report.type !== 'progress' || report.phase === 'checking') return;
      while (pending[0] !== undefined && (report.nodes ?? 0) >= pending[0][0])
        actions.push(Promise.resolve(pending.shift()?.[1]()));
    });
    const result = await running.ended;
    await Promise.all(actions);
    expect(pending, 'it was over before all of it happened').toHaveLength(0);
    return result;
  }

  test('export, import and delete finish although the connection is cut repeatedly', async () => {
    const cuts = [1, NODES * 0.4].map((nodes) => [nodes, () => proxy.cut()] as const);
    const read = await runWithFaults({ home }, ['export', proxy.connectString, '/ugly', '-o', file, ...RATE], cuts);
    expect(read, read.err).toMatchObject({ code: 0 });
    const written = await runWithFaults({ home }, ['import', file, proxy.connectString, '/cut', ...RATE], cuts);
    expect(written, written.err).toMatchObject({ code: 0 });
    expect(diffTreeDumps(before, await dumpSubtreeWithKazoo(connect, '/cut'))).toStrictEqual([]);
    const deleted = await runWithFaults(
      { home },
      ['delete', proxy.connectString, '/cut', '--recursive', '--yes', ...RATE],
      cuts,
    );
    expect(deleted, deleted.err).toMatchObject({ code: 0 });
    await expect(dumpSubtreeWithKazoo(connect, '/cut')).rejects.toThrow(/NoNode/);
  });

  test('an import continues with the new leader when the leader is killed', async () => {
    await writeExportFile();
    await using ensemble = await startEnsembleForTransferTests();
    let killed: ServerHandle | null = null;
    const kill = async (): Promise<void> => {
      killed = await ensemble.leader();
      await killed.kill();
    };
    const result = await runWithFaults(
      { home },
      ['import', file, ensemble.connectString, '/led', ...RATE],
      [[1, kill]],
    );
    expect(result, result.err).toMatchObject({ code: 0 });
    expect(killed).not.toBeNull();
    expect(diffTreeDumps(before, await dumpSubtreeWithKazoo(ensemble.connectString, '/led'))).toStrictEqual([]);
  });

  test('an import continues in a new session with the same credentials when the session expires', async () => {
    await writeExportFile();
    // Drop all traffic until the session has expired, and then restore the network.
    const expire = async (): Promise<void> => {
      const countSessions = async (): Promise<number> => (await fetchConnections(port)).length;
      const before = await countSessions();
      await proxy.halfOpen();
      proxy.blackhole();
      await vi.waitFor(async () => expect(await countSessions()).toBeLessThan(before), {
        timeout: 20_000,
        interval: 100,
      });
      proxy.cut();
      await proxy.heal();
    };
    const result = await runWithFaults(
      { home },
      ['import', file, proxy.connectString, '/expired', '--timeout', '2', ...RATE],
      [[1, expire]],
    );
    expect(result, result.err).toMatchObject({ code: 0 });
    expect(parseFinalJsonReport(result).progress.sessionsLost).toBeGreaterThanOrEqual(1);
    expect(diffTreeDumps(before, await dumpSubtreeWithKazoo(connect, '/expired'))).toStrictEqual([]);
  });

  describe('the disk is full', () => {
    // Two of the three large values are random bytes, so that a compressed export also exceeds the limits below.
    beforeAll(() =>
      createEdgeCaseTreeOnServer(servers, {
        root: '/large',
        nodes: pickValueForRegularOrSoakRun({ regular: 100, soak: NODES }),
        depth: 20,
        big: 3,
      }),
    );

    async function exportUntilDiskFull(
      options: CliProcessOptions,
      target: string,
      gzip: readonly string[],
    ): Promise<void> {
      const full = await runCliCommand(options, 'export', connect, '/large', '-o', target, ...gzip);
      expect(full.code, full.out).toBe(3);
      expect(full.err).toMatch(/no space left on the disk \(ENOSPC\)|file too large \(EFBIG\)/);
      expect(full.err).toMatch(/The partial export is in .*\.part/);
      expect(existsSync(target)).toBe(false);
      expect(statSync(`${target}.part`).size).toBeGreaterThan(0);
    }

    // The regular run resumes a compressed export in transfer/kill.test.ts.
    test.each(['', ...listSoakOnlyCases('.gz')])(
      'export%s stops, and resumes when there is space',
      async (extension) => {
        const target = `${file}${extension}`;
        await exportUntilDiskFull({ home, fileKbMax: 1_100 }, target, []);
        await runCliExpectingSuccess({ home }, 'export', connect, '/large', '-o', target, '--resume');
        await runCliExpectingSuccess({ home }, 'diff', target, connect, '/large');
      },
    );

    test('an export stops on a full file system, and resumes after it is enlarged', async (context) => {
      const small = join(home, 'small');
      mkdirSync(small);
      if (spawnSync('mount', ['-t', 'tmpfs', '-o', 'size=1m', 'none', small]).status !== 0)
        return context.skip('no right to mount a small file system');
      try {
        await exportUntilDiskFull({ home }, join(small, 'x'), []);
        expect(spawnSync('mount', ['-o', 'remount,size=64m', small]).status).toBe(0);
        await runCliExpectingSuccess({ home }, 'export', connect, '/large', '-o', join(small, 'x'), '--resume');
        await runCliExpectingSuccess({ home }, 'diff', join(small, 'x'), connect, '/large');
      } finally {
        spawnSync('umount', [small]);
      }
    });

    test('an import stops when it cannot write its checkpoint, and can be resumed', async () => {
      await writeExportFile();
      // With a rate limit, the job is not one transaction.
      const command = ['import', file, connect, '/full', '--rate', '100000'];
      const full = await runCliCommand({ home, fileKbMax: 1 }, ...command);
      expect(full).toMatchObject({ code: 3, err: expect.stringMatching(/EFBIG/) });

      await runCliExpectingSuccess({ home }, ...command, '--resume');
      expect(diffTreeDumps(before, await dumpSubtreeWithKazoo(connect, '/full'))).toStrictEqual([]);
    });
  });

  describe('permissions', () => {
    test('an export does not start if the server rejects the credentials', async () => {
      const refused = await runCliCommand({ home, auth: 'nonsense:x' }, 'export', connect, '/ugly', '-o', file);
      expect(refused).toMatchObject({ code: 3, err: expect.stringContaining('rejected the credentials') });
      expect(refused.out).not.toContain('--resume');
      expect(existsSync(file)).toBe(false);
    });

    test('an export without credentials lists the unreadable znodes and exports the rest', async () => {
      const result = await runCliCommand({ home, auth: null }, 'export', connect, '/ugly', '-o', file, '--json');
      expect(result.code).toBe(1);
      const { progress } = parseFinalJsonReport(result);
      expect(progress.leftOut['unreadable']).toBeGreaterThan(0);
      expect(progress.counts['create']).toBeGreaterThan(NODES / 2);
      const text = await runCliCommand({ home, auth: null }, 'diff', file, connect, '/ugly');
      expect(text.out).toMatch(/skipped {2}\/\S.*skipped: .*\d unreadable/s);
    });

    test('delete --no-archive removes znodes that it may delete but not read', async () => {
      await using zk = await startKazoo(connect, { auth: [['digest', 'super:secret']] });
      await zk.create('/shut', 'x', {
        acl: [{ perms: 31, scheme: 'digest', id: 'super:gG7s8t3oDEtIqF6DM9LlI/R+9Ss=' }],
      });
      await zk.create('/open', 'x');
      await zk.create('/open/shut', 'x', {
        acl: [{ perms: 31, scheme: 'digest', id: 'super:gG7s8t3oDEtIqF6DM9LlI/R+9Ss=' }],
      });
      expect(
        await runCliCommand({ home, auth: null }, 'delete', connect, '/shut', '--recursive', '--yes', '--no-archive'),
      ).toMatchObject({
        code: 0,
      });
      expect(
        await runCliCommand(
          { home, auth: null },
          'delete',
          connect,
          '/open',
          '--recursive',
          '--yes',
          '--ephemerals',
          '--no-archive',
        ),
      ).toMatchObject({ code: 0 });
      expect([await zk.exists('/shut'), await zk.exists('/open')]).toEqual([null, null]);
    });

    test('an import lists the znodes denied by an ACL change midway, and a second import completes them', async () => {
      await writeExportFile();
      await using zk = await startKazoo(connect, { auth: [['digest', 'super:secret']] });
      await zk.create('/mine', 'x', {
        acl: [{ perms: 31, scheme: 'digest', id: 'super:gG7s8t3oDEtIqF6DM9LlI/R+9Ss=' }],
      });
      await zk.create('/shared', 'x');
      const revoke = async (): Promise<void> => {
        // Make this znode read-only. The second half of the import goes below it.
        await vi.waitUntil(() => zk.exists('/shared/ugly/wide'), { timeout: 60_000 });
        await zk.setAcl('/shared/ugly/wide', [{ perms: 1, scheme: 'world', id: 'anyone' }]);
      };
      const partial = await runWithFaults(
        { home, auth: null },
        ['import', file, connect, '/shared/ugly', ...RATE],
        [[1, revoke]],
      );
      expect(partial.code, partial.err).toBe(1);
      expect(partial.out).toContain('"reason":"NoAuth"');
      const options = ['--policy', 'overwrite', '--accept-acl'];
      const again = await runCliCommand({ home }, 'import', file, connect, '/shared/ugly', ...options);
      expect(again.code, again.out.slice(-2000)).toBe(0);
      expect(diffTreeDumps(before, await dumpSubtreeWithKazoo(connect, '/shared/ugly'))).toStrictEqual([]);
    });
  });

  // This repeats the previous test with another cause of NoAuth.
  if (isSoakTestRun)
    test("an import lists the denied znodes when the server's password changes midway, and a second import completes them", async () => {
      await writeExportFile();
      const dataDir = createTemporaryDirectory();
      const startServer = (password: string): Promise<ServerGroupHandle> =>
        startApacheStandalone({ dataDir, jvm: getTransferTestJvmOptions(password), config: NO_FSYNC_CONFIG });
      let currentServer = await startServer('secret');
      const upstreamProxy = await startFaultProxy({ port: currentServer.servers[0]?.clientPort ?? 0 });
      try {
        const change = async (): Promise<void> => {
          await currentServer.stopAll();
          currentServer = await startServer('other');
          upstreamProxy.setUpstream('127.0.0.1', currentServer.servers[0]?.clientPort ?? 0);
        };
        // Create the znodes first, so that the import has to overwrite them. The job keeps its access to znodes that it
        // creates until it finishes, so the password change would not affect those.
        await createEdgeCaseTreeOnServer(currentServer, { nodes: NODES, ...FAULT_TEST_TREE_OPTIONS, seed: 2 });
        const overwriteArgs = ['--policy', 'overwrite', '--remove-extra', '--yes', '--accept-acl'];
        const partial = await runWithFaults(
          { home },
          ['import', file, upstreamProxy.connectString, '/ugly', ...overwriteArgs, ...RATE],
          [[1, change]],
        );
        expect(partial.code, partial.err).toBe(1);
        expect(partial.out).toContain('"reason":"NoAuth"');
        await runCliExpectingSuccess(
          { home, auth: 'digest:super:other' },
          'import',
          file,
          upstreamProxy.connectString,
          '/ugly',
          ...overwriteArgs,
        );
        expect(
          diffTreeDumps(before, await dumpSubtreeWithKazoo(currentServer.connectString, '/ugly', 'digest:super:other')),
        ).toStrictEqual([]);
      } finally {
        await upstreamProxy.close();
        await currentServer.stopAll();
        removeTemporaryDirectory(dataDir);
      }
    });

  describe('concurrent commands on one subtree', () => {
    test('an import and a delete each finish, name the znodes that they missed, or say why they stopped', async () => {
      await writeExportFile();
      await runCliExpectingSuccess({ home }, 'import', file, connect, '/fought');
      const other = createTemporaryDirectory();
      try {
        const [written, deleted] = await Promise.all([
          runCliCommand({ home }, 'import', file, connect, '/fought', '--policy', 'overwrite', '--json'),
          runCliCommand({ home: other }, 'delete', connect, '/fought', '--recursive', '--yes', '--json'),
        ]);
        expectReportToExplainExitCode(written);
        expectReportToExplainExitCode(deleted);

        rmSync(join(home, 'transfers'), { recursive: true, force: true });
        await runCliExpectingSuccess({ home }, 'import', file, connect, '/fought', '--policy', 'overwrite');
        expect(diffTreeDumps(before, await dumpSubtreeWithKazoo(connect, '/fought'))).toStrictEqual([]);
      } finally {
        removeTemporaryDirectory(other);
      }
    });

    test('a second identical command on the same machine is refused', async () => {
      await writeExportFile();
      const first = spawnCliCommand({ home }, 'import', file, connect, '/once', '--rate', '150', '--json');
      // Wait until the run is resumable. Its first checkpoint is written after 500 znodes.
      await new Promise<void>((resolve) => {
        first.child.stdout?.on('data', (chunk: Buffer) => {
          if (Number(/"phase":"running","nodes":(\d+)/.exec(String(chunk))?.[1]) > 550) resolve();
        });
      });
      // The first command is paused so that it cannot finish while the second one starts.
      await pauseProcess(first.child.pid!);
      const second = await runCliCommand({ home }, 'import', file, connect, '/once');
      first.child.kill('SIGINT');
      first.child.kill('SIGCONT');
      expect(second).toMatchObject({ code: 2, err: expect.stringContaining('already running') });
      const interrupted = await first.ended;
      expect(interrupted).toMatchObject({ code: 130 });
      expect(parseFinalJsonReport(interrupted)).toMatchObject({ state: 'cancelled', resumable: true });
      await runCliExpectingSuccess({ home }, 'import', file, connect, '/once', '--resume');
      expect(diffTreeDumps(before, await dumpSubtreeWithKazoo(connect, '/once'))).toStrictEqual([]);
    });
  });
});

/** Returns the lines of `cons` for connections that have a session. */
async function fetchConnections(port: number): Promise<readonly string[]> {
  const text = await sendFourLetterCommand('127.0.0.1', port, 'cons');
  return text.split('\n').filter((line) => line.includes('sid='));
}
