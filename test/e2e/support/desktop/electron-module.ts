/**
 * The module `electron` of the main process, for the built app under plain Node. Its windows are pages of a real
 * Chromium that the test holds. In: what the app calls. Out: messages to the test, and Electron's events in Electron's
 * order: how an app quits and how a window closes is as in shell/browser/browser.cc and native_window.cc of Electron.
 */

import { EventEmitter } from 'node:events';
import { mkdirSync } from 'node:fs';
import type { FromMain, ToMain } from './messages.ts';

interface Preventable {
  defaultPrevented: boolean;
  preventDefault(): void;
}

function preventable(): Preventable {
  return {
    defaultPrevented: false,
    preventDefault() {
      this.defaultPrevented = true;
    },
  };
}

const say = (message: FromMain): void => void process.send?.(message);

const replies = new Map<number, (value: unknown) => void>();
const tell = (what: string, ...args: unknown[]): void => say({ kind: 'told', what, args: plain(args), reply: null });
function ask<T>(what: string, ...args: unknown[]): Promise<T> {
  const reply = replies.size + 1 + Math.floor(performance.now() * 1_000);
  return new Promise<T>((resolve) => {
    replies.set(reply, resolve as (value: unknown) => void);
    say({ kind: 'told', what, args: plain(args), reply });
  });
}
/** Without functions and windows, which cannot be sent. */
const plain = (args: unknown[]): unknown[] =>
  JSON.parse(
    JSON.stringify(args, (_key, value: unknown) => (value instanceof BrowserWindow ? `window ${value.id}` : value)),
  ) as unknown[];

class App extends EventEmitter {
  readonly windows = new Set<BrowserWindow>();
  name = 'zooscope';
  isPackaged = process.env['STAND_IN_PACKAGED'] === '1';
  ready = false;
  #quitting = false;
  #exiting = false;
  #relaunch = false;

  setName(name: string): void {
    this.name = name;
  }
  setPath(_name: string, path: string): void {
    mkdirSync(path, { recursive: true });
  }
  getVersion = (): string => '0.0.0';
  getLocale = (): string => process.env['STAND_IN_LANGUAGE'] ?? 'en-US';
  getPreferredSystemLanguages = (): string[] => [this.getLocale()];
  setAsDefaultProtocolClient = (scheme: string): boolean => {
    tell('protocolClient', scheme);
    return true;
  };
  enableSandbox(): void {
    if (this.ready) throw new TypeError('app.enableSandbox() can only be called before app is ready');
  }
  requestSingleInstanceLock(): boolean {
    return process.env['STAND_IN_SECOND'] !== '1';
  }
  async whenReady(): Promise<void> {
    await new Promise((resolve) => setTimeout(resolve, 10));
    this.ready = true;
  }
  relaunch(): void {
    this.#relaunch = true;
  }
  focus(): void {
    tell('focusApp');
  }
  quit(): void {
    if (this.#quitting) return;
    this.#quitting = !this.ask('before-quit');
    if (!this.#quitting) return;
    if (this.windows.size === 0) this.#end();
    else for (const window of this.windows) window.close();
  }
  exit(code = 0): void {
    this.#exiting = this.#quitting = true;
    process.exitCode = code;
    for (const window of this.windows) window.destroy();
    if (this.windows.size === 0) this.#leave();
  }
  /** @returns whether it was prevented */
  ask(name: string, ...args: unknown[]): boolean {
    const event = preventable();
    this.emit(name, event, ...args);
    return event.defaultPrevented;
  }
  /** A window that stays ends the quitting. */
  stays(): void {
    this.#quitting = false;
  }
  gone(window: BrowserWindow): void {
    this.windows.delete(window);
    if (this.windows.size > 0) return;
    if (this.#exiting) this.#leave();
    else if (this.#quitting) this.#end();
    else this.emit('window-all-closed');
  }
  #end(): void {
    if (this.ask('will-quit')) this.#quitting = false;
    else this.#leave();
  }
  #leave(): void {
    tell(this.#relaunch ? 'relaunched' : 'left');
    process.disconnect?.();
    process.exit();
  }
}

export const app = new App();

type Handler = (...args: never[]) => unknown;
const handlers = new Map<string, (request: Request) => Promise<Response>>();
export const protocol = {
  registerSchemesAsPrivileged(): void {
    if (app.ready) throw new TypeError('protocol.registerSchemesAsPrivileged should be called before app is ready');
  },
  handle: (scheme: string, handler: (request: Request) => Promise<Response>) => handlers.set(scheme, handler),
};
export const ipcMain = new EventEmitter();
export const powerMonitor = new EventEmitter();
export const nativeTheme = Object.assign(new EventEmitter(), { shouldUseDarkColors: false, themeSource: 'system' });
interface MenuItem {
  readonly label?: string;
  readonly submenu?: readonly MenuItem[];
  readonly click?: () => void;
}
/** A person chooses in the menu bar: `click`, with the item's label. */
const menuBar = new EventEmitter();
const everyItem = (items: readonly MenuItem[]): readonly MenuItem[] =>
  items.flatMap((item) => [item, ...everyItem(item.submenu ?? [])]);
export const Menu = {
  buildFromTemplate: (template: readonly MenuItem[]) => ({ template, popup: () => tell('popup', template) }),
  setApplicationMenu(menu: { template: readonly MenuItem[] }) {
    menuBar.removeAllListeners().on('click', (_event, label: string) =>
      everyItem(menu.template)
        .find((item) => item.label === label)
        ?.click?.(),
    );
    tell('menu', menu.template);
  },
};
export const shell = {
  openExternal: (url: string) => ask<void>('openExternal', url),
  showItemInFolder: (file: string) => tell('showItemInFolder', file),
};
export const screen = { getAllDisplays: () => [{ workArea: { x: 0, y: 0, width: 1920, height: 1080 } }] };
export const dialog = {
  showErrorBox: (title: string, text: string) => tell('errorBox', title, text),
  showMessageBox: (...args: unknown[]) => ask('messageBox', ...args),
  showOpenDialog: (...args: unknown[]) => ask('openDialog', ...args),
  showSaveDialog: (...args: unknown[]) => ask('saveDialog', ...args),
};
let blockers = 0;
export const powerSaveBlocker = {
  start(type: string): number {
    tell('awake', type);
    return ++blockers;
  },
  stop: (id: number) => tell('maySleep', id),
};
export class Notification extends EventEmitter {
  static last: Notification | null = null;
  static isSupported = (): boolean => true;
  readonly #options: unknown;
  constructor(options: unknown) {
    super();
    this.#options = options;
  }
  show(): void {
    Notification.last = this;
    tell('notification', this.#options);
  }
}
/** As on a Linux without a keychain. */
export const safeStorage = {
  plain: false,
  getSelectedStorageBackend: () => 'basic_text',
  setUsePlainTextEncryption(use: boolean) {
    this.plain = use;
  },
  isEncryptionAvailable(): boolean {
    return this.plain;
  },
  encryptString: (text: string) => Buffer.from(`v10${text}`),
  decryptString: (bytes: Buffer) => bytes.toString().slice(3),
};

let check: (contents: unknown, permission: string, origin: string) => boolean = () => true;
let beforeRequest: (details: { url: string }, answer: (to: { cancel: boolean }) => void) => void = (_details, answer) =>
  answer({ cancel: false });
export const session = {
  defaultSession: {
    setPermissionRequestHandler: (_handler: Handler) => undefined,
    setPermissionCheckHandler: (handler: typeof check) => (check = handler),
    setDevicePermissionHandler: (_handler: Handler) => undefined,
    setSpellCheckerLanguages: (languages: unknown) => tell('spellCheckerLanguages', languages),
    setSpellCheckerEnabled: (_enabled: boolean) => undefined,
    webRequest: { onBeforeRequest: (handler: typeof beforeRequest) => (beforeRequest = handler) },
  },
};

class Contents extends EventEmitter {
  readonly mainFrame = { url: '' };
  readonly #window: BrowserWindow;
  constructor(window: BrowserWindow) {
    super();
    this.#window = window;
  }
  get id(): number {
    return this.#window.id;
  }
  getURL = (): string => this.mainFrame.url;
  isDestroyed = (): boolean => this.#window.isDestroyed();
  setWindowOpenHandler(): void {}
  send(channel: string, ...args: unknown[]): void {
    say({ kind: 'send', window: this.id, channel, args: structuredClone(args) });
  }
  reload(): void {
    say({ kind: 'reload', window: this.id });
  }
  forcefullyCrashRenderer(): void {
    tell('crash');
  }
}

export class BrowserWindow extends EventEmitter {
  static all = new Map<number, BrowserWindow>();
  static getAllWindows = (): BrowserWindow[] => [...app.windows];
  readonly id = BrowserWindow.all.size + 1;
  readonly webContents = new Contents(this);
  readonly #preload: string;
  #destroyed = false;

  constructor(options: { webPreferences: { preload: string } }) {
    super();
    this.#preload = options.webPreferences.preload;
    BrowserWindow.all.set(this.id, this);
    app.windows.add(this);
    app.emit('web-contents-created', {}, this.webContents);
  }
  loadURL(url: string): Promise<void> {
    const permissions = ['clipboard-read', 'clipboard-sanitized-write', 'notifications'].filter((name) =>
      check(this.webContents, name, new URL(url).origin === 'null' ? url : new URL(url).origin),
    );
    this.webContents.mainFrame.url = url;
    say({ kind: 'load', window: this.id, url, preload: this.#preload, permissions });
    this.webContents.once('did-finish-load', () => this.emit('ready-to-show'));
    return new Promise((resolve) => void this.webContents.once('did-finish-load', () => resolve()));
  }
  close(): void {
    const event = preventable();
    this.emit('close', event);
    if (event.defaultPrevented) app.stays();
    else say({ kind: 'close', window: this.id, atOnce: false });
  }
  destroy(): void {
    say({ kind: 'close', window: this.id, atOnce: true });
  }
  /** The page did not want to go; the app may say that it goes all the same. */
  heldBack(): void {
    const event = preventable();
    this.webContents.emit('will-prevent-unload', event);
    if (event.defaultPrevented) this.destroy();
    else app.stays();
  }
  gone(): void {
    if (this.#destroyed) return;
    this.#destroyed = true;
    this.webContents.emit('destroyed');
    this.emit('closed');
    app.gone(this);
  }
  isDestroyed = (): boolean => this.#destroyed;
  isMinimized = (): boolean => false;
  isMaximized = (): boolean => false;
  isVisible = (): boolean => true;
  isFocused = (): boolean => process.env['STAND_IN_FOCUSED'] !== '0';
  getNormalBounds = (): object => ({ x: 0, y: 0, width: 1280, height: 820 });
  show = (): void => tell('show');
  focus = (): void => tell('focus');
  restore = (): void => tell('restore');
  maximize = (): void => tell('maximize');
  setProgressBar = (share: number, options?: unknown): void => tell('progress', share, options);
  flashFrame = (on: boolean): void => tell('flash', on);
}

const parts: Readonly<Record<string, EventEmitter>> = { app, powerMonitor, nativeTheme, menuBar };

process.on('message', (message: ToMain) => {
  if (message.kind === 'request') void serve(message);
  else if (message.kind === 'reply') {
    replies.get(message.reply)?.(message.value);
    replies.delete(message.reply);
  } else if (message.kind === 'event') {
    const of =
      message.of === 'notification'
        ? Notification.last
        : message.of === 'window'
          ? BrowserWindow.all.get(1)
          : parts[message.of];
    const event = preventable();
    of?.emit(message.event, event, ...message.args);
    tell('emitted', message.event, event.defaultPrevented);
  } else {
    ofWindow(message);
  }
});

function ofWindow(message: Extract<ToMain, { readonly window: number }>): void {
  const window = BrowserWindow.all.get(message.window);
  if (window === undefined) return;
  const { webContents } = window;
  if (message.kind === 'closeButton') window.close();
  else if (message.kind === 'heldBack') window.heldBack();
  else if (message.kind === 'gone') window.gone();
  else if (message.kind === 'contents') webContents.emit(message.event, ...message.args);
  else
    ipcMain.emit(
      message.channel,
      { sender: webContents, senderFrame: message.frame === null ? webContents.mainFrame : { url: message.frame } },
      ...message.args,
    );
}

async function serve({ request, url, method }: Extract<ToMain, { readonly kind: 'request' }>): Promise<void> {
  const cancelled = await new Promise<boolean>((resolve) => beforeRequest({ url }, ({ cancel }) => resolve(cancel)));
  const answer = cancelled
    ? null
    : await handlers.get(new URL(url).protocol.slice(0, -1))?.(new Request(url, { method }));
  const body = new Uint8Array((await answer?.arrayBuffer()) ?? new ArrayBuffer(0));
  say({
    kind: 'answer',
    request,
    status: answer?.status ?? 0,
    headers: Object.fromEntries(answer?.headers ?? []),
    body,
  });
}
