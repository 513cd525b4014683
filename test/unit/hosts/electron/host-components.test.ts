/**
 * Tests the Electron host's components with injected dependencies: page lockdown, the app scheme, window placement,
 * menus and open requests.
 */

import { EventEmitter } from 'node:events';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { App, IpcMain, MenuItemConstructorOptions, Shell } from 'electron';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { silentLogger } from '#core/base/logger.ts';
import { createAppSchemeHandler, isAppPageUrl, RENDERER_START_URL } from '#hosts/electron/app-scheme.ts';
import {
  buildRelaunchArguments,
  parseLinksAndFilesToOpen,
  collectOpenRequests,
} from '#hosts/electron/open-requests.ts';
import { IPC_FRAME_CHANNEL, IPC_OPEN_CHANNEL } from '#hosts/electron/channels.ts';
import { holdIpcMessages } from '#hosts/electron/ipc-backlog.ts';
import { lockDownPages, isAllowedExternalUrl } from '#hosts/electron/lock-down.ts';
import type { NativeMenuDefinition } from '#app/shared/contract/window.ts';
import { createAppMenuTemplate } from '#hosts/electron/menu.ts';
import { getTranslation } from '#app/shared/view/i18n/backend-messages.ts';
import '#test/support/messages.ts';
import { getMainProcessTexts } from '#hosts/electron/texts.ts';
import { CONTENT_SECURITY_POLICY } from '#app/shared/node/security-headers.ts';
import { listStaticFiles } from '#app/shared/node/static-files.ts';
import { removeTemporaryDirectory, createTemporaryDirectory } from '#test/support/process-guard.ts';

let folder: string;
beforeEach(() => {
  folder = createTemporaryDirectory();
});
afterEach(() => removeTemporaryDirectory(folder));

describe('isAppPageUrl', () => {
  test.each([RENDERER_START_URL, 'app://zooscope/', 'app://zooscope/index.html?a#b'])('accepts %s', (url) => {
    expect(isAppPageUrl(url)).toBe(true);
  });
  test.each([
    'app://other/index.html',
    'https://zooscope/',
    'file:///index.html',
    'app:zooscope',
    'about:blank',
    '',
    'app://zooscope.evil/',
    'app://zooscope:1/',
  ])('rejects %j', (url) => {
    expect(isAppPageUrl(url)).toBe(false);
  });
});

describe('the app scheme', () => {
  const handler = async (): Promise<ReturnType<typeof createAppSchemeHandler>> => {
    const view = join(folder, 'view');
    mkdirSync(view);
    writeFileSync(join(folder, 'secret.txt'), 'outside');
    writeFileSync(join(view, 'index.html'), '<title>view</title>');
    return createAppSchemeHandler(await listStaticFiles(view));
  };

  test('serves the renderer with the security headers', async () => {
    const response = await (await handler())({ url: RENDERER_START_URL, method: 'GET' });
    expect(response.statusCode).toBe(200);
    expect(response.data).toEqual(Buffer.from('<title>view</title>'));
    expect(response.headers?.['Content-Type']).toBe('text/html; charset=utf-8');
    expect(response.headers?.['Content-Security-Policy']).toBe(CONTENT_SECURITY_POLICY);
  });

  test.each([
    'app://zooscope/../secret.txt',
    'app://zooscope/%2e%2e/secret.txt',
    'app://zooscope/missing',
    'app://other/index.html',
  ])('returns 404 for %s', async (url) => {
    const response = await (await handler())({ url, method: 'GET' });
    expect(response.statusCode).toBe(404);
    expect(response.headers?.['Content-Security-Policy']).toBe(CONTENT_SECURITY_POLICY);
  });

  test('fails the request if the file cannot be read', async () => {
    const handleRequest = await handler();
    rmSync(join(folder, 'view', 'index.html'));
    expect(await handleRequest({ url: RENDERER_START_URL, method: 'GET' })).toEqual({ error: -2 });
  });

  test('rejects a POST request', async () => {
    expect((await (await handler())({ url: RENDERER_START_URL, method: 'POST' })).statusCode).toBe(404);
  });
});

describe('loading the backend', () => {
  test('delivers the IPC messages that arrived earlier once and in order', () => {
    const ipcMain = new EventEmitter();
    const release = holdIpcMessages(ipcMain as IpcMain);
    ipcMain.emit(IPC_OPEN_CHANNEL, 'event');
    ipcMain.emit(IPC_FRAME_CHANNEL, 'event', 1);
    const received: unknown[] = [];
    for (const channel of [IPC_OPEN_CHANNEL, IPC_FRAME_CHANNEL]) ipcMain.on(channel, (...args) => received.push(args));
    release();
    ipcMain.emit(IPC_FRAME_CHANNEL, 'event', 2);
    release();
    expect(received).toEqual([['event'], ['event', 1], ['event', 2]]);
  });
});

// These cases use a mock of Electron. In real Electron, another check would block the action first, or the test would
// open a real browser.
describe('the page lockdown', () => {
  type OpenHandler = (details: { url: string }) => unknown;
  const openPage = (): { contents: EventEmitter; opened: string[]; openWindow: OpenHandler } => {
    const app = new EventEmitter();
    const opened: string[] = [];
    const shell = { openExternal: (url: string) => Promise.resolve(void opened.push(url)) };
    lockDownPages(app as unknown as App, shell as unknown as Shell, silentLogger);
    let openWindow: OpenHandler = () => undefined;
    const setWindowOpenHandler = (handler: OpenHandler): void => void (openWindow = handler);
    const contents = Object.assign(new EventEmitter(), { setWindowOpenHandler });
    app.emit('web-contents-created', {}, contents);
    return { contents, opened, openWindow };
  };
  const isPrevented = (name: string, url = ''): boolean => {
    const preventDefault = vi.fn();
    openPage().contents.emit(name, { url, preventDefault });
    return preventDefault.mock.calls.length > 0;
  };

  test.each(['will-navigate', 'will-redirect', 'will-frame-navigate'])('prevents leaving the app on %s', (name) => {
    for (const url of ['https://evil.example/', 'file:///etc/passwd', 'app://other/', 'javascript:alert(1)']) {
      expect(isPrevented(name, url), url).toBe(true);
    }
    expect(isPrevented(name, RENDERER_START_URL)).toBe(false);
  });

  test('denies new windows, and opens allowlisted links in the browser', () => {
    const { openWindow, opened } = openPage();
    for (const url of [
      'https://zookeeper.apache.org/doc/',
      'https://evil.example/',
      'http://github.com/',
      'file:///x',
      'app://zooscope/',
    ]) {
      expect(openWindow({ url })).toStrictEqual({ action: 'deny' });
    }
    expect(opened).toStrictEqual(['https://zookeeper.apache.org/doc/']);
  });

  test('prevents attaching a webview', () => {
    expect(isPrevented('will-attach-webview')).toBe(true);
  });

  test.each([
    'https://github.com.evil.example/',
    'https://user@github.com/',
    'https://github.com:8443/',
    'https://evilgithub.com/',
    'not a url',
  ])('does not open %j externally', (url) => {
    expect(isAllowedExternalUrl(url)).toBe(false);
  });
});

describe('the menus', () => {
  const flattenItems = (items: readonly MenuItemConstructorOptions[]): MenuItemConstructorOptions[] =>
    items.flatMap((item) => [item, ...(Array.isArray(item.submenu) ? flattenItems(item.submenu) : [])]);

  test.each(['darwin', 'linux', 'win32'])(
    "on %s have no close or reload item, and use the app's language",
    (platform) => {
      const items = flattenItems(
        createAppMenuTemplate({
          platform,
          texts: getMainProcessTexts(getTranslation('zh-CN', 'desktop')),
          menus: [],
          choose: () => undefined,
          sendNativeAction: () => undefined,
        }),
      );
      // These built-in Electron roles must not be used, because they add menu items with English labels and their own
      // shortcuts.
      const forbiddenRoles = [
        'close',
        'reload',
        'forceReload',
        'appMenu',
        'fileMenu',
        'editMenu',
        'viewMenu',
        'windowMenu',
      ];
      expect(items.filter(({ role }) => forbiddenRoles.includes(role ?? ''))).toStrictEqual([]);
      const english = items.filter(({ type, label }) => type !== 'separator' && !/\p{Script=Han}/u.test(label ?? ''));
      expect(english.map(({ label }) => label)).toStrictEqual(platform === 'darwin' ? ['Zooscope'] : []);
    },
  );

  test("show the renderer's commands and shortcuts without registering the shortcuts", () => {
    const runCommands: string[] = [];
    const save = { command: 'save', label: 'Save & close', keys: 'Mod+Alt+ArrowLeft', enabled: false, checked: null };
    const dark = { command: 'themeDark', label: 'Dark', keys: null, enabled: true, checked: true };
    const menus: NativeMenuDefinition[] = [
      { name: 'file', label: 'File', groups: [[save], [dark]] },
      { name: 'go', label: 'Go', groups: [] },
    ];
    const [file, ...others] = createAppMenuTemplate({
      platform: 'linux',
      texts: getMainProcessTexts(),
      menus,
      choose: (command) => runCommands.push(command),
      sendNativeAction: () => undefined,
    });
    const items = file?.submenu as MenuItemConstructorOptions[];
    for (const item of items) (item.click as (() => void) | undefined)?.();
    expect(runCommands).toStrictEqual(['save', 'themeDark']);
    expect(items.map(({ click: _click, ...item }) => item)).toStrictEqual([
      {
        id: 'save',
        label: 'Save && close',
        enabled: false,
        accelerator: 'CommandOrControl+Alt+Left',
        registerAccelerator: false,
      },
      { type: 'separator' },
      { id: 'themeDark', label: 'Dark', enabled: true, type: 'radio', checked: true },
      { type: 'separator' },
      { role: 'quit', label: 'Quit' },
    ]);
    expect(others.map(({ label }) => label)).toStrictEqual(['&Edit', '&View']);
  });
});

describe('open requests', () => {
  test('are parsed from links and export files in the arguments', () => {
    const args = [
      '/app/out/main/main.js',
      '--inspect=a.jsonl',
      'zk://zk1:2181/a',
      'a.jsonl.gz',
      '/b.jsonl',
      'zk://',
      'http://x/',
      'c.txt',
    ];
    expect(parseLinksAndFilesToOpen(args, '/home/ann')).toStrictEqual([
      { kind: 'link', link: 'zk://zk1:2181/a' },
      { kind: 'file', file: join('/home/ann', 'a.jsonl.gz') },
      { kind: 'file', file: '/b.jsonl' },
    ]);
  });

  test('accept a file URL with any file name', () => {
    expect(
      parseLinksAndFilesToOpen([pathToFileURL('/home/ann/of today.txt').href, 'file:///%zz.jsonl'], '/'),
    ).toStrictEqual([
      { kind: 'file', file: resolve('/home/ann/of today.txt') },
      { kind: 'file', file: 'file:///%zz.jsonl' },
    ]);
  });

  test('are queued until a page exists, and delivered in order', () => {
    const app = new EventEmitter();
    const prevented: string[] = [];
    const emitAppEvent = (name: string, what: string): boolean =>
      app.emit(name, { preventDefault: () => prevented.push(what) }, what);
    const subscribe = collectOpenRequests(app as App, [{ kind: 'file', file: '/first.jsonl' }]);
    emitAppEvent('open-url', 'zk://zk1:2181');
    const received: unknown[] = [];
    subscribe((openRequest) => received.push(openRequest));
    emitAppEvent('open-file', '/later.txt');
    emitAppEvent('open-url', 'https://elsewhere/');
    expect(received).toStrictEqual([
      { kind: 'file', file: '/first.jsonl' },
      { kind: 'link', link: 'zk://zk1:2181' },
      { kind: 'file', file: '/later.txt' },
    ]);
    expect(prevented).toHaveLength(3);
  });

  test('are not repeated after a relaunch', () => {
    expect(buildRelaunchArguments(['main.js', 'zk://old:1'], [{ kind: 'file', file: '/b.jsonl' }])).toStrictEqual([
      'main.js',
      '/b.jsonl',
    ]);
  });
});
