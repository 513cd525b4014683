/**
 * Certificate types and cipher suites, against OpenSSL's, Apache's and the embedded server. What works on Node must work
 * in Electron, or fail with the real reason.
 */

import { spawn } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { connect, getCiphers } from 'node:tls';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { direct, type TlsAccess } from '../../src/app/contract/access.ts';
import { USES_BORINGSSL } from '../../src/platform/runtime/crypto-library.ts';
import { nodeRandom } from '../../src/platform/runtime/node-random.ts';
import { nodeWays } from '../../src/platform/routes/node-way.ts';
import { startApacheStandalone } from '../support/apache.ts';
import { Authority, type Certificate, type KeyType } from '../support/certificates.ts';
import { freePort } from '../support/ports.ts';
import { describeWith, requireParts } from '../support/requirements.ts';
import { NETTY, onBoth, pemStores, portOpens, startPair } from './tls-support.ts';

const SERVER = { subject: '/CN=server', names: 'IP:127.0.0.1' };
/** `openssl s_server -rev` replies with the reversed line. */
const REVERSED = 'kour';
const NO_COMMON_ALGORITHM = 'TlsCiphers: the server and the desktop app have no cipher suite or certificate type';

/** Starts OpenSSL's server, which does not depend on the runtime under test, and returns its port. */
function startOpenSsl({ pemFile }: Certificate, ...options: string[]): Promise<number> {
  const args = ['s_server', '-accept', '127.0.0.1:0', '-rev', '-cert', pemFile, ...options];
  const child = spawn(requireParts('openssl').openssl.command, args, { stdio: ['pipe', 'pipe', 'ignore'] });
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

/** Builds of Node differ in the signature algorithms that they offer. */
function connectsWithDefaults(port: number): Promise<boolean> {
  const socket = connect({ host: '127.0.0.1', port, rejectUnauthorized: false });
  return new Promise<boolean>((resolve) => {
    socket.once('secureConnect', () => resolve(true)).on('error', () => resolve(false));
  }).finally(() => socket.destroy());
}

/** Sends `ruok` with Zooscope's client, and returns the reply or the failure. */
function sendRuok(port: number, authority: Authority, settings: Partial<TlsAccess> = {}): Promise<string> {
  const tls = { trustFile: authority.own.certificateFile, certificateFile: null, keyFile: null, accepted: [] };
  const access = { ...direct(), tls: { ...tls, ...settings } };
  const route = nodeWays({ random: nodeRandom })({ name: 'test', access, secrets: {} });
  return new Promise<string>((resolve) => {
    const connection = route.transport.connect(
      { host: '127.0.0.1', port },
      {
        onOpen: () => connection.write(new TextEncoder().encode('ruok\n')),
        onData: (chunk) => resolve(new TextDecoder().decode(chunk).trim()),
        onClose: (reason, failure) => resolve(`${failure?.code}: ${reason}`),
      },
    );
  }).finally(() => route.close());
}

describeWith(['openssl'], 'the TLS client against OpenSSL’s server', () => {
  let authority: Authority;
  let rsa: Certificate;

  beforeAll(() => {
    authority = new Authority();
    rsa = authority.issue({ ...SERVER, keyType: 'RSA' });
  });

  describe.each(['-tls1_2', '-tls1_3'])('with %s', (version) => {
    test.each<KeyType>(['P-384', 'P-521', 'Ed25519', 'RSA'])('%s works for CA, server and client', async (keyType) => {
      const ca = new Authority('/CN=CA', undefined, keyType);
      const own = ca.issue({ ...SERVER, keyType });
      const verify = ['-Verify', '1', '-verify_return_error', '-CAfile', ca.own.certificateFile];
      const port = await startOpenSsl(own, version, ...verify);
      expect(await sendRuok(port, ca, { certificateFile: own.pemFile })).toBe(REVERSED);
      expect(await sendRuok(port, ca)).toMatch(/^ClientCertificateNeeded/);
    });

    test.each<KeyType>(['Ed448', 'RSA-PSS'])(
      '%s works if the runtime offers it, and is explained if not',
      async (keyType) => {
        const port = await startOpenSsl(authority.issue({ ...SERVER, keyType }), version);
        const reply = await sendRuok(port, authority);
        if (USES_BORINGSSL) expect(reply).toMatch(new RegExp(`^${NO_COMMON_ALGORITHM}.*${keyType}`));
        else expect(reply).toMatch((await connectsWithDefaults(port)) ? REVERSED : /^TlsCiphers: .* certificate type/);
      },
    );

    test('a server whose only key exchange is P-521 works', async () => {
      expect(await sendRuok(await startOpenSsl(rsa, version, '-groups', 'P-521'), authority)).toBe(REVERSED);
    });
  });

  test.each(['ECDHE-RSA-AES128-SHA', 'ECDHE-RSA-AES128-SHA256', 'AES256-SHA'])(
    'a server with only %s works',
    async (suite) => {
      expect(await sendRuok(await startOpenSsl(rsa, '-tls1_2', '-cipher', suite), authority)).toBe(REVERSED);
    },
  );

  test.each(['ECDHE-RSA-AES256-SHA384', 'AES128-SHA256'])(
    'a server with only %s works on Node, and is explained in Electron',
    async (suite) => {
      const reply = await sendRuok(await startOpenSsl(rsa, '-tls1_2', '-cipher', suite), authority);
      expect(reply).toContain(USES_BORINGSSL ? NO_COMMON_ALGORITHM : REVERSED);
    },
  );

  test('anonymous and unencrypted suites stay disabled', async () => {
    const port = await startOpenSsl(rsa, '-tls1_2', '-cipher', 'aNULL:eNULL:@SECLEVEL=0');
    expect(await sendRuok(port, authority)).toMatch(/^TlsCiphers/);
  });

  const pss = (salt: string): string[] => ['-sigopt', 'rsa_padding_mode:pss', '-sigopt', `rsa_pss_saltlen:${salt}`];

  test('an RSA-PSS signature with the usual salt length is verified', async () => {
    const ca = new Authority('/CN=CA', undefined, 'RSA');
    expect(await sendRuok(await startOpenSsl(ca.issue({ ...SERVER, signature: pss('digest') })), ca)).toBe(REVERSED);
  });

  test.each<[string, KeyType, string[]]>([
    ['Ed448', 'Ed448', []],
    ['RSA-PSS', 'RSA-PSS', []],
    ['RSA-PSS', 'RSA', pss('max')],
    ['SHA-3', 'RSA', ['-sha3-256']],
  ])('%s from a %s CA is verified on Node; Electron names it and can accept it', async (name, keyType, signature) => {
    const ca = new Authority('/CN=CA', undefined, keyType);
    const own = ca.issue({ ...SERVER, signature });
    const port = await startOpenSsl(own);
    const refusal = `CertificateRefused: the desktop app cannot verify the server's certificate, because its chain uses ${name}.`;
    expect(await sendRuok(port, ca)).toContain(USES_BORINGSSL ? refusal : REVERSED);
    expect(await sendRuok(port, authority)).toMatch(/^CertificateUntrusted/);
    const { fingerprint256: fingerprint } = new X509Certificate(own.certificate);
    expect(await sendRuok(port, ca, { accepted: [{ server: `127.0.0.1:${port}`, fingerprint }] })).toBe(REVERSED);
  });
});

describeWith(['java', 'zookeeper', 'openssl'], 'the TLS client against Apache’s and the embedded server', () => {
  test.each<KeyType>(['P-521', 'Ed25519'])('%s works for CA, server and client', async (keyType) => {
    const ca = new Authority('/CN=CA', undefined, keyType);
    const own = ca.issue({ ...SERVER, keyType });
    const pair = await startPair({
      config: {
        ...pemStores(ca, own),
        // Apache's PEM reader does not know Ed25519 keys.
        'ssl.keyStore.location': ca.pkcs12(own, 'secret', 'key'),
        'ssl.keyStore.password': 'secret',
      },
    });
    onTestFinished(async () => void (await onBoth(pair, ({ group }) => group.stopAll())));
    const certificateFile = ca.issue({ subject: '/CN=alice', keyType }).pemFile;
    expect(await onBoth(pair, ({ securePort }) => sendRuok(securePort, ca, { certificateFile }))).toEqual([
      'imok',
      'imok',
    ]);
  });

  test('Apache’s server with only a DHE suite works if the runtime offers DHE, and is explained if not', async () => {
    const ca = new Authority();
    const port = await freePort();
    const group = await startApacheStandalone({
      config: {
        ...NETTY,
        ...pemStores(ca, ca.issue({ ...SERVER, keyType: 'RSA' })),
        secureClientPort: String(port),
        'ssl.clientAuth': 'none',
        'ssl.enabledProtocols': 'TLSv1.2',
        'ssl.ciphersuites': 'TLS_DHE_RSA_WITH_AES_128_GCM_SHA256',
      },
    });
    onTestFinished(() => group.stopAll());
    await portOpens('127.0.0.1', port);
    const offersDhe = getCiphers().includes('dhe-rsa-aes128-gcm-sha256');
    const explanation = USES_BORINGSSL ? /desktop app does not support:? DHE suites/ : /no cipher suite .* in common/;
    expect(await sendRuok(port, ca)).toMatch(offersDhe ? 'imok' : explanation);
  });
});
