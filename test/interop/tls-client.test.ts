/** TLS to servers of Node's: what is told of their certificates, which of them are taken, and how it ends when it does not work. */

import { connect, createServer as createPlainServer, type Server, type Socket } from 'node:net';
import { createServer, type TlsOptions } from 'node:tls';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { WayFailure, WayStep } from '../../src/core/client/transport.ts';
import { direct, type Access, type TlsAccess } from '../../src/app/contract/access.ts';
import type { CertificateReport } from '../../src/core/model/certificate.ts';
import { nodeRandom } from '../../src/platform/runtime/node-random.ts';
import { nodeWays } from '../../src/platform/routes/node-way.ts';
import { Looks } from '../../src/platform/routes/first-words.ts';
import { tcpDial } from '../../src/platform/routes/tcp-dial.ts';
import { tlsDial } from '../../src/platform/routes/tls/tls-dial.ts';
import { TlsFiles } from '../../src/platform/routes/tls/tls-files.ts';
import type { Way } from '../../src/app/service/ports.ts';
import { Authority, type Certificate } from '../support/certificates.ts';
import { describeWith } from '../support/requirements.ts';

const ACCESS: TlsAccess = { trustFile: null, certificateFile: null, keyFile: null, accepted: [] };
const NAMES = 'DNS:localhost,IP:127.0.0.1';
const servers: Server[] = [];

/** On a free port. */
async function listen(server: Server): Promise<number> {
  servers.push(server);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return (server.address() as { readonly port: number }).port;
}

/** Answers everything with the same word, as a server does with `ruok`. */
function secured(
  options: TlsOptions,
  onSocket: (socket: Socket) => void = (socket) => socket.on('data', () => socket.end('imok')),
): Promise<number> {
  const server = createServer(options, (socket) => {
    socket.on('error', () => undefined);
    onSocket(socket);
  });
  server.on('tlsClientError', () => undefined);
  return listen(server);
}

const plain = (onSocket: (socket: Socket) => void): Promise<number> =>
  listen(createPlainServer((socket) => onSocket(socket.on('error', () => undefined))));

interface Outcome {
  readonly text: string;
  readonly steps: readonly WayStep[];
  readonly report: CertificateReport | undefined;
  readonly reason: string | null;
  readonly failure: WayFailure | undefined;
  readonly code: string | undefined;
}

describeWith(['openssl'], 'TLS to a server', () => {
  let authority: Authority;
  let server: Certificate;
  const ways: Way[] = [];

  beforeAll(() => {
    authority = new Authority();
    server = authority.issue({ subject: '/O=Zoo/CN=server', names: NAMES });
  });
  afterAll(() => {
    for (const way of ways) way.close();
    for (const one of servers) one.close();
  });

  function way(tls: Partial<TlsAccess> | null, access: Partial<Access> = {}): Way {
    const settings =
      tls === null
        ? null
        : { trustFile: authority.own.certificateFile, certificateFile: null, keyFile: null, accepted: [], ...tls };
    const made = nodeWays({ random: nodeRandom })({
      name: 'test',
      access: { ...direct(), tls: settings, ...access },
      secrets: {},
    });
    ways.push(made);
    return made;
  }

  /** Says `ruok` and hears what comes until the end. */
  function ask(
    port: number,
    tls: Partial<TlsAccess> | null = {},
    { host = '127.0.0.1', ...access }: Partial<Access> & { host?: string } = {},
  ): Promise<Outcome> {
    const { transport } = way(tls, access);
    return new Promise((resolve) => {
      const steps: WayStep[] = [];
      let text = '';
      const connection = transport.connect(
        { host, port },
        {
          onStep: (step) => steps.push(step),
          onOpen: () => connection.write(new TextEncoder().encode('ruok')),
          onData: (chunk) => {
            text += new TextDecoder().decode(chunk);
          },
          onClose: (reason, failure) => {
            const told = steps.find((step) => step.layer === 'tls');
            resolve({
              text,
              steps,
              reason,
              failure,
              code: failure?.code,
              report: told?.layer === 'tls' ? told.report : undefined,
            });
          },
        },
      );
    });
  }

  const own = ({ key, certificate }: Certificate): TlsOptions => ({ key, cert: certificate });

  test.each(['TLSv1.2', 'TLSv1.3'] as const)('%s: everything of the certificates is told', async (version) => {
    const port = await secured({ ...own(server), minVersion: version, maxVersion: version });
    const { text, report, reason } = await ask(port);
    expect([text, reason]).toEqual(['imok', null]);
    expect(report).toMatchObject({ host: '127.0.0.1', protocol: version, problem: null, accepted: false });
    expect(report?.chain).toHaveLength(1);
    const [told] = report?.chain ?? [];
    expect(told).toMatchObject({
      subject: 'server',
      names: ['localhost', '127.0.0.1'],
      issuer: 'Authority',
      pem: server.certificate,
    });
    expect(told?.fingerprint).toMatch(/^([0-9A-F]{2}:){31}[0-9A-F]{2}$/);
    expect((told?.untilMs ?? 0) - (told?.fromMs ?? 0)).toBe(30 * 86_400_000);
  });

  test('the name that was asked for counts, and goes to the server, wherever it is', async () => {
    const asked: string[] = [];
    const port = await secured({
      ...own(authority.issue({ subject: '/CN=x', names: 'DNS:*.zoo.example' })),
      SNICallback: (name, done) => {
        asked.push(name);
        done(null);
      },
    });
    const addresses = [
      { name: 'zk1.zoo.example', address: '127.0.0.1' },
      { name: 'zk9.example:2281', address: `127.0.0.1:${port}` },
    ];
    expect((await ask(port, {}, { host: 'zk1.zoo.example', addresses })).text).toBe('imok');
    const { code, reason, report } = await ask(2281, {}, { host: 'zk9.example', addresses });
    expect([code, report?.problem]).toEqual(['CertificateName', 'name']);
    expect(reason).toMatch(/is for \*\.zoo\.example and not for zk9\.example/);
    expect((await ask(port)).code).toBe('CertificateName');
    expect(asked).toEqual(['zk1.zoo.example', 'zk9.example']);
  });

  test.each<[string, () => Certificate, string, RegExp]>([
    [
      'expired',
      () => authority.issue({ subject: '/CN=server', names: NAMES, days: -1 }),
      'CertificateExpired',
      /ended on \d{4}-\d\d-\d\d: it has to be renewed/,
    ],
    [
      'notYetValid',
      () => authority.issue({ subject: '/CN=server', names: NAMES, from: '20600101' }),
      'CertificateNotYetValid',
      /begins on 2060-01-01: look at the clocks/,
    ],
    [
      'untrusted',
      () => new Authority('/CN=Mallory').issue({ subject: '/CN=server', names: NAMES }),
      'CertificateUntrusted',
      /Mallory/,
    ],
    [
      'untrusted',
      () => new Authority('/CN=Mallory').issue({ subject: '/CN=server', names: NAMES, days: -1 }),
      'CertificateUntrusted',
      /Mallory/,
    ],
    ['selfSigned', () => new Authority('/CN=127.0.0.1').own, 'CertificateSelfSigned', /compare its fingerprint/],
  ])(
    '%s is told and refused, and taken when that certificate is accepted for that server',
    async (problem, make, code, clause) => {
      const certificate = make();
      const port = await secured(own(certificate));
      const refused = await ask(port);
      expect(refused).toMatchObject({
        code,
        text: '',
        report: { problem, accepted: false },
        failure: { layer: 'tls', report: { problem } },
      });
      expect(refused.reason).toMatch(clause);

      const fingerprint = refused.report?.chain[0]?.fingerprint ?? '';
      const accepted = await ask(port, { accepted: [{ server: `127.0.0.1:${port}`, fingerprint }] });
      expect(accepted).toMatchObject({ text: 'imok', report: { problem, accepted: true } });
      for (const other of [
        { server: `localhost:${port}`, fingerprint },
        { server: `127.0.0.1:${port + 1}`, fingerprint },
        { server: `127.0.0.1:${port}`, fingerprint: server.certificate },
      ])
        expect((await ask(port, { accepted: [other] })).code).toBe(code);
    },
  );

  test('an intermediate authority that the server forgot', async () => {
    const between = new Authority('/CN=Between', authority);
    const leaf = between.issue({ subject: '/CN=server', names: NAMES });
    const forgotten = await ask(await secured(own(leaf)));
    expect(forgotten.code).toBe('CertificateUntrusted');
    expect(forgotten.reason).toMatch(/does not send the certificate of Between.*the server has to send it too/);
    const whole = await ask(await secured({ key: leaf.key, cert: leaf.certificate + between.own.certificate }));
    expect([whole.text, whole.report?.chain.map(({ subject }) => subject)]).toEqual(['imok', ['server', 'Between']]);
    expect((await ask(await secured(own(leaf)), { trustFile: between.own.certificateFile })).text).toBe('imok');
  });

  describe.each(['TLSv1.2', 'TLSv1.3'] as const)('%s: a server that wants a certificate', (version) => {
    const demands = (): TlsOptions => ({
      ...own(server),
      ca: authority.own.certificate,
      requestCert: true,
      minVersion: version,
      maxVersion: version,
    });

    test('gets one', async () => {
      const alice = authority.issue({ subject: '/CN=alice' });
      const port = await secured({ ...demands(), rejectUnauthorized: true });
      expect((await ask(port, { certificateFile: alice.pemFile })).text).toBe('imok');
      expect((await ask(port, { certificateFile: alice.certificateFile, keyFile: alice.keyFile })).text).toBe('imok');
    });

    test('refuses others, in the handshake or by closing without a word', async () => {
      const mallory = new Authority('/CN=Mallory').issue({ subject: '/CN=mallory' });
      const ports = [
        await secured({ ...demands(), rejectUnauthorized: true }),
        await secured({ ...demands(), rejectUnauthorized: false }, (socket) => socket.destroy()),
      ];
      for (const port of ports) {
        const none = await ask(port);
        expect([none.code, none.report?.problem]).toEqual(['ClientCertificateNeeded', null]);
        expect((await ask(port, { certificateFile: mallory.pemFile })).code).toBe('ClientCertificateRefused');
      }
    });
  });

  test('a port of the other kind, in both directions', async () => {
    const answering = await plain((socket) =>
      socket.on('data', (bytes: Buffer) => socket.end(bytes.toString().startsWith('ruok') ? 'imok' : '')),
    );
    expect((await ask(answering)).code).toBe('SpeaksPlain');
    expect((await ask(await plain((socket) => socket.end('SSH-2.0-OpenSSH_9\r\n')))).code).toBe('SpeaksPlain');
    expect((await ask(await secured(own(server)), null)).code).toBe('SpeaksTls');
  });

  test('a port that speaks HTTP, however it answers to what is none', async () => {
    const atOnce = (socket: Socket): void =>
      void socket.once('data', () => socket.end('HTTP/1.1 400 Bad Request\r\n\r\n'));
    // Go's and Python's wait for the end of a line; the second sends a page alone.
    const byLine =
      (answer: string) =>
      (socket: Socket): void =>
        void socket.on('data', (bytes: Buffer) => {
          if (bytes.includes('\n')) socket.end(answer);
        });
    const outcomes = await Promise.all([
      ask(await plain(atOnce), null),
      ask(await plain(atOnce)),
      ask(await secured(own(server), atOnce)),
      ask(await plain(byLine('HTTP/1.1 400 Bad Request\r\n\r\n')), null),
      ask(await plain(byLine('<!DOCTYPE HTML>\n')), null),
    ]);
    expect(outcomes.map(({ code, text }) => [code, text])).toEqual(outcomes.map(() => ['SpeaksHttp', '']));
  });

  test('who closes in the clear for another reason is not taken for TLS', async () => {
    const { reason, failure } = await ask(await plain((socket) => socket.on('data', () => socket.end())), null);
    expect([reason, failure]).toEqual([null, undefined]);
    // A port for both kinds, of a server that has no quorum: it answers to the words, and gives no session.
    const both = await plain((socket) =>
      socket.once('data', (bytes: Buffer) => {
        socket.end(
          bytes[0] === 0x16 ? Buffer.of(0x15, 3, 3, 0, 2, 2, 40) : bytes.toString() === 'ruok\n' ? 'imok' : '',
        );
      }),
    );
    expect((await ask(both, null)).code).toBeUndefined();
  });

  test('one short look is enough for a while', async () => {
    let calls = 0;
    const port = await plain((socket) => {
      calls++;
      socket.on('data', () => socket.end());
    });
    const { transport } = way(null);
    const attempt = (): Promise<void> =>
      new Promise((resolve) => {
        const connection = transport.connect(
          { host: '127.0.0.1', port },
          {
            onOpen: () => connection.write(Uint8Array.of(1)),
            onData: () => undefined,
            onClose: () => resolve(),
          },
        );
      });
    for (let i = 0; i < 5; i++) await attempt();
    expect(calls).toBe(6);
  });

  test('a server that is silent in the handshake costs bounded time', async () => {
    const port = await plain(() => undefined);
    const { files, settings } = { files: new TlsFiles(ACCESS, {}), settings: ACCESS };
    const stream = tlsDial({
      dial: tcpDial({ random: nodeRandom }),
      files,
      settings,
      looks: new Looks(),
      handshakeMs: 50,
    })({ host: '127.0.0.1', port }, () => undefined);
    const error = await new Promise((resolve) => stream.once('error', resolve));
    expect(error).toMatchObject({ failure: { code: 'TlsTimeout' } });
  });

  test('the end of a way ends its connections, and there are no new ones', async () => {
    const port = await secured(own(server), () => undefined);
    const { transport, close } = way({});
    const open = (onOpen: () => void): Promise<string | null> =>
      new Promise((resolve) => {
        transport.connect({ host: '127.0.0.1', port }, { onOpen, onData: () => undefined, onClose: resolve });
      });
    await open(close);
    expect(await open(() => undefined)).toBe('the connection was closed here');
  });

  test('a connection that is reset ends at once', async () => {
    const port = await secured(own(server), (socket) => socket.write('hello'));
    let reset = (): void => undefined;
    const between = await plain((socket) => {
      reset = () => socket.resetAndDestroy();
      const onward = connect(port, '127.0.0.1').on('error', () => undefined);
      socket.pipe(onward).pipe(socket);
    });
    const reason = await new Promise((resolve) => {
      way({}).transport.connect(
        { host: '127.0.0.1', port: between },
        { onOpen: () => undefined, onData: () => reset(), onClose: resolve },
      );
    });
    expect(reason).toBe('the connection was reset');
  });

  test('new files count from the next connection on', async () => {
    const port = await secured(own(server));
    const trustFile = authority.file('changing.pem', new Authority('/CN=Mallory').own.certificate);
    const { transport } = way({ trustFile });
    const code = (): Promise<string> =>
      new Promise((resolve) => {
        const connection = transport.connect(
          { host: '127.0.0.1', port },
          {
            onOpen: () => {
              connection.close();
              resolve('open');
            },
            onData: () => undefined,
            onClose: (_reason, failure) => resolve(failure?.code ?? 'closed'),
          },
        );
      });
    expect(await code()).toBe('CertificateUntrusted');
    authority.file('changing.pem', `${authority.own.certificate}\n`);
    expect(await code()).toBe('open');
  });
});
