/**
 * Servers behind a bastion: a real sshd, a real Apache server, and the app's services in between. What a person does is
 * done by their commands.
 */

import { execFileSync, spawn } from 'node:child_process';
import { appendFileSync, copyFileSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { build } from 'vite';
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest';
import { direct } from '../../src/app/contract/access.ts';
import type { ProfileDraft } from '../../src/app/contract/connections.ts';
import type { Question } from '../../src/app/contract/questions.ts';
import { PASSPHRASE, startBastion, type BastionServer, type HostEntry } from '../support/bastion.ts';
import { startPasswordBastion } from '../support/password-bastion.ts';
import { startApacheStandalone } from '../support/apache.ts';
import { removeTemporaryDirectory, temporaryDirectory } from '../support/process-guard.ts';
import { describeWith } from '../support/requirements.ts';
import type { ServersHandle } from '../support/server-group.ts';
import { nodeRandom } from '../../src/platform/runtime/node-random.ts';
import { nodeWays } from '../../src/platform/routes/node-way.ts';
import { sshTunnels } from '../../src/platform/routes/ssh/ssh-route.ts';
import { draftFor, startApp, until, type RealApp } from './services-app.ts';

describeWith(['java', 'zookeeper', 'sshd'], 'servers behind a bastion', () => {
  let bastion: BastionServer;
  let servers: ServersHandle;
  let app: RealApp;
  /** The temporary directory of this file's tunnels. Other test files open tunnels at the same time. */
  let tunnelDirectory: string;
  const folders = (): string[] => readdirSync(tunnelDirectory).filter((name) => /^zooscope-\w{6}$/.test(name));

  beforeAll(async () => {
    // The prefix is short because the path of a Unix socket is limited to about 100 bytes.
    tunnelDirectory = temporaryDirectory('ssh-');
    [bastion, servers] = await Promise.all([startBastion(), startApacheStandalone()]);
    vi.stubEnv('TMPDIR', tunnelDirectory);
  }, 60_000);
  afterAll(async () => {
    vi.unstubAllEnvs();
    await servers?.stopAll();
    await bastion?.stop();
    removeTemporaryDirectory(tunnelDirectory);
  });
  afterEach(async () => {
    await app?.close();
    await until('nothing is left behind', () => folders().length === 0 && processes().length === 0, 5_000);
  });

  /** Whatever runs with the bastion's configuration, or through a socket of ours. */
  const processes = (): string[] =>
    execFileSync('ps', ['-wweo', 'pid,args'], { encoding: 'utf8' })
      .split('\n')
      .filter((line) => line.includes(bastion.configFile) || line.includes(`${tunnelDirectory}/zooscope-`));

  const begin = (shares = true): void => {
    const openTunnel = sshTunnels({
      ssh: { program: 'ssh', configFile: bastion.configFile },
      node: { command: process.execPath },
      folders: [],
      shares,
    });
    app = startApp(undefined, undefined, undefined, nodeWays({ random: nodeRandom, openTunnel }));
  };
  const asked = async (): Promise<Question> =>
    until('a question', async () => (await app.call('questions.list', {}))[0]);
  const reasonOf = (code: RegExp): Promise<string> =>
    until(`the reason ${code.source}`, async () => {
      const reason = (await app.call('connections.list', {}))[0]?.reason ?? '';
      return code.test(reason) ? reason : null;
    });
  const openThrough = async (destination: string, draft: Partial<ProfileDraft> = {}): Promise<string> => {
    const access = { ...direct(), ssh: { destination, port: null } };
    const profile = await app.call(
      'profiles.save',
      draftFor(servers.connectString, { name: destination, access, ...draft }),
    );
    return (await app.call('connections.open', { profileId: profile.id })).connectionId;
  };
  const connected = (): Promise<unknown> =>
    until('connected', async () => (await app.call('connections.list', {}))[0]?.state === 'connected');

  test.each([
    ['one login for all', true],
    ['a login each, as on Windows', false],
  ])(
    'a passphrase is asked once for the session and four-letter words: %s',
    async (_, shares) => {
      begin(shares);
      const logins = bastion.logins();
      const connectionId = await openThrough(bastion.host(`locked-${shares}`, { key: 'locked' }));
      const question = await asked();
      expect(question).toMatchObject({
        kind: 'passphrase',
        connection: `locked-${shares}`,
        about: `${bastion.folder}/locked`,
        refused: false,
      });
      await app.call('questions.answer', { id: question.id, answer: 'wrong', keep: false });
      const again = await until('asked again', async () =>
        (await app.call('questions.list', {})).find(({ id }) => id !== question.id),
      );
      expect(again.refused).toBe(true);
      await app.call('questions.answer', { id: again.id, answer: PASSPHRASE, keep: true });
      await connected();
      const status = await app.call('cluster.status', { connectionId });
      expect(status.servers[0]).toMatchObject({ reach: 'up', role: 'standalone' });
      if (shares) expect(bastion.logins() - logins).toBe(1);
      expect((await app.call('profiles.list', {}))[0]?.keptSecrets).toEqual(['ssh']);
      expect(app.told('questions.changed').length).toBe(4);
    },
    60_000,
  );

  test('an unknown host is shown with its fingerprint, and remembered by ssh when it is trusted', async () => {
    begin();
    const name = bastion.host('unknown', { known: 'nothing' });
    await openThrough(name);
    const question = await asked();
    expect(question).toMatchObject({
      kind: 'hostKey',
      fingerprint: { keyType: 'ED25519', value: bastion.fingerprint },
      canKeep: false,
    });
    await app.call('questions.answer', { id: question.id, answer: 'yes', keep: false });
    await connected();
    expect(readFileSync(bastion.knownHosts(name), 'utf8')).toContain('ssh-ed25519');
  }, 60_000);

  test('a login that ended while somebody was being asked begins again, and asks again', async () => {
    begin();
    await openThrough(bastion.host('slow', { key: 'locked' }));
    const first = await asked();
    await app.call('questions.answer', { id: first.id, answer: 'wrong', keep: false });
    const second = await until('asked again', async () =>
      (await app.call('questions.list', {})).find(({ id }) => id !== first.id),
    );
    // As when the host has waited for too long (LoginGraceTime).
    for (const line of processes())
      if (line.includes('ControlMaster')) process.kill(Number.parseInt(line, 10), 'SIGKILL');
    const third = await until(
      'asked anew',
      async () => (await app.call('questions.list', {})).find(({ id }) => id !== second.id),
      30_000,
    );
    await app.call('questions.answer', { id: third.id, answer: PASSPHRASE, keep: false });
    await connected();
  });

  test('an answer that comes after the host has closed is that of the next login', async () => {
    await using patient = Object.assign(await startBastion('LoginGraceTime 2'), {
      [Symbol.asyncDispose]: () => patient.stop(),
    });
    const openTunnel = sshTunnels({
      ssh: { program: 'ssh', configFile: patient.configFile },
      node: { command: process.execPath },
      folders: [],
      shares: true,
    });
    app = startApp(undefined, undefined, undefined, nodeWays({ random: nodeRandom, openTunnel }));
    await openThrough(patient.host('late', { key: 'locked' }));
    const question = await asked();
    // It closes without a word in its log.
    await delay(3_000);
    await app.call('questions.answer', { id: question.id, answer: PASSPHRASE, keep: false });
    await connected();
    expect(await app.call('questions.list', {})).toEqual([]);
    await app.close();
  });

  test('a person who gives up is not asked again until the connection is opened again', async () => {
    begin();
    const connectionId = await openThrough(bastion.host('given-up', { known: 'nothing' }));
    await app.call('questions.answer', { id: (await asked()).id, answer: null, keep: false });
    await reasonOf(/host key .* was not accepted/);
    await new Promise((resolve) => setTimeout(resolve, 2_500));
    expect(await app.call('questions.list', {})).toEqual([]);
    const { profileId } = (await app.call('connections.list', {}))[0] ?? { profileId: '' };
    await app.call('connections.close', { connectionId });
    await app.call('connections.open', { profileId });
    expect((await asked()).kind).toBe('hostKey');
  }, 60_000);

  test('whoever is asked may take longer than a connection may; a test of the connection asks, too', async () => {
    begin();
    const name = bastion.host('slow', { key: 'locked' });
    const draft = draftFor(servers.connectString, {
      name,
      access: { ...direct(), ssh: { destination: name, port: null } },
      connectTimeoutMs: 1_000,
    });
    const tested = app.call('profiles.test', { testId: 't', draft });
    const first = await asked();
    expect(first.canKeep).toBe(false);
    await new Promise((resolve) => setTimeout(resolve, 1_500));
    await app.call('questions.answer', { id: first.id, answer: PASSPHRASE, keep: false });
    const steps = await tested;
    expect(steps.map(({ step, outcome }) => `${step} ${outcome}`)).toEqual([
      'tunnel ok',
      'socket ok',
      'session ok',
      'auth skipped',
      'root ok',
    ]);
    expect(steps[0]?.detail).toMatch(/@127.0.0.1:\d+ \(publickey\)/);
    // Whoever has just logged in for the test is not asked again.
    const connectionId = await openThrough(name, draft);
    await connected();
    expect(await app.call('questions.list', {})).toEqual([]);
    const reasons = app
      .told('connections.changed')
      .filter((state) => state.connectionId === connectionId)
      .map(({ reason }) => reason);
    expect(new Set(reasons)).toEqual(new Set([null]));
  }, 60_000);

  test('a kept password is tried once and replaced when it is refused; a code is asked for each time', async () => {
    begin();
    const host = await startPasswordBastion(join(bastion.folder, 'host'), 'right', '123456');
    try {
      const name = bastion.host('password', { port: host.port, more: ['PubkeyAuthentication no'] });
      const connectionId = await openThrough(name, { accessSecrets: { ssh: 'old' } });
      const question = await asked();
      expect(question).toMatchObject({ kind: 'password', refused: true, canKeep: true });
      await app.call('questions.answer', { id: question.id, answer: 'right', keep: true });
      const code = await until('the code', async () =>
        (await app.call('questions.list', {})).find(({ kind }) => kind === 'code'),
      );
      expect(code.text).toContain('Verification code');
      await app.call('questions.answer', { id: code.id, answer: '123456', keep: false });
      await connected();
      expect(host.given).toEqual(['old', 'right', '123456']);
      const { profileId } = (await app.call('connections.list', {}))[0] ?? { profileId: '' };
      await app.call('connections.close', { connectionId });
      await app.call('connections.open', { profileId });
      const again = await asked();
      expect(again.kind).toBe('code');
      await app.call('questions.answer', { id: again.id, answer: '123456', keep: false });
      await connected();
      expect(host.given.slice(3)).toEqual(['right', '123456']);
    } finally {
      await app.close();
      host.stop();
    }
  }, 60_000);

  const MODES = [
    ['a shared login', true],
    ['separate logins', false],
  ] as const;

  test.each(MODES)('a passphrase that two hops need is asked once, and not again later: %s', async (_, shares) => {
    begin(shares);
    const jump = bastion.host(`key-jump-${shares}`, { key: 'locked' });
    await using target = Object.assign(await startBastion(), { [Symbol.asyncDispose]: () => target.stop() });
    appendFileSync(join(target.folder, 'authorized'), readFileSync(join(bastion.folder, 'locked.pub')));
    const name = bastion.host(`key-target-${shares}`, {
      key: 'locked',
      port: target.port,
      more: [`ProxyJump ${jump}`],
    });
    target.host('any');
    copyFileSync(target.knownHosts('any'), bastion.knownHosts(name));
    const connectionId = await openThrough(name);
    await app.call('questions.answer', { id: (await asked()).id, answer: PASSPHRASE, keep: true });
    await connected();
    expect((await app.call('cluster.status', { connectionId })).servers[0]?.reach).toBe('up');
    expect(app.told('questions.changed').length).toBe(2);
    expect((await app.call('profiles.list', {}))[0]?.keptSecrets).toEqual(['ssh']);
    await app.close();
  });

  test.each([
    ['the passphrase of the key is not sent', PASSPHRASE, ['right']],
    ['another secret is tried as the password', 'old', ['old', 'right']],
  ])('when a host rejects the key and asks for a password, %s', async (_, secret, expected) => {
    begin();
    const host = await startPasswordBastion(join(bastion.folder, 'host'), 'right', null);
    try {
      const name = bastion.host(`rejects-key-${expected.length}`, { key: 'locked', port: host.port });
      await openThrough(name, { accessSecrets: { ssh: secret } });
      const question = await asked();
      expect(question.kind).toBe('password');
      await app.call('questions.answer', { id: question.id, answer: 'right', keep: false });
      await connected();
      expect(host.given).toEqual(expected);
    } finally {
      await app.close();
      host.stop();
    }
  });

  test.each(MODES)('a saved password goes to the destination, never to a jump host: %s', async (_, shares) => {
    begin(shares);
    const hostKey = join(bastion.folder, 'host');
    // Both hosts have the same user and address, so ssh words their prompts identically.
    const jump = await startPasswordBastion(hostKey, 'for-jump', null);
    const target = await startPasswordBastion(hostKey, 'for-target', null);
    try {
      const more = ['PubkeyAuthentication no'];
      const first = bastion.host(`password-jump-${shares}`, { port: jump.port, more });
      const name = bastion.host(`password-target-${shares}`, {
        port: target.port,
        more: [...more, `ProxyJump ${first}`],
      });
      const connectionId = await openThrough(name, { accessSecrets: { ssh: 'for-target' } });
      const question = await asked();
      expect(question).toMatchObject({ kind: 'password', refused: false, canKeep: false });
      await app.call('questions.answer', { id: question.id, answer: 'for-jump', keep: true });
      await connected();
      expect((await app.call('cluster.status', { connectionId })).servers[0]?.reach).toBe('up');
      expect([new Set(jump.given), new Set(target.given)]).toEqual([new Set(['for-jump']), new Set(['for-target'])]);
      expect(app.told('questions.changed').length).toBe(2);
    } finally {
      await app.close();
      jump.stop();
      target.stop();
    }
  });

  test.each(MODES)('ssh ends with its connection despite ForkAfterAuthentication: %s', async (_, shares) => {
    begin(shares);
    const more = ['ForkAfterAuthentication yes'];
    const jump = bastion.host(`fork-jump-${shares}`, { more });
    await openThrough(bastion.host(`fork-${shares}`, { more: [...more, `ProxyJump ${jump}`] }));
    await connected();
    expect(processes()).not.toEqual([]);
    await app.close();
    await until('every ssh has ended', () => processes().length === 0);
  });

  test('nothing is left of a tunnel when the app is killed', async () => {
    const outDir = join(bastion.folder, 'holder');
    const entry = fileURLToPath(new URL('../support/tunnel-holder.ts', import.meta.url));
    await build({
      configFile: false,
      logLevel: 'error',
      build: { ssr: entry, outDir, emptyOutDir: false, rollupOptions: { output: { entryFileNames: 'holder.mjs' } } },
    });
    const [server] = servers.connectString.split(',');
    const child = spawn(
      process.execPath,
      [join(outDir, 'holder.mjs'), bastion.configFile, bastion.host('killed'), server?.split(':')[1] ?? ''],
      { stdio: ['ignore', 'pipe', 'inherit'] },
    );
    await new Promise((resolve) => child.stdout.once('data', resolve).once('end', resolve));
    expect(folders()).toHaveLength(1);
    expect(processes().length).toBeGreaterThan(1);
    child.kill('SIGKILL');
  }, 60_000);

  test('a question ends with its connection', async () => {
    begin();
    const connectionId = await openThrough(bastion.host('closed', { key: 'locked' }));
    await asked();
    await app.call('connections.close', { connectionId });
    expect(await app.call('questions.list', {})).toEqual([]);
  });

  test.each<[string, HostEntry, RegExp]>([
    ['changed', { known: 'other' }, /host key has changed.*known-changed:1.*ssh-keygen .*-R/],
    ['stranger', { key: 'stranger' }, /login of .* was refused \(tried: key .*stranger; the host takes: publickey\)/],
    ['fenced', { key: 'fenced' }, /does not allow to go on to 127\.0\.0\.1:\d+/],
    ['nobody', { port: 1 }, /refused the connection: no SSH server listens on port 1/],
  ])(
    'what goes wrong is said: %s',
    async (name, entry, reason) => {
      begin();
      await openThrough(bastion.host(name, entry));
      await reasonOf(reason);
    },
    30_000,
  );

  test('a tunnel that is cut comes back by itself, with the answers it had, and the session goes on', async () => {
    begin();
    const connectionId = await openThrough(bastion.host('cut', { key: 'locked' }));
    await app.call('questions.answer', { id: (await asked()).id, answer: PASSPHRASE, keep: false });
    await connected();
    const session = (await app.call('connections.list', {}))[0]?.sessionId;
    const logins = bastion.logins();
    const master = processes().find((line) => line.includes('ControlMaster=yes') && !line.includes('zooscope-tunnel'));
    process.kill(Number(master?.trim().split(' ')[0]), 'SIGKILL');
    await until('another login', () => bastion.logins() > logins);
    await connected();
    const states = app.told('connections.changed').filter((state) => state.connectionId === connectionId);
    expect(states.map(({ state }) => state)).toContain('connecting');
    expect(states.at(-1)?.sessionId).toBe(session);
    expect(await app.call('questions.list', {})).toEqual([]);
  }, 60_000);
});
