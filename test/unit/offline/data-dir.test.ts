/**
 * Generates random logs in the 3.4 format, and checks that searches, node histories and point-in-time trees match a
 * full scan.
 */

import { readFile } from 'node:fs/promises';
import { expect, it } from 'vitest';
import { concatBytes, NO_BYTES } from '../../../src/core/base/bytes.ts';
import { encodeUtf8 } from '../../../src/core/base/text.ts';
import { logName, snapshotName } from '../../../src/server/log/file-names.ts';
import { logEntry, logHeader } from '../../../src/server/log/log-format.ts';
import { snapshotChunks } from '../../../src/server/log/snapshot-writer.ts';
import type { DataTree } from '../../../src/server/tree/data-tree.ts';
import { ZkDatabase } from '../../../src/server/tree/zk-database.ts';
import { encodeTransaction } from '../../../src/server/txn/transaction-codec.ts';
import type { Transaction, TxnBody } from '../../../src/server/txn/transaction.ts';
import { ANYONE, OPEN_ACL } from '../../../src/core/model/acl.ts';
import { parentPath } from '../../../src/core/model/zpath.ts';
import { findChanges, type FoundTxn } from '../../../src/features/data-dir/core/changes.ts';
import { DataDir, ZXID_MAX } from '../../../src/features/data-dir/core/data-dir.ts';
import { inspectFiles } from '../../../src/features/data-dir/core/inspect.ts';
import { changesOfNode, nodeAt } from '../../../src/features/data-dir/core/life.ts';
import { KeyRole, mayHave, pathKey } from '../../../src/features/data-dir/core/log/bloom.ts';
import { decodeIndex } from '../../../src/features/data-dir/core/log/index-format.ts';
import { newestTree, treeAt, zxidAtTime } from '../../../src/features/data-dir/core/moments.ts';
import { filesOfTree } from '../../../src/features/data-dir/core/new-data-dir.ts';
import { PastTree } from '../../../src/features/data-dir/core/past-tree.ts';
import type { DataFile } from '../../../src/features/data-dir/core/ports.ts';
import { spansOf, summariseLogs, timeBars } from '../../../src/features/data-dir/core/summary.ts';
import { nodeGzip } from '../../../src/platform/runtime/node-gzip.ts';
import { timeMarks } from '../../../src/features/data-dir/view/time-marks.ts';

const watch = { signal: new AbortController().signal };
let state = 7;
const below = (bound: number): number => (state = (state * 48_271) % 0x7fff_ffff) % bound;
const somePath = (): string => Array.from({ length: 1 + below(3) }, () => `/n${below(5)}`).join('');

function fileOf(name: string, parts: Iterable<Uint8Array>): DataFile {
  const content = concatBytes([...parts]);
  let index: Uint8Array | null = null;
  return {
    name,
    bytes: content.length,
    content: { kind: name.startsWith('log') ? 'log' : 'snapshot', compression: null },
    hasChanged: () => Promise.resolve(false),
    keptIndex: () => Promise.resolve(index),
    keepIndex: (kept) => Promise.resolve(void (index = kept)),
    async *chunks(from, to) {
      yield await Promise.resolve(content.subarray(from, to));
    },
  };
}

function someBody(tree: DataTree): TxnBody {
  const path = somePath();
  const data = encodeUtf8(String(state));
  const stat = tree.stat(path);
  if (below(60) === 0) return { type: -11, paths: null };
  if (tree.stat(parentPath(path) ?? '/')?.ephemeralOwner !== 0n) return { type: -1, err: -101 };
  if (stat === undefined) return { type: 1, path, data, acl: OPEN_ACL, ephemeral: below(4) === 0, parentCVersion: -1 };
  if (stat.numChildren === 0 && below(3) === 0) return { type: 2, path };
  return below(4) === 0
    ? { type: 7, path, acl: [{ perms: 1 + below(31), id: ANYONE }], version: stat.aversion + 1 }
    : { type: 5, path, data, version: stat.version + 1 };
}

const txns: Transaction[] = [];
const files: DataFile[] = [];
const database = new ZkDatabase({ extendedTypes: false, digestEnabled: false });
for (let zxid = 1n; zxid <= 0xc00n; zxid++) {
  const body = someBody(database.tree);
  const txn = {
    header: { sessionId: BigInt(1 + below(5)), cxid: 0, zxid, timeMs: zxid * 100n, type: body.type },
    body,
    digest: null,
  };
  database.replay(txn);
  if (txns.push(txn) % 0x100 === 0)
    files.push(
      fileOf(logName(zxid - 0xffn), [
        logHeader(),
        ...txns.slice(-0x100).map((each) => logEntry(encodeTransaction(each))),
      ]),
    );
  if (zxid === 0x400n) files.push(fileOf(snapshotName(zxid), snapshotChunks(database.snapshot())));
}
const open = (chosen: readonly DataFile[]): Promise<DataDir> =>
  DataDir.open(
    {
      path: '/data',
      scope: 'folder',
      files: chosen,
      elsewhere: [],
      misplaced: [],
      texts: [],
      gzip: nodeGzip,
      close: () => Promise.resolve(),
    },
    watch.signal,
  );
const without = (pattern = /^$/): Promise<DataDir> => open(files.filter(({ name }) => !pattern.test(name)));

async function zxidsOf(found: AsyncIterable<FoundTxn>): Promise<bigint[]> {
  const zxids: bigint[] = [];
  for await (const { header } of found) zxids.push(header.zxid);
  return zxids;
}

it('an indexed search finds every match, whether the index is new, cached or corrupt', async () => {
  for (let round = 0; round < 30; round++) {
    if (round === 20) for (const file of files) (await file.keptIndex())?.fill(0, 100, 300);
    const query = { path: somePath(), exact: below(2) === 0, session: BigInt(1 + below(5)), sinceMs: below(200_000) };
    const wanted = txns.filter(
      ({ header, body }) =>
        header.sessionId === query.session &&
        header.timeMs >= query.sinceMs &&
        'path' in body &&
        (query.exact ? body.path === query.path : body.path.startsWith(query.path)),
    );
    expect(await zxidsOf(findChanges(await without(), query, watch))).toEqual(wanted.map(({ header }) => header.zxid));
  }
});

it('a node history includes closeSession transactions that do not list the znode', async () => {
  for (const path of ['/n1/n2', '/n0/n0/n3', '/n4/n1/n1', '/n2/n3/n4']) {
    const { tree } = new PastTree();
    const wanted = txns.filter(
      (txn) =>
        tree.apply(txn).changes.some((change) => change.path === path) ||
        ('path' in txn.body && txn.body.path === path),
    );
    expect(await zxidsOf(changesOfNode(await without(), path, ZXID_MAX, watch))).toEqual(
      wanted.map(({ header }) => header.zxid).reverse(),
    );
  }
});

it('a znode at a zxid matches the replayed tree, even if older logs were purged', async () => {
  const whole = await without(/snapshot/);
  const purged = await without(/log\.[12]?0?1$/);
  for (let round = 0; round < 25; round++) {
    const path = somePath();
    const zxid = BigInt(0x400 + below(0x100));
    const node = await nodeAt(purged, path, zxid, watch);
    const wanted = (await treeAt(whole, zxid, watch)).tree.node(path);
    expect([node?.data, node?.acl]).toEqual([wanted?.data, wanted?.acl]);
  }
});

it('replay stops at a log gap, and a tree after the gap is partial', async () => {
  const dir = await without(/log\.801/);
  expect(await inspectFiles(dir, watch)).toMatchObject({ starts: false, whole: { zxid: 0x800n, lost: 0x300 } });
  await expect(treeAt(dir, 0x880n, watch)).rejects.toThrow('the last before it is 0x800');
  const behind = await treeAt(dir, 0xa00n, watch);
  expect(() => filesOfTree(behind)).toThrow('no snapshot leads to 0xa00');
  expect(await inspectFiles(await without(/log\.101/), watch)).toMatchObject({
    starts: true,
    problems: [{ code: 'gap', fatal: false }],
  });
  expect((await newestTree(await without(/log/), watch)).precision).toBe('about');
});

it('the histogram counts each transaction once, and a time maps to its zxid', async () => {
  expect((await timeBars(await without(), 100, 200_099, watch)).map(({ count }) => count)).toEqual(Array(200).fill(10));
  expect(await zxidAtTime(await without(), 123_456, watch)).toBe(1_234n);
});

it('the histogram marks an election and a burst of closed sessions', async () => {
  const closing = (zxid: bigint, timeMs: bigint): Uint8Array =>
    logEntry(
      encodeTransaction({
        header: { sessionId: zxid, cxid: 0, zxid, timeMs, type: -11 },
        body: { type: -11, paths: null },
        digest: null,
      }),
    );
  const entries = [
    closing(0x1_0000_0001n, 0n),
    closing(0x2_0000_0001n, 250n),
    ...Array.from({ length: 8 }, (_, at) => closing(0x2_0000_0002n + BigInt(at), 752n)),
  ];
  const dir = await open([fileOf('log.100000001', [logHeader(), ...entries])]);
  expect(
    timeMarks(await summariseLogs(dir, watch), await timeBars(dir, 0, 1_000, watch), { sinceMs: 0, untilMs: 1_000 }),
  ).toEqual([
    { kind: 'election', count: 1, place: 0.25 },
    { kind: 'closed', count: 8, place: 0.7525 },
  ]);
});

it('a log index in the first stored format is decoded, and its Bloom filter finds its keys', async () => {
  const sealBytes = 32;
  const index = decodeIndex(
    (await readFile(new URL('../../vectors/stored/28382e5/log.index', import.meta.url))).subarray(sealBytes),
  );
  expect(index?.deletions).toMatchObject([{ path: '/shop/catalogue' }]);
  expect(
    ['/shop/catalogue', '/other'].map((path) =>
      mayHave(index?.blocks[0]?.bloom ?? NO_BYTES, pathKey(path, KeyRole.below)),
    ),
  ).toEqual([true, false]);
});

it('the deletions omit the release of a lock that was acquired in an earlier log', async () => {
  const entries = [`/locks/${'a'.repeat(32)}__lock__0000000004`, '/config'].map((path, at) =>
    logEntry(
      encodeTransaction({
        header: { sessionId: BigInt(at + 1), cxid: 0, zxid: BigInt(at + 5), timeMs: 1n, type: 2 },
        body: { type: 2, path },
        digest: null,
      }),
    ),
  );
  const dir = await open([fileOf('log.5', [logHeader(), ...entries])]);
  expect((await summariseLogs(dir, watch)).deletions).toMatchObject([{ path: '/config' }]);
});

it('indexing continues for one reader when another cancels', async () => {
  const dir = (await without()).withoutIndexes();
  const leaving = new AbortController();
  const both = Promise.allSettled([spansOf(dir, leaving), spansOf(dir, watch)]);
  leaving.abort();
  expect(await both).toMatchObject([{ reason: { code: 'Cancelled' } }, { value: [{ count: 0xc00 }] }]);
});
