/** Tests what viewers can reach, and several windows on one backend, with the real services and a simulated server. */
// @module-tag slow

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { createCallDispatcher } from '#app/backend/node/dispatcher.ts';
import type { AppServices } from '#app/backend/service/services.ts';
import { createViewerServices } from '#app/backend/service/viewer-services.ts';
import { WINDOW_RETURN_MS } from '#app/connections/service/window-connections.ts';
import type { CommandName, CommandParams, CommandResult, EventName } from '#app/shared/contract/contract.ts';
import { getErrorText } from '#core/base/keyed-message.ts';
import { createReadAccount } from '#core/client/read-policy.ts';
import type { RequestSize } from '#core/client/request-size.ts';
import { createSeededRandom, randomIntBelow } from '#core/base/random.ts';
import { OPEN_ACL } from '#core/model/acl.ts';
import { createLensesFeature } from '#features/lenses/service/register.ts';
import { createBackend as createOverviewFeature } from '#features/overview/service/register.ts';
import { createBackend as createSearchFeature } from '#features/search/service/register.ts';
import { VIEWER_ACCESS } from '#hosts/web/viewer-access.ts';
import { createLocalEnsembleOptions } from '../../support/local-ensemble-options.ts';
import {
  createMemoryDocumentStore,
  createProfileDraft,
  createServiceHarness,
} from '../../unit/app/shared/service/service-harness.ts';
import { DistantApp } from './app.ts';
import { listTreePaths } from './server.ts';

/** These lists are stated here, so that a change in src cannot widen them unnoticed. */
const CALLS = `acl.read app.info cluster.status cluster.watch connections.close connections.list connections.open
  connections.reopen feed.history lenses.explain lenses.find lenses.listSecretPatterns lenses.read
  lenses.readRevisions lenses.readSample node.read node.stat node.summaries overview.detectUsages profiles.list
  search.listChanges search.run settings.get subscriptions.end subscriptions.readAhead tree.children tree.stats
  unread.load unread.readStats watches.add watches.list watches.remove window.setClosedConnections`.split(/\s+/);
const EVENTS = `cluster.changed connections.changed connections.closed feed.entries lenses.progress profiles.changed
  search.progress settings.changed subscriptions.invalidated subscriptions.outdated subscriptions.polling
  subscriptions.values watches.changed`.split(/\s+/);
const SEARCH = { scanId: 's', zoneMinutes: 0, nodesPerSecondMax: null };

function openWindow({ server }: DistantApp, services: AppServices) {
  const dispatcher = createCallDispatcher(services);
  const events: string[] = [];
  dispatcher.onEvent((name) => events.push(name));
  const send = (name: string, params: unknown) => server.run(dispatcher.call('call', name, params));
  async function call<N extends CommandName>(name: N, params: CommandParams<N>): Promise<CommandResult<N>> {
    const outcome = await send(name, params);
    if (!outcome.ok) throw new Error(`${outcome.failure.code}: ${outcome.failure.message}`);
    return outcome.value as CommandResult<N>;
  }
  return { events, send, call, close: () => dispatcher.close() };
}

/** The owner has one private connection open, and shares another. Only Ann's password is saved. */
async function start(paths = ['/a']) {
  const owner = await DistantApp.start(paths, 2);
  const auth = [
    { id: null, scheme: 'digest', user: 'ann', secret: 'a' },
    { id: null, scheme: 'digest', user: 'bob' },
  ];
  const draft = createProfileDraft({ name: 'shared', connectString: 'zk:2181', auth });
  const profile = await owner.call('profiles.save', draft);
  const services = createViewerServices(owner.services, VIEWER_ACCESS, [
    createSearchFeature(),
    createLensesFeature(undefined),
    createOverviewFeature(),
  ]);
  const viewer = openWindow(owner, services);
  expect(await viewer.call('profiles.list', {})).toEqual([]);
  await owner.call('sharing.set', { profileId: profile.id, isShared: true });
  const { connectionId } = await viewer.call('connections.open', { profileId: profile.id });
  await owner.sleep(100);
  return { owner, viewer, services, profile, draft, connectionId };
}

test('of all calls, a viewer gets only the listed ones, and none on a connection that is not shared', async () => {
  const { owner, viewer, connectionId } = await start();
  const profileId = (await owner.call('profiles.list', {}))[0]!.id;
  const params = {
    ...SEARCH,
    profileId,
    path: '/a',
    root: '/',
    paths: ['/a'],
    below: null,
    known: [],
    lens: 'kafka',
    all: false,
    filter: 'a',
    wideAbove: null,
    kind: 'data',
    watchId: 'w',
    afterSeq: 0,
    sinceMs: 0,
    on: true,
    id: 'i',
    isLikely: true,
    sessionsMaxAgeMs: 0,
    paused: false,
    connectionIds: [],
    knownLineage: null,
  };
  const allowed: string[] = [];
  for (const name of [...Object.keys(owner.services.commands), 'constructor'].sort()) {
    const outcome = await viewer.send(name, { ...params, connectionId: owner.connectionId });
    const result = outcome.ok ? outcome.value : outcome.failure.code;
    if (result === 'ViewOnly') continue;
    allowed.push(name);
    const isGlobal = /^(app|settings|profiles)\.|connections.list|SecretPatterns/.test(name);
    expect(isGlobal ? null : result, name).toBeOneOf([null, 'UnknownConnection', 'UnknownProfile']);
  }
  expect(allowed).toEqual(CALLS);
  expect(await owner.call('connections.list', {})).toMatchObject([{ connectionId: owner.connectionId }]);
  expect(await viewer.call('profiles.list', {})).toMatchObject([{ name: 'shared', auth: [] }]);
  const states = await viewer.call('connections.list', {});
  expect(states.map((each) => [each.connectionId, each.target])).toEqual([[connectionId, undefined]]);
});

test("of all events, a viewer gets only the listed ones, and none of the owner's", async () => {
  const { owner, viewer, services } = await start();
  viewer.events.length = 0;
  const names = Object.keys(owner.services.eventSchemas).sort() as EventName[];
  const [state] = await viewer.call('connections.list', {});
  const payload = Object.assign([], state, { state: 'kept', dryRun: true }) as never;
  for (const name of EVENTS.filter((each) => each !== 'cluster.changed'))
    owner.services.graph.emit(name as EventName, payload);
  expect(viewer.events).toEqual([]);
  for (const name of names) services.graph.emit(name, payload);
  expect(viewer.events).toEqual(EVENTS);
});

test('the session has only the saved password, cannot write, and reveals no digest hash', async () => {
  const { owner, viewer, services, profile, connectionId } = await start();
  const secrets = [{ id: profile.auth[1]!.id, secret: 'b' }];
  await owner.call('connections.provideSecrets', { profileId: profile.id, secrets, keep: true });
  const own = await owner.call('connections.open', { profileId: profile.id });
  await owner.call('connections.allowWrites', { connectionId: own.connectionId, allowed: true });
  const direct = owner.server.connectDirectly();
  let hash = '';
  for (const user of ['bob', 'ann']) {
    hash = (await owner.call('acl.digest', { user, password: user[0]! })).id;
    await owner.server.run(
      direct.create(`/${user}`, null, { acl: [{ ...OPEN_ACL[0]!, id: { scheme: 'digest', id: hash } }] }),
    );
  }
  await owner.call('node.read', { connectionId: own.connectionId, path: '/bob' });
  await expect(viewer.call('node.read', { connectionId, path: '/bob' })).rejects.toThrow('NoAuth');
  expect((await viewer.call('acl.read', { connectionId, path: '/ann' })).acl).toMatchObject([{ id: { id: 'ann:x' } }]);
  const guess = { ...SEARCH, filter: `acl "digest:${hash}"` };
  expect(await owner.call('search.run', { ...guess, connectionId: own.connectionId })).toMatchObject({ found: 1 });
  expect(await viewer.call('search.run', { ...guess, connectionId })).toMatchObject({ found: 0 });
  expect(await viewer.call('search.run', { ...SEARCH, filter: 'acl digest:ann', connectionId })).toMatchObject({
    found: 1,
  });
  const { client } = services.graph.connections.get(connectionId);
  await expect(owner.server.run(client.delete('/a', -1))).rejects.toMatchObject({ code: 'ViewOnly' });
});

test.each(['unsharing', 'removing', 'editing', 'the last viewer leaving'])('%s ends the session', async (action) => {
  const {
    owner,
    viewer,
    services,
    profile: { id },
    draft,
    connectionId,
  } = await start();
  await viewer.call('window.setClosedConnections', { connectionIds: [] });
  const { client } = services.graph.connections.get(connectionId);
  if (action === 'unsharing') await owner.call('sharing.set', { profileId: id, isShared: false });
  else if (action === 'removing') await owner.call('profiles.remove', { id });
  else if (action === 'editing') await owner.call('profiles.save', { ...draft, id, auth: [] });
  else viewer.close();
  await owner.sleep(action.endsWith('leaving') ? WINDOW_RETURN_MS + 100 : 100);
  expect(client.state).toBe('closed');
  const { ok } = await openWindow(owner, services).send('connections.open', { profileId: id });
  expect(ok).toBe(action !== 'unsharing' && action !== 'removing');
});

test('a viewer replaces the shared session, and the new one cannot write either', async () => {
  const { owner, viewer, services, connectionId } = await start();
  const before = services.graph.connections.get(connectionId).client;
  const state = await viewer.call('connections.reopen', { connectionId });
  expect([state.connectionId, state.target, before.state]).toEqual([connectionId, undefined, 'closed']);
  await viewer.call('node.read', { connectionId, path: '/a' });
  const { client } = services.graph.connections.get(connectionId);
  await expect(owner.server.run(client.delete('/a', -1))).rejects.toMatchObject({ code: 'ViewOnly' });
});

test('viewers get no wide list, 50 watches, and a budget that leaves room for clicks', async () => {
  const { owner, viewer, profile, connectionId } = await start([...listTreePaths('/wide', [20_001]), '/large']);
  await expect(viewer.call('tree.children', { connectionId, path: '/wide', wideAbove: null })).rejects.toThrow(
    'too many',
  );
  expect(await viewer.call('search.run', { ...SEARCH, connectionId, filter: 'large' })).toMatchObject({
    found: 1,
    unlistedPath: '/wide',
  });
  const watch = (n: number) => viewer.call('watches.add', { connectionId, path: `/wide/n${n}`, kind: 'data' });
  for (let n = 0; n < 50; n++) await watch(n);
  await expect(watch(50)).rejects.toThrow('TooManyWatches');
  await owner.server.populate(listTreePaths('/large', [20]).slice(1), 900_000);
  const search = () => viewer.call('search.run', { ...SEARCH, connectionId, filter: 'below /large value x' });
  await search();
  await expect(search()).rejects.toThrow('shared read budget');
  const click = () => viewer.send('node.read', { connectionId, path: '/large/n0' });
  let clicks = 0;
  while (clicks < 20 && (await click()).ok) clicks++;
  expect(clicks).toBeOneOf([11, 12]);
  await owner.sleep(10_000);
  expect((await click()).ok).toBe(true);
  await viewer.call('connections.close', { connectionId });
  const again = await viewer.call('connections.open', { profileId: profile.id });
  await expect(viewer.call('search.run', { ...SEARCH, connectionId: again.connectionId, filter: 'a' })).rejects.toThrow(
    'budget',
  );
});

test('the stored sample of shared connections opens', async () => {
  const value: unknown = JSON.parse(readFileSync('test/vectors/stored/d8b5a662/shared-connections.json', 'utf8'));
  const h = createServiceHarness({
    stores: { 'shared-connections': createMemoryDocumentStore({ kind: 'document', value }) },
  });
  expect(await h.call('sharing.list', {})).toEqual(['3f9a1c07b2d84e65']);
});

test("a viewer's route to a local ensemble reaches only that ensemble's servers", async () => {
  const { services, call } = createServiceHarness();
  const local = await call('localEnsemble.create', createLocalEnsembleOptions());
  const typed = await call('profiles.save', createProfileDraft({ name: 'typed' }));
  const directories: (string | undefined)[] = [];
  const viewers = createViewerServices(services, VIEWER_ACCESS, [], ({ localEnsembleDirectory }) => {
    directories.push(localEnsembleDirectory);
    return { transport: services.graph.ports.transport, close: () => undefined };
  });
  const dispatcher = createCallDispatcher(viewers);

  for (const profileId of [local.profileId, typed.id]) {
    await call('sharing.set', { profileId, isShared: true });
    await dispatcher.call('call', 'connections.open', { profileId });
  }
  expect(directories).toEqual([`/data/${local.ensembleId}`, undefined]);
});

test('in a random sequence, a session lasts exactly while a window shows it', async () => {
  const app = await DistantApp.start([], 2);
  const profileId = (await app.call('profiles.list', {}))[0]!.id;
  const windows = [0, 1, 2].map(() => openWindow(app, app.services));
  for (const each of windows) await each.call('window.setClosedConnections', { connectionIds: [] });
  const random = createSeededRandom(1);
  let showing = new Set(windows);
  const ids = [app.connectionId];
  for (let step = 0; step < 80; step++) {
    const window = windows[randomIntBelow(random, windows.length)]!;
    if (showing.delete(window)) await window.call('connections.close', { connectionId: ids.at(-1)! });
    else {
      const { connectionId } = await window.call('connections.open', { profileId });
      await window.call('window.setClosedConnections', { connectionIds: [] });
      if (showing.size === 0) ids.push(connectionId);
      showing = showing.size === 0 ? new Set(windows) : showing.add(window);
    }
    expect((await app.call('connections.list', {})).map((each) => each.connectionId)).toEqual(
      showing.size === 0 ? [] : ids.slice(-1),
    );
  }
  expect(ids.length).toBeGreaterThan(2);
});

test.each([
  ['long', 100, 100_000, 1],
  ['short', 2_010, 10, 2_000],
])(
  'viewers who open many %s missing paths get a limited number of watches, and polls',
  async (_what, count, length, expected) => {
    const { owner, viewer, services, connectionId } = await start();
    const { client } = services.graph.connections.get(connectionId);
    const before = client.load.watches;
    const toPath = (n: number) => `/${String(n).padStart(length, 'x')}`;
    const subscribe = (n: number) => ({ path: toPath(n), subscription: { id: `${n}`, readsAll: false } });
    for (let n = 0; n < count; n++)
      expect(await viewer.send('node.read', { connectionId, ...subscribe(n) })).toMatchObject({
        failure: { code: 'NoNode' },
      });
    expect(client.load.watches - before).toBe(expected);
    for (let n = expected; n < count - 1; n++) await viewer.call('subscriptions.end', { connectionId, id: `${n}` });
    viewer.events.length = 0;
    await owner.server.run(owner.server.connectDirectly().create(toPath(count - 1), null, { acl: OPEN_ACL }));
    await owner.sleep(20_000);
    expect(viewer.events).toContain('subscriptions.outdated');

    await viewer.call('subscriptions.end', { connectionId, id: '0' });
    await owner.sleep(2_000);
    expect(client.load.watches - before).toBe(expected - 1);
    await viewer.send('node.read', { connectionId, ...subscribe(count) });
    expect(client.load.watches - before).toBe(expected);
  },
);

test("the owner's watches have no such limit, and a viewer cannot add one on a very long path", async () => {
  const { owner, viewer, connectionId } = await start();
  const { client } = owner.services.graph.connections.get(owner.connectionId);
  const before = client.load.watches;
  for (const id of ['1', '2', '3']) {
    const params = {
      connectionId: owner.connectionId,
      path: `/${id.repeat(100_000)}`,
      subscription: { id, readsAll: false },
    };
    await expect(owner.call('node.read', params)).rejects.toThrow('NoNode');
  }
  expect(client.load.watches - before).toBe(3);
  const watch = (length: number) =>
    viewer.call('watches.add', { connectionId, path: '/'.padEnd(length, 'x'), kind: 'exists' });
  await watch(2_000);
  await expect(watch(2_001)).rejects.toThrow('more than 2000 bytes');
});

test('after a lost server, no message sends a viewer to a control or a command that they lack', async () => {
  const { owner, viewer, services, connectionId } = await start();
  const { readPolicy } = services.graph.connections.get(connectionId).scheduler;
  const size = { isLarge: true, isHeavy: true, bytes: 600_000, reservedBytes: 600_000 } as RequestSize;
  const toRead = (path: string, childCount: number) => ({
    account: createReadAccount('interactive'),
    path,
    size: { ...size, childCount },
  });
  const reads = [toRead('/list', 5_000), toRead('/value', 0), toRead('/other', 0)];
  const messages = new Map<string, string>();
  for (let loss = 0; loss < 6; loss++) {
    const atMs = services.graph.ports.clock.wallMs();
    const probe = () => Promise.resolve('closed' as const);
    readPolicy.backoff.record({
      server: 'zk:2181',
      others: [],
      atMs,
      heavyReads: reads.slice(0, 2),
      mayBeCached: false,
      probe,
    } as never);
    // The first wait lasts until the message about an overdue server.
    for (let step = 0; step < (loss === 0 ? 9 : 1); step++) await owner.sleep(70_000);
    const banner = (await viewer.call('connections.list', {}))[0]?.largeReadLoss?.reason;
    const errors = [...reads.map((read) => readPolicy.checkLoss(read)), readPolicy.checkPause()];
    for (const each of [banner, ...errors.map((error) => error && getErrorText(error))])
      if (typeof each === 'object' && each !== null) messages.set(each.key, each.text);
  }
  expect([...messages.keys()].sort()).toEqual(
    ['largeReadsPaused', 'viewerHeldList', 'viewerHeldValue', 'viewerWaiting'].map((name) => `client.${name}`),
  );
  expect([...messages.values()].join()).not.toMatch(/Resume|export|job|Check/);
});

test('the owner sees a list that is held for viewers, and resumes it for them', async () => {
  const { owner, viewer, services, profile, connectionId } = await start();
  const { backoff } = services.graph.connections.get(connectionId).scheduler.readPolicy;
  const window = openWindow(owner, owner.services);
  const list = { path: '/a', size: { isLarge: true, isHeavy: true, childCount: 3_001 } };
  const probe = () => Promise.resolve('voting' as const);
  expect(await window.call('sharing.listReadPauses', {})).toEqual([]);

  for (let cut = 0; cut < 2; cut++) {
    const atMs = services.graph.ports.clock.wallMs();
    const times = { atMs, lastReplyAtMs: atMs };
    backoff.record({ server: 'zk:2181', others: [], ...times, heavyReads: [list], mayBeCached: false, probe });
    await owner.sleep(70_000);
  }
  expect(window.events).toContain('sharing.readPausesChanged');
  expect(await window.call('sharing.listReadPauses', {})).toMatchObject([
    { profileId: profile.id, reason: { key: 'client.heldList' } },
  ]);

  await window.call('sharing.resumeLargeReads', { profileId: profile.id });
  expect([backoff.findRefusal(list), await window.call('sharing.listReadPauses', {})]).toEqual([null, []]);
  expect((await viewer.call('connections.list', {}))[0]?.largeReadLoss).toBeUndefined();
});
