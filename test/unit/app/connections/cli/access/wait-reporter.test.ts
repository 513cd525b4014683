/** Tests the read-only CLI commands against servers that misbehave or do not respond. */

import { once } from 'node:events';
import { createServer, type AddressInfo, type Socket } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { Emitter } from '#core/base/emitter.ts';
import { silentLogger } from '#core/base/logger.ts';
import type { ClientState, CompletedRequestRecord } from '#core/client/api.ts';
import { startPrintingWaitStatus } from '#app/connections/cli/access/wait-reporter.ts';
import { parseCliArguments } from '#test/support/command-line.ts';
import { runDemoCommand } from '#features/local-ensemble/cli/demo/run-demo.ts';
import { runSessionsCommand } from '#features/sessions/cli/run-query.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { createTemporaryDirectory } from '#test/support/process-guard.ts';
import { createFakeClock } from '#test/unit/app/shared/service/fake-clock.ts';
import { runLocksCommand } from '#features/coordination/cli/locks.ts';
import type { QueryCommandDeps } from '#app/ensemble/cli/run-query.ts';
import { createErrorReporter } from '#app/shared/cli/report-error.ts';

const CLOSE_SESSION = -11;
const terminal = {
  isTty: false,
  prompt: () => Promise.resolve(null),
  askHidden: () => Promise.resolve(null),
  print: () => undefined,
};

async function listen(serve: (socket: Socket) => void): Promise<string> {
  const server = createServer((socket) => serve(socket.on('error', () => undefined))).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

function encodeIntFrame(...ints: number[]): Buffer {
  const frame = Buffer.alloc(4 + 4 * ints.length);
  [4 * ints.length, ...ints].forEach((value, i) => frame.writeInt32BE(value, 4 * i));
  return frame;
}

/**
 * Starts a fake server that accepts every session.
 *
 * @param code Returns the error code for the next reply, or null to send no reply.
 */
const startReplyingServer = (code: () => number | null): Promise<string> =>
  listen((socket) =>
    socket.once('data', (first: Buffer) => {
      // A non-zero first byte means a four-letter command.
      if (first[0] !== 0) return void socket.end();
      socket.write(encodeIntFrame(0, 30_000, 0, 1, 16, 0, 0, 0, 0));
      socket.on('data', (bytes: Buffer) => {
        for (let at = 0; at < bytes.length; at += 4 + bytes.readInt32BE(at)) {
          if (bytes.readInt32BE(at + 8) === CLOSE_SESSION) return void socket.end();
          const err = code();
          if (err !== null) socket.write(encodeIntFrame(bytes.readInt32BE(at + 4), 0, 1, err));
        }
      });
    }),
  );

async function runQuery(
  argv: readonly string[],
  signal = new AbortController().signal,
): Promise<{ exitCode: number; said: string }> {
  const command = parseCliArguments(argv, '0');
  if (command.kind !== 'look' && command.kind !== 'locks') throw new TypeError(JSON.stringify(command));
  let said = '';
  const print = (text: string): void => void (said += text);
  const deps: QueryCommandDeps = {
    dataDirectory: createTemporaryDirectory(),
    env: {},
    terminal,
    logger: silentLogger,
    signal,
    stdout: print,
    stderr: print,
    reportError: createErrorReporter({ stdout: print, stderr: print }, false),
  };
  const exitCode = await (command.kind === 'look'
    ? runSessionsCommand({ ...deps, command })
    : runLocksCommand({ ...deps, command }));
  return { exitCode, said };
}

test('the wait reporter prints a failure reason once after a second, and reports ten seconds without a reply', async () => {
  const clock = createFakeClock();
  const said = [] as string[];
  const client = {
    state: 'connecting' as ClientState,
    load: { inFlight: 0, queued: 0, watches: 0 },
    requests: new Emitter<CompletedRequestRecord>(),
  };
  const stop = startPrintingWaitStatus(
    client,
    () => 'refused',
    clock,
    (line) => said.push(line),
  );
  await clock.advance(1_000);
  expect(said.splice(0)).toEqual(['waiting: refused']);
  await clock.advance(20_000);
  client.state = 'connected';
  client.load.inFlight = 1;
  await clock.advance(9_000);
  client.requests.emit({} as CompletedRequestRecord);
  await clock.advance(9_000);
  expect(said).toEqual([]);
  await clock.advance(1_000);
  expect(said).toEqual(['waiting: connected, but the server has not responded for 0:10']);
  stop();
  expect(clock.timers).toBe(0);
});

test('the error reports that the port serves HTTP when the server sends an HTTP response', async () => {
  const server = await listen((socket) => socket.once('data', () => socket.end('HTTP/1.1 400 Bad Request\r\n\r\n')));
  expect(await runQuery(['locks', server])).toEqual({
    exitCode: 1,
    said: expect.stringContaining('this port serves HTTP'),
  });
});

test.each([['locks'], ['who', '/a']])('%s reports a chroot that does not exist', async (verb, ...rest) => {
  const server = await startReplyingServer(() => ErrorCode.NoNode);
  expect(await runQuery([verb, `${server}/app`, ...rest])).toEqual({
    exitCode: 1,
    said: expect.stringContaining('zooscope: the chroot /app does not exist (NoNode)\n'),
  });
});

test.each([['locks'], ['sessions'], ['who', '/a']])(
  'one signal stops %s while the server does not reply',
  async (verb, ...rest) => {
    const controller = new AbortController();
    const server = await startReplyingServer(() => {
      controller.abort();
      return null;
    });
    expect(await runQuery([verb, server, ...rest], controller.signal)).toMatchObject({ exitCode: 130 });
  },
);

test('the demo clients start even if the root is not readable', async () => {
  const controller = new AbortController();
  const command = {
    kind: 'demo',
    connect: await startReplyingServer(() => ErrorCode.NoAuth),
    exitWithParent: false,
  } as const;
  const options = { command, dataDirectory: createTemporaryDirectory(), signal: controller.signal };
  expect(await runDemoCommand({ ...options, stderr: () => controller.abort() })).toBe(0);
});

test('the wait reporter prints each connection loss and its outcome', async () => {
  const clock = createFakeClock();
  const said = [] as string[];
  const client = {
    state: 'connected' as ClientState,
    load: { inFlight: 0, queued: 0, watches: 0 },
    requests: new Emitter<CompletedRequestRecord>(),
  };
  onTestFinished(
    startPrintingWaitStatus(
      client,
      () => 'refused',
      clock,
      (line) => said.push(line),
    ),
  );
  for (const state of ['connected', 'connecting', 'connected', 'connecting', 'expired'] as const) {
    client.state = state;
    await clock.advance(3_000);
  }
  expect(said).toEqual([
    'waiting: refused',
    'reconnected with the same session',
    'waiting: refused',
    'the session has expired, so its ephemeral znodes and watches were removed',
  ]);
});

test('the error suggests maxClientCnxns when the server closes the connection immediately', async () => {
  const server = await listen((socket) => socket.destroy());
  expect((await runQuery(['locks', server, '--timeout', '1'])).said).toMatch(/cannot connect to .*maxClientCnxns/);
});
