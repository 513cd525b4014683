/**
 * Chooses the link to the host: Electron's bridge if it exists, otherwise a WebSocket to the host that served the page.
 */

import { BRIDGE_NAME, SESSION_PATH, SOCKET_PATH, bearer, type ViewBridge } from '../../contract/wire-api.ts';
import { electronLink } from './electron-link.ts';
import type { Link } from './link.ts';
import { PageKey } from './page-key.ts';
import { webSocketLink } from './websocket-link.ts';

const PROBE_MS = 4_000;

/**
 * Opens the link from this page to its host.
 *
 * @returns Null if the page has no access key. The browser is then redirected to a page that explains how to get
 *   access.
 */
export async function openLink(page: Window & typeof globalThis = window): Promise<Link | null> {
  const bridge = (page as unknown as Record<string, unknown>)[BRIDGE_NAME];
  if (isBridge(bridge)) return electronLink(bridge);
  const key = new PageKey(page);
  await key.take();
  if (key.current === null) {
    page.location.replace(SESSION_PATH);
    return null;
  }
  const { protocol, host, origin } = page.location;
  return webSocketLink({
    url: `${protocol === 'https:' ? 'wss' : 'ws'}://${host}${SOCKET_PATH}`,
    key: () => key.current,
    accepted: async () => {
      const headers = { authorization: bearer(key.current ?? '') };
      const answer = await fetch(`${origin}${SESSION_PATH}`, {
        headers,
        cache: 'no-store',
        signal: AbortSignal.timeout(PROBE_MS),
      });
      return answer.status !== 401 && answer.status !== 403;
    },
  });
}

function isBridge(value: unknown): value is ViewBridge {
  return typeof value === 'object' && value !== null && 'send' in value && 'onFrame' in value && 'open' in value;
}
