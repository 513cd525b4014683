/** Keys and certificates from files: what is read, and what is said about what cannot be. */

import { copyFileSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { connect, createServer } from 'node:tls';
import { beforeAll, expect, test } from 'vitest';
import { readTlsSettings } from '../../src/server/config/tls-settings.ts';
import { Unreadable } from '../../src/platform/key-files/contents.ts';
import { readPkcs12 } from '../../src/platform/key-files/pkcs12.ts';
import { loadSecureOptions } from '../../src/platform/tls/stores.ts';
import { Authority, type Certificate } from '../support/certificates.ts';
import { describeWith } from '../support/requirements.ts';

describeWith(['openssl'], 'stores of keys and certificates', () => {
  let authority: Authority;
  let own: Certificate;
  let locked: Certificate;

  beforeAll(() => {
    authority = new Authority();
    own = authority.issue({ subject: '/CN=localhost' });
    locked = authority.issue({ subject: '/CN=localhost', password: 'open sesame' });
    authority.file('trust.pem', `A comment.\n${authority.own.certificate}\n${own.certificate}`);
  });

  const load = (keys: Record<string, string>) => {
    const all = {
      'ssl.keyStore.location': own.pemFile,
      'ssl.trustStore.location': authority.file('trust.pem'),
      ...keys,
    };
    return loadSecureOptions(
      readTlsSettings(new Map(Object.entries(all).map(([key, value]) => [`zookeeper.${key}`, value]))),
    );
  };
  const p12 = (of: Certificate, password: string, what: 'key' | 'certificates', more: string[] = []): string =>
    authority.pkcs12(of, password, what, more);

  test('PEM: a key with its certificate, a key with a password, several that are trusted', async () => {
    expect((await load({})).ca).toHaveLength(2);
    await load({ 'ssl.keyStore.location': locked.pemFile, 'ssl.keyStore.password': 'open sesame' });
    await load({
      'ssl.keyStore.location': locked.pemFile,
      'ssl.keyStore.password': 'x',
      'ssl.keyStore.passwordPath': authority.file('p', 'open sesame\n'),
    });
  });

  test.each([
    ['aes-256-cbc', ['-keypbe', 'AES-256-CBC', '-certpbe', 'AES-256-CBC']],
    ['aes-128-cbc with SHA-1', ['-keypbe', 'AES-128-CBC', '-certpbe', 'AES-128-CBC', '-macalg', 'sha1']],
    ['triple DES', ['-keypbe', 'PBE-SHA1-3DES', '-certpbe', 'PBE-SHA1-3DES']],
    ['RC2, of Java 8', ['-legacy']],
    ['not encrypted', ['-keypbe', 'NONE', '-certpbe', 'NONE']],
  ])('PKCS#12: %s', async (_name, more) => {
    const trust = p12(authority.own, 'päßword', 'certificates', more);
    const options = await load({
      'ssl.keyStore.location': p12(own, 'secret', 'key', more),
      'ssl.keyStore.password': 'secret',
      'ssl.trustStore.location': trust,
      'ssl.trustStore.password': 'päßword',
    });
    expect(options.ca).toEqual([authority.own.certificate]);
    if (more[1] !== 'NONE') expect(() => readPkcs12(readFileSync(trust), 'wrong')).toThrow('the password is wrong');
  });

  test('PKCS#12 under the name that people give it, as keytool writes it', async () => {
    const store = join(dirname(own.pemFile), 'server.jks');
    copyFileSync(p12(own, 'secret', 'key'), store);
    expect(
      await load({ 'ssl.keyStore.location': store, 'ssl.keyStore.type': 'JKS', 'ssl.keyStore.password': 'secret' }),
    ).toMatchObject({ cert: own.certificate });
  });

  test("who has signed the server's own certificate is not trusted for that: Java has the trust store alone for it", async () => {
    const store = p12(own, 'secret', 'key', ['-certfile', authority.own.certificateFile]);
    const trust = new Authority('/CN=Somebody else').own.certificateFile;
    const options = await load({
      'ssl.keyStore.location': store,
      'ssl.keyStore.password': 'secret',
      'ssl.trustStore.location': authority.file('other.pem', readFileSync(trust, 'utf8')),
    });
    const server = createServer({ ...options, requestCert: true, rejectUnauthorized: false });
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    const authorized = new Promise((resolve) =>
      server.once('secureConnection', (socket) => resolve(socket.authorized)),
    );
    const { port } = server.address() as { readonly port: number };
    const client = connect({ port, host: '127.0.0.1', rejectUnauthorized: false, key: own.key, cert: own.certificate });
    expect(await authorized).toBe(false);
    client.destroy();
    server.close();
  });

  test('what is in a file that is cut off or spoiled never ends in a crash', () => {
    const bytes = readFileSync(p12(authority.own, 'secret', 'certificates'));
    for (let length = 0; length < bytes.length; length += 7)
      expect(() => readPkcs12(bytes.subarray(0, length), 'secret')).toThrow(Unreadable);
    for (let at = 0; at < 200; at++) {
      const spoiled = new Uint8Array(bytes);
      spoiled[at] = (spoiled[at] as number) ^ 0x5a;
      try {
        expect(readPkcs12(spoiled, 'secret').certificates.length).toBeLessThanOrEqual(1);
      } catch (error) {
        expect(error).toBeInstanceOf(Unreadable);
      }
    }
  });

  test.each<[string, () => Record<string, string>, RegExp]>([
    [
      'no such key store',
      () => ({ 'ssl.keyStore.location': '/nowhere/a.pem' }),
      /^ssl\.keyStore\.location=\/nowhere\/a\.pem: the file cannot be read \(ENOENT\)$/,
    ],
    [
      'no such trust store',
      () => ({ 'ssl.trustStore.location': '/nowhere/a.pem' }),
      /^ssl\.trustStore\.location=.*ENOENT/,
    ],
    [
      'no such password file',
      () => ({ 'ssl.keyStore.passwordPath': '/nowhere/p' }),
      /^ssl\.keyStore\.passwordPath=\/nowhere\/p: .*ENOENT/,
    ],
    [
      'a key store without a key',
      () => ({ 'ssl.keyStore.location': own.certificateFile, 'ssl.keyStore.type': 'pem' }),
      /a private key and its certificates are needed in it$/,
    ],
    [
      'a key store without a certificate',
      () => ({ 'ssl.keyStore.location': own.keyFile, 'ssl.keyStore.type': 'PEM' }),
      /a private key and its certificates are needed in it$/,
    ],
    [
      'a key of another',
      () => ({ 'ssl.keyStore.location': authority.file('mixed.pem', locked.certificate + own.key) }),
      /the key does not belong to any of the certificates$/,
    ],
    [
      'a wrong password of a key',
      () => ({ 'ssl.keyStore.location': locked.pemFile, 'ssl.keyStore.password': 'wrong' }),
      /the password is wrong$/,
    ],
    ['a missing password of a key', () => ({ 'ssl.keyStore.location': locked.pemFile }), /its key needs a password$/],
    [
      'a wrong password of a PKCS#12 key store',
      () => ({ 'ssl.keyStore.location': p12(own, 'secret', 'key'), 'ssl.keyStore.password': 'wrong' }),
      /the password is wrong$/,
    ],
    [
      'a PKCS#12 key store without a key',
      () => ({ 'ssl.keyStore.location': p12(own, 'secret', 'certificates'), 'ssl.keyStore.password': 'secret' }),
      /a private key and its certificates are needed in it$/,
    ],
    [
      'no store at all',
      () => ({ 'ssl.keyStore.location': authority.file('x.p12', 'hello') }),
      /it is neither PEM nor PKCS#12 nor JKS$/,
    ],
    [
      'a trust store with nothing in it',
      () => ({ 'ssl.trustStore.location': authority.file('empty.pem', '') }),
      /it is empty$/,
    ],
    [
      'a trust store with a damaged certificate',
      () => ({
        'ssl.trustStore.location': authority.file(
          'bad.pem',
          '-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n',
        ),
      }),
      /a certificate in it is damaged$/,
    ],
  ])('%s is told in one line', async (_name, keys, message) => {
    const failure = await load(keys()).catch((error: unknown) => error);
    expect(failure).toBeInstanceOf(Error);
    expect((failure as Error).message).toMatch(message);
    expect((failure as Error).message).not.toMatch(/\n|secret|sesame/);
  });
});
