/**
 * Exports and imports a subtree of edge cases, and verifies the result with kazoo. The tree is small by default;
 * ZOOSCOPE_UGLY_NODES=100000 creates a large one.
 */

import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { getFastStartJvmOptions } from '../../support/apache.ts';
import { startKazoo } from '../../support/kazoo.ts';
import { removeTemporaryDirectory, createTemporaryDirectory } from '../../support/process-guard.ts';
import { describeWithPrerequisites, requirePrerequisites } from '../../support/requirements.ts';
import type { ServerGroupHandle } from '../../support/server-group.ts';
import type { ServerHandle } from '../../support/server-process.ts';
import { isSoakTestRun, pickValueForRegularOrSoakRun } from '../../support/soak.ts';
import {
  runCliCommand,
  runCliExpectingSuccess,
  diffTreeDumps,
  parseFinalJsonReport,
  createEdgeCaseTreeOnServer,
  startEnsembleForTransferTests,
  startStandaloneForTransferTests,
  dumpSubtreeWithKazoo,
} from './support.ts';

const NODES = Number(process.env['ZOOSCOPE_UGLY_NODES'] ?? pickValueForRegularOrSoakRun({ regular: 700, soak: 3_000 }));
const BIG_VALUES = NODES >= 100_000 ? 20 : pickValueForRegularOrSoakRun({ regular: 2, soak: 4 });
/** The number of containers, and of TTL znodes, that scripts/ugly-tree.mjs creates. */
const ZNODES_PER_KIND = Math.max(3, Math.floor(NODES / 100));
const MINUTE_MS = 60_000;
const TIMEOUT_MS = 3 * MINUTE_MS + (NODES / 1000) * 6_000;

/**
 * Returns counts and a SHA-256 hash of the znode lines in an export file. The hash includes the znode kinds. It
 * excludes the stats, because imported znodes get new stats.
 */
function summarizeExport(file: string): { readonly count: number; readonly kinds: number; readonly digest: string } {
  const lines = readFileSync(file, 'utf8')
    .split('\n')
    .slice(1, -2)
    .map((line) => line.replace(/,"stat":\[[^\]]*\]\}$/, '}'));
  return {
    count: lines.length,
    kinds: lines.filter((line) => line.includes('"kind":')).length,
    digest: createHash('sha256').update(lines.join('\n')).digest('hex'),
  };
}

/** Returns the ephemeralOwner of every znode by path, as SnapshotFormatter prints it from the newest snapshot. */
function readOwnersFromSnapshot(server: ServerHandle): Map<string, string> {
  const { java, zookeeper } = requirePrerequisites('java', 'zookeeper');
  const folder = join(server.dataDir, 'version-2');
  const parseZxid = (name: string): bigint => BigInt(`0x${name.split('.')[1] ?? '0'}`);
  const newest =
    readdirSync(folder)
      .filter((name) => name.startsWith('snapshot.'))
      .sort((a, b) => (parseZxid(a) < parseZxid(b) ? -1 : 1))
      .at(-1) ?? '';
  const { stdout, stderr } = spawnSync(
    java.command,
    [
      ...getFastStartJvmOptions(),
      '-cp',
      zookeeper.classpath,
      'org.apache.zookeeper.server.SnapshotFormatter',
      join(folder, newest),
    ],
    {
      encoding: 'utf8',
      maxBuffer: 64 * 1024 * 1024,
    },
  );
  const owners = new Map<string, string>();
  let path = '';
  for (const line of stdout.split('\n')) {
    if (line.startsWith('/')) path = line;
    const owner = /^\s+ephemeralOwner = (0x[0-9a-f]+)/.exec(line)?.[1];
    if (owner !== undefined) owners.set(path, owner);
  }
  expect(owners.size, stderr).toBeGreaterThan(1);
  return owners;
}

const readKinds = (file: string): string[] =>
  readFileSync(file, 'utf8')
    .split('\n')
    .filter((line) => line.includes('"kind":'))
    .map((line) => {
      const { path, kind, ttlMs } = JSON.parse(line) as { path: string; kind: string; ttlMs?: number };
      return `${path} ${kind} ${ttlMs ?? ''}`;
    });

describeWithPrerequisites(['java', 'zookeeper', 'kazoo'], 'a tree of edge cases on Apache ZooKeeper', () => {
  let servers: ServerGroupHandle;
  let connect: string;
  let home: string;
  let before: string[];

  beforeAll(async () => {
    servers = await startStandaloneForTransferTests();
    connect = servers.connectString;
    await createEdgeCaseTreeOnServer(servers, { nodes: NODES, big: BIG_VALUES });
    before = await dumpSubtreeWithKazoo(connect, '/ugly');
    expect(before.length).toBeGreaterThanOrEqual(NODES);
  }, TIMEOUT_MS);
  afterAll(() => servers.stopAll());
  beforeEach(() => {
    home = createTemporaryDirectory();
  });
  afterEach(() => removeTemporaryDirectory(home));

  test(
    'export, delete and import restore every byte, ACL and kind',
    async () => {
      const file = join(home, 'ugly.jsonl');
      const { dataDir } = servers.server(1);
      const exported = parseFinalJsonReport(
        await runCliExpectingSuccess({ home }, 'export', connect, '/ugly', '-o', file, '--data-dir', dataDir, '--json'),
      );
      expect(exported).toMatchObject({
        state: 'done',
        changed: 0,
        progress: { counts: { create: before.length, fail: 0, leave: 0 } },
      });

      await runCliExpectingSuccess({ home }, 'delete', connect, '/ugly', '--recursive', '--yes', '--save-large');
      await expect(dumpSubtreeWithKazoo(connect, '/ugly')).rejects.toThrow(/NoNode/);
      await runCliExpectingSuccess({ home }, 'import', file, connect, '/ugly');
      expect(diffTreeDumps(before, await dumpSubtreeWithKazoo(connect, '/ugly'))).toStrictEqual([]);

      const again = parseFinalJsonReport(
        await runCliExpectingSuccess({ home }, 'import', file, connect, '/ugly', '--json'),
      );
      expect(again.progress.counts).toMatchObject({ same: before.length, create: 0, change: 0 });
      expect(
        parseFinalJsonReport(await runCliExpectingSuccess({ home }, 'diff', file, connect, '/ugly', '--json')).progress
          .counts,
      ).toMatchObject({
        same: before.length,
      });
      await runCliExpectingSuccess({ home }, 'export', connect, '/ugly', '-o', `${file}.again`, '--data-dir', dataDir);
      expect(summarizeExport(`${file}.again`)).toStrictEqual(summarizeExport(file));
      expect(readdirSync(join(home, 'transfers'))).toStrictEqual([]);
    },
    TIMEOUT_MS,
  );

  // Clients cannot distinguish containers and TTL znodes from persistent ones. This test follows the round trip, so
  // that Apache's SnapshotFormatter verifies the kinds that the import has created.
  test('an export finds the kinds only with --data-dir, in the log or in a snapshot', async () => {
    const server = servers.server(1);
    const exportKinds = async (name: string, ...args: string[]): Promise<string[]> => {
      await runCliExpectingSuccess({ home }, 'export', connect, '/ugly/kinds', '-o', join(home, name), ...args);
      return readKinds(join(home, name));
    };
    expect(await exportKinds('plain')).toStrictEqual([]);
    const kinds = await exportKinds('log', '--data-dir', server.dataDir);
    expect(kinds.filter((line) => line.endsWith(' container '))).toHaveLength(ZNODES_PER_KIND);
    expect(kinds.filter((line) => line.endsWith(' ttl 2592000000'))).toHaveLength(ZNODES_PER_KIND);

    // Apache's server writes a snapshot when it starts.
    await server.restart();
    expect(await exportKinds('snapshot', '--data-dir', join(server.dataDir, 'version-2'))).toStrictEqual(kinds);
    const owners = readOwnersFromSnapshot(server);
    const stored = [...owners].filter(([path, owner]) => path.startsWith('/ugly') && BigInt(owner) !== 0n);
    expect(stored.map(([path]) => path.slice('/ugly/kinds/'.length)).sort()).toStrictEqual(
      kinds.map((line) => line.split(/ (?:container|ttl) \d*$/)[0]).sort(),
    );
    for (const [path, owner] of stored) {
      expect(BigInt(owner), path).toBe(
        path.includes('/container') ? 0x8000_0000_0000_0000n : 0xff00_0000_0000_0000n | 2_592_000_000n,
      );
    }
  });

  test('--data-dir refuses a folder that is not a data directory', async () => {
    await expect(
      runCliCommand({ home }, 'export', connect, '/ugly', '-o', join(home, 'x'), '--data-dir', home),
    ).resolves.toMatchObject({ code: 2, err: expect.stringContaining(home) });
    await expect(
      runCliCommand({ home }, 'export', connect, '/ugly', '-o', join(home, 'x'), '--data-dir', join(home, 'none')),
    ).resolves.toMatchObject({ code: 2, err: expect.stringContaining('ENOENT') });
  });

  // transfer/kill.test.ts also verifies a compressed export, and an import to another path.
  if (isSoakTestRun)
    test(
      'is equal after a compressed export and an import to another path',
      async () => {
        const file = join(home, 'ugly.jsonl.gz');
        await runCliExpectingSuccess({ home }, 'export', connect, '/ugly', '-o', file);
        expect(gunzipSync(readFileSync(file)).length).toBeGreaterThan(statSync(file).size);
        const dry = parseFinalJsonReport(
          await runCliExpectingSuccess({ home }, 'import', file, connect, '/other', '--dry-run', '--json'),
        );
        expect(dry.progress.counts).toMatchObject({ create: before.length });
        await expect(dumpSubtreeWithKazoo(connect, '/other')).rejects.toThrow(/NoNode/);
        await runCliExpectingSuccess({ home }, 'import', file, connect, '/other');
        expect(diffTreeDumps(before, await dumpSubtreeWithKazoo(connect, '/other'))).toStrictEqual([]);
        await runCliExpectingSuccess({ home }, 'diff', connect, '/ugly', connect, '/other');
        await runCliExpectingSuccess({ home }, 'delete', connect, '/other', '--recursive', '--yes', '--save-large');
      },
      TIMEOUT_MS,
    );

  // In the regular suite, engine.test.ts moves edge cases, and same-ensemble.test.ts moves to another ensemble.
  if (isSoakTestRun)
    test(
      'is equal after a copy within the ensemble and a move to another one',
      async () => {
        await runCliExpectingSuccess({ home }, 'copy', connect, '/ugly', connect, '/copy');
        expect(diffTreeDumps(before, await dumpSubtreeWithKazoo(connect, '/copy'))).toStrictEqual([]);
        const other = await startEnsembleForTransferTests();
        try {
          await runCliExpectingSuccess({ home }, 'move', connect, '/copy', other.connectString, '/moved');
          expect(diffTreeDumps(before, await dumpSubtreeWithKazoo(other.connectString, '/moved'))).toStrictEqual([]);
          await expect(dumpSubtreeWithKazoo(connect, '/copy')).rejects.toThrow(/NoNode/);
        } finally {
          await other.stopAll();
        }
      },
      TIMEOUT_MS,
    );

  describe('reports on individual znodes', () => {
    test('a dry run of a delete lists the znodes and deletes nothing', async () => {
      const dry = await runCliExpectingSuccess({ home }, 'delete', connect, '/ugly/kinds', '--recursive', '--dry-run');
      expect(dry.out).toMatch(/delete {3}\/ugly\/kinds\/container 0\/child/);
      expect(diffTreeDumps(before, await dumpSubtreeWithKazoo(connect, '/ugly'))).toStrictEqual([]);
    });

    test('diff lists the differences, and import applies each conflict policy', async () => {
      await using zk = await startKazoo(connect, { auth: [['digest', 'super:secret']] });
      await zk.create('/small', 'root');
      await zk.create('/small/a', 'one');
      await zk.create('/small/b', Buffer.alloc(0));
      const file = join(home, 'small.jsonl');
      await runCliExpectingSuccess({ home }, 'export', connect, '/small', '-o', file);
      await expect(runCliCommand({ home }, 'export', connect, '/small', '-o', file)).resolves.toMatchObject({
        code: 2,
        err: expect.stringContaining('already exists'),
      });
      await zk.set('/small/a', 'two');
      await zk.create('/small/extra', 'x');
      await zk.delete('/small/b');

      const diff = await runCliCommand({ home }, 'diff', file, connect, '/small');
      expect(diff).toMatchObject({
        code: 1,
        out: expect.stringContaining('differs    /a  data\nonly in A  /b\nonly in B  /extra\n'),
      });
      await expect(runCliCommand({ home }, 'import', file, connect, '/small')).resolves.toMatchObject({
        code: 3,
        err: expect.stringContaining('/small/a already exists with different data'),
      });
      expect((await zk.get('/small/a')).data.toString()).toBe('two');
      await runCliExpectingSuccess({ home }, 'import', file, connect, '/small', '--policy', 'skip');
      expect((await zk.get('/small/a')).data.toString()).toBe('two');
      expect((await zk.get('/small/b')).data).toHaveLength(0);
      await expect(
        runCliCommand({ home }, 'import', file, connect, '/small', '--policy', 'unchanged'),
      ).resolves.toMatchObject({
        code: 1,
        out: expect.stringContaining('skipped  /small/a  the znode'),
      });
      await runCliExpectingSuccess(
        { home },
        'import',
        file,
        connect,
        '/small',
        '--policy',
        'overwrite',
        '--remove-extra',
      );
      expect((await zk.get('/small/a')).data.toString()).toBe('one');
      expect(await zk.children('/small')).toStrictEqual(['a', 'b']);
      await runCliExpectingSuccess({ home }, 'diff', connect, '/small', file);
    });

    test('ephemerals are skipped by default, and the report says so', async () => {
      await using zk = await startKazoo(connect, { auth: [['digest', 'super:secret']] });
      await zk.create('/eph', 'x');
      await zk.create('/eph/mine', 'y', { ephemeral: true });
      const file = join(home, 'eph.jsonl');
      const exported = parseFinalJsonReport(
        await runCliExpectingSuccess({ home }, 'export', connect, '/eph', '-o', file, '--json'),
      );
      expect(exported.progress.leftOut).toMatchObject({ ephemeral: 1 });
      const { code, out } = await runCliCommand({ home }, 'delete', connect, '/eph', '--recursive', '--yes');
      expect(code, out).toBe(1);
      expect(await zk.exists('/eph/mine')).not.toBeNull();
    });

    test('import reads the export formats of zk_shell and zkui', async () => {
      await using zk = await startKazoo(connect, { auth: [['digest', 'super:secret']] });
      await zk.create('/foreign', 'kept');
      const zkui = join(home, 'zkui.txt');
      writeFileSync(
        zkui,
        '#App Config Dashboard (ACD) dump created on :Mon\n/foreign/app=url=jdbc:a=b\n/foreign/app=two=1\\n2\n',
      );
      await runCliExpectingSuccess({ home }, 'import', zkui, connect, '/');
      expect((await zk.get('/foreign')).data.toString()).toBe('kept');
      expect((await zk.get('/foreign/app/url')).data.toString()).toBe('jdbc:a=b');
      expect((await zk.get('/foreign/app/two')).data.toString()).toBe('1\n2');
      const zkShell = join(home, 'backup.json');
      writeFileSync(
        zkShell,
        JSON.stringify(
          {
            '/foreign/b': { content: 'AAE=', acls: [{ perms: 1, id: { scheme: 'world', id: 'anyone' } }] },
            '/foreign/b/c d': { content: null, acls: [] },
          },
          null,
          4,
        ),
      );
      await runCliExpectingSuccess({ home }, 'import', zkShell, connect, '/foreign/shell', '--subpath', '/foreign');
      expect((await zk.get('/foreign/shell/b')).data).toStrictEqual(Buffer.of(0, 1));
      expect((await zk.getAcl('/foreign/shell/b')).acl).toStrictEqual([{ perms: 1, scheme: 'world', id: 'anyone' }]);
      expect(await zk.exists('/foreign/shell/b/c d')).not.toBeNull();
    });

    test('a damaged file is rejected before anything is written', async () => {
      const file = join(home, 'ugly.jsonl');
      await runCliExpectingSuccess({ home }, 'export', connect, '/ugly/kinds', '-o', file);
      const text = readFileSync(file, 'utf8');
      for (const [damaged, reason] of [
        [text.slice(0, -100), /line \d+: the file is truncated/],
        [text.replace('"version":1', '"version":9'), /line 1: the file has format version 9/],
        [text.replace('container 0', 'container 9'), /line \d+:/],
      ] as const) {
        writeFileSync(file, damaged);
        await expect(runCliCommand({ home }, 'import', file, connect, '/damaged')).resolves.toMatchObject({
          code: 2,
          out: '',
          err: expect.stringMatching(reason),
        });
      }
      await expect(dumpSubtreeWithKazoo(connect, '/damaged')).rejects.toThrow(/NoNode/);
    });
  });
});
