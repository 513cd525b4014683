/** Tests what `zooscope ensemble` offers to a test suite: `--seed`, `-D`, and the logins of `--exec`. */

import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createTemporaryDirectory } from '../../support/process-guard.ts';
import { CLI_PATH, runLauncherUntilExit } from './launcher-support.ts';

const ZOOSCOPE = `"${process.execPath}" "${CLI_PATH}"`;
const formatCommand = (verb: string, rest: string): string => `${ZOOSCOPE} ${verb} "$ZOOKEEPER_CONNECT" ${rest}`;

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
    'jaas.conf': 'Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_ann="sasl-secret"; };\n',
  });
  const saveServerEnvironments = `for pid in $(pgrep -P $PPID); do [ $pid = $$ ] || cat /proc/$pid/environ; done > environ`;
  const commands = [
    formatCommand('sh', '--sasl ann whoami'),
    'echo "ssh=$ZOOSCOPE_SSH_PASSWORD."',
    ...(process.platform === 'linux' ? [saveServerEnvironments] : []),
  ];
  const properties = [
    '-Djava.security.auth.login.config=jaas.conf',
    '-Dzookeeper.authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider',
    '-Dzookeeper.sessionRequireClientSASLAuth=true',
  ];
  const result = await run([...properties, '--exec', commands.join('; ')], {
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

test.each([
  ['-Dzookeeper.extendedTypesEnabled=false', 'zoo.cfg sets extendedTypesEnabled'],
  ['-DmaxSessionTimeout=1000', 'maxSessionTimeout can be set only in zoo.cfg'],
  ['-DsnapCount=5', 'the property is named zookeeper.snapCount'],
])('%s is refused, because the servers would ignore it', async (option, reason) => {
  const result = await createProject().run([option, '--exec', 'echo ran']);
  expect(result).toMatchObject({ code: 2, out: '', err: expect.stringContaining(reason) });
});
