/** Tests `zooscope sessions --follow`, `--expire` and `--disconnect` on real local ensembles, with kazoo and Curator. */

import { readdirSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { PROFILE_DEFAULTS } from '#app/connections/contract/connections.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { CLI_LAUNCHER_PATH, spawnCli, type CliProcess } from '../../e2e/cli-process.ts';
import { startJavaProgram } from '../../support/java-program.ts';
import { startKazoo, type KazooClient } from '../../support/kazoo.ts';
import { createTemporaryDirectory } from '../../support/process-guard.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { pollUntil } from '../server-ensemble/support.ts';
import {
  launchEnsemble,
  runLauncherUntilExit,
  type EnsembleLauncherProcess,
  type EnsembleReadyJsonOutput,
} from './launcher-support.ts';

type PrintedEvent = Record<string, unknown> & { readonly kind: string };

const home = createTemporaryDirectory();
let launcher: EnsembleLauncherProcess;
let ensemble: EnsembleReadyJsonOutput;

beforeAll(async () => {
  launcher = launchEnsemble(['--client-port', '0', '--json'], { env: { ZOOSCOPE_HOME: home } });
  ensemble = await launcher.ready();
});
afterAll(() => launcher.stop());

async function runSessions(args: readonly string[], dataFolder = home) {
  const cli = spawnCli(dataFolder, ['sessions', ensemble.connect, ...args]);
  return { code: await cli.ended, out: cli.out(), err: cli.err() };
}

function follow(...args: string[]): CliProcess {
  const cli = spawnCli(home, ['sessions', ensemble.connect, '--follow', '--json', ...args]);
  onTestFinished(() => void cli.child.kill('SIGKILL'));
  return cli;
}

const parseEvents = (text: string): PrintedEvent[] =>
  text
    .split('\n')
    .slice(0, -1)
    .map((line) => JSON.parse(line) as PrintedEvent);

/** Leaves out the fields that the client does not know. */
const toClientView = ({
  atMs: _atMs,
  server: _server,
  session: _session,
  zxid: _zxid,
  durationMs: _durationMs,
  address: _address,
  ...rest
}: PrintedEvent): object => rest;

const request = (op: string, fields: object = {}): object => ({ kind: 'request', op, ...fields });

const KAZOO_WORK = `
import threading
from kazoo.exceptions import NoNodeError
states = []
zk.add_listener(states.append)
fired = threading.Event()
zk.add_auth('digest', 'bob:bobsecret')
zk.create('/app', b'private-value')
try: zk.set('/state', b'private-value')
except NoNodeError: pass
zk.exists('/app/ready', watch=lambda event: fired.set())
zk.create('/app/ready')
fired.wait(10)
t = zk.transaction()
t.create('/app/a', b'private-value')
t.check('/app', 5)
t.delete('/app/ready')
t.commit()
result = zk.create('/app/worker-', ephemeral=True, sequence=True)`;

async function waitForKazooStates(kazoo: KazooClient, expected: readonly string[]): Promise<void> {
  await expect.poll(() => kazoo.run('result = list(states)'), { timeout: 20_000 }).toEqual(expected);
}

describeWithPrerequisites(['kazoo'], 'with kazoo', () => {
  test('the timeline equals what it did, and it keeps its session after --disconnect and loses it after --expire', async () => {
    await using kazoo = await startKazoo(ensemble.connect);
    const session = formatHexId(kazoo.sessionId);
    const worker = (await kazoo.run(KAZOO_WORK)) as string;

    expect(await runSessions(['--disconnect', session])).toMatchObject({ code: 0, err: '' });
    await waitForKazooStates(kazoo, ['SUSPENDED', 'CONNECTED']);
    expect((await kazoo.exists(worker))?.ephemeralOwner).toBe(String(kazoo.sessionId));

    const expired = await runSessions(['--expire', worker]);
    expect(expired).toEqual({
      code: 0,
      out: `expired session ${session}, and deleted 1 ephemeral znode\n  ${worker}\n`,
      err: '',
    });
    await waitForKazooStates(kazoo, ['SUSPENDED', 'CONNECTED', 'SUSPENDED', 'LOST', 'CONNECTED']);
    expect(await kazoo.exists(worker)).toBeNull();

    const printed = await runSessions(['--follow', '--json', '--session', session]);
    expect(printed.code).toBe(0);
    expect(printed.out).not.toMatch(/private-value|bob/);
    expect(parseEvents(printed.out).map(toClientView)).toEqual([
      { kind: 'connected', timeoutMs: 10_000, isReconnect: false },
      request('auth'),
      request('create', { path: '/app', mode: 'PERSISTENT' }),
      request('setData', { path: '/state', error: 'NoNode' }),
      request('exists', { path: '/app/ready', error: 'NoNode', watch: 'exists' }),
      { kind: 'watchFired', type: 'NodeCreated', path: '/app/ready' },
      request('create', { path: '/app/ready', mode: 'PERSISTENT' }),
      request('multi', {
        error: 'BadVersion',
        operations: [
          { op: 'create', path: '/app/a', mode: 'PERSISTENT' },
          { op: 'check', path: '/app', version: 5, error: 'BadVersion' },
          { op: 'delete', path: '/app/ready' },
        ],
      }),
      request('create', { path: worker, mode: 'EPHEMERAL_SEQUENTIAL' }),
      { kind: 'disconnected', reason: 'forced' },
      { kind: 'connected', timeoutMs: 10_000, isReconnect: true },
      request('auth'),
      request('exists', { path: worker }),
      { kind: 'ended', reason: 'forced', ephemerals: [worker], omitted: 0 },
      { kind: 'rejected' },
    ]);
  });
});

describeWithPrerequisites(['java', 'zookeeper', 'curator'], 'with Curator', () => {
  test('the timeline equals what it did, and it keeps its session after --disconnect and loses it after --expire', async () => {
    const curator = startJavaProgram('CuratorSession.java', ensemble.connect);
    onTestFinished(() => curator.kill());
    const waitForStates = (expected: string) =>
      expect.poll(async () => (await curator.send('states')).join(' '), { timeout: 30_000 }).toBe(expected);
    const session = formatHexId(BigInt((await curator.send('work'))[0] as string));
    const following = follow('--session', session);

    expect((await runSessions(['--disconnect', '/curator/member'])).code).toBe(0);
    await waitForStates('CONNECTED SUSPENDED RECONNECTED');
    expect((await runSessions(['--expire', session])).code).toBe(0);
    await waitForStates('CONNECTED SUSPENDED RECONNECTED SUSPENDED LOST RECONNECTED');

    expect(await following.ended).toBe(0);
    // Whether the client came back before the command exited depends on its random delay.
    const events = parseEvents(following.out()).filter(({ kind }) => kind !== 'rejected');
    const ended = events.filter(({ kind }) => kind === 'ended').map(toClientView);
    expect(ended).toEqual([{ kind: 'ended', reason: 'forced', ephemerals: ['/curator/member'], omitted: 0 }]);
    // The servers apply the end concurrently, so the client's last watch event can be on either side of it.
    expect(events.filter(({ kind }) => kind !== 'ended').map(toClientView)).toEqual([
      { kind: 'connected', timeoutMs: 40_000, isReconnect: false },
      request('createContainer', { path: '/curator', mode: 'CONTAINER' }),
      request('addWatch', { path: '/curator', watch: 'persistentRecursive' }),
      { kind: 'watchFired', type: 'NodeCreated', path: '/curator/member' },
      request('create2', { path: '/curator/member', mode: 'EPHEMERAL' }),
      request('multi', {
        error: 'BadVersion',
        operations: [
          { op: 'setData', path: '/curator' },
          { op: 'delete', path: '/curator/member', version: 7, error: 'BadVersion' },
        ],
      }),
      { kind: 'disconnected', reason: 'forced' },
      { kind: 'connected', timeoutMs: 40_000, isReconnect: true },
      request('setWatches2', { watches: [{ kind: 'persistentRecursive', path: '/curator' }] }),
      { kind: 'watchFired', type: 'NodeDeleted', path: '/curator/member' },
    ]);
  });
});

describe('the commands', () => {
  test('fail with the reason for an ensemble of another data folder, and for a target that has no session', async () => {
    const [foreign, persistent, unknown] = await Promise.all([
      runSessions(['--expire', '0x1', '--json'], createTemporaryDirectory()),
      runSessions(['--expire', '/zookeeper']),
      runSessions(['--follow', '--session', '0x1']),
    ]);
    expect(foreign).toMatchObject({ code: 1, out: expect.stringContaining('"code":"NotLocal"') as string });
    expect(foreign.err).toContain('runs Apache ZooKeeper, or is not an ensemble that you started');
    expect(persistent).toMatchObject({
      code: 1,
      err: expect.stringContaining('/zookeeper is not ephemeral') as string,
    });
    expect(unknown).toMatchObject({ code: 1, err: expect.stringContaining('session 0x1 does not exist') as string });
  });

  test('refuse to disturb a session through a read-only connection', async () => {
    const profile = { ...PROFILE_DEFAULTS, id: 'a', name: 'locked', labId: null, lastOpenedMs: null };
    const profiles = [{ ...profile, connectString: ensemble.connect, readOnly: true }];
    writeFileSync(join(home, 'profiles.json'), JSON.stringify({ schema: 3, profiles }));
    const cli = spawnCli(home, ['sessions', '--connection', 'locked', '--disconnect', '0x1']);
    expect(await cli.ended).toBe(2);
    expect(cli.err()).toContain("the connection 'locked' is read-only");
  });

  test('use sockets that only the owner can open', () => {
    for (const { config } of ensemble.servers)
      expect(statSync(join(dirname(config), 'data', 'instance.sock')).mode & 0o777).toBe(0o600);
  });

  test('work inside --exec, whose record is removed afterwards', async () => {
    const ownHome = createTemporaryDirectory();
    const line = `"${process.execPath}" "${CLI_LAUNCHER_PATH}" sessions $ZOOKEEPER_CONNECT --disconnect 0x1`;
    const { err } = await runLauncherUntilExit(['--servers', '1', '--exec', line], { env: { ZOOSCOPE_HOME: ownHome } });
    expect(err).toContain('session 0x1 does not exist in this ensemble');
    expect(readdirSync(join(ownHome, 'running-ensembles'))).toEqual([]);
  });
});

// This comes last, because it ends the ensemble.
describeWithPrerequisites(['kazoo'], 'a killed server', () => {
  test('leaves a marked gap, after which --follow continues on the next server until the ensemble stops', async () => {
    await using kazoo = await startKazoo(ensemble.connect, { timeoutSeconds: 30 });
    const following = follow();
    const readEvents = () =>
      parseEvents(following.out()).filter(
        ({ session }) => session === null || session === formatHexId(kazoo.sessionId),
      );
    const waitForPath = (path: string) => pollUntil(path, () => readEvents().some((event) => event['path'] === path));
    await kazoo.exists('/before');
    await waitForPath('/before');

    const killed = ensemble.servers.find(({ id }) => id === readEvents()[0]?.['server']);
    if (killed === undefined) throw new Error('the timeline names no server of this ensemble');
    await kazoo.run('states = []\nzk.add_listener(states.append)');
    process.kill(killed.pid, 'SIGKILL');
    await waitForKazooStates(kazoo, ['SUSPENDED', 'CONNECTED']);
    await kazoo.exists('/after');
    await waitForPath('/after');

    const events = readEvents();
    expect(events).toMatchObject([
      { kind: 'connected', server: killed.id },
      { op: 'exists', path: '/before', server: killed.id },
      { kind: 'gap', reason: 'serverDown', server: killed.id },
      { kind: 'connected', isReconnect: true },
      { op: 'exists', path: '/after' },
    ]);
    expect(events.at(-1)?.['server']).not.toBe(killed.id);

    await kazoo.close();
    await launcher.stop();
    expect(await following.ended).toBe(0);
    expect(following.err()).toBe('zooscope: the ensemble has stopped\n');
  });
});
