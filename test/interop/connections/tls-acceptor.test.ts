/**
 * Tests the acceptor of a TLS port: which clients it accepts, with which identity, and that no handshake can stay open
 * forever.
 */

import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { connect as connectTls, type ConnectionOptions, type TLSSocket } from 'node:tls';
import { afterEach, beforeAll, expect, test } from 'vitest';
import { createSeededRandom } from '#core/base/random.ts';
import { readTlsSettings } from '#server/config/tls-settings.ts';
import type { TlsHandshakeGate, SocketListener, TlsListenOptions } from '#server/clients/listener.ts';
import { readCertificateSubject } from '#core/model/x500-name.ts';
import { listenTcpWithNode } from '#platform/server/node-listener.ts';
import { createTlsAcceptor } from '#platform/tls/tls-acceptor.ts';
import { TestCertificateAuthority, type TestCertificate } from '../../support/certificates.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';

describeWithPrerequisites(['openssl'], 'the TLS acceptor', () => {
  let ca: TestCertificateAuthority;
  let serverCertificate: TestCertificate;
  let alice: TestCertificate;
  let listener: SocketListener | null = null;
  const openSockets: Socket[] = [];

  beforeAll(() => {
    ca = new TestCertificateAuthority();
    serverCertificate = ca.issue({ subject: '/CN=localhost' });
    alice = ca.issue({ subject: '/CN=alice' });
  });
  afterEach(async () => {
    for (const socket of openSockets.splice(0)) socket.destroy();
    await listener?.close();
    listener = null;
  });

  interface TestListener {
    readonly port: number;
    /** The failure reason of each finished handshake, or null for a success. */
    readonly handshakeResults: (string | null)[];
    /** For each accepted client, its certificate subject, `anonymous` or `plaintext`. */
    readonly acceptedClients: string[];
    readonly received: string[];
    readonly reloads: (string | null)[];
  }

  async function startListener(
    keys: Record<string, string> = {},
    overrides: Partial<TlsListenOptions> = {},
  ): Promise<TestListener> {
    const settings = readTlsSettings(
      new Map(
        Object.entries({
          'ssl.keyStore.location': serverCertificate.pemFile,
          'ssl.trustStore.location': ca.file('trust.pem', ca.own.certificate),
          ...keys,
        }).map(([key, value]) => [`zookeeper.${key}`, value]),
      ),
    );
    const acceptor: Omit<TestListener, 'port'> = {
      handshakeResults: [],
      acceptedClients: [],
      received: [],
      reloads: [],
    };
    const handshakes: TlsHandshakeGate = {
      begin: () => true,
      end: (_address, failed) => void acceptor.handshakeResults.push(failed),
      onCertificatesReloaded: (failed) => void acceptor.reloads.push(failed),
    };
    listener = await listenTcpWithNode(
      { host: '127.0.0.1', port: 0, backlog: -1, tls: { settings, plainToo: false, handshakes, ...overrides } },
      (socket) => {
        const certificate = socket.tls?.certificate;
        acceptor.acceptedClients.push(
          socket.tls === undefined
            ? 'plaintext'
            : certificate == null
              ? 'anonymous'
              : (readCertificateSubject(certificate) ?? '?'),
        );
        return {
          onData(chunk) {
            acceptor.received.push(new TextDecoder().decode(chunk));
            socket.write(chunk);
          },
          onDrain: () => undefined,
          onClose: () => undefined,
        };
      },
    );
    return { ...acceptor, port: listener.port };
  }

  function connectClient(port: number, options: ConnectionOptions | null): Socket {
    const socket =
      options === null
        ? connect(port, '127.0.0.1')
        : connectTls({ port, host: '127.0.0.1', rejectUnauthorized: false, ...options });
    socket.on('error', () => undefined);
    openSockets.push(socket);
    return socket;
  }

  const waitForClose = (socket: Socket): Promise<void> =>
    new Promise((resolve) => void socket.once('close', () => resolve()));
  const keys = (certificate: TestCertificate): ConnectionOptions => ({
    key: certificate.key,
    cert: certificate.certificate,
  });
  const echo = async (socket: Socket, text: string): Promise<string> => {
    socket.write(text);
    const closed = waitForClose(socket).then(() => ['the server closed the connection']);
    return String((await Promise.race([once(socket, 'data'), closed]))[0]);
  };

  test.each(['TLSv1.2', 'TLSv1.3'] as const)(
    "%s: a resumed TLS session keeps the client's identity",
    async (version) => {
      const acceptor = await startListener();
      const options = { ...keys(alice), minVersion: version, maxVersion: version };
      const first = connectClient(acceptor.port, options) as TLSSocket;
      let ticket: Buffer | undefined;
      first.on('session', (session) => {
        ticket = session;
      });
      expect(await echo(first, 'hello')).toBe('hello');
      await expect.poll(() => ticket).toBeDefined();
      const second = connectClient(acceptor.port, {
        ...options,
        ...(ticket === undefined ? {} : { session: ticket }),
      }) as TLSSocket;
      expect(await echo(second, 'again')).toBe('again');
      expect(second.isSessionReused()).toBe(true);
      expect(acceptor.acceptedClients).toEqual(['CN=alice', 'CN=alice']);
      expect(acceptor.handshakeResults).toEqual([null, null]);
    },
  );

  const SHARED_SUBJECT = '/O=Zooscope tests/CN=everybody';

  /**
   * Issues a certificate as Apache's gencerts.sh does. All such certificates have the same subject and an RSA key. They
   * use X.509 version 1 unless they have extensions.
   */
  function issueWithSharedSubject(file: string, signer: string | null, extensions = ''): { key: Buffer; cert: Buffer } {
    const [key = '', request = '', certificate = ''] = ['key', 'csr', 'crt'].map((end) => ca.file(`${file}.${end}`));
    ca.openssl([
      'req',
      '-new',
      '-newkey',
      'rsa:2048',
      '-nodes',
      '-keyout',
      key,
      '-subj',
      SHARED_SUBJECT,
      '-out',
      request,
    ]);
    const signerArgs =
      signer === null ? ['-key', key] : ['-CA', ca.file(`${signer}.crt`), '-CAkey', ca.file(`${signer}.key`)];
    const common = ['-in', request, ...signerArgs, '-out', certificate];
    const overrides = extensions === '' ? [] : ['-extfile', ca.file(`${file}.ext`, extensions)];
    ca.openssl(['x509', '-req', ...common, ...overrides, '-CAcreateserial']);
    // Newer releases of OpenSSL create version 1 only on request.
    if (extensions === '' && !ca.openssl(['x509', '-in', certificate, '-noout', '-text']).includes('Version: 1'))
      ca.openssl(['req', '-x509v1', '-config', ca.file('empty.cnf', '[req]\n'), ...common]);
    return { key: readFileSync(key), cert: readFileSync(certificate) };
  }

  test('accepts a client with the same subject as its CA only if the signature is valid and it has no extensions', async () => {
    issueWithSharedSubject('root', null);
    const forger = issueWithSharedSubject('forger', null);
    const acceptor = await startListener({
      'ssl.trustStore.location': ca.file('root.crt'),
      'ssl.trustStore.type': 'PEM',
    });
    expect(await echo(connectClient(acceptor.port, issueWithSharedSubject('client', 'root')), 'hello')).toBe('hello');
    expect(acceptor.acceptedClients).toEqual(['CN=everybody,O=Zooscope tests']);
    const others = [
      issueWithSharedSubject('forged', 'forger'),
      forger,
      issueWithSharedSubject(
        'limited',
        'root',
        'authorityKeyIdentifier=none\nsubjectKeyIdentifier=none\nbasicConstraints=CA:FALSE',
      ),
    ];
    for (const client of others) await waitForClose(connectClient(acceptor.port, client));
    await expect
      .poll(() => acceptor.handshakeResults)
      .toEqual([
        null,
        expect.stringContaining('does not match any trusted CA'),
        expect.stringContaining('DEPTH_ZERO_SELF_SIGNED_CERT'),
        expect.stringContaining('with a different subject'),
      ]);
  });

  test('rejects a client that does not start with TLS, and reports the reason', async () => {
    const acceptor = await startListener();
    const plain = connectClient(acceptor.port, null);
    // BoringSSL replies with a TLS alert. Read and discard that reply, because a socket with unread data does not
    // close.
    plain.resume();
    plain.write('\0\0\0\x2d and so on');
    await waitForClose(plain);
    await expect.poll(() => acceptor.handshakeResults).toHaveLength(1);
    expect(acceptor.handshakeResults[0]).toMatch(
      /wrong version number|http request|packet length too long|bad record|unknown protocol/,
    );
    expect(acceptor.acceptedClients).toEqual([]);
  });

  test('reports a failed handshake when a silent or partial client disconnects', async () => {
    const acceptor = await startListener();
    const silent = connectClient(acceptor.port, null);
    const half = connectClient(acceptor.port, null);
    await once(half, 'connect');
    half.write(Uint8Array.from([0x16, 3, 1, 2, 0, 1, 0]));
    silent.destroy();
    half.destroy();
    await expect.poll(() => acceptor.handshakeResults).toHaveLength(2);
    expect(acceptor.handshakeResults).not.toContain(null);
  });

  test('times out a handshake that never finishes', async () => {
    const handshakeResults: (string | null)[] = [];
    const settings = readTlsSettings(
      new Map([
        ['zookeeper.ssl.keyStore.location', serverCertificate.pemFile],
        ['zookeeper.ssl.clientAuth', 'none'],
      ]),
    );
    const handshakes: TlsHandshakeGate = {
      begin: () => true,
      end: (_address, failed) => void handshakeResults.push(failed),
      onCertificatesReloaded: () => undefined,
    };
    const options = { key: serverCertificate.key, cert: serverCertificate.certificate };
    const acceptor = createTlsAcceptor(
      { settings, plainToo: false, handshakes },
      options,
      () => {
        throw new Error('nobody');
      },
      { handshakeMs: 200 },
    );
    const server = createServer((socket) => acceptor.accept(socket)).listen(0, '127.0.0.1');
    await once(server, 'listening');
    const slow = connectClient((server.address() as AddressInfo).port, null);
    await once(slow, 'connect');
    slow.write(Uint8Array.from([0x16, 3, 1, 2, 0]));
    const drip = setInterval(() => slow.write('\x01'), 20);
    await waitForClose(slow);
    clearInterval(drip);
    await expect.poll(() => handshakeResults).toEqual(['the TLS handshake timed out']);
    server.close();
  });

  test('uses a replaced key store for new connections, and ignores an invalid replacement', async () => {
    const store = ca.file('renewed.pem', readFileSync(serverCertificate.pemFile, 'utf8'));
    const acceptor = await startListener({ 'ssl.keyStore.location': store, 'client.certReload': 'true' });
    const readServerSubject = async (): Promise<string | undefined> => {
      const socket = connectClient(acceptor.port, keys(alice)) as TLSSocket;
      await once(socket, 'secureConnect');
      return socket.getPeerX509Certificate()?.subject;
    };
    const early = connectClient(acceptor.port, keys(alice));
    expect(await echo(early, 'early')).toBe('early');
    expect(await readServerSubject()).toBe('CN=localhost');
    const next = ca.issue({ subject: '/CN=renewed' });
    ca.file('renewed.pem', next.key + next.certificate);
    await expect.poll(() => acceptor.reloads, { timeout: 5_000 }).toEqual([null]);
    expect(await readServerSubject()).toBe('CN=renewed');
    ca.file('renewed.pem', 'nothing');
    await expect.poll(() => acceptor.reloads, { timeout: 5_000 }).toHaveLength(2);
    expect(acceptor.reloads[1]).toMatch(/the file is not in PEM, PKCS#12 or JKS format$/);
    expect(await readServerSubject()).toBe('CN=renewed');
    expect(await echo(early, 'still here')).toBe('still here');
  });

  test('keeps working after 300 connections that send random bytes', async () => {
    const acceptor = await startListener({}, {});
    const random = createSeededRandom(11);
    const connections = Array.from({ length: 300 }, () => {
      const socket = connectClient(acceptor.port, null);
      const bytes = Uint8Array.from({ length: 1 + (random.uint32() % 400) }, () => random.uint32() & 0xff);
      // Half of the connections start like a TLS handshake.
      if (random.uint32() % 2 === 0) bytes.set([0x16, 3, 1].slice(0, bytes.length));
      socket.end(bytes);
      return waitForClose(socket.resume());
    });
    await Promise.all(connections);
    await expect.poll(() => acceptor.handshakeResults.length).toBe(300);
    expect(acceptor.handshakeResults).not.toContain(null);
    expect(await echo(connectClient(acceptor.port, keys(alice)), 'hello')).toBe('hello');
    expect(acceptor.acceptedClients).toEqual(['CN=alice']);
  });

  test('closes unfinished handshakes when the listener closes', async () => {
    const acceptor = await startListener();
    const silent = connectClient(acceptor.port, null);
    await once(silent, 'connect');
    await expect
      .poll(async () => {
        await listener?.close();
        return acceptor.handshakeResults.length;
      })
      .toBe(1);
    if (!silent.destroyed) await waitForClose(silent);
  });

  test('starts no handshake when the handshake gate refuses it', async () => {
    const refused: string[] = [];
    const acceptor = await startListener(
      {},
      {
        handshakes: {
          begin: (address) => {
            refused.push(address);
            return false;
          },
          end: () => {
            throw new Error('never begun');
          },
          onCertificatesReloaded: () => undefined,
        },
      },
    );
    await waitForClose(connectClient(acceptor.port, keys(alice)));
    expect(refused).toEqual(['127.0.0.1']);
  });

  test('on a unified port, detects TLS from the first byte and times out a silent client', async () => {
    const acceptor = await startListener(
      { 'ssl.handshakeDetectionTimeoutMillis': '300', 'ssl.clientAuth': 'want' },
      { plainToo: true },
    );
    expect(await echo(connectClient(acceptor.port, null), 'plaintext')).toBe('plaintext');
    expect(await echo(connectClient(acceptor.port, keys(alice)), 'over TLS')).toBe('over TLS');
    expect(await echo(connectClient(acceptor.port, {}), 'nameless')).toBe('nameless');
    expect(acceptor.acceptedClients).toEqual(['plaintext', 'CN=alice', 'anonymous']);
    await waitForClose(connectClient(acceptor.port, null));
    await expect
      .poll(() => acceptor.handshakeResults)
      .toEqual([null, null, null, 'timed out waiting for data from the client']);
  });

  test('on a unified port, accepts plaintext that arrives one byte at a time', async () => {
    const acceptor = await startListener({}, { plainToo: true });
    const slow = connectClient(acceptor.port, null);
    await once(slow, 'connect');
    for (const char of 'ruok') {
      slow.write(char);
      await new Promise((resolve) => setImmediate(resolve));
    }
    await expect.poll(() => acceptor.received.join('')).toBe('ruok');
  });
});
