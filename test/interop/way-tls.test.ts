/**
 * The way in over TLS, to Apache's server, and what is commonly wrong with it. The server demands client certificates on
 * one port and speaks in the clear on the other.
 */

import { afterAll, beforeAll, expect, test } from 'vitest';
import { connectZooKeeper } from '../../src/core/client/connect-zookeeper.ts';
import { fourLetterWord } from '../../src/core/client/four-letter.ts';
import { probeHandshake } from '../support/probe.ts';
import type { WayFailure, WayStep } from '../../src/core/client/transport.ts';
import { direct, type Access, type TlsAccess } from '../../src/app/contract/access.ts';
import { nodeClock } from '../../src/platform/runtime/node-clock.ts';
import { nodeRandom } from '../../src/platform/runtime/node-random.ts';
import { nodeWays } from '../../src/platform/routes/node-way.ts';
import { sshTunnels, type OpenTunnel } from '../../src/platform/routes/ssh/ssh-route.ts';
import type { AccessSecrets, Way } from '../../src/app/service/ports.ts';
import { findSessions } from '../../src/features/sessions/service/find-sessions.ts';
import { startApacheStandalone } from '../support/apache.ts';
import { startBastion, type BastionServer } from '../support/bastion.ts';
import { Authority, type Certificate } from '../support/certificates.ts';
import { freePort } from '../support/ports.ts';
import { describeWith } from '../support/requirements.ts';
import type { ServersHandle } from '../support/server-group.ts';
import { draftFor, startApp } from './services-app.ts';
import { NETTY, pemStores, portOpens } from './tls-support.ts';

const LIMITS = { timeoutMs: 10_000, sessionTimeoutMs: 4_000 };
/** What a wrong setting may cost a person, on a busy machine. */
const SECONDS_MS = 5_000;

describeWith(['java', 'zookeeper', 'openssl'], 'the way to a server over TLS', () => {
  let authority: Authority;
  let stranger: Authority;
  let alice: Certificate;
  let group: ServersHandle;
  let plainPort = 0;
  let securePort = 0;
  const ways: Way[] = [];

  beforeAll(async () => {
    authority = new Authority();
    stranger = new Authority('/CN=Somebody else');
    alice = authority.issue({ subject: '/CN=alice', password: 'open sesame' });
    const server = authority.issue({ subject: '/CN=server', names: 'DNS:localhost,DNS:zk1.example,IP:127.0.0.1' });
    securePort = await freePort();
    group = await startApacheStandalone({
      config: { ...NETTY, secureClientPort: String(securePort), ...pemStores(authority, server) },
    });
    plainPort = group.server(1).clientPort;
    await portOpens('127.0.0.1', securePort);
  });
  afterAll(async () => {
    for (const way of ways) way.close();
    await group?.stopAll();
  });

  interface Attempt {
    readonly tls?: Partial<TlsAccess> | null;
    readonly secrets?: AccessSecrets;
    readonly host?: string;
    readonly port?: number;
    readonly access?: Partial<Access>;
    readonly openTunnel?: OpenTunnel;
  }

  function open({ tls = {}, secrets = { certificateFile: 'open sesame' }, access = {}, openTunnel }: Attempt): Way {
    const settings =
      tls === null
        ? null
        : {
            trustFile: authority.own.certificateFile,
            certificateFile: alice.pemFile,
            keyFile: null,
            accepted: [],
            ...tls,
          };
    const way = nodeWays({ random: nodeRandom, ...(openTunnel === undefined ? {} : { openTunnel }) })({
      name: 'test',
      access: { ...direct(), tls: settings, ...access },
      secrets,
    });
    ways.push(way);
    return way;
  }

  interface Seen {
    readonly steps: WayStep[];
    failure: WayFailure | undefined;
    reason: string | null;
  }

  /** A session, and what was told on the way to it. */
  async function attempt(options: Attempt): Promise<Seen & { readonly session: boolean }> {
    const { transport } = open(options);
    const seen: Seen = { steps: [], failure: undefined, reason: null };
    const session = await probeHandshake(
      {
        connect: (server, events) =>
          transport.connect(server, {
            ...events,
            onOpen: () => events.onOpen(),
            onData: (chunk) => events.onData(chunk),
            onStep: (step) => seen.steps.push(step),
            onClose(reason, failure) {
              Object.assign(seen, { reason, failure });
              events.onClose(reason, failure);
            },
          }),
      },
      nodeClock,
      { host: options.host ?? '127.0.0.1', port: options.port ?? securePort },
      LIMITS,
    ).then(
      () => true,
      () => false,
    );
    return { ...seen, session };
  }

  async function outcome(options: Attempt): Promise<string> {
    const startMs = Date.now();
    const { session, failure, reason } = await attempt(options);
    expect(Date.now() - startMs).toBeLessThan(SECONDS_MS);
    return session ? 'session' : (failure?.code ?? `unexplained: ${reason}`);
  }

  test('opens a session and says what it saw', async () => {
    const { session, steps } = await attempt({
      host: 'zk1.example',
      access: { addresses: [{ name: 'zk1.example', address: '127.0.0.1' }] },
    });
    expect(session).toBe(true);
    expect(steps.map(({ layer }) => layer)).toEqual(['socket', 'tls']);
    expect(steps[1]).toMatchObject({
      report: { host: 'zk1.example', problem: null, chain: [{ subject: 'server', issuer: 'Authority' }] },
    });
    const imok = await fourLetterWord(
      open({}).transport,
      nodeClock,
      { host: 'localhost', port: securePort },
      'ruok',
      LIMITS,
    );
    expect(imok).toBe('imok');
  });

  test.each<[string, () => Attempt, string]>([
    ['a foreign authority', () => ({ tls: { trustFile: stranger.own.certificateFile } }), 'CertificateUntrusted'],
    ["the system's authorities", () => ({ tls: { trustFile: null } }), 'CertificateUntrusted'],
    [
      "another host's certificate",
      () => ({ host: 'zk9.example', access: { addresses: [{ name: 'zk9.example', address: '127.0.0.1' }] } }),
      'CertificateName',
    ],
    ['no client certificate', () => ({ tls: { certificateFile: null } }), 'ClientCertificateNeeded'],
    [
      'a client certificate of a foreign authority',
      () => ({ tls: { certificateFile: stranger.issue({ subject: '/CN=mallory' }).pemFile } }),
      'ClientCertificateRefused',
    ],
    [
      'an expired client certificate',
      () => ({ tls: { certificateFile: authority.issue({ subject: '/CN=old', days: -1 }).pemFile } }),
      'ClientCertificateRefused',
    ],
    ['a wrong password', () => ({ secrets: { certificateFile: 'close sesame' } }), 'TlsFilePassword'],
    ['TLS on the port in the clear', () => ({ port: plainPort }), 'SpeaksPlain'],
    ['no TLS on the port for it', () => ({ tls: null }), 'SpeaksTls'],
  ])('%s', async (_name, options, code) => {
    expect(await outcome(options())).toBe(code);
  });

  test('a four-letter word in the clear to the port for TLS, which is silent', async () => {
    const { transport } = open({ tls: null });
    await expect(
      fourLetterWord(transport, nodeClock, { host: '127.0.0.1', port: securePort }, 'ruok', LIMITS),
    ).rejects.toThrow(/takes TLS alone/);
  });

  test('a profile of the app: opened, read, tested, and nothing secret in its log', async () => {
    await using app = startApp();
    const tls = {
      trustFile: authority.own.certificateFile,
      certificateFile: alice.pemFile,
      keyFile: null,
      accepted: [],
    };
    const draft = { access: { ...direct(), tls }, accessSecrets: { certificateFile: 'open sesame' } };
    const connectionId = await app.open(`localhost:${securePort}`, draft);
    await expect(app.call('node.read', { connectionId, path: '/zookeeper', watch: false })).resolves.toBeDefined();
    const steps = await app.call('profiles.test', { testId: 't', draft: draftFor(`localhost:${securePort}`, draft) });
    expect(steps.map(({ outcome }) => outcome)).not.toContain('failed');
    const told = JSON.stringify(
      [await app.call('requests.history', { connectionId, afterSeq: 0 }), steps],
      (_key, value: unknown) => (typeof value === 'bigint' ? String(value) : value),
    );
    expect(told).not.toMatch(/sesame|PRIVATE/);

    const wrong = await app.call('profiles.test', {
      testId: 't',
      draft: draftFor(`localhost:${securePort}`, { ...draft, accessSecrets: { certificateFile: 'wrong' } }),
    });
    const failed = wrong.find(({ outcome }) => outcome === 'failed');
    expect(failed).toMatchObject({ step: 'tls', failure: { code: 'TlsFilePassword', layer: 'tls' } });
    expect(failed?.detail).toMatch(/the file with the client certificate, .*: the password is wrong/);
  });

  test('the test of a connection ends at what no patience mends, and names it', async () => {
    await using app = startApp();
    const failureOf = async (access: ReturnType<typeof direct>) =>
      (
        await app.call('profiles.test', {
          testId: 't',
          draft: draftFor(`localhost:${securePort}`, { access, connectTimeoutMs: 30_000 }),
        })
      ).find(({ outcome }) => outcome === 'failed');
    // With 30 seconds for each attempt a session would be late after a minute.
    expect(await failureOf(direct())).toMatchObject({ step: 'session', failure: { code: 'SpeaksTls' } });
    const tls = { trustFile: authority.own.certificateFile, certificateFile: null, keyFile: null, accepted: [] };
    expect(await failureOf({ ...direct(), tls })).toMatchObject({ failure: { code: 'ClientCertificateNeeded' } });
  }, 30_000);

  test('a session on one client port is unknown, not disconnected, when cons is sent to the other port', async () => {
    const sides = [
      { port: plainPort, transport: open({ tls: null }).transport },
      { port: securePort, transport: open({}).transport },
    ];
    const clients = sides.map(({ port, transport }) =>
      connectZooKeeper({
        connectString: `127.0.0.1:${port}`,
        sessionTimeoutMs: 10_000,
        transport,
        clock: nodeClock,
        random: nodeRandom,
      }),
    );
    try {
      await Promise.all(clients.map((client) => client.ready()));
      const sessions = clients.map(({ sessionId }) => sessionId);
      const results = [];
      for (const { port, transport } of sides) {
        const { at, gap } = await findSessions(
          {
            clock: nodeClock,
            servers: [{ host: '127.0.0.1', port }],
            ask: (server, word, options) => fourLetterWord(transport, nodeClock, server, word, options),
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

  describeWith(['sshd'], 'behind a bastion', () => {
    let bastion: BastionServer;
    beforeAll(async () => {
      bastion = await startBastion();
    });
    afterAll(() => bastion?.stop());

    test('the certificate has to be that of the server, wherever the tunnel begins; a port of the other kind is told, too', async () => {
      const openTunnel = sshTunnels({
        ssh: { program: 'ssh', configFile: bastion.configFile },
        node: { command: process.execPath },
        folders: [],
        shares: true,
      });
      const ssh = { destination: bastion.host('gate'), port: null };
      const through = (host: string, tls?: null): Attempt => ({
        host,
        openTunnel,
        access: { ssh, addresses: [{ name: host, address: '127.0.0.1' }] },
        ...(tls === null ? { tls } : {}),
      });
      const { session, steps } = await attempt(through('zk1.example'));
      // The first step of the tunnel tells that it waits for the login.
      expect([session, steps.map(({ layer }) => layer)]).toEqual([true, ['tunnel', 'tunnel', 'tls']]);
      expect((await attempt(through('zk9.example'))).failure?.code).toBe('CertificateName');
      expect((await attempt(through('zk1.example', null))).failure?.code).toBe('SpeaksTls');
    });
  });
});
