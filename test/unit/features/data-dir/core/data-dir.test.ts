/**
 * Generates random logs in the 3.4 format, and checks that searches, node histories and point-in-time trees match a
 * full scan.
 */

import { readFile } from 'node:fs/promises';
import { expect, it, onTestFinished, vi } from 'vitest';
import { reportAccess } from '#app/acl/service/report-access.ts';
import { createEmptyScanCounts } from '#app/sources/contract/scan.ts';
import { JobController } from '#core/transfer/control.ts';
import { createScanSourceForReplayedTree } from '#features/data-dir/service/tree-scan-source.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { nodeJsTransferPlatformUtils } from '#platform/transfer/tools.ts';
import { concatBytes, EMPTY_BYTES, toDataView } from '#core/base/bytes.ts';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { formatLogFileName, formatSnapshotFileName } from '#server/log/file-names.ts';
import { encodeLogEntry, encodeLogHeader, parseInMemoryLog } from '#server/log/log-format.ts';
import { serializeSnapshotFile } from '#server/log/snapshot-writer.ts';
import type { DataTree } from '#server/tree/data-tree.ts';
import { ZkDatabase } from '#server/tree/zk-database.ts';
import { decodeTransaction, encodeTransaction } from '#server/txn/transaction-codec.ts';
import type { Transaction, TxnBody } from '#server/txn/transaction.ts';
import { WORLD_ANYONE_ID, OPEN_ACL } from '#core/model/acl.ts';
import { getParentPath, joinPath } from '#core/model/znode-path.ts';
import { searchTxnLogs, type MatchedTransaction } from '#features/data-dir/core/log-search.ts';
import { DataDir, MAX_ZXID } from '#features/data-dir/core/data-dir.ts';
import { inspectDataDir } from '#features/data-dir/core/inspect.ts';
import { searchNodeChanges, readNodeAtZxid } from '#features/data-dir/core/node-history.ts';
import {
  BloomFilterKeyKind,
  bloomMayContain,
  toPathBloomKey,
  toSessionBloomKey,
} from '#features/data-dir/core/log/bloom.ts';
import { decodeLogIndex } from '#features/data-dir/core/log/index-format.ts';
import { rebuildLatestTree, rebuildTreeAtZxid, findZxidAtTime } from '#features/data-dir/core/point-in-time.ts';
import { createDataDirFiles } from '#features/data-dir/core/new-data-dir.ts';
import { ReplayedTree } from '#features/data-dir/core/replayed-tree.ts';
import type { DataDirFile } from '#features/data-dir/core/ports.ts';
import { listContiguousTxnRanges, summarizeTxnLogs, buildActivityHistogram } from '#features/data-dir/core/summary.ts';
import { nodeGzip } from '#platform/runtime/node-gzip.ts';
import { computeHistogramMarkers } from '#features/data-dir/view/histogram-labels.ts';
import { LogIndexBuilder } from '#features/data-dir/core/log/index-builder.ts';
import { IndexedTxnLog } from '#features/data-dir/core/log/indexed-log.ts';
import { TxnOutline } from '#features/data-dir/core/log/txn-outline.ts';
import { OpenedDataDir } from '#features/data-dir/service/open-data-dir.ts';
import type { PastSessionResolver } from '#features/data-dir/service/past-sessions.ts';
import { encodeTxnLog } from '#test/support/data-dir-files.ts';
import { RandomHistory } from '#test/support/random-history.ts';

const cancelOptions = { signal: new AbortController().signal };
let state = 7;
const below = (bound: number): number => (state = (state * 48_271) % 0x7fff_ffff) % bound;
const randomPath = (): string => Array.from({ length: 1 + below(3) }, () => `/n${below(5)}`).join('');

function createMemoryFile(name: string, parts: Iterable<Uint8Array>): DataDirFile {
  const content = concatBytes([...parts]);
  let index: Uint8Array | null = null;
  return {
    name,
    bytes: content.length,
    content: { kind: name.startsWith('log') ? 'log' : 'snapshot', compression: null },
    hasChanged: () => Promise.resolve(false),
    loadCachedIndex: () => Promise.resolve(index),
    saveCachedIndex: (savedIndex) => Promise.resolve(void (index = savedIndex)),
    async *chunks(from, to) {
      yield await Promise.resolve(content.subarray(from, to));
    },
  };
}

function randomTxnBody(tree: DataTree): TxnBody {
  const path = randomPath();
  const data = encodeUtf8(String(state));
  const stat = tree.stat(path);
  if (below(60) === 0) return { type: -11, paths: null };
  if (tree.stat(getParentPath(path) ?? '/')?.ephemeralOwner !== 0n) return { type: -1, err: -101 };
  if (stat === undefined) return { type: 1, path, data, acl: OPEN_ACL, ephemeral: below(4) === 0, parentCVersion: -1 };
  if (stat.numChildren === 0 && below(3) === 0) return { type: 2, path };
  return below(4) === 0
    ? { type: 7, path, acl: [{ perms: 1 + below(31), id: WORLD_ANYONE_ID }], version: stat.aversion + 1 }
    : { type: 5, path, data, version: stat.version + 1 };
}

const txns: Transaction[] = [];
const files: DataDirFile[] = [];
const database = new ZkDatabase({ extendedTypes: false, digestEnabled: false });
for (let zxid = 1n; zxid <= 0xc00n; zxid++) {
  const body = randomTxnBody(database.tree);
  const txn = {
    header: { sessionId: BigInt(1 + below(5)), cxid: 0, zxid, timeMs: zxid * 100n, type: body.type },
    body,
    digest: null,
  };
  database.replay(txn);
  if (txns.push(txn) % 0x100 === 0)
    files.push(
      createMemoryFile(formatLogFileName(zxid - 0xffn), [
        encodeLogHeader(),
        ...txns.slice(-0x100).map((each) => encodeLogEntry(encodeTransaction(each))),
      ]),
    );
  if (zxid === 0x400n)
    files.push(createMemoryFile(formatSnapshotFileName(zxid), serializeSnapshotFile(database.snapshot())));
}
const open = (selected: readonly DataDirFile[]): Promise<DataDir> =>
  DataDir.open(
    {
      path: '/data',
      scope: 'folder',
      files: selected,
      elsewhere: [],
      misplaced: [],
      texts: [],
      gzip: nodeGzip,
      close: () => Promise.resolve(),
    },
    cancelOptions.signal,
  );
const openWithout = (pattern = /^$/): Promise<DataDir> => open(files.filter(({ name }) => !pattern.test(name)));

async function collectZxids(found: AsyncIterable<MatchedTransaction>): Promise<bigint[]> {
  const zxids: bigint[] = [];
  for await (const { header } of found) zxids.push(header.zxid);
  return zxids;
}

it.each([
  ['damaged', 2n],
  ['intact', null],
])('a replay past the %s end of an epoch has the last good zxid %s', async (state, lastGoodZxid) => {
  const encodeCreate = (zxid: bigint): Uint8Array => {
    const body = {
      type: 1,
      path: `/n${zxid}`,
      data: null,
      acl: OPEN_ACL,
      ephemeral: false,
      parentCVersion: -1,
    } as const;
    const header = { sessionId: 1n, cxid: 0, zxid, timeMs: 0n, type: body.type };
    return encodeLogEntry(encodeTransaction({ header, body, digest: null }));
  };
  const entries = [1n, 2n, 3n, 4n].map(encodeCreate);
  if (state === 'damaged') entries[2]?.fill(0xff, 20, 24);
  const nextEpoch = 0x1_0000_0001n;
  const dir = await open([
    createMemoryFile(formatLogFileName(1n), [encodeLogHeader(), ...entries]),
    createMemoryFile(formatLogFileName(nextEpoch), [encodeLogHeader(), encodeCreate(nextEpoch)]),
  ]);

  const tree = await rebuildLatestTree(dir, cancelOptions);

  expect([tree.zxid, tree.lastGoodZxid]).toEqual([nextEpoch, lastGoodZxid]);

  const source = createScanSourceForReplayedTree(tree, nodeJsTransferPlatformUtils);
  const control = new JobController(nodeJsClock, null, () => undefined);
  const report = await reportAccess({ source, control, counts: createEmptyScanCounts(), onStep: () => undefined }, '/');
  expect(report.incomplete).toEqual(state === 'damaged' ? [{ kind: 'missing', part: 'transactions' }] : []);
});

it('an indexed search finds every match, whether the index is new, cached or corrupt', async () => {
  for (let round = 0; round < 30; round++) {
    if (round === 20) for (const file of files) (await file.loadCachedIndex())?.fill(0, 100, 300);
    const query = { path: randomPath(), exact: below(2) === 0, session: BigInt(1 + below(5)), sinceMs: below(200_000) };
    const expected = txns.filter(
      ({ header, body }) =>
        header.sessionId === query.session &&
        header.timeMs >= query.sinceMs &&
        'path' in body &&
        (query.exact ? body.path === query.path : body.path.startsWith(query.path)),
    );
    expect(await collectZxids(searchTxnLogs(await openWithout(), query, cancelOptions))).toEqual(
      expected.map(({ header }) => header.zxid),
    );
  }
});

it('a node history includes closeSession transactions that do not list the znode', async () => {
  for (const path of ['/n1/n2', '/n0/n0/n3', '/n4/n1/n1', '/n2/n3/n4']) {
    const { tree } = new ReplayedTree();
    const expected = txns.filter(
      (txn) =>
        tree.apply(txn).changes.some((change) => change.path === path) ||
        ('path' in txn.body && txn.body.path === path),
    );
    expect(await collectZxids(searchNodeChanges(await openWithout(), path, MAX_ZXID, cancelOptions))).toEqual(
      expected.map(({ header }) => header.zxid).reverse(),
    );
  }
});

it('a znode at a zxid matches the replayed tree, even if older logs were purged', async () => {
  const complete = await openWithout(/snapshot/);
  const purged = await openWithout(/log\.[12]?0?1$/);
  for (let round = 0; round < 25; round++) {
    const path = randomPath();
    const zxid = BigInt(0x400 + below(0x100));
    const node = await readNodeAtZxid(purged, path, zxid, cancelOptions);
    const expected = (await rebuildTreeAtZxid(complete, zxid, cancelOptions)).tree.node(path);
    expect([node?.data, node?.acl]).toEqual([expected?.data, expected?.acl]);
  }
});

it('replay stops at a log gap, and a tree after the gap is partial', async () => {
  const dir = await openWithout(/log\.801/);
  expect(await inspectDataDir(dir, cancelOptions)).toMatchObject({
    starts: false,
    whole: { zxid: 0x800n, lost: 0x300 },
  });
  await expect(rebuildTreeAtZxid(dir, 0x880n, cancelOptions)).rejects.toThrow('The closest earlier zxid is 0x800');
  const afterGap = await rebuildTreeAtZxid(dir, 0xa00n, cancelOptions);
  expect(() => createDataDirFiles(afterGap)).toThrow('no snapshot is available for zxid 0xa00');
  expect(await inspectDataDir(await openWithout(/log\.101/), cancelOptions)).toMatchObject({
    starts: true,
    problems: [{ code: 'gap', fatal: false }],
  });
  expect((await rebuildLatestTree(await openWithout(/log/), cancelOptions)).precision).toBe('about');
});

it('the histogram counts each transaction once, and a time maps to its zxid', async () => {
  expect(
    (await buildActivityHistogram(await openWithout(), 100, 200_099, cancelOptions)).map(({ count }) => count),
  ).toEqual(Array(200).fill(10));
  expect(await findZxidAtTime(await openWithout(), 123_456, cancelOptions)).toBe(1_234n);
});

it('the histogram marks an election and a burst of closed sessions', async () => {
  const encodeCloseSession = (zxid: bigint, timeMs: bigint): Uint8Array =>
    encodeLogEntry(
      encodeTransaction({
        header: { sessionId: zxid, cxid: 0, zxid, timeMs, type: -11 },
        body: { type: -11, paths: null },
        digest: null,
      }),
    );
  const entries = [
    encodeCloseSession(0x1_0000_0001n, 0n),
    encodeCloseSession(0x2_0000_0001n, 250n),
    ...Array.from({ length: 8 }, (_, at) => encodeCloseSession(0x2_0000_0002n + BigInt(at), 752n)),
  ];
  const dir = await open([createMemoryFile('log.100000001', [encodeLogHeader(), ...entries])]);
  expect(
    computeHistogramMarkers(
      await summarizeTxnLogs(dir, cancelOptions),
      await buildActivityHistogram(dir, 0, 1_000, cancelOptions),
      { sinceMs: 0, untilMs: 1_000 },
    ),
  ).toEqual([
    { kind: 'election', count: 1, position: 0.25 },
    { kind: 'closed', count: 8, position: 0.7525 },
  ]);
});

it('a log index in the first stored format is decoded, and its Bloom filter finds its keys', async () => {
  const sealBytes = 32;
  const index = decodeLogIndex(
    (await readFile(new URL('../../../../vectors/stored/28382e5/log.index', import.meta.url))).subarray(sealBytes),
  );
  expect(index?.deletions).toMatchObject([{ path: '/shop/catalogue' }]);
  expect(
    ['/shop/catalogue', '/other'].map((path) =>
      bloomMayContain(index?.blocks[0]?.bloom ?? EMPTY_BYTES, toPathBloomKey(path, BloomFilterKeyKind.below)),
    ),
  ).toEqual([true, false]);
});

it('the deletions omit the release of a lock that was acquired in an earlier log', async () => {
  const entries = [`/locks/${'a'.repeat(32)}__lock__0000000004`, '/config'].map((path, at) =>
    encodeLogEntry(
      encodeTransaction({
        header: { sessionId: BigInt(at + 1), cxid: 0, zxid: BigInt(at + 5), timeMs: 1n, type: 2 },
        body: { type: 2, path },
        digest: null,
      }),
    ),
  );
  const dir = await open([createMemoryFile('log.5', [encodeLogHeader(), ...entries])]);
  expect((await summarizeTxnLogs(dir, cancelOptions)).deletions).toMatchObject([{ path: '/config' }]);
});

it('indexing continues for one reader when another cancels', async () => {
  const dir = (await openWithout()).withoutIndexes();
  const abortedReader = new AbortController();
  const both = Promise.allSettled([
    listContiguousTxnRanges(dir, abortedReader),
    listContiguousTxnRanges(dir, cancelOptions),
  ]);
  abortedReader.abort();
  expect(await both).toMatchObject([{ reason: { code: 'Cancelled' } }, { value: [{ count: 0xc00 }] }]);
});

it('indexing decodes few transactions, and builds the same index as from decoded ones', async () => {
  const history = new RandomHistory(1, true);
  history.run(1_100);
  history.startEpoch();
  history.run(100);
  const content = encodeTxnLog(history.txns, 0);
  const expected = new LogIndexBuilder();
  for (const entry of parseInMemoryLog('log.1', content)) expected.add(entry);
  const add = vi.spyOn(LogIndexBuilder.prototype, 'add');
  onTestFinished(() => add.mockRestore());
  const buffer = new Uint8Array(211);
  const file: DataDirFile = {
    ...createMemoryFile('log.1', [content]),
    async *chunks(from = 0) {
      for (let at = from; at < content.length; at += buffer.length)
        yield await Promise.resolve(buffer.subarray(0, content.copy(buffer, 0, at)));
    },
  };
  const index = await new IndexedTxnLog(file, 1n, true).index(cancelOptions.signal);
  expect(index).toEqual(expected.finish(null));
  expect(index.blocks.map(({ count }) => count)).toEqual([1_024, 79, 100]);
  expect(add.mock.calls.length).toBeLessThan(250);
  const keys = history.txns.map(({ header }) => toSessionBloomKey(header.sessionId, BloomFilterKeyKind.acted));
  expect(keys.filter((key) => !bloomMayContain(index.blocks[0]?.bloom ?? EMPTY_BYTES, key))).toEqual([]);
});

it('an outline never accepts a damaged transaction that the decoder rejects', () => {
  const history = new RandomHistory(2, true);
  history.run(200);
  const outline = new TxnOutline();
  let accepted = 0;
  for (const txn of history.txns) {
    for (let round = 0; round < 30; round++) {
      const intact = encodeTransaction(txn);
      const bytes = intact.slice(0, intact.length - (round % 3 === 0 ? history.below(24) : 0));
      bytes[28 + history.below(bytes.length - 28)] = [0, 1, 2, 13, 14, 0x7f, 0xff][history.below(7)] ?? 0;
      if (!outline.read(toDataView(bytes), 0, bytes.length)) continue;
      decodeTransaction(bytes);
      accepted++;
    }
  }
  expect(accepted).toBeGreaterThan(1_000);
});

function describeTree({ tree, database: { sessions }, zxid, atMs, precision }: ReplayedTree): string {
  const paths = ['/'];
  for (const path of paths) paths.push(...(tree.children(path) ?? []).map((name) => joinPath(path, name)).sort());
  const nodes = paths.map((path) => [
    path,
    tree.stat(path),
    { ...tree.node(path), data: tree.node(path)?.data?.join() },
  ]);
  const ephemerals = tree.sessionsWithEphemerals().flatMap((owner) => tree.ephemeralsOf(owner));
  const lists = [ephemerals, tree.containers(), tree.ttlNodes(), sessions.entries()];
  return JSON.stringify(
    [zxid, atMs, precision, tree.digest, lists.map((list) => Array.from<unknown>(list).map(String).sort()), nodes],
    (_key, value: unknown) => (typeof value === 'bigint' ? String(value) : value),
  );
}

async function openHistory({ txns: all, snapshots }: RandomHistory): Promise<OpenedDataDir> {
  const dir = await open([
    createMemoryFile('log.100000001', [encodeTxnLog(all.slice(0, -5), 0)]),
    createMemoryFile(formatLogFileName(all.at(-5)?.header.zxid ?? 0n), [encodeTxnLog(all.slice(-5), 0)]),
    ...[...snapshots].map(([name, content]) => createMemoryFile(name, [content])),
  ]);
  return new OpenedDataDir(dir, await rebuildLatestTree(dir, cancelOptions), {} as PastSessionResolver, 0);
}

it.each([1, 2, 3])('a tree that steps in both directions equals a rebuilt tree (seed %i)', async (seed) => {
  const history = new RandomHistory(seed, seed % 3 === 2, seed % 3 !== 0);
  history.run(30);
  history.writeSnapshot(1);
  history.run(10);
  history.startEpoch();
  history.run(15);
  const opened = await openHistory(history);
  const trees = new Set([opened.shown]);
  for (let at = history.txns.length - 1; at >= 12;) {
    at = Math.min(at + history.below(10) - 7, history.txns.length - 1);
    const zxid = history.txns[at]?.header.zxid ?? 0n;
    await opened.seek({ to: 'zxid', zxid }, cancelOptions);
    expect(describeTree(opened.shown)).toBe(describeTree(await rebuildTreeAtZxid(opened.dir, zxid, cancelOptions)));
    trees.add(opened.shown);
  }
  // The tree is rebuilt from the older snapshot when a step enters the fuzzy one.
  expect(trees.size).toBeLessThanOrEqual(3);
});

it('stepping reuses the loaded tree, unless a job is reading it', async () => {
  const history = new RandomHistory(5, true);
  history.run(10);
  history.startEpoch();
  history.run(2);
  const opened = await openHistory(history);
  const loaded = opened.shown;
  const newest = describeTree(loaded);
  const finishedJob = new AbortController();
  await opened.borrowTree(loaded.zxid, finishedJob);
  finishedJob.abort();
  for (const back of [true, true, true, false, false, true]) await opened.seek({ to: 'step', back }, cancelOptions);
  expect(loaded.zxid).toBe(history.txns.at(-3)?.header.zxid);
  await expect(opened.seek({ to: 'zxid', zxid: loaded.zxid + 1n }, cancelOptions)).rejects.toThrow('closest earlier');
  await opened.seek({ to: 'newest' }, cancelOptions);
  expect(opened.shown).toBe(loaded);
  await opened.borrowTree(loaded.zxid, cancelOptions);
  await opened.seek({ to: 'step', back: true }, cancelOptions);
  expect([describeTree(loaded), opened.shown.zxid]).toEqual([newest, history.txns.at(-2)?.header.zxid]);
});
