/** Tests the `zooscope` command with real server processes: the printed URL, exit codes and shutdown. */

import { spawnSync } from 'node:child_process';
import { chmodSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { generateX25519Identity, identityToRecipient } from 'age-encryption';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { createBackendApiClient, type BackendApiClient } from '../../src/app/shared/view/api/api-client.ts';
import { createWebSocketLink } from '../../src/app/shared/view/api/websocket-link.ts';
import { buildArchiveWithGap } from '../support/backup/archive-builder.ts';
import { pickFreePort } from '../support/ports.ts';
import { removeTemporaryDirectory, createTemporaryDirectory } from '../support/process-guard.ts';
import { sendFourLetterCommand } from '../support/raw-client.ts';
import { logInToWebHost, createWebSocketLinkOptions } from '../support/web-page.ts';
import { createProfileDraft } from '../unit/app/shared/service/service-harness.ts';
import { CLI_LAUNCHER_PATH, parsePrintedUrl, spawnCli, type CliProcess } from './cli-process.ts';

let home: string;
const runs: CliProcess[] = [];
const apis: BackendApiClient[] = [];

beforeEach(() => {
  home = createTemporaryDirectory();
});
afterEach(async () => {
  for (const api of apis.splice(0)) api.close();
  for (const run of runs.splice(0)) {
    run.child.kill('SIGKILL');
    await run.ended;
  }
  // The local servers of a killed app write to their directories until they notice that it is gone.
  await vi.waitFor(() => expect(findServerPids()).toEqual([]), { timeout: 30_000 });
  removeTemporaryDirectory(home);
});

const start = (args: readonly string[], env?: Record<string, string>): CliProcess => {
  const run = spawnCli(home, args, env);
  runs.push(run);
  return run;
};
const waitForUrl = (run: CliProcess): Promise<string> =>
  vi.waitFor(
    () => {
      const address = parsePrintedUrl(run.out());
      expect(address, run.err()).toBeDefined();
      return address as string;
    },
    { timeout: 60_000, interval: 50 },
  );
/** Logs in to the web host in the same way as the page does. */
const openApi = async (address: string): Promise<BackendApiClient> => {
  const page = await logInToWebHost(address);
  const api = createBackendApiClient(createWebSocketLink(createWebSocketLinkOptions(address, () => page)));
  apis.push(api);
  return api;
};
/** Returns the command lines of all processes, from /proc or, if that does not exist, from `ps`. */
const listCommandLines = (): [pid: number, line: string][] => {
  if (!existsSync('/proc/self/cmdline')) {
    const { stdout } = spawnSync('ps', ['-axo', 'pid=,args='], { encoding: 'utf8' });
    return stdout.split('\n').map((line) => [Number(line.trim().split(' ')[0]), line]);
  }
  return readdirSync('/proc').flatMap((name): [number, string][] => {
    try {
      return /^\d+$/.test(name) ? [[Number(name), readFileSync(join('/proc', name, 'cmdline'), 'utf8')]] : [];
    } catch {
      // The process has exited in the meantime.
      return [];
    }
  });
};
const findServerPids = (): number[] =>
  listCommandLines().flatMap(([pid, line]) => (line.includes(join(home, 'servers')) ? [pid] : []));

describe('usage errors exit with code 2 and print one line', () => {
  test.each([
    [['serve', '--port', 'x']],
    [['serve', '--bogus']],
    [['bogus']],
    [['server']],
    [['server', '/no/such/zoo.cfg']],
    [['server', '--bogus', 'zoo.cfg']],
  ])('for the arguments %j', async (args) => {
    const run = start(args);
    expect(await run.ended).toBe(2);
    expect(run.out()).toBe('');
    expect(run.err()).toMatch(/^zooscope: [^\n]+\n$/);
  });

  test('for an invalid zoo.cfg', async () => {
    const file = join(home, 'zoo.cfg');
    writeFileSync(file, 'clientPort=here\n');
    const run = start(['server', file]);
    expect(await run.ended).toBe(2);
    expect(run.err()).toMatch(/^zooscope: [^\n]*zoo\.cfg[^\n]+\n$/);
  });
});

/** On the first start, the command tells the user that it also starts a local ensemble. */
const FIRST_START_MESSAGE =
  /^zooscope: first run: starting a local ensemble of three servers with sample data[^\n]*\n$/;

describe('serve', () => {
  test('prints one line, serves a local ensemble on the first run, and stops its servers on exit', async () => {
    const run = start(['serve', '--port', '0']);
    const address = await waitForUrl(run);
    const api = await openApi(address);
    const { startProfileId } = await api.call('app.info', {});
    expect(startProfileId).not.toBeNull();
    const { connectionId } = await api.call('connections.open', { profileId: startProfileId as string });
    const listed = await vi.waitFor(
      async () => api.call('tree.children', { connectionId, path: '/', wideAbove: null }),
      { timeout: 10_000 },
    );
    expect(listed).toMatchObject({ kind: 'listed' });
    expect(listed.count).toBeGreaterThan(1);
    expect(findServerPids()).toHaveLength(3);

    run.child.kill('SIGTERM');
    expect(await run.ended).toBe(0);
    expect(run.out()).toBe(`Zooscope: ${address}\n`);
    expect(run.err()).toMatch(FIRST_START_MESSAGE);
    expect(findServerPids()).toStrictEqual([]);
  });

  test('stops its servers even when it is killed', async () => {
    const run = start(['serve', '--port', '0']);
    await (await openApi(await waitForUrl(run))).call('app.info', {});
    expect(findServerPids()).toHaveLength(3);
    run.child.kill('SIGKILL');
    await run.ended;
    await vi.waitFor(() => expect(findServerPids()).toStrictEqual([]), { timeout: 10_000 });
  });

  test('opens the ensemble given with --connect, read-only if it is production, and starts no local server', async () => {
    const run = start(['serve', '--port', '0', '--connect', '127.0.0.1:1/app', '--environment', 'production']);
    const api = await openApi(await waitForUrl(run));
    const [profile] = await api.call('profiles.list', {});
    expect(profile).toMatchObject({ connectString: '127.0.0.1:1/app' });
    expect(await api.call('app.info', {})).toMatchObject({ startProfileId: profile?.id });
    expect(await api.call('connections.open', { profileId: profile!.id })).toMatchObject({ readOnly: true });
    expect(findServerPids()).toStrictEqual([]);
  });

  test('listens on the given host and port, and warns if other machines can reach it', async () => {
    const port = await pickFreePort();
    const run = start(['serve', '--host', '0.0.0.0', '--port', String(port), '--connect', '127.0.0.1:1']);
    expect(new URL(await waitForUrl(run)).port).toBe(String(port));
    expect(run.err()).toMatch(/^zooscope: warning: 0\.0\.0\.0 is reachable from other machines[^\n]*\n$/);
    run.child.kill('SIGINT');
    expect(await run.ended).toBe(0);
  });

  test('in a container, signs in with a token file that it never prints, and explains a refused localhost', async () => {
    const token = 'q8+Zr/1vTn0+Lk3sXw9bYe==';
    const file = join(home, 'token');
    writeFileSync(file, `\ufeff${token}\r\n`);
    const connectString = `localhost:${await pickFreePort()}`;
    const env = { ZOOSCOPE_TOKEN_FILE: file, ZOOSCOPE_CONTAINER: 'yes', ZOOSCOPE_LOG: 'debug' };
    const run = start(['serve', '--port', '0', '--connect', connectString], env);
    const api = await openApi(`${await waitForUrl(run)}?token=${token}`);
    expect((await fetch(readFileSync(join(home, 'health-url'), 'utf8').trim())).status).toBe(204);
    const steps = await api.call('profiles.test', { testId: 't', draft: createProfileDraft({ connectString }) });
    expect(steps[1]?.detail).toContain('host.docker.internal');
    expect(run.out() + run.err()).not.toContain(token.slice(3, 10));
  });

  test('reports in one line that the port is in use or that the app is already running', async () => {
    const port = await pickFreePort();
    const first = start(['serve', '--port', String(port), '--connect', '127.0.0.1:1']);
    await waitForUrl(first);
    const same = start(['serve', '--port', '0']);
    expect(await same.ended).toBe(1);
    expect(same.err()).toMatch(/^zooscope: Zooscope is already running with the data folder [^\n]+\n$/);
    const other = spawnCli(join(home, 'other'), ['serve', '--port', String(port)]);
    runs.push(other);
    expect(await other.ended).toBe(1);
    expect(other.err()).toMatch(
      /^zooscope: cannot listen on 127\.0\.0\.1, port \d+: the port is already in use[^\n]*\n$/,
    );
  });
});

describe('open', () => {
  test('falls back to the browser and prints the reason when no display is available', async () => {
    const run = start(['open']);
    await waitForUrl(run);
    const [reason, ...otherLines] = run.err().split(/(?<=\n)/);
    expect(reason).toBe('zooscope: no display is available. Starting the browser version instead\n');
    expect(otherLines.join('')).toMatch(FIRST_START_MESSAGE);
    run.child.kill('SIGTERM');
    expect(await run.ended).toBe(0);
    expect(run.out()).toMatch(/^Zooscope: [^\n]+\n$/);
  });

  test('takes a connection string, and passes later ones to the running app', async () => {
    const first = start(['127.0.0.1:1']);
    const api = await openApi(await waitForUrl(first));
    const second = start(['open', '127.0.0.1:2/app']);
    expect(await second.ended).toBe(0);
    expect(second.err()).toMatch(/^zooscope: opened the ensemble in the running app at http:[^?]+\n$/);
    const unknown = start(['--connection', 'none']);
    expect([await unknown.ended, unknown.err()]).toEqual([1, expect.stringContaining("'none'")]);
    const profiles = await api.call('profiles.list', {});
    expect(profiles.map(({ connectString }) => connectString)).toEqual(['127.0.0.1:1', '127.0.0.1:2/app']);
    expect(await api.call('app.info', {})).toMatchObject({ startProfileId: profiles[0]?.id });
    expect(await api.call('window.takeOpenRequests', {})).toEqual([{ kind: 'connection', profileId: profiles[1]?.id }]);
  });

  test('exits with 1 for a missing file whose name could be a host', async () => {
    const run = start(['open', 'backup.invalid']);
    expect([await run.ended, run.err()]).toEqual([1, expect.stringMatching(/no such file.*HOST:PORT/)]);
  });

  test('is the default when no subcommand is given', async () => {
    const run = start([]);
    await waitForUrl(run);
    expect(run.err()).toContain('no display is available');
  });
});

test('open starts a browser with a single-use URL when there is a display but no Electron', async () => {
  const opened = join(home, 'opened.txt');
  const programs = join(home, 'programs');
  mkdirSync(programs);
  writeFileSync(join(programs, 'chromium'), `#!/bin/sh\necho "$@" > ${opened}.new && mv ${opened}.new ${opened}\n`);
  chmodSync(join(programs, 'chromium'), 0o755);
  const PATH = [programs, process.env['PATH'] ?? ''].join(delimiter);
  const run = start(['open'], {
    DISPLAY: ':99',
    PATH,
    ELECTRON_SKIP_BINARY_DOWNLOAD: '1',
    ELECTRON_OVERRIDE_DIST_PATH: join(home, 'none'),
  });
  const address = await waitForUrl(run);
  await vi.waitFor(() => expect(existsSync(opened)).toBe(true), { timeout: 10_000 });
  const [reason, ...otherLines] = run.err().split(/(?<=\n)/);
  expect(reason).toMatch(/^zooscope: ELECTRON_OVERRIDE_DIST_PATH names .*\. Starting the browser version instead\n$/);
  expect(otherLines.join('')).toMatch(FIRST_START_MESSAGE);
  const [, url = ''] = /^--app=(\S+)\n$/.exec(readFileSync(opened, 'utf8')) ?? [];
  expect(new URL(url).origin).toBe(new URL(address).origin);
  expect(url).not.toBe(address);
  expect((await fetch(url, { redirect: 'manual' })).status).toBe(303);
  expect((await fetch(url, { redirect: 'manual' })).status).toBe(401);
  expect((await fetch(address, { redirect: 'manual' })).status).toBe(303);

  // No page is connected, as if the user had closed the window, so the next ensemble needs a new one.
  expect(await start(['127.0.0.1:1']).ended).toBe(0);
  await vi.waitFor(() => expect(readFileSync(opened, 'utf8')).not.toContain(url), { timeout: 10_000 });
});

test('server runs one server in the foreground, and exits with 0 on SIGTERM', async () => {
  const port = await pickFreePort();
  const file = join(home, 'zoo.cfg');
  writeFileSync(file, `dataDir=${home}/data\nclientPort=${port}\nclientPortAddress=127.0.0.1\n`);
  const run = start(['server', '-Dzookeeper.4lw.commands.whitelist=*', '-D', 'zookeeper.snapCount=1000', file]);
  await vi.waitFor(async () => expect(await sendFourLetterCommand('127.0.0.1', port, 'ruok', 1_000)).toBe('imok'), {
    timeout: 60_000,
    interval: 100,
  });
  run.child.kill('SIGTERM');
  expect(await run.ended).toBe(0);
});

test('on a console that cannot be read, commands fail instead of skipping their input or a question', async () => {
  const ensemble = start(['ensemble', '--servers', '1', '--client-port', '0', '--dir', join(home, 'zk'), '--json']);
  await vi.waitFor(() => expect(ensemble.out()).toContain('\n'), { timeout: 60_000 });
  const { connect } = JSON.parse(ensemble.out()) as { connect: string };
  const run = async (...args: string[]): Promise<[number | string, string]> => {
    const command = start(args, { ZOOSCOPE_NO_CONSOLE_INPUT: '1' });
    return [await command.ended, command.err()];
  };
  const znodes = ['/empty', '/full', ...Array.from({ length: 30 }, (_, n) => `/full/${n}`)];
  expect(await run('sh', connect, '-c', znodes.map((path) => `create ${path}`).join('; '))).toEqual([
    0,
    expect.not.stringContaining('npm'),
  ]);
  for (const args of [
    ['sh', connect],
    ['set', connect, '/empty', '@-'],
    ['delete', connect, '/full', '--recursive'],
  ]) {
    const [code, err] = await run(...args);
    expect([code === 0, err.match(/npm package/g)?.length], err).toEqual([false, 1]);
  }
  expect(await run('get', connect, '/none')).toEqual([1, expect.not.stringContaining('npm')]);
  // Like a scheduled task's console, the null device is neither a file nor a pipe.
  const copy = ['copy', connect, '/empty', connect, '/full', '--policy', 'overwrite', '--remove-extra', '--yes'];
  const env = { ...process.env, ZOOSCOPE_HOME: home, ZOOSCOPE_NO_CONSOLE_INPUT: '1' };
  const scheduled = spawnSync(process.execPath, [CLI_LAUNCHER_PATH, ...copy, '--json'], {
    env,
    stdio: ['ignore', 'pipe', 'ignore'],
    encoding: 'utf8',
  });
  expect([scheduled.status, scheduled.stdout]).toEqual([0, expect.stringContaining('trash')]);
  expect(await run('get', connect, '/full/29')).toEqual([1, expect.any(String)]);
  ensemble.child.kill('SIGTERM');
  await ensemble.ended;
});

test('sh reads an encrypted backup archive with --identity, and explains a missing identity in one line', async () => {
  const archive = buildArchiveWithGap(join(home, 'archive'));
  const identity = await generateX25519Identity();
  const { snapshots, logs } = archive.manifest;
  for (const file of [...snapshots, ...logs]) await archive.encrypt(file, await identityToRecipient(identity));
  writeFileSync(join(home, 'identity'), identity);
  const read = start(['sh', archive.path, '--identity', join(home, 'identity'), '-c', 'get /n12; get /none']);
  const locked = start(['sh', archive.path, 'get', '/n12']);
  expect([await read.ended, read.out()]).toEqual([1, 'data']);
  expect(read.err()).toMatch(/as of .*0x400000002[^]*\/none/);
  expect(await locked.ended).toBe(2);
  expect(locked.err()).toMatch(/^[^\n]*--identity[^\n]*\n$/);
});
