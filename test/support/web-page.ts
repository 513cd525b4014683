/** Logs in to the web host in the same way as a browser and the UI page do. */

import { WebSocket } from 'ws';
import { ENTRY_HASH, KEY_PATH, SOCKET_PATH, bearer } from '../../src/app/contract/wire-api.ts';
import type { WebSocketLinkOptions } from '../../src/app/view/api/websocket-link.ts';

/** The credentials that a browser holds after it has opened the URL that the web host printed. */
export interface Entered {
  /** The cookie in the form of a header value: `name=value`. */
  readonly cookie: string;
  /** The key that the page keeps in the storage of its origin. */
  readonly key: string;
}

/** Opens a URL that contains a login token, and fetches the page's key. */
export async function enterWeb(address: string): Promise<Entered> {
  const { origin } = new URL(address);
  const entered = await fetch(address, { redirect: 'manual' });
  const cookie = (entered.headers.get('set-cookie') ?? '').split(';')[0] ?? '';
  const code = new URL(entered.headers.get('location') ?? '', origin).hash.slice(ENTRY_HASH.length);
  const answer = await fetch(`${origin}${KEY_PATH}`, { headers: { cookie, authorization: bearer(code) } });
  if (answer.status !== 200) throw new TypeError(`no key: ${answer.status}`);
  return { cookie, key: await answer.text() };
}

/**
 * Returns the options with which a page connects its WebSocket link.
 *
 * @param onOpen Called with each socket that is opened.
 */
export function linkOptions(
  address: string,
  page: () => Entered,
  onOpen?: (socket: WebSocket) => void,
): WebSocketLinkOptions {
  const { origin } = new URL(address);
  return {
    url: `${origin.replace('http', 'ws')}${SOCKET_PATH}`,
    key: () => page().key,
    open(url, protocols) {
      const socket = new WebSocket(url, protocols, { origin, headers: { cookie: page().cookie } });
      onOpen?.(socket);
      return socket as unknown as ReturnType<NonNullable<WebSocketLinkOptions['open']>>;
    },
  };
}
