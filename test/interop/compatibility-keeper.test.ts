/** The compatibility suite on the stand-ins for ClickHouse Keeper, and what only Keeper needs. */

import { describe, expect, test } from 'vitest';
import type { TransferWork } from '../../src/app/contract/jobs.ts';
import type { Feature } from '../../src/core/model/capabilities.ts';
import { startEmbeddedStandalone } from '../support/embedded.ts';
import { startKeeper } from '../support/keeper.ts';
import { KEEPER_RELEASES } from '../support/keeper/releases.ts';
import { defineCompatibilityTests } from './compatibility-suite.ts';
import { openConsole } from './console-support.ts';
import { startApp, until } from './services-app.ts';

const NEW_LACKS: Feature[] = [
  ...(['containers', 'ttl', 'reconfig', 'getEphemerals', 'getAllChildrenNumber', 'whoAmI'] as const),
  ...(['sasl', 'quotas', 'hardQuotas', 'otherAclSchemes', 'combinedOpenAcl'] as const),
];
const OLD_LACKS: Feature[] = [
  ...NEW_LACKS,
  ...(['create2', 'removeWatches', 'persistentWatches', 'mixedWatchModes', 'restrictedWorldAcl'] as const),
];

describe.each(['old', 'new'] as const)('the stand-in for the %s ClickHouse Keeper', (release) => {
  defineCompatibilityTests({
    version: KEEPER_RELEASES[release].version,
    systemPath: '/keeper',
    roles: ['leader', 'follower', 'follower'],
    lacks: release === 'old' ? OLD_LACKS : NEW_LACKS,
    async start() {
      const keeper = await startKeeper(release, { servers: 3 });
      const listUnknownOperations = () => keeper.unknownOperations;
      return { connectString: keeper.connectString, stopAll: () => keeper.stopAll(), listUnknownOperations };
    },
  });
});

describe('ClickHouse Keeper', () => {
  test('a subtree with null values moves from ZooKeeper to Keeper and back', async () => {
    await using zookeeper = await startEmbeddedStandalone();
    await using keeper = await startKeeper('old');
    await using app = startApp();
    const here = await app.open(zookeeper.connectString);
    const there = await app.open(keeper.connectString, { name: 'keeper' });
    const znode = { kind: 'persistent', data: null, acl: null, ttlMs: null, parents: true } as const;
    await app.call('node.create', { connectionId: here, path: '/tree/leaf', ...znode });
    const side = (connectionId: string) => ({ kind: 'live', connectionId, path: '/tree' }) as const;
    const run = async (work: TransferWork) => {
      const { jobId } = await (work.kind === 'compare'
        ? app.call('jobs.read', { work, dryRun: false })
        : app.call('jobs.write', {
            connectionId: work.connectionId,
            work,
            previewId: null,
            nodesPerSecondMax: null,
          }));
      const jobs = () => app.call('jobs.list', {});
      return until('the job ends', async () =>
        (await jobs()).find((job) => job.jobId === jobId && job.endedAtMs !== null),
      );
    };
    const options = { path: '/tree', ephemerals: false, acl: true, policy: 'stop' } as const;
    await run({ kind: 'write', from: side(here), connectionId: there, ...options, removeExtra: false, only: null });
    const compared = await run({ kind: 'compare', a: side(here), b: side(there), ephemerals: false, acl: true });
    expect(compared.counts).toMatchObject({ same: 2, change: 0 });
    const done = { state: 'done', failure: null, counts: { remove: 2, fail: 0 } };
    expect(await run({ kind: 'move', from: side(here), connectionId: there, ...options })).toMatchObject(done);
    expect(await run({ kind: 'move', from: side(there), connectionId: here, ...options })).toMatchObject(done);
    expect(keeper.unknownOperations).toEqual([]);
  });

  test('the console treats the commands that change the cluster as writes', async () => {
    await using keeper = await startKeeper('new');
    await using app = startApp();
    const readOnly = openConsole(app, await app.open(keeper.connectString, { name: 'read-only', readOnly: true }));
    const writable = openConsole(app, await app.open(keeper.connectString));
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
    await using keeper = await startKeeper('old', { servers: 3 });
    await using app = startApp();
    const connectionId = await app.open(keeper.connectString);
    await app.call('watches.add', { connectionId, path: '/', kind: 'children' });
    const readState = async () => (await app.call('connections.list', {}))[0]!;
    const before = await readState();
    await keeper.members.find((member) => member.connectString === before.server)!.stop();
    await until('a new session has the watch', async () => {
      const { state, sessionId } = await readState();
      const [watch] = await app.call('watches.list', { connectionId });
      return state === 'connected' && sessionId !== before.sessionId && watch?.ended === null;
    });
    expect(await readState()).toMatchObject({ product: 'keeper', servers: before.servers });
    expect(keeper.unknownOperations).toEqual([]);
  });
});
