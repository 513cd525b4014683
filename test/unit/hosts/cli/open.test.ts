/** Tests the `open` command on different platforms, using a fake host system. */

import { mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { AppFilePaths } from '#app/shared/node/app-files.ts';
import { openBrowser } from '#hosts/cli/browser.ts';
import { runDesktopApp, type DesktopLaunchResult } from '#hosts/cli/desktop.ts';
import {
  hasDisplay,
  createOperatingSystemAdapter,
  type OperatingSystemAdapter,
  type ProgramExitStatus,
} from '#app/shared/cli/host-system.ts';
import { removeTemporaryDirectory, createTemporaryDirectory } from '#test/support/process-guard.ts';
import { posixTest, skipWithoutSymlinks } from '#test/support/platform.ts';

interface FakeMachine extends OperatingSystemAdapter {
  readonly ran: string[][];
  readonly started: string[][];
}

interface FakeMachineOptions {
  readonly platform?: string;
  readonly env?: Record<string, string>;
  readonly programs?: readonly string[];
  readonly ends?: (command: string, args: readonly string[]) => Partial<ProgramExitStatus>;
  readonly startable?: boolean;
}

function createFakeMachine({
  platform = 'linux',
  env = { DISPLAY: ':0' },
  programs = [],
  ends,
  startable = true,
}: FakeMachineOptions): FakeMachine {
  const ran: string[][] = [];
  const started: string[][] = [];
  return {
    ran,
    started,
    platform,
    env,
    find: (name) => (programs.includes(name) ? `/bin/${name}` : null),
    run(command, args) {
      ran.push([command, ...args]);
      return Promise.resolve({ code: 0, signal: null, ranMs: 60_000, ...ends?.(command, args) });
    },
    start(command, args) {
      started.push([command, ...args]);
      return Promise.resolve(startable);
    },
  };
}

describe('hasDisplay', () => {
  test.each([
    ['linux', {}, false],
    ['linux', { DISPLAY: '' }, false],
    ['linux', { DISPLAY: ':1' }, true],
    ['linux', { WAYLAND_DISPLAY: 'wayland-0' }, true],
    ['darwin', {}, true],
    ['win32', {}, true],
  ])('on %s with %j returns %s', (platform, env, expected) => {
    expect(hasDisplay({ platform, env })).toBe(expected);
  });
});

describe('the desktop app', () => {
  let root: string;
  let files: AppFilePaths;
  let printed: string[];

  beforeEach(() => {
    root = createTemporaryDirectory();
    printed = [];
    files = {
      root,
      version: '1',
      view: '',
      preload: '',
      serverEntry: '',
      cliEntry: '',
      resources: '',
      desktopEntry: join(root, 'out', 'main', 'main.js'),
      chunks: '',
    };
    touch(files.desktopEntry);
  });
  afterEach(() => removeTemporaryDirectory(root));

  const touch = (file: string, text = ''): void => {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text);
  };
  const electronFile = (name: string): string => join(root, 'node_modules', 'electron', name);
  const installElectron = (): void => {
    touch(electronFile('package.json'), '{"version":"45.4.1"}');
    touch(electronFile('dist/version'), 'v45.4.1');
    touch(electronFile('path.txt'), 'electron');
    touch(electronFile('dist/electron'));
  };
  const run = (machine: OperatingSystemAdapter, signal = new AbortController().signal): Promise<DesktopLaunchResult> =>
    runDesktopApp({ machine, files, signal, print: (line) => printed.push(line) });

  test('receives the file to open as a file URL', async () => {
    installElectron();
    const machine = createFakeMachine({});
    await runDesktopApp({
      machine,
      files,
      signal: new AbortController().signal,
      print: () => undefined,
      file: join(root, 'of today'),
    });
    expect(machine.ran).toStrictEqual([
      [electronFile('dist/electron'), files.desktopEntry, `${pathToFileURL(root).href}/of%20today`],
    ]);
  });

  test.each([
    ['linux', 'ran'],
    ['darwin', 'ran'],
    ['win32', 'started'],
  ] as const)('passes the file to its own executable when packaged on %s', async (platform, list) => {
    const machine = createFakeMachine({ platform });
    const end = await runDesktopApp({
      machine,
      files: { ...files, root: join(root, 'app.asar') },
      signal: new AbortController().signal,
      print: () => undefined,
      file: join(root, 'of today'),
    });
    expect(end).toStrictEqual({ kind: 'ended', exitCode: 0 });
    expect(machine[list]).toStrictEqual([[process.execPath, `${pathToFileURL(root).href}/of%20today`]]);
  });

  test.each([
    ['linux', 'run', { env: { ZOOSCOPE_STARTUP_TARGET: '{"connect":"zk1"}' } }],
    ['win32', 'start', { ZOOSCOPE_STARTUP_TARGET: '{"connect":"zk1"}' }],
  ] as const)('receives an ensemble in its environment on %s', async (platform, method, expected) => {
    const machine = createFakeMachine({ platform });
    const spy = vi.spyOn(machine, method);
    await runDesktopApp({
      machine,
      files: { ...files, root: join(root, 'app.asar') },
      signal: new AbortController().signal,
      print: () => undefined,
      ensemble: { connect: 'zk1' },
    });
    expect(spy.mock.calls).toMatchObject([[process.execPath, [], expected]]);
  });

  test('runs with the installed Electron binary and returns its exit code', async () => {
    installElectron();
    const machine = createFakeMachine({ ends: () => ({ code: 3 }) });
    expect(await run(machine)).toStrictEqual({ kind: 'ended', exitCode: 3 });
    expect(machine.ran).toStrictEqual([[electronFile('dist/electron'), files.desktopEntry]]);
    expect(printed).toStrictEqual([]);
  });

  test('downloads Electron if it is missing, and says so', async () => {
    touch(electronFile('install.js'));
    const machine = createFakeMachine({
      ends(_command, [script]) {
        if (script?.endsWith('install.js')) installElectron();
        return {};
      },
    });
    expect(await run(machine)).toStrictEqual({ kind: 'ended', exitCode: 0 });
    expect(machine.ran.map(([, script]) => script)).toStrictEqual([electronFile('install.js'), files.desktopEntry]);
    expect(printed).toStrictEqual([
      'downloading Electron (about 120 MB, first run only)',
      expect.stringContaining('set ELECTRON_MIRROR'),
    ]);
  });

  posixTest('starts as an app even if ELECTRON_RUN_AS_NODE is inherited from another Electron app', async () => {
    skipWithoutSymlinks();
    installElectron();
    rmSync(electronFile('dist/electron'));
    symlinkSync(process.execPath, electronFile('dist/electron'));
    touch(files.desktopEntry, "process.exit('ELECTRON_RUN_AS_NODE' in process.env ? 1 : 0)");
    vi.stubEnv('ELECTRON_RUN_AS_NODE', '1');
    const end = await run({ ...createOperatingSystemAdapter(), env: { DISPLAY: ':0' } });
    vi.unstubAllEnvs();
    expect(end).toStrictEqual({ kind: 'ended', exitCode: 0 });
  });

  test('downloads Electron again if the installed version differs', async () => {
    installElectron();
    touch(electronFile('dist/version'), 'v44.0.0');
    touch(electronFile('install.js'));
    const machine = createFakeMachine({ ends: () => ({ code: 1 }) });
    expect(await run(machine)).toMatchObject({ kind: 'missing' });
    expect(machine.ran.map(([, script]) => script)).toStrictEqual([electronFile('install.js')]);
  });

  test.each<[string, string, FakeMachineOptions, () => void]>([
    [
      'without a display, and fetches nothing',
      'no display is available',
      { env: {} },
      () => touch(electronFile('install.js')),
    ],
    [
      'without its package',
      'the desktop app is not included in this package (see docs/install.md)',
      {},
      () => undefined,
    ],
    [
      'when it cannot be fetched',
      'Electron is not installed',
      { ends: () => ({ code: 1 }) },
      () => touch(electronFile('install.js')),
    ],
    [
      'when its program exits immediately',
      'Electron could not open a window',
      { ends: () => ({ code: null, signal: 'SIGTRAP', ranMs: 300 }) },
      () => installElectron(),
    ],
    [
      'when its program cannot be started',
      'Electron could not open a window',
      { ends: () => ({ code: null, ranMs: 1 }) },
      () => installElectron(),
    ],
    [
      'when it shows no window, however late',
      'Electron could not open a window',
      { ends: () => ({ code: 69 }) },
      () => installElectron(),
    ],
  ])('is reported as unavailable %s', async (_when, what, machineOptions, prepare) => {
    prepare();
    const machine = createFakeMachine(machineOptions);
    expect(await run(machine)).toStrictEqual({ kind: 'missing', what });
    if (machineOptions.env !== undefined) expect(machine.ran).toStrictEqual([]);
  });

  test.each([
    ['linux', 'electron'],
    ['darwin', 'Electron.app/Contents/MacOS/Electron'],
    ['win32', 'electron.exe'],
  ])('is found in ELECTRON_OVERRIDE_DIST_PATH on %s', async (platform, name) => {
    touch(electronFile('package.json'));
    touch(join(root, 'unpacked', name));
    const env = { DISPLAY: ':0', ELECTRON_OVERRIDE_DIST_PATH: join(root, 'unpacked') };
    const machine = createFakeMachine({ platform, env });
    await run(machine);
    expect(machine.ran).toStrictEqual([[join(root, 'unpacked', name), files.desktopEntry]]);
  });

  test('is not downloaded if ELECTRON_OVERRIDE_DIST_PATH names the wrong folder', async () => {
    touch(electronFile('install.js'));
    const machine = createFakeMachine({ env: { DISPLAY: ':0', ELECTRON_OVERRIDE_DIST_PATH: join(root, 'typo') } });
    expect(await run(machine)).toMatchObject({
      kind: 'missing',
      what: expect.stringMatching(/DIST_PATH names .*typo/),
    });
    expect(machine.ran).toStrictEqual([]);
  });

  test('advises a move if the sandbox is refused in a path with spaces', async () => {
    for (const name of ['electron', 'chrome-sandbox']) touch(join(root, 'my code', name));
    touch(electronFile('package.json'));
    const machine = createFakeMachine({
      env: { DISPLAY: ':0', ELECTRON_OVERRIDE_DIST_PATH: join(root, 'my code') },
      programs: ['unshare'],
      ends: (command) => (command === '/bin/unshare' ? { code: 1 } : { code: null, signal: 'SIGTRAP', ranMs: 300 }),
    });
    expect(await run(machine)).toMatchObject({ what: expect.stringContaining('path without spaces') });
  });

  test.each([
    [
      'refused',
      1,
      { code: null, signal: 'SIGTRAP' },
      /run `sudo chown root (.+chrome-sandbox'?) && sudo chmod 4755 \1`$/,
    ],
    ['allowed', 0, { code: null, signal: 'SIGTRAP' }, /^Electron could not open a window$/],
    ['refused, but a library is missing', 1, { code: 127 }, /^Electron could not open a window$/],
  ] as const)('explains a failed start where user namespaces are %s', async (_state, code, end, what) => {
    installElectron();
    touch(electronFile('dist/chrome-sandbox'));
    const machine = createFakeMachine({
      programs: ['unshare'],
      ends: (command) => (command === '/bin/unshare' ? { code } : { ...end, ranMs: 300 }),
    });
    expect(await run(machine)).toStrictEqual({ kind: 'missing', what: expect.stringMatching(what) });
  });

  test('is not downloaded if ELECTRON_SKIP_BINARY_DOWNLOAD is set', async () => {
    touch(electronFile('install.js'));
    const machine = createFakeMachine({ env: { DISPLAY: ':0', ELECTRON_SKIP_BINARY_DOWNLOAD: '1' } });
    expect(await run(machine)).toMatchObject({ kind: 'missing' });
    expect(machine.ran).toStrictEqual([]);
  });

  test('is not reported as unavailable when it was stopped on purpose', async () => {
    installElectron();
    const abort = new AbortController();
    const machine = createFakeMachine({
      ends() {
        abort.abort();
        return { code: null, signal: 'SIGTERM', ranMs: 100 };
      },
    });
    expect(await run(machine, abort.signal)).toStrictEqual({ kind: 'ended', exitCode: 0 });
  });
});

describe('openBrowser', () => {
  const url = 'http://127.0.0.1:1/?token=x';

  test('prefers Chromium or Chrome as an app window', async () => {
    const machine = createFakeMachine({ programs: ['google-chrome', 'xdg-open'] });
    expect(await openBrowser(machine, url)).toBe(true);
    expect(machine.started).toStrictEqual([['/bin/google-chrome', `--app=${url}`]]);
  });

  test('uses Edge on Windows', async () => {
    const edge = join('C:\\Program Files (x86)', 'Microsoft', 'Edge', 'Application', 'msedge.exe');
    const machine = createFakeMachine({
      platform: 'win32',
      programs: [edge, 'rundll32'],
      env: { 'ProgramFiles(x86)': 'C:\\Program Files (x86)' },
    });
    expect(await openBrowser(machine, url)).toBe(true);
    expect(machine.started).toStrictEqual([[expect.stringContaining('msedge.exe'), `--app=${url}`]]);
  });

  test('falls back to the default browser', async () => {
    const machine = createFakeMachine({ programs: ['xdg-open'] });
    expect(await openBrowser(machine, url)).toBe(true);
    expect(machine.started).toStrictEqual([['/bin/xdg-open', url]]);
    const mac = createFakeMachine({ platform: 'darwin', programs: ['open'] });
    await openBrowser(mac, url);
    expect(mac.started).toStrictEqual([['/bin/open', url]]);
    const windows = createFakeMachine({ platform: 'win32', programs: ['rundll32'] });
    await openBrowser(windows, url);
    expect(windows.started).toStrictEqual([['/bin/rundll32', 'url.dll,FileProtocolHandler', url]]);
  });

  test('returns false if no browser can be started', async () => {
    expect(await openBrowser(createFakeMachine({}), url)).toBe(false);
    const machine = createFakeMachine({ programs: ['chromium', 'xdg-open'], startable: false });
    expect(await openBrowser(machine, url)).toBe(false);
    expect(machine.started).toHaveLength(2);
  });
});
