/**
 * Tests the TLS route to Apache's server, and its common misconfigurations. The server requires client certificates on
 * one port and accepts plaintext on the other.
 */

import { afterAll, beforeAll, expect, test } from 'vitest';
import { toEnglish } from '#core/base/keyed-message.ts';
import { connectZooKeeper } from '#core/client/connect-zookeeper.ts';
import { sendFourLetterCommand } from '#core/client/four-letter.ts';
import { probeHandshake } from '../../support/probe.ts';
import type { ConnectAttemptFailure, ConnectProgressStep } from '#core/client/transport.ts';
import {
  createPlainTcpAccessSettings,
  type AccessSettings,
  type TlsConnectionSettings,
} from '#app/connections/contract/access.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { cryptoRandomGenerator } from '#platform/runtime/node-random.ts';
import { createNodeJsRouteFactory } from '#platform/routes/node-route.ts';
import { createSshTunnelOpener, type SshTunnelOpener } from '#platform/routes/ssh/ssh-route.ts';
import type { ConnectionAccessSecrets, ConnectionRoute } from '#app/shared/service/ports.ts';
import { lookUpSessions } from '#features/sessions/service/find-sessions.ts';
import { startApacheStandalone } from '../../support/apache.ts';
import { startBastion, type BastionServer } from '../../support/bastion.ts';
import { TestCertificateAuthority, type TestCertificate } from '../../support/certificates.ts';
import { pickFreePort } from '../../support/ports.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import type { ServerGroupHandle } from '../../support/server-group.ts';
import { createProfileDraft, startInteropApp } from '../services/app.ts';
import { NETTY_FACTORY_CONFIG, createPemStoreConfig, waitForOpenPort } from './tls-support.ts';

const LIMITS = { timeoutMs: 10_000, sessionTimeoutMs: 4_000 };
/** The longest that a user should wait for the error from a wrong setting, even on a busy machine. */
const MAX_FAILURE_MS = 5_000;

describeWithPrerequisites(['java', 'zookeeper', 'openssl'], 'the TLS route to a server', () => {
  let ca: TestCertificateAuthority;
  let otherCa: TestCertificateAuthority;
  let alice: TestCertificate;
  let group: ServerGroupHandle;
  let plainPort = 0;
  let securePort = 0;
  const routes: ConnectionRoute[] = [];

  beforeAll(async () => {
    ca = new TestCertificateAuthority();
    otherCa = new TestCertificateAuthority('/CN=Other CA');
    alice = ca.issue({ subject: '/CN=alice', password: 'open sesame' });
    const server = ca.issue({ subject: '/CN=server', names: 'DNS:localhost,DNS:zk1.example,IP:127.0.0.1' });
    securePort = await pickFreePort();
    group = await startApacheStandalone({
      config: { ...NETTY_FACTORY_CONFIG, secureClientPort: String(securePort), ...createPemStoreConfig(ca, server) },
    });
    plainPort = group.server(1).clientPort;
    await waitForOpenPort('127.0.0.1', securePort);
  });
  afterAll(async () => {
    for (const route of routes) route.close();
    await group?.stopAll();
  });

  interface Attempt {
    readonly tls?: Partial<TlsConnectionSettings> | null;
    readonly secrets?: ConnectionAccessSecrets;
    readonly host?: string;
    readonly port?: number;
    readonly access?: Partial<AccessSettings>;
    readonly openTunnel?: SshTunnelOpener;
    readonly skipsHostCheck?: boolean;
  }

  function openRoute({
    tls = {},
    secrets = { certificateFile: 'open sesame' },
    access = {},
    openTunnel,
    skipsHostCheck,
  }: Attempt): ConnectionRoute {
    const settings =
      tls === null
        ? null
        : {
            trustFile: ca.own.certificateFile,
            certificateFile: alice.pemFile,
            keyFile: null,
            accepted: [],
            ...tls,
          };
    const route = createNodeJsRouteFactory({
      random: cryptoRandomGenerator,
      ...(openTunnel === undefined ? {} : { openTunnel }),
    })({
      name: 'test',
      access: { ...createPlainTcpAccessSettings(), tls: settings, ...access },
      secrets,
      skipsHostCheck,
    });
    routes.push(route);
    return route;
  }

  interface ObservedConnection {
    readonly steps: ConnectProgressStep[];
    failure: ConnectAttemptFailure | undefined;
    reason: string | null;
  }

  /** Tries to open a session, and returns whether it worked, with the reported steps and failure. */
  async function attempt(options: Attempt): Promise<ObservedConnection & { readonly session: boolean }> {
    const { transport } = openRoute(options);
    const observed: ObservedConnection = { steps: [], failure: undefined, reason: null };
    const session = await probeHandshake(
      {
        connect: (server, events) =>
          transport.connect(server, {
            ...events,
            onOpen: () => events.onOpen(),
            onData: (chunk) => events.onData(chunk),
            onStep: (step) => observed.steps.push(step),
            onClose(reason, failure) {
              Object.assign(observed, { reason: reason && toEnglish(reason), failure });
              events.onClose(reason, failure);
            },
          }),
      },
      nodeJsClock,
      { host: options.host ?? '127.0.0.1', port: options.port ?? securePort },
      LIMITS,
    ).then(
      () => true,
      () => false,
    );
    return { ...observed, session };
  }

  async function outcome(options: Attempt): Promise<string> {
    const startMs = Date.now();
    const { session, failure, reason } = await attempt(options);
    expect(Date.now() - startMs).toBeLessThan(MAX_FAILURE_MS);
    return session ? 'session' : (failure?.code ?? `unexplained: ${reason}`);
  }

  test('opens a session, and reports the steps and the certificate', async () => {
    const { session, steps } = await attempt({
      host: 'zk1.example',
      access: { addresses: [{ name: 'zk1.example', address: '127.0.0.1' }] },
    });
    expect(session).toBe(true);
    expect(steps.map(({ layer }) => layer)).toEqual(['socket', 'tls']);
    expect(steps[1]).toMatchObject({
      report: { host: 'zk1.example', problem: null, chain: [{ subject: 'server', issuer: 'Authority' }] },
    });
    const imok = await sendFourLetterCommand(
      openRoute({}).transport,
      nodeJsClock,
      { host: 'localhost', port: securePort },
      'ruok',
      LIMITS,
    );
    expect(imok).toBe('imok');
  });

  test('without the host name check, accepts any host, but only from the CA file', async () => {
    const access = { addresses: [{ name: 'zk9.example', address: '127.0.0.1' }] };
    const unchecked = { host: 'zk9.example', access, skipsHostCheck: true };
    expect((await attempt(unchecked)).session).toBe(true);
    for (const trustFile of [otherCa.own.certificateFile, null])
      expect((await attempt({ ...unchecked, tls: { trustFile } })).failure?.code).toBe('CertificateUntrusted');
  });

  test.each<[string, () => Attempt, string]>([
    ['a foreign authority', () => ({ tls: { trustFile: otherCa.own.certificateFile } }), 'CertificateUntrusted'],
    ["the system's authorities", () => ({ tls: { trustFile: null } }), 'CertificateUntrusted'],
    [
      "another host's certificate",
      () => ({ host: 'zk9.example', access: { addresses: [{ name: 'zk9.example', address: '127.0.0.1' }] } }),
      'CertificateName',
    ],
    ['no client certificate', () => ({ tls: { certificateFile: null } }), 'ClientCertificateNeeded'],
    [
      'a client certificate of a foreign authority',
      () => ({ tls: { certificateFile: otherCa.issue({ subject: '/CN=mallory' }).pemFile } }),
      'ClientCertificateRefused',
    ],
    [
      'an expired client certificate',
      () => ({ tls: { certificateFile: ca.issue({ subject: '/CN=old', days: -1 }).pemFile } }),
      'ClientCertificateRefused',
    ],
    ['a wrong password', () => ({ secrets: { certificateFile: 'close sesame' } }), 'TlsFilePassword'],
    ['TLS on the plaintext port', () => ({ port: plainPort }), 'SpeaksPlain'],
    ['no TLS on the port for it', () => ({ tls: null }), 'SpeaksTls'],
  ])('fails quickly with a specific code for %s', async (_name, options, code) => {
    expect(await outcome(options())).toBe(code);
  });

  test('explains a plaintext four-letter command sent to the TLS port, which does not reply', async () => {
    const { transport } = openRoute({ tls: null });
    await expect(
      sendFourLetterCommand(transport, nodeJsClock, { host: '127.0.0.1', port: securePort }, 'ruok', LIMITS),
    ).rejects.toThrow(/accepts only TLS/);
  });

  test('a saved connection can be opened, read and tested, and logs no secret', async () => {
    await using app = startInteropApp();
    const tls = {
      trustFile: ca.own.certificateFile,
      certificateFile: alice.pemFile,
      keyFile: null,
      accepted: [],
    };
    const draft = {
      access: { ...createPlainTcpAccessSettings(), tls },
      accessSecrets: { certificateFile: 'open sesame' },
    };
    const connectionId = await app.open(`localhost:${securePort}`, draft);
    await expect.poll(() => app.call('connections.list', {})).toMatchObject([{ identities: ['x509:CN=alice'] }]);
    await expect(app.call('node.read', { connectionId, path: '/zookeeper' })).resolves.toBeDefined();
    const steps = await app.call('profiles.test', {
      testId: 't',
      draft: createProfileDraft(`localhost:${securePort}`, draft),
    });
    expect(steps.map(({ outcome }) => outcome)).not.toContain('failed');
    const logged = JSON.stringify(
      [await app.call('requests.history', { connectionId, afterSeq: 0 }), steps],
      (_key, value: unknown) => (typeof value === 'bigint' ? String(value) : value),
    );
    expect(logged).not.toMatch(/sesame|PRIVATE/);

    const wrong = await app.call('profiles.test', {
      testId: 't',
      draft: createProfileDraft(`localhost:${securePort}`, { ...draft, accessSecrets: { certificateFile: 'wrong' } }),
    });
    const failed = wrong.find(({ outcome }) => outcome === 'failed');
    expect(failed).toMatchObject({ step: 'tls', failure: { code: 'TlsFilePassword', layer: 'tls' } });
    expect(failed?.detail).toMatch(/cannot use the client certificate file .*: the password is incorrect/);
  });

  test('the connection test stops at a permanent failure and names it', async () => {
    await using app = startInteropApp();
    const findFailedStep = async (access: ReturnType<typeof createPlainTcpAccessSettings>) =>
      (
        await app.call('profiles.test', {
          testId: 't',
          draft: createProfileDraft(`localhost:${securePort}`, { access, connectTimeoutMs: 30_000 }),
        })
      ).find(({ outcome }) => outcome === 'failed');
    // The connection test must fail without retrying. With a connect timeout of 30 seconds, retries would exceed this
    // test's time limit.
    expect(await findFailedStep(createPlainTcpAccessSettings())).toMatchObject({
      step: 'session',
      failure: { code: 'SpeaksTls' },
    });
    const tls = { trustFile: ca.own.certificateFile, certificateFile: null, keyFile: null, accepted: [] };
    expect(await findFailedStep({ ...createPlainTcpAccessSettings(), tls })).toMatchObject({
      failure: { code: 'ClientCertificateNeeded' },
    });
  }, 30_000);

  test('a session on one client port is unknown, not disconnected, when cons is sent to the other port', async () => {
    const sides = [
      { port: plainPort, transport: openRoute({ tls: null }).transport },
      { port: securePort, transport: openRoute({}).transport },
    ];
    const clients = sides.map(({ port, transport }) =>
      connectZooKeeper({
        connectString: `127.0.0.1:${port}`,
        sessionTimeoutMs: 10_000,
        transport,
        clock: nodeJsClock,
        random: cryptoRandomGenerator,
      }),
    );
    try {
      await Promise.all(clients.map((client) => client.ready()));
      const sessions = clients.map(({ sessionId }) => sessionId);
      const results = [];
      for (const { port, transport } of sides) {
        const { at, gap } = await lookUpSessions(
          {
            clock: nodeJsClock,
            servers: [{ host: '127.0.0.1', port }],
            ask: (server, command, options) => sendFourLetterCommand(transport, nodeJsClock, server, command, options),
            askAdmin: () => Promise.reject(new Error('This server has no AdminServer.')),
            config: () => Promise.resolve(''),
            refused: new Map(),
          },
          sessions,
        );
        results.push([gap, ...sessions.map((session) => at.get(session)?.connected)]);
      }
      expect(results).toEqual([
        ['otherPort', true, null],
        ['otherPort', null, true],
      ]);
    } finally {
      await Promise.all(clients.map((client) => client.close()));
    }
  });

  describeWithPrerequisites(['sshd'], 'behind a bastion', () => {
    let bastion: BastionServer;
    beforeAll(async () => {
      bastion = await startBastion();
    });
    afterAll(() => bastion?.stop());

    test("verifies the certificate against the server's name instead of the tunnel's, and detects a TLS port", async () => {
      const openTunnel = createSshTunnelOpener({
        ssh: { program: 'ssh', configFile: bastion.configFile },
        node: { command: process.execPath },
        folders: [],
        shares: true,
      });
      const ssh = { destination: bastion.addHost('gate'), port: null };
      const through = (host: string, tls?: null): Attempt => ({
        host,
        openTunnel,
        access: { ssh, addresses: [{ name: host, address: '127.0.0.1' }] },
        ...(tls === null ? { tls } : {}),
      });
      const { session, steps } = await attempt(through('zk1.example'));
      // There are two tunnel steps, because the first one only reports that the tunnel is waiting for the SSH login.
      expect([session, steps.map(({ layer }) => layer)]).toEqual([true, ['tunnel', 'tunnel', 'tls']]);
      expect((await attempt(through('zk9.example'))).failure?.code).toBe('CertificateName');
      expect((await attempt(through('zk1.example', null))).failure?.code).toBe('SpeaksTls');
    });
  });
});
