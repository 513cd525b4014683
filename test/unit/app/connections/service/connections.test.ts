import { describe, expect, test } from 'vitest';
import { flushAsyncWork } from '../../shared/service/fake-clock.ts';
import { createServiceHarness, createProfileDraft } from '../../shared/service/service-harness.ts';

describe('opening a connection', () => {
  test('returns immediately while connecting, and reports the state through events', async () => {
    const h = createServiceHarness({ autoConnect: false });
    const { id } = await h.call(
      'profiles.save',
      createProfileDraft({ connectString: 'zk1:2181,[::1]:2182/app', readOnly: true, colour: 'red' }),
    );
    const state = await h.call('connections.open', { profileId: id });
    expect(state).toMatchObject({
      profileId: id,
      state: 'connecting',
      server: null,
      servers: ['zk1:2181', '[::1]:2182'],
      chroot: '/app',
      readOnly: true,
      colour: 'red',
    });
    await h.clock.advance(300);
    h.client.connect(1);
    await h.clock.advance(300);
    expect(h.emitted('connections.changed').at(-1)).toMatchObject({ state: 'connected', server: '[::1]:2182' });
    expect(await h.call('connections.list', {})).toMatchObject([{ state: 'connected' }]);
    expect((await h.call('profiles.list', {}))[0]?.lastOpenedMs).not.toBeNull();
  });

  test("passes the profile's settings and secrets to the client", async () => {
    const h = createServiceHarness();
    await h.open({
      sessionTimeoutMs: 9_000,
      connectTimeoutMs: 800,
      canBeReadOnly: true,
      juteMaxBuffer: 4_000_000,
      auth: [{ id: null, scheme: 'digest', user: 'ann', secret: 'pa55' }],
    });
    expect(h.client.options).toMatchObject({
      sessionTimeoutMs: 9_000,
      connectTimeoutMs: 800,
      canBeReadOnly: true,
      juteMaxBuffer: 4_000_000,
      auth: [{ scheme: 'digest', auth: new TextEncoder().encode('ann:pa55') }],
    });
  });

  test('reuses one connection for repeated and concurrent calls', async () => {
    const h = createServiceHarness();
    const { id } = await h.call('profiles.save', createProfileDraft());
    const [first, second] = await Promise.all([
      h.call('connections.open', { profileId: id }),
      h.call('connections.open', { profileId: id }),
    ]);
    expect(second.connectionId).toBe(first.connectionId);
    expect((await h.call('connections.open', { profileId: id })).connectionId).toBe(first.connectionId);
    expect(h.clients.length).toBe(1);
  });

  test('fails with UnknownProfile for an unknown profile', async () => {
    const h = createServiceHarness();
    expect(await h.fail('connections.open', { profileId: 'nobody' })).toMatchObject({
      code: 'UnknownProfile',
      kind: 'usage',
    });
  });
});

describe('a missing chroot', () => {
  test('is reported after the root is read, and makeChroot creates it with its parents and reconnects', async () => {
    const h = createServiceHarness();
    // The fake client ignores chroots, so this hook simulates a chroot that does not exist.
    h.ensemble.before = (_operation, path, client) => {
      if (client.chroot !== '' && path === '/') h.ensemble.node('/team/app');
    };
    const connectionId = await h.open({ connectString: 'zk1:2181/team/app' });
    await h.clock.advance(300);
    expect(await h.fail('node.read', { connectionId, path: '/' })).toMatchObject({ code: 'NoNode' });
    expect((await h.call('connections.list', {}))[0]?.chrootMissing).toBe(true);

    const state = await h.call('connections.createChroot', { connectionId });
    expect(state.chrootMissing).toBeUndefined();
    expect([...h.ensemble.nodes.keys()]).toEqual(expect.arrayContaining(['/team', '/team/app']));
    expect(h.clients.map(({ chroot, closed }) => [chroot, closed])).toEqual([
      ['/team/app', true],
      ['', true],
      ['/team/app', false],
    ]);
  });

  test('cannot be created on a read-only connection', async () => {
    const h = createServiceHarness();
    const connectionId = await h.open({ connectString: 'zk1:2181/app', readOnly: true });
    expect(await h.fail('connections.createChroot', { connectionId })).toMatchObject({ code: 'ReadOnlyConnection' });
    expect(h.clients).toHaveLength(1);
  });
});

describe('writes on a read-only connection', () => {
  test.each(['by itself', 'on demand'])(
    'can be allowed for ten minutes without changing the profile, and the permission ends %s',
    async (trigger) => {
      const h = createServiceHarness();
      const connectionId = await h.open({ readOnly: true });
      expect(await h.call('connections.allowWrites', { connectionId, allowed: true })).toMatchObject({
        readOnly: false,
        writableUntilMs: h.clock.wallMs() + 600_000,
      });
      await h.clock.advance(599_000);
      expect(await h.call('connections.list', {})).toMatchObject([{ readOnly: false }]);
      expect(await h.call('profiles.list', {})).toMatchObject([{ readOnly: true }]);
      if (trigger === 'on demand') await h.call('connections.allowWrites', { connectionId, allowed: false });
      await h.clock.advance(trigger === 'on demand' ? 300 : 1_300);
      expect(h.emitted('connections.changed').at(-1)?.readOnly).toBe(true);
      expect(await h.fail('connections.createChroot', { connectionId })).toMatchObject({ code: 'ReadOnlyConnection' });
    },
  );
});

test.each([
  ['production', true],
  ['development', false],
] as const)('ending write access on a writable %s connection locks it: %s', async (environment, isLocked) => {
  const h = createServiceHarness();
  const connectionId = await h.open({ environment, readOnly: false });
  await h.clock.advance(300);
  await h.call('connections.allowWrites', { connectionId, allowed: false });
  await h.clock.advance(300);
  expect(h.emitted('connections.changed').at(-1)?.readOnly).toBe(isLocked);
  expect(await h.call('profiles.list', {})).toMatchObject([{ readOnly: false }]);
  expect(await h.call('connections.allowWrites', { connectionId, allowed: true })).toMatchObject({ readOnly: false });
});

describe('connection state', () => {
  test('changes are throttled to a few events per second', async () => {
    const h = createServiceHarness();
    const connectionId = await h.open();
    await h.clock.advance(1_000);
    const before = h.emitted('connections.changed').length;
    for (let i = 0; i < 200; i++) {
      await h.call('node.stat', { connectionId, path: '/' });
      await h.clock.advance(10);
    }
    const eventCount = h.emitted('connections.changed').length - before;
    expect(eventCount).toBeGreaterThan(4);
    expect(eventCount).toBeLessThanOrEqual(9);
    await h.clock.advance(1_000);
    expect(h.emitted('connections.changed').at(-1)?.totals).toEqual({ requests: 203, bytesOut: 2_030, bytesIn: 4_060 });
  });

  test('keeps the start time of an outage when its reason changes', async () => {
    const h = createServiceHarness();
    await h.open();
    h.client.change('connecting', 'the server closed the connection');
    const [before] = await h.call('connections.list', {});
    await h.clock.advance(1_500);
    h.client.change('connecting', 'connection refused');
    expect(await h.call('connections.list', {})).toMatchObject([{ sinceMs: before?.sinceMs }]);
  });

  test('changes appear in the feed, with a gap entry after a reconnect', async () => {
    const h = createServiceHarness();
    const connectionId = await h.open();
    h.client.change('connecting', 'the server closed the connection');
    await h.clock.advance(1_500);
    h.client.connect(1);
    const feed = await h.call('feed.history', { connectionId, afterSeq: 0 });
    expect(feed.map(({ kind, type }) => `${kind} ${type}`)).toEqual([
      'session connected',
      'session connecting',
      'gap disconnected',
      'session connected',
    ]);
    expect(feed[1]?.detail).toBe('the server closed the connection');
    expect(feed[2]?.detail).toBe('disconnected for 1500 ms');
    expect(feed.map(({ seq }) => seq)).toEqual([1, 2, 3, 4]);
  });

  test('does not show an expiry if the session owned no ephemeral znodes, because the session is replaced', async () => {
    const h = createServiceHarness();
    const connectionId = await h.open();
    await h.clock.advance(300);
    const ephemeral = {
      connectionId,
      path: '/mine',
      kind: 'ephemeral',
      data: null,
      acl: null,
      ttlMs: null,
      parents: false,
    } as const;
    await h.call('node.create', ephemeral);
    const { token } = await h.call('node.deletePreview', { connectionId, path: '/mine', limit: 10, jobId: 'p' });
    await h.call('node.delete', { connectionId, path: '/mine', token, jobId: 'd' });
    h.client.expire();
    await flushAsyncWork();
    await h.clock.advance(300);
    expect(h.clients.length).toBe(2);
    expect((await h.call('connections.list', {}))[0]).toMatchObject({ connectionId, state: 'connected' });
    expect(h.emitted('connections.changed').map(({ state }) => state)).not.toContain('expired');
    // If the new session also expires immediately, the next attempt is delayed.
    h.client.expire();
    await flushAsyncWork();
    expect(h.clients.length).toBe(2);
    expect((await h.call('connections.list', {}))[0]?.state).toBe('connecting');
    await h.clock.advance(10_000);
    expect(h.clients.length).toBe(3);
    expect((await h.call('connections.list', {}))[0]?.state).toBe('connected');
  });

  test('stays expired and lists the lost ephemeral znodes until the connection is reopened under the same id', async () => {
    const h = createServiceHarness();
    const connectionId = await h.open({ auth: [{ id: null, scheme: 'digest', user: 'ann', secret: 'a' }] });
    await h.call('connections.addAuth', { connectionId, scheme: 'digest', user: 'bob', secret: 'b' });
    await h.call('node.create', {
      connectionId,
      path: '/mine',
      kind: 'ephemeral',
      data: null,
      acl: null,
      ttlMs: null,
      parents: false,
    });
    h.client.expire();
    await h.clock.advance(300);
    expect((await h.call('connections.list', {}))[0]).toMatchObject({
      state: 'expired',
      reason: 'the session has expired',
      lostEphemerals: { count: 1, first: ['/mine'] },
    });
    expect(await h.fail('node.stat', { connectionId, path: '/' })).toMatchObject({
      code: 'SessionExpired',
      layer: 'session',
      hint: 'hint.reopen',
    });
    const state = await h.call('connections.reopen', { connectionId });
    await flushAsyncWork();
    expect(state.connectionId).toBe(connectionId);
    expect(state.lostEphemerals).toBeUndefined();
    expect(h.clients.length).toBe(2);
    expect(h.client.options.auth?.map(({ auth }) => new TextDecoder().decode(auth))).toEqual(['ann:a', 'bob:b']);
    expect(await h.call('node.stat', { connectionId, path: '/' })).not.toBeNull();
    const feed = await h.call('feed.history', { connectionId, afterSeq: 0 });
    expect(feed.map(({ type }) => type)).toEqual([
      'connected',
      'addAuth',
      'create',
      'expired',
      'newSession',
      'connected',
    ]);
  });

  test('recovers from an expiry with a new session when the profile is opened again', async () => {
    const h = createServiceHarness();
    const connectionId = await h.open();
    h.client.expire();
    const [profile] = await h.call('profiles.list', {});
    expect((await h.call('connections.open', { profileId: profile?.id ?? '' })).connectionId).toBe(connectionId);
    expect(h.clients.length).toBe(2);
  });

  test('stays connected when added credentials are rejected', async () => {
    const h = createServiceHarness();
    h.ensemble.refusedSchemes.add('sasl');
    const connectionId = await h.open();
    expect(await h.fail('connections.addAuth', { connectionId, scheme: 'sasl', user: '', secret: 'x' })).toMatchObject({
      kind: 'server',
      code: 'AuthFailed',
      layer: 'auth',
      hint: 'hint.checkCredentials',
    });
    expect((await h.call('connections.list', {}))[0]?.state).toBe('connected');
  });
});

describe('reopening a connection', () => {
  test('opens one session for concurrent calls, and leaves none if the connection is closed meanwhile', async () => {
    const h = createServiceHarness();
    const connectionId = await h.open();
    await Promise.all([h.call('connections.reopen', { connectionId }), h.call('connections.reopen', { connectionId })]);
    expect(h.clients.length).toBe(2);
    const reopening = h.dispatcher.call('r', 'connections.reopen', { connectionId });
    await flushAsyncWork();
    await h.call('connections.close', { connectionId });
    await reopening;
    expect(h.clients.every(({ closed }) => closed)).toBe(true);
  });

  test('leaves no session open if the app shuts down during the open', async () => {
    const h = createServiceHarness();
    const { id } = await h.call('profiles.save', createProfileDraft());
    const opening = h.dispatcher.call('o', 'connections.open', { profileId: id });
    await h.services.close();
    await opening;
    expect(h.clients.every(({ closed }) => closed)).toBe(true);
  });
});

describe('closing a connection', () => {
  test('closes the session, emits an event and leaves no timer', async () => {
    const h = createServiceHarness();
    const connectionId = await h.open();
    await h.call('node.stat', { connectionId, path: '/' });
    await h.call('connections.close', { connectionId });
    expect(h.client.closed).toBe(true);
    expect(h.emitted('connections.closed')).toEqual([{ connectionId }]);
    expect(await h.fail('node.stat', { connectionId, path: '/' })).toMatchObject({ code: 'UnknownConnection' });
    await h.call('connections.close', { connectionId });
    expect(h.clock.timers).toBe(0);
  });

  test('happens for all connections when the app shuts down', async () => {
    const h = createServiceHarness();
    await h.open();
    await h.open({ name: 'other' });
    await h.services.close();
    await h.services.close();
    expect(h.clients.map(({ closed }) => closed)).toEqual([true, true]);
    expect(h.clock.timers).toBe(0);
  });
});

describe('the command log', () => {
  test('records every request and sends the entries in batches once they have been asked for', async () => {
    const h = createServiceHarness();
    const connectionId = await h.open();
    await h.call('node.stat', { connectionId, path: '/' });
    await h.fail('node.read', { connectionId, path: '/gone' });
    await h.clock.advance(300);
    const log = await h.call('requests.history', { connectionId, afterSeq: 0 });
    expect(log).toMatchObject([
      // The first request reads the ensemble configuration. The fake ensemble has none, so the result is NoNode.
      { seq: 1, operation: 'getData', path: '/zookeeper/config', result: 'NoNode' },
      // The next two read the ensemble's fingerprint.
      { seq: 2, path: '/' },
      { seq: 3, path: '/' },
      { seq: 4, operation: 'exists', path: '/', result: 'Ok', server: 'zk1:2181' },
      { seq: 5, operation: 'getData', path: '/gone', result: 'NoNode' },
    ]);
    expect(h.emitted('requests.entries')).toEqual([]);
    expect(await h.call('requests.history', { connectionId, afterSeq: 1 })).toEqual(log.slice(1));

    await h.call('node.stat', { connectionId, path: '/' });
    await h.clock.advance(300);
    expect(h.emitted('requests.entries')).toEqual([await h.call('requests.history', { connectionId, afterSeq: 0 })]);
  });

  test('sends only the newest entry of a burst, and keeps all in its history', async () => {
    const h = createServiceHarness();
    const connectionId = await h.open();
    await h.call('requests.history', { connectionId, afterSeq: 0 });
    await h.clock.advance(1_000);
    for (let i = 0; i < 3; i++) {
      const paths = Array.from({ length: 500 }, (_, n) => `/n${i}-${n}`);
      await h.call('tree.stats', { connectionId, paths });
    }
    await h.clock.advance(1_000);
    const batches = h.emitted('requests.entries');
    expect(batches.length).toBeLessThanOrEqual(3);
    expect(Math.max(...batches.map(({ length }) => length))).toBeLessThanOrEqual(500);
    expect(batches.at(-1)?.map(({ seq }) => seq)).toEqual([3_003]);
    expect((await h.call('requests.history', { connectionId, afterSeq: 0 })).length).toBe(3_003);
  });
});
