/** Tests webhooks behind a local proxy, which alone knows the webhook's host name. */

import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import { connect, type AddressInfo } from 'node:net';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { TestCertificateAuthority } from '#test/support/certificates.ts';
import { describeWithPrerequisites } from '#test/support/requirements.ts';

async function listen(server: Server): Promise<number> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close().closeAllConnections());
  return (server.address() as AddressInfo).port;
}

/** Starts a webhook for `hooks.test`, and a proxy to it that requires the login `ann:pw`. */
async function start(login: string) {
  const authority = new TestCertificateAuthority();
  const { key, certificate } = authority.issue({ subject: '/CN=hooks.test', names: 'DNS:hooks.test' });
  const webhookPort = await listen(
    createTlsServer({ key, cert: certificate }, ({ headers, url }, response) => response.end(`${headers.host}${url}`)),
  );

  const authorization = `Basic ${Buffer.from('ann:pw').toString('base64')}`;
  const proxy = createServer(({ headers, url }, response) =>
    response.writeHead(headers['proxy-authorization'] === authorization ? 200 : 407).end(url),
  );
  proxy.on('connect', ({ headers }, socket) => {
    if (headers['proxy-authorization'] !== authorization) return void socket.end('HTTP/1.1 407 Login\r\n\r\n');
    const webhook = connect(webhookPort, '127.0.0.1');
    socket.write('HTTP/1.1 200 OK\r\n\r\n');
    socket
      .on('error', () => undefined)
      .pipe(webhook.on('error', () => undefined))
      .pipe(socket);
  });
  const proxyPort = await listen(proxy);

  for (const name of ['https_proxy', 'http_proxy']) vi.stubEnv(name, `http://${login}@127.0.0.1:${proxyPort}`);
  vi.stubEnv('no_proxy', 'other.test');
  vi.stubEnv('SSL_CERT_FILE', authority.own.certificateFile);

  // The trusted CAs are read once for each process.
  vi.resetModules();
  const { createNodeJsAlertSender } = await import('#features/health/node/alert-sender.ts');
  return { post: (url: string) => createNodeJsAlertSender('').post(url, '{}'), proxyPort };
}

describeWithPrerequisites(['openssl'], 'a webhook behind a proxy', () => {
  afterEach(() => void vi.unstubAllEnvs());

  test('HTTPS is tunnelled and verified, HTTP is forwarded, and loopback goes directly', async () => {
    const { post } = await start('ann:pw');
    expect(await post('https://hooks.test/a?b=1')).toEqual({ status: 200, body: 'hooks.test/a?b=1' });
    await expect(post('https://impostor.test/a')).rejects.toThrow('ERR_TLS_CERT_ALTNAME_INVALID');
    expect(await post('http://hooks.test/a?b=1')).toEqual({ status: 200, body: 'http://hooks.test/a?b=1' });

    const port = await listen(createServer((_request, response) => response.end('direct')));
    expect((await post(`http://127.0.0.1:${port}/a`)).body).toBe('direct');
  });

  test.each(['https', 'http'])('a failure of %s names the proxy and NO_PROXY, but no password', async (scheme) => {
    const { post, proxyPort } = await start('ann:hunter2');
    const message = await post(`${scheme}://hooks.test/token`).catch((error: Error) => error.message);

    expect(message).toMatch(new RegExp(`${scheme}_proxy .*127.0.0.1:${proxyPort}.*NO_PROXY`));
    expect(message).not.toMatch(/hunter2|token/);
  });
});
