/**
 * Tests what happens to local ensembles when the app exits or is killed. An ensemble that is set to keep running
 * survives, and the next app start finds it. Other ensembles stop. An unrelated process that reuses a server's pid is
 * left alone. These tests use real processes and need a build.
 */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest';
import type { LocalEnsembleStatus, LocalEnsembleOptions } from '#features/local-ensemble/contract.ts';
import { queryProcessInfo } from '#platform/processes/process-info.ts';
import type { BackendApiClient } from '#app/shared/view/api/api-client.ts';
import { startWebApp, type WebAppProcess } from '../../e2e/support/app.ts';
import { spawnCli } from '../../e2e/cli-process.ts';
import { getFastStartJvmOptions } from '../../support/apache.ts';
import { createLocalEnsembleOptions } from '../../support/local-ensemble-options.ts';
import {
  killPidOnExit,
  killChildOnExit,
  removeTemporaryDirectory,
  createTemporaryDirectory,
} from '../../support/process-guard.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { launchEnsemble } from './launcher-support.ts';
import { pollUntilValueAvailable } from '../services/app.ts';

let home: string;
let app: WebAppProcess | null = null;
const guardReleases: (() => void)[] = [];

beforeAll(() => {
  home = createTemporaryDirectory();
  vi.stubEnv('JVMFLAGS', getFastStartJvmOptions().join(' '));
});
afterEach(async () => {
  // Remove all ensembles, so that the next test starts clean.
  if (app === null) await launchApp();
  const api = await app!.api();
  for (const { ensembleId, name } of await api.call('localEnsemble.list', {}))
    await api.call('localEnsemble.remove', { ensembleId, typedName: name });
  await app!.end();
  app = null;
  for (const each of guardReleases.splice(0)) each();
}, 60_000);
afterAll(() => {
  vi.unstubAllEnvs();
  removeTemporaryDirectory(home);
});

/** Starts the app on the shared home directory. Its saved connection points to a closed port. */
async function launchApp(): Promise<BackendApiClient> {
  app = await startWebApp('127.0.0.1:1', {}, home);
  return app.api();
}

async function killApp(): Promise<void> {
  await app!.kill();
  app = null;
}

async function endApp(): Promise<void> {
  expect(await app!.end()).toBe(0);
  app = null;
}

async function createEnsemble(
  api: BackendApiClient,
  options: Partial<LocalEnsembleOptions>,
): Promise<LocalEnsembleStatus> {
  const ensemble = await api.call('localEnsemble.create', createLocalEnsembleOptions(options));
  for (const pid of listPids(ensemble)) guardReleases.push(killPidOnExit(pid));
  return ensemble;
}

const listPids = ({ servers }: LocalEnsembleStatus): number[] => servers.flatMap(({ pid }) => pid ?? []);
const isAlive = async (pid: number): Promise<boolean> => (await queryProcessInfo(pid)) !== null;
const countAlive = async (pids: readonly number[]): Promise<number> =>
  (await Promise.all(pids.map(isAlive))).filter(Boolean).length;
const findEnsemble = async (api: BackendApiClient, ensembleId: string): Promise<LocalEnsembleStatus> =>
  (await api.call('localEnsemble.list', {})).find((ensemble) => ensemble.ensembleId === ensembleId)!;
const formatRoles = (ensemble: LocalEnsembleStatus): string =>
  ensemble.servers
    .map(({ role }) => role)
    .toSorted()
    .join();

test.each([
  ['ends', endApp],
  ['is killed', killApp],
])(
  'when the app %s, an ensemble set to keep running survives and is found again, and the other one stops',
  async (_how, finish) => {
    const before = await launchApp();
    const stays = await createEnsemble(before, { name: 'stays', servers: 3, stays: true });
    const temporary = await createEnsemble(before, { name: 'ends' });
    await finish();
    await pollUntilValueAvailable('the other has ended', async () => (await countAlive(listPids(temporary))) === 0);
    expect(await countAlive(listPids(stays))).toBe(3);

    const after = await launchApp();
    const found = await findEnsemble(after, stays.ensembleId);
    expect(found).toMatchObject({ state: 'running', stays: true, connectString: stays.connectString });
    expect(listPids(found)).toEqual(listPids(stays));
    expect(await findEnsemble(after, temporary.ensembleId)).toMatchObject({ state: 'stopped', stays: false });
    await pollUntilValueAvailable(
      'their roles',
      async () => formatRoles(await findEnsemble(after, stays.ensembleId)) === 'follower,follower,leader',
    );

    // The restarted app must be able to control the ensemble as if it had started the ensemble itself.
    const { connectionId } = await after.call('connections.open', { profileId: stays.profileId });
    await pollUntilValueAvailable('connected', async () =>
      (await after.call('connections.list', {})).some(
        (each) => each.connectionId === connectionId && each.state === 'connected',
      ),
    );
    expect(listPids(await findEnsemble(after, stays.ensembleId))).toEqual(listPids(stays));
    const [first, second] = listPids(stays);
    await after.call('localEnsemble.pauseServer', { ensembleId: stays.ensembleId, serverId: 1 });
    await pollUntilValueAvailable('it is paused', async () => (await queryProcessInfo(first!))?.paused === true);
    await after.call('localEnsemble.resumeServer', { ensembleId: stays.ensembleId, serverId: 1 });
    const killed = await after.call('localEnsemble.killServer', { ensembleId: stays.ensembleId, serverId: 1 });
    expect(killed.servers[0]).toMatchObject({ state: 'killed', pid: null });
    expect(await isAlive(first!)).toBe(false);
    const restarted = await after.call('localEnsemble.restartServer', { ensembleId: stays.ensembleId, serverId: 2 });
    for (const pid of listPids(restarted)) guardReleases.push(killPidOnExit(pid));
    expect(restarted.servers[1]!.pid).not.toBe(second);
    const stopped = await after.call('localEnsemble.stop', { ensembleId: stays.ensembleId });
    expect(stopped).toMatchObject({ state: 'stopped', failure: null });
    expect(await countAlive([...listPids(stays), ...listPids(restarted)])).toBe(0);
  },
  120_000,
);

test('changing the keep-running setting takes effect immediately, also for a rediscovered ensemble', async () => {
  const api = await launchApp();
  const ensemble = await createEnsemble(api, { name: 'later' });
  expect(
    await api.call('localEnsemble.setKeepRunning', { ensembleId: ensemble.ensembleId, stays: true }),
  ).toMatchObject({
    stays: true,
  });
  await killApp();
  const again = await launchApp();
  expect(listPids(await findEnsemble(again, ensemble.ensembleId))).toEqual(listPids(ensemble));
  await again.call('localEnsemble.setKeepRunning', { ensembleId: ensemble.ensembleId, stays: false });
  await killApp();
  await pollUntilValueAvailable('it has ended', async () => (await countAlive(listPids(ensemble))) === 0);
  expect(await findEnsemble(await launchApp(), ensemble.ensembleId)).toMatchObject({ state: 'stopped', stays: false });
}, 60_000);

test('a server that is paused when the app exits is found paused and can be resumed', async () => {
  const api = await launchApp();
  const ensemble = await createEnsemble(api, { stays: true });
  await api.call('localEnsemble.pauseServer', { ensembleId: ensemble.ensembleId, serverId: 1 });
  await endApp();
  const again = await launchApp();
  expect((await findEnsemble(again, ensemble.ensembleId)).servers).toMatchObject([
    { state: 'paused', pid: listPids(ensemble)[0] },
  ]);
  await again.call('localEnsemble.resumeServer', { ensembleId: ensemble.ensembleId, serverId: 1 });
  await pollUntilValueAvailable(
    'it serves',
    async () => formatRoles(await findEnsemble(again, ensemble.ensembleId)) === 'standalone',
  );
}, 60_000);

test('a server that died while the app was closed shows as stopped, and a process that reuses its pid is not touched', async () => {
  const api = await launchApp();
  const ensemble = await createEnsemble(api, { stays: true });
  const file = join(ensemble.dataDir, 'server-1', 'running.json');
  const record = JSON.parse(readFileSync(file, 'utf8')) as object;
  await endApp();
  process.kill(listPids(ensemble)[0]!, 'SIGKILL');
  await pollUntilValueAvailable('it has ended', async () => !(await isAlive(listPids(ensemble)[0]!)));
  const other = spawn(
    process.execPath,
    ['-e', 'console.log("up"); setInterval(() => {}, 1e6)', '--', join(ensemble.dataDir, 'server-1', 'zoo.cfg')],
    { stdio: ['ignore', 'pipe', 'ignore'] },
  );
  killChildOnExit(other);
  await once(other.stdout, 'data');
  writeFileSync(file, JSON.stringify({ ...record, pid: other.pid }));
  const again = await launchApp();
  expect(await findEnsemble(again, ensemble.ensembleId)).toMatchObject({
    state: 'stopped',
    servers: [{ state: 'stopped', pid: null }],
  });
  const started = await again.call('localEnsemble.start', { ensembleId: ensemble.ensembleId });
  for (const pid of listPids(started)) guardReleases.push(killPidOnExit(pid));
  await again.call('localEnsemble.stop', { ensembleId: ensemble.ensembleId });
  expect(await isAlive(other.pid ?? 0)).toBe(true);
  other.kill('SIGKILL');
}, 60_000);

test('a second app on the same home and a launcher on the same directory are refused and change nothing', async () => {
  const api = await launchApp();
  const ensemble = await createEnsemble(api, { name: 'mine', servers: 3, stays: true });
  const second = spawnCli(home, ['serve', '--port', '0']);
  expect(await second.ended).not.toBe(0);
  expect(second.err()).toContain('already running');
  expect(await countAlive(listPids(ensemble))).toBe(3);
  expect(await findEnsemble(api, ensemble.ensembleId)).toMatchObject({ state: 'running' });
  await endApp();
  const launcher = await launchEnsemble(['--dir', ensemble.dataDir, '--client-port', '0', '--json']).ended;
  expect([launcher.code, JSON.parse(launcher.out)]).toMatchObject([2, { error: { code: 'AlreadyRunning' } }]);
  expect(launcher.err).toContain(`server 1 is already running (pid ${listPids(ensemble)[0]})`);
  expect(await countAlive(listPids(ensemble))).toBe(3);
}, 60_000);

describeWithPrerequisites(['java', 'zookeeper'], 'Apache ZooKeeper', () => {
  test('runs an existing ensemble with its data, follows the keep-running setting, and can be switched back', async () => {
    const api = await launchApp();
    const ensemble = await createEnsemble(api, { name: 'moved', servers: 3, sampleTree: true });
    const { ensembleId, profileId } = ensemble;
    expect((await api.call('localEnsemble.findApache', { zookeeper: null })).zookeeper).toMatchObject({
      version: expect.stringMatching(/^3\./),
    });
    await expect(
      api.call('localEnsemble.setEngine', { ensembleId, engine: 'apache', zookeeper: null }),
    ).rejects.toMatchObject({
      failure: { code: 'EnsembleRunning' },
    });
    await api.call('localEnsemble.stop', { ensembleId });
    await expect(
      api.call('localEnsemble.setEngine', { ensembleId, engine: 'apache', zookeeper: home }),
    ).rejects.toMatchObject({
      failure: { message: expect.stringContaining('contain no ZooKeeper JAR file') },
    });
    expect(await api.call('localEnsemble.setEngine', { ensembleId, engine: 'apache', zookeeper: null })).toMatchObject({
      engine: 'apache',
      state: 'stopped',
    });
    const java = await api.call('localEnsemble.start', { ensembleId });
    for (const pid of listPids(java)) guardReleases.push(killPidOnExit(pid));
    expect(
      (await Promise.all(listPids(java).map((pid) => queryProcessInfo(pid)))).every((info) =>
        info?.command.includes('QuorumPeerMain'),
      ),
    ).toBe(true);
    const { connectionId } = await api.call('connections.open', { profileId });
    await pollUntilValueAvailable('connected', async () =>
      (await api.call('connections.list', {})).some(
        (each) => each.connectionId === connectionId && each.state === 'connected',
      ),
    );
    expect(await api.call('tree.children', { connectionId, path: '/samples/wide', wideAbove: 20_000 })).toMatchObject({
      count: 200,
    });
    expect((await api.call('localEnsemble.files', { ensembleId, serverId: 1 })).log).toContain('QuorumPeer');
    // History finds the servers' own logs, although Apache's servers record no sessions.
    const logs = await api.call('history.readZnodeRecords', { connectionId, path: '/samples/wide', source: 'logs' });
    expect(logs.records).toContainEqual(expect.objectContaining({ kind: 'txn', change: 'create' }));
    expect(await api.call('sessions.recording', { connectionId })).toBeNull();
    await api.call('localEnsemble.setKeepRunning', { ensembleId, stays: true });
    await killApp();
    expect(await countAlive(listPids(java))).toBe(3);

    const again = await launchApp();
    expect(listPids(await findEnsemble(again, ensembleId))).toEqual(listPids(java));
    await again.call('localEnsemble.setKeepRunning', { ensembleId, stays: false });
    await killApp();
    await pollUntilValueAvailable('they have ended', async () => (await countAlive(listPids(java))) === 0);

    const last = await launchApp();
    expect(
      await last.call('localEnsemble.setEngine', { ensembleId, engine: 'embedded', zookeeper: null }),
    ).toMatchObject({
      engine: 'embedded',
    });
    const embedded = await last.call('localEnsemble.start', { ensembleId });
    for (const pid of listPids(embedded)) guardReleases.push(killPidOnExit(pid));
    const opened = await last.call('connections.open', { profileId });
    await pollUntilValueAvailable('connected', async () =>
      (await last.call('connections.list', {})).some((each) => each.state === 'connected'),
    );
    expect(
      await last.call('tree.children', {
        connectionId: opened.connectionId,
        path: '/samples/wide',
        wideAbove: 20_000,
      }),
    ).toMatchObject({ count: 200 });
  }, 180_000);
});
