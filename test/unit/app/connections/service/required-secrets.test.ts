/** Tests that a connection prompts for its missing secrets before it opens a session. */

import { describe, expect, test } from 'vitest';
import type { Transport } from '#core/client/transport.ts';
import { clientMessages } from '#core/messages/client.ts';
import { flushAsyncWork } from '../../shared/service/fake-clock.ts';
import { createServiceHarness, createProfileDraft, type ServiceHarness } from '../../shared/service/service-harness.ts';

const ANN = { id: null, scheme: 'digest', user: 'ann', secret: 'a' };
const BOB = { id: null, scheme: 'digest', user: 'bob', secret: 'b' };

/** Saves a profile with two users, then simulates an app restart that loses their passwords. */
async function afterRestart(): Promise<{ h: ServiceHarness; profileId: string }> {
  const h = createServiceHarness();
  const { id } = await h.call('profiles.save', createProfileDraft({ name: 'orders', auth: [ANN, BOB] }));
  h.secrets.map.clear();
  return { h, profileId: id };
}

const sentCredentials = (h: ServiceHarness): string[] =>
  (h.client.options.auth ?? []).map(({ auth }) => new TextDecoder().decode(auth));
const listMissingIds = async (h: ServiceHarness, profileId: string): Promise<string[]> =>
  (await h.call('connections.requiredSecrets', { profileId })).map(({ id }) => id);

describe('secrets that are not stored', () => {
  test('prevent opening a session, with an error that names the profile and each user', async () => {
    const { h, profileId } = await afterRestart();
    const failure = await h.fail('connections.open', { profileId });
    expect(failure).toMatchObject({
      code: 'SecretsMissing',
      layer: 'auth',
      reason: { params: { profileId, name: 'orders', what: 'digest:ann, digest:bob' } },
    });
    expect(h.clients).toEqual([]);
    expect(await h.call('connections.requiredSecrets', { profileId })).toMatchObject([
      { user: 'ann', answered: false },
      { user: 'bob', answered: false },
    ]);
  });

  test('are reused by later sessions of the connection once entered, but are never stored', async () => {
    const { h, profileId } = await afterRestart();
    const [ann, bob] = (await listMissingIds(h, profileId)) as [string, string];
    await h.call('connections.provideSecrets', {
      profileId,
      secrets: [
        { id: ann, secret: 'new' },
        { id: bob, secret: null },
      ],
      keep: false,
    });
    const { connectionId } = await h.call('connections.open', { profileId });
    await flushAsyncWork();
    expect(sentCredentials(h)).toEqual(['ann:new']);
    expect((await h.call('feed.history', { connectionId, afterSeq: 0 }))[0]).toMatchObject({
      type: 'secretMissing',
      detail: 'connected without the credentials digest:bob because their password is missing',
    });
    h.client.expire();
    await h.call('connections.reopen', { connectionId });
    expect(sentCredentials(h)).toEqual(['ann:new']);
    expect(h.secrets.map.size).toBe(0);
    // The entered secret is forgotten when the connection closes, so opening it again fails.
    await h.call('connections.close', { connectionId });
    expect(await h.fail('connections.open', { profileId })).toMatchObject({ code: 'SecretsMissing' });
  });

  test('are remembered until the app exits if the user chooses so, except for skipped ones', async () => {
    const { h, profileId } = await afterRestart();
    const [ann, bob] = (await listMissingIds(h, profileId)) as [string, string];
    await h.call('connections.provideSecrets', {
      profileId,
      secrets: [
        { id: ann, secret: 'new' },
        { id: bob, secret: null },
      ],
      keep: true,
    });
    const { connectionId } = await h.call('connections.open', { profileId });
    await h.call('connections.close', { connectionId });
    expect(await h.call('connections.requiredSecrets', { profileId })).toMatchObject([
      { user: 'ann', answered: true },
      { user: 'bob', answered: false },
    ]);
  });

  test('include a password that the user chose not to save, but not a scheme without a secret', async () => {
    const h = createServiceHarness();
    const auth = [
      { ...ANN, secret: null },
      { id: null, scheme: 'ip', user: '' },
    ];
    const { id } = await h.call('profiles.save', createProfileDraft({ auth }));
    expect(await h.call('connections.requiredSecrets', { profileId: id })).toMatchObject([
      { scheme: 'digest', user: 'ann' },
    ]);
  });

  test('are requested again if the entered value is wrong', async () => {
    const h = createServiceHarness();
    // Simulate a password that does not unlock the key file.
    const transport: Transport = {
      connect(_server, events) {
        events.onClose('the password is wrong', { layer: 'tls', code: 'TlsFilePassword' });
        return { write: () => undefined, close: () => undefined };
      },
    };
    Object.assign(h.ports, { openRoute: () => ({ transport, close: () => undefined }) });
    const tls = { trustFile: null, certificateFile: null, keyFile: '/key.pem', accepted: [] };
    const access = { tls, sasl: { mechanism: 'DIGEST-MD5' as const, user: 'sue' }, ssh: null, addresses: [] };
    const { id: profileId } = await h.call(
      'profiles.save',
      createProfileDraft({ access, accessSecrets: { keyFile: 'k', sasl: 's' } }),
    );
    h.secrets.map.clear();
    const listUnanswered = async (): Promise<string[]> =>
      (await h.call('connections.requiredSecrets', { profileId }))
        .filter(({ answered }) => !answered)
        .map(({ kind }) => kind);
    await h.call('connections.provideSecrets', {
      profileId,
      secrets: (await listMissingIds(h, profileId)).map((id) => ({ id, secret: 'mistyped' })),
      keep: true,
    });
    expect(await listUnanswered()).toEqual([]);
    await h.call('connections.open', { profileId });
    h.client.options.transport.connect(
      { host: 'zk1', port: 2181 },
      { onOpen: () => undefined, onData: () => undefined, onClose: () => undefined },
    );
    expect(await listUnanswered()).toEqual(['keyFile']);
    // A connection failure needs the user's attention only if the connection has never succeeded. After one success,
    // the connection settings are known to work.
    const needsUser = async (): Promise<boolean | undefined> =>
      (await h.call('connections.list', {}))[0]?.needsUserAction;
    h.client.change('connecting', 'refused');
    expect(await needsUser()).toBe(true);
    h.client.change('connected', null);
    h.client.change('connecting', 'the server is down');
    expect(await needsUser()).toBe(false);
    const reasonKeyed = clientMessages.digestMd5Unavailable();
    const refusal = { previous: 'connecting', server: null, reason: reasonKeyed.text, reasonKeyed, atMs: 0 } as const;
    h.client.stateChanges.emit({ state: 'authFailed', ...refusal });
    expect(await listUnanswered(), 'the server has not seen the password').toEqual(['keyFile']);
    h.client.change('authFailed', 'refused');
    expect(await listUnanswered()).toEqual(['keyFile', 'sasl']);
  });

  test('include the key file, SASL and SSH passwords, but only those in use', async () => {
    const h = createServiceHarness();
    const tls = { trustFile: '/ca.pem', certificateFile: null, keyFile: '/key.pem', accepted: [] };
    const access = { tls, sasl: { mechanism: 'DIGEST-MD5' as const, user: 'sue' }, ssh: null, addresses: [] };
    const { id } = await h.call(
      'profiles.save',
      createProfileDraft({ access, accessSecrets: { keyFile: 'k', sasl: 's', ssh: 'left over' } }),
    );
    expect(await h.call('connections.requiredSecrets', { profileId: id })).toEqual([]);
    h.secrets.map.clear();
    const needs = await h.call('connections.requiredSecrets', { profileId: id });
    expect(needs).toMatchObject([{ kind: 'keyFile' }, { kind: 'sasl', user: 'sue' }]);
    expect(await h.fail('connections.open', { profileId: id })).toMatchObject({ code: 'SecretsMissing' });
    await h.call('connections.provideSecrets', {
      profileId: id,
      secrets: needs.map((need) => ({ id: need.id, secret: need.kind })),
      keep: true,
    });
    const { connectionId } = await h.call('connections.open', { profileId: id });
    expect(connectionId).not.toBe('');
  });

  test('prevent resuming a job after a restart, and the job stays resumable', async () => {
    const { h, profileId } = await afterRestart();
    const ids = await listMissingIds(h, profileId);
    await h.call('connections.provideSecrets', {
      profileId,
      secrets: ids.map((id) => ({ id, secret: 'x' })),
      keep: false,
    });
    const { connectionId } = await h.call('connections.open', { profileId });
    await flushAsyncWork();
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
    await flushAsyncWork();
    await h.clock.advance(1_000);
    await h.call('connections.close', { connectionId });
    expect(await h.call('jobs.list', {})).toMatchObject([{ jobId, resumable: true }]);
    expect(await h.fail('jobs.control', { jobId, action: 'resume' })).toMatchObject({
      code: 'SecretsMissing',
      reason: { params: { profileId } },
    });
    expect(await h.call('jobs.list', {})).toMatchObject([{ jobId, resumable: true }]);
  });

  test('cause a warning in the connection test', async () => {
    const { h, profileId } = await afterRestart();
    const [profile] = await h.call('profiles.list', {});
    const auth = (profile?.auth ?? []).map(({ id, scheme, user }) => ({ id, scheme, user }));
    const steps = await h.call('profiles.test', { testId: 't', draft: createProfileDraft({ id: profileId, auth }) });
    expect(steps.find(({ step }) => step === 'auth')).toMatchObject({
      outcome: 'warning',
      failure: { code: 'SecretsMissing' },
    });
  });
});
