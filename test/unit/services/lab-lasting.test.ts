/** What becomes of local servers when the app ends, and whose servers they are: on fakes of every process. */

import { describe, expect, test } from 'vitest';
import type { ApacheFound, Lab } from '../../../src/features/local-ensemble/contract.ts';
import { labOptions } from '../../support/lab-options.ts';
import { settle } from './fake-clock.ts';
import { createHarness, memoryStore, type FakeLocalServer, type Harness } from './harness.ts';

const plain = labOptions();
const three = labOptions({ servers: 3 });
const running = (h: Harness): FakeLocalServer[] => [...h.localServers.running.values()];
const roles = (lab: Lab | undefined): (string | null)[] => (lab?.servers ?? []).map(({ role }) => role);
const only = async (h: Harness): Promise<Lab | undefined> => (await h.call('localEnsemble.list', {}))[0];

describe('the end of the app', () => {
  test('ends what does not stay; the next app finds what does, with its roles, and has it in its hands', async () => {
    const h = createHarness();
    const stays = await h.call('localEnsemble.create', labOptions({ name: 'stays', servers: 3, stays: true }));
    await h.call('localEnsemble.create', labOptions({ name: 'ends' }));
    await h.services.close();
    expect(running(h)).toHaveLength(3);
    const later = createHarness({ stores: h.stores, localServers: h.localServers });
    expect((await later.call('localEnsemble.list', {})).map(({ name, state }) => [name, state])).toEqual([
      ['stays', 'running'],
      ['ends', 'stopped'],
    ]);
    await later.clock.advance(500);
    expect(roles(await only(later))).toEqual(['follower', 'follower', 'leader']);
    // Nobody asks for it: it is not started, and opening its connection starts nothing.
    await later.call('connections.open', { profileId: stays.profileId });
    expect(running(later)).toHaveLength(3);
    running(later)[0]?.exit({ code: null, signal: null, logTail: 'the last words' });
    expect((await only(later))?.servers[0]).toMatchObject({
      state: 'failed',
      failure: { message: expect.stringMatching(/how is not known[^]*the last words/) },
    });
    await later.call('localEnsemble.remove', { labId: stays.labId, typedName: 'stays' });
    expect(running(later)).toHaveLength(0);
  });

  test('ends all where its program goes with it', async () => {
    const h = createHarness({ serversMayStay: false });
    await h.call('localEnsemble.create', labOptions({ stays: true }));
    await h.services.close();
    expect(running(h)).toHaveLength(0);
  });

  test('the choice counts at once for what runs, and for what is started later', async () => {
    const h = createHarness();
    const { labId, stays } = await h.call('localEnsemble.create', three);
    expect([stays, running(h).map((server) => server.stays)]).toEqual([false, [false, false, false]]);
    await h.call('localEnsemble.killServer', { labId, serverId: 1 });
    expect(await h.call('localEnsemble.setStays', { labId, stays: true })).toMatchObject({ stays: true });
    expect(h.told('localEnsemble.changed').at(-1)?.stays).toBe(true);
    await h.call('localEnsemble.startServer', { labId, serverId: 1 });
    expect(running(h).map((server) => server.stays)).toEqual([true, true, true]);
    await h.call('localEnsemble.setStays', { labId, stays: false });
    await h.services.close();
    expect(running(h)).toHaveLength(0);
  });

  test('a start under way that stays is let go of, and leaves what it started', async () => {
    const h = createHarness({ autoConnect: false });
    const starting = h.dispatcher.call('s', 'localEnsemble.create', labOptions({ servers: 3, stays: true }));
    while (h.clients.length === 0) await settle();
    await h.services.close();
    expect((await starting).ok).toBe(false);
    expect(running(h)).toHaveLength(3);
    expect(h.clock.timers).toBe(0);
  });
});

describe('the small clients of the sample tree', () => {
  const places = (h: Harness): string[] => [...h.sampleClients];

  test('live while its servers run, and while the app does', async () => {
    const h = createHarness();
    await h.call('localEnsemble.create', labOptions());
    expect(places(h)).toEqual([]);
    const { labId, connectString, clients } = await h.call(
      'localEnsemble.create',
      labOptions({ servers: 3, sampleTree: true, stays: true }),
    );
    expect([clients, places(h)]).toEqual([true, [connectString]]);
    await h.call('localEnsemble.killServer', { labId, serverId: 3 });
    expect(places(h)).toEqual([connectString]);
    await h.call('localEnsemble.stop', { labId });
    expect(places(h)).toEqual([]);
    await h.call('localEnsemble.startServer', { labId, serverId: 1 });
    expect(places(h)).toEqual([]);
    await h.call('localEnsemble.startServer', { labId, serverId: 2 });
    expect(places(h)).toEqual([connectString]);
    for (const serverId of [1, 2]) await h.call('localEnsemble.killServer', { labId, serverId });
    expect(places(h)).toEqual([]);
    await h.call('localEnsemble.start', { labId });
    await h.services.close();
    expect([places(h), running(h).length]).toEqual([[], 3]);
    const later = createHarness({ stores: h.stores, localServers: h.localServers });
    await later.call('localEnsemble.list', {});
    expect(places(later)).toEqual([connectString]);
    await later.call('localEnsemble.remove', { labId, typedName: 'Local ensemble' });
    expect(places(later)).toEqual([]);
  });

  test('are none in an ensemble that an earlier release stored', async () => {
    const h = createHarness();
    await h.call('localEnsemble.create', labOptions({ sampleTree: true }));
    await h.services.close();
    const stored = await h.stores.lab.load();
    const {
      servers: [server],
      ...rest
    } = (stored as { value: { servers: Record<string, unknown>[] } }).value;
    const { clients, ...old } = server!;
    expect(clients).toBe(true);
    const later = createHarness({
      stores: { ...h.stores, lab: memoryStore({ kind: 'document', value: { ...rest, servers: [old] } }) },
    });
    const { labId } = (await only(later))!;
    await later.call('localEnsemble.start', { labId });
    expect(places(later)).toEqual([]);
  });
});

describe('the engine', () => {
  const found: ApacheFound = {
    java: { file: '/bin/java', version: '17' },
    zookeeper: { folder: '/zk', version: '3.9.2' },
    javaLooked: [],
    zookeeperLooked: [],
  };

  test('Apache’s is started where it was found; nothing is made where it was not', async () => {
    const h = createHarness();
    const failure = await h.fail('localEnsemble.create', labOptions({ engine: 'apache', zookeeper: '/nowhere' }));
    expect(failure).toMatchObject({
      code: 'NoZooKeeper',
      hint: null,
      message: 'Apache ZooKeeper was not found: ZOOKEEPER_HOME is not set',
    });
    expect([await h.call('localEnsemble.list', {}), h.localServers.dirs.size]).toEqual([[], 0]);
    h.localServers.apache = found;
    expect(await h.call('localEnsemble.create', labOptions({ engine: 'apache', zookeeper: '/zk' }))).toMatchObject({
      engine: 'apache',
      zookeeper: '/zk',
      state: 'running',
    });
    expect(running(h)[0]?.engine).toBe('apache');
  });

  test('is switched while nothing runs, and kept', async () => {
    const h = createHarness();
    h.localServers.apache = found;
    const { labId } = await h.call('localEnsemble.create', plain);
    const toApache = { labId, engine: 'apache', zookeeper: null } as const;
    expect(await h.fail('localEnsemble.setEngine', toApache)).toMatchObject({ code: 'LabRuns' });
    await h.call('localEnsemble.stop', { labId });
    expect(await h.call('localEnsemble.setEngine', toApache)).toMatchObject({ engine: 'apache', state: 'stopped' });
    const later = createHarness({ stores: h.stores });
    expect(await only(later)).toMatchObject({ engine: 'apache', stays: false });
    await h.call('localEnsemble.start', { labId });
    expect(running(h)[0]?.engine).toBe('apache');
  });
});
