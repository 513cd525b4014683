/** `zooscope sessions` and `who` beside real servers: with Apache's default settings, and with every word allowed. */

import { once } from 'node:events';
import { createServer, type AddressInfo, type Socket } from 'node:net';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { encodeUtf8 } from '../../src/core/base/text.ts';
import { silentLogger } from '../../src/core/base/logger.ts';
import type { ZooKeeper } from '../../src/core/client/api.ts';
import { connectZooKeeper } from '../../src/core/client/connect-zookeeper.ts';
import { CreateMode } from '../../src/core/model/create-mode.ts';
import { formatId } from '../../src/core/model/zxid.ts';
import { readCommandLine } from '../../src/hosts/cli/command-line.ts';
import { runLook } from '../../src/features/sessions/cli/run-look.ts';
import { startApacheStandalone } from '../support/apache.ts';
import { startEmbeddedStandalone } from '../support/embedded.ts';
import { removeTemporaryDirectory, temporaryDirectory } from '../support/process-guard.ts';
import { describeWith } from '../support/requirements.ts';
import type { ServersHandle } from '../support/server-group.ts';
import { nodeClock, nodeRandom, transport } from './client-support.ts';

const terminal = {
  isTty: false,
  ask: () => Promise.resolve(null),
  askHidden: () => Promise.resolve(null),
  say: () => undefined,
};

/** Accepts connections and never replies, like a paused server. Returns its address. */
async function startSilentServer(): Promise<string> {
  const sockets: Socket[] = [];
  const server = createServer((socket) => sockets.push(socket.on('error', () => undefined)));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy();
    server.close();
  });
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

describeWith(['java', 'zookeeper'], 'who is connected', () => {
  const home = temporaryDirectory();
  let group: ServersHandle;
  let open: ServersHandle;
  const clients: ZooKeeper[] = [];
  let shy = 0n;
  let frank = 0n;

  async function look(...argv: string[]): Promise<{ exitCode: number; out: string; err: string }> {
    const command = readCommandLine(argv, '0');
    if (command.kind !== 'look') throw new TypeError(JSON.stringify(command));
    const printed = { out: '', err: '' };
    const exitCode = await runLook({
      command,
      dataDirectory: home,
      env: {},
      terminal,
      logger: silentLogger,
      signal: new AbortController().signal,
      stdout: (text) => void (printed.out += text),
      stderr: (text) => void (printed.err += text),
    });
    return { exitCode, ...printed };
  }

  async function worker(connectString: string): Promise<bigint> {
    const client = connectZooKeeper({
      connectString,
      sessionTimeoutMs: 8_000,
      transport,
      clock: nodeClock,
      random: nodeRandom,
    });
    clients.push(client);
    await client.ready();
    await client.create('/locks', null);
    await client.create('/locks/lock-1', encodeUtf8('worker-3'), { mode: CreateMode.EPHEMERAL });
    return client.sessionId;
  }

  beforeAll(async () => {
    [group, open] = await Promise.all([
      startApacheStandalone({ config: { '4lw.commands.whitelist': 'srvr' } }),
      startEmbeddedStandalone(),
    ]);
    shy = await worker(group.connectString);
    frank = await worker(open.connectString);
  });

  afterAll(async () => {
    await Promise.all(clients.map((client) => client.close()));
    await Promise.all([group.stopAll(), open.stopAll()]);
    removeTemporaryDirectory(home);
  });

  test("by default Apache's server tells little: the owner is known by its node, and the missing line is named", async () => {
    const { exitCode, out, err } = await look('sessions', group.connectString);
    expect(exitCode).toBe(0);
    expect(out).toMatch(new RegExp(`${formatId(shy)}  worker-3  +unknown  +${group.connectString}  +1\\n`));
    expect(err).toContain('4lw.commands.whitelist=srvr,ruok,mntr,cons,dump,wchs');
    expect((await look('who', group.connectString, '/locks/lock-1')).out).toContain(
      `unknown; created on ${group.connectString}`,
    );
  });

  test("where words are allowed it is the client's address, with all that is its own", async () => {
    const lines = (await look('sessions', open.connectString, '--json')).out
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line) as Record<string, unknown>);
    const client = lines.find(({ session }) => session === formatId(frank));
    expect(client).toMatchObject({ who: 'worker-3', server: open.connectString, connected: true, ephemerals: 1 });
    expect(client?.['address']).toMatch(/^127\.0\.0\.1:\d+$/);
    expect((await look('who', open.connectString, '/locks/lock-1', '--watches')).out).toContain(
      String(client?.['address']),
    );
    expect((await look('who', open.connectString, formatId(frank))).out).toContain('owns      /locks/lock-1');
  });

  test('a command reaches the responding server although two others are silent', { timeout: 60_000 }, async () => {
    const connect = [await startSilentServer(), await startSilentServer(), open.connectString].join(',');
    // Clients shuffle their servers, so several run concurrently to make it likely that one starts with a silent server.
    const results = await Promise.all(Array.from({ length: 6 }, () => look('who', connect, '/locks')));
    for (const { exitCode, err } of results) expect(exitCode, err).toBe(0);
  });

  test('a node of nobody, a node that is not there, a session that has ended', async () => {
    expect((await look('who', open.connectString, '/locks')).out).toContain('does not keep who made it');
    expect(await look('who', open.connectString, '/nothing')).toMatchObject({
      exitCode: 1,
      err: 'zooscope: /nothing does not exist\n',
    });
    expect(await look('who', open.connectString, '0x77')).toMatchObject({
      exitCode: 1,
      err: 'zooscope: there is no session 0x77: it has ended\n',
    });
  });
});
