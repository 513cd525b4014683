/**
 * The key by which the pages of this origin prove themselves to the web host. It is kept in the origin's storage, which
 * no page on another port can read, so that a reload and a second tab have it, too.
 */

import { ENTRY_HASH, KEY_PATH, bearer } from '../../contract/wire-api.ts';

const STORED_AS = 'zooscope.key';
const PATIENCE_MS = 10_000;

/** The parts of a browser's window that are used here. */
export interface KeyPage {
  readonly location: { readonly hash: string; readonly origin: string; readonly pathname: string };
  readonly history: { replaceState(data: unknown, unused: string, url: string): void };
  readonly localStorage: Pick<Storage, 'getItem' | 'setItem'>;
  fetch(url: string, init: RequestInit): Promise<Response>;
}

/** Only where the storage is full or forbidden: good until this page is left. */
const unstored = new WeakMap<KeyPage, string>();

export class PageKey {
  readonly #page: KeyPage;

  constructor(page: KeyPage) {
    this.#page = page;
  }

  /** Null when this origin has none. Read anew each time, since another tab may have been let in meanwhile. */
  get current(): string | null {
    const own = unstored.get(this.#page);
    if (own !== undefined) return own;
    try {
      return this.#page.localStorage.getItem(STORED_AS);
    } catch {
      return null;
    }
  }

  /** Changes the code in the page's address, where there is one, for the key. */
  async take(): Promise<void> {
    const { location, history } = this.#page;
    if (!location.hash.startsWith(ENTRY_HASH)) return;
    const code = location.hash.slice(ENTRY_HASH.length);
    // At once, so that the code gets into no bookmark.
    history.replaceState(null, '', location.pathname);
    const key = await this.#ask(code);
    if (key !== null) this.#keep(key);
  }

  /** Null when the code was used before, or the host does not answer: a key that is stored may still be good. */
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
