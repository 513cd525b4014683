/** Secrets that a connection needs and that are not stored: asked for before any session is opened. */

import { describe, expect, test } from 'vitest';
import type { Transport } from '../../../src/core/client/transport.ts';
import { settle } from './fake-clock.ts';
import { createHarness, draftOf, type Harness } from './harness.ts';

const ANN = { id: null, scheme: 'digest', user: 'ann', secret: 'a' };
const BOB = { id: null, scheme: 'digest', user: 'bob', secret: 'b' };

/** A profile with two users, after a restart of a host that forgets their passwords. */
async function afterRestart(): Promise<{ h: Harness; profileId: string }> {
  const h = createHarness();
  const { id } = await h.call('profiles.save', draftOf({ name: 'orders', auth: [ANN, BOB] }));
  h.secrets.map.clear();
  return { h, profileId: id };
}

const sent = (h: Harness): string[] => (h.client.options.auth ?? []).map(({ auth }) => new TextDecoder().decode(auth));
const idsOf = async (h: Harness, profileId: string): Promise<string[]> =>
  (await h.call('connections.needs', { profileId })).map(({ id }) => id);

describe('secrets that are not stored', () => {
  test('no session is opened before they are known; the refusal names the profile and each user', async () => {
    const { h, profileId } = await afterRestart();
    const failure = await h.fail('connections.open', { profileId });
    expect(failure).toMatchObject({
      code: 'SecretsMissing',
      layer: 'auth',
      reason: { params: { profileId, name: 'orders', what: 'digest:ann, digest:bob' } },
    });
    expect(h.clients).toEqual([]);
    expect(await h.call('connections.needs', { profileId })).toMatchObject([
      { user: 'ann', answered: false },
      { user: 'bob', answered: false },
    ]);
  });

  test('what is given is used, also by the next session of the connection, and is never stored', async () => {
    const { h, profileId } = await afterRestart();
    const [ann, bob] = (await idsOf(h, profileId)) as [string, string];
    await h.call('connections.give', {
      profileId,
      secrets: [
        { id: ann, secret: 'new' },
        { id: bob, secret: null },
      ],
      keep: false,
    });
    const { connectionId } = await h.call('connections.open', { profileId });
    await settle();
    expect(sent(h)).toEqual(['ann:new']);
    expect((await h.call('feed.history', { connectionId, afterSeq: 0 }))[0]).toMatchObject({
      type: 'secretMissing',
      detail: 'no secret for digest:bob: opened without it',
    });
    h.client.expire();
    await h.call('connections.reopen', { connectionId });
    expect(sent(h)).toEqual(['ann:new']);
    expect(h.secrets.map.size).toBe(0);
    // It was for this connection.
    await h.call('connections.close', { connectionId });
    expect(await h.fail('connections.open', { profileId })).toMatchObject({ code: 'SecretsMissing' });
  });

  test('what is to be kept lasts until the app ends, but for what was left out', async () => {
    const { h, profileId } = await afterRestart();
    const [ann, bob] = (await idsOf(h, profileId)) as [string, string];
    await h.call('connections.give', {
      profileId,
      secrets: [
        { id: ann, secret: 'new' },
        { id: bob, secret: null },
      ],
      keep: true,
    });
    const { connectionId } = await h.call('connections.open', { profileId });
    await h.call('connections.close', { connectionId });
    expect(await h.call('connections.needs', { profileId })).toMatchObject([
      { user: 'ann', answered: true },
      { user: 'bob', answered: false },
    ]);
  });

  test('a password that a person chose to have forgotten is asked for too, and a scheme without a secret needs none', async () => {
    const h = createHarness();
    const auth = [
      { ...ANN, secret: null },
      { id: null, scheme: 'ip', user: '' },
    ];
    const { id } = await h.call('profiles.save', draftOf({ auth }));
    expect(await h.call('connections.needs', { profileId: id })).toMatchObject([{ scheme: 'digest', user: 'ann' }]);
  });

  test('one that was given and is wrong is asked for again', async () => {
    const h = createHarness();
    // The key does not open with it.
    const transport: Transport = {
      connect(_server, events) {
        events.onClose('the password is wrong', { layer: 'tls', code: 'TlsFilePassword' });
        return { write: () => undefined, close: () => undefined };
      },
    };
    Object.assign(h.ports, { openWay: () => ({ transport, close: () => undefined }) });
    const tls = { trustFile: null, certificateFile: null, keyFile: '/key.pem', accepted: [] };
    const access = { tls, sasl: { mechanism: 'DIGEST-MD5' as const, user: 'sue' }, ssh: null, addresses: [] };
    const { id: profileId } = await h.call(
      'profiles.save',
      draftOf({ access, accessSecrets: { keyFile: 'k', sasl: 's' } }),
    );
    h.secrets.map.clear();
    const open = async (): Promise<string[]> =>
      (await h.call('connections.needs', { profileId })).filter(({ answered }) => !answered).map(({ kind }) => kind);
    await h.call('connections.give', {
      profileId,
      secrets: (await idsOf(h, profileId)).map((id) => ({ id, secret: 'mistyped' })),
      keep: true,
    });
    expect(await open()).toEqual([]);
    await h.call('connections.open', { profileId });
    h.client.options.transport.connect(
      { host: 'zk1', port: 2181 },
      { onOpen: () => undefined, onData: () => undefined, onClose: () => undefined },
    );
    expect(await open()).toEqual(['keyFile']);
    // The settings are to blame only until somebody is let in.
    const needsPerson = async (): Promise<boolean | undefined> =>
      (await h.call('connections.list', {}))[0]?.needsPerson;
    h.client.change('connecting', 'refused');
    expect(await needsPerson()).toBe(true);
    h.client.change('connected', null);
    h.client.change('connecting', 'the server is down');
    expect(await needsPerson()).toBe(false);
    h.client.change('authFailed', 'refused');
    expect(await open()).toEqual(['keyFile', 'sasl']);
  });

  test('so are the passwords of a key, of a SASL user and for SSH, as far as they are in use', async () => {
    const h = createHarness();
    const tls = { trustFile: '/ca.pem', certificateFile: null, keyFile: '/key.pem', accepted: [] };
    const access = { tls, sasl: { mechanism: 'DIGEST-MD5' as const, user: 'sue' }, ssh: null, addresses: [] };
    const { id } = await h.call(
      'profiles.save',
      draftOf({ access, accessSecrets: { keyFile: 'k', sasl: 's', ssh: 'left over' } }),
    );
    expect(await h.call('connections.needs', { profileId: id })).toEqual([]);
    h.secrets.map.clear();
    const needs = await h.call('connections.needs', { profileId: id });
    expect(needs).toMatchObject([{ kind: 'keyFile' }, { kind: 'sasl', user: 'sue' }]);
    expect(await h.fail('connections.open', { profileId: id })).toMatchObject({ code: 'SecretsMissing' });
    await h.call('connections.give', {
      profileId: id,
      secrets: needs.map((need) => ({ id: need.id, secret: need.kind })),
      keep: true,
    });
    const { connectionId } = await h.call('connections.open', { profileId: id });
    expect(connectionId).not.toBe('');
  });

  test('a job that is gone on with after a restart asks as well, before anything is written', async () => {
    const { h, profileId } = await afterRestart();
    const ids = await idsOf(h, profileId);
    await h.call('connections.give', { profileId, secrets: ids.map((id) => ({ id, secret: 'x' })), keep: false });
    const { connectionId } = await h.call('connections.open', { profileId });
    await settle();
    h.client.change('connecting', 'the cable is out');
    const work = {
      kind: 'export',
      connectionId,
      path: '/',
      file: '/exports/a.jsonl',
      compression: 'none',
      overwriteFile: false,
      ephemerals: false,
      acl: true,
    } as const;
    const { jobId } = await h.call('jobs.read', { work, dryRun: false });
    await h.call('jobs.control', { jobId, action: 'cancel' });
    await settle();
    await h.clock.advance(1_000);
    await h.call('connections.close', { connectionId });
    expect(await h.call('jobs.list', {})).toMatchObject([{ jobId, resumable: true }]);
    expect(await h.fail('jobs.control', { jobId, action: 'resume' })).toMatchObject({
      code: 'SecretsMissing',
      reason: { params: { profileId } },
    });
    expect(await h.call('jobs.list', {})).toMatchObject([{ jobId, resumable: true }]);
  });

  test('the test of a connection does not pass with a password that nobody knows', async () => {
    const { h, profileId } = await afterRestart();
    const [profile] = await h.call('profiles.list', {});
    const auth = (profile?.auth ?? []).map(({ id, scheme, user }) => ({ id, scheme, user }));
    const steps = await h.call('profiles.test', { testId: 't', draft: draftOf({ id: profileId, auth }) });
    expect(steps.find(({ step }) => step === 'auth')).toMatchObject({
      outcome: 'warning',
      failure: { code: 'SecretsMissing' },
    });
  });
});
