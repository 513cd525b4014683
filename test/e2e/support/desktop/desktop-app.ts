/**
 * The desktop app, built, under plain Node: a stand-in takes the place of the module `electron`, and a page of Chromium
 * that of its window. It shows what our main process, preload and view do together; nothing of Electron's own binary.
 * Must hold: the process ends with the test.
 */

import { fork } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer, type AddressInfo, type Server } from 'node:net';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { transformWithOxc } from 'vite';
import { expect } from 'vitest';
import { PROFILE_DEFAULTS } from '../../../../src/contract/connections.ts';
import { guardProcess, removeTemporaryDirectory, temporaryDirectory } from '../../../support/process-guard.ts';
import { zooscope } from '../../hosts-support.ts';
import { eventually } from '../workbench.ts';
import type { FromMain, ToMain } from './messages.ts';
import { PageWindow } from './page-window.ts';

const MAIN = fileURLToPath(new URL('../../../../out/main/main.js', import.meta.url));

/** What the main process asked of the system, or told it. */
export interface Told {
  readonly what: string;
  readonly args: readonly unknown[];
}

export interface DesktopOptions {
  /** Saved as a connection; without one there is one to a door of this test that answers nobody. */
  readonly connect?: string;
  /** Of an app that has ended; the test removes it. */
  readonly home?: string;
  /** After the program's name. */
  readonly args?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
}

export interface Desktop {
  readonly home: string;
  readonly pid: number;
  readonly page: Page;
  readonly told: readonly Told[];
  readonly err: () => string;
  /** What the person says to a dialog, by its name; one without an answer stays open. */
  readonly answers: Map<string, (...args: never[]) => unknown>;
  /** The exit code, or the signal that ended it. */
  readonly ended: Promise<number | string>;
  /** The arguments of all that was told under a name. */
  toldOf(what: string): (readonly unknown[])[];
  /** An event of the system, such as `app` `second-instance`. */
  emit(
    of: 'app' | 'powerMonitor' | 'nativeTheme' | 'menuBar' | 'notification' | 'window',
    event: string,
    ...args: unknown[]
  ): void;
  contents(event: string, ...args: unknown[]): void;
  clickClose(): void;
  crash(reason?: string): Promise<void>;
  kill(signal: 'SIGTERM' | 'SIGINT'): void;
  /** Whatever state it is in. */
  stop(): Promise<void>;
}

let folder: string | undefined;

/** The stand-in as plain JavaScript, and what has Node take it for `electron`; made once for a test file. */
async function standIn(): Promise<string> {
  if (folder !== undefined) return join(folder, 'take-place.mjs');
  folder = temporaryDirectory();
  // Builds what is missing or older than its sources.
  await zooscope(folder, ['--version']).ended;
  const source = fileURLToPath(new URL('electron-module.ts', import.meta.url));
  writeFileSync(join(folder, 'electron.mjs'), (await transformWithOxc(readFileSync(source, 'utf8'), source)).code);
  writeFileSync(
    join(folder, 'hook.mjs'),
    `export const resolve = (name, context, next) =>
    name === 'electron' ? { url: new URL('electron.mjs', import.meta.url).href, shortCircuit: true } : next(name, context);`,
  );
  writeFileSync(
    join(folder, 'take-place.mjs'),
    "import { register } from 'node:module'; register('./hook.mjs', import.meta.url);",
  );
  return join(folder, 'take-place.mjs');
}

/** A data directory with one saved connection: without one, the first start makes three servers. */
export function homeWith(connectString: string): string {
  const home = temporaryDirectory();
  const profile = {
    ...PROFILE_DEFAULTS,
    id: 'orders',
    name: 'orders',
    connectString,
    keptSecrets: [],
    labId: null,
    lastOpenedMs: null,
  };
  writeFileSync(join(home, 'profiles.json'), JSON.stringify({ schema: 2, profiles: [profile] }));
  return home;
}

/** A door of our own that lets nobody in: a connection that is only looked at leads to it. */
async function closedDoor(): Promise<Server> {
  const server = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1');
  await once(server, 'listening');
  return server;
}

/** Starts it, and waits until its page has been loaded, or it has ended. */
export async function startDesktop(browser: Browser, options: DesktopOptions = {}): Promise<Desktop> {
  const { args = [], env = {} } = options;
  const door = await closedDoor();
  const home = options.home ?? homeWith(options.connect ?? `127.0.0.1:${(door.address() as AddressInfo).port}`);
  const child = fork(MAIN, [...args], {
    execArgv: ['--import', await standIn()],
    env: { ...process.env, ZOOSCOPE_HOME: home, ZOOSCOPE_EXPORTS: join(home, 'exports'), ...env },
    stdio: ['ignore', 'inherit', 'pipe', 'ipc'],
    serialization: 'advanced',
  });
  guardProcess(child);
  let err = '';
  child.stderr?.setEncoding('utf8').on('data', (text: string) => (err += text));
  const ended = new Promise<number | string>((resolve) => {
    child.once('close', (code, signal) => resolve(code ?? signal ?? 'gone'));
  });
  const say = (message: ToMain): void => {
    if (child.connected) child.send(message, () => undefined);
  };
  const told: Told[] = [];
  const answers: Desktop['answers'] = new Map();
  const window = new PageWindow(1, say);
  child.on('message', (message: FromMain) => {
    if (message.kind === 'told') {
      told.push(message);
      const answer = answers.get(message.what);
      if (message.reply !== null && answer !== undefined)
        say({ kind: 'reply', reply: message.reply, value: answer(...(message.args as never[])) });
    } else if (message.kind === 'load') void window.load(browser, message);
    else if (message.kind === 'reload') void window.reload();
    else if (message.kind === 'close') void window.close(message.atOnce);
    else if (message.kind === 'send') window.send(message);
    else window.answer(message);
  });

  const desktop: Desktop = {
    home,
    told,
    answers,
    ended,
    pid: child.pid ?? 0,
    err: () => err,
    get page() {
      return window.page;
    },
    toldOf: (what) => told.filter((one) => one.what === what).map((one) => one.args),
    emit: (of, event, ...rest) => say({ kind: 'event', of, event, args: rest }),
    contents: (event, ...rest) => say({ kind: 'contents', window: 1, event, args: rest }),
    clickClose: () => say({ kind: 'closeButton', window: 1 }),
    crash: (reason = 'crashed') => window.crash(reason),
    kill: (signal) => void child.kill(signal),
    async stop() {
      child.kill('SIGKILL');
      await ended;
      await window.close(true);
      door.close();
      if (options.home === undefined) removeTemporaryDirectory(home);
    },
  };
  await Promise.race([
    ended,
    eventually(
      () =>
        expect(
          told.map(({ what }) => what),
          err,
        ).toContain('show'),
      30_000,
    ),
  ]);
  return desktop;
}
