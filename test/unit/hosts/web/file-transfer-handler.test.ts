/** Tests browser uploads to, and downloads from, the exports folder. */

import { mkdirSync, readdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { silentLogger } from '#core/base/logger.ts';
import { formatBearerHeader } from '#app/shared/contract/wire-api.ts';
import { startWebHost, type WebHost } from '#hosts/web/web-host.ts';
import { createFakeDispatchers } from '#test/contract/fake-dispatcher.ts';
import { removeTemporaryDirectory, createTemporaryDirectory } from '#test/support/process-guard.ts';
import { logInToWebHost } from '#test/support/web-page.ts';
import { skipWithoutSymlinks } from '#test/support/platform.ts';

let folder: string;
let exports: string;
let host: WebHost;
let cookie: string;
let key: string;

beforeEach(async () => {
  folder = createTemporaryDirectory();
  exports = join(folder, 'exports');
  const view = join(folder, 'view');
  mkdirSync(view);
  writeFileSync(join(view, 'index.html'), '<!doctype html>');
  host = await startWebHost({
    createDispatcher: createFakeDispatchers().open,
    folder: view,
    exports,
    host: '127.0.0.1',
    port: 0,
    logger: silentLogger,
  });
  ({ cookie, key } = await logInToWebHost(host.url));
});
afterEach(async () => {
  await host.close();
  removeTemporaryDirectory(folder);
});

interface TextResponse {
  readonly status: number;
  readonly text: string;
}

async function post(
  query: Record<string, string>,
  body: string | null = null,
  authorization = formatBearerHeader(key),
): Promise<TextResponse> {
  const response = await fetch(`${host.origin}/files?${new URLSearchParams(query).toString()}`, {
    method: 'POST',
    body,
    headers: { cookie, authorization },
  });
  return { status: response.status, text: await response.text() };
}
const download = (code: string, headers: Record<string, string> = { cookie }): Promise<Response> =>
  fetch(`${host.origin}/files?code=${code}`, { headers });

describe('an uploaded file', () => {
  test.skipIf(process.platform === 'win32')('is readable only by its owner', async () => {
    expect(statSync((await post({ name: 'a.jsonl' }, 'one')).text).mode & 0o777).toBe(0o600);
  });

  test('is stored under its name or the next free one, and never overwrites a file', async () => {
    const first = join(exports, '配置 a.jsonl.gz');
    expect(await post({ name: '配置 a.jsonl.gz' }, 'one')).toStrictEqual({ status: 200, text: first });
    expect((await post({ name: '配置 a.jsonl.gz' }, 'two')).text).toBe(join(exports, '配置 a-upload-2.jsonl.gz'));
    expect(readFileSync(first, 'utf8')).toBe('one');
    expect(readdirSync(exports).sort()).toStrictEqual(['配置 a-upload-2.jsonl.gz', '配置 a.jsonl.gz']);
  });

  test('stays inside the folder, whatever its name', async () => {
    for (const [name, storedName] of [
      ['../../up.jsonl', 'up.jsonl'],
      ['C:\\Users\\a\\b.txt', 'b.txt'],
      ['..', 'export'],
      ['a\u0000b', 'a-b'],
      ['', 'export-upload-2'],
    ] as const) {
      expect(await post({ name }, 'x')).toStrictEqual({ status: 200, text: join(exports, storedName) });
    }
  });

  test("is rejected without the page's key, or if the folder cannot be created", async () => {
    expect((await post({ name: 'a' }, 'x', '')).status).toBe(401);
    writeFileSync(exports, 'a file in its place');
    expect(await post({ name: 'a.jsonl' }, 'x')).toMatchObject({
      status: 409,
      text: expect.stringContaining('a.jsonl: '),
    });
  });

  test('is deleted if the upload is incomplete', async () => {
    const head = [
      'POST /files?name=half.jsonl HTTP/1.1',
      `host: 127.0.0.1:${host.port}`,
      `cookie: ${cookie}`,
      `authorization: ${formatBearerHeader(key)}`,
      'content-length: 100',
      '',
      'half',
    ];
    const socket = connect(host.port, '127.0.0.1', () => socket.write(head.join('\r\n')));
    await vi.waitFor(() => expect(readdirSync(exports)).toHaveLength(1));
    socket.destroy();
    await vi.waitFor(() => expect(readdirSync(exports)).toHaveLength(0));
  });
});

describe('a download', () => {
  beforeEach(() => {
    mkdirSync(exports);
    writeFileSync(join(exports, "it's 节点.jsonl"), 'whole');
    writeFileSync(join(folder, 'secret'), 'outside');
  });

  test("works once per code, as an attachment with the file's name", async () => {
    const { text: code } = await post({ take: join(exports, "it's 节点.jsonl") });
    expect((await download(code, {})).status).toBe(401);
    const response = await download(code);
    expect(await response.text()).toBe('whole');
    expect(response.headers.get('content-disposition')).toBe(
      'attachment; filename="export"; filename*=UTF-8\'\'it%27s%20%E8%8A%82%E7%82%B9.jsonl',
    );
    expect((await download(code)).status).toBe(404);
  });

  test('is refused for anything but a file inside the folder', async () => {
    for (const file of [join(folder, 'secret'), join(exports, '..', 'secret'), exports, join(exports, 'none')]) {
      expect(await post({ take: file })).toMatchObject({ status: 409 });
    }
    expect((await post({ take: join(exports, "it's 节点.jsonl") }, null, '')).status).toBe(401);
  });

  test('is refused for a symbolic link that leaves the folder', async () => {
    skipWithoutSymlinks();
    symlinkSync(join(folder, 'secret'), join(exports, 'link.jsonl'));
    expect(await post({ take: join(exports, 'link.jsonl') })).toMatchObject({ status: 409 });
  });
});
