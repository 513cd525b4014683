/** A window behind a slow link. After a step, it waits only for the next frame, and never for the server. */

import { setTimeout as delay } from 'node:timers/promises';
import type { CDPSession, Page } from 'playwright-core';
import type { ZooKeeper } from '#core/client/api.ts';
import { isKeeperError } from '#core/model/errors.ts';
import { connect } from '#hosts/library/client.ts';
import { startFaultProxy, type FaultProxy } from '../../support/fault-proxy.ts';
import { NetworkLink } from '../../support/network-link.ts';
import { startWebApp, type WebAppProcess } from '../support/app.ts';
import { captureScreenshot, openAppPage, type AppPage } from '../support/browser.ts';
import { getTreeRow } from '../support/workbench.ts';
import { CONNECT_TIMEOUT_MS, SETTLE_TIMEOUT_MS } from './driver.ts';
import { ZnodeIntent } from './impatient-intent.ts';
import type { ModelServers } from './servers.ts';

export const IMPATIENT_PATHS = ['/limits', '/routes', '/timeouts'];

/** Runs in the page. */
function createProbe() {
  const findAll = (selector: string): HTMLElement[] =>
    [...document.querySelectorAll<HTMLElement>(selector)].filter((element) => element.checkVisibility());
  const readTexts = (selector: string): string[] => findAll(selector).map(({ textContent }) => textContent.trim());
  const dialog = ':is([role=dialog], [role=alertdialog])';
  let connectionChanges = 0;
  new MutationObserver(() => connectionChanges++).observe(findAll('.status-bar')[0]!, { attributeFilter: ['class'] });
  const read = () => ({
    connectionChanges,
    path: findAll('.node-view')[0]?.ariaLabel?.split(' ')[1] ?? '',
    text: readTexts('.data-tab .view-line').join(''),
    dirtyPaths: findAll('.tab-bar [role=tab].dirty').map(({ title }) => title.split('\n')[0]!),
    dialog: readTexts(`${dialog} h2`).at(-1) ?? '',
    isBusy: findAll(`:is(.node-view, ${dialog}) :is(.spinner, [aria-busy=true])`).length > 0,
    isCurrent: document.querySelector('.node-view :is([data-provisional], [data-stale])') === null,
    isConnected: findAll('.status-bar.fine').length > 0,
    canSaveAll: readTexts('.status-bar').join().includes('unsaved'),
  });
  let atLastKey = read();
  // A reply can open a dialog at any time, so only the state at the moment of the input shows what the user meant.
  addEventListener('keydown', ({ key }) => key === 's' && (atLastKey = read()), true);
  return {
    readAtSave: () => atLastKey,
    async read() {
      await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
      return read();
    },
    focusEditor: () => read().dialog || findAll('.data-tab .monaco-editor [role=textbox]')[0]?.focus(),
    clickRow: (path: string) => read().dialog || findAll(`[role=treeitem][data-key="${path}"]`)[0]?.click(),
    copy: (text: string) => navigator.clipboard.writeText(text),
    /** Returns the state before the click, or null if the top dialog has no such button. */
    clickButton(text: string) {
      const buttons = findAll(dialog).at(-1)?.querySelectorAll<HTMLElement>('button:enabled') ?? [];
      const button = [...buttons].find(({ textContent }) => textContent.trim().startsWith(text));
      const before = button ? read() : null;
      button?.click();
      return before;
    },
  };
}

type Probe = ReturnType<typeof createProbe>;

export class ImpatientDriver {
  readonly intents = new Map<string, ZnodeIntent>();
  shown!: ReturnType<Probe['readAtSave']>;
  proxy!: FaultProxy;
  /** Numbers the current stall. Null while the link works. */
  stall: number | null = null;
  serial = 0;
  readonly #port: number;
  readonly #index: number;
  #root = '';
  #runCount = 0;
  #connectionChanges = 0;
  #problems: string[] = [];
  #recording: Promise<unknown> = Promise.resolve();
  #other!: ZooKeeper;
  #app: WebAppProcess | undefined;
  #appPage: AppPage | undefined;
  #devTools!: CDPSession;
  readonly #foreignTexts = new Set<string>();

  constructor(servers: ModelServers, index: number) {
    this.#port = servers.leaderPort;
    this.#index = index;
  }

  get page(): Page {
    return this.#appPage!.page;
  }

  async start(): Promise<void> {
    this.proxy = await startFaultProxy({ port: this.#port }, { link: new NetworkLink({ roundTripMs: 100 }) });
    this.#other = await connect(`127.0.0.1:${this.#port}`);
  }

  async stop(): Promise<void> {
    await this.#closeWindow();
    await this.#other?.close();
    await this.proxy?.close();
  }

  async #closeWindow(): Promise<void> {
    await this.heal();
    // The page must not be reused, because the probe cannot be removed from it.
    await this.#appPage?.page.context().close();
    await this.#appPage?.close();
    await this.#app?.stop();
  }

  async reset(): Promise<void> {
    await this.#closeWindow();
    this.#root = `/impatient-${this.#index}-${++this.#runCount}`;
    this.#problems = [];
    await this.#other.create(this.#root, null);
    for (const path of IMPATIENT_PATHS) {
      await this.#other.create(this.#root + path, Buffer.from('first'));
      this.intents.set(path, new ZnodeIntent('first'));
      await this.#follow(path);
    }
    this.#app = await startWebApp(this.proxy.connectString + this.#root);
    this.#appPage = await openAppPage(this.#app.url, { width: 1024, height: 640 });
    this.#devTools = await this.page.context().newCDPSession(this.page);
    await this.page.evaluate(() => (document.body.style.opacity = '0'));
    await getTreeRow(this.page, '/limits').click({ timeout: CONNECT_TIMEOUT_MS });
    await this.#devTools.send('Runtime.evaluate', { expression: `window.probe = (${String(createProbe)})()` });
    await this.page.locator('.data-tab .view-line').waitFor({ timeout: CONNECT_TIMEOUT_MS });
    await this.settle();
  }

  /** Records every version of a znode, as another client sees it without a delay. */
  async #follow(path: string): Promise<void> {
    const intent = this.intents.get(path)!;
    const { data, stat } = await this.#other.getData(this.#root + path, {
      watch: (event) => {
        if (event.path !== this.#root + path) return;
        this.#follow(path).catch((error: unknown) => this.#problems.push(`observer: ${String(error)}`));
      },
    });
    await this.#recording;
    if (stat.version === intent.version) return;
    const text = new TextDecoder().decode(data ?? undefined);
    const problem = intent.observe(text, stat.version, this.#foreignTexts.has(`${stat.version} ${text}`));
    if (problem !== null) this.#problems.push(`writes: ${path} ${problem}`);
  }

  /** The write is conditional, so that it cannot hide a version that has not been recorded yet. */
  async writeAsOtherClient(path: string): Promise<void> {
    const intent = this.intents.get(path)!;
    const text = `other${++this.serial}`;
    intent.mayFail = true;
    this.#foreignTexts.add(`${intent.version + 1} ${text}`);
    await this.#other.setData(this.#root + path, Buffer.from(text), intent.version).catch((error: unknown) => {
      if (!isKeeperError(error, 'BadVersion')) throw error;
    });
  }

  /** Runs an input that may write. On a busy machine, the write can arrive before the input has been recorded. */
  recordRequest(input: () => Promise<void>): Promise<void> {
    const recording = input();
    this.#recording = Promise.allSettled([recording]);
    return recording;
  }

  async heal(): Promise<void> {
    this.stall = null;
    await this.proxy?.heal();
  }

  async callProbe<Name extends keyof Probe>(name: Name, argument = '') {
    const expression = `probe.${name}(${JSON.stringify(argument)})`;
    const reply = await this.#devTools.send('Runtime.evaluate', {
      expression,
      awaitPromise: true,
      returnByValue: true,
    });
    if (reply.exceptionDetails) throw new Error(`probe: ${reply.result.description}`);
    return reply.result.value as Awaited<ReturnType<Probe[Name]>>;
  }

  async settle(): Promise<void> {
    this.shown = await this.callProbe('read');
    // A long stall also ends the connection.
    if (this.shown.connectionChanges > this.#connectionChanges)
      for (const each of this.intents.values()) each.mayFail = true;
    this.#connectionChanges = this.shown.connectionChanges;
    const intent = this.intents.get(this.shown.path);
    if (intent !== undefined && this.shown.text !== '') intent.shownText = this.shown.text;
    const { complaints } = this.#appPage!;
    const [problem] = [...this.#problems, ...complaints.map((text) => `console: ${text}`)];
    if (problem !== undefined) throw new Error(problem);
  }

  /** Reads the window until `findProblem` returns none. */
  async waitFor(findProblem: () => string | false | undefined): Promise<void> {
    for (const startMs = Date.now(); ; await delay(40)) {
      await this.settle();
      const problem = findProblem();
      if (!problem) return;
      if (Date.now() - startMs > SETTLE_TIMEOUT_MS) throw new Error(`${problem}\n${JSON.stringify(this.shown)}`);
    }
  }

  async captureScreenshot(name: string): Promise<void> {
    await this.page.evaluate(() => (document.body.style.opacity = ''));
    await captureScreenshot(this.page, name);
  }
}
