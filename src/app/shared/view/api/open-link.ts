/**
 * Chooses the link to the host: Electron's bridge if it exists, otherwise a WebSocket to the host that served the page.
 */

import { serviceMessages } from '#core/messages/service.ts';
import {
  ACCESS_KEY_HEADER,
  ENTRY_CODE_META_NAME,
  PRELOAD_BRIDGE_NAME,
  SESSION_CHECK_URL_PATH,
  VIEWER_KEY_PREFIX,
  WEBSOCKET_URL_PATH,
  WINDOW_LIMIT_HEADER,
  WINDOW_LIMIT_URL_PATH,
  type PreloadBridge,
} from '../../contract/wire-api.ts';
import { getBasePath } from './base-path.ts';
import { createElectronHostLink } from './electron-link.ts';
import type { BackendConnection } from './link.ts';
import { PageAccessKey } from './page-access-key.ts';
import { createWebSocketLink } from './websocket-link.ts';
import { markAsViewer } from '../base/viewer.ts';

const PROBE_TIMEOUT_MS = 4_000;

/**
 * Connects this page to the backend: through Electron's preload bridge in the desktop app, or through a WebSocket in a
 * browser.
 *
 * @returns Null if the page has no access key. The browser is then redirected to a page that explains how to get
 *   access.
 */
export async function openLinkToBackendHost(
  page: Window & typeof globalThis = window,
): Promise<BackendConnection | null> {
  const bridge = (page as unknown as Record<string, unknown>)[PRELOAD_BRIDGE_NAME];
  if (isBridge(bridge)) return createElectronHostLink(bridge);
  const key = new PageAccessKey(page);
  await key.redeemEntryCode(
    page.document.querySelector<HTMLMetaElement>(`meta[name="${ENTRY_CODE_META_NAME}"]`)?.content,
  );
  const basePath = getBasePath(page.location);
  const linkedFragment = page.location.hash;
  if (key.current === null) {
    page.location.replace(basePath + SESSION_CHECK_URL_PATH + linkedFragment);
    return null;
  }
  if (key.current.startsWith(VIEWER_KEY_PREFIX)) markAsViewer();
  const { protocol, host, origin } = page.location;
  const link: BackendConnection = createWebSocketLink({
    url: `${protocol === 'https:' ? 'wss' : 'ws'}://${host}${basePath}${WEBSOCKET_URL_PATH}`,
    key: () => key.current,
    accepted: async () => {
      const headers = { [ACCESS_KEY_HEADER]: key.current ?? '' };
      const response = await fetch(`${origin}${basePath}${SESSION_CHECK_URL_PATH}`, {
        headers,
        cache: 'no-store',
        signal: AbortSignal.timeout(PROBE_TIMEOUT_MS),
      });
      const max = response.headers.get(WINDOW_LIMIT_HEADER);
      if (max === null) return response.status !== 401 && response.status !== 403;
      // A page that has been connected may hold unsaved edits, so it stays and keeps trying.
      if (link.state.opened === 0) page.location.replace(basePath + WINDOW_LIMIT_URL_PATH + linkedFragment);
      return serviceMessages.tooManyWindows({ max });
    },
  });
  return link;
}

function isBridge(value: unknown): value is PreloadBridge {
  return typeof value === 'object' && value !== null && 'send' in value && 'onFrame' in value && 'open' in value;
}
