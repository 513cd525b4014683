/** How a member that was away is brought up to date: DIFF, TRUNC and SNAP, by our leader and by Apache's. */

import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { PlainSession } from '../support/plain-session.ts';
import { describeWith } from '../support/requirements.ts';
import type { ServerHandle } from '../support/server-process.ts';
import type { ServersHandle } from '../support/server-group.ts';
import { bySuite } from '../support/soak.ts';
import { writeSnapshot } from '../../src/server/log/snapshot-writer.ts';
import { codecs, recoverDirectory, storageOf } from './disk-support.ts';
import { expectEqualTrees, treeOf, until, waitForSameZxid, writeSome } from './ensemble-support.ts';
import { startWithLeader3 } from './quorum-support.ts';

type Kinds = readonly ('apache' | 'embedded')[];

/** Starts an ensemble that server 3 leads. All servers have the same zxid, so server 2 wins the next election. */
async function start(kinds: Kinds): Promise<ServersHandle> {
  // Small log files are cheap to search. An expiring session would add a transaction and turn a TRUNC into a SNAP.
  const config = { preAllocSize: '64', minSessionTimeout: '200000', maxSessionTimeout: '200000' };
  const servers = await startWithLeader3(kinds, { jvm, config });
  await writeSome(servers.server(3), '/before', 20);
  await waitForSameZxid(servers.servers);
  return servers;
}

/**
 * Proposals that the leader has in its log and nobody else has. The others are paused meanwhile, and then, like the
 * leader, killed: what lies in their sockets they would still read and take for theirs.
 */
async function leaveUncommitted(servers: ServersHandle, leader: ServerHandle): Promise<void> {
  const others = servers.servers.filter((server) => server !== leader);
  await using session = await PlainSession.open(leader);
  await session.create('/committed', 'x');
  await until('all servers have logged /committed', () =>
    servers.servers.every((server) => hasLogged(server, '/committed')),
  );
  await Promise.all(others.map((other) => other.pause()));
  const unanswered = Promise.allSettled(LOST_PATHS.map((path) => session.create(path, 'x')));
  await until('the leader has logged the proposals', () => LOST_PATHS.every((path) => hasLogged(leader, path)));
  await leader.kill();
  await unanswered;
  await Promise.all(
    others.map(async (other) => {
      await other.kill();
      await other.start();
    }),
  );
}

const LOST_PATHS = ['/lost0', '/lost1', '/lost2', '/lost3', '/lost4'];

/** Whether one of the server's transaction logs contains this path. */
function hasLogged({ dataDir }: ServerHandle, path: string): boolean {
  const directory = join(dataDir, 'version-2');
  return readdirSync(directory).some(
    (name) => name.startsWith('log.') && readFileSync(join(directory, name)).includes(path),
  );
}

/** Apache's leader tells of a TRUNC at this level. */
const jvm = ['-Dorg.slf4j.simpleLogger.log.org.apache.zookeeper.server.quorum.LearnerHandler=debug'];

/** What Apache's server says of a synchronisation, the learner and then the leader (Learner, LearnerHandler). */
const WORDS = [
  ['DIFF', /Getting a diff from the leader|Sending DIFF zxid=\S+ +for peer sid: 3/g],
  ['TRUNC', /Truncating log to get in sync|Sending TRUNC to follower \S+ for peer sid:3/g],
  ['SNAP', /Getting a snapshot from leader|Sending snapshot last zxid/g],
] as const;

/**
 * Starts server 3, which follows server 2, and waits until all are equal.
 *
 * @returns how it was brought up to date, as the Apache server of the two says; nothing when both are ours
 */
async function comeBack(servers: ServersHandle): Promise<readonly string[]> {
  const witness = [servers.server(2), servers.server(3)].find(({ kind }) => kind === 'apache');
  const before = witness?.log().length ?? 0;
  await servers.server(3).restart();
  await expectEqualTrees(servers);
  const said = witness?.log().slice(before) ?? '';
  return WORDS.filter(([, words]) => said.match(words) !== null).map(([way]) => way);
}

type Case = readonly [string, Kinds];

/** In each case, server 2 will lead server 3. Server 1 only completes the quorum. */
const OURS: Case = ['ours leads ours', ['embedded', 'embedded', 'embedded']];
const OURS_LEADS: Case = [
  'ours leads Apache’s',
  [bySuite<Kinds[number]>({ regular: 'embedded', soak: 'apache' }), 'embedded', 'apache'],
];
const APACHE_LEADS: Case = ['Apache’s leads ours', ['embedded', 'apache', 'embedded']];
const CASES = bySuite({ regular: [OURS_LEADS, APACHE_LEADS], soak: [OURS, OURS_LEADS, APACHE_LEADS] });

const said = (kinds: Kinds, way: string): readonly string[] => (kinds.slice(1).includes('apache') ? [way] : []);

/** Most of the tree, so that it is in pieces when it comes, and nothing larger is behind it. */
const LARGE_BYTES = 1_000_000;

async function writeOne(at: ServerHandle, bytes: number): Promise<void> {
  await using session = await PlainSession.open(at);
  await session.create('/large', 'x'.repeat(bytes));
}

describeWith(['java', 'zookeeper'], 'a member that was away', () => {
  test.each(CASES)('%s: everything, a few transactions, and many', async (_name, kinds) => {
    await using servers = await start(kinds);
    const away = servers.server(3);
    await away.kill();
    const leader = await servers.leader();
    expect(leader.id).toBe(2);
    await writeOne(leader, LARGE_BYTES);
    rmSync(join(away.dataDir, 'version-2'), { recursive: true });
    // It serves before anybody asks for anything: behind the tree comes only what a leader says by itself.
    expect(await comeBack(servers)).toEqual(said(kinds, 'SNAP'));

    await away.kill();
    await writeSome(leader, '/few', 20);
    expect(await comeBack(servers)).toEqual(said(kinds, 'DIFF'));

    await away.kill();
    // The leader keeps 500 transactions in memory, so it must read these from its log.
    await writeSome(leader, '/many', bySuite({ regular: 600, soak: 1500 }));
    expect(await comeBack(servers)).toEqual(said(kinds, 'DIFF'));

    expect(await comeBack(servers)).toEqual(said(kinds, 'DIFF'));
    expect((await servers.leader()).id).toBe(2);
  });

  test.each([
    ...CASES.map(([name, kinds]) => [`${name}: what only a lost leader had is cut off`, kinds, false] as const),
    // The leader chooses between TRUNC and SNAP. For a learner, this is a SNAP like the one in the test above.
    ...bySuite({ regular: [OURS_LEADS], soak: CASES }).map(
      ([name, kinds]) => [`${name}: what only a lost leader had gives way to what came after`, kinds, true] as const,
    ),
  ])('%s', async (_name, kinds, meanwhile) => {
    await using servers = await start(kinds);
    const lost = servers.server(3);
    await leaveUncommitted(servers, lost);
    const leader = await servers.leader();
    expect(leader.id).toBe(2);
    if (meanwhile) await writeSome(leader, '/meanwhile', 20);
    // A log is not cut back over the beginning of an epoch (LearnerHandler.queueCommittedProposals).
    expect(await comeBack(servers)).toEqual(said(kinds, meanwhile ? 'SNAP' : 'TRUNC'));
    const paths = Object.keys(await treeOf(lost));
    expect(paths).toContain('/committed');
    expect(paths.filter((path) => LOST_PATHS.includes(path))).toEqual([]);
    await writeSome(lost, '/after', 20);
    expect(await comeBack(servers)).toEqual(said(kinds, 'DIFF'));
  });

  test.each(bySuite({ regular: [APACHE_LEADS], soak: [OURS, APACHE_LEADS] }))(
    '%s: when every snapshot of ours has what must be cut off, it takes the leader’s tree',
    async (_name, kinds) => {
      await using servers = await start(kinds);
      const lost = servers.server(3);
      await leaveUncommitted(servers, lost);
      expect((await servers.leader()).id).toBe(2);
      await onlyNewSnapshots(lost);
      await lost.start();
      expect(lost.log()).toContain('its tree is asked for');
      await expectEqualTrees(servers);
      await writeSome(lost, '/after', 20);
      await lost.restart();
      await expectEqualTrees(servers);
    },
  );
});

/** As if its last snapshot had been taken at the very end, and the ones before had been purged. */
async function onlyNewSnapshots({ dataDir }: ServerHandle): Promise<void> {
  const { target } = await recoverDirectory(dataDir);
  const storage = await storageOf(dataDir);
  const old = (await storage.list()).filter((name) => name.startsWith('snapshot.'));
  await writeSnapshot(storage, target.snapshot(), () => Promise.resolve(), { compression: 'none', codecs });
  for (const name of old) await storage.remove(name);
}
