/** Tests the identities that a connection reports, and which added credentials its next session gets. */

import { expect, test } from 'vitest';
import { createPlainTcpAccessSettings } from '#app/connections/contract/access.ts';
import type { ProfileDraft } from '#app/connections/contract/connections.ts';
import { VIEWER_ACCESS } from '#hosts/web/viewer-access.ts';
import { createServiceHarness } from '../../shared/service/service-harness.ts';

const toLogin = (user: string, secret = 'pw') => ({ id: null, scheme: 'digest', user, secret });

async function open(...users: string[]) {
  const h = createServiceHarness();
  const connectionId = await h.open({ auth: users.map((user) => toLogin(user)) });
  const readState = async () => (await h.call('connections.list', {}))[0]!;

  async function edit(changes: Partial<ProfileDraft>): Promise<void> {
    const [profile] = await h.call('profiles.list', {});
    await h.call('profiles.save', { ...profile!, ...changes });
    await h.clock.advance(300);
  }

  /** Returns the credentials that the new session sends. */
  async function reconnect(): Promise<string[]> {
    await h.call('connections.reopen', { connectionId });
    return (h.client.options.auth ?? []).map(({ auth }) => new TextDecoder().decode(auth));
  }

  const add = (user: string) => h.call('connections.addAuth', { connectionId, scheme: 'digest', user, secret: 'pw' });
  return { readState, edit, reconnect, add };
}

test('a connection reports all identities of its session, and an edited login only after a reconnect', async () => {
  const { readState, edit, reconnect, add } = await open('ann');
  await add('eve');
  await edit({ auth: [toLogin('bob')] });
  expect((await readState()).identities).toEqual(['digest:ann', 'digest:eve']);

  expect(await reconnect()).toEqual(['bob:pw']);
  expect((await readState()).identities).toEqual(['digest:bob']);
});

test.each<[string, Partial<ProfileDraft>, string[]]>([
  ['no login', { auth: [] }, []],
  ['another password', { auth: [toLogin('bob', 'new')] }, ['bob:new']],
  ['a further user', { auth: [toLogin('bob'), toLogin('eve')] }, ['bob:pw', 'eve:pw']],
  [
    'SASL',
    {
      access: { ...createPlainTcpAccessSettings(), sasl: { mechanism: 'DIGEST-MD5', user: 'bob' } },
      accessSecrets: { sasl: 'pw' },
    },
    ['bob:pw'],
  ],
])('an edit to %s drops the added credentials', async (_title, changes, sent) => {
  const { edit, reconnect, add } = await open('bob');
  await add('ann');
  await edit(changes);
  expect(await reconnect()).toEqual(sent);
});

test('an edit of another setting keeps the added credentials', async () => {
  const { edit, reconnect, add } = await open('bob');
  await add('ann');
  await edit({ sessionTimeoutMs: 12_345 });
  expect(await reconnect()).toEqual(['bob:pw', 'ann:pw']);
});

test('saving one of the added credentials keeps the others', async () => {
  const { edit, reconnect, add } = await open();
  await add('ann');
  await add('eve');
  await edit({ auth: [toLogin('ann')] });
  expect(await reconnect()).toEqual(['ann:pw', 'eve:pw']);
});

test('added credentials that were saved and then removed need a new session, which lacks them', async () => {
  const { readState, edit, reconnect, add } = await open();
  await add('ann');
  await edit({ auth: [toLogin('ann')] });
  expect((await readState()).outdated).toBe(false);

  await edit({ auth: [] });
  expect(await readState()).toMatchObject({ outdated: true, identities: ['digest:ann'] });
  expect(await reconnect()).toEqual([]);
});

test('a viewer does not learn the identities', async () => {
  const state = await (await open('ann')).readState();
  const filter = VIEWER_ACCESS.events['connections.changed'];
  expect(state.identities).toEqual(['digest:ann']);
  expect(typeof filter === 'function' ? filter(state) : state).not.toHaveProperty('identities');
});
