/**
 * Tests the TLS client's certificate types and cipher suites against OpenSSL's server, Apache's server and our server.
 * A combination that works on Node must either work in Electron too, or fail there with an error that names the real
 * cause.
 */

import { spawn } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { connect, getCiphers } from 'node:tls';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { createPlainTcpAccessSettings, type TlsConnectionSettings } from '#app/connections/contract/access.ts';
import { toEnglish } from '#core/base/keyed-message.ts';
import { USES_BORINGSSL } from '#platform/runtime/crypto-library.ts';
import { cryptoRandomGenerator } from '#platform/runtime/node-random.ts';
import { createNodeJsRouteFactory } from '#platform/routes/node-route.ts';
import { startApacheStandalone } from '../../support/apache.ts';
import { TestCertificateAuthority, type TestCertificate, type CertificateKeyType } from '../../support/certificates.ts';
import { pickFreePort } from '../../support/ports.ts';
import { describeWithPrerequisites, requirePrerequisites } from '../../support/requirements.ts';
import {
  NETTY_FACTORY_CONFIG,
  runOnApacheAndEmbedded,
  createPemStoreConfig,
  waitForOpenPort,
  startTlsServerPair,
} from './tls-support.ts';

const SERVER = { subject: '/CN=server', names: 'IP:127.0.0.1' };
/** The expected reply to `ruok`, because `openssl s_server -rev` reverses each line. */
const REVERSED = 'kour';
const NO_COMMON_ALGORITHM = 'TlsCiphers: the server and the desktop app have no cipher suite or certificate type';

/** Starts OpenSSL's server, which does not depend on the runtime under test, and returns its port. */
function startOpenSsl({ pemFile }: TestCertificate, ...options: string[]): Promise<number> {
  const args = ['s_server', '-accept', '127.0.0.1:0', '-rev', '-cert', pemFile, ...options];
  const child = spawn(requirePrerequisites('openssl').openssl.command, args, { stdio: ['pipe', 'pipe', 'ignore'] });
  onTestFinished(() => void child.kill());
  return new Promise((resolve, reject) => {
    let output = '';
    child.once('exit', () => reject(new Error(`openssl s_server exited: ${output}`)));
    child.stdout.setEncoding('utf8').on('data', (text: string) => {
      output += text;
      const port = /^ACCEPT .*:(\d+)\n/m.exec(output)?.[1];
      if (port !== undefined) resolve(Number(port));
    });
  });
}

/**
 * Whether this runtime can connect with its default settings. Builds of Node differ in the signature algorithms that
 * they offer.
 */
function connectsWithDefaults(port: number): Promise<boolean> {
  const socket = connect({ host: '127.0.0.1', port, rejectUnauthorized: false });
  return new Promise<boolean>((resolve) => {
    socket.once('secureConnect', () => resolve(true)).on('error', () => resolve(false));
  }).finally(() => socket.destroy());
}

/** Sends `ruok` with Zooscope's client, and returns the reply or the failure. */
function sendRuok(
  port: number,
  defaultCa: TestCertificateAuthority,
  settings: Partial<TlsConnectionSettings> = {},
): Promise<string> {
  const tls = { trustFile: defaultCa.own.certificateFile, certificateFile: null, keyFile: null, accepted: [] };
  const access = { ...createPlainTcpAccessSettings(), tls: { ...tls, ...settings } };
  const route = createNodeJsRouteFactory({ random: cryptoRandomGenerator })({ name: 'test', access, secrets: {} });
  return new Promise<string>((resolve) => {
    const connection = route.transport.connect(
      { host: '127.0.0.1', port },
      {
        onOpen: () => connection.write(new TextEncoder().encode('ruok\n')),
        onData: (chunk) => resolve(new TextDecoder().decode(chunk).trim()),
        onClose: (reason, failure) => resolve(`${failure?.code}: ${reason && toEnglish(reason)}`),
      },
    );
  }).finally(() => route.close());
}

describeWithPrerequisites(['openssl'], 'the TLS client against OpenSSL’s server', () => {
  let defaultCa: TestCertificateAuthority;
  let rsa: TestCertificate;

  beforeAll(() => {
    defaultCa = new TestCertificateAuthority();
    rsa = defaultCa.issue({ ...SERVER, keyType: 'RSA' });
  });

  describe.each(['-tls1_2', '-tls1_3'])('with %s', (version) => {
    test.each<CertificateKeyType>(['P-384', 'P-521', 'Ed25519', 'RSA'])(
      '%s works for CA, server and client',
      async (keyType) => {
        const ca = new TestCertificateAuthority('/CN=CA', undefined, keyType);
        const certificate = ca.issue({ ...SERVER, keyType });
        const verify = ['-Verify', '1', '-verify_return_error', '-CAfile', ca.own.certificateFile];
        const port = await startOpenSsl(certificate, version, ...verify);
        expect(await sendRuok(port, ca, { certificateFile: certificate.pemFile })).toBe(REVERSED);
        expect(await sendRuok(port, ca)).toMatch(/^ClientCertificateNeeded/);
      },
    );

    test.each<CertificateKeyType>(['Ed448', 'RSA-PSS'])(
      '%s works if the runtime offers it, and is explained if not',
      async (keyType) => {
        const port = await startOpenSsl(defaultCa.issue({ ...SERVER, keyType }), version);
        const reply = await sendRuok(port, defaultCa);
        if (USES_BORINGSSL) expect(reply).toMatch(new RegExp(`^${NO_COMMON_ALGORITHM}.*${keyType}`));
        else expect(reply).toMatch((await connectsWithDefaults(port)) ? REVERSED : /^TlsCiphers: .* certificate type/);
      },
    );

    test('a server whose only key exchange is P-521 works', async () => {
      expect(await sendRuok(await startOpenSsl(rsa, version, '-groups', 'P-521'), defaultCa)).toBe(REVERSED);
    });
  });

  test.each(['ECDHE-RSA-AES128-SHA', 'ECDHE-RSA-AES128-SHA256', 'AES256-SHA'])(
    'a server with only %s works',
    async (suite) => {
      expect(await sendRuok(await startOpenSsl(rsa, '-tls1_2', '-cipher', suite), defaultCa)).toBe(REVERSED);
    },
  );

  test.each(['ECDHE-RSA-AES256-SHA384', 'AES128-SHA256'])(
    'a server with only %s works on Node, and is explained in Electron',
    async (suite) => {
      const reply = await sendRuok(await startOpenSsl(rsa, '-tls1_2', '-cipher', suite), defaultCa);
      expect(reply).toContain(USES_BORINGSSL ? NO_COMMON_ALGORITHM : REVERSED);
    },
  );

  test('anonymous and unencrypted suites stay disabled', async () => {
    const port = await startOpenSsl(rsa, '-tls1_2', '-cipher', 'aNULL:eNULL:@SECLEVEL=0');
    expect(await sendRuok(port, defaultCa)).toMatch(/^TlsCiphers/);
  });

  test.skipIf(USES_BORINGSSL).each<[string, CertificateKeyType, CertificateKeyType, string[]]>([
    ['server has a weak key (RSA-1024)', 'RSA', 'RSA-1024', []],
    ['CA has a weak key (RSA-1024)', 'RSA-1024', 'RSA', []],
    ['server is signed with a weak digest (SHA-1)', 'RSA', 'RSA', ['-sha1']],
    ['server is signed with a weak digest (SHA-1)', 'P-256', 'P-256', ['-sha1']],
  ])('the failure says that the certificate %s, with a %s CA', async (reason, caKeyType, keyType, signature) => {
    const ca = new TestCertificateAuthority('/CN=CA', undefined, caKeyType);
    const certificate = ca.issue({ ...SERVER, keyType, signature });
    const port = await startOpenSsl(certificate, '-cipher', 'DEFAULT:@SECLEVEL=0');
    expect(await sendRuok(port, ca)).toContain(`CertificateWeak: the certificate ${reason}.`);

    const { fingerprint256: fingerprint } = new X509Certificate(certificate.certificate);
    expect(await sendRuok(port, ca, { accepted: [{ server: `127.0.0.1:${port}`, fingerprint }] })).toBe(REVERSED);
  });

  const pss = (salt: string): string[] => ['-sigopt', 'rsa_padding_mode:pss', '-sigopt', `rsa_pss_saltlen:${salt}`];

  test('an RSA-PSS signature with the usual salt length is verified', async () => {
    const ca = new TestCertificateAuthority('/CN=CA', undefined, 'RSA');
    expect(await sendRuok(await startOpenSsl(ca.issue({ ...SERVER, signature: pss('digest') })), ca)).toBe(REVERSED);
  });

  test.each<[string, CertificateKeyType, string[]]>([
    ['Ed448', 'Ed448', []],
    ['RSA-PSS', 'RSA-PSS', []],
    ['RSA-PSS', 'RSA', pss('max')],
    ['SHA-3', 'RSA', ['-sha3-256']],
  ])('%s from a %s CA is verified on Node; Electron names it and can accept it', async (name, keyType, signature) => {
    const ca = new TestCertificateAuthority('/CN=CA', undefined, keyType);
    const certificate = ca.issue({ ...SERVER, signature });
    const port = await startOpenSsl(certificate);
    const refusal = `CertificateRefused: the desktop app cannot verify the server's certificate, because its chain uses ${name}.`;
    expect(await sendRuok(port, ca)).toContain(USES_BORINGSSL ? refusal : REVERSED);
    expect(await sendRuok(port, defaultCa)).toMatch(/^CertificateUntrusted/);
    const { fingerprint256: fingerprint } = new X509Certificate(certificate.certificate);
    expect(await sendRuok(port, ca, { accepted: [{ server: `127.0.0.1:${port}`, fingerprint }] })).toBe(REVERSED);
  });
});

describeWithPrerequisites(
  ['java', 'zookeeper', 'openssl'],
  'the TLS client against Apache’s and the embedded server',
  () => {
    test.each<CertificateKeyType>(['P-521', 'Ed25519'])('%s works for CA, server and client', async (keyType) => {
      const ca = new TestCertificateAuthority('/CN=CA', undefined, keyType);
      const certificate = ca.issue({ ...SERVER, keyType });
      const pair = await startTlsServerPair({
        config: {
          ...createPemStoreConfig(ca, certificate),
          // Use a PKCS#12 key store, because Apache's PEM reader does not support Ed25519 keys.
          'ssl.keyStore.location': ca.pkcs12(certificate, 'secret', 'key'),
          'ssl.keyStore.password': 'secret',
        },
      });
      onTestFinished(async () => void (await runOnApacheAndEmbedded(pair, ({ group }) => group.stopAll())));
      const certificateFile = ca.issue({ subject: '/CN=alice', keyType }).pemFile;
      expect(
        await runOnApacheAndEmbedded(pair, ({ securePort }) => sendRuok(securePort, ca, { certificateFile })),
      ).toEqual(['imok', 'imok']);
    });

    test('Apache’s server with only a DHE suite works if the runtime offers DHE, and is explained if not', async () => {
      const ca = new TestCertificateAuthority();
      const port = await pickFreePort();
      // Some installations of Java disable DHE, and the server would then refuse every client.
      const security = ca.file('java.security', 'jdk.tls.disabledAlgorithms=SSLv3, TLSv1, TLSv1.1, anon, NULL\n');
      const group = await startApacheStandalone({
        jvm: [`-Djava.security.properties=${security}`],
        config: {
          ...NETTY_FACTORY_CONFIG,
          ...createPemStoreConfig(ca, ca.issue({ ...SERVER, keyType: 'RSA' })),
          secureClientPort: String(port),
          'ssl.clientAuth': 'none',
          'ssl.enabledProtocols': 'TLSv1.2',
          'ssl.ciphersuites': 'TLS_DHE_RSA_WITH_AES_128_GCM_SHA256',
        },
      });
      onTestFinished(() => group.stopAll());
      await waitForOpenPort('127.0.0.1', port);
      const offersDhe = getCiphers().includes('dhe-rsa-aes128-gcm-sha256');
      const explanation = USES_BORINGSSL
        ? /desktop app does not support(?:\. These algorithms are)? DHE suites/
        : /no cipher suite .* in common/;
      expect(await sendRuok(port, ca)).toMatch(offersDhe ? 'imok' : explanation);
    });
  },
);
