/**
 * Tests the download of Electron, with the real installer of the `electron` package and a mirror on the loopback
 * address.
 */
// @module-tag slow

import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { copyFileSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer, type RequestListener, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { downloadElectron, type ElectronDownloadLimits } from '#hosts/cli/electron-download.ts';
import { createOperatingSystemAdapter } from '#app/shared/cli/host-system.ts';
import { removeTemporaryDirectory, createTemporaryDirectory } from '#test/support/process-guard.ts';

const NODE_MODULES = join(import.meta.dirname, '../../../../node_modules');
const ARCHIVE_NAME = `electron-v45.0.0-${process.platform}-${process.arch}.zip`;
/** A zip archive with one file, `version`. */
const ARCHIVE = Buffer.from(
  'UEsDBBQAAAAAAGpbml0/TKatBwAAAAcAAAAHAAAAdmVyc2lvbnY0NS4wLjBQSwECFAMUAAAAAABqW5pdP0ymrQcAAAAHAAAABwAAAAAAAAAAAAAAgAEAAAAAdmVyc2lvblBLBQYAAAAAAQABADUAAAAsAAAAAAA=',
  'base64',
);

let directory: string;
let mirror: Server;
let lines: string[];

beforeEach(() => {
  directory = createTemporaryDirectory();
  lines = [];
  copyFileSync(join(NODE_MODULES, 'electron/install.js'), join(directory, 'install.js'));
  symlinkSync(NODE_MODULES, join(directory, 'node_modules'), 'junction');
  writeFileSync(join(directory, 'package.json'), '{"version":"45.0.0"}');
  const checksums = { [ARCHIVE_NAME]: createHash('sha256').update(ARCHIVE).digest('hex') };
  writeFileSync(join(directory, 'checksums.json'), JSON.stringify(checksums));
  // A contributor's own mirror or proxy settings must not override the test's mirror.
  for (const name of Object.keys(process.env)) if (/electron|proxy/i.test(name)) vi.stubEnv(name, undefined);
  vi.stubEnv('electron_config_cache', join(directory, 'cache'));
});
afterEach(() => {
  mirror.close().closeAllConnections();
  removeTemporaryDirectory(directory);
});

async function download(
  serve: RequestListener,
  limits: Partial<ElectronDownloadLimits> = {},
  onLine: (line: string) => void = () => undefined,
  scheme = 'http',
): Promise<void> {
  mirror = createServer(serve).listen(0, '127.0.0.1');
  await once(mirror, 'listening');
  // The mirror URL deliberately has no trailing slash. Electron's installer needs one, so downloadElectron must add it.
  vi.stubEnv('ELECTRON_MIRROR', `${scheme}://127.0.0.1:${(mirror.address() as AddressInfo).port}/electron`);
  await downloadElectron({
    machine: createOperatingSystemAdapter(),
    installer: join(directory, 'install.js'),
    print(line) {
      lines.push(line);
      onLine(line);
    },
    signal: new AbortController().signal,
    limits: { progressIntervalMs: 20, stallMs: 60_000, totalMs: 60_000, ...limits },
  });
}

test('installs Electron from the mirror', async () => {
  await download(({ url }, response) => {
    response.writeHead(url === `/electron/v45.0.0/${ARCHIVE_NAME}` ? 200 : 404).end(ARCHIVE);
  });
  expect(lines[0]).toBe('downloading Electron (about 120 MB, first run only) from ELECTRON_MIRROR');
  expect(readFileSync(join(directory, 'dist/version'), 'utf8')).toBe('v45.0.0');
  expect(lines.join('\n')).not.toContain('failed');
});

test('prints the progress while data arrives, and reports a wrong checksum', async () => {
  let finish = (): void => undefined;
  await download(
    (_request, response) => {
      response.write(Buffer.alloc(1_500_000));
      finish = () => void response.end();
    },
    {},
    (line) => {
      if (line === 'downloaded 1.5 MB') finish();
    },
  );
  expect(lines).toContain('downloaded 1.5 MB');
  expect(lines.at(-2)).toMatch(/^cannot download Electron: .*checksum/);
});

test.each<[string, RequestListener, Partial<ElectronDownloadLimits>, RegExp]>([
  ['lacks the release', (_request, response) => void response.writeHead(404).end(), {}, /Response code 404/],
  ['drops the connection', ({ socket }) => void socket.destroy(), {}, /the download server is unreachable$/],
  ['sends nothing', () => undefined, { stallMs: 200 }, /no data received for 0.2 s$/],
  ['is too slow', () => undefined, { totalMs: 200 }, /the download timed out after 0.2 s$/],
])('gives the reason and the next step if the mirror %s', async (_what, serve, limits, reason) => {
  await download(serve, limits);
  expect(lines.slice(-2)).toEqual([expect.stringMatching(reason), 'check ELECTRON_MIRROR (see docs/install.md)']);
});

test('downloads through the proxy in the environment, and names the variable if that fails', async () => {
  const tunnels: string[] = [];
  const proxy = createServer().on('connect', ({ url = '' }, socket) => {
    tunnels.push(url);
    socket.end('HTTP/1.1 403 Forbidden\r\n\r\n');
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void proxy.close());
  vi.stubEnv('HTTPS_PROXY', `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`);
  await download(() => undefined, {}, undefined, 'https');
  expect(tunnels).toEqual([`127.0.0.1:${(mirror.address() as AddressInfo).port}`]);
  expect(lines[0]).toMatch(/, using HTTPS_PROXY$/i);
  expect(lines.at(-2)).toMatch(/^check HTTPS_PROXY/i);
});
