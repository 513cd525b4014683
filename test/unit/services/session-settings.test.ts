/** What is saved for an open connection, and what its session costs to replace. */

import { describe, expect, test } from 'vitest';
import type { ProfileDraft } from '../../../src/app/contract/connections.ts';
import { settle } from './fake-clock.ts';
import { createHarness, type Harness } from './harness.ts';

const ANN = { id: null, scheme: 'digest', user: 'ann', secret: 'a' };

/** Saves the profile of the only connection with something changed. */
async function change(h: Harness, part: Partial<ProfileDraft>): Promise<void> {
  const [profile] = await h.call('profiles.list', {});
  if (profile === undefined) throw new TypeError('the profile is missing');
  const { labId: _labId, lastOpenedMs: _lastOpenedMs, keptSecrets: _kept, ...draft } = profile;
  const auth = draft.auth.map(({ id, scheme, user }) => ({ id, scheme, user }));
  await h.call('profiles.save', { ...draft, auth, ...part });
  await h.clock.advance(300);
}
const outdated = async (h: Harness): Promise<boolean | undefined> =>
  (await h.call('connections.list', {}))[0]?.outdated;

describe('settings that are saved while a session stands', () => {
  test('looks count at once and cost nothing', async () => {
    const h = createHarness();
    const connectionId = await h.open({ auth: [ANN] });
    await change(h, { name: 'other', colour: 'red', group: 'shop', environment: 'production', readOnly: true });
    expect((await h.call('connections.list', {}))[0]).toMatchObject({ name: 'other', readOnly: true, outdated: false });
    expect(await h.call('connections.ending', { connectionId })).toMatchObject({ outdated: false });
  });

  test.each<[string, Partial<ProfileDraft>]>([
    ['servers', { connectString: 'zk9:2181' }],
    ['jute.maxbuffer', { juteMaxBuffer: 9_000_000 }],
    ['another user', { auth: [{ id: null, scheme: 'digest', user: 'bob', secret: 'b' }] }],
  ])('%s need a new session, which has them', async (_what, part) => {
    const h = createHarness();
    const connectionId = await h.open({ auth: [ANN] });
    await change(h, part);
    expect(await outdated(h)).toBe(true);
    await h.call('connections.reopen', { connectionId });
    expect(await outdated(h)).toBe(false);
    expect(h.clients.length).toBe(2);
    const { options } = h.client;
    expect([options.connectString, options.requestBytesMax, new TextDecoder().decode(options.auth?.[0]?.auth)]).toEqual(
      [
        part.connectString ?? 'zk1:2181,zk2:2181',
        part.juteMaxBuffer ?? 1_048_575,
        part.auth === undefined ? 'ann:a' : 'bob:b',
      ],
    );
  });

  test('another password of the same user too; the same one typed again does not', async () => {
    const h = createHarness();
    await h.open({ auth: [ANN] });
    const [profile] = await h.call('profiles.list', {});
    const entry = { id: profile?.auth[0]?.id ?? null, scheme: 'digest', user: 'ann' };
    await change(h, { auth: [{ ...entry, secret: 'a' }] });
    expect(await outdated(h)).toBe(false);
    await change(h, { auth: [{ ...entry, secret: 'new' }] });
    expect(await outdated(h)).toBe(true);
  });

  test('watches are set again by the new session; one that cannot be stays as ended', async () => {
    const h = createHarness();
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
    await settle();
    await settle();
    const watches = await h.call('watches.list', { connectionId });
    expect(watches.map(({ path, ended }) => [path, ended])).toEqual([
      ['/a', null],
      ['/b', 'expired'],
    ]);
  });

  test('the ephemeral nodes that would go are named, also by a server that cannot list them', async () => {
    const h = createHarness();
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
    expect(await h.call('connections.ending', { connectionId })).toMatchObject({
      ephemerals: { count: 1, first: ['/ephemeral'] },
    });
    h.client.expire();
    expect(await h.call('connections.ending', { connectionId })).toMatchObject({ ephemerals: { count: 0 } });
  });
});
