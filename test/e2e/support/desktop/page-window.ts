/**
 * A page of Chromium as a window of the desktop app: the app's protocol handler answers its requests, the built preload
 * runs in it. In: messages of the main process. Out: what Electron would tell of a page, in its order.
 */

import { readFileSync } from 'node:fs';
import type { Browser, BrowserContext, Page, Route } from 'playwright-core';
import type { FromMain, ToMain } from './messages.ts';

/** A secure origin that no request ever leaves the browser for. */
const WEB = 'http://zooscope.localhost';
const APP = 'app://zooscope';
const toWeb = (url: string): string => url.replace(APP, WEB);
const toApp = (url: string): string => url.replace(WEB, APP);

/** What a page in Electron may do, in Chromium's words for automation. */
const PERMISSIONS: Readonly<Record<string, string>> = {
  'clipboard-read': 'clipboard-read',
  'clipboard-sanitized-write': 'clipboard-write',
};

type Answer = Extract<FromMain, { readonly kind: 'answer' }>;

export class PageWindow {
  readonly #window: number;
  readonly #say: (message: ToMain) => void;
  readonly #complaints: string[] = [];
  readonly #requests = new Map<number, (answer: Answer) => void>();
  #context: BrowserContext | undefined;
  #page: Page | undefined;
  #url = '';
  /** The document has not been loaded whole. */
  #unfinished = false;
  #sending: Promise<unknown> = Promise.resolve();
  #count = 0;

  constructor(window: number, say: (message: ToMain) => void) {
    this.#window = window;
    this.#say = say;
  }

  /** The page that is in the window now: after a crash there is another one. */
  get page(): Page {
    if (this.#page === undefined) throw new TypeError('the window has no page yet');
    return this.#page;
  }
  /** What the browser complained about. */
  get complaints(): readonly string[] {
    return this.#complaints;
  }

  async load(browser: Browser, { url, preload, permissions }: Extract<FromMain, { kind: 'load' }>): Promise<void> {
    const context = await browser.newContext({
      viewport: { width: 1280, height: 820 },
      locale: 'en-US',
      reducedMotion: 'reduce',
    });
    this.#context = context;
    context.setDefaultTimeout(15_000);
    await context.grantPermissions(
      permissions.flatMap((name) => PERMISSIONS[name] ?? []),
      { origin: WEB },
    );
    await context.route('**/*', (route) => this.#serve(route));
    await context.exposeBinding('toMainProcess', ({ frame, page }, channel: string, text: string) => {
      this.#say({
        kind: 'ipc',
        window: this.#window,
        channel,
        args: unpack(text),
        frame: frame === page.mainFrame() ? null : toApp(frame.url()),
      });
    });
    await context.addInitScript({
      content: `(${runPreload.toString()})(${JSON.stringify(readFileSync(preload, 'utf8'))})`,
    });
    this.#url = toWeb(url);
    await this.#open();
  }

  /** As after `webContents.reload()`. */
  async reload(): Promise<void> {
    if (this.#page?.isClosed() === false) await this.#page.reload({ waitUntil: 'commit' });
    else await this.#open();
  }

  /** The page's process ends. */
  async crash(reason: string): Promise<void> {
    const { page } = this;
    this.#page = undefined;
    await page.close();
    this.#tell('render-process-gone', {}, { reason, exitCode: 5 });
  }

  send({ channel, args }: Extract<FromMain, { kind: 'send' }>): void {
    const page = this.#page;
    // Between a crash and the next page, what is sent reaches nobody.
    if (page === undefined) return;
    this.#sending = this.#sending
      .then(() =>
        page.evaluate(
          ([name, text]) => {
            (globalThis as unknown as { fromMainProcess?: (name: string, text: string) => void }).fromMainProcess?.(
              name,
              text,
            );
          },
          [channel, pack(args)] as const,
        ),
      )
      .catch(() => undefined);
  }

  answer(answer: Answer): void {
    this.#requests.get(answer.request)?.(answer);
    this.#requests.delete(answer.request);
  }

  async close(atOnce: boolean): Promise<void> {
    if (atOnce || this.#page === undefined) {
      await this.#context?.close().catch(() => undefined);
      this.#say({ kind: 'gone', window: this.#window });
    } else {
      await this.#page.close({ runBeforeUnload: true });
    }
  }

  async #open(): Promise<void> {
    const page = await (this.#context as BrowserContext).newPage();
    this.#page = page;
    this.#unfinished = false;
    page.on('console', (message) => {
      if (message.type() === 'error' || message.type() === 'warning') this.#complaints.push(message.text());
    });
    page.on('pageerror', (error) => this.#complaints.push(error.stack ?? error.message));
    page.on('request', (request) => {
      if (!request.isNavigationRequest() || request.frame() !== page.mainFrame()) return;
      this.#tell('did-start-navigation', { url: toApp(request.url()), isMainFrame: true, isSameDocument: false });
    });
    // Blink tells of a load that failed (-3, ERR_ABORTED) when a document is replaced before it has been loaded whole.
    page.on('framenavigated', (frame) => {
      if (frame !== page.mainFrame()) return;
      if (this.#unfinished) this.#tell('did-fail-load', {}, -3, '', toApp(frame.url()), true);
      this.#unfinished = true;
    });
    page.on('load', () => {
      this.#unfinished = false;
      this.#tell('did-finish-load');
    });
    // Electron shows no question: the window stays, and the app is told.
    page.on('dialog', (dialog) => {
      void dialog.dismiss();
      if (dialog.type() === 'beforeunload') this.#say({ kind: 'heldBack', window: this.#window });
    });
    page.on('close', () => {
      if (this.#page === page) this.#say({ kind: 'gone', window: this.#window });
    });
    await page.goto(this.#url, { waitUntil: 'commit' });
  }

  async #serve(route: Route): Promise<void> {
    const request = ++this.#count;
    const answered = new Promise<Answer>((resolve) => this.#requests.set(request, resolve));
    this.#say({ kind: 'request', request, url: toApp(route.request().url()), method: route.request().method() });
    const { status, headers, body } = await answered;
    // The page may be gone by now.
    await (
      status === 0
        ? route.abort('blockedbyclient')
        : route.fulfill({ status, headers: { ...headers }, body: Buffer.from(body) })
    ).catch(() => undefined);
  }

  #tell(event: string, ...args: unknown[]): void {
    this.#say({ kind: 'contents', window: this.#window, event, args });
  }
}

/** Frames as text, since a page takes nothing else from outside: 64-bit integers, bytes and undefined come back as they were. */
const pack = (value: unknown): string =>
  JSON.stringify(value, (_key, each: unknown) => {
    if (typeof each === 'bigint') return { $n: String(each) };
    if (each instanceof Uint8Array) return { $b: Buffer.from(each).toString('base64') };
    return each === undefined ? { $u: 1 } : each;
  });
const unpack = (text: string): unknown[] => revive(JSON.parse(text)) as unknown[];
function revive(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(revive);
  if ('$n' in value) return BigInt(value.$n as string);
  if ('$b' in value) return new Uint8Array(Buffer.from(value.$b as string, 'base64'));
  if ('$u' in value) return undefined;
  return Object.fromEntries(Object.entries(value).map(([name, each]) => [name, revive(each)]));
}

/** Runs in the page, before its scripts: `electron` for the preload, as lib/sandboxed_renderer of Electron has it. */
function runPreload(preload: string): void {
  type Listener = (...args: unknown[]) => void;
  interface Page {
    toMainProcess(channel: string, text: string): Promise<void>;
    fromMainProcess?: (channel: string, text: string) => void;
  }
  const page = globalThis as unknown as Page;
  const packed = (value: unknown): string =>
    JSON.stringify(value, (_key, each: unknown) => {
      if (typeof each === 'bigint') return { $n: String(each) };
      if (each instanceof Uint8Array)
        return { $b: btoa(Array.from(each, (byte) => String.fromCharCode(byte)).join('')) };
      return each === undefined ? { $u: 1 } : each;
    });
  const revived = (value: unknown): unknown => {
    if (typeof value !== 'object' || value === null) return value;
    if (Array.isArray(value)) return value.map(revived);
    if ('$n' in value) return BigInt(value.$n as string);
    if ('$b' in value) return Uint8Array.from(atob(value.$b as string), (sign) => sign.charCodeAt(0));
    if ('$u' in value) return undefined;
    return Object.fromEntries(Object.entries(value).map(([name, each]) => [name, revived(each)]));
  };
  const listeners = new Map<string, Listener[]>();
  page.fromMainProcess = (channel, text) => {
    for (const listener of [...(listeners.get(channel) ?? [])])
      listener({}, ...(revived(JSON.parse(text)) as unknown[]));
  };
  const across = (value: unknown): unknown => {
    if (typeof value === 'function') return (...args: unknown[]) => across((value as Listener)(...args.map(across)));
    return typeof value === 'object' && value !== null && !(value instanceof Blob) ? structuredClone(value) : value;
  };
  const electron = {
    ipcRenderer: {
      send: (channel: string, ...args: unknown[]) => void page.toMainProcess(channel, packed(structuredClone(args))),
      on: (channel: string, listener: Listener) =>
        listeners.set(channel, [...(listeners.get(channel) ?? []), listener]),
      off: (channel: string, listener: Listener) =>
        listeners.set(
          channel,
          (listeners.get(channel) ?? []).filter((other) => other !== listener),
        ),
    },
    contextBridge: {
      exposeInMainWorld: (name: string, api: object) =>
        Object.defineProperty(globalThis, name, {
          value: Object.freeze(Object.fromEntries(Object.entries(api).map(([key, member]) => [key, across(member)]))),
        }),
    },
    // A browser knows no paths: the name stands for it.
    webUtils: { getPathForFile: (file: File) => `/dropped/${file.name}` },
  };
  const require = (name: string): unknown => {
    if (name === 'electron') return electron;
    throw new TypeError(`module not found: ${name}`);
  };
  // eslint-disable-next-line no-new-func -- as Electron does it
  new Function('require', 'process', 'exports', 'module', preload)(require, {}, {}, { exports: {} });
}
