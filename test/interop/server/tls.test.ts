/**
 * Compares the TLS port of Apache's server and ours with the same certificates: which clients are accepted, their
 * identities, what those identities can access, and the output of four-letter commands on each port.
 */

import { afterAll, beforeAll, expect, test } from 'vitest';
import {
  TestCertificateAuthority,
  type TestCertificate,
  type CertificateIssueOptions,
} from '../../support/certificates.ts';
import { connectRaw, connectRawTls, sendFourLetterCommand, juteEncoders } from '../../support/raw-client.ts';
import { pickFreePorts } from '../../support/ports.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import {
  encodeCreateWithAcl,
  readWhoAmIIdentities,
  openTlsRawSession,
  toTlsClientOptions,
  runOnApacheAndEmbedded,
  createPemStoreConfig,
  sendRequestAndSummarizeReply,
  startTlsServerPair,
  tryOpenSessionAndDescribeResult,
  type TlsTestServer,
} from '../connections/tls-support.ts';
import { adviseOnX509Id } from '#core/model/x509-id.ts';

const CREATE = 1;
const GET_DATA = 4;
const GET_ACL = 6;
const AUTH = 100;

/** Certificate subjects that exercise how Java formats distinguished names. */
const SUBJECTS: readonly CertificateIssueOptions[] = [
  { subject: '/CN=alice' },
  { subject: '/C=DE/ST=Bayern/L=München/O=Größe GmbH/OU=R&D/OU=Zoo/CN=alice' },
  { subject: '/O=Test/OU=a+CN=al,ice#é' },
  { subject: '/CN= leading and trailing ' },
  { subject: '/CN=#hash\\/slash' },
  { subject: '/CN=quote"back\\\\slash<less>semi;plus\\+equals\\=' },
  { subject: '/DC=org/DC=example/UID=al/CN=alice' },
  { subject: '/CN=alice/emailAddress=alice@example.org' },
  { subject: '/CN=alice/serialNumber=12345/title=Dr' },
  { subject: '/GN=Alice/SN=Keeper/CN=alice/street=Main Street 1' },
  { subject: '/CN=größe', stringMask: 'nombstr' },
  { subject: '/CN=größe', stringMask: 'MASK:2048' },
  { subject: '/CN=plain', stringMask: 'default' },
  { subject: '/CN=動物園' },
  { subject: '/1.2.3.4=number/CN=alice' },
];
const SUPER_USER = 'CN=boss,O=Zooscope tests';

describeWithPrerequisites(
  ['java', 'zookeeper', 'openssl'],
  'TLS with Apache ZooKeeper and with the embedded server',
  () => {
    const ca = new TestCertificateAuthority();
    const otherCa = new TestCertificateAuthority('/O=Elsewhere/CN=Other authority');
    const issue = (options: CertificateIssueOptions): TestCertificate => ca.issue(options);
    const own = issue({ subject: '/CN=localhost', names: 'DNS:localhost,IP:127.0.0.1' });
    const superUser = issue({ subject: '/O=Zooscope tests/CN=boss' });
    let pair: TlsTestServer[] = [];
    let adminPorts: number[] = [];

    beforeAll(async () => {
      adminPorts = await pickFreePorts(2);
      pair = await startTlsServerPair({
        configOf: (name) => ({
          'admin.enableServer': 'true',
          'admin.serverAddress': '127.0.0.1',
          'admin.serverPort': String(adminPorts[name === 'apache' ? 0 : 1]),
          // Make Apache's server offer TLS 1.2, because one test resumes a TLS 1.2 session. Release 3.8.0 offers it by
          // default, but 3.9.5 offers only TLS 1.3.
          ...(name === 'apache' ? { 'ssl.enabledProtocols': 'TLSv1.2' } : {}),
        }),
        // Use a long tick, so that sessions left open by earlier tests do not expire. An expiry would change the zxid
        // that `stat` reports.
        config: {
          tickTime: '600000',
          ...createPemStoreConfig(ca, own),
          'X509AuthenticationProvider.superUser': SUPER_USER,
        },
        jvm: ['-Dfile.encoding=UTF-8'],
      });
    }, 60_000);
    afterAll(() => Promise.all(pair.map(({ group }) => group.stopAll())));

    test.each(SUBJECTS)('both derive the same identity from the subject $subject $stringMask', async (options) => {
      const certificate = issue(options);
      const [apache, ours] = await runOnApacheAndEmbedded(pair, async (server) => {
        const client = await openTlsRawSession(server, toTlsClientOptions(certificate));
        const clientIdentities = await readWhoAmIIdentities(client);
        await client.request(
          CREATE,
          encodeCreateWithAcl(`/own-${options.subject.replaceAll('/', '_').replaceAll('\\', '')}`, 'auth', ''),
        );
        client.destroy();
        return clientIdentities;
      });
      expect(ours).toEqual(apache);
      expect(ours?.join()).toContain('x509:');
      const id = apache?.find((each) => each.startsWith('x509:'))?.slice('x509:'.length) ?? '';
      expect(adviseOnX509Id(id)?.neverMatches).not.toBe(true);
      // A name whose string type is not the default has a form that only the certificate shows.
      if (options.stringMask !== undefined) return;
      const printed = ca.openssl(['x509', '-noout', '-subject'], certificate.certificate).replace(/\r?\n$/, '');
      const needsFile = /title ?=|GN ?=|1\.2\.3\.4/.test(printed);
      expect(adviseOnX509Id(printed)?.candidates, printed).toEqual(needsFile ? [] : [id]);
    });

    test('both grant the same access to x509 identities', async () => {
      const alice = issue({ subject: '/O=Zoo/CN=alice' });
      const bob = issue({ subject: '/O=Zoo/CN=bob' });
      const [apache, ours] = await runOnApacheAndEmbedded(pair, async (server) => {
        const [a, b, superClient] = await Promise.all(
          [alice, bob, superUser].map((certificate) => openTlsRawSession(server, toTlsClientOptions(certificate))),
        );
        const plain = await connectRaw(server.host, server.plainPort);
        await plain.connectSession();
        if (a === undefined || b === undefined || superClient === undefined) throw new Error('not joined');
        const out = [await readWhoAmIIdentities(a), await readWhoAmIIdentities(superClient)].flat();
        out.push(await sendRequestAndSummarizeReply(a, CREATE, encodeCreateWithAcl('/alice', 'auth', '')));
        out.push((await a.request(GET_ACL, juteEncoders.string('/alice'))).body.toString('latin1').slice(0, 40));
        out.push(
          await sendRequestAndSummarizeReply(a, CREATE, encodeCreateWithAcl('/bob', 'x509', 'CN=bob,O=Zoo')),
          await sendRequestAndSummarizeReply(a, CREATE, encodeCreateWithAcl('/spaced', 'x509', 'CN=alice, O=Zoo')),
        );
        for (const path of ['/alice', '/bob', '/spaced']) {
          for (const client of [a, b, superClient, plain])
            out.push(
              `${path} ${(await sendRequestAndSummarizeReply(client, GET_DATA, Buffer.concat([juteEncoders.string(path), juteEncoders.bool(false)]))).slice(0, 16)}`,
            );
        }
        out.push(
          await sendRequestAndSummarizeReply(
            a,
            AUTH,
            Buffer.concat([juteEncoders.int(0), juteEncoders.string('x509'), juteEncoders.string('')]),
            -4,
          ),
          ...(await readWhoAmIIdentities(a)),
        );
        out.push(await sendRequestAndSummarizeReply(plain, CREATE, encodeCreateWithAcl('/plain', 'auth', '')));
        out.push(
          await sendRequestAndSummarizeReply(
            plain,
            AUTH,
            Buffer.concat([juteEncoders.int(0), juteEncoders.string('x509'), juteEncoders.string('')]),
            -4,
          ),
          await sendRequestAndSummarizeReply(plain, GET_DATA),
        );
        for (const client of [a, b, superClient, plain]) client.destroy();
        return out.map((line) => line.replaceAll('\0', ''));
      });
      expect(ours).toEqual(apache);
    });

    test('both accept the same distinguished names in an ACL', async () => {
      const names = [
        '',
        'CN=a',
        'cn = a , o=b',
        'CN=a;O=b',
        'CN=a+OU=b',
        'CN=',
        'CN',
        '=a',
        'anyone',
        'CN=a,',
        ',CN=a',
        'CN="a,b"',
        'CN="a',
        'CN=a\\,b',
        'CN=a\\',
        'CN=a\\C3\\A9',
        'CN=#0c0161',
        'CN=#0c',
        '1.2.3=a',
        'OID.1.2.3=a',
        '3.1=a',
        'X=a',
        'EMAILADDRESS=a@b',
        'E=a@b',
        'CN=a"b',
        'CN=a<b',
        'CN=é',
      ];
      const [apache, ours] = await runOnApacheAndEmbedded(pair, async (server) => {
        const client = await openTlsRawSession(server, toTlsClientOptions(superUser));
        const out: string[] = [];
        for (const [index, name] of names.entries())
          out.push(
            `${name}: ${await sendRequestAndSummarizeReply(client, CREATE, encodeCreateWithAcl(`/name-${index}`, 'x509', name))}`,
          );
        client.destroy();
        return out;
      });
      expect(ours).toEqual(apache);
    });

    test('both reject the same clients', async () => {
      const good = issue({ subject: '/CN=good' });
      const chain = new TestCertificateAuthority('/CN=A chain of its own');
      const candidates = {
        good: toTlsClientOptions(good),
        'without a certificate': {},
        'of another authority': toTlsClientOptions(otherCa.issue({ subject: '/CN=good' })),
        'signed by itself': toTlsClientOptions(chain.own),
        'out of date': toTlsClientOptions(issue({ subject: '/CN=old', days: -1 })),
        'made for servers': toTlsClientOptions(issue({ subject: '/CN=server', usage: 'serverAuth' })),
        'made for clients': toTlsClientOptions(issue({ subject: '/CN=client', usage: 'clientAuth' })),
        plaintext: null,
      };
      const [apache, ours] = await runOnApacheAndEmbedded(pair, async (server) => {
        const out: string[] = [];
        for (const [name, options] of Object.entries(candidates))
          out.push(`${name}: ${await tryOpenSessionAndDescribeResult(server, options)}`);
        return out;
      });
      expect(ours).toEqual(apache);
      expect(ours?.filter((line) => line.includes('joined'))).toHaveLength(2);
      for (const { group, name } of pair) {
        expect(
          await tryOpenSessionAndDescribeResult(
            pair.find((server) => server.name === name) as TlsTestServer,
            toTlsClientOptions(good),
          ),
        ).toContain('joined');
        expect(group.server(1).log()).not.toContain('PRIVATE KEY');
      }
    });

    test('a session that is resumed over TLS keeps its identity', async () => {
      const alice = issue({ subject: '/CN=again' });
      const [apache, ours] = await runOnApacheAndEmbedded(pair, async (server) => {
        const tickets: Buffer[] = [];
        const first = await connectRawTls(server.host, server.securePort, {
          ...toTlsClientOptions(alice),
          maxVersion: 'TLSv1.2',
        });
        first.socket.on('session', (ticket: Buffer) => tickets.push(ticket));
        const { sessionId, password } = await first.connectSession();
        const ticket = tickets[0] ?? (first.socket as unknown as { getSession(): Buffer | undefined }).getSession();
        first.destroy();
        const second = await connectRawTls(server.host, server.securePort, {
          ...toTlsClientOptions(alice),
          maxVersion: 'TLSv1.2',
          ...(ticket === undefined ? {} : { session: ticket }),
        });
        const again = await second.connectSession({ sessionId, password });
        const out = [again.sessionId === sessionId, await readWhoAmIIdentities(second)];
        second.destroy();
        return out;
      });
      expect(ours).toEqual(apache);
    });

    test('the AdminServer lists plaintext and secure connections separately', async () => {
      const client = issue({ subject: '/CN=admin' });
      const own =
        /"(remote_socket_address|session_id|established|last_response_time|last_zxid|\w*latency|packets_\w+|last_cxid|last_operation)" : .*/g;
      const [apache, ours] = await runOnApacheAndEmbedded(pair, async (server) => {
        const plain = await connectRaw(server.host, server.plainPort);
        await plain.connectSession();
        const secure = await openTlsRawSession(server, toTlsClientOptions(client));
        const port = adminPorts[server.name === 'apache' ? 0 : 1];
        const text = await (await fetch(`http://127.0.0.1:${port}/commands/connections`)).text();
        const conf = await (await fetch(`http://127.0.0.1:${port}/commands/configuration`)).text();
        plain.destroy();
        secure.destroy();
        const { connections, secure_connections: secured } = JSON.parse(text) as Record<string, unknown[]>;
        return [text.replace(own, '$1'), connections?.length, secured?.length, Object.keys(JSON.parse(conf) as object)];
      });
      expect(ours).toEqual(apache);
      expect(ours?.slice(1, 3)).toEqual([1, 1]);
    });

    test('four-letter commands give the same output on each port', async () => {
      const alice = issue({ subject: '/CN=words' });
      const maskNumbers = (text: string): string =>
        text
          .replace(/:\d+\[[^\n]*/g, ':(a connection)')
          .replace(/\d+(\.\d+)?/g, '9')
          .replace(/(version: |built on ).*/g, '$1');
      const [apache, ours] = await runOnApacheAndEmbedded(pair, async (server) => {
        const client = await openTlsRawSession(server, toTlsClientOptions(alice));
        const plain = await connectRaw(server.host, server.plainPort);
        await plain.connectSession();
        const out: string[] = [];
        for (const command of ['ruok', 'cons', 'stat', 'conf', 'isro', 'crst']) {
          const commandClient = await connectRawTls(server.host, server.securePort, toTlsClientOptions(alice));
          const chunks: Buffer[] = [];
          commandClient.socket.on('data', (chunk: Buffer) => chunks.push(chunk));
          commandClient.sendBytes(Buffer.from(command));
          await commandClient.closed;
          out.push(`TLS ${command}: ${maskNumbers(Buffer.concat(chunks).toString())}`);
          if (command !== 'conf')
            out.push(
              `plain ${command}: ${maskNumbers(await sendFourLetterCommand(server.host, server.plainPort, command))}`,
            );
        }
        client.destroy();
        plain.destroy();
        return out.map((line) => line.replaceAll(server.group.server(1).dataDir, '(dir)'));
      });
      const directories = (lines: readonly string[] | undefined): string[] =>
        (lines ?? []).map((line) => line.replace(/=\/[^\n]*/g, '=(dir)'));
      expect(directories(ours)).toEqual(directories(apache));
    });
  },
);
