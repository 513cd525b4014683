/** Runs the AdminServer source against a local HTTP server that sends the replies which Apache's cannot be made to. */

import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createPlainTcpAccessSettings } from '#app/connections/contract/access.ts';
import { createAdminSource } from '#features/backup/node/remote/admin-source.ts';
import { cryptoRandomGenerator } from '#platform/runtime/node-random.ts';

const SNAPSHOT = Buffer.from('ZKSN and the rest');
let version: object;
let reply: (response: ServerResponse) => void;
let requests: IncomingMessage[];
const server = createServer((request, response) => {
  requests.push(request);
  if (request.url === '/commands/srvr') response.end(JSON.stringify(version));
  else reply(response);
});

beforeAll(() => once(server.listen(0, '127.0.0.1'), 'listening'));
afterAll(() => server.close().closeAllConnections());

async function capture(
  snapshotReply: typeof reply,
  versionReply: object = { version: '3.9.7-abc', error: null },
  signal = new AbortController().signal,
): Promise<string> {
  [reply, version, requests] = [snapshotReply, versionReply, []];
  const { port } = server.address() as AddressInfo;
  const source = createAdminSource(
    { kind: 'admin', tls: false, host: '127.0.0.1', port, commandPath: '/commands' },
    {
      route: { name: '', access: createPlainTcpAccessSettings(), secrets: {} },
      routeOptions: { random: cryptoRandomGenerator },
      auth: [{ scheme: 'digest', credentials: 'root:secret' }],
      intervalMs: 0,
      onWarning: () => undefined,
    },
  );
  let stored = '';
  const addSnapshot = async (zxid: bigint, chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>): Promise<void> => {
    stored = `${zxid} `;
    for await (const chunk of chunks) stored += Buffer.from(chunk).toString();
  };
  await source
    .capture({ addSnapshot, addExport: () => Promise.resolve(), checkEnsemble: () => Promise.resolve() }, signal)
    .finally(() => source.close());
  return stored;
}

const begin = (response: ServerResponse, size: number): ServerResponse =>
  response.writeHead(200, { last_zxid: '0x1f', snapshot_size: size });

test('a compressed snapshot is stored uncompressed, and only its request has credentials', async () => {
  const body = gzipSync(SNAPSHOT);
  expect(await capture((response) => begin(response, body.length).end(body))).toBe('31 ZKSN and the rest');
  expect(requests.map(({ headers }) => headers.authorization)).toEqual([undefined, 'digest root:secret']);
});

test.each([
  [302, /redirects/],
  [401, /rejected the credentials/],
  [403, /all five permissions/],
  [404, /admin\.commandURL/],
  [429, /five minutes/],
  [500, /serializeLastProcessedZxid/],
  [503, /admin\.snapshot\.enabled/],
])('the status %i is explained, and no further request is sent', async (status, message) => {
  await expect(capture((response) => response.writeHead(status, { location: '/other' }).end())).rejects.toThrow(
    message,
  );
  expect(requests).toHaveLength(2);
});

test('a snapshot that is too short, too long or cut off fails', async () => {
  await expect(capture((response) => begin(response, 99).end(SNAPSHOT))).rejects.toThrow(/17 of 99 bytes/);
  await expect(capture((response) => begin(response, 9).end(SNAPSHOT))).rejects.toThrow(/17 of 9 bytes/);
  await expect(
    capture((response) => begin(response, 99).write(SNAPSHOT, () => response.destroy())),
  ).rejects.toMatchObject({ category: 'transient' });
});

test('credentials are not sent to another web server, an old release or a server without a quorum', async () => {
  const cases = [
    [{ hello: 1 }, /did not respond like an AdminServer/],
    [{ version: '3.8.4' }, /needs 3\.9\.0/],
    [{ error: 'This ZooKeeper instance is not currently serving requests' }, /not currently serving/],
  ] as const;
  for (const [body, message] of cases) {
    await expect(capture((response) => response.end(), body)).rejects.toThrow(message);
    expect(requests).toHaveLength(1);
  }
});

test.each([false, true])('a stalled request can be cancelled (after its headers: %s)', async (hasBegun) => {
  const abort = new AbortController();
  const stall = (response: ServerResponse): void => {
    if (hasBegun) begin(response, 99).write(SNAPSHOT, () => setTimeout(() => abort.abort(), 10));
    else abort.abort();
  };
  await expect(capture(stall, undefined, abort.signal)).rejects.toMatchObject({ code: 'Cancelled' });
});
