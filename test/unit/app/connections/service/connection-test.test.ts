import { describe, expect, test } from 'vitest';
import type { ProfileDraft, ConnectionTestStep } from '#app/connections/contract/connections.ts';
import { Perms } from '#core/model/acl.ts';
import { flushAsyncWork } from '../../shared/service/fake-clock.ts';
import { createServiceHarness, createProfileDraft, type ServiceHarness } from '../../shared/service/service-harness.ts';

const formatSteps = (steps: readonly ConnectionTestStep[]): string[] =>
  steps.map(({ step, server, outcome }) => [step, ...(server === null ? [] : [server]), outcome].join(' '));

async function runTest(h: ServiceHarness, draft: Partial<ProfileDraft> = {}): Promise<ConnectionTestStep[]> {
  return h.call('profiles.test', { testId: 't', draft: createProfileDraft({ connectTimeoutMs: 1_000, ...draft }) });
}

/** Runs a connection test and advances the clock past its timeouts. */
async function runTestWithTimeouts(
  h: ServiceHarness,
  draft: Partial<ProfileDraft> = {},
): Promise<ConnectionTestStep[]> {
  const result = runTest(h, draft);
  await h.clock.advance(60_000);
  return result;
}

function expectNoLeaks(h: ServiceHarness): void {
  expect(h.clients.every(({ closed }) => closed)).toBe(true);
  expect(h.transport.open).toBe(0);
  expect(h.clock.timers).toBe(0);
}

describe('the connection test', () => {
  test('reports each step as it runs, and leaves no session open when all steps pass', async () => {
    const h = createServiceHarness();
    h.ensemble.put('/a');
    const steps = await runTest(h);
    expect(formatSteps(steps)).toEqual([
      'name zk1:2181 ok',
      'name zk2:2181 ok',
      'socket zk1:2181 ok',
      'socket zk2:2181 ok',
      'session ok',
      'auth skipped',
      'root ok',
    ]);
    expect(steps.at(-1)?.said).toEqual({ key: 'children', values: { n: 1 } });
    const outcomes = h
      .emitted('profiles.testStep')
      .filter(({ index }) => index === 4)
      .map(({ step }) => step.outcome);
    expect(outcomes).toEqual(['running', 'ok']);
    expectNoLeaks(h);
  });

  test('fails at the name step for an unknown host and skips the other steps', async () => {
    const h = createServiceHarness();
    h.names.set('zk1', { ok: false, code: 'ENOTFOUND', reason: 'the name is not known' });
    const steps = await runTest(h, { connectString: 'zk1:2181' });
    expect(formatSteps(steps)).toEqual([
      'name zk1:2181 failed',
      'socket zk1:2181 skipped',
      'session skipped',
      'auth skipped',
      'root skipped',
    ]);
    expect(steps[0]?.failure).toMatchObject({ code: 'NameNotFound', layer: 'name', hint: 'hint.checkName' });
    expect(h.clients).toEqual([]);
  });

  test('suggests the proxy in the environment after a direct failure, and resolves no name behind a proxy', async () => {
    const h = createServiceHarness();
    const proxy = { protocol: 'http', host: 'gate', port: 3128, user: null } as const;
    Object.assign(h.ports, { environmentProxy: proxy });
    h.names.set('zk1', { ok: false, code: 'ENOTFOUND', reason: 'the name is not known' });
    const [direct] = await runTest(h, { connectString: 'zk1:2181' });
    expect(direct?.failure?.message).toMatch(/^cannot resolve zk1.*ALL_PROXY is set.* http:\/\/gate:3128$/);
    const access = { tls: null, sasl: null, ssh: null, addresses: [], proxy };
    const steps = await runTest(h, { connectString: 'zk1:2181', access });
    expect(formatSteps(steps).slice(0, 3)).toEqual(['proxy zk1:2181 ok', 'socket zk1:2181 ok', 'session ok']);
  });

  test('opens the session only on the reachable server when one of two is unreachable', async () => {
    const h = createServiceHarness();
    h.names.set('zk1', { ok: false, code: 'ENOTFOUND', reason: 'the name is not known' });
    const steps = await runTest(h, { connectString: 'zk1:2181,zk2:2181/app' });
    expect(formatSteps(steps)).toContain('session ok');
    expect(h.client.options.connectString).toBe('zk2:2181/app');
  });

  test('does not look up an IP address', async () => {
    const h = createServiceHarness();
    const steps = await runTest(h, { connectString: '127.0.0.1:2181,[::1]:2181' });
    expect(steps[0]).toMatchObject({ step: 'name', outcome: 'ok', said: { key: 'address' } });
  });

  test.each([
    ['refuse', 'SocketFailed', 'connection refused'],
    ['silent', 'SocketTimeout', 'after 1000 ms'],
  ] as const)('fails at the socket step when the socket\'s behaviour is "%s"', async (behaviour, code, message) => {
    const h = createServiceHarness();
    h.sockets.set('zk1:2181', behaviour);
    const steps = await runTestWithTimeouts(h, { connectString: 'zk1:2181' });
    expect(formatSteps(steps).slice(0, 3)).toEqual(['name zk1:2181 ok', 'socket zk1:2181 failed', 'session skipped']);
    expect(steps[1]?.failure).toMatchObject({ code, layer: 'socket', hint: 'hint.checkPort' });
    expect(steps[1]?.detail).toContain(message);
    expectNoLeaks(h);
  });

  test.each([
    ['localhost:2181', 'refuse', true, true],
    ['127.0.0.1:2181', 'refuse', true, true],
    ['127.0.0.1:2181', 'refuse', false, false],
    ['127.0.0.1:2181', 'silent', true, false],
    ['zk1:2181', 'refuse', true, false],
  ] as const)(
    'for %s (%s, in a container: %s), explains localhost: %s',
    async (address, behaviour, isInContainer, explains) => {
      const h = createServiceHarness();
      Object.assign(h.ports, {
        isInContainer,
        resolver: { lookup: () => Promise.resolve({ ok: true, addresses: ['127.0.0.1'] }) },
      });
      h.sockets.set(address, behaviour);
      const steps = await runTestWithTimeouts(h, { connectString: address });
      expect(steps[1]?.failure?.message.includes('host.docker.internal')).toBe(explains);
    },
  );

  test('reports the last reason when no session is established', async () => {
    const h = createServiceHarness({ autoConnect: false });
    const result = runTest(h, { connectString: 'zk1:2181' });
    await flushAsyncWork();
    h.client.change('connecting', 'the server closed the connection without an answer');
    await h.clock.advance(60_000);
    const steps = await result;
    expect(formatSteps(steps).slice(2)).toEqual(['session failed', 'auth skipped', 'root skipped']);
    expect(steps[2]?.failure).toMatchObject({ code: 'NoSession', layer: 'session', hint: 'hint.checkServer' });
    expect(steps[2]?.detail).toBe(
      'no session was established within 2000 ms: the server closed the connection without an answer',
    );
    expectNoLeaks(h);
  });

  const NOT_SERVING = 'This ZooKeeper instance is not currently serving requests\n';
  test.each([
    [[NOT_SERVING, ''], 'NotServing', 'zk1:2181: the server is running but has not joined the quorum'],
    [[NOT_SERVING, 'Mode: read-only\n'], 'NotReadOnly', 'zk2:2181 granted no session'],
    [[NOT_SERVING, 'Mode: leader\n'], 'NoSession', 'no session was established'],
  ])('without a session, explains the srvr replies %j as %s', async (replies, code, detail) => {
    const h = createServiceHarness({ autoConnect: false });
    const connect = h.transport.connect.bind(h.transport);
    h.transport.connect = (address, events) => ({
      ...connect(address, events),
      write() {
        events.onData(Buffer.from(replies[address.host === 'zk1' ? 0 : 1]!));
        events.onClose(null);
      },
    });
    const session = (await runTestWithTimeouts(h)).find(({ step }) => step === 'session');
    expect(session).toMatchObject({ outcome: 'failed', failure: { code }, detail: expect.stringContaining(detail) });
  });

  test('fails at the auth step when the credentials are rejected', async () => {
    const h = createServiceHarness();
    h.ensemble.refusedSchemes.add('kerberos');
    const steps = await runTest(h, { auth: [{ id: null, scheme: 'kerberos', user: '', secret: 'x' }] });
    expect(formatSteps(steps).slice(4)).toEqual(['session ok', 'auth failed', 'root skipped']);
    expect(steps[5]?.failure).toMatchObject({ code: 'AuthFailed', layer: 'auth', hint: 'hint.checkCredentials' });
    expectNoLeaks(h);
  });

  test('warns about an unreadable root, and passes with the stored password', async () => {
    const h = createServiceHarness();
    const root = h.ensemble.node('/');
    const id = 'bob:WGAwC+XYxdw8bJ5K6KcPh8oL58U=';
    h.ensemble.nodes.set('/', { ...root, acl: [{ perms: Perms.ALL, id: { scheme: 'digest', id } }] });
    const withoutCredentials = await runTest(h);
    expect(withoutCredentials.at(-1)).toMatchObject({
      step: 'root',
      outcome: 'warning',
      failure: { code: 'NoAuth', layer: 'permission', hint: 'hint.openPath', path: '/' },
    });
    const saved = await h.call(
      'profiles.save',
      createProfileDraft({ auth: [{ id: null, scheme: 'digest', user: 'bob', secret: 'bobsecret' }] }),
    );
    const auth = [{ id: saved.auth[0]?.id ?? null, scheme: 'digest', user: 'bob' }];
    expect((await runTest(h, { id: saved.id, auth })).at(-1)).toMatchObject({ step: 'root', outcome: 'ok' });
    const wrongAuth = [{ ...(auth[0] as (typeof auth)[0]), secret: 'wrong' }];
    const steps = await runTest(h, { id: saved.id, auth: wrongAuth });
    expect(formatSteps(steps).slice(-2)).toEqual(['auth ok', 'root warning']);
    expect(steps.at(-2)?.said).toEqual({ key: 'digest', values: { names: 'digest:bob' } });
  });

  test('fails when the chroot does not exist', async () => {
    const h = createServiceHarness();
    h.ensemble.before = (operation, path) => {
      if (operation === 'getData') h.ensemble.node(`/app${path ?? ''}`);
    };
    const steps = await runTest(h, { connectString: 'zk1:2181/app' });
    expect(steps.at(-1)).toMatchObject({
      outcome: 'failed',
      detail: 'the chroot /app does not exist',
      failure: { code: 'NoNode', hint: 'hint.chroot' },
    });
  });

  test('can be cancelled at any step without leaking resources', async () => {
    const h = createServiceHarness({ autoConnect: false });
    const outcome = h.dispatcher.call('t', 'profiles.test', { testId: 't', draft: createProfileDraft() });
    await flushAsyncWork();
    expect(h.clients.length).toBe(1);
    h.dispatcher.cancel('t');
    expect(await outcome).toMatchObject({ ok: false, failure: { kind: 'cancelled', code: 'Cancelled' } });
    expectNoLeaks(h);

    h.sockets.set('zk1:2181', 'silent');
    const atSocket = h.dispatcher.call('t2', 'profiles.test', { testId: 't', draft: createProfileDraft() });
    await flushAsyncWork();
    h.dispatcher.cancel('t2');
    expect(await atSocket).toMatchObject({ ok: false, failure: { kind: 'cancelled' } });
    await flushAsyncWork();
    expectNoLeaks(h);
  });

  test('rejects an invalid connect string', async () => {
    const h = createServiceHarness();
    expect(
      (await h.fail('profiles.test', { testId: 't', draft: createProfileDraft({ connectString: 'zk:x' }) })).code,
    ).toBe('BadConnectString');
  });
});
