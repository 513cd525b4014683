/**
 * Drives Firefox or WebKit through the W3C WebDriver protocol, because Playwright needs its own builds of them. The
 * browser runs in a private network, so it reaches only the app.
 */

import { retryUntilPasses } from '../../e2e/support/workbench.ts';
import { pickFreePort } from '../../support/ports.ts';
import type { PrivateNetwork } from '../../support/private-network.ts';
import { requirePrerequisites } from '../../support/requirements.ts';
import type { DesktopSession } from './session.ts';

export type BrowserName = 'firefox' | 'webkit';

const ELEMENT_KEY = 'element-6066-11e4-a52e-4f735466cecf';
export const BROWSER_TIMEOUT_MS = 60_000;

const FIND_SCRIPT = `const [selector, text] = arguments;
return [...document.querySelectorAll(selector)].find((element) =>
  element.getClientRects().length > 0 && !element.disabled && element.textContent.replaceAll('\\u00a0', ' ').includes(text)
) ?? null;`;

async function send<T>(method: string, url: string, body?: object): Promise<T> {
  const headers = { 'Content-Type': 'application/json' };
  const response = await fetch(url, { method, headers, body: body === undefined ? null : JSON.stringify(body) });
  const { value } = (await response.json()) as { value: T };
  if (!response.ok) throw new Error(`${method} ${url}: ${JSON.stringify(value)}`);
  return value;
}

export class WebDriverBrowser {
  readonly #url: string;

  private constructor(url: string) {
    this.#url = url;
  }

  /** Starts the browser on the session's display. Its home is the network's folder, and it ends with the network. */
  static async start(name: BrowserName, session: DesktopSession, network: PrivateNetwork): Promise<WebDriverBrowser> {
    const { PATH, LANG, DISPLAY, NO_AT_BRIDGE } = session.env;
    const env = { PATH, LANG, DISPLAY, NO_AT_BRIDGE, HOME: network.folder, TMPDIR: network.folder };
    const variables = Object.entries(env).map(([key, value]) => `${key}=${value}`);
    // Without a GPU, WebKit's compositing shows an empty page.
    variables.push('WEBKIT_DISABLE_COMPOSITING_MODE=1');
    // geckodriver rejects a Host header with another port than its own.
    const port = await pickFreePort();
    const { command } = requirePrerequisites(name)[name];
    // The PID namespace ends the browser's processes even if the driver is killed.
    const unshare = ['unshare', '--map-current-user', '--pid', '--kill-child'];
    network.spawn('env', '-i', ...variables, ...unshare, command, `--port=${port}`);
    const driver = `http://127.0.0.1:${await network.publish(port, port)}`;
    await retryUntilPasses(() => send('GET', `${driver}/status`), BROWSER_TIMEOUT_MS);
    const { sessionId } = await send<{ sessionId: string }>('POST', `${driver}/session`, { capabilities: {} });
    return new WebDriverBrowser(`${driver}/session/${sessionId}`);
  }

  async open(url: string): Promise<void> {
    await send('POST', `${this.#url}/window/rect`, { x: 0, y: 0, width: 1366, height: 860 });
    await send('POST', `${this.#url}/url`, { url });
  }

  /** Runs the body of a function in the page. */
  run<T>(script: string, ...args: readonly unknown[]): Promise<T> {
    return send('POST', `${this.#url}/execute/sync`, { script, args });
  }

  /** Waits for a rendered, enabled element that matches a CSS selector and contains a text. */
  async waitFor(selector: string, text = ''): Promise<void> {
    await retryUntilPasses(() => this.#find(selector, text), BROWSER_TIMEOUT_MS);
  }

  /** Waits until such an element can be clicked, and clicks it. */
  async click(selector: string, text = ''): Promise<void> {
    const click = async () => send('POST', `${this.#url}/element/${await this.#find(selector, text)}/click`, {});
    await retryUntilPasses(click, BROWSER_TIMEOUT_MS);
  }

  async #find(selector: string, text: string): Promise<string> {
    const element = await this.run<Record<string, string> | null>(FIND_SCRIPT, selector, text);
    const id = element?.[ELEMENT_KEY];
    if (id === undefined) throw new Error(`No element matches ${selector} with the text “${text}”.`);
    return id;
  }
}
