/** Compares the report of `zooscope sessions --failover` with what kazoo and Curator have logged. */

import { spawn } from 'node:child_process';
import { statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { formatHexId } from '#core/model/zxid.ts';
import { CLI_LAUNCHER_PATH, spawnCli } from '../../e2e/cli-process.ts';
import { startJavaProgram, type JavaProgram } from '../../support/java-program.ts';
import { runKazooScript, startKazoo, type KazooClient } from '../../support/kazoo.ts';
import { createTemporaryDirectory, killChildOnExit } from '../../support/process-guard.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { launchEnsemble, type EnsembleLauncherProcess } from './launcher-support.ts';

/** A client logs a change of its state a little after the server has recorded it. */
const LOG_TOLERANCE_MS = 500;
/** A server has saved its events this long after the last of them. */
const SAVED_AFTER_MS = 1_000;
const KAZOO_WATCHES = [
  { kind: 'data', path: '/config' },
  { kind: 'exists', path: '/missing' },
];
const KAZOO_WORK = `
import time
log = []
zk.add_listener(lambda state: log.append('%s@%d' % (str(state).split('.')[-1], time.time() * 1000)))
zk.set_hosts(args['hosts'])
zk.create('/' + args['name'], ephemeral=True)
zk.get('/config', watch=lambda event: None)
zk.exists('/missing', watch=lambda event: None)
# The recipe sets its watch again.
zk.ChildrenWatch('/config', lambda children: True)`;
const KAZOO_INTERRUPTED_WRITES = `
import os, signal, time
for pid in args['followers']: os.kill(pid, signal.SIGSTOP)
writes = {path: zk.create_async(path) for path in ['/order-1', '/order-2', '/order-3']}
time.sleep(0.5)
os.kill(args['leader'], signal.SIGKILL)
for pid in args['followers']: os.kill(pid, signal.SIGCONT)
for write in writes.values(): write.wait()
result = [path for path, write in writes.items() if not write.successful() and zk.retry(zk.exists, path)]`;

interface Server {
  readonly id: number;
  readonly address: string;
  readonly pid: number;
  readonly config: string;
}

interface Report {
  readonly clients: readonly { readonly session: string; readonly disconnectedMs: number }[];
}

describeWithPrerequisites(['kazoo', 'java', 'zookeeper', 'curator'], 'sessions --failover', () => {
  const home = createTemporaryDirectory();
  let curator: JavaProgram;
  let launcher: EnsembleLauncherProcess;
  let connect: string;
  let leader: Server;
  let followers: [Server, Server];

  beforeAll(() => void (curator = startJavaProgram('CuratorWatcher.java', '')));
  afterAll(() => curator.kill());

  async function startEnsemble(): Promise<void> {
    const args = ['--dir', createTemporaryDirectory(), '--client-port', '0', '--json'];
    launcher = launchEnsemble(args, { env: { ZOOSCOPE_HOME: home } });
    onTestFinished(() => launcher.stop().then(() => undefined));
    const ready = await launcher.ready();
    ({ connect } = ready);
    const addresses = connect.split(',');
    const servers = ready.servers.map(({ id, pid, config }, at) => ({ id, pid, config, address: addresses[at]! }));
    const script = `
from kazoo.client import KazooClient
result = []
for address in args:
    zk = KazooClient(address)
    zk.start()
    zk.ensure_path('/config')
    result.append(zk.command(b'srvr'))
    zk.stop()`;
    const reports = (await runKazooScript(script, addresses)) as string[];
    leader = servers.find((_server, at) => reports[at]!.includes('Mode: leader'))!;
    followers = servers.filter((server) => server !== leader) as [Server, Server];
  }

  const startingWith = ({ address }: Server): string =>
    [address, ...connect.split(',').filter((each) => each !== address)].join();

  async function startKazooOn(
    server: Server,
    name: string,
    timeoutSeconds = 30,
    hosts = connect,
  ): Promise<KazooClient> {
    const kazoo = await startKazoo(server.address, { timeoutSeconds });
    onTestFinished(() => kazoo.kill());
    await kazoo.run(KAZOO_WORK, { name, hosts });
    return kazoo;
  }

  const startCuratorOn = async (server: Server, timeoutMs = 30_000): Promise<string> =>
    formatHexId(BigInt((await curator.send('start', 'curator', startingWith(server), String(timeoutMs)))[0]!));

  async function runSessions(...args: string[]) {
    const cli = spawnCli(home, ['sessions', connect, ...args]);
    return { code: await cli.ended, out: cli.out(), err: cli.err() };
  }

  async function readReport(): Promise<Report> {
    const { code, out, err } = await runSessions('--failover', '--json');
    expect(code, err).toBe(0);
    return JSON.parse(out) as Report;
  }

  const readKazooLog = async (kazoo: KazooClient): Promise<string[]> => (await kazoo.run('result = log')) as string[];
  const listStates = (log: readonly string[]): string[] => log.map((entry) => entry.split('@')[0]!);

  function expectLoggedDowntime({ clients }: Report, session: string, log: readonly string[]): void {
    const findTime = (state: RegExp): number => Number(log.findLast((entry) => state.test(entry))?.split('@')[1]);
    const lostAtMs = Number(log.find((entry) => entry.startsWith('SUSPENDED'))?.split('@')[1]);
    const reported = clients.find((client) => client.session === session)?.disconnectedMs ?? NaN;
    expect(Math.abs(reported - (findTime(/CONNECTED/) - lostAtMs))).toBeLessThan(LOG_TOLERANCE_MS);
  }

  const kept = (session: string, fromServer: Server, droppedWatches: readonly object[]) => ({
    session,
    outcome: 'reconnected',
    fromServer: fromServer.id,
    lostEphemerals: [],
    droppedWatches,
  });

  test('a killed leader disconnects every client, and only kazoo drops watches', async () => {
    await startEnsemble();
    expect(await runSessions('--failover')).toMatchObject({ code: 1, err: expect.stringContaining('no failover') });
    const kazoo = await startKazooOn(leader, 'kazoo');
    const kazooSession = formatHexId(kazoo.sessionId);
    const curatorSession = await startCuratorOn(followers[0]);
    await sleep(SAVED_AFTER_MS);
    process.kill(leader.pid, 'SIGKILL');

    const report = await readReport();
    expect(report).toMatchObject({
      lostServers: [{ server: leader.id, cause: 'killed' }],
      election: { epoch: 2 },
      isEstimate: false,
      isComplete: true,
      clients: [kept(kazooSession, leader, KAZOO_WATCHES), kept(curatorSession, followers[0], [])],
    });
    expectLoggedDowntime(report, kazooSession, await readKazooLog(kazoo));
    expectLoggedDowntime(report, curatorSession, await curator.send('log'));
    expect((await runSessions('--failover')).out).toMatch(
      /was killed or crashed, server \d was elected.*\n2 clients: 2 reconnected within [^]*not set again: data watch on \/config/,
    );

    await kazoo.close();
    const timeline = await runSessions('--follow', '--session', kazooSession);
    expect(timeline.out).toMatch(/getData \/config \(data watch set\)[^]*gap: the server was killed[^]*reconnected/);
    expect(statSync(join(dirname(leader.config), 'data.sessions')).mode & 0o777).toBe(0o600);
  });

  test('a killed follower affects only its own clients, and a lost quorum is reported when it has returned', async () => {
    await startEnsemble();
    const [first, second] = followers;
    const moved = await startKazooOn(first, 'moved');
    const stayed = await startKazooOn(leader, 'stayed');
    const curatorSession = await startCuratorOn(first);
    await sleep(SAVED_AFTER_MS);
    process.kill(first.pid, 'SIGKILL');

    const report = await readReport();
    expect(report).toMatchObject({
      lostServers: [{ server: first.id, cause: 'killed' }],
      election: null,
      clients: [kept(formatHexId(moved.sessionId), first, KAZOO_WATCHES), kept(curatorSession, first, [])],
    });
    expectLoggedDowntime(report, formatHexId(moved.sessionId), await readKazooLog(moved));
    expectLoggedDowntime(report, curatorSession, await curator.send('log'));
    expect(await readKazooLog(stayed)).toEqual([]);

    await moved.close();
    process.kill(second.pid, 'SIGKILL');
    await expect.poll(async () => listStates(await readKazooLog(stayed)), { timeout: 30_000 }).toEqual(['SUSPENDED']);
    // This command can open no session, and reads what the killed server has saved.
    const waiting = spawnCli(home, ['sessions', connect, '--failover', '--json', '--timeout', '1s']);
    await expect.poll(() => waiting.err(), { timeout: 30_000 }).toContain('waiting until each session');

    const restarted = spawn(process.execPath, [CLI_LAUNCHER_PATH, 'server', '--record-sessions', first.config]);
    killChildOnExit(restarted);
    onTestFinished(() => void restarted.kill('SIGKILL'));
    expect(await waiting.ended).toBe(0);
    const returned = JSON.parse(waiting.out()) as Report;
    expect(returned).toMatchObject({ lostServers: [{ server: second.id }], election: { epoch: 2 }, isComplete: true });
    expect(returned.clients).toHaveLength(2);
    expect(returned.clients).toEqual(
      expect.arrayContaining([
        expect.objectContaining(kept(formatHexId(stayed.sessionId), leader, KAZOO_WATCHES)),
        expect.objectContaining({ session: curatorSession, outcome: 'reconnected', droppedWatches: [] }),
      ]),
    );
    expectLoggedDowntime(returned, formatHexId(stayed.sessionId), await readKazooLog(stayed));

    const timeline = await runSessions('--follow', '--session', formatHexId(moved.sessionId));
    expect(timeline.out).toMatch(/create \/moved[^]*gap: the server was killed[^]*reconnected/);
    expect(timeline.out).not.toContain('has restarted');
  });

  test('a killed leader loses the replies to exactly the failed writes that took effect', async () => {
    await startEnsemble();
    const kazoo = await startKazooOn(leader, 'kazoo');
    await sleep(SAVED_AFTER_MS);
    // The leader proposes the writes, but cannot commit them while both followers are paused.
    const pids = { leader: leader.pid, followers: followers.map(({ pid }) => pid) };
    const applied = await kazoo.run(KAZOO_INTERRUPTED_WRITES, pids);

    expect(applied).not.toEqual([]);
    const lostReplies = (applied as string[]).map((path) => ({ path }));
    expect(await readReport()).toMatchObject({ clients: [{ outcome: 'reconnected', lostReplies }] });
  });

  test('a pause expires the session that cannot move, which is linked to its successor', async () => {
    await startEnsemble();
    const [paused] = followers;
    const kazoo = await startKazooOn(paused, 'kazoo', 4, paused.address);
    const curatorSession = await startCuratorOn(paused, 12_000);
    await sleep(SAVED_AFTER_MS);
    process.kill(paused.pid, 'SIGSTOP');
    try {
      await expect
        .poll(async () => listStates(await curator.send('log')), { timeout: 30_000 })
        .toContain('RECONNECTED');
    } finally {
      process.kill(paused.pid, 'SIGCONT');
    }
    await expect
      .poll(async () => listStates(await readKazooLog(kazoo)), { timeout: 30_000 })
      .toEqual(['SUSPENDED', 'LOST', 'CONNECTED']);

    const successor = formatHexId(BigInt((await kazoo.run('result = str(zk.client_id[0])')) as string));
    expect(await readReport()).toMatchObject({
      lostServers: [{ server: paused.id, cause: 'paused' }],
      isEstimate: true,
      clients: [
        {
          session: formatHexId(kazoo.sessionId),
          outcome: 'expired',
          lostEphemerals: ['/kazoo'],
          droppedWatches: KAZOO_WATCHES,
          successor: { session: successor, confidence: 'inferred' },
        },
        kept(curatorSession, paused, []),
      ],
    });
  });
});
