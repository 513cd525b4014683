/** Tests the runs that no user watches: other folders and accounts, missing volumes, and stopped servers. */

import { execFileSync } from 'node:child_process';
import { chmodSync, chownSync, existsSync, mkdirSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { describeShortRetention, parsePeriodArgument } from '#features/backup/cli/duration.ts';
import { resolveSourceFolders } from '#features/backup/core/source-layout.ts';
import { formatCronLine, formatSystemdUnit } from '#features/backup/core/unattended.ts';
import { readRunStatus } from '#features/backup/node/archive-documents.ts';
import { createLocalSource } from '#features/backup/node/local-source.ts';
import { restoreArchive } from '#features/backup/node/restore-archive.ts';
import { adaptToHost } from '#features/backup/node/unattended-host.ts';
import { verifyArchive } from '#features/backup/node/verify-archive.ts';
import { ScriptedSource } from '#test/support/backup/scripted-source.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '#test/support/process-guard.ts';

const { signal } = new AbortController();
let folder: string;
let source: ScriptedSource;

beforeEach(() => {
  folder = createTemporaryDirectory();
  source = new ScriptedSource(folder);
  return () => removeTemporaryDirectory(folder);
});

const formatSrvr = (mode: string, zxid = '0x100000004'): string =>
  `Zookeeper version: 3.9.7-a\nZxid: ${zxid}\nMode: ${mode}\n`;

const backUpWithReply = (reply: string | null, path = source.dataDir) =>
  source.backUp({ source: { ...createLocalSource(path, null), queryServer: async () => reply } });

function writeConfig(settings = ''): string {
  writeFileSync(join(folder, 'zoo.cfg'), `dataDir=state\n${settings}`);
  return join(folder, 'zoo.cfg');
}

test.each([
  [formatSrvr('follower'), 'serving'],
  [formatSrvr('leader', '0x200000000'), 'serving'],
  [formatSrvr('leader', '0x100000005'), 'unknown'],
  ['', 'unknown'],
  [formatSrvr('read-only'), 'down'],
  ['This ZooKeeper instance is not currently serving requests', 'down'],
  [null, 'down'],
])('a source that replies %j is %s', async (reply, sourceState) => {
  await source.backUp();
  const before = await readRunStatus(source.archive);
  await backUpWithReply(reply, writeConfig());
  const after = await readRunStatus(source.archive);
  expect([before?.sourceState, after?.sourceState]).toEqual(['unknown', sourceState]);
  expect(after?.lastSuccessMs === before?.lastSuccessMs).toBe(sourceState === 'down');
  expect(source.events.some(({ event }) => event === 'sourceDown')).toBe(sourceState === 'down');
});

test.each([
  ['clientPort=2181', { host: '127.0.0.1', port: 2181 }],
  ['clientPort=2181\nclientPortAddress=zk2', { host: 'zk2', port: 2181 }],
  ['server.1=a:1:2;2181\nserver.2=b:1:2;0.0.0.0:2182', { host: '127.0.0.1', port: 2182 }],
  ['dynamicConfigFile=/dynamic', { host: 'b', port: 2183 }],
  ['secureClientPort=2281', null],
])('the client address is found in %j', async (settings, address) => {
  const files: Record<string, string> = {
    '/zoo.cfg': `dataDir=/data\n${settings}`,
    '/data/myid': '2\n',
    '/dynamic': 'server.2=b:1:2;b:2183',
  };
  const folders = await resolveSourceFolders(
    { getKind: async (path) => (path in files ? 'file' : 'folder'), readText: async (path) => files[path] ?? '' },
    '/zoo.cfg',
    null,
  );
  expect(await folders.findClientAddress()).toEqual(address);
});

test.each([
  ['/var/lib/zookeeper/version-2', '/etc/zookeeper/conf/zoo.cfg', '/var/lib/zookeeper/', true],
  ['/srv/zk/data', '/srv/zk/conf/zoo.cfg', 'data', true],
  ['/opt/nifi/state/zookeeper', '/opt/nifi/conf/zookeeper.properties', './state/zookeeper', true],
  ['/srv/zk/copy', '/srv/zk/conf/zoo.cfg', '/srv/zk/data', false],
])('the server of %s is asked through %s only if its dataDir %s matches', async (path, file, dataDir, isAsked) => {
  const readText = async (each: string) => (each === file ? `dataDir=${dataDir}\nclientPort=2181` : '');
  const folders = await resolveSourceFolders({ getKind: async () => 'folder', readText }, path, null);
  expect(await folders.findClientAddress()).toEqual(isAsked ? { host: '127.0.0.1', port: 2181 } : null);
});

test('the silent server of a dataDir is down only if it has replied before, and writes no more', async () => {
  const states = [];
  for (const reply of [null, formatSrvr('follower'), null, null])
    states.push((await backUpWithReply(reply)).sourceState);
  source.write();
  states.push((await backUpWithReply(null)).sourceState);
  expect(states).toEqual(['unknown', 'serving', 'down', 'down', 'unknown']);
});

test('the backup of a stopped server may lack data only if the server has peers', async () => {
  expect(await backUpWithReply(null, writeConfig())).toMatchObject({ sourceState: 'down', mayLackData: false });
  writeFileSync(join(source.dataDir, 'version-2/acceptedEpoch'), '1');
  expect(await backUpWithReply(null, writeConfig('server.1=a:1:2'))).toMatchObject({ mayLackData: true });
});

test('a relative dataDir is found from any working directory', async () => {
  const config = join(folder, 'conf/zookeeper.properties');
  mkdirSync(join(folder, 'conf'));
  writeFileSync(config, 'dataDir=./state\ndataLogDir=state\n');
  expect(await source.backUp({ source: createLocalSource(config, null) })).toMatchObject({ newFiles: 4 });
});

test('a generated command does not start a new archive in place of an unmounted one', async () => {
  await expect(source.backUp({ requireArchive: true })).rejects.toThrow('holds no archive');
  await expect(source.backUp({ requireMount: folder })).rejects.toThrow('no volume is mounted');
  expect(existsSync(source.archive)).toBe(false);
  await source.backUp({ requireMount: '/' });
  await source.backUp({ requireArchive: true });
  const getGuard = (archive: string) => adaptToHost({ command: ['--to', archive], user: null }).command.slice(2);
  expect(getGuard(source.archive)).toEqual(['--require-archive']);
  if (process.platform === 'linux') expect(getGuard('/proc/new/archive')).toEqual(['--require-mount', '/proc']);
});

test.skipIf(process.platform === 'win32')(
  'a cron line keeps the directory and the programs of its hook, despite a long PATH',
  () => {
    const tools = Array.from({ length: 40 }, (_, n) => join(folder, `tool-${n}`));
    for (const each of tools) mkdirSync(each);
    writeFileSync(join(folder, 'upload'), '#!/bin/sh\ns3put\n', { mode: 0o700 });
    writeFileSync(join(tools.at(-1)!, 's3put'), '#!/bin/sh\npwd\n', { mode: 0o700 });
    const PATH = ['/uninstalled/bin', ...tools, folder].join(':');
    const backup = adaptToHost({ command: ['upload', '--hook', 'upload ./a'], user: null, env: { PATH } });
    const [note, line = ''] = formatCronLine(backup, '').split('\n');
    expect([note, line.length < 1_000]).toEqual([expect.stringContaining('PATH was shortened'), true]);
    expect(line).not.toContain('/uninstalled');
    expect(execFileSync('sh', ['-c', line.replace('>/dev/null', '')], { cwd: folder, encoding: 'utf8' }).trim()).toBe(
      process.cwd(),
    );
    expect(formatSystemdUnit(backup)).toContain(`WorkingDirectory=-${process.cwd()}/\n`);
  },
);

test.runIf(process.geteuid?.() === 0)(
  "everything that root writes belongs to the archive's owner",
  { tags: 'slow' },
  async () => {
    mkdirSync(source.archive);
    chownSync(source.archive, 1234, 1234);
    const listForeign = (): string[] =>
      readdirSync(source.archive, { recursive: true, encoding: 'utf8' }).filter(
        (name) => statSync(join(source.archive, name)).uid !== 1234,
      );
    await source.backUp();
    await verifyArchive(source.archive, { signal });
    await restoreArchive(source.archive, { signal, to: join(folder, 'restored') });
    expect(listForeign()).toEqual([]);
  },
);

/** Runs `work` with the file permissions of an unprivileged account. */
async function runAsServiceUser<T>(work: () => Promise<T>): Promise<T> {
  process.setegid?.(1234);
  process.seteuid?.(1234);
  try {
    return await work();
  } finally {
    process.seteuid?.(0);
    process.setegid?.(0);
  }
}

test.runIf(process.geteuid?.() === 0).each([
  ['its own folder', 1234],
  ["root's group-writable folder", 0],
])('a service user continues an archive in %s after root has used it', async (_name, uid) => {
  chmodSync(folder, 0o755);
  mkdirSync(source.archive);
  chownSync(source.archive, uid, 1234);
  chmodSync(source.archive, 0o770);
  await runAsServiceUser(() => source.backUp());
  await source.write(true).backUp();
  await verifyArchive(source.archive, { signal });
  source.write();
  await runAsServiceUser(async () => {
    expect(await source.backUp()).toMatchObject({ newFiles: 1, damagedFiles: 0 });
    expect(await verifyArchive(source.archive, { signal })).toMatchObject({ outcome: 'verified', recorded: true });
  });
});

test('a retention in minutes is spelled out in a warning', () => {
  expect(describeShortRetention(parsePeriodArgument('1m'))).toContain('only 1 min,');
  expect(describeShortRetention(parsePeriodArgument('12m'))).toContain('only 12 min,');
  expect(describeShortRetention(parsePeriodArgument('1h'))).toBe('');
});
