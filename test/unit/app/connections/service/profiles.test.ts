import { describe, expect, test } from 'vitest';
import { createPlainTcpAccessSettings } from '#app/connections/contract/access.ts';
import {
  createServiceHarness,
  createProfileDraft,
  createMemoryDocumentStore,
} from '../../shared/service/service-harness.ts';

describe('profiles', () => {
  test('are listed without their secrets after saving, and emit a change event', async () => {
    const h = createServiceHarness();
    const saved = await h.call(
      'profiles.save',
      createProfileDraft({
        name: ' orders ',
        group: 'shop',
        colour: 'red',
        environment: 'production',
        readOnly: true,
        auth: [{ id: null, scheme: 'digest', user: 'ann', secret: 'pa55' }],
      }),
    );
    expect(saved).toMatchObject({
      name: 'orders',
      group: 'shop',
      environment: 'production',
      readOnly: true,
      labId: null,
    });
    expect(saved.auth).toEqual([{ id: expect.any(String) as string, scheme: 'digest', user: 'ann', hasSecret: true }]);
    expect(await h.call('profiles.list', {})).toEqual([saved]);
    expect(h.emitted('profiles.changed')).toEqual([[saved]]);
    expect(JSON.stringify(h.stores.profiles.stored)).not.toContain('pa55');
    expect([...h.secrets.map.values()]).toEqual(['pa55']);
  });

  test('keep, replace or remove a secret as the draft specifies', async () => {
    const h = createServiceHarness();
    const { id, auth } = await h.call(
      'profiles.save',
      createProfileDraft({ auth: [{ id: null, scheme: 'digest', user: 'ann', secret: 'one' }] }),
    );
    const entry = { id: auth[0]?.id ?? null, scheme: 'digest', user: 'ann' };
    expect((await h.call('profiles.save', createProfileDraft({ id, auth: [entry] }))).auth[0]?.hasSecret).toBe(true);
    expect([...h.secrets.map.values()]).toEqual(['one']);
    await h.call('profiles.save', createProfileDraft({ id, auth: [{ ...entry, secret: 'two' }] }));
    expect([...h.secrets.map.values()]).toEqual(['two']);
    expect(
      (await h.call('profiles.save', createProfileDraft({ id, auth: [{ ...entry, secret: null }] }))).auth[0]
        ?.hasSecret,
    ).toBe(false);
    expect(h.secrets.map.size).toBe(0);
  });

  test('delete a secret together with its auth entry or its profile', async () => {
    const h = createServiceHarness();
    const { id } = await h.call(
      'profiles.save',
      createProfileDraft({
        auth: [
          { id: null, scheme: 'digest', user: 'ann', secret: 'a' },
          { id: null, scheme: 'digest', user: 'bob', secret: 'b' },
        ],
      }),
    );
    const { auth } = (await h.call('profiles.list', {}))[0] as { auth: { id: string }[] };
    await h.call(
      'profiles.save',
      createProfileDraft({ id, auth: [{ id: auth[1]?.id ?? null, scheme: 'digest', user: 'bob' }] }),
    );
    expect([...h.secrets.map.values()]).toEqual(['b']);
    await h.call('profiles.remove', { id });
    expect(h.secrets.map.size).toBe(0);
    expect(await h.call('profiles.list', {})).toEqual([]);
  });

  test("cannot take over another profile's secret by reusing its entry id", async () => {
    const h = createServiceHarness();
    const first = await h.call(
      'profiles.save',
      createProfileDraft({ auth: [{ id: null, scheme: 'digest', user: 'ann', secret: 'a' }] }),
    );
    const second = await h.call(
      'profiles.save',
      createProfileDraft({ auth: [{ id: first.auth[0]?.id ?? null, scheme: 'digest', user: 'eve' }] }),
    );
    expect(second.auth[0]?.id).not.toBe(first.auth[0]?.id);
    expect(second.auth[0]?.hasSecret).toBe(false);
  });

  test.each([
    ['host:port', 'The port must be a number'],
    [' , ,', 'at least one server'],
    ['zk:2181/a//b', 'empty name'],
    ['::1:2181', 'brackets'],
  ])('reject the connect string %s with a reason', async (connectString, reason) => {
    const h = createServiceHarness();
    const failure = await h.fail('profiles.save', createProfileDraft({ connectString }));
    expect(failure).toMatchObject({ kind: 'usage', code: 'BadConnectString', hint: 'hint.checkConnectString' });
    expect(failure.message).toContain(reason);
    expect(h.stores.profiles.saves).toBe(0);
  });

  test('cannot be saved under an unknown id', async () => {
    const h = createServiceHarness();
    expect((await h.fail('profiles.save', createProfileDraft({ id: 'nobody' }))).code).toBe('UnknownProfile');
  });

  test('stay unchanged when saving fails', async () => {
    const h = createServiceHarness();
    h.stores.profiles.failing = true;
    expect(await h.fail('profiles.save', createProfileDraft())).toMatchObject({ code: 'StoreFailed', kind: 'usage' });
    expect(await h.call('profiles.list', {})).toEqual([]);
    h.stores.profiles.failing = false;
    await h.call('profiles.save', createProfileDraft());
    expect((await h.call('profiles.list', {})).length).toBe(1);
  });

  test('retry an unreadable store, and never overwrite it meanwhile', async () => {
    const profiles = createMemoryDocumentStore({ kind: 'document', value: { schema: 1, profiles: [] } });
    const { load } = profiles;
    profiles.load = () => Promise.reject(new RangeError('permission denied'));
    const h = createServiceHarness({ stores: { profiles } });
    expect(await h.fail('profiles.list', {})).toMatchObject({ kind: 'usage', code: 'StoreFailed' });
    expect(await h.fail('profiles.save', createProfileDraft())).toMatchObject({ code: 'StoreFailed' });
    expect(profiles.saves).toBe(0);
    profiles.load = load;
    expect(await h.call('profiles.list', {})).toEqual([]);
  });

  test('lose nothing when saves overlap', async () => {
    const h = createServiceHarness();
    await Promise.all(['a', 'b', 'c', 'd'].map((name) => h.call('profiles.save', createProfileDraft({ name }))));
    expect((await h.call('profiles.list', {})).map(({ name }) => name)).toEqual(['a', 'b', 'c', 'd']);
  });

  test.each([
    ['is no JSON', { kind: 'damaged', reason: 'unexpected end' }, 'StoredDocumentDamaged'],
    ['has another shape', { kind: 'document', value: { schema: 1, profiles: [{ id: 7 }] } }, 'StoredDocumentDamaged'],
  ] as const)('move aside and report a document that %s', async (_what, stored, code) => {
    const profiles = createMemoryDocumentStore(stored);
    const h = createServiceHarness({ stores: { profiles } });
    expect(await h.call('profiles.list', {})).toEqual([]);
    expect(profiles.aside).toEqual([stored]);
    expect(h.emitted('app.notice')).toMatchObject([{ level: 'error', code }]);
    expect((await h.call('app.notices', {}))[0]?.message).toContain('document.bad');
    await h.call('profiles.save', createProfileDraft());
    expect(profiles.aside).toEqual([stored]);
  });
});

describe('settings', () => {
  test('have defaults, store changes and emit change events', async () => {
    const h = createServiceHarness();
    expect(await h.call('settings.get', {})).toMatchObject({ theme: 'system', wideNodeChildren: 20_000 });
    await h.call('settings.set', { theme: 'dark' });
    await h.call('settings.set', { language: 'zh-CN', theme: undefined });
    expect(await h.call('settings.get', {})).toMatchObject({ theme: 'dark', language: 'zh-CN' });
    expect(h.emitted('settings.changed').length).toBe(2);
    const other = createServiceHarness({ stores: { settings: h.stores.settings } });
    expect(await other.call('settings.get', {})).toMatchObject({
      theme: 'dark',
      language: 'zh-CN',
      clusterPollMs: 2_000,
      checkForUpdates: true,
    });
  });

  test('app.info reports the host and the start profile', async () => {
    const h = createServiceHarness();
    expect(await h.call('app.info', {})).toMatchObject({ host: 'web', startProfileId: null });
    const id = await h.services.findOrCreateProfile('zk9:2181/app');
    expect(await h.services.findOrCreateProfile(' zk9:2181/app ')).toBe(id);
    h.services.setStartupTarget({ profileId: id, file: null });
    expect((await h.call('app.info', {})).startProfileId).toBe(id);
  });

  test('a connection from the command line is read-only production if it is remote, tunnelled or declared so', async () => {
    const h = createServiceHarness();
    const ssh = { ...createPlainTcpAccessSettings(), ssh: { destination: 'bastion', port: null } };
    for (const [connect, access, given, environment, readOnly] of [
      ['zk9:2181/app', undefined, undefined, 'production', true],
      ['localhost:2183', ssh, undefined, 'production', true],
      ['localhost:2184', undefined, 'production', 'production', true],
      ['localhost:2184', undefined, 'local', 'production', true],
      ['zk8', undefined, 'staging', 'staging', false],
      ['localhost,127.0.0.1:2182', undefined, undefined, 'local', false],
    ] as const) {
      const id = await h.services.findOrCreateProfile(connect, access, given);
      const saved = (await h.call('profiles.list', {})).find((profile) => profile.id === id);
      expect(saved, `${connect} ${given}`).toMatchObject({ environment, readOnly });
    }
  });

  test('a second connection from the command line to the same address gets another name', async () => {
    const h = createServiceHarness();
    const ssh = { ...createPlainTcpAccessSettings(), ssh: { destination: 'bastion', port: null } };
    for (const access of [undefined, ssh, ssh]) await h.services.findOrCreateProfile('zk9:2181', access);
    expect((await h.call('profiles.list', {})).map(({ name }) => name)).toEqual(['zk9:2181', 'zk9:2181 (2)']);
  });

  test('an existing connection that the command line declares production opens read-only, and stays saved as it is', async () => {
    const h = createServiceHarness();
    const profileId = await h.services.findOrCreateProfile('zk8', undefined, 'staging');
    expect(await h.services.findOrCreateProfile('zk8', undefined, 'production')).toBe(profileId);
    expect(await h.call('profiles.list', {})).toMatchObject([{ environment: 'staging', readOnly: false }]);
    expect(await h.call('connections.open', { profileId })).toMatchObject({ readOnly: true });
  });
});
