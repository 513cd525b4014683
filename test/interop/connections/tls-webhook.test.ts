/** Tests webhooks over HTTPS. The tests run the CLI, because a process reads the trusted CAs only once. */

import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, writeFileSync } from 'node:fs';
import { createServer, type ServerOptions } from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { TLS_ALGORITHM_OPTIONS } from '#platform/runtime/crypto-library.ts';
import { TestCertificateAuthority, type CertificateKeyType } from '../../support/certificates.ts';
import { pickFreePort } from '../../support/ports.ts';
import { createTemporaryDirectory } from '../../support/process-guard.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';

const CLI = fileURLToPath(new URL('../../../out/main/cli.js', import.meta.url));

/** Sends a test alert to a new HTTPS server. Returns the CLI's messages and the credentials of each request. */
async function sendTestAlert(
  keyType: CertificateKeyType,
  { caVariable = 'SSL_CERT_FILE', tls = {} as ServerOptions, command = [process.execPath, CLI] } = {},
) {
  const ca = new TestCertificateAuthority();
  const { key, certificate: cert } = ca.issue({ subject: '/CN=hooks', names: 'IP:127.0.0.1', keyType });
  const credentials: (string | undefined)[] = [];
  const server = createServer({ ...TLS_ALGORITHM_OPTIONS, ...tls, key, cert }, (request, response) => {
    credentials.push(request.headers.authorization);
    response.end('ok');
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close().closeAllConnections());
  const url = `https://bob:p%40ss@127.0.0.1:${(server.address() as AddressInfo).port}/hook`;
  const [program = '', ...args] = [
    ...command,
    'monitor',
    `127.0.0.1:${await pickFreePort()}`,
    '--webhook',
    url,
    '--test',
  ];
  const env = {
    ...process.env,
    ZOOSCOPE_HOME: ca.file('home'),
    [caVariable]: ca.own.certificateFile,
  };
  const messages = await new Promise<string>((resolve) => {
    execFile(program, args, { env }, (_error, _stdout, stderr) => resolve(stderr));
  });
  return { messages, credentials };
}

describeWithPrerequisites(['openssl'], 'a webhook over HTTPS', () => {
  test.each<CertificateKeyType>(['P-521', 'Ed25519'])('reaches a server with a %s certificate', async (keyType) => {
    const { messages, credentials } = await sendTestAlert(keyType);
    expect(messages).toContain('test alerts delivered: 1 of 1');
    expect(credentials).toEqual([`Basic ${btoa('bob:p@ss')}`]);
  });

  test('trusts the CA in NODE_EXTRA_CA_CERTS as well as the one in SSL_CERT_FILE', async () => {
    const { messages } = await sendTestAlert('P-256', { caVariable: 'NODE_EXTRA_CA_CERTS' });
    expect(messages).toContain('test alerts delivered: 1 of 1');
  });

  test.skipIf(process.platform === 'win32')(
    'a desktop package trusts NODE_EXTRA_CA_CERTS, which Electron deletes',
    async () => {
      const directory = createTemporaryDirectory();
      cpSync(new URL('../../../build/bin', import.meta.url), join(directory, 'resources/bin'), { recursive: true });
      const electron = `#!/bin/sh\nunset NODE_EXTRA_CA_CERTS\nshift\nexec '${process.execPath}' '${CLI}' "$@"\n`;
      writeFileSync(join(directory, 'zooscope-desktop'), electron, { mode: 0o755 });
      const command = ['sh', join(directory, 'resources/bin/zooscope')];
      const { messages } = await sendTestAlert('P-256', { caVariable: 'NODE_EXTRA_CA_CERTS', command });
      expect(messages).toContain('test alerts delivered: 1 of 1');
    },
  );

  test('sends nothing to a server that is not trusted', async () => {
    const { messages, credentials } = await sendTestAlert('P-256', { caVariable: 'UNUSED' });
    expect(messages).toMatch(/not trusted \(UNABLE_TO_.*set SSL_CERT_FILE/);
    expect(credentials).toEqual([]);
  });

  test('explains a handshake without a common cipher suite', async () => {
    const tls = { maxVersion: 'TLSv1.2', ciphers: 'ECDHE-RSA-AES128-GCM-SHA256' } as const;
    expect((await sendTestAlert('P-256', { tls })).messages).toContain(
      'the TLS handshake failed. The server may require',
    );
  });
});
