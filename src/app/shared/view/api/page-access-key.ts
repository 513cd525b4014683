/**
 * The access key that authenticates this origin's pages to the web host. The key is kept in localStorage, so it
 * survives a reload and is shared between tabs, but pages on other ports cannot read it.
 */

import {
  ACCESS_KEY_HEADER,
  ENTRY_CODE_URL_FRAGMENT_PREFIX,
  KEY_EXCHANGE_URL_PATH,
  PENDING_LINK_STORAGE_PREFIX,
} from '../../contract/wire-api.ts';
import { getBasePath } from './base-path.ts';

/** The base path is appended, because one reverse proxy may serve several instances from the same origin. */
const STORAGE_KEY_PREFIX = 'zooscope.key';
const REQUEST_TIMEOUT_MS = 10_000;
/** This leaves time to ask a colleague for the token. A later sign-in is unlikely to be meant for that link. */
const PENDING_LINK_TTL_MS = 3_600_000;

/** The members of the browser's `window` that this module uses. */
export interface BrowserApisForAccessKey {
  readonly location: { readonly hash: string; readonly origin: string; readonly pathname: string };
  readonly history: { replaceState(data: unknown, unused: string, url: string): void };
  readonly localStorage: Pick<Storage, 'getItem' | 'setItem' | 'removeItem'>;
  fetch(url: string, init: RequestInit): Promise<Response>;
}

/** The fallback for when localStorage is full or blocked. A key stored here lasts until the page is unloaded. */
const inMemoryKeys = new WeakMap<BrowserApisForAccessKey, string>();

export class PageAccessKey {
  readonly #page: BrowserApisForAccessKey;
  readonly #storageKey: string;

  constructor(page: BrowserApisForAccessKey) {
    this.#page = page;
    this.#storageKey = STORAGE_KEY_PREFIX + getBasePath(page.location);
  }

  /**
   * The access key, or null if this origin has none. The key is read on every access, because another tab may have
   * obtained a new one.
   */
  get current(): string | null {
    const inMemoryKey = inMemoryKeys.get(this.#page);
    if (inMemoryKey !== undefined) return inMemoryKey;
    try {
      return this.#page.localStorage.getItem(this.#storageKey);
    } catch {
      return null;
    }
  }

  /**
   * Exchanges the one-time code for the access key, and returns to the link that needed the sign-in. Does nothing if
   * there is no code.
   *
   * @param codeInPage The code that the page itself carries. Otherwise it is taken from the URL.
   */
  async redeemEntryCode(codeInPage?: string): Promise<void> {
    const { location, history } = this.#page;
    const isInUrl = location.hash.startsWith(ENTRY_CODE_URL_FRAGMENT_PREFIX);
    const code = codeInPage ?? (isInUrl ? location.hash.slice(ENTRY_CODE_URL_FRAGMENT_PREFIX.length) : null);
    if (code === null) return;
    const pendingLink = this.#takePendingLink();
    // Remove the code and the token from the URL immediately, so that they cannot end up in a bookmark.
    history.replaceState(null, '', location.pathname + (isInUrl || location.hash === '' ? pendingLink : location.hash));
    const key = await this.#requestKey(code);
    if (key !== null) this.#store(key);
  }

  /** Returns the URL fragment that the sign-in page has recently kept, or an empty string. */
  #takePendingLink(): string {
    const name = PENDING_LINK_STORAGE_PREFIX + getBasePath(this.#page.location);
    try {
      const text = this.#page.localStorage.getItem(name) ?? '{}';
      this.#page.localStorage.removeItem(name);
      const { fragment, atMs } = JSON.parse(text) as { fragment?: string; atMs?: number };
      return fragment?.startsWith('#') === true && Date.now() - (atMs ?? 0) < PENDING_LINK_TTL_MS ? fragment : '';
    } catch {
      return '';
    }
  }

  /**
   * Asks the web host for the access key. Returns null if the one-time code was already used or the host does not
   * respond. A key that was stored earlier may still be valid then.
   */
  async #requestKey(code: string): Promise<string | null> {
    const { location } = this.#page;
    try {
      const response = await this.#page.fetch(`${location.origin}${getBasePath(location)}${KEY_EXCHANGE_URL_PATH}`, {
        headers: { [ACCESS_KEY_HEADER]: code },
        cache: 'no-store',
        signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS),
      });
      return response.status === 200 ? await response.text() : null;
    } catch {
      return null;
    }
  }

  #store(key: string): void {
    try {
      this.#page.localStorage.setItem(this.#storageKey, key);
    } catch {
      inMemoryKeys.set(this.#page, key);
    }
  }
}
