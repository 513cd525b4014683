/** Files with keys and certificates of every kind that openssl and keytool write (test/vectors/key-files), and as people save them. */

import { X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { identityOf, readKeyFile } from '../../src/platform/key-files/key-file.ts';
import { Authority, type Certificate } from '../support/certificates.ts';
import { describeWith } from '../support/requirements.ts';

const PASSWORD = 'open sesame';
const BEGIN = /-----BEGIN/g;

/** What a file gives: how many certificates, and whose the one with the key is. */
function read(
  bytes: Uint8Array,
  password: string | null = null,
): { certificates: number; own: string | null; chain: number } {
  const { certificates, keys } = readKeyFile(bytes, password);
  const identity = keys.length === 0 || certificates.length === 0 ? null : identityOf(keys, certificates);
  const own = identity === null ? null : new X509Certificate(identity.certificates[0] as string).subject;
  return { certificates: certificates.length, own, chain: identity?.certificates.length ?? 0 };
}

/** Made by keytool once: it takes seconds. */
const stored = (name: string): Uint8Array =>
  new Uint8Array(readFileSync(new URL(`../vectors/key-files/${name}`, import.meta.url)));

const utf16 = (text: string): Uint8Array =>
  Uint8Array.from([0xff, 0xfe, ...new Uint8Array(Buffer.from(text, 'utf16le'))]);

describeWith(['openssl'], 'files with keys and certificates', () => {
  let authority: Authority;
  let alice: Certificate;
  let locked: Certificate;
  let both: string;

  beforeAll(() => {
    authority = new Authority();
    alice = authority.issue({ subject: '/CN=alice' });
    locked = authority.issue({ subject: '/CN=alice', password: PASSWORD });
    both = authority.own.certificate + alice.certificate + alice.key;
  });

  const bytesOf = (file: string): Uint8Array => new Uint8Array(readFileSync(file));
  const text = (value: string): Uint8Array => new TextEncoder().encode(value);
  const full = { certificates: 2, own: 'CN=alice', chain: 2 };

  test.each<[string, () => Uint8Array]>([
    ['as openssl writes it', () => text(both)],
    ['with a byte order mark and CRLF', () => text(`\uFEFF${both.replaceAll('\n', '\r\n')}`)],
    ['as Notepad saves it in UTF-16', () => utf16(both)],
    [
      'indented, with blank lines and text around',
      () =>
        text(`Subject: alice\n${both.replaceAll('\n', '  \n\n\t').replace(BEGIN, 'Hello!\n  -----BEGIN')}\nRegards`),
    ],
    ['on lines that were joined', () => text(both.replaceAll(/(?<=[A-Za-z0-9+/=])\n(?=[A-Za-z0-9+/=])/g, ' '))],
  ])('PEM %s', (_name, bytes) => {
    expect(read(bytes())).toEqual(full);
  });

  test("PEM keys with a password, in today's form and in the old one", () => {
    expect(read(text(locked.key + locked.certificate), PASSWORD).own).toBe('CN=alice');
    const old = authority.openssl(['ec', '-in', alice.keyFile, '-aes128', '-passout', `pass:${PASSWORD}`]);
    expect(old).toContain('DEK-Info');
    expect(read(text(alice.certificate + old.replaceAll('\n', '\r\n')), PASSWORD).own).toBe('CN=alice');
    expect(() => read(text(alice.certificate + old), 'wrong')).toThrow('the password is wrong');
    expect(() => read(text(alice.certificate + old))).toThrow('needs a password');
  });

  test('DER, as Windows exports it', () => {
    authority.openssl(['x509', '-in', alice.certificateFile, '-outform', 'DER', '-out', authority.file('alice.cer')]);
    authority.openssl(['pkey', '-in', alice.keyFile, '-outform', 'DER', '-out', authority.file('alice.key.der')]);
    const certificate = readKeyFile(bytesOf(authority.file('alice.cer')), null);
    const key = readKeyFile(bytesOf(authority.file('alice.key.der')), null);
    expect(identityOf(key.keys, certificate.certificates).certificates).toHaveLength(1);
  });

  test.each([
    ["today's", []],
    ['of triple DES', ['-keypbe', 'PBE-SHA1-3DES', '-certpbe', 'PBE-SHA1-3DES']],
    ['of older releases, with RC2', ['-legacy']],
    ['in the clear', ['-keypbe', 'NONE', '-certpbe', 'NONE']],
  ])('PKCS#12 %s', (_name, more) => {
    const file = authority.pkcs12(alice, PASSWORD, 'key', ['-certfile', authority.own.certificateFile, ...more]);
    expect(read(bytesOf(file), PASSWORD)).toEqual(full);
    if (more[1] === 'NONE') return;
    expect(() => read(bytesOf(file), 'wrong')).toThrow('the password is wrong');
    expect(() => read(bytesOf(file))).toThrow('it needs its password');
  });

  test.each(['keys.jks', 'keys-pkcs12.jks', 'keys-java8.p12'])("keytool's %s", (name) => {
    expect(read(stored(name), PASSWORD)).toEqual(full);
    expect(() => read(stored(name), 'wrong')).toThrow('the password is wrong');
  });

  test("trust stores of keytool's; a JKS one also without its password", () => {
    expect(readKeyFile(stored('trust-pkcs12.jks'), PASSWORD).certificates).toHaveLength(2);
    for (const password of [PASSWORD, null])
      expect(readKeyFile(stored('trust.jks'), password).certificates).toHaveLength(2);
  });

  test('a JKS key with a password of its own is told from a wrong password', () => {
    expect(() => read(stored('keys-own-password.jks'), PASSWORD)).toThrow('the key has another password than the file');
  });

  test('what is cut off or spoiled gives a clause and never a crash', () => {
    const files = [text(both), stored('keys.jks'), stored('keys-pkcs12.jks')];
    for (const bytes of files) {
      for (let length = 0; length < bytes.length; length += 29) {
        try {
          read(bytes.subarray(0, length), PASSWORD);
        } catch (error) {
          expect((error as Error).name).toBe('Unreadable');
          expect((error as Error).message).not.toMatch(/sesame|\n/);
        }
      }
    }
  });
});
