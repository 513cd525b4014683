/**
 * Tests what happens to local servers when the app exits, and how the next run adopts them. All processes are fakes.
 */

import { describe, expect, test } from 'vitest';
import type { ApacheInstallationSearchReport, LocalEnsembleStatus } from '#features/local-ensemble/contract.ts';
import { createLocalEnsembleOptions } from '#test/support/local-ensemble-options.ts';
import { flushAsyncWork } from '#test/unit/app/shared/service/fake-clock.ts';
import {
  createServiceHarness,
  createMemoryDocumentStore,
  type FakeLocalServer,
  type ServiceHarness,
} from '#test/unit/app/shared/service/service-harness.ts';

const ONE_SERVER = createLocalEnsembleOptions();
const THREE_SERVERS = createLocalEnsembleOptions({ servers: 3 });
const runningServers = (h: ServiceHarness): FakeLocalServer[] => [...h.localServers.running.values()];
const rolesOf = (ensemble: LocalEnsembleStatus | undefined): (string | null)[] =>
  (ensemble?.servers ?? []).map(({ role }) => role);
const getFirstEnsemble = async (h: ServiceHarness): Promise<LocalEnsembleStatus | undefined> =>
  (await h.call('localEnsemble.list', {}))[0];

describe('when the app exits', () => {
  test('only ensembles set to keep running survive, and the next run adopts them with their roles', async () => {
    const h = createServiceHarness();
    const stays = await h.call(
      'localEnsemble.create',
      createLocalEnsembleOptions({ name: 'stays', servers: 3, stays: true }),
    );
    await h.call('localEnsemble.create', createLocalEnsembleOptions({ name: 'ends' }));
    await h.services.close();
    expect(runningServers(h)).toHaveLength(3);
    const restarted = createServiceHarness({ stores: h.stores, localServers: h.localServers });
    expect((await restarted.call('localEnsemble.list', {})).map(({ name, state }) => [name, state])).toEqual([
      ['stays', 'running'],
      ['ends', 'stopped'],
    ]);
    await restarted.clock.advance(500);
    expect(rolesOf(await getFirstEnsemble(restarted))).toEqual(['follower', 'follower', 'leader']);
    // The ensemble is still running from the previous run of the app, so opening its connection starts no new server.
    await restarted.call('connections.open', { profileId: stays.profileId });
    expect(runningServers(restarted)).toHaveLength(3);
    runningServers(restarted)[0]?.exit({ code: null, signal: null, logTail: 'the last words' });
    expect((await getFirstEnsemble(restarted))?.servers[0]).toMatchObject({
      state: 'failed',
      failure: { message: expect.stringMatching(/exit status unknown[^]*the last words/) },
    });
    await restarted.call('localEnsemble.remove', { ensembleId: stays.ensembleId, typedName: 'stays' });
    expect(runningServers(restarted)).toHaveLength(0);
  });

  test('all servers stop if the host cannot keep them running', async () => {
    const h = createServiceHarness({ serversMayStay: false });
    await h.call('localEnsemble.create', createLocalEnsembleOptions({ stays: true }));
    await h.services.close();
    expect(runningServers(h)).toHaveLength(0);
  });

  test('the keep-running setting applies to running servers and to those started later', async () => {
    const h = createServiceHarness();
    const { ensembleId, stays } = await h.call('localEnsemble.create', THREE_SERVERS);
    expect([stays, runningServers(h).map((server) => server.stays)]).toEqual([false, [false, false, false]]);
    await h.call('localEnsemble.killServer', { ensembleId, serverId: 1 });
    expect(await h.call('localEnsemble.setKeepRunning', { ensembleId, stays: true })).toMatchObject({ stays: true });
    expect(h.emitted('localEnsemble.changed').at(-1)?.stays).toBe(true);
    await h.call('localEnsemble.startServer', { ensembleId, serverId: 1 });
    expect(runningServers(h).map((server) => server.stays)).toEqual([true, true, true]);
    await h.call('localEnsemble.setKeepRunning', { ensembleId, stays: false });
    await h.services.close();
    expect(runningServers(h)).toHaveLength(0);
  });

  test('a start in progress is abandoned, and its servers stay up if they are set to keep running', async () => {
    const h = createServiceHarness({ autoConnect: false });
    const starting = h.dispatcher.call(
      's',
      'localEnsemble.create',
      createLocalEnsembleOptions({ servers: 3, stays: true }),
    );
    while (h.clients.length === 0) await flushAsyncWork();
    await h.services.close();
    expect((await starting).ok).toBe(false);
    expect(runningServers(h)).toHaveLength(3);
    expect(h.clock.timers).toBe(0);
  });
});

describe('the sample clients', () => {
  const sampleClientTargets = (h: ServiceHarness): string[] => [...h.sampleClients];

  test('run only while the ensemble has a quorum and the app is running', async () => {
    const h = createServiceHarness();
    await h.call('localEnsemble.create', createLocalEnsembleOptions());
    expect(sampleClientTargets(h)).toEqual([]);
    const { ensembleId, connectString, clients } = await h.call(
      'localEnsemble.create',
      createLocalEnsembleOptions({ servers: 3, sampleTree: true, stays: true }),
    );
    expect([clients, sampleClientTargets(h)]).toEqual([true, [connectString]]);
    await h.call('localEnsemble.killServer', { ensembleId, serverId: 3 });
    expect(sampleClientTargets(h)).toEqual([connectString]);
    await h.call('localEnsemble.stop', { ensembleId });
    expect(sampleClientTargets(h)).toEqual([]);
    await h.call('localEnsemble.startServer', { ensembleId, serverId: 1 });
    expect(sampleClientTargets(h)).toEqual([]);
    await h.call('localEnsemble.startServer', { ensembleId, serverId: 2 });
    expect(sampleClientTargets(h)).toEqual([connectString]);
    for (const serverId of [1, 2]) await h.call('localEnsemble.killServer', { ensembleId, serverId });
    expect(sampleClientTargets(h)).toEqual([]);
    await h.call('localEnsemble.start', { ensembleId });
    await h.services.close();
    expect([sampleClientTargets(h), runningServers(h).length]).toEqual([[], 3]);
    const restarted = createServiceHarness({ stores: h.stores, localServers: h.localServers });
    await restarted.call('localEnsemble.list', {});
    expect(sampleClientTargets(restarted)).toEqual([connectString]);
    await restarted.call('localEnsemble.remove', { ensembleId, typedName: 'Local ensemble' });
    expect(sampleClientTargets(restarted)).toEqual([]);
  });

  test('do not start for an ensemble that an earlier release stored', async () => {
    const h = createServiceHarness();
    await h.call('localEnsemble.create', createLocalEnsembleOptions({ sampleTree: true }));
    await h.services.close();
    const stored = await h.stores.lab.load();
    const {
      servers: [server],
      ...rest
    } = (stored as { value: { servers: Record<string, unknown>[] } }).value;
    const { clients, ...legacyRecord } = server!;
    expect(clients).toBe(true);
    const restarted = createServiceHarness({
      stores: {
        ...h.stores,
        lab: createMemoryDocumentStore({ kind: 'document', value: { ...rest, servers: [legacyRecord] } }),
      },
    });
    const { ensembleId } = (await getFirstEnsemble(restarted))!;
    await restarted.call('localEnsemble.start', { ensembleId });
    expect(sampleClientTargets(restarted)).toEqual([]);
  });
});

describe('the server engine', () => {
  const installedApache: ApacheInstallationSearchReport = {
    java: { file: '/bin/java', version: '17' },
    zookeeper: { folder: '/zk', version: '3.9.2' },
    javaSearchFailures: [],
    zookeeperSearchFailures: [],
  };

  test('can be Apache ZooKeeper if it is installed, and nothing is created if it is not', async () => {
    const h = createServiceHarness();
    const failure = await h.fail(
      'localEnsemble.create',
      createLocalEnsembleOptions({ engine: 'apache', zookeeper: '/nowhere' }),
    );
    expect(failure).toMatchObject({
      code: 'NoZooKeeper',
      hint: null,
      message: 'Apache ZooKeeper was not found: ZOOKEEPER_HOME is not set',
    });
    expect([await h.call('localEnsemble.list', {}), h.localServers.dirs.size]).toEqual([[], 0]);
    h.localServers.apache = installedApache;
    expect(
      await h.call('localEnsemble.create', createLocalEnsembleOptions({ engine: 'apache', zookeeper: '/zk' })),
    ).toMatchObject({
      engine: 'apache',
      zookeeper: '/zk',
      state: 'running',
    });
    expect(runningServers(h)[0]?.engine).toBe('apache');
  });

  test('can be changed only while the ensemble is stopped, and is stored', async () => {
    const h = createServiceHarness();
    h.localServers.apache = installedApache;
    const { ensembleId } = await h.call('localEnsemble.create', ONE_SERVER);
    const toApache = { ensembleId, engine: 'apache', zookeeper: null } as const;
    expect(await h.fail('localEnsemble.setEngine', toApache)).toMatchObject({ code: 'EnsembleRunning' });
    await h.call('localEnsemble.stop', { ensembleId });
    expect(await h.call('localEnsemble.setEngine', toApache)).toMatchObject({ engine: 'apache', state: 'stopped' });
    const restarted = createServiceHarness({ stores: h.stores });
    expect(await getFirstEnsemble(restarted)).toMatchObject({ engine: 'apache', stays: false });
    await h.call('localEnsemble.start', { ensembleId });
    expect(runningServers(h)[0]?.engine).toBe('apache');
  });
});
