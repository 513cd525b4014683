/**
 * The access key that authenticates this origin's pages to the web host. The key is kept in localStorage, so it
 * survives a reload and is shared between tabs, but pages on other ports cannot read it.
 */

import { ENTRY_HASH, KEY_PATH, bearer } from '../../contract/wire-api.ts';

const STORED_AS = 'zooscope.key';
const PATIENCE_MS = 10_000;

/** The members of the browser's `window` that this module uses. */
export interface KeyPage {
  readonly location: { readonly hash: string; readonly origin: string; readonly pathname: string };
  readonly history: { replaceState(data: unknown, unused: string, url: string): void };
  readonly localStorage: Pick<Storage, 'getItem' | 'setItem'>;
  fetch(url: string, init: RequestInit): Promise<Response>;
}

/** The fallback for when localStorage is full or blocked. A key stored here lasts until the page is unloaded. */
const unstored = new WeakMap<KeyPage, string>();

export class PageKey {
  readonly #page: KeyPage;

  constructor(page: KeyPage) {
    this.#page = page;
  }

  /**
   * The access key, or null if this origin has none. The key is read on every access, because another tab may have
   * obtained a new one.
   */
  get current(): string | null {
    const own = unstored.get(this.#page);
    if (own !== undefined) return own;
    try {
      return this.#page.localStorage.getItem(STORED_AS);
    } catch {
      return null;
    }
  }

  /** Exchanges the one-time code in the page's URL for the access key. Does nothing if the URL has no code. */
  async take(): Promise<void> {
    const { location, history } = this.#page;
    if (!location.hash.startsWith(ENTRY_HASH)) return;
    const code = location.hash.slice(ENTRY_HASH.length);
    // Remove the code from the URL immediately, so that it cannot end up in a bookmark.
    history.replaceState(null, '', location.pathname);
    const key = await this.#ask(code);
    if (key !== null) this.#keep(key);
  }

  /**
   * Returns null if the code was already used or the host does not respond. A stored key may still be valid in that
   * case.
   */
  async #ask(code: string): Promise<string | null> {
    try {
      const answer = await this.#page.fetch(`${this.#page.location.origin}${KEY_PATH}`, {
        headers: { authorization: bearer(code) },
        cache: 'no-store',
        signal: AbortSignal.timeout(PATIENCE_MS),
      });
      return answer.status === 200 ? await answer.text() : null;
    } catch {
      return null;
    }
  }

  #keep(key: string): void {
    try {
      this.#page.localStorage.setItem(STORED_AS, key);
    } catch {
      unstored.set(this.#page, key);
    }
  }
}
