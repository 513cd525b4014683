/** Tests which profile changes require a new session, and what is lost when the session is replaced. */

import { describe, expect, test } from 'vitest';
import type { ProfileDraft } from '#app/connections/contract/connections.ts';
import { createTarget, findTargetMismatch } from '#app/connections/service/target.ts';
import { parseConnectString } from '#core/client/connect-string.ts';
import { flushAsyncWork } from '../../shared/service/fake-clock.ts';
import { createServiceHarness, type ServiceHarness } from '../../shared/service/service-harness.ts';

const ANN = { id: null, scheme: 'digest', user: 'ann', secret: 'a' };

/** Saves the profile of the only connection with the given changes. */
async function updateProfile(h: ServiceHarness, changes: Partial<ProfileDraft>): Promise<void> {
  const [profile] = await h.call('profiles.list', {});
  if (profile === undefined) throw new TypeError('the profile is missing');
  const { labId: _labId, lastOpenedMs: _lastOpenedMs, keptSecrets: _kept, ...draft } = profile;
  const auth = draft.auth.map(({ id, scheme, user }) => ({ id, scheme, user }));
  await h.call('profiles.save', { ...draft, auth, ...changes });
  await h.clock.advance(300);
}
const isOutdated = async (h: ServiceHarness): Promise<boolean | undefined> =>
  (await h.call('connections.list', {}))[0]?.outdated;

describe('saving settings while a session is open', () => {
  test('applies the name, colour, group, environment and read-only flag without a new session', async () => {
    const h = createServiceHarness();
    const connectionId = await h.open({ auth: [ANN] });
    await updateProfile(h, { name: 'other', colour: 'red', group: 'shop', environment: 'production', readOnly: true });
    expect((await h.call('connections.list', {}))[0]).toMatchObject({ name: 'other', readOnly: true, outdated: false });
    expect(await h.call('connections.closeImpact', { connectionId })).toMatchObject({ outdated: false });
  });

  test.each([
    { before: true, saved: false },
    { before: false, saved: true },
  ])('is read-only after an edit to another ensemble if either side is: %o', async ({ before, saved }) => {
    const h = createServiceHarness();
    await h.open({ name: 'orders', readOnly: before });
    await updateProfile(h, { name: 'scratch', connectString: 'zk9:2181', readOnly: saved });
    expect((await h.call('connections.list', {}))[0]).toMatchObject({ name: 'orders', readOnly: true });
  });

  test.each<[string, Partial<ProfileDraft>]>([
    ['servers', { connectString: 'zk9:2181' }],
    ['jute.maxbuffer', { juteMaxBuffer: 9_000_000 }],
    ['another user', { auth: [{ id: null, scheme: 'digest', user: 'bob', secret: 'b' }] }],
  ])('requires a new session for %s, and that session uses the new settings', async (_what, changes) => {
    const h = createServiceHarness();
    const connectionId = await h.open({ auth: [ANN] });
    await updateProfile(h, changes);
    expect(await isOutdated(h)).toBe(true);
    await h.call('connections.reopen', { connectionId });
    expect(await isOutdated(h)).toBe(false);
    expect(h.clients.length).toBe(2);
    const { options } = h.client;
    expect([options.connectString, options.juteMaxBuffer, new TextDecoder().decode(options.auth?.[0]?.auth)]).toEqual([
      changes.connectString ?? 'zk1:2181,zk2:2181',
      changes.juteMaxBuffer ?? 1_048_575,
      changes.auth === undefined ? 'ann:a' : 'bob:b',
    ]);
  });

  test('requires a new session for a changed password, but not for the same password entered again', async () => {
    const h = createServiceHarness();
    await h.open({ auth: [ANN] });
    const [profile] = await h.call('profiles.list', {});
    const entry = { id: profile?.auth[0]?.id ?? null, scheme: 'digest', user: 'ann' };
    await updateProfile(h, { auth: [{ ...entry, secret: 'a' }] });
    expect(await isOutdated(h)).toBe(false);
    await updateProfile(h, { auth: [{ ...entry, secret: 'new' }] });
    expect(await isOutdated(h)).toBe(true);
  });

  test('restores watches in the new session, and lists those that cannot be restored as ended', async () => {
    const h = createServiceHarness();
    const connectionId = await h.open();
    for (const path of ['/a', '/b'])
      await h.call('node.create', {
        connectionId,
        path,
        kind: 'persistent',
        data: null,
        acl: null,
        ttlMs: null,
        parents: false,
      });
    await h.call('watches.add', { connectionId, path: '/a', kind: 'persistent' });
    await h.call('watches.add', { connectionId, path: '/b', kind: 'data' });
    h.client.expire();
    h.ensemble.remove('/b');
    await h.call('connections.reopen', { connectionId });
    await flushAsyncWork();
    await flushAsyncWork();
    const watches = await h.call('watches.list', { connectionId });
    expect(watches.map(({ path, ended }) => [path, ended])).toEqual([
      ['/a', null],
      ['/b', 'expired'],
    ]);
  });

  test('lists the ephemeral znodes that would be lost, even if the server cannot list them', async () => {
    const h = createServiceHarness();
    const connectionId = await h.open();
    for (const kind of ['ephemeral', 'persistent'] as const) {
      await h.call('node.create', {
        connectionId,
        path: `/${kind}`,
        kind,
        data: null,
        acl: null,
        ttlMs: null,
        parents: false,
      });
    }
    expect(await h.call('connections.closeImpact', { connectionId })).toMatchObject({
      ephemerals: { count: 1, first: ['/ephemeral'] },
    });
    h.client.expire();
    expect(await h.call('connections.closeImpact', { connectionId })).toMatchObject({ ephemerals: { count: 0 } });
  });
});

describe("a connection's target", () => {
  const ACCESS = { tls: null, sasl: null, ssh: null, addresses: [] };

  test.each<[string, Partial<ProfileDraft>, boolean]>([
    ['another order and case', { connectString: 'ZK2:2181,zk1' }, false],
    ['fewer servers', { connectString: 'zk2:2181' }, false],
    ['an unrelated address override', { access: { ...ACCESS, addresses: [{ name: 'zk7', address: 'b' }] } }, false],
    ['an unknown server', { connectString: 'zk1:2181,zk9:2181' }, true],
    ['a chroot', { connectString: 'zk1:2181,zk2:2181/app' }, true],
    ['an SSH host', { access: { ...ACCESS, ssh: { destination: 'bastion', port: null } } }, true],
    ['an override of a server', { access: { ...ACCESS, addresses: [{ name: 'zk1', address: 'b' }] } }, true],
  ])('decides whether reopening with %s replaces the connection', async (_what, changes, isReplaced) => {
    const h = createServiceHarness();
    const connectionId = await h.open();
    await updateProfile(h, changes);
    const reopened = await h.call('connections.reopen', { connectionId });
    expect(reopened.connectionId !== connectionId).toBe(isReplaced);
    expect(await h.call('connections.list', {})).toHaveLength(1);
  });

  test('is kept when the session expires after another address was saved', async () => {
    const h = createServiceHarness();
    await h.open({ readOnly: true });
    await updateProfile(h, { connectString: 'zk9:2181', readOnly: false });
    h.client.change('expired', 'the session expired');
    await h.clock.advance(300);
    expect(h.clients.map(({ options }) => options.connectString)).toEqual(Array(2).fill('zk1:2181,zk2:2181'));
    expect(h.client.options.checkWrite?.()?.code).toBe('ReadOnlyConnection');
  });

  test('becomes read-only if another address is saved as read-only', async () => {
    const h = createServiceHarness();
    await h.open();
    await updateProfile(h, { connectString: 'zk9:2181' });
    expect(h.client.options.checkWrite?.()).toBeNull();
    await updateProfile(h, { readOnly: true });
    expect(h.client.options.checkWrite?.()?.code).toBe('ReadOnlyConnection');
  });

  test('must be confirmed for an operation that was recorded without one', async () => {
    const h = createServiceHarness();
    await h.open();
    const target = createTarget(parseConnectString('zk1:2181'), ACCESS);
    expect((await findTargetMismatch(undefined, { target, client: h.client }))?.code).toBe('TargetUnconfirmed');
  });

  test("keeps its Kubernetes context when kubectl's current context changes", async () => {
    const h = createServiceHarness();
    let current = 'staging';
    const routes: unknown[] = [];
    Object.assign(h.ports, {
      kubernetes: {
        pinContext: async (access: object) => ({
          ...access,
          kubernetes: { context: current, namespace: 'zk', kubeconfig: null },
        }),
      },
      openRoute: ({ access }: Pick<ProfileDraft, 'access'>) => {
        routes.push(access.kubernetes?.context);
        return { transport: h.ports.transport, close: () => undefined };
      },
    });
    const kubernetes = { context: null, namespace: null, kubeconfig: null };
    const connectionId = await h.open({ access: { ...ACCESS, kubernetes } });
    current = 'production';
    await h.call('connections.reopen', { connectionId });
    await h.call('console.run', { consoleId: 'c', connectionId, text: 'ls /', language: 'en' });
    expect(routes).toEqual(['staging', 'staging', 'staging']);

    // A job's session outlives its connection, and must not get its permission from one to another cluster.
    const { checkWrite } = h.client.options;
    const { profileId } = (await h.call('connections.list', {}))[0]!;
    await h.call('connections.close', { connectionId });
    expect(checkWrite?.()).toBeNull();
    await h.call('connections.open', { profileId });
    expect(checkWrite?.()?.code).toBe('TargetUnconfirmed');
  });
});
