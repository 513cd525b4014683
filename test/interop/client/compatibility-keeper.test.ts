/**
 * Runs the compatibility suite on the fake ClickHouse Keeper servers, and tests the behavior that is specific to
 * Keeper.
 */

import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { describe, expect, test } from 'vitest';
import type { TransferJobSpec } from '#app/jobs/contract/jobs.ts';
import type { Feature } from '#core/model/capabilities.ts';
import { startEmbeddedStandalone } from '../../support/embedded.ts';
import { startFakeKeeper } from '../../support/keeper.ts';
import { KEEPER_RELEASES } from '../../support/keeper/releases.ts';
import { createTemporaryDirectory } from '../../support/process-guard.ts';
import { defineCompatibilityTests } from './compatibility-suite.ts';
import { openTestConsole } from '../console/support.ts';
import { startInteropApp, pollUntilValueAvailable } from '../services/app.ts';
import { runCliExpectingSuccess } from '../transfer/support.ts';

const MISSING_IN_NEW_KEEPER: Feature[] = [
  ...(['containers', 'ttl', 'reconfig', 'getEphemerals', 'getAllChildrenNumber', 'whoAmI'] as const),
  ...(['sasl', 'quotas', 'hardQuotas', 'otherAclSchemes', 'combinedOpenAcl'] as const),
];
const MISSING_IN_OLD_KEEPER: Feature[] = [
  ...MISSING_IN_NEW_KEEPER,
  ...(['create2', 'removeWatches', 'persistentWatches', 'mixedWatchModes', 'restrictedWorldAcl'] as const),
];

describe.each(['old', 'new'] as const)('the fake of the %s ClickHouse Keeper', (release) => {
  defineCompatibilityTests({
    version: KEEPER_RELEASES[release].version,
    systemPath: '/keeper',
    roles: ['leader', 'follower', 'follower'],
    lacks: release === 'old' ? MISSING_IN_OLD_KEEPER : MISSING_IN_NEW_KEEPER,
    async start() {
      const keeper = await startFakeKeeper(release, { servers: 3 });
      const listUnknownOperations = () => keeper.unknownOperations;
      return { connectString: keeper.connectString, stopAll: () => keeper.stopAll(), listUnknownOperations };
    },
  });
});

describe('ClickHouse Keeper', () => {
  test('a subtree with null values moves from ZooKeeper to Keeper and back', async () => {
    await using zookeeper = await startEmbeddedStandalone();
    await using keeper = await startFakeKeeper('old');
    await using app = startInteropApp();
    const zookeeperId = await app.open(zookeeper.connectString);
    const keeperId = await app.open(keeper.connectString, { name: 'keeper' });
    const znode = { kind: 'persistent', data: null, acl: null, ttlMs: null, parents: true } as const;
    await app.call('node.create', { connectionId: zookeeperId, path: '/tree/leaf', ...znode });
    const side = (connectionId: string) => ({ kind: 'live', connectionId, path: '/tree' }) as const;
    const run = async (work: TransferJobSpec) => {
      const { jobId } = await (work.kind === 'compare'
        ? app.call('jobs.read', { work, dryRun: false })
        : app.call('jobs.write', {
            connectionId: work.connectionId,
            work,
            previewId: null,
            nodesPerSecondMax: null,
          }));
      const jobs = () => app.call('jobs.list', {});
      return pollUntilValueAvailable('the job ends', async () =>
        (await jobs()).find((job) => job.jobId === jobId && job.endedAtMs !== null),
      );
    };
    const options = { path: '/tree', ephemerals: false, acl: true, policy: 'stop' } as const;
    await run({
      kind: 'write',
      from: side(zookeeperId),
      connectionId: keeperId,
      ...options,
      removeExtra: false,
      only: null,
    });
    const compared = await run({
      kind: 'compare',
      a: side(zookeeperId),
      b: side(keeperId),
      ephemerals: false,
      acl: true,
    });
    expect(compared.counts).toMatchObject({ same: 2, change: 0 });
    const done = { state: 'done', failure: null, counts: { remove: 2, fail: 0 } };
    expect(await run({ kind: 'move', from: side(zookeeperId), connectionId: keeperId, ...options })).toMatchObject(
      done,
    );
    expect(await run({ kind: 'move', from: side(keeperId), connectionId: zookeeperId, ...options })).toMatchObject(
      done,
    );
    expect(keeper.unknownOperations).toEqual([]);
  });

  test('a container and its children are listed as not ephemeral, exported and copied', async () => {
    await using keeper = await startFakeKeeper('new');
    await using app = startInteropApp();
    keeper.storage.addContainer('/locks');
    const shell = openTestConsole(app, await app.open(keeper.connectString));
    await shell.ok('create /locks/orders owner-a');
    expect(await shell.ok('stat /locks')).toContain('ephemeralOwner = 0x8000000000000000');
    expect(await shell.ok('find / kind ephemeral')).toEqual([]);
    await shell.ok('cp -r /locks /copy');
    expect(await shell.ok('get /copy/orders')).toEqual(['owner-a']);
    const home = createTemporaryDirectory('zooscope-keeper-');
    const file = join(home, 'export.jsonl');
    await runCliExpectingSuccess({ home, auth: null }, 'export', keeper.connectString, '/', '-o', file);
    await runCliExpectingSuccess({ home, auth: null }, 'import', file, keeper.connectString, '/imported');
    expect(await shell.ok('get /imported/locks/orders')).toEqual(['owner-a']);
  });

  test('tail does not claim that the watched znode was deleted when a descendant was', async () => {
    await using keeper = await startFakeKeeper('new');
    await using app = startInteropApp();
    const connectionId = await app.open(keeper.connectString);
    const reader = openTestConsole(app, connectionId);
    const writer = openTestConsole(app, connectionId);
    await writer.ok('create /app; create /app/worker');
    const tail = reader.type('tail -n 1 /app');
    await expect.poll(() => reader.readNotes()).toContain('Watching /app');
    await writer.ok('delete /app/worker');
    expect((await tail).notes).toContain('change of any descendant');
    expect(reader.events).toEqual([expect.stringMatching(/NodeDeleted +\/app or a descendant$/)]);
  });

  test('a client that only reads from a follower keeps its session', async () => {
    await using keeper = await startFakeKeeper('new', { servers: 3 });
    await using app = startInteropApp();
    const connectionId = await app.open(keeper.members[1]!.connectString, { sessionTimeoutMs: 10_000 });
    const readSessionId = async () => (await app.call('connections.list', {}))[0]!.sessionId;
    const sessionId = await readSessionId();
    for (const endMs = Date.now() + 11_000; Date.now() < endMs; await delay(200))
      await app.call('node.read', { connectionId, path: '/' });
    expect(await readSessionId()).toBe(sessionId);
  });

  test('the console treats the commands that change the cluster as writes', async () => {
    await using keeper = await startFakeKeeper('new');
    await using app = startInteropApp();
    const readOnly = openTestConsole(app, await app.open(keeper.connectString, { name: 'read-only', readOnly: true }));
    const writable = openTestConsole(app, await app.open(keeper.connectString));
    const warnings = { rcvr: 'can lose committed writes', rqld: 'leader', ydld: 'leader', csnp: 'snapshot' };
    for (const [command, warning] of Object.entries(warnings)) {
      expect((await readOnly.type(`flwc ${command}`, 'y')).error).toContain('read-only');
      expect((await writable.type(`flwc ${command}`, 'n')).notes).toContain(warning);
      expect(keeper.receivedCommands).not.toContain(command);
      await writable.ok(`flwc ${command}`);
      expect(keeper.receivedCommands).toContain(command);
    }
    expect(await readOnly.ok('flwc lgif')).toContainEqual(expect.stringMatching(/^last_committed_log_idx/));
    expect((await readOnly.type('dump')).notes).toContain('four_letter_word_white_list');
  });

  test('the app opens a new session on another member when its server stops', async () => {
    await using keeper = await startFakeKeeper('old', { servers: 3 });
    await using app = startInteropApp();
    const connectionId = await app.open(keeper.connectString);
    await app.call('watches.add', { connectionId, path: '/', kind: 'children' });
    const readState = async () => (await app.call('connections.list', {}))[0]!;
    const before = await readState();
    await keeper.members.find((member) => member.connectString === before.server)!.stop();
    await pollUntilValueAvailable('a new session has the watch', async () => {
      const { state, sessionId } = await readState();
      const [watch] = await app.call('watches.list', { connectionId });
      return state === 'connected' && sessionId !== before.sessionId && watch?.ended === null;
    });
    expect(await readState()).toMatchObject({ product: 'keeper', servers: before.servers });
    expect(keeper.unknownOperations).toEqual([]);
  });
});
