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

  // The import refuses a folder with stray files.
  mkdirSync(join(folder, 'tree'));
  for (const name of ['other', '.other.swp']) writeFileSync(join(folder, 'tree', name), 'x');
  const args = ['--dir', 'zk', '--exec', formatCommand('ls', '/'), '--seed'];
  const rejected = await run([...args, 'tree']);
  expect(rejected).toMatchObject({ code: 1, out: '', err: expect.stringContaining('the import failed') });
  expect(await run([...args, 'good.yml'])).toMatchObject({ code: 0, out: expect.stringContaining('key') });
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
