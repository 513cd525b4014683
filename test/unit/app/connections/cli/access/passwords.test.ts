/** Tests where the CLI gets passwords from, and that child processes do not inherit them. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { PROFILE_DEFAULTS } from '#app/connections/contract/connections.ts';
import { resolveEnsembleAccess } from '#app/connections/cli/access/resolve-access.ts';
import {
  readPasswordsFromEnv,
  createMissingPasswordsError,
  createPasswordProviders,
  extractPasswordsFromEnv,
} from '#app/connections/cli/access/passwords.ts';
import type { Terminal } from '#app/shared/cli/terminal.ts';
import { readAuthFromEnv } from '#app/connections/cli/one-ensemble-options.ts';
import { createMemorySecretStore } from '#platform/secrets/memory-secrets.ts';
import { createTemporaryDirectory } from '#test/support/process-guard.ts';

const nonInteractiveTerminal: Terminal = {
  isTty: false,
  prompt: () => Promise.resolve(null),
  askHidden: () => Promise.resolve(null),
  print: () => undefined,
};
const folder = createTemporaryDirectory();
function writeTempFile(name: string, bytes: string | Uint8Array): string {
  writeFileSync(join(folder, name), bytes);
  return join(folder, name);
}

test('a per-side password overrides the shared one, even if it comes from a file', () => {
  const env = {
    ZOOSCOPE_SASL_PASSWORD: 'both',
    ZOOSCOPE_SASL_PASSWORD_TO: 'second',
    ZOOSCOPE_KEY_PASSWORD_FROM_FILE: writeTempFile('own', 'first\n'),
    ZOOSCOPE_KEY_PASSWORD: 'both',
  };
  const getProvider = createPasswordProviders(env, nonInteractiveTerminal);
  expect([
    getProvider('FROM').readFromEnv('sasl'),
    getProvider('TO').readFromEnv('sasl'),
    getProvider('FROM').readFromEnv('keyFile'),
    getProvider('TO').readFromEnv('keyFile'),
    getProvider('TO').readFromEnv('ssh'),
  ]).toStrictEqual(['both', 'second', 'first', 'both', null]);
  expect(readPasswordsFromEnv(env)).toStrictEqual({ keyFile: 'first', sasl: 'both' });
});

test.each([
  ['as Notepad saves it', '\ufeffpass word \r\n'],
  ['as big-endian UTF-16', Buffer.from('\ufeffpass word \r\n', 'utf16le').swap16()],
  ['as PowerShell writes it', Buffer.from('\ufeffpass word \r\n', 'utf16le')],
  ['with CR line endings', 'pass word \rsecond line\r'],
  ['without an end of line', 'pass word '],
])('a password file is read correctly %s', (name, bytes) => {
  expect(
    createPasswordProviders(
      { ZOOSCOPE_CA_PASSWORD_FILE: writeTempFile(name, bytes) },
      nonInteractiveTerminal,
    )('TO').readFromEnv('trustFile'),
  ).toBe('pass word ');
});

test('a password file in Latin-1 is refused with its name, instead of giving a guessed password', () => {
  const file = writeTempFile('latin-1', Buffer.from('Größe', 'latin1'));
  const provider = createPasswordProviders({ ZOOSCOPE_SSH_PASSWORD_FILE: file }, nonInteractiveTerminal)('TO');
  expect(() => provider.readFromEnv('ssh')).toThrow(`${file}: line 1: the text is not valid UTF-8`);
});

test('the error for a missing or empty password file names the variable', () => {
  const given = (name: string) => () =>
    createPasswordProviders({ ZOOSCOPE_SSH_PASSWORD_FILE: name }, nonInteractiveTerminal)('TO').readFromEnv('ssh');
  expect(given(join(folder, 'none'))).toThrow(/^ZOOSCOPE_SSH_PASSWORD_FILE: .*none/);
  expect(given(writeTempFile('empty', '\npassword'))).toThrow(
    /^ZOOSCOPE_SSH_PASSWORD_FILE: the first line of .*empty is empty/,
  );
});

test('ZOOSCOPE_AUTH_FILE supplies credentials from a file', () => {
  const env = { ZOOSCOPE_AUTH_FILE: writeTempFile('auth', '\ufeffdigest:ann:one\r\n\r\ndigest:bob:t:wo\r\n') };
  expect(readAuthFromEnv(env, 'ZOOSCOPE_AUTH')).toStrictEqual([
    { scheme: 'digest', credentials: 'ann:one' },
    { scheme: 'digest', credentials: 'bob:t:wo' },
  ]);
  expect(() => readAuthFromEnv({ ZOOSCOPE_AUTH_FILE: join(folder, 'none') }, 'ZOOSCOPE_AUTH')).toThrow(/none/);
});

test('the user is prompted once for both sides, and without a terminal the error names the variable', async () => {
  const prompts: string[] = [];
  const terminal: Terminal = {
    ...nonInteractiveTerminal,
    isTty: true,
    askHidden: (question) => (prompts.push(question), Promise.resolve('typed')),
  };
  const getProvider = createPasswordProviders({}, terminal);
  expect([
    await getProvider('FROM').prompt('sasl', 'the password of ann'),
    await getProvider('TO').prompt('sasl', 'the password of ann'),
  ]).toStrictEqual(['typed', 'typed']);
  expect(prompts).toStrictEqual(['Enter the password of ann: ']);
  await expect(
    createPasswordProviders({}, nonInteractiveTerminal)('TO').prompt('sasl', 'the password of ann'),
  ).rejects.toThrow('the password of ann is required. Set ZOOSCOPE_SASL_PASSWORD, or set ZOOSCOPE_SASL_PASSWORD_FILE');
});

test('without a terminal, one error lists all missing passwords, for typed and saved connections', async () => {
  const [ca, cert] = ['trust-pkcs12.jks', 'keys-java8.p12'].map((name) =>
    join(import.meta.dirname, '../../../../../vectors/key-files', name),
  ) as [string, string];
  const access = {
    ...PROFILE_DEFAULTS.access,
    tls: { trustFile: ca, certificateFile: cert, keyFile: null, accepted: [] },
    ssh: { destination: 'bastion', port: null },
  };
  const profile = {
    ...PROFILE_DEFAULTS,
    id: 'p',
    name: 'orders',
    connectString: 'zk:2181',
    access,
    auth: [],
    keptSecrets: ['trustFile'],
    labId: null,
    lastOpenedMs: null,
  };
  const createDeps = (env: Record<string, string>) => ({
    openStore: () => ({
      load: () => Promise.resolve({ kind: 'document' as const, value: { schema: 3, profiles: [profile] } }),
    }),
    secrets: createMemorySecretStore(),
    passwords: createPasswordProviders(env, nonInteractiveTerminal)('FROM'),
    hasAuth: false,
    env,
    terminal: nonInteractiveTerminal,
  });
  const typed = { connection: null, tls: true, ca, cert, key: null, sasl: 'ann', ssh: null };
  await expect(resolveEnsembleAccess(typed, 'zk:2181', createDeps({}))).rejects.toThrow(
    /^3 passwords .*SASL_PASSWORD to .* ann; ZOOSCOPE_CA_PASSWORD to .*\.jks; ZOOSCOPE_CERT_PASSWORD to .*\.p12/,
  );
  await expect(resolveEnsembleAccess(typed, 'zk:2181', createDeps({ ZOOSCOPE_SASL_PASSWORD: 'x' }))).rejects.toThrow(
    /^2 passwords are required\. Set ZOOSCOPE_CA_PASSWORD/,
  );
  await expect(resolveEnsembleAccess({ connection: 'orders' }, '', createDeps({}))).rejects.toThrow(
    /^2 passwords .*ZOOSCOPE_CA_PASSWORD to .*'orders'; ZOOSCOPE_CERT_PASSWORD to /,
  );
  // A backup of files uses only the connection's route, and a service could not ask for the other passwords.
  const { route } = await resolveEnsembleAccess({ connection: 'orders' }, '', { ...createDeps({}), isRouteOnly: true });
  expect(route).toMatchObject({ access: { tls: null, ssh: { destination: 'bastion' } }, secrets: {} });
});

test('passwords are removed from the environment that child processes inherit', () => {
  const env: NodeJS.ProcessEnv = {
    PATH: '/bin',
    ZOOSCOPE_HOME: '/h',
    ZOOSCOPE_AUTH: 'a',
    ZOOSCOPE_AUTH_TO: 'b',
    ZOOSCOPE_CERT_PASSWORD: 'c',
    ZOOSCOPE_SSH_PASSWORD_FROM: 'd',
    ZOOSCOPE_SASL_PASSWORD_FILE: '/f',
  };
  const before = { ...env };
  expect(extractPasswordsFromEnv(env)).toStrictEqual(before);
  expect(env).toStrictEqual({ PATH: '/bin', ZOOSCOPE_HOME: '/h', ZOOSCOPE_SASL_PASSWORD_FILE: '/f' });
});

test('the error for a missing digest password gives the format of ZOOSCOPE_AUTH', () => {
  const digest = { name: null, what: 'the password for digest user ann' };
  expect(createMissingPasswordsError([digest]).message).toBe(
    'the password for digest user ann is required. Set ZOOSCOPE_AUTH, or set ZOOSCOPE_AUTH_FILE to a file that contains the password. ZOOSCOPE_AUTH and its file need the whole credentials, such as digest:USER:PASSWORD',
  );
  const proxy = { name: 'proxy', what: 'the password for proxy user ann' } as const;
  expect(createMissingPasswordsError([proxy, digest]).message).toContain('digest:USER:PASSWORD');
  expect(createMissingPasswordsError([proxy]).message).not.toContain('ZOOSCOPE_AUTH');
});
