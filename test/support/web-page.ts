/** Goes in at the web host as a browser and its page would. */

import { WebSocket } from 'ws';
import { ENTRY_HASH, KEY_PATH, SOCKET_PATH, bearer } from '../../src/app/contract/wire-api.ts';
import type { WebSocketLinkOptions } from '../../src/app/view/api/websocket-link.ts';

/** What a browser has after it opened the printed address. */
export interface Entered {
  /** As a header: `name=value`. */
  readonly cookie: string;
  /** In the storage of the page's origin. */
  readonly key: string;
}

/** Opens an address with a token and takes the page's key. */
export async function enterWeb(address: string): Promise<Entered> {
  const { origin } = new URL(address);
  const entered = await fetch(address, { redirect: 'manual' });
  const cookie = (entered.headers.get('set-cookie') ?? '').split(';')[0] ?? '';
  const code = new URL(entered.headers.get('location') ?? '', origin).hash.slice(ENTRY_HASH.length);
  const answer = await fetch(`${origin}${KEY_PATH}`, { headers: { cookie, authorization: bearer(code) } });
  if (answer.status !== 200) throw new TypeError(`no key: ${answer.status}`);
  return { cookie, key: await answer.text() };
}

/** The options of a page's link. @param onOpen told of each socket */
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
