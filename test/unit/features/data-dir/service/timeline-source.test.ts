import { afterAll, expect, test } from 'vitest';
import type { TimelineQuery } from '#app/history/service/history-source.ts';
import { createCancelSource } from '#core/tasks/cancel.ts';
import { createDataDirFileSystemWithIndexCache } from '#features/data-dir/node/app-data-dir-file-system.ts';
import { LogTimelineSource } from '#features/data-dir/service/timeline-source.ts';
import { DataDirFixture, FIXTURE_SNAPSHOT_NAMES, FIXTURE_TXN_LOG_NAMES } from '../../../../support/data-dir-files.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../../../../support/process-guard.ts';

const scratch = createTemporaryDirectory();
afterAll(() => removeTemporaryDirectory(scratch));
const whole = new DataDirFixture(`${scratch}/whole`);
const late = new DataDirFixture(`${scratch}/late`);
for (const name of [FIXTURE_SNAPSHOT_NAMES[0], FIXTURE_TXN_LOG_NAMES[0]]) late.rename(name, `../../${name}`);
const changed = new DataDirFixture(`${scratch}/changed`);
changed.append({ type: 5, path: '/app/20', data: null, version: 1 });
const getCreation = (index: number) => {
  const { zxid, timeMs } = whole.txns[index]!.header;
  return { czxid: zxid, ctime: timeMs, mzxid: zxid, mtime: timeMs, version: 0, aversion: 0 };
};

const NONE: object[] = [];

/** Searches for /app/20, which the transaction with that index created. The fingerprint has /app. */
async function search({
  files = whole,
  lastZxid = whole.lastZxid,
  ctimeOffset = 0n,
  states = NONE,
  others = NONE,
  isOwn = false,
}) {
  const { czxid, ctime } = getCreation(0);
  const znodes = [{ path: '/app', czxid: String(czxid), ctime: String(ctime + ctimeOffset) }];
  const connection = {
    profile: { id: 'profile' },
    client: { chroot: '', lastZxid, sessionId: 1n },
    binding: { isReplaced: false },
    target: { fingerprint: { znodes } },
    subscriptions: { observed: { list: () => states, listLatestStates: () => others } },
  };
  const source = new LogTimelineSource({
    dataDisk: createDataDirFileSystemWithIndexCache(scratch),
    listOpenDirs: () => [],
    findArchive: async () => (isOwn ? null : files.dataDir),
    listAdded: async () => [],
    isArchiveOfStates: async () => false,
    findOwnLogs: async () => (isOwn ? files.dataDir : null),
    sessions: { findAnywhere: async () => ({ address: '10.0.0.7', server: 'a', who: 'billing', atMs: 0 }) },
  });
  const query = { connection, path: '/app/20', signal: createCancelSource().signal, onProgress: () => undefined };
  const { records, notes } = await source.read(query as unknown as TimelineQuery);
  return [...notes.map(({ kind }) => kind), ...records.flatMap((each) => (each.kind === 'txn' ? each.client : []))];
}

const FOUND = ['billing (10.0.0.7)'];
const unchangedZnode = { kind: 'state', stat: getCreation(3), seenAtZxid: whole.lastZxid };
/** The live ensemble is ahead of the logs, so they do not cover its last change of the znode. */
const readLater = (version: number) => ({
  files: changed,
  lastZxid: changed.lastZxid + 9n,
  states: [{ kind: 'state', stat: { ...getCreation(20), mzxid: changed.lastZxid + 9n, version } }],
});
/** A server sets this znode's mzxid and mtime when it starts, without a transaction. */
const config = { stat: { czxid: 0n, ctime: 0n, mzxid: 1n << 32n, mtime: 5n, version: -1, aversion: -1 } };

test.for<[string, Parameters<typeof search>[0], string[]]>([
  ['finds the change and its client if a known transaction is logged', {}, FOUND],
  ['rejects logs in which that zxid has another time', { ctimeOffset: 1n }, ['otherEnsemble']],
  ['accepts later logs whose snapshot has a live znode', { files: late }, FOUND],
  ['does not use later logs without such a znode', { files: late, ctimeOffset: 1n }, ['unproven']],
  ['needs no such proof for the own logs of a local ensemble', { files: late, ctimeOffset: 1n, isOwn: true }, FOUND],
  ['rejects own logs that contradict the live znodes', { ctimeOffset: 1n, isOwn: true }, ['otherEnsemble']],
  ['rejects the logs from before a restore', { lastZxid: 1_001n << 32n }, ['otherEnsemble']],
  ['rejects logs with a change that the live znode lacks', { states: [unchangedZnode] }, ['otherEnsemble']],
  ['rejects a clone that has the live version at another zxid', readLater(1), ['otherEnsemble']],
  ['accepts logs that end before the live version', readLater(2), [...FOUND, ...FOUND]],
  ['accepts the logs after the window has read /zookeeper/config', { others: [config] }, FOUND],
  ['leaves out transactions that the session has not seen committed', { lastZxid: getCreation(19).czxid }, []],
])('the log source of a timeline %s', async ([, options, expected]) => {
  expect(await search(options)).toEqual(expected);
});
