/** Tests `serve --connections-from-env`, `connections import --replace` and `connections remove`, on real files. */
// @module-tag slow

import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { silentLogger } from '#core/base/logger.ts';
import { composeApp } from '#app/backend/node/compose.ts';
import { toAuthEntrySecretStoreKey } from '#app/connections/service/profiles/credentials.ts';
import { readProfiles } from '#app/connections/service/profiles/profiles-service.ts';
import { openAppSecrets } from '#app/secrets/node/app-secrets.ts';
import type { Terminal } from '#app/shared/cli/terminal.ts';
import { locateAppFiles } from '#app/shared/node/app-files.ts';
import type { ParsedConnectionsCliCommand } from '#features/connection-files/cli/command.ts';
import { readConfiguredConnections } from '#features/connection-files/cli/configured-connections.ts';
import { runConnectionsCommand } from '#features/connection-files/cli/run-connections.ts';
import { acquireInstanceLock } from '#platform/files/instance-lock.ts';
import { createJsonFileStore } from '#platform/files/json-file-store.ts';
import { parseCliArguments } from '#test/support/command-line.ts';
import { createTemporaryDirectory } from '#test/support/process-guard.ts';

const PROD = {
  CONNECTION_P_NAME: 'prod',
  CONNECTION_P_CONN: 'zk1.invalid:2181',
  CONNECTION_P_AUTH_1_SCHEME: 'digest',
  CONNECTION_P_AUTH_1_ID: 'reader:S3cret',
};
const ADMIN = { CONNECTION_P_AUTH_2_SCHEME: 'digest', CONNECTION_P_AUTH_2_ID: 'admin:kept' };
let folder: string;
let dataDirectory: string;
let output: string;
const print = (text: string): void => void (output += text);

function writeFile(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

beforeEach(() => {
  folder = createTemporaryDirectory();
  dataDirectory = join(folder, 'data');
  output = '';
  vi.stubEnv('ZOOSCOPE_KEYCHAIN', 'no');
  vi.stubEnv('ZOOSCOPE_PASSPHRASE_FILE', writeFile('passphrase', 'a long passphrase'));
  return () => void vi.unstubAllEnvs();
});

function run(task: ParsedConnectionsCliCommand['task']): Promise<number> {
  output = '';
  const deps = { dataDirectory, logger: silentLogger, terminal: { isTty: false } as Terminal };
  return runConnectionsCommand({ ...deps, command: { kind: 'connections', task }, stdout: print, stderr: print });
}

function importVariables(variables: object, options = {}): Promise<number> {
  const file = writeFile(
    'a.env',
    Object.entries(variables)
      .map((entry) => `${entry.join('=')}\n`)
      .join(''),
  );
  return run({ verb: 'import', file, dryRun: false, passwords: true, ...options });
}

const listSaved = () => readProfiles(createJsonFileStore(join(dataDirectory, 'profiles.json')));
const openSecrets = () => openAppSecrets({ dataDirectory, logger: silentLogger });

async function listLogins(): Promise<string[]> {
  const secrets = openSecrets();
  const logins = (await listSaved()).flatMap(({ id, name, auth }) =>
    auth.map(async (entry) => `${name} ${entry.user}:${await secrets.get(toAuthEntrySecretStoreKey(id, entry.id))}`),
  );
  return Promise.all(logins);
}

describe('connections import --replace', () => {
  const CHANGED = { ...PROD, CONNECTION_P_AUTH_1_ID: 'reader:new' };

  test('changes only the credentials that the file contains, and first says who gets them', async () => {
    await importVariables({ ...PROD, ...ADMIN, ZK_CONNECT_TIMEOUT_MILLIS: '777' });
    const before = await listSaved();
    await importVariables(CHANGED, { replace: true, dryRun: true });
    expect([output, await listLogins()]).toEqual([
      expect.stringContaining('would update prod'),
      ['prod reader:S3cret', 'prod admin:kept'],
    ]);
    expect(await importVariables(CHANGED, { replace: true })).toBe(0);
    expect(output).toMatch(/viewers can read[^]*\nupdated +prod[^\n]*\n$/);
    expect([await listSaved(), await listLogins()]).toEqual([before, ['prod reader:new', 'prod admin:kept']]);
  });

  test('is needed for a change, and gives no password to a connection with other servers', async () => {
    await importVariables(PROD);
    await importVariables(CHANGED);
    expect(output).toMatch(/skipped[^]*add --replace/);
    await importVariables({ ...CHANGED, CONNECTION_P_CONN: 'zk2.invalid:2181' }, { replace: true });
    expect(await listLogins()).toEqual(['prod reader:S3cret', 'prod (2) reader:new']);
  });

  test("gives a saved connection only its own entry's credentials, if the file also has a similar one", async () => {
    const withToken = (name: string, token: string) => ({
      [`CONNECTION_${name}_CONN`]: 'zk1.invalid:2181',
      [`CONNECTION_${name}_AUTH_1_SCHEME`]: 'token',
      [`CONNECTION_${name}_AUTH_1_ID`]: token,
    });
    await importVariables(withToken('prod', 'old'));
    await importVariables({ ...withToken('prod', 'reader'), ...withToken('admin', 'admin') }, { replace: true });
    expect([output, await listLogins()]).toEqual([
      expect.stringMatching(/added +admin/),
      ['prod :reader', 'admin :admin'],
    ]);
  });

  test('fails if passwords cannot be saved', async () => {
    vi.stubEnv('ZOOSCOPE_PASSPHRASE_FILE', '');
    await importVariables(PROD);
    await expect(importVariables(CHANGED, { replace: true })).rejects.toThrow('no keychain or passphrase');
  });

  test('conflicts with --no-passwords', () => {
    const parse = (...flags: string[]) =>
      parseCliArguments(['connections', 'import', 'a', '--replace', ...flags], '1', {});
    expect([parse(), parse('--no-passwords')]).toMatchObject([{ task: { replace: true } }, { exitCode: 2 }]);
  });
});

test('connections remove deletes the password too, and nothing after an unknown name or while the app runs', async () => {
  await importVariables({ ...PROD, CONNECTION_test_CONN: 'zk2.invalid:2181' });
  const [prod] = await listSaved();
  await expect(run({ verb: 'remove', names: ['prod', 'missing'] })).rejects.toThrow("'missing' not found");
  const lock = await acquireInstanceLock(dataDirectory);
  await expect(run({ verb: 'remove', names: ['prod'] })).rejects.toThrow('while the Zooscope app is running');
  await lock?.release();
  expect(await run({ verb: 'remove', names: ['prod'] })).toBe(0);
  expect(await listSaved()).toMatchObject([{ name: 'test' }]);
  expect(await openSecrets().get(toAuthEntrySecretStoreKey(prod!.id, prod!.auth[0]!.id))).toBeNull();
  writeFile('data/profiles.json', JSON.stringify({ schema: 3, profiles: [{ ...prod, labId: 'lab' }] }));
  await expect(run({ verb: 'remove', names: ['prod'] })).rejects.toThrow('is a local ensemble');
});

describe('serve --connections-from-env', () => {
  const read = (env: Record<string, string | undefined>) => readConfiguredConnections(env, dataDirectory, print);

  async function start(configured: Awaited<ReturnType<typeof read>>) {
    const deps = { files: locateAppFiles(import.meta.dirname), secrets: openSecrets(), logger: silentLogger };
    const app = await composeApp({ ...deps, host: 'web', features: {}, dataDirectory, configured });
    onTestFinished(() => app.close());
    return { app, call: (name: string, params = {}) => app.createDispatcher().call('1', name, params) };
  }

  test('reads a password from a file, hides one from child processes, and keeps the ID across data folders', async () => {
    vi.stubEnv('CONNECTION_P_AUTH_1_ID', PROD.CONNECTION_P_AUTH_1_ID);
    const direct = await read(PROD);
    expect(process.env['CONNECTION_P_AUTH_1_ID']).toBeUndefined();
    expect(direct).toMatchObject([{ profile: { name: 'prod', readOnly: true, auth: [{ user: 'reader' }] } }]);
    const file = writeFile('secret', 'reader:S3cret\n');
    dataDirectory = join(folder, 'other');
    expect(await read({ ...PROD, CONNECTION_P_AUTH_1_ID: undefined, CONNECTION_P_AUTH_1_ID_FILE: file })).toEqual(
      direct,
    );
  });

  test.each([
    [{ CONNECTION_P_CONN: undefined }, 'no connection is defined'],
    [{ CONNECTION_P_CONN: 'zk1:port' }, "'prod' is invalid"],
    [{ CONNECTION_P_AUTH_1_ID: 'S3cret' }, "'prod' is invalid"],
    [{ CONNECTION_P_AUTH_1_SCHEME: undefined }, 'needs CONNECTION_P_AUTH_1_SCHEME'],
    [{ CONNECTION_Q_AUTH_1_ID: 'a:S3cret' }, 'needs CONNECTION_Q_CONN'],
    [{ CONNECTION_P_AUTH_1_ID_FILE: 'a' }, 'not both'],
    [{ CONNECTION_prod_CONN: 'zk2.invalid:2181' }, 'several connections'],
    [{ JAVA_JAAS_LOGIN_CONFIG: 'jaas.conf' }, 'not supported'],
    [{ ZK_CLIENT_SECURE: '1' }, 'must be true or false'],
    [{ ZK_CLIENT_SECURE: '"true"' }, 'must be true or false'],
  ])('does not start with %j', async (change, problem) => {
    const message = await read({ ...PROD, ...change }).catch(String);
    expect(message).toContain(problem);
    expect(message).not.toContain('S3cret');
  });

  test.each([
    ['TRUE', true],
    ['false', false],
    ['', false],
  ])('with ZK_CLIENT_SECURE=%s, the use of TLS is %s', async (value, usesTls) => {
    const [configured] = await read({ ...PROD, ZK_CLIENT_SECURE: value });
    expect(configured!.profile.access.tls !== null).toBe(usesTls);
  });

  test('takes over the ID of an imported connection, stores nothing, and refuses a change', async () => {
    await importVariables({ ...PROD, CONNECTION_P_AUTH_1_ID: 'old:password' }, { passwords: false });
    const [saved] = await listSaved();
    const configured = await read(PROD);
    expect(output).toContain("replace the saved connection 'prod'");
    const { call } = await start(configured);
    expect(await call('profiles.list')).toMatchObject({ value: [{ id: saved!.id, auth: [{ user: 'reader' }] }] });
    expect(await call('connections.requiredSecrets', { profileId: saved!.id })).toMatchObject({ value: [] });
    for (const name of ['profiles.save', 'profiles.remove'])
      expect(await call(name, saved)).toMatchObject({ failure: { message: expect.stringContaining('variables') } });
    expect(await call('profiles.save', { ...saved, id: null, name: 'copy' })).toMatchObject({ ok: true });
    expect(await listSaved()).toMatchObject([saved, { name: 'copy' }]);
    for (const each of readdirSync(dataDirectory, { recursive: true, withFileTypes: true }))
      if (each.isFile()) expect(readFileSync(join(each.parentPath, each.name), 'utf8')).not.toMatch(/S3cret|reader/);
  });

  test('is shared only for one run, whatever was stored for the saved connection that it hides', async () => {
    await importVariables({ ...PROD, CONNECTION_test_CONN: 'zk2.invalid:2181' }, { passwords: false });
    const [prodId, testId] = (await listSaved()).map(({ id }) => id);
    const saved = await start([]);
    for (const profileId of [prodId, testId]) await saved.call('sharing.set', { profileId, isShared: true });
    await saved.app.close();

    const { app, call } = await start(await read(PROD));
    expect(await call('sharing.list')).toMatchObject({ value: [testId] });
    await app.share('prod');
    expect(await call('sharing.list')).toMatchObject({ value: [testId, prodId] });
    for (const isShared of [true, false]) {
      await call('sharing.set', { profileId: prodId, isShared });
      expect(await call('sharing.list')).toMatchObject({ value: isShared ? [testId, prodId] : [testId] });
    }
    await app.close();
    expect(await (await start([])).call('sharing.list')).toMatchObject({ value: [prodId, testId] });
  });
});

describe('an import from the default locations', () => {
  const PRETTY_ZOO = '.prettyZoo/prettyZoo.cfg';
  const importAll = () => run({ verb: 'import', file: null, dryRun: false, passwords: true });

  beforeEach(() => {
    for (const name of ['HOME', 'USERPROFILE']) vi.stubEnv(name, folder);
    mkdirSync(join(folder, '.prettyZoo'));
    writeFile('defaultConnectionSettings.cfg', 'hosts=zk1.invalid:2181');
  });

  test('does not report the files that do not exist', async () => {
    expect(await importAll()).toBe(0);
    expect(output).not.toContain('skipped');
  });

  test.each([
    ['invalid JSON', '{"servers": [', 'the file contains invalid or truncated JSON'],
    ['GBK', Buffer.from('{"servers":\n["\xc5\xe4"]}', 'latin1'), 'line 2: the text is not valid UTF-8'],
    ['no connections', '{"servers": []}', 'the PrettyZoo file contains no connections'],
    ['too many bytes', ' '.repeat(2 ** 21 + 1), 'the file exceeds the limit'],
  ])("reports a file with %s, and imports the other tool's file", async (_what, content, problem) => {
    writeFileSync(join(folder, PRETTY_ZOO), content);

    expect(await importAll()).toBe(1);
    expect(output).toContain(`skipped ~/${PRETTY_ZOO}: ${problem}`);
    expect(await listSaved()).toMatchObject([{ connectString: 'zk1.invalid:2181' }]);
  });

  test('fails if no file can be used', async () => {
    writeFile('defaultConnectionSettings.cfg', '{');

    await expect(importAll()).rejects.toThrow('no usable connection file');
    expect(output).toContain('skipped ~/defaultConnectionSettings.cfg');
  });
});
