import { readFileSync } from 'node:fs';
import { createHash } from 'node:crypto';
import { gunzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { CreateMode } from '#core/model/create-mode.ts';
import { UsageError } from '#core/model/errors.ts';
import { parseSampleTree } from '#features/local-ensemble/service/sample-tree.ts';
import { createLocalEnsembleOptions } from '#test/support/local-ensemble-options.ts';
import { flushAsyncWork } from '#test/unit/app/shared/service/fake-clock.ts';
import type { LocalEnsembleStatus } from '#features/local-ensemble/contract.ts';
import {
  createServiceHarness,
  createProfileDraft,
  createMemoryDocumentStore,
  toUtf8Bytes,
  type FakeLocalServer,
  type ServiceHarness,
} from '#test/unit/app/shared/service/service-harness.ts';

const hash = { sha1: (bytes: Uint8Array) => new Uint8Array(createHash('sha1').update(bytes).digest()) };
const sampleText = readFileSync(new URL('../../../../../resources/sample-tree.json', import.meta.url), 'utf8');

describe('the sample tree', () => {
  test('contains examples of the value formats, znode kinds and ACLs', async () => {
    const nodes = new Map((await parseSampleTree(sampleText, hash)).map((node) => [node.path, node]));
    const data = (path: string) => nodes.get(path)?.data;
    const decode = (path: string): string => new TextDecoder().decode(data(path) ?? new Uint8Array());
    expect(JSON.parse(decode('/config/app/features.json'))).toHaveProperty('checkout');
    expect(decode('/config/app/routes.xml')).toMatch(/^<\?xml/);
    expect(data('/samples/null')).toBeNull();
    expect(data('/samples/empty')).toEqual(toUtf8Bytes(''));
    expect([...(data('/samples/binary') ?? [])]).toContain(0xff);
    expect([...nodes.keys()].filter((path) => path.startsWith('/samples/wide/')).length).toBe(200);
    expect(decode('/samples/wide/item-007')).toBe('item 007');
    const demo = `demo:${createHash('sha1').update('demo:demo').digest('base64')}`;
    expect(nodes.get('/kinds/container')?.mode).toBe(CreateMode.CONTAINER);
    expect(nodes.get('/kinds/ttl-one-day')).toMatchObject({ mode: CreateMode.PERSISTENT_WITH_TTL, ttlMs: 86_400_000n });
    expect(gunzipSync(data('/samples/compressed.json.gz') ?? new Uint8Array()).toString()).toContain(
      '"compressed":true',
    );
    expect(nodes.get('/samples/shared')?.acl[0]).toEqual({ perms: 31, id: { scheme: 'digest', id: demo } });
  });

  test.each([
    ['{', 'JSON'],
    ['{"nodes":[{"path":"a"}]}', 'begin with /'],
    ['{"nodes":[{"path":"/a","hex":"abc"}]}', 'nodes.0.hex'],
    [
      '{"nodes":[{"path":"/a","container":true,"ttlSeconds":5}]}',
      '/a: only one of sequential, container and ttlSeconds can be set',
    ],
    ['{"nodes":[{"path":"/a","acl":[{"perms":"xyz","scheme":"world"}]}]}', 'permissions xyz'],
  ])('parser rejects %s', async (document, reason) => {
    await expect(parseSampleTree(document, hash)).rejects.toThrow(UsageError);
    await expect(parseSampleTree(document, hash)).rejects.toThrow(reason);
  });
});

describe('the first run', () => {
  test('creates three servers with the sample tree, and a profile for them', async () => {
    const h = createServiceHarness();
    const profileId = await h.services.createFirstRunEnsemble();
    const [profile] = await h.call('profiles.list', {});
    expect(profile).toMatchObject({
      id: profileId,
      name: 'Local ensemble',
      environment: 'local',
      connectString: '127.0.0.1:20001,127.0.0.1:20002,127.0.0.1:20003',
    });
    const [ensemble] = await h.call('localEnsemble.list', {});
    expect(ensemble).toMatchObject({
      state: 'running',
      phase: null,
      connectString: profile?.connectString,
      profileId,
      failure: null,
      servers: [
        { id: 1, state: 'running', pid: 4711, clientPort: 20_001, role: 'follower', failure: null },
        { id: 2, state: 'running', clientPort: 20_002, role: 'follower' },
        { id: 3, state: 'running', clientPort: 20_003, role: 'leader' },
      ],
    });
    expect(profile?.labId).toBe(ensemble?.ensembleId);
    const phases = h.emitted('localEnsemble.changed').map(({ phase }) => phase);
    expect(phases.filter((phase, index) => phase !== phases[index - 1])).toEqual(['servers', 'write', 'sample', null]);
    expect(h.clients.every(({ closed }) => closed)).toBe(true);
    expect(h.ensemble.children('/samples/wide').length).toBe(200);
    expect(h.ensemble.children('/queue').sort()).toEqual(['job-0000000000', 'job-0000000001', 'job-0000000002']);
    expect(await h.call('connections.open', { profileId: profileId ?? '' })).toMatchObject({ environment: 'local' });
  });

  test('does nothing if a saved connection already exists', async () => {
    const h = createServiceHarness();
    await h.call('profiles.save', createProfileDraft());
    expect(await h.services.createFirstRunEnsemble()).toBeNull();
    expect(h.localServers.dirs.size).toBe(0);
  });
});

const ONE_SERVER = createLocalEnsembleOptions();
const THREE_SERVERS = createLocalEnsembleOptions({ servers: 3 });
const runningServers = (h: ServiceHarness): FakeLocalServer[] => [...h.localServers.running.values()];
const serverById = (h: ServiceHarness, id: number): FakeLocalServer =>
  runningServers(h).find((server) => server.id === id)!;
const statesOf = (ensemble: LocalEnsembleStatus | undefined): string[] =>
  (ensemble?.servers ?? []).map(({ state }) => state);
const rolesOf = (ensemble: LocalEnsembleStatus | undefined): (string | null)[] =>
  (ensemble?.servers ?? []).map(({ role }) => role);
const getFirstEnsemble = async (h: ServiceHarness): Promise<LocalEnsembleStatus | undefined> =>
  (await h.call('localEnsemble.list', {}))[0];

describe('local servers', () => {
  test('can be stopped and started, and the profile follows a changed port', async () => {
    const h = createServiceHarness();
    const { ensembleId, profileId } = await h.call('localEnsemble.create', { ...ONE_SERVER, name: 'mine' });
    const stopped = await h.call('localEnsemble.stop', { ensembleId });
    expect(stopped).toMatchObject({
      state: 'stopped',
      connectString: '127.0.0.1:20001',
      failure: null,
      servers: [{ state: 'stopped', pid: null, role: null }],
    });
    expect(h.localServers.running.size).toBe(0);
    h.localServers.port = 20_777;
    expect(await h.call('localEnsemble.start', { ensembleId })).toMatchObject({
      state: 'running',
      connectString: '127.0.0.1:20777',
      profileId,
    });
    expect((await h.call('profiles.list', {}))[0]).toMatchObject({
      id: profileId,
      name: 'mine',
      connectString: '127.0.0.1:20777',
    });
    expect(h.ensemble.children('/')).toEqual([]);
  });

  test('are marked as failed, with the end of the log, when they exit unexpectedly', async () => {
    const h = createServiceHarness();
    const { ensembleId } = await h.call('localEnsemble.create', ONE_SERVER);
    runningServers(h)[0]?.exit({ code: null, signal: 'SIGKILL', logTail: 'the last words' });
    const ensemble = await getFirstEnsemble(h);
    expect(ensemble).toMatchObject({
      state: 'failed',
      servers: [{ state: 'failed', pid: null }],
      failure: { code: 'LocalServerFailed', hint: 'hint.localServer' },
    });
    expect(ensemble?.failure?.message).toContain('SIGKILL');
    expect(ensemble?.failure?.message).toContain('the last words');
    // A server that gets SIGKILL cannot log why it ended, so the failure names only the signal.
    expect(ensemble?.failure?.reason).toEqual({ key: 'reason.endedSignal', params: { id: 1, signal: 'SIGKILL' } });
    expect((await h.call('localEnsemble.start', { ensembleId })).state).toBe('running');
  });

  test('report why they failed to start, and can be started again', async () => {
    const h = createServiceHarness();
    h.localServers.failing = new UsageError('LocalServerFailed', 'the port is taken');
    expect(await h.fail('localEnsemble.create', { ...ONE_SERVER, sampleTree: true })).toMatchObject({
      code: 'LocalServerFailed',
    });
    const ensemble = await getFirstEnsemble(h);
    expect(ensemble).toMatchObject({ state: 'failed', failure: { message: 'the port is taken' } });
    h.localServers.failing = null;
    expect((await h.call('localEnsemble.start', { ensembleId: ensemble?.ensembleId ?? '' })).state).toBe('running');
  });

  test('are stopped again if they never serve requests', async () => {
    const h = createServiceHarness({ autoConnect: false });
    const outcome = h.fail('localEnsemble.create', ONE_SERVER);
    while (h.clients.length === 0) await flushAsyncWork();
    await h.clock.advance(26_000);
    expect(await outcome).toMatchObject({ code: 'LocalServerFailed' });
    expect((await getFirstEnsemble(h))?.state).toBe('failed');
    expect(h.localServers.running.size).toBe(0);
    expect(h.clients.every(({ closed }) => closed)).toBe(true);
  });

  test('fail the start immediately if they exit during it', async () => {
    const h = createServiceHarness({ autoConnect: false });
    const outcome = h.fail('localEnsemble.create', { ...ONE_SERVER, sampleTree: true });
    while (h.clients.length === 0) await flushAsyncWork();
    runningServers(h)[0]?.exit({
      code: 1,
      signal: null,
      logTail: 'zooscope: info: a leader is elected\nzooscope: bad data directory.\nzooscope: info: gone',
    });
    const failure = await outcome;
    expect(failure).toMatchObject({ code: 'LocalServerFailed' });
    expect(failure.message).toContain('bad data directory');
    expect(failure.reason).toEqual({
      key: 'reason.endedCode',
      params: { id: 1, code: 1, cause: 'bad data directory' },
    });
    expect(await getFirstEnsemble(h)).toMatchObject({ state: 'failed', failure: { message: failure.message } });
    expect(h.clock.timers).toBe(0);
  });

  test('can be stopped during the start, which cancels it', async () => {
    const h = createServiceHarness({ autoConnect: false });
    const starting = h.dispatcher.call('s', 'localEnsemble.create', THREE_SERVERS);
    while (h.clients.length === 0) await flushAsyncWork();
    const ensemble = await getFirstEnsemble(h);
    expect(ensemble).toMatchObject({ state: 'starting', phase: 'write' });
    expect(await h.call('localEnsemble.stop', { ensembleId: ensemble?.ensembleId ?? '' })).toMatchObject({
      state: 'stopped',
      failure: null,
    });
    // The user asked for the stop, so the start counts as cancelled, not as failed.
    expect(await starting).toMatchObject({ ok: false, failure: { kind: 'cancelled' } });
    expect(await getFirstEnsemble(h)).toMatchObject({ state: 'stopped', phase: null, failure: null });
    expect(h.localServers.running.size).toBe(0);
  });

  test('can be stopped without a failure while the sample tree is being created', async () => {
    const h = createServiceHarness();
    const starting = h.dispatcher.call('s', 'localEnsemble.create', { ...THREE_SERVERS, sampleTree: true });
    while ((await getFirstEnsemble(h))?.phase !== 'sample') await flushAsyncWork();
    expect(
      await h.call('localEnsemble.stop', { ensembleId: (await getFirstEnsemble(h))?.ensembleId ?? '' }),
    ).toMatchObject({
      state: 'stopped',
      failure: null,
    });
    expect(await starting).toMatchObject({ ok: false, failure: { kind: 'cancelled' } });
    expect(h.clients.every(({ closed }) => closed)).toBe(true);
  });

  test('leave nothing behind if they cannot be saved', async () => {
    const h = createServiceHarness({
      stores: { lab: createMemoryDocumentStore(), profiles: createMemoryDocumentStore() },
    });
    for (const storeName of ['profiles', 'lab'] as const) {
      const store = h.stores[storeName];
      if (store === undefined) throw new TypeError(`no store ${storeName}`);
      store.failing = true;
      expect((await h.fail('localEnsemble.create', THREE_SERVERS)).code).toBe('StoreFailed');
      store.failing = false;
      expect(h.localServers.dirs.size).toBe(0);
      expect(await h.call('profiles.list', {})).toEqual([]);
      expect(await getFirstEnsemble(h)).toBeUndefined();
    }
  });

  test('start when their connection is opened, and only once for concurrent requests', async () => {
    const previous = createServiceHarness();
    const { ensembleId, profileId } = await previous.call('localEnsemble.create', ONE_SERVER);
    await previous.services.close();
    const h = createServiceHarness({ stores: previous.stores });
    await h.call('localEnsemble.list', {});
    h.localServers.port = 20_002;
    const [state] = await Promise.all([
      h.call('connections.open', { profileId }),
      h.call('localEnsemble.start', { ensembleId }),
    ]);
    expect(state.servers).toEqual(['127.0.0.1:20002']);
    expect(h.localServers.running.size).toBe(1);
  });

  test('are listed as stopped after an app restart, and recreate a removed profile when started', async () => {
    const h = createServiceHarness();
    const { ensembleId, profileId } = await h.call('localEnsemble.create', { ...ONE_SERVER, name: 'mine' });
    await h.services.close();
    await flushAsyncWork();
    expect(h.localServers.running.size).toBe(0);
    await h.call('profiles.remove', { id: profileId });
    const restarted = createServiceHarness({ stores: h.stores });
    expect(await restarted.call('localEnsemble.list', {})).toMatchObject([
      { ensembleId, state: 'stopped', name: 'mine', connectString: '127.0.0.1:20001' },
    ]);
    expect(restarted.localServers.running.size).toBe(0);
    const started = await restarted.call('localEnsemble.start', { ensembleId });
    expect((await restarted.call('profiles.list', {}))[0]).toMatchObject({
      id: started.profileId,
      name: 'mine',
      labId: ensembleId,
    });
    expect((await restarted.call('localEnsemble.list', {}))[0]?.profileId).toBe(started.profileId);
    expect((await restarted.fail('localEnsemble.start', { ensembleId: 'none' })).code).toBe('UnknownEnsemble');
  });

  test('from an earlier release are listed, and marked as failed if their files are missing', async () => {
    const stored = { schema: 1, servers: [{ labId: 'old', name: 'of old', dir: '/data/old', profileId: 'p' }] };
    const h = createServiceHarness({ stores: { lab: createMemoryDocumentStore({ kind: 'document', value: stored }) } });
    expect(await h.call('localEnsemble.start', { ensembleId: 'old' })).toMatchObject({
      name: 'of old',
      state: 'running',
      servers: [{ id: 1 }],
    });
    const withoutFiles = createServiceHarness({
      stores: { lab: createMemoryDocumentStore({ kind: 'document', value: stored }) },
    });
    withoutFiles.localServers.read = async () => {
      throw new UsageError('LocalServerFailed', 'the directory is gone');
    };
    expect(await getFirstEnsemble(withoutFiles)).toMatchObject({
      state: 'failed',
      servers: [],
      connectString: null,
      failure: { message: 'the directory is gone' },
    });
    await withoutFiles.call('localEnsemble.remove', { ensembleId: 'old', typedName: 'of old' });
    expect(await withoutFiles.call('localEnsemble.list', {})).toEqual([]);
  });
});

describe('local ensembles', () => {
  test('start with three servers, one leader and one profile that lists all servers', async () => {
    const h = createServiceHarness();
    const ensemble = await h.call('localEnsemble.create', { ...THREE_SERVERS, sampleTree: true });
    expect(ensemble).toMatchObject({
      name: 'Local ensemble',
      state: 'running',
      connectString: '127.0.0.1:20001,127.0.0.1:20002,127.0.0.1:20003',
    });
    expect(rolesOf(ensemble)).toEqual(['follower', 'follower', 'leader']);
    expect(ensemble.servers.map(({ zxid }) => zxid)).toEqual([0x1_0000_0002n, 0x1_0000_0002n, 0x1_0000_0002n]);
    expect((await h.call('profiles.list', {}))[0]).toMatchObject({
      connectString: ensemble.connectString,
      labId: ensemble.ensembleId,
    });
    expect((await h.call('localEnsemble.create', THREE_SERVERS)).name).toBe('Local ensemble 2');
  });

  test('stay in the starting state until the servers serve requests', async () => {
    const h = createServiceHarness();
    h.localServers.electing = false;
    const creating = h.call('localEnsemble.create', THREE_SERVERS);
    while (runningServers(h).length < 3) await flushAsyncWork();
    await h.clock.advance(500);
    expect(await getFirstEnsemble(h)).toMatchObject({ state: 'starting', phase: 'write' });
    h.localServers.elect(serverById(h, 2));
    await h.clock.advance(100);
    expect(rolesOf(await creating)).toEqual(['follower', 'leader', 'follower']);
  });

  test('have no leader after it is killed, and emit an event when a new one is elected', async () => {
    const h = createServiceHarness();
    const { ensembleId } = await h.call('localEnsemble.create', THREE_SERVERS);
    const killed = await h.call('localEnsemble.killServer', { ensembleId, serverId: 3 });
    expect(killed).toMatchObject({ state: 'running', failure: null });
    expect(statesOf(killed)).toEqual(['running', 'running', 'killed']);
    expect(rolesOf(killed)).toEqual([null, null, null]);
    for (const server of runningServers(h)) server.role = null;
    await h.clock.advance(400);
    expect(rolesOf(await getFirstEnsemble(h))).toEqual([null, null, null]);
    h.localServers.elect(serverById(h, 2));
    await h.clock.advance(200);
    expect(rolesOf(h.emitted('localEnsemble.changed').at(-1))).toEqual(['follower', 'leader', null]);
    // Polling stops once there is a leader.
    expect(h.clock.timers).toBe(0);
    expect(statesOf(await h.call('localEnsemble.startServer', { ensembleId, serverId: 3 }))).toEqual([
      'running',
      'running',
      'running',
    ]);
  });

  test('report the loss of the quorum, and poll for roles only for a limited time', async () => {
    const h = createServiceHarness();
    const { ensembleId } = await h.call('localEnsemble.create', THREE_SERVERS);
    await h.call('localEnsemble.stopServer', { ensembleId, serverId: 1 });
    const afterKill = await h.call('localEnsemble.killServer', { ensembleId, serverId: 2 });
    expect(afterKill.state).toBe('noQuorum');
    serverById(h, 3).role = null;
    await h.clock.advance(60_000);
    expect(h.clock.timers).toBe(0);
    expect((await h.call('localEnsemble.start', { ensembleId })).state).toBe('running');
    await h.call('localEnsemble.stop', { ensembleId });
    expect(h.localServers.running.size).toBe(0);
  });

  test('do not restart a deliberately killed server when their connection is opened', async () => {
    const h = createServiceHarness();
    const { ensembleId, profileId } = await h.call('localEnsemble.create', THREE_SERVERS);
    await h.call('localEnsemble.killServer', { ensembleId, serverId: 1 });
    await h.call('connections.open', { profileId });
    expect(statesOf(await getFirstEnsemble(h))).toEqual(['killed', 'running', 'running']);
  });

  test('run with one broken server of three, but fail with two', async () => {
    const h = createServiceHarness();
    h.localServers.broken.add(1);
    const ensemble = await h.call('localEnsemble.create', THREE_SERVERS);
    expect(ensemble).toMatchObject({
      state: 'running',
      failure: null,
      servers: [{ state: 'failed', failure: { message: 'server 1 is broken' } }, {}, {}],
    });
    await h.call('localEnsemble.stop', { ensembleId: ensemble.ensembleId });
    h.localServers.broken.add(2);
    expect((await h.fail('localEnsemble.start', { ensembleId: ensemble.ensembleId })).message).toBe(
      'server 1 is broken',
    );
    expect(await getFirstEnsemble(h)).toMatchObject({ state: 'failed' });
    expect(h.localServers.running.size).toBe(0);
  });

  test('poll for roles slowly while a view is subscribed, and stop afterwards', async () => {
    const h = createServiceHarness();
    await h.call('localEnsemble.create', THREE_SERVERS);
    await h.clock.advance(1_000);
    const before = h.sentCommands.length;
    await h.call('localEnsemble.watch', { on: true });
    await h.clock.advance(10_000);
    expect(h.sentCommands.length - before).toBe(5 * 3);
    await h.call('localEnsemble.watch', { on: false });
    await h.clock.advance(10_000);
    expect(h.sentCommands.length - before).toBe(5 * 3);
    await h.call('localEnsemble.watch', { on: true });
    await h.clock.advance(1);
    expect(h.sentCommands.length - before, 'a poll follows immediately after a pause').toBe(6 * 3);
    h.dispatcher.close();
    expect(h.clock.timers).toBe(0);
  });

  test('notify a subscribed cluster panel of a kill before its next poll', async () => {
    const h = createServiceHarness();
    const { ensembleId, profileId } = await h.call('localEnsemble.create', THREE_SERVERS);
    const { connectionId } = await h.call('connections.open', { profileId });
    await h.call('settings.set', { clusterPollMs: 60_000 });
    await h.call('cluster.watch', { connectionId, on: true });
    await h.clock.advance(100);
    expect(
      h
        .emitted('cluster.changed')
        .at(-1)
        ?.servers.map(({ role }) => role),
    ).toEqual(['follower', 'follower', 'leader']);
    await h.call('localEnsemble.killServer', { ensembleId, serverId: 3 });
    h.localServers.elect(serverById(h, 1));
    await h.clock.advance(500);
    expect(
      h
        .emitted('cluster.changed')
        .at(-1)
        ?.servers.map(({ role, reach }) => role ?? reach),
    ).toEqual(['leader', 'follower', 'down']);
  });

  test('keep the other roles when a follower is killed, and clear all roles when the leader is paused', async () => {
    const h = createServiceHarness();
    const { ensembleId } = await h.call('localEnsemble.create', THREE_SERVERS);
    expect(rolesOf(await h.call('localEnsemble.killServer', { ensembleId, serverId: 1 }))).toEqual([
      null,
      'follower',
      'leader',
    ]);
    await h.call('localEnsemble.startServer', { ensembleId, serverId: 1 });
    await h.clock.advance(500);
    const paused = await h.call('localEnsemble.pauseServer', { ensembleId, serverId: 3 });
    expect([statesOf(paused), rolesOf(paused), paused.state]).toEqual([
      ['running', 'running', 'paused'],
      [null, null, null],
      'running',
    ]);
    expect(serverById(h, 3).paused).toBe(true);
    expect((await h.call('localEnsemble.pauseServer', { ensembleId, serverId: 1 })).state).toBe('noQuorum');
    // Starting the ensemble also resumes its paused servers.
    const started = await h.call('localEnsemble.start', { ensembleId });
    expect([statesOf(started), runningServers(h).map(({ paused: isPaused }) => isPaused)]).toEqual([
      ['running', 'running', 'running'],
      [false, false, false],
    ]);
    await h.call('localEnsemble.resumeServer', { ensembleId, serverId: 1 });
    expect(statesOf(await getFirstEnsemble(h))).toEqual(['running', 'running', 'running']);
  });

  test('restart a server as a new process, and ignore a pause of a stopped server', async () => {
    const h = createServiceHarness();
    const { ensembleId } = await h.call('localEnsemble.create', THREE_SERVERS);
    const before = serverById(h, 2);
    expect(statesOf(await h.call('localEnsemble.restartServer', { ensembleId, serverId: 2 }))).toEqual([
      'running',
      'running',
      'running',
    ]);
    expect(serverById(h, 2)).not.toBe(before);
    await h.call('localEnsemble.stopServer', { ensembleId, serverId: 2 });
    expect(statesOf(await h.call('localEnsemble.pauseServer', { ensembleId, serverId: 2 }))).toEqual([
      'running',
      'stopped',
      'running',
    ]);
    expect(await h.call('localEnsemble.files', { ensembleId, serverId: 2 })).toMatchObject({
      configFile: '/server-2/zoo.cfg',
      cut: false,
    });
  });

  test('do not count observers towards the quorum', async () => {
    const h = createServiceHarness();
    expect(await h.fail('localEnsemble.create', createLocalEnsembleOptions({ observers: 1 }))).toMatchObject({
      code: 'BadOptions',
    });
    const { ensembleId, servers } = await h.call(
      'localEnsemble.create',
      createLocalEnsembleOptions({ servers: 3, observers: 2 }),
    );
    expect(servers.map(({ observer }) => observer)).toEqual([false, false, false, true, true]);
    expect(rolesOf(await getFirstEnsemble(h)).slice(3)).toEqual(['observer', 'observer']);
    await h.call('localEnsemble.killServer', { ensembleId, serverId: 1 });
    expect((await getFirstEnsemble(h))?.state).toBe('running');
    expect((await h.call('localEnsemble.killServer', { ensembleId, serverId: 2 })).state).toBe('noQuorum');
  });

  test('are deleted with their connection and profile, but only if the typed name matches', async () => {
    const h = createServiceHarness();
    const { ensembleId, profileId, name } = await h.call('localEnsemble.create', THREE_SERVERS);
    await h.call('connections.open', { profileId });
    expect(await h.fail('localEnsemble.remove', { ensembleId, typedName: 'local ensemble' })).toMatchObject({
      code: 'NameMismatch',
    });
    expect(runningServers(h)).toHaveLength(3);
    h.localServers.remove = async () => {
      throw new UsageError('LocalServerFailed', 'a file is in use');
    };
    expect(await h.fail('localEnsemble.remove', { ensembleId, typedName: name })).toMatchObject({
      message: 'a file is in use',
    });
    expect((await h.call('localEnsemble.start', { ensembleId })).state).toBe('running');
    h.localServers.remove = async (dir) => void h.localServers.dirs.delete(dir);
    await h.call('localEnsemble.remove', { ensembleId, typedName: name });
    expect(h.emitted('localEnsemble.removed')).toEqual([{ ensembleId }]);
    expect([h.localServers.running.size, h.localServers.dirs.size]).toEqual([0, 0]);
    expect([
      await h.call('localEnsemble.list', {}),
      await h.call('profiles.list', {}),
      await h.call('connections.list', {}),
    ]).toEqual([[], [], []]);
    expect((await h.fail('localEnsemble.start', { ensembleId })).code).toBe('UnknownEnsemble');
  });
});
