/** Tests the proxy route against scripted proxies. test/e2e/proxy.test.ts uses real ones. */

import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect, createServer, type AddressInfo, type Server, type Socket } from 'node:net';
import { join } from 'node:path';
import { PassThrough, type Duplex } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { createServer as createTlsServer } from 'node:tls';
import { afterEach, expect, test, vi } from 'vitest';
import { createPlainTcpAccessSettings } from '#app/connections/contract/access.ts';
import type { ConnectProgressStep } from '#core/client/transport.ts';
import { connectThroughSocks, encodeSocksReply, readSocksRequest } from '#platform/network/socks.ts';
import { connect as connectClient } from '#hosts/library/client.ts';
import { DeferredStream } from '#platform/routes/deferred-stream.ts';
import type { DialError } from '#platform/routes/dial.ts';
import { openStreamRoute } from '#platform/routes/node-route.ts';
import { cryptoRandomGenerator } from '#platform/runtime/node-random.ts';

const cleanups: (() => void)[] = [];
afterEach(() => {
  vi.useRealTimers();
  for (const cleanUp of cleanups.splice(0)) cleanUp();
});

const CONNECTED = '\x05\x00\x00\x01\0\0\0\0\0\0';
const OK = 'HTTP/1.1 200 OK\r\n\r\n';
const toLatin1 = (text: string): string => Buffer.from(text).toString('latin1');

/** Starts a proxy that sends one reply for each message. Null closes the connection, and so does the last reply. */
async function startProxy(protocol: 'socks5' | 'http', replies: readonly (string | null)[], password?: string) {
  const received: string[] = [];
  const sockets: Socket[] = [];
  const server: Server = createServer((socket) => {
    const remaining = [...replies];
    sockets.push(socket.on('error', () => undefined));
    socket.on('data', (chunk: Buffer) => {
      received.push(chunk.toString('latin1'));
      const reply = remaining.shift();
      if (typeof reply === 'string') socket.write(reply, 'latin1');
      if (reply !== undefined && remaining.length === 0) socket.end();
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  const proxy = { protocol, host: '127.0.0.1', port, user: password === undefined ? null : 'ann' };
  const route = openStreamRoute(
    { name: '', access: { ...createPlainTcpAccessSettings(), proxy }, secrets: password ? { proxy: password } : {} },
    { random: cryptoRandomGenerator },
  );
  cleanups.push(() => (route.close(), server.close()));
  const steps: ConnectProgressStep[] = [];
  const dial = (host = 'zk.test'): Duplex => route.dial({ host, port: 2181 }, (step) => steps.push(step));
  const fail = async (): Promise<string> => {
    const [{ failure, message }] = (await once(dial(), 'error')) as [DialError];
    return `${failure.layer} ${failure.code}: ${message.replace(`${protocol}://127.0.0.1:${port}`, 'P')}`;
  };
  return { server, received, sockets, steps, dial, fail };
}

test.each([
  ['zk.test', '\x03\x07zk.test'],
  ['例子.test', '\x03\x10xn--fsqu00a.test'],
  ['192.0.2.7', '\x01\xc0\x00\x02\x07'],
  ['2001:db8::1', `\x04\x20\x01\x0d\xb8${'\0'.repeat(11)}\x01`],
])('SOCKS5 passes %s to the proxy, in three round trips with a login', async (host, address) => {
  const proxy = await startProxy('socks5', ['\x05\x02', '\x01\x00', CONNECTED], 'pä');
  await once(proxy.dial(host), 'connect');
  expect(proxy.received).toEqual(['\x05\x02\x00\x02', toLatin1('\x01\x03ann\x03pä'), `\x05\x01\x00${address}\x08\x85`]);
  expect(proxy.steps.map(({ layer }) => layer)).toEqual(['tunnel', 'tunnel', 'socket']);
});

test('HTTP sends the login with its only request, and brackets an IPv6 address', async () => {
  const proxy = await startProxy('http', [OK], 'p:ä');
  await once(proxy.dial('2001:db8::1'), 'connect');
  expect(proxy.received).toEqual([expect.stringMatching(/^CONNECT \[2001:db8::1\]:2181 HTTP\/1\.1\r\n/)]);
  expect(proxy.received[0]).toContain(`Proxy-Authorization: Basic ${Buffer.from('ann:p:ä').toString('base64')}\r\n`);
});

test.each([
  ['socks5', ['\x05\x00', `${CONNECTED}early`]],
  ['socks5', ['\x05\x00', `\x05\x00\x00\x04${'\0'.repeat(18)}early`]],
  ['socks5', ['\x05\x00', '\x05\x00\x00\x03\x02gw\0\0early']],
  ['http', [`${OK}early`]],
] as const)(
  '%s keeps the bytes after the reply, also for a reader that starts after the end',
  async (type, replies) => {
    const proxy = await startProxy(type, replies);
    const stream = proxy.dial();
    await once(stream, 'connect');
    await vi.waitFor(() => expect(proxy.sockets[0]?.closed).toBe(true));
    expect(String(await buffer(stream))).toBe('early');
  },
);

test.each([40_000, 1_000_000])('a slow reader gets all %i bytes over TLS, and the stream closes', async (size) => {
  const trustFile = join(import.meta.dirname, '../../../vectors/tls/zk.test.crt');
  const cert = readFileSync(trustFile);
  const key = readFileSync(join(trustFile, '../zk.test.key'));
  const target = createTlsServer({ key, cert }, (socket) =>
    socket.on('error', () => undefined).end(Buffer.alloc(size)),
  );
  const server = createServer((socket) =>
    socket.once('data', () => socket.write(OK, () => target.emit('connection', socket))),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const proxy = {
    protocol: 'http',
    host: '127.0.0.1',
    port: (server.address() as AddressInfo).port,
    user: null,
  } as const;
  const tls = { trustFile, certificateFile: null, keyFile: null, accepted: [] };
  const access = { ...createPlainTcpAccessSettings(), proxy, tls };
  const route = openStreamRoute({ name: '', access, secrets: {} }, { random: cryptoRandomGenerator });
  cleanups.push(() => (route.close(), server.close()));
  const stream = route.dial({ host: 'zk.test', port: 2181 }, () => undefined);
  let received = 0;
  stream.on('data', (chunk: Buffer) => {
    received += chunk.length;
    stream.pause();
    setTimeout(() => stream.resume(), 10);
  });
  await once(stream, 'close');
  expect(received).toBe(size);
});

test('a stream closes after its last bytes, even if it was written to after the other side had closed', async () => {
  const inner = new PassThrough();
  const stream = new DeferredStream();
  stream.attach(inner);
  await once(inner.end('last'), 'close');
  stream.write('late');
  const chunks: string[] = [];
  await once(
    stream.on('data', (chunk) => chunks.push(String(chunk))),
    'close',
  );
  expect(chunks).toEqual(['last']);
});

const reply = (status: number, header = 'X: y'): string[] => [`HTTP/1.1 ${status} Refused\r\n${header}\r\n\r\n`];

test.each([
  ['socks5', ['\x05\xff'], undefined, 'tunnel ProxyLoginRefused: the proxy P requires a login'],
  ['socks5', ['\x05\xff'], 'secret', 'tunnel ProxyLoginRefused: the proxy P does not accept a user name'],
  ['socks5', ['\x05\x02', '\x01\x01'], 'secret', 'tunnel ProxyLoginRefused: the proxy P rejected the user name'],
  ['socks5', ['\x05\x02', null], 'ä'.repeat(128), 'tunnel ProxyLoginRefused: SOCKS5 limits'],
  ['socks5', reply(400), undefined, 'tunnel NotAProxy'],
  ['socks5', [null], undefined, 'tunnel ProxyUnreachable: the proxy P closed'],
  ['socks5', ['\x05\x00', '\x05\x02'], undefined, 'socket ProxyForbidden'],
  ['socks5', ['\x05\x00', '\x05\x04'], undefined, 'server (host is unreachable)'],
  ['socks5', ['\x05\x00', null], undefined, 'socket ProxyServerUnreachable'],
  ['http', reply(407), undefined, 'tunnel ProxyLoginRefused: the proxy P requires a login'],
  ['http', reply(407, 'Proxy-Authenticate: Basic'), 'secret', 'the proxy P rejected the user name'],
  ['http', reply(407, 'Proxy-Authenticate: NTLM'), 'secret', 'For NTLM or Kerberos'],
  ['http', reply(403), undefined, 'socket ProxyForbidden'],
  ['http', reply(405), undefined, 'tunnel NotAProxy'],
  [
    'http',
    reply(503),
    undefined,
    'socket ProxyServerUnreachable: the proxy P could not connect to the server (HTTP 503)',
  ],
  ['http', ['SSH-2.0-OpenSSH\r\n'], undefined, 'tunnel NotAProxy'],
  ['http', [null], undefined, 'tunnel ProxyUnreachable: the proxy P closed'],
] as const)('%s names the hop after the replies %j', async (type, replies, password, expected) => {
  const failure = await (await startProxy(type, replies, password)).fail();
  expect(failure).toContain(expected);
  expect(failure.replace('ProxyLoginRefused', '')).not.toMatch(/secret|refused/i);
});

test('a dead proxy is not reported as a server that refuses connections', async () => {
  const proxy = await startProxy('socks5', []);
  proxy.server.close();
  expect(await proxy.fail()).toMatch(/^tunnel ProxyUnreachable: nothing is listening at P\b/);
});

test('a silent proxy times out, and cancelling an attempt closes its socket', async () => {
  const proxy = await startProxy('socks5', []);
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const failure = proxy.fail();
  await vi.waitFor(() => expect(proxy.received).toHaveLength(1));
  vi.advanceTimersByTime(10_000);
  expect(await failure).toContain(
    'tunnel ProxyUnreachable: the proxy P accepted the connection but did not respond. Check your network',
  );
  const stream = proxy.dial();
  await vi.waitFor(() => expect(proxy.received).toHaveLength(2));
  stream.destroy();
  await once(proxy.sockets[1]!, 'close');
});

test('a rejected password is sent again only after a growing delay', async () => {
  const proxy = await startProxy('http', reply(407), 'secret');
  vi.useFakeTimers({ toFake: ['performance'] });
  const attempts: number[] = [];
  for (const ms of [0, 29_000, 2_000, 59_000, 2_000]) {
    vi.advanceTimersByTime(ms);
    expect(await proxy.fail()).toContain('ProxyLoginRefused');
    attempts.push(proxy.received.length);
  }
  expect(attempts).toEqual([1, 1, 2, 2, 3]);
});

test.each(['127.0.0.1', '::1', 'localhost'])('the Lab’s proxy understands a server’s request for %s', async (host) => {
  const server = createServer((socket) => {
    void readSocksRequest(socket).then((port) => socket.end(encodeSocksReply(port === 2888)));
  });
  cleanups.push(() => server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const request = (port: number): Promise<void> => {
    const socket = connect((server.address() as AddressInfo).port, '127.0.0.1');
    return connectThroughSocks(socket, host, port).finally(() => socket.destroy());
  };
  await expect(request(2888)).resolves.toBeUndefined();
  await expect(request(2889)).rejects.toThrow('connection refused');
});

test('the library takes the proxy and its password from a URL', async () => {
  const { server, received } = await startProxy('http', []);
  const abort = new AbortController();
  const proxy = `http://ann:p%40ss@127.0.0.1:${(server.address() as AddressInfo).port}`;
  const connecting = connectClient('zk.test:2181', { proxy, signal: abort.signal });
  await vi.waitFor(() => expect(received[0]).toContain(Buffer.from('ann:p@ss').toString('base64')), 5_000);
  abort.abort();
  await expect(connecting).rejects.toMatchObject({ code: 'Cancelled' });
  await expect(connectClient('zk.test:2181', { proxy: 'gate:1080' })).rejects.toMatchObject({ code: 'BadOptions' });
});
