/** Tests what `zooscope ensemble` offers to a test suite: `--seed`, `-D`, and the logins of `--exec`. */

import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createTemporaryDirectory } from '../../support/process-guard.ts';
import { CLI_PATH, runLauncherUntilExit } from './launcher-support.ts';

const ZOOSCOPE = `"${process.execPath}" "${CLI_PATH}"`;
const formatCommand = (verb: string, rest: string): string => `${ZOOSCOPE} ${verb} "$ZOOKEEPER_CONNECT" ${rest}`;

const JAAS_FILE = 'Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_ann="sasl-secret"; };\n';
const SASL_PROPERTIES = [
  '-Djava.security.auth.login.config=jaas.conf',
  '-Dzookeeper.authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider',
  '-Dzookeeper.sessionRequireClientSASLAuth=true',
];

const LARGE_VALUE = 'x'.repeat(2_000_000);

function createProject(files: Readonly<Record<string, string>> = {}) {
  const folder = createTemporaryDirectory();
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const run = (args: readonly string[], env: Readonly<Record<string, string>> = {}) =>
    runLauncherUntilExit(['--servers', '1', '--client-port', '0', ...args], {
      env: { ZOOSCOPE_HOME: join(folder, 'home'), ...env },
      before: `cd "${folder}"`,
    });
  return { folder, run };
}

test('--seed imports an export at its own path and other files at the root, but only into a new ensemble', async () => {
  const { run } = createProject({ 'shop.yml': 'shop:\n  db:\n    url: first\n', 'flags.json': '{"beta": true}\n' });
  const exported = await run(['--seed', 'shop.yml', '--exec', formatCommand('export', '/shop/db -o db.jsonl')]);
  expect(exported.code, exported.err).toBe(0);

  const read = `${formatCommand('get', '/shop/db/url')} && ${formatCommand('get', '/beta')}`;
  const args = ['--dir', 'zk', '--seed', 'db.jsonl', '--seed', 'flags.json', '--exec'];
  const seeded = await run([...args, `${read} && ${formatCommand('set', '/shop/db/url second')}`]);
  expect(seeded, seeded.err).toMatchObject({ code: 0, out: expect.stringMatching(/^first\s*true/) });

  expect(await run([...args, read])).toMatchObject({
    code: 0,
    out: expect.stringMatching(/^second\s*true/),
    err: expect.stringContaining('skipping --seed'),
  });
});

test('an invalid seed starts nothing, and a seed that failed is imported by the next start', async () => {
  const { folder, run } = createProject({ 'bad.jsonl': 'nonsense\n', 'good.yml': 'key: value\n' });
  expect(await run(['--dir', 'zk', '--seed', 'bad.jsonl', '--exec', 'echo ran'])).toMatchObject({
    code: 2,
    out: '',
    err: expect.stringContaining('--seed bad.jsonl: '),
  });
  expect(existsSync(join(folder, 'zk', 'server-1'))).toBe(false);

  mkdirSync(join(folder, 'tree'));
  writeFileSync(join(folder, 'tree', 'large'), LARGE_VALUE);
  const args = ['--dir', 'zk', '--exec', formatCommand('ls', '/'), '--seed'];
  const rejected = await run([...args, 'tree']);
  expect(rejected).toMatchObject({ code: 1, out: '', err: expect.stringContaining('the import failed') });
  expect(await run([...args, 'good.yml'])).toMatchObject({ code: 0, out: expect.stringContaining('key') });
});

/** An export of a secured Kafka with a queue, as if it had been edited. Only `sasl:kafka` may change its znodes. */
function formatSecuredExport(): string {
  const header = { format: 'zooscope-export', version: 1, source: 'zk:2181', server: 'zk:2181', root: '/kafka' };
  const options = { ephemerals: false, acl: true, kinds: 'protocol' };
  const toLine = (path: string, children: number, created = children, version = 0) => ({
    path,
    text: 'secret',
    acl: ['sasl:kafka:cdrwa'],
    stat: ['0x5', '0x5', 1, 1, version, 2 * created - children, 0, '0x0', children, '0x6'],
  });
  const lines = [
    { ...header, atMs: 1, zxid: '0x8', options },
    toLine('', 3),
    toLine('brokers', 1),
    toLine('brokers/seqid', 0, 0, 7),
    toLine('queue', 1, 12_000),
    toLine('queue/item-0000011999', 0),
    toLine('unused', 1, 50_000_000),
    toLine('unused/ordinary', 0),
    { end: true },
  ];
  return lines.map((line) => `${JSON.stringify(line)}\n`).join('');
}

test('--seed loads sasl ACLs and the counters that are in use, and takes --allow-edited', async () => {
  const { folder, run } = createProject({ 'kafka.jsonl': formatSecuredExport() });
  const args = ['--dir', 'zk', '--seed', 'kafka.jsonl', '--exec', formatCommand('get', '/kafka')];
  expect(await run(args)).toMatchObject({ code: 2, out: '' });

  const seeded = await run(['--allow-edited', ...args]);
  expect(seeded.err).toMatch(/sasl ACLs, such as \/kafka\. .*-Dzookeeper\.skipACL=yes[^]*NoAuth/);
  expect(readFileSync(join(folder, 'zk', 'server-1', 'zoo.cfg'), 'utf8')).not.toContain('superDigest');

  const commands = [
    formatCommand('sh', 'create -s /kafka/queue/item-'),
    formatCommand('sh', 'create -s /kafka/unused/item-'),
    formatCommand('sh', 'getAcl /kafka/queue'),
    formatCommand('sh', 'stat /kafka/brokers/seqid'),
  ];
  const read = await run(['--dir', 'zk', '-Dzookeeper.skipACL=yes', '--exec', commands.join(' && ')]);
  expect(read.out + read.err).toMatch(/queue\/item-0000012000/);
  expect(read.out + read.err).toMatch(/unused\/item-0000000001/);
  expect(read.out).toMatch(/sasl\W+kafka[^]*dataVersion = 7/);
});

test('--seed follows -Djute.maxbuffer, skips and names ignored files, and takes --document', async () => {
  const { folder, run } = createProject({
    'app.yml': 'mode: plain\n---\nspring.config.activate.on-profile: dev\nmode: dev\n',
  });
  mkdirSync(join(folder, 'tree'));
  const files = { large: LARGE_VALUE, '.env': 'TOKEN=1', '.gitignore': '.env\n' };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, 'tree', name), text);

  const seeds = ['--seed', 'tree', '--seed', 'app.yml', '--document', '2', '-Djute.maxbuffer=4000000'];
  const result = await run([...seeds, '--exec', `${formatCommand('ls', '/')} && ${formatCommand('get', '/mode')}`]);
  expect(result, result.err).toMatchObject({ code: 0, out: expect.stringMatching(/large[^]*dev/) });
  expect(result.out).not.toContain('.env');
  expect(result.err).toContain('skipped the ignored file .env');
});

test('--seed names the comment of a JSON file', async () => {
  const result = await createProject({ 'flags.json': '// Flags\n{"beta": true}\n' }).run(['--seed', 'flags.json']);
  expect(result).toMatchObject({ code: 2, err: expect.stringMatching(/line 1.*JSON allows no comments/) });
});

test('-D accepts what Apache reads or zoo.cfg already says, and warns about likely mistakes', async () => {
  const accepted = ['-Dleader.nodelay=false', '-Dzookeeper.extendedTypesEnabled=true', '-Dzookeeper.skipACL=no'];
  const doubtful = ['-Dzookeeper.skipAcl=yes', '-Dzookeeper.jute.maxbuffer=2000000'];
  const result = await createProject().run([...accepted, ...doubtful, '--exec', 'echo ran']);
  expect(result).toEqual({
    code: 0,
    out: 'ran\n',
    err:
      'zooscope: -Dzookeeper.skipAcl has no effect, because the names are case-sensitive. Use -Dzookeeper.skipACL\n' +
      'zooscope: Apache ZooKeeper ignores -Dzookeeper.jute.maxbuffer. Use -Djute.maxbuffer\n',
  });
});

test('-D enables SASL with a relative file, and only the command of --exec gets the logins', async () => {
  const { folder, run } = createProject({
    'jaas.conf': JAAS_FILE,
  });
  const saveServerEnvironments = `for pid in $(pgrep -P $PPID); do [ $pid = $$ ] || cat /proc/$pid/environ; done > environ`;
  const commands = [
    formatCommand('sh', '--sasl ann whoami'),
    'echo "ssh=$ZOOSCOPE_SSH_PASSWORD."',
    ...(process.platform === 'linux' ? [saveServerEnvironments] : []),
  ];
  const result = await run([...SASL_PROPERTIES, '--exec', commands.join('; ')], {
    ZOOSCOPE_AUTH: 'digest:bob:digest-secret',
    ZOOSCOPE_SASL_PASSWORD: 'sasl-secret',
    ZOOSCOPE_SSH_PASSWORD: 'ssh-secret',
  });

  expect(result.out, result.err).toMatch(/sasl\W+ann/);
  expect(result.out).toMatch(/digest\W+bob/);
  expect(result.out).toContain('ssh=.');
  if (process.platform !== 'linux') return;
  const environments = readFileSync(join(folder, 'environ'), 'utf8');
  expect(environments).toContain('ZOOSCOPE_LOG=');
  expect(environments).not.toContain('-secret');
});

test('--seed logs in as a user of the JAAS file if -D requires SASL, and keeps that password from --exec', async () => {
  const { run } = createProject({ 'jaas.conf': JAAS_FILE, 'shop.yml': 'shop: open\n' });
  const commands = [
    'echo "password=$ZOOSCOPE_SASL_PASSWORD."',
    'export ZOOSCOPE_SASL_PASSWORD=sasl-secret',
    formatCommand('get', '--sasl ann /shop'),
    formatCommand('sh', '--sasl ann getAcl /shop'),
  ];
  const result = await run([...SASL_PROPERTIES, '--seed', 'shop.yml', '--exec', commands.join('; ')]);
  expect(result, result.err).toMatchObject({ code: 0, out: expect.stringMatching(/^password=\.\s*open.*anyone/s) });
});

test('--seed logs in with ZOOSCOPE_AUTH, also after --detach', async () => {
  const { folder, run } = createProject({ 'shop.yml': 'shop: open\n' });
  const properties = ['-Dzookeeper.enforce.auth.enabled=true', '-Dzookeeper.enforce.auth.schemes=digest'];
  const env = { ZOOSCOPE_AUTH: 'digest:bob:digest-secret' };
  const started = await run([...properties, '--dir', 'zk', '--seed', 'shop.yml', '--detach'], env);
  const stopped = await runLauncherUntilExit(['--stop', '--dir', join(folder, 'zk')]);
  expect([started.code, stopped.code], started.err).toEqual([0, 0]);

  const read = `${formatCommand('get', '/shop')} && ${formatCommand('sh', 'getAcl /shop')}`;
  expect((await run(['--dir', 'zk', '--exec', read])).out).toMatch(/^open.*anyone/s);
});

test.each([
  ['-Dzookeeper.extendedTypesEnabled=false', 'zoo.cfg sets extendedTypesEnabled'],
  ['-DmaxSessionTimeout=1000', 'maxSessionTimeout can be set only in zoo.cfg'],
  ['-DsnapCount=5', 'the property is named zookeeper.snapCount'],
])('%s is refused, because the servers would ignore it', async (option, reason) => {
  const result = await createProject().run([option, '--exec', 'echo ran']);
  expect(result).toMatchObject({ code: 2, out: '', err: expect.stringContaining(reason) });
});
