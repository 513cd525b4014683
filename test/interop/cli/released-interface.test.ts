/**
 * Tests backward compatibility. Scripts and programs written for a release must get the same exit codes, JSON keys and
 * object members.
 */

import { execFile } from 'node:child_process';
import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import * as library from '#hosts/library/client.ts';
import { startEmbeddedEnsemble, startEmbeddedStandalone, type ServerGroupHandle } from '../../support/embedded.ts';
import { pickFreePort } from '../../support/ports.ts';
import { removeTemporaryDirectory, createTemporaryDirectory } from '../../support/process-guard.ts';
import { findReleasedApiEntriesNowMissing, listJsonShapeEntries } from '../../support/released-interface/recording.ts';

const REPOSITORY = join(import.meta.dirname, '../../..');

/**
 * The CLI commands to run, in order. ZK stands for the server's address, ENSEMBLE for those of three servers,
 * MEMBER for a fourth that is not running, and CLOSED for a closed port. Backticks enclose an argument that contains
 * spaces. The recordings refer to positions in this list, so only append to it.
 */
const COMMANDS = [
  'export ZK /app -o app.jsonl --json',
  'export ZK /app -o app.jsonl --json',
  'export ZK /missing -o missing.jsonl --json',
  'import app.jsonl ZK /imported --dry-run --json',
  'import app.jsonl ZK /imported --json',
  'import nothing.jsonl ZK /imported --json',
  'diff app.jsonl ZK /imported --json',
  'copy ZK /app ZK /copied --json',
  'sh ZK --json -c `set /copied/config changed`',
  'diff ZK /app ZK /copied --json',
  'copy ZK /app ZK /copied --policy stop --json',
  'copy ZK /app ZK /copied --policy overwrite --restart --json',
  'move ZK /copied ZK /moved --json',
  'delete ZK /moved --json',
  'delete ZK /moved --recursive --yes --json',
  'find ZK /app --value db-7 --json',
  'find ZK /app --value nowhere --json',
  'du ZK /app --json',
  'locks ZK /locks --json',
  'sessions ZK --watches --json',
  'who ZK /owned --json',
  'who ZK /missing --json',
  'lens ZK --json',
  'check ZK --json',
  'check CLOSED --timeout 1 --json',
  'monitor ZK --count 1 --json',
  'rules',
  'log data --limit 20 --values --json',
  'inspect data --json',
  'connections import team.json',
  'connections list --json',
  'lab check wrong.lab',
  'sh ZK --json -c `ls /app` -c `ls -s /app` -c `get -s /app/config` -c `stat /app` -c `getAcl /app`',
  'sh ZK --json -c `create /new 1` -c `set /new 2` -c `setAcl /new world:anyone:cdra` -c `delete /new`',
  'sh ZK --json -c `json_get /app/config host` -c `json_set /app/config port 1 int` -c `undo --list` -c undo',
  'sh ZK --json --yes -c `cp -r /app /cp` -c `mv /cp /mv` -c `deleteall /mv`',
  'sh ZK --json get /missing',
  'sh ZK --read-only create /refused',
  'sh ZK unknown_command',
  'sh CLOSED --timeout 1 ls /',
  'export --unknown-flag',
  'unknown-command',
  '--version',
  'sh ZK --json -c `create /undone 1` -c undo',
  'sh ZK --json --yes -c `create -p /undone/a/b 1` -c undo',
  'sh ZK --json -c `create -s /undone- 1` -c undo',
  'sh ZK --json -c `create -e /undone 1` -c undo',
  'sh ZK --json --yes -c `set -p /undone/a 1` -c undo',
  'sh ZK --json --yes -c `cp -r /app /undone` -c undo',
  'sh ZK --json --yes -c `txn "create /undone 1" "set /app 2"` -c undo',
  'sh ZK --json --yes -c `mv /app /undone` -c undo',
  'backup run data --to archive --json',
  'backup run ZK --to exports --json',
  'backup list archive --json',
  'backup list missing --json',
  'backup verify archive --json',
  'backup restore archive --to restored --json',
  'backup restore archive --to restored --json',
  'cluster status ENSEMBLE --json',
  'cluster can-stop ENSEMBLE --server 1 --json',
  'cluster restart ENSEMBLE --dry-run --json',
  'cluster add ENSEMBLE --member MEMBER --dry-run --json',
  'cluster remove ENSEMBLE --server 3 --dry-run --json',
  'cluster status CLOSED --timeout 1 --json',
  'top --pcap client.pcap --json',
  'top --data-dir data --json',
  'diagnose logs.tar.gz --json',
  'diagnose wrong.lab --json',
  'create ZK /basic/key 1 -p --json',
  'create ZK /basic/key 1 --json',
  'set ZK /basic/key 2 --json',
  'get ZK /basic/key --json',
  'get ZK /missing --json',
  'stat ZK /basic/key --json',
  'ls ZK /basic -l --json',
  'tree ZK /basic --json',
  'export ZK /basic --format dir -o basic --json',
  'export ZK /basic --format yaml -o basic.yml --json',
  'export ZK /basic --consistent -o basic.jsonl --json',
  'import basic.yml ZK /config/basic --format yaml -p --json',
  'create ZK /imported/key 1',
  'import basic ZK /imported --policy overwrite --remove-extra --exclude *.tmp --yes --archive undo.jsonl --json',
  'import undo.jsonl ZK /imported --policy unchanged --remove-extra --yes --json',
  'du ZK / --sample --json',
  'formats add plain --decoder cat --encoder cat',
  'formats list --json',
  'get ZK /basic/key --format plain --json',
  'formats remove plain',
];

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

  const entries: string[] = [];
  for (const [index, command] of COMMANDS.entries()) {
    const args = [...command.matchAll(/`([^`]*)`|\S+/g)].map(([arg, quoted]) => quoted ?? arg);
    const { exitCode, stdout } = await runCli(args.map((arg) => addresses.get(arg) ?? arg));
    const keys = args.includes('--json') ? parseDocuments(stdout).flatMap((value) => listJsonShapeEntries(value)) : [];
    entries.push(`#${index} ${command} exits with ${exitCode}`, ...keys.map((key) => `#${index} ${args[0]} ${key}`));
  }
  expect(findReleasedApiEntriesNowMissing('commands', entries)).toEqual([]);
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
  expect(findReleasedApiEntriesNowMissing('objects', [...entries, ...listMembers('lock', lock)])).toEqual([]);
});
