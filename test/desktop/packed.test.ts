/**
 * Tests the desktop packages with real Electron. The first suite runs on Linux, macOS and Windows, and the other suites
 * need Linux. The packages are built once for this file, unless ZOOSCOPE_PACKAGES names a directory that already
 * contains them.
 */

import { execFileSync, spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, existsSync, lstatSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import {
  createAndOpenConnection,
  getValueEditor,
  retryUntilPasses,
  navigateToNode,
  getTreeRow,
  clickTreeRowMenuItem,
  saveNodeValue,
  waitForEditorText,
} from '../e2e/support/workbench.ts';
import { startApacheStandalone } from '../support/apache.ts';
import { pickFreePort } from '../support/ports.ts';
import { killPidOnExit, killChildOnExit, createTemporaryDirectory } from '../support/process-guard.ts';
import { restoreExtraCaCertificates } from '../support/registry.ts';
import { describeWithPrerequisites, arePrerequisitesMandatory } from '../support/requirements.ts';
import type { ServerGroupHandle } from '../support/server-group.ts';
import { attachToWindow, CHROMIUM_FLAGS, createDataDirectoryWithProfile } from './support/app.ts';
import {
  findReasonNotToInstallDeb,
  findLinkedLibraries,
  installDeb,
  listInstalledDebPaths,
  purgeDeb,
  readDebDependencies,
} from './support/deb.ts';
import {
  findLinuxPackage,
  listProcessTree,
  prepareDesktopPackages,
  unpackApp,
  type UnpackedApp,
} from './support/packages.ts';
import { DesktopSession } from './support/session.ts';
import { closeWindow } from './support/window.ts';

const { version } = JSON.parse(readFileSync(join(import.meta.dirname, '../../package.json'), 'utf8')) as {
  version: string;
};
const IS_LINUX = process.platform === 'linux';
const IS_WINDOWS = process.platform === 'win32';
const DESKTOP_ENTRY = '/usr/share/applications/zooscope.desktop';
const BUILD_TIMEOUT_MS = 900_000;

let packages: string;
let unpacked: UnpackedApp;
/**
 * The private desktop session, which exists only on Linux. On other systems, the tests use the desktop of the current
 * user.
 */
let session: DesktopSession;

interface RunningProgram {
  readonly child: ChildProcess;
  readonly output: () => string;
  readonly exitCode: Promise<unknown>;
}

function start(program: string, args: readonly string[], env: Readonly<Record<string, string>> = {}): RunningProgram {
  const stdio = ['ignore', 'pipe', 'pipe'] satisfies ('ignore' | 'pipe')[];
  const options = { stdio, env: { ...process.env, ...env } };
  let child: ChildProcess;
  if (IS_LINUX) child = session.spawn(program, args, { stdio, env });
  else if (program.endsWith('.cmd')) child = spawn(`"${[program, ...args].join('" "')}"`, { ...options, shell: true });
  else child = spawn(program, args, options);
  killChildOnExit(child);
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream?.setEncoding('utf8').on('data', (text: string) => (output += text));
  return { child, output: () => output, exitCode: once(child, 'close').then(([code]: unknown[]) => code) };
}

/** Runs a program, expects it to succeed, and returns its standard output and error. */
async function run(...args: Parameters<typeof start>): Promise<string> {
  const { exitCode, output } = start(...args);
  expect(await exitCode, output()).toBe(0);
  return output();
}

const createEnvironment = (): Record<string, string> => ({
  ZOOSCOPE_HOME: IS_LINUX ? session.createDirectory('data') : createTemporaryDirectory(),
  ZOOSCOPE_KEYCHAIN: 'no',
});

function testUnpackedApp(): void {
  test('the command prints its version, and the help of open', async () => {
    expect((await run(unpacked.command, ['--version'])).trim()).toBe(version);
    expect(await run(unpacked.command, ['open', '--help'])).toContain('Usage: zooscope open');
  });

  test('ensemble --exec runs a server, and a command that does not inherit ELECTRON_RUN_AS_NODE', async () => {
    const args = ['ensemble', '--servers', '1', '--exec', IS_WINDOWS ? 'set' : 'env'];
    const output = await run(unpacked.command, args, createEnvironment());
    expect(output).toContain('ZOOKEEPER_CONNECT=127.0.0.1:');
    expect(output).not.toContain('ELECTRON_RUN_AS_NODE');
  });

  test('the window opens the sample tree on local servers, and the app exits with it', async () => {
    const port = await pickFreePort();
    const app = start(unpacked.program, [...CHROMIUM_FLAGS, `--remote-debugging-port=${port}`], createEnvironment());
    const page = await attachToWindow(port).catch((cause: unknown) => {
      throw new Error(`The app did not open its window.\n${app.output()}`, { cause });
    });
    await page.getByRole('treeitem').nth(2).waitFor({ timeout: 90_000 });
    await page.close();
    expect(await app.exitCode).toBe(0);
  });
}

function testLinuxCommand(): void {
  test('runs through a relative symbolic link, and reports a missing file', async () => {
    symlinkSync(unpacked.command, join(session.home, 'first'));
    symlinkSync('first', join(session.home, 'second'));
    const { exitCode, output } = start(join(session.home, 'second'), ['open', 'missing.jsonl'], createEnvironment());
    expect(await exitCode).toBe(1);
    expect(output()).toContain('missing.jsonl: no such file or directory');
  });

  test('serves the app to a browser if no display is available', async () => {
    const env = {
      ...createEnvironment(),
      ZOOSCOPE_HOME: createDataDirectoryWithProfile(session, '127.0.0.1:1'),
      DISPLAY: '',
    };
    const { child, exitCode, output } = start(unpacked.command, [], env);
    const url = await retryUntilPasses(() => {
      const address = /^Zooscope: (\S+)\n/m.exec(output())?.[1];
      expect(address, output()).toBeDefined();
      return new URL(address!);
    }, 60_000);
    expect(output()).toContain('no display is available');
    const login = await fetch(url, { redirect: 'manual' });
    const cookie = login.headers.getSetCookie().map((header) => header.split(';')[0]);
    const page = await fetch(url.origin, { headers: { cookie: cookie.join('; ') } });
    expect(await page.text()).toContain('<title>Zooscope</title>');
    child.kill('SIGTERM');
    expect(await exitCode).toBe(0);
  });

  test('runs a detached ensemble, and passes no ELECTRON_RUN_AS_NODE to ssh and kubectl', async () => {
    const env = createEnvironment();
    const directory = ['--dir', session.createDirectory('ensemble')];
    const shape = ['--servers', '1', '--client-port', '0', '--json'];
    const started = await session.run(unpacked.command, ['ensemble', '--detach', ...shape, ...directory], env);
    onTestFinished(async () => void (await run(unpacked.command, ['ensemble', '--stop', ...directory], env)));
    const { connect: servers } = JSON.parse(started) as { connect: string };
    expect(await run(unpacked.command, ['sh', servers, 'ls', '/'], env)).toContain('zookeeper');

    for (const [variable, flags] of [
      ['ZOOSCOPE_SSH', ['--ssh', 'localhost']],
      ['ZOOSCOPE_KUBECTL', ['--kube-context', 'test']],
    ] as const) {
      const spy = join(session.createDirectory('spy'), 'program');
      writeFileSync(spy, '#!/bin/sh\nenv >> "$0.env"\nexit 127\n', { mode: 0o755 });
      await start(unpacked.command, ['sh', ...flags, servers, 'ls', '/'], { ...env, [variable]: spy }).exitCode;
      expect(readFileSync(`${spy}.env`, 'utf8'), variable).not.toContain('ELECTRON_RUN_AS_NODE');
    }
  });

  test('runs a lab script, and passes no ELECTRON_RUN_AS_NODE to its programs', async () => {
    const script = join(session.home, 'script.lab');
    writeFileSync(script, "servers 2\nexec sh -c 'env > lab.env'\n");
    await run(unpacked.command, ['lab', 'run', script], createEnvironment());
    const variables = readFileSync(join(session.home, 'lab.env'), 'utf8');
    expect(variables).toContain('ZOOKEEPER_CONNECT=');
    expect(variables).not.toContain('ELECTRON_RUN_AS_NODE');
  });
}

/** The tests build on each other: they follow one installation from its start to its removal. */
function testInstalledDeb(): void {
  let apache: ServerGroupHandle;
  let installedPaths: string[];
  let page: Page;
  let mainPid: number;
  let rendererPid: number;
  let releasePid = (): void => undefined;
  let exportFile: string;

  beforeAll(async () => {
    apache = await startApacheStandalone();
    installDeb(findLinuxPackage(packages, 'deb'));
    installedPaths = listInstalledDebPaths();
    Object.assign(session.env, createEnvironment(), {
      ZOOSCOPE_HOME: createDataDirectoryWithProfile(session, '127.0.0.1:1'),
    });
    exportFile = join(session.createDirectory('exports'), '配置 backup.jsonl');
  });
  afterAll(async () => {
    purgeDeb();
    await apache.stopAll();
  });

  test('depends on every library that its binaries link to', () => {
    const dependencies = readDebDependencies(findLinuxPackage(packages, 'deb'));
    const libraries = findLinkedLibraries('/opt/Zooscope');
    expect([...libraries.keys()]).toEqual(expect.arrayContaining(['libasound.so.2', 'libgbm.so.1']));
    expect([...libraries].filter(([, owners]) => !owners.some((name) => dependencies.includes(name)))).toEqual([]);
  });

  test('puts the zooscope command on PATH', async () => {
    await run('zooscope', ['sh', apache.connectString, 'create', '/config', 'old']);
    await run('zooscope', ['sh', apache.connectString, 'create', '/config/child', 'value']);
  });

  test('starts from its desktop entry, and edits a znode on an Apache server', async () => {
    expect(execFileSync('desktop-file-validate', [DESKTOP_ENTRY], { encoding: 'utf8' })).toBe('');
    // Flags cannot be passed when a .desktop file is launched. So the test launches a copy of the file that has the
    // flags in its Exec line.
    const port = await pickFreePort();
    const flags = [...CHROMIUM_FLAGS, `--remote-debugging-port=${port}`].join(' ');
    const entry = join(session.home, 'zooscope.desktop');
    writeFileSync(entry, readFileSync(DESKTOP_ENTRY, 'utf8').replace(' %U', ` ${flags} %U`));
    session.spawn('gio', ['launch', entry]);
    page = await attachToWindow(port);
    const devtools = await page.context().browser()!.newBrowserCDPSession();
    const { processInfo } = await devtools.send('SystemInfo.getProcessInfo');
    mainPid = processInfo.find(({ type }) => type === 'browser')!.id;
    rendererPid = processInfo.find(({ type }) => type === 'renderer')!.id;
    releasePid = killPidOnExit(mainPid);

    await createAndOpenConnection(page, {
      name: 'apache',
      connectString: apache.connectString,
      environment: 'Development',
    });
    await navigateToNode(page, '/config');
    await waitForEditorText(page, '/config', 'old');
    await getValueEditor(page, '/config').focus();
    await page.keyboard.press('Control+End');
    await page.keyboard.insertText(' and new');
    await saveNodeValue(page, '/config');
    expect(await run('zooscope', ['sh', apache.connectString, 'get', '/config'])).toContain('old and new');
  });

  test('runs no process as root or with --no-sandbox, and confines the renderer', () => {
    const processes = listProcessTree(mainPid);
    expect(processes.filter(({ commandLine }) => commandLine.includes('--no-sandbox'))).toEqual([]);
    expect(processes.filter(({ status }) => /^Uid:\t0\t/m.test(status))).toEqual([]);
    const renderer = processes.find(({ pid }) => pid === rendererPid);
    expect(renderer?.status).toMatch(/^NSpid:\t\d+\t\d+/m);
    expect(renderer?.status).toMatch(/^Seccomp:\t2$/m);
  });

  test('exports a subtree', async () => {
    await clickTreeRowMenuItem(page, '/config', 'Export…');
    const dialog = page.getByRole('dialog', { name: 'Export config' });
    const field = dialog.getByLabel('File on this machine');
    await retryUntilPasses(async () => expect(await field.inputValue()).toContain('config-'));
    await field.fill(exportFile);
    await dialog.getByRole('button', { name: 'Export', exact: true }).click();
    await retryUntilPasses(() => expect(readFileSync(exportFile, 'utf8')).toContain('"end":true,"nodes":2'), 60_000);
    expect(readFileSync(exportFile, 'utf8')).toContain('old and new');
  });

  test('opens an export through its MIME type, and does not claim other JSON Lines files', async () => {
    await run('gio', ['open', exportFile]);
    await page.getByRole('tab', { name: '配置 backup.jsonl', selected: true }).waitFor();
    await getTreeRow(page, '/child').waitFor();
    const other = join(session.home, 'other.jsonl');
    writeFileSync(other, '{"level":"info"}\n');
    expect(await run('gio', ['info', '--attributes=standard::content-type', other])).not.toContain('x-zooscope');
  });

  test('opens the file of `zooscope open FILE`, whatever its extension', async () => {
    copyFileSync(exportFile, join(session.home, 'a copy.bak'));
    session.giveToUser(join(session.home, 'a copy.bak'));
    // The terminal of VS Code may set ELECTRON_RUN_AS_NODE, and the command must still work.
    await run('zooscope', ['open', 'a copy.bak'], { ELECTRON_RUN_AS_NODE: '1' });
    await page.getByRole('tab', { name: 'a copy.bak', selected: true }).waitFor();
  });

  test('fills in a new connection from a zk:// link', async () => {
    await run('xdg-open', [`zk://${apache.connectString}/linked`]);
    const servers = page
      .getByRole('dialog', { name: 'New connection' })
      .getByLabel('Connection string', { exact: true });
    await retryUntilPasses(
      async () => expect(await servers.inputValue()).toBe(`${apache.connectString}/linked`),
      60_000,
    );
    await page.keyboard.press('Escape');
  });

  test('leaves no process, file or association behind after its removal', async () => {
    const pids = listProcessTree(mainPid).map(({ pid }) => pid);
    await closeWindow(session);
    await retryUntilPasses(() => expect(pids.flatMap(listProcessTree)).toEqual([]), 60_000);
    releasePid();
    const generated = [
      '/usr/bin/zooscope-desktop',
      '/etc/alternatives/zooscope-desktop',
      '/usr/share/mime/application/x-zooscope-export.xml',
    ];
    const isPresent = (path: string): boolean => lstatSync(path, { throwIfNoEntry: false }) !== undefined;
    expect(generated.filter(isPresent)).toEqual(generated);
    expect(purgeDeb()).not.toContain('update-alternatives');
    const ownPaths = installedPaths.filter((path) => /zooscope/i.test(path));
    expect([...ownPaths, ...generated, '/etc/apparmor.d/zooscope-desktop'].filter(isPresent)).toEqual([]);
    for (const cache of ['/usr/share/applications/mimeinfo.cache', '/usr/share/mime/types'].filter(existsSync))
      expect(readFileSync(cache, 'utf8'), cache).not.toContain('zooscope');
  });
}

function describeInstalledDeb(): void {
  const title = 'the installed deb';
  const obstacle = findReasonNotToInstallDeb();
  if (obstacle === undefined) return describeWithPrerequisites(['java', 'zookeeper'], title, testInstalledDeb);
  if (arePrerequisitesMandatory()) return void test('the deb can be installed', () => expect.fail(obstacle));
  process.stderr.write(`skipped: ${obstacle}\n`);
  describe.skip(title, testInstalledDeb);
}

restoreExtraCaCertificates();

describeWithPrerequisites(IS_LINUX ? ['electron', 'desktop', 'registry'] : ['registry'], 'the desktop packages', () => {
  beforeAll(async () => {
    packages = await prepareDesktopPackages();
    unpacked = await unpackApp(packages);
    if (IS_LINUX) session = await DesktopSession.start();
  }, BUILD_TIMEOUT_MS);

  describe('the unpacked app', testUnpackedApp);
  if (!IS_LINUX) return;
  afterAll(() => session.stop());
  describe('the command in the tar.gz', testLinuxCommand);
  describeInstalledDeb();
});
