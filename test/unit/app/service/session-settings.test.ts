/** Tests which profile changes require a new session, and what is lost when the session is replaced. */

import { describe, expect, test } from 'vitest';
import type { ProfileDraft } from '../../../../src/app/contract/connections.ts';
import { flushAsyncWork } from './fake-clock.ts';
import { createServiceHarness, type ServiceHarness } from './service-harness.ts';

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
    expect([options.connectString, options.requestBytesMax, new TextDecoder().decode(options.auth?.[0]?.auth)]).toEqual(
      [
        changes.connectString ?? 'zk1:2181,zk2:2181',
        changes.juteMaxBuffer ?? 1_048_575,
        changes.auth === undefined ? 'ann:a' : 'bob:b',
      ],
    );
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
