/** Checks that the documented exit codes, JSON keys and object members of the last release still exist. */

import { execFile } from 'node:child_process';
import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import * as library from '#hosts/library/client.ts';
import { startEmbeddedEnsemble, startEmbeddedStandalone, type ServerGroupHandle } from '../../support/embedded.ts';
import { pickFreePort } from '../../support/ports.ts';
import { removeTemporaryDirectory, createTemporaryDirectory } from '../../support/process-guard.ts';
import {
  findMissingLines,
  listJsonShape,
  readRecording,
  saveCurrentInterface,
} from '../../support/released-interface/recording.ts';

const REPOSITORY = join(import.meta.dirname, '../../..');

interface RecordedCommand {
  readonly command: string;
  /** The indented lines below the command, which are its exit code and its JSON keys. */
  readonly expected: string[];
}

function readRecordedCommands(): RecordedCommand[] {
  const commands: RecordedCommand[] = [];
  for (const line of readRecording('commands')) {
    if (line.startsWith(' ')) commands.at(-1)!.expected.push(line.trim());
    else commands.push({ command: line, expected: [] });
  }
  return commands;
}

let servers: ServerGroupHandle;
let ensemble: ServerGroupHandle;
let directory: string;
let zk: library.ZooKeeper;

beforeAll(async () => {
  const config = { '4lw.commands.whitelist': '*' };
  [servers, ensemble] = await Promise.all([
    startEmbeddedStandalone({ config }),
    startEmbeddedEnsemble({ config, servers: 3 }),
  ]);
  directory = createTemporaryDirectory();
  zk = await library.connect(servers.connectString);
});

afterAll(async () => {
  await zk?.close();
  await Promise.all([servers?.stopAll(), ensemble?.stopAll()]);
  removeTemporaryDirectory(directory);
});

function runCli(args: readonly string[]): Promise<{ exitCode: number | null; stdout: string }> {
  const env = { ...process.env, ZOOSCOPE_HOME: join(directory, 'home') };
  const launcher = join(REPOSITORY, 'out/main/cli.js');
  return new Promise((resolve) => {
    const child = execFile(process.execPath, [launcher, ...args], { cwd: directory, env }, (_error, stdout) => {
      resolve({ exitCode: child.exitCode, stdout });
    });
    child.stdin?.end();
  });
}

/** Parses output that is either one JSON document or one document per line. */
function parseDocuments(stdout: string): unknown[] {
  try {
    return [JSON.parse(stdout)];
  } catch {
    return stdout
      .split('\n')
      .filter(Boolean)
      .map((line): unknown => JSON.parse(line));
  }
}

test('each command keeps its exit code, its JSON keys and their types', async () => {
  await zk.create('/app', null);
  await zk.create('/app/config', Buffer.from('{"host":"db-7"}'));
  await zk.create('/owned', null, { mode: library.CreateMode.EPHEMERAL });
  await zk.getData('/app/config', { watch: () => undefined });
  await library.acquireLock(zk, '/locks/report', { data: Buffer.from('worker-1') });
  await library.joinElection(zk, '/locks/leader');
  await library.joinElection(zk, '/locks/leader');
  cpSync(join(servers.servers[0]!.dataDir, 'version-2'), join(directory, 'data/version-2'), { recursive: true });
  cpSync(join(REPOSITORY, 'test/vectors/stored/e4e35dc/zooscope-connections.json'), join(directory, 'team.json'));
  cpSync(join(REPOSITORY, 'test/vectors/traffic/java-client-3.8.0.pcap'), join(directory, 'client.pcap'));
  cpSync(join(REPOSITORY, 'test/vectors/logs/leader-killed_3.9.7.tar.gz'), join(directory, 'logs.tar.gz'));
  writeFileSync(join(directory, 'wrong.lab'), 'unknown step\n');
  const addresses = new Map([
    ['ZK', servers.connectString],
    ['ENSEMBLE', ensemble.connectString],
    ['MEMBER', `server.4=127.0.0.1:${await pickFreePort()}:${await pickFreePort()};${await pickFreePort()}`],
    ['CLOSED', `127.0.0.1:${await pickFreePort()}`],
  ]);

  const current: string[] = [];
  for (const { command, expected } of readRecordedCommands()) {
    const args = [...command.matchAll(/`([^`]*)`|\S+/g)].map(([arg, quoted]) => quoted ?? arg);
    const { exitCode, stdout } = await runCli(args.map((arg) => addresses.get(arg) ?? arg));
    const keys = args.includes('--json') ? parseDocuments(stdout).flatMap((value) => listJsonShape(value)) : [];
    const actual = [`exits with ${exitCode}`, ...new Set(keys.toSorted())];

    expect
      .soft(
        expected.filter((line) => !actual.includes(line)),
        `missing from "${command}"`,
      )
      .toEqual([]);
    current.push(command, ...actual.map((line) => `  ${line}`));
  }
  saveCurrentInterface('commands', current);
});

function listMembers(name: string, value: object): string[] {
  const members: string[] = [];
  for (let each: object = value; each !== Object.prototype; each = Object.getPrototypeOf(each) as object) {
    members.push(...Object.getOwnPropertyNames(each));
  }
  return members.filter((member) => member !== 'constructor').map((member) => `${name}.${member}`);
}

test('the objects of zooscope/client keep their members', async () => {
  const queue = library.openQueue(zk, '/queue');
  await queue.put(null);
  const objects = {
    client: zk,
    getData: await zk.getData('/'),
    stat: (await zk.getData('/')).stat,
    getChildren: await zk.getChildren('/'),
    create: await zk.create('/created', null),
    candidate: await library.joinElection(zk, '/election'),
    queue,
    entry: await queue.take(),
    registration: await library.registerService(zk, '/services', 'mail', { address: 'host', port: 1 }),
    error: await zk.getData('/missing').catch((error: unknown) => error as object),
  };
  const lock = await library.acquireLock(zk, '/lock');
  const entries = Object.entries(objects).flatMap(([name, value]) => listMembers(name, value));
  expect(findMissingLines('objects', [...entries, ...listMembers('lock', lock)])).toEqual([]);
});
